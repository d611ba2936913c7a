//! How the keys are spread, and where each of them lies.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedSet;
use lamplight_scene::Lang;
use lamplight_scene::circle::{Circle, Placed, ratio_text};
use lamplight_scene::model::{Bar, Cell, Chart, Row, Table, Tone};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::location::Locator;
use super::siblings_text;
use crate::protocol::Algorithm;
use crate::protocol::store::{Held, Options, Place, Server};

/// The most keys of the table of keys.
const KEYS_SHOWN: usize = 40;

/// The number of sample keys in the placement table.
const SAMPLE_KEYS: usize = 8;

/// What people call an algorithm.
pub(super) fn algorithm_text(algorithm: Algorithm, lang: Lang) -> &'static str {
    match algorithm {
        Algorithm::Modulo => word!(lang, "Modulo", "取模"),
        Algorithm::Ring => word!(lang, "Hash ring", "哈希环"),
        Algorithm::Ketama => "Ketama",
        Algorithm::KetamaLibmemcached => word!(lang, "Ketama (libmemcached)", "Ketama（libmemcached）"),
        Algorithm::BoundedLoads => word!(lang, "Bounded loads", "有界负载"),
        Algorithm::Rendezvous => word!(lang, "Rendezvous", "Rendezvous 哈希"),
        Algorithm::Jump => word!(lang, "Jump", "跳跃哈希"),
        Algorithm::Maglev => "Maglev",
        Algorithm::MultiProbe => word!(lang, "Multi-probe", "多探针"),
        Algorithm::Anchor => "AnchorHash",
    }
}

fn cell(text: String, tone: Tone, settled: bool, hint: String) -> Option<Cell> {
    Some(Cell { text, tone, settled, changed: false, hint })
}

/// For each node, how many keys it holds that are not its own, now or after the change.
fn strays(nodes: &[Option<Server>], placed: &Placed) -> Vec<Option<usize>> {
    let count = |(at, node): (usize, &Option<Server>)| {
        let (node, id) = (node.as_ref()?, NodeId(at as u16));
        let is_own = |index: usize| {
            placed.owners_of(index).contains(&id) || placed.coming_owners_of(index).contains(&id)
        };
        // Both are in the order of the positions.
        let mut known = placed.by_position.iter().map(|index| *index as usize).peekable();
        let mut strays = 0;
        for (place, _) in node.data() {
            let before =
                |index: &usize| placed.keys.get(*index).is_some_and(|key| key.position < place.position);
            while known.next_if(before).is_some() {}
            strays += usize::from(!known.peek().is_some_and(|index| is_own(*index)));
        }
        Some(strays)
    };
    nodes.iter().enumerate().map(count).collect()
}

