//! What is known of a selection, and what the step at the cursor changed.

use super::circle::Circle;
use super::model::{Cell, Field, Inspection, Row, Table, Tone};
use super::names::{Names, phrase, sentence};
use super::open_run::OpenRun;
use super::portray::Portray;
use super::stage::{body_text, face};
use super::telling::{named_effect, named_happening};
use super::workbench::Selection;
use super::{Lang, trace};
use crate::lang::time;
use crate::narration;
use crate::protocol::{NodeId, wal};
use crate::sim::step::{Body, Event};
use crate::sim::{Address, Cluster, EventId};
use crate::sorted::SortedMap;
use crate::{say, word};

/// The most records of a disk that the table shows: the last ones.
const RECORDS_SHOWN: usize = 12;

/// Who gets a node's fields.
#[derive(Clone, Copy)]
pub(super) enum Audience {
    /// It gets addresses, and one field for each timer, which it looks up by key.
    Program,
    /// They get names, and one field for each kind of timer, with the count and the next deadline.
    Reader,
}

pub(super) fn inspect<P: Portray>(
    run: &OpenRun<P>,
    selection: Selection,
    audience: Audience,
    lang: Lang,
) -> Option<Inspection> {
    let cluster = run.history.cluster();
    match selection {
        Selection::Party(Address::Node(node)) => node_inspection(run, node, audience, lang),
        Selection::Party(Address::Client(client)) => {
            let client = cluster.clients().get(client.index())?;
            let names = run.names(lang);
            let mut fields = vec![
                Field::shown(word!(lang, "completed", "已完成"), client.done.to_string()),
                Field::shown(word!(lang, "next target", "下次请求的节点"), names.of(client.target)),
                Field::shown(word!(lang, "queued", "排队"), client.waiting.len().to_string()),
            ];
            if let Some(outstanding) = &client.outstanding {
                fields.push(Field::shown(
                    word!(lang, "in flight", "在途"),
                    P::command_text(&outstanding.command),
                ));
                fields.push(Field::shown(word!(lang, "sent to", "发往"), names.of(outstanding.asked)));
                fields.push(Field::shown(
                    word!(lang, "attempts", "尝试次数"),
                    outstanding.attempts.to_string(),
                ));
                fields.push(Field::shown(word!(lang, "since", "始于"), time(outstanding.since_us, lang)));
            }
            let name = names.given(Address::Client(client.id)).map(str::to_owned);
            Some(Inspection {
                title: title(name, &client.id.to_string(), word!(lang, "client", "客户端")),
                fields,
            })
        }
        Selection::Message(event) => message_inspection(cluster, event, &run.names(lang)),
        Selection::Step(cursor) => step_inspection(run, cursor, lang),
        Selection::Key(position) => {
            let circle = run.circle_now()?;
            P::inspect_key(&nodes(cluster), &cluster.setup().options, &circle, position, lang)
        }
    }
}

fn node_inspection<P: Portray>(
    run: &OpenRun<P>,
    node: NodeId,
    audience: Audience,
    lang: Lang,
) -> Option<Inspection> {
    let cluster = run.history.cluster();
    let options = &cluster.setup().options;
    let host = cluster.host(node)?;
    let name = P::name_of(node, options, lang);
    let names = run.names(lang);
    let fields_of = |process: &P| match audience {
        Audience::Program => process.fields(options, &lang),
        Audience::Reader => with_ballots(process.fields(options, &names), &names),
    };
    let mut fields = Vec::new();
    let role = match cluster.node(node) {
        Some(process) => {
            fields = fields_of(process);
            let before =
                run.detail.as_ref().filter(|(_, _, detail)| detail.party == Some(Address::Node(node)));
            if let Some(before) = before.and_then(|(_, _, detail)| detail.before.as_ref()) {
                mark_changes(&mut fields, &fields_of(before));
            }
            P::share_fields(&mut fields, lang);
            process.portrait(node, options, lang).role
        }
        None => word!(lang, "crashed", "已崩溃").to_owned(),
    };
    let disk = if host.disk.has_unsynced() {
        say!(lang, "{} of {} bytes durable", "{} / {} 字节已持久化", host.disk.durable(), host.disk.length())
    } else {
        say!(lang, "{} bytes, all durable", "{} 字节，全部持久化", host.disk.length())
    };
    fields.push(Field::new("disk", word!(lang, "disk", "磁盘"), disk));
    let (skew_us, drift_ppm) = (host.clock.skew_us(), host.clock.drift_ppm());
    if (skew_us, drift_ppm) != (0, 0) {
        let sign = if skew_us < 0 { "−" } else { "+" };
        let value = format!("{sign}{}, {drift_ppm} ppm", time(skew_us.unsigned_abs(), lang));
        fields.push(Field::new("clock", word!(lang, "clock", "时钟"), value));
    }
    fields.extend(timer_fields(cluster, node, audience, lang));
    let role_name = names.role(node).filter(|role| *role != name);
    Some(Inspection { title: title(role_name, &name, &role), fields })
}

/// `broker 2 · n2 · leader`. The state is left out where it only repeats the role name.
fn title(role_name: Option<String>, address: &str, state: &str) -> String {
    match role_name {
        Some(name) if name == state => format!("{name} · {address}"),
        Some(name) => format!("{name} · {address} · {state}"),
        None => format!("{address} · {state}"),
    }
}

/// Several timers of a kind can run side by side, so their keys are numbered. A folded row has the key of the first.
fn timer_fields<P: Portray>(
    cluster: &Cluster<P>,
    node: NodeId,
    audience: Audience,
    lang: Lang,
) -> Vec<Field> {
    let Some(host) = cluster.host(node) else { return Vec::new() };
    let mut counts: SortedMap<&str, usize> = SortedMap::new();
    let mut fields = Vec::new();
    for running in host.timers.iter() {
        let kind = trace::timer_name::<P>(running.timer);
        let number = counts.get(&kind).map_or(1, |earlier| earlier + 1);
        counts.insert(kind, number);
        let alike = || host.timers.iter().filter(|other| trace::timer_name::<P>(other.timer) == kind);
        let (shown, count) = match audience {
            Audience::Program => (running, 1),
            Audience::Reader if number > 1 => continue,
            Audience::Reader => {
                (alike().min_by_key(|other| other.due_us).unwrap_or(running), alike().count())
            }
        };
        let timer = P::timer_name(shown.timer, lang);
        let left = time(shown.due_us.saturating_sub(cluster.now_us()), lang);
        let value = match count {
            1 => say!(lang, "in {left}", "{left} 后"),
            _ => say!(lang, "in {left}, the next of {count}", "{left} 后（同类 {count} 个中最早）"),
        };
        fields.push(Field::new(
            format!("timer {kind} {number}"),
            say!(lang, "{timer} timer", "{timer}定时器"),
            value,
        ));
    }
    fields
}

fn with_ballots(mut fields: Vec<Field>, names: &dyn Names) -> Vec<Field> {
    fields.iter_mut().for_each(|field| narration::name_ballots(&mut field.value, names));
    fields
}

/// Marks the fields that had another value before.
fn mark_changes(fields: &mut [Field], before: &[Field]) {
    for field in fields {
        let old = before.iter().find(|old| old.key == field.key);
        field.before = old.filter(|old| old.value != field.value).map(|old| old.value.clone());
    }
}

fn message_inspection<P: Portray>(
    cluster: &Cluster<P>,
    event: EventId,
    names: &dyn Names,
) -> Option<Inspection> {
    let entry = cluster.queue().get(event)?;
    let Event::Message(envelope) = &entry.event else { return None };
    let lang = names.lang();
    let (_, kind) = face(&envelope.body);
    let mut fields = vec![
        Field::shown(word!(lang, "from", "来自"), names.party(envelope.from)),
        Field::shown(word!(lang, "to", "发往"), names.party(envelope.to)),
        Field::shown(word!(lang, "sent", "发送于"), time(envelope.sent_us, lang)),
        Field::shown(word!(lang, "arrives", "到达于"), time(entry.due_us, lang)),
        Field::shown(word!(lang, "sent in step", "发送步骤"), (envelope.cause + 1).to_string()),
    ];
    match &envelope.body {
        Body::Peer(message) => fields.extend(with_ballots(P::message_fields(message, lang), names)),
        body => fields.push(Field::shown(
            word!(lang, "content", "内容"),
            phrase(names, &|names| body_text(body, names)),
        )),
    }
    Some(Inspection { title: format!("{kind} · {}", event.0), fields })
}

fn step_inspection<P: Portray>(run: &OpenRun<P>, cursor: u32, lang: Lang) -> Option<Inspection> {
    let (_, at, detail) = run.detail.as_ref()?;
    if *at != cursor {
        return None;
    }
    let names = run.names(lang);
    let mut fields = vec![
        Field::shown(word!(lang, "time", "时间"), time(detail.time_us, lang)),
        Field::shown(word!(lang, "input", "输入"), named_happening(&detail.happening, detail.party, &names)),
    ];
    for (at, effect) in detail.effects.iter().enumerate() {
        fields.push(
            Field::shown(say!(lang, "effect {}", "输出 {}", at + 1), named_effect(effect, &names)).hint(
                match detail.party.and_then(Address::node) {
                    Some(node) => {
                        sentence(&names, &|names| narration::reason(&effect.why, node, detail, names))
                    }
                    None => String::new(),
                },
            ),
        );
    }
    Some(Inspection { title: say!(lang, "step {cursor}", "第 {cursor} 步"), fields })
}