/// What each node has to bear, and the peak over the mean: requests where clients ask, else keys.
pub(super) fn loads(nodes: &[Option<Server>], circle: &Circle, with_rows: bool, lang: Lang) -> Table {
    let placed = &circle.placed;
    let (keys, members) = (placed.keys.len(), placed.members.now.as_slice());
    let firsts = placed.loads(nodes.len(), |owners| owners.now);
    let before = placed.loads(nodes.len(), |owners| owners.before);
    let mut replicas = vec![0usize; nodes.len()];
    for owner in &placed.owners {
        if let Some(count) = replicas.get_mut(owner.index()) {
            *count += 1;
        }
    }
    let peak = ratio_text(firsts.iter().copied().max().unwrap_or(0), keys, members.len());
    let strays = if with_rows { strays(nodes, placed) } else { Vec::new() };
    let row = |(at, node): (usize, &Option<Server>)| {
        let id = NodeId(at as u16);
        let is_member = members.contains(&id);
        let (first, replica) = (firsts.get(at).copied().unwrap_or(0), replicas.get(at).copied().unwrap_or(0));
        let tone = if is_member { Tone::Plain } else { Tone::Absent };
        let figure = |text: String| cell(text, tone, true, String::new());
        let held = node.as_ref().map(|node| node.data().len());
        let cells = vec![
            figure(first.to_string()),
            figure(ratio_text(first, keys, members.len())),
            node.as_ref().and_then(|node| {
                let hint = word!(lang, "requests coordinated since startup", "启动以来协调的请求数");
                cell(node.coordinated().to_string(), Tone::Plain, true, hint.to_owned())
            }),
            figure(replica.to_string()),
            held.and_then(|held| cell(held.to_string(), Tone::Plain, true, String::new())),
            strays.get(at).copied().flatten().filter(|strays| *strays > 0).and_then(|strays| {
                let hint =
                    word!(lang, "kept until their replicas acknowledge them", "保留到副本节点确认为止");
                cell(strays.to_string(), Tone::Leader, false, hint.to_owned())
            }),
        ];
        Row {
            name: id.to_string(),
            address: Some(Address::Node(id)),
            faint: node.is_none(),
            key: None,
            is_current: false,
            cells,
        }
    };
    let has_changed = placed.members.before != placed.members.now;
    // While members come and go, the keys that move are what there is to see.
    let busyness = circle.busyness().filter(|_| !has_changed);
    let (drawn, all) = busyness.as_ref().map_or((&firsts, keys), |(requests, all)| (requests, *all));
    let bar = |at: usize| {
        let (value, was) = (drawn.get(at).copied()?, before.get(at).copied()?);
        let id = NodeId(at as u16);
        (members.contains(&id) || was > 0).then(|| Bar {
            name: id.to_string(),
            tone: placed.tone(id),
            value: value as u64,
            before: (has_changed && value != was).then_some(was as u64),
        })
    };
    let bars: Vec<Bar> = (0..nodes.len()).filter_map(bar).collect();
    let mean_hundredths = (all * 100).checked_div(members.len()).unwrap_or(0) as u64;
    let mean = format!("{}.{}", mean_hundredths / 100, mean_hundredths / 10 % 10);
    let has_dashes = bars.iter().any(|bar| bar.before.is_some());
    Table {
        chart: (with_rows && keys > 0).then(|| Chart {
            bars,
            mean_hundredths,
            mean_text: match busyness {
                Some(_) => say!(lang, "mean {mean} requests", "平均 {mean} 个请求"),
                None => say!(lang, "mean {mean} keys", "平均 {mean} 个键"),
            },
            before_text: if has_dashes {
                word!(lang, "dashed: initial placement", "虚线：初始分布").to_owned()
            } else {
                String::new()
            },
        }),
        title: word!(lang, "Load per node", "各节点的负载").to_owned(),
        note: say!(lang, "{keys} keys, peak {peak} × mean", "{keys} 个键，最高为平均的 {peak} 倍"),
        columns: [
            word!(lang, "primary", "主副本"),
            word!(lang, "× mean", "× 平均"),
            word!(lang, "requests", "请求"),
            word!(lang, "assigned", "应存"),
            word!(lang, "stored", "已存"),
            word!(lang, "to delete", "待删除"),
        ]
        .map(str::to_owned)
        .to_vec(),
        rows: if with_rows { nodes.iter().enumerate().map(row).collect() } else { Vec::new() },
    }
}

/// What a node holds of a key, in short.
fn held_cell(held: &Held, is_owner: bool, lang: Lang) -> Option<Cell> {
    let on_disk = held.durable == held.siblings;
    let tone = match (held.siblings.len(), is_owner) {
        (0 | 1, true) => Tone::Member,
        (0 | 1, false) => Tone::Leader,
        _ => Tone::Contender,
    };
    let mut hint = super::key::vector_text(&held.siblings.context(), &lang);
    if let Some(owner) = held.hints.first() {
        hint = say!(lang, "hint for {owner}", "给 {owner} 的提示");
    }
    cell(siblings_text(&held.siblings), tone, on_disk, hint)
}

/// Which keys are listed: those that clients have written first, because the others are all alike.
fn listed(nodes: &[Option<Server>], placed: &Placed) -> Vec<usize> {
    let mut fresh: SortedSet<u64> = SortedSet::new();
    for node in nodes.iter().flatten() {
        let is_written = |held: &Held| held.siblings.iter().any(|version| !version.dot.is_initial());
        fresh.extend(node.data().filter(|(_, held)| is_written(held)).map(|(place, _)| place.position));
    }
    let all = 0..placed.keys.len();
    let is_fresh = |index: &usize| placed.keys.get(*index).is_some_and(|key| fresh.contains(&key.position));
    let mut listed: Vec<usize> = all.clone().filter(is_fresh).take(KEYS_SHOWN).collect();
    listed.extend(all.filter(|index| !is_fresh(index)).take(KEYS_SHOWN - listed.len()));
    listed
}