/// All nodes; those that are down as they would start from their disks.
pub(super) fn nodes<P: Portray>(cluster: &Cluster<P>) -> Vec<Option<P>> {
    let nodes = (0..cluster.setup().nodes).map(NodeId);
    nodes.map(|node| cluster.node(node).cloned().or_else(|| cluster.on_disk(node))).collect()
}

/// The circle of keys, where there is one; `known` is the last one that was found.
pub(super) fn circle<P: Portray>(cluster: &Cluster<P>, known: Option<&Circle>) -> Option<Circle> {
    let mut circle = P::circle(&nodes(cluster), &cluster.setup().options, known)?;
    // A steady workload asks for all keys alike: then these say how the load is shared, and a request changes nothing.
    if cluster.workload().is_some() {
        circle.requests.clear();
    }
    Some(circle)
}

/// The protocol's tables. A node that is down is shown faintly, as it would start from its disk.
pub(super) fn tables<P: Portray>(
    cluster: &Cluster<P>,
    circle: Option<&Circle>,
    shown: usize,
    lang: Lang,
) -> Vec<Table> {
    let is_down = |address: Option<Address>| match address {
        Some(Address::Node(node)) => cluster.node(node).is_none(),
        _ => false,
    };
    let (nodes, options) = (nodes(cluster), &cluster.setup().options);
    let of_circle = circle.map(|circle| P::circle_tables(&nodes, options, circle, shown, lang));
    let mut tables = of_circle.unwrap_or_default();
    let mut own = P::tables(&nodes, options, lang);
    for node in (0..cluster.setup().nodes).map(NodeId).filter(|node| cluster.node(*node).is_none()) {
        P::omit_recovery(&mut own, node);
    }
    tables.extend(own);
    tables.push(disk_table(cluster, shown >= tables.len(), lang));
    tables.extend(P::extra_tables(&nodes, options, circle, lang));
    for row in tables.iter_mut().flat_map(|table| &mut table.rows) {
        row.faint |= is_down(row.address);
    }
    tables
}

/// The end of each node's log on disk: what is durable and what is not.
/// Without `with_rows` only its head: reading every disk takes a while.
fn disk_table<P: Portray>(cluster: &Cluster<P>, with_rows: bool, lang: Lang) -> Table {
    let options = &cluster.setup().options;
    let nodes = if with_rows { cluster.setup().nodes } else { 0 };
    let rows: Vec<Row> = (0..nodes)
        .map(NodeId)
        .map(|node| {
            let cells =
                cluster.host(node).map(|host| record_cells::<P>(&host.disk, lang)).unwrap_or_default();
            Row {
                name: P::name_of(node, options, lang),
                address: Some(Address::Node(node)),
                faint: cluster.node(node).is_none(),
                key: None,
                is_current: false,
                cells,
            }
        })
        .collect();
    let width = rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
    Table {
        chart: None,
        title: word!(lang, "On disk", "磁盘记录").to_owned(),
        note: word!(lang, "filled = durable", "实心 = 已持久化").to_owned(),
        columns: (0..width).map(|_| String::new()).collect(),
        rows,
    }
}

fn record_cells<P: Portray>(disk: &crate::sim::disk::Disk, lang: Lang) -> Vec<Option<Cell>> {
    let bytes = disk.bytes();
    let found = wal::recover::<P::Record>(&bytes);
    let ends = wal::frames(&bytes).map(|(start, length)| start + length);
    let mut cells: Vec<Option<Cell>> = found
        .records
        .iter()
        .zip(ends)
        .map(|(record, end)| {
            let settled = end <= disk.durable();
            Some(Cell {
                text: P::record_text(record, lang),
                tone: if settled { Tone::Member } else { Tone::Plain },
                settled,
                changed: false,
                hint: if settled {
                    word!(lang, "durable", "已持久化").to_owned()
                } else {
                    word!(lang, "written, not yet durable", "已写入，尚未持久化").to_owned()
                },
            })
        })
        .collect();
    if let wal::Tail::Damaged { .. } = found.tail {
        cells.push(Some(Cell {
            text: word!(lang, "corrupt", "损坏").to_owned(),
            tone: Tone::Bad,
            settled: true,
            changed: false,
            hint: word!(lang, "checksum mismatch", "校验和不匹配").to_owned(),
        }));
    }
    let skip = cells.len().saturating_sub(RECORDS_SHOWN);
    cells.split_off(skip)
}