/// Each key: its hash, its walk to the owners, and who holds which versions.
pub(super) fn keys(
    nodes: &[Option<Server>],
    circle: &Circle,
    locator: Locator<'_>,
    with_rows: bool,
    lang: Lang,
) -> Table {
    let placed = &circle.placed;
    let shown = if with_rows { listed(nodes, placed) } else { Vec::new() };
    let row = |index: &usize| {
        let key = placed.keys.get(*index)?;
        let place = Place { position: key.position, key: key.name.clone() };
        let owners = placed.owners_of(*index);
        let mut cells = vec![
            cell(locator.text(&place, lang), Tone::Plain, true, String::new()),
            cell(placed.walk_text(*index), Tone::Plain, true, String::new()),
        ];
        for (at, node) in nodes.iter().enumerate() {
            let held = node.as_ref().and_then(|node| node.held(&place));
            cells.push(held.and_then(|held| held_cell(held, owners.contains(&NodeId(at as u16)), lang)));
        }
        Some(Row {
            name: key.name.to_string(),
            address: None,
            faint: false,
            key: Some(key.position),
            is_current: false,
            cells,
        })
    };
    let mut columns = vec![locator.label(lang).to_owned(), word!(lang, "replicas", "副本节点").to_owned()];
    columns.extend((0..nodes.len()).map(|at| NodeId(at as u16).to_string()));
    Table {
        chart: None,
        title: word!(lang, "Keys", "键").to_owned(),
        note: say!(
            lang,
            "filled = on disk; {} of {} keys",
            "填色 = 已落盘；{} / {} 个键",
            shown.len(),
            placed.keys.len()
        ),
        columns,
        rows: shown.iter().filter_map(row).collect(),
    }
}

/// The primary of some keys, evenly spaced in hash order, before and after the membership change. For modulo placement each
/// cell begins with the remainder that selects the node.
pub(super) fn placement(placed: &Placed, options: &Options, lang: Lang) -> Table {
    let locator = Locator::new(options);
    let is_modulo = options.algorithm == Algorithm::Modulo;
    let sizes = [placed.members.before.len(), placed.members.then.len()];
    let shown = 1 + usize::from(placed.has_change());
    let mut columns = vec![locator.label(lang).to_owned()];
    for size in sizes.iter().take(shown) {
        columns.push(if is_modulo {
            format!("hash mod {size}")
        } else {
            say!(lang, "primary of {size}", "{size} 个节点时")
        });
    }
    let mut rows = Vec::new();
    for key in placed.keys.iter().step_by((placed.keys.len() / SAMPLE_KEYS).max(1)).take(SAMPLE_KEYS) {
        let place = Place { position: key.position, key: key.name.clone() };
        let mut cells = vec![cell(locator.text(&place, lang), Tone::Plain, true, String::new())];
        for (size, node) in sizes.into_iter().zip([key.owners.before, key.owners.then]).take(shown) {
            let remainder = key.position.checked_rem(size as u64).filter(|_| is_modulo);
            let text =
                remainder.map_or_else(|| node.to_string(), |remainder| format!("{remainder} → {node}"));
            cells.push(cell(text, placed.tone(node), node != key.owners.before, String::new()));
        }
        rows.push(Row {
            name: key.name.to_string(),
            address: None,
            faint: false,
            key: Some(key.position),
            is_current: false,
            cells,
        });
    }
    let (moved, keys) = (placed.moved, placed.keys.len());
    Table {
        chart: None,
        title: word!(lang, "Placement", "键的放置").to_owned(),
        note: if placed.has_change() {
            say!(
                lang,
                "filled = moves; {moved} of {keys} keys move",
                "实心 = 需迁移；{keys} 个键中有 {moved} 个迁移"
            )
        } else {
            say!(lang, "{} of {keys} keys", "{} / {keys} 个键", rows.len())
        },
        columns,
        rows,
    }
}
