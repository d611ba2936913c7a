//! The picture of Multi-Paxos: each node with its slots and its state, below the quorums that are forming.

mod nodes;
mod tallies;
mod verdict;

use std::ops::RangeInclusive;

use lamplight_protocol::key_value::Command;
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Label, Part, Picture, Subject, Symbol, Text};
use lamplight_scene::{Lang, replicas, say, word};
use lamplight_sim::Cluster;

use crate::protocol::multi::{Leading, Message, MultiPaxos, Reason, Role, Slot, Value};
use crate::protocol::{Ballot, Quorums};
use crate::scene::picture::{claimed_ballots, clipped};

const SLOTS: u64 = 4;
/// A larger cluster has its nodes on a ring beside a table of slots.
const LANES_MAX: u16 = 5;
const READER_WIDTH: u16 = 204;
const TALLIES_WIDTH: u16 = 520;
/// With room for two such columns, the slots are beside the ring instead of below it.
const NARROW_COLUMN_WIDTH: u16 = 310;
/// A longer value appears only in the tooltip.
const VALUE_BYTES_MAX: usize = 3;

/// The facts that several parts of the picture need.
struct Log<'a> {
    moment: &'a Moment<'a, MultiPaxos>,
    lang: Lang,
    acceptors: NodeSet,
    quorums: Quorums,
    /// The highest ballot with which a running node leads or tries to.
    ballot: Option<Ballot>,
    /// The leader with the highest ballot.
    leader: Option<&'a Leading>,
    /// The highest slot that any node has heard of.
    last: Slot,
    /// The slot that *Why?* points to.
    evidence: Option<Slot>,
}

impl<'a> Log<'a> {
    fn name(&self, ballot: Ballot) -> String {
        crate::scene::picture::ballot_name(ballot, self.moment.names().of_run())
    }

    fn of(moment: &'a Moment<'a, MultiPaxos>) -> Log<'a> {
        let nodes = moment.cluster.setup().nodes;
        let up = || moment.cluster.nodes().iter().flatten();
        let leader = latest_leader(moment.cluster);
        Log {
            moment,
            lang: moment.lang,
            acceptors: moment.options().acceptors(nodes),
            quorums: moment.options().quorums(nodes),
            ballot: up().filter_map(|node| node.role().ballot()).max(),
            leader,
            last: last_slot(moment).max(leader.map_or(0, |leader| leader.next.saturating_sub(1))),
            evidence: evidence(moment),
        }
    }

    fn up(&self) -> impl Iterator<Item = (NodeId, &'a MultiPaxos)> + use<'a> {
        let cluster = self.moment.cluster;
        self.moment.node_ids().filter_map(move |id| Some((id, cluster.node(id)?)))
    }

    /// The latest slots. One that the leader has missed stays in view, because the headline cites it.
    fn window(&self) -> RangeInclusive<Slot> {
        let last = self.missed().map_or(self.last, |slot| self.last.min(slot + SLOTS - 2)).max(SLOTS);
        last - SLOTS + 1..=last
    }

    fn chosen(&self, slot: Slot) -> Option<&'a Value> {
        self.moment.cluster.monitor().chosen(slot).map(|chosen| &chosen.value)
    }

    fn missed(&self) -> Option<Slot> {
        missed(self.moment.cluster, self.leader?)
    }
}

/// The first slot that a leader believes to be free, if a lower ballot has chosen a value for it.
pub(super) fn missed(cluster: &Cluster<MultiPaxos>, leader: &Leading) -> Option<Slot> {
    (cluster.monitor().chosen(leader.next)?.ballot < leader.ballot).then_some(leader.next)
}

/// A second value that a quorum has accepted, which violates agreement.
pub(super) fn also_chosen(cluster: &Cluster<MultiPaxos>, slot: Slot) -> Option<&Value> {
    let (chosen, setup) = (cluster.monitor().chosen(slot)?, cluster.setup());
    let votes = cluster
        .monitor()
        .votes(slot)
        .filter(|(_, by)| by.len() >= setup.options.quorums(setup.nodes).phase_2);
    votes.map(|(it, _)| &it.value).find(|it| **it != chosen.value)
}

/// The leader with the highest ballot, whether it reaches a quorum or not.
pub(super) fn latest_leader(cluster: &Cluster<MultiPaxos>) -> Option<&Leading> {
    cluster.nodes().iter().flatten().filter_map(leading).max_by_key(|it| it.ballot)
}

pub(super) fn leading(node: &MultiPaxos) -> Option<&Leading> {
    match node.role() {
        Role::Leading(leading) => Some(leading),
        _ => None,
    }
}

/// The highest slot that is in any node's memory or on its disk.
pub(super) fn last_slot(moment: &Moment<'_, MultiPaxos>) -> Slot {
    moment.node_ids().filter_map(|id| moment.state(id)).map(|node| node.slots().last()).max().unwrap_or(0)
}

/// A higher ballot that proposes another value for a chosen slot.
pub(super) fn overwriting(cluster: &Cluster<MultiPaxos>, slot: Slot) -> Option<Ballot> {
    let chosen = cluster.monitor().chosen(slot)?;
    let mut proposals = cluster.monitor().votes(slot).map(|(proposal, _)| proposal);
    Some(proposals.find(|it| it.ballot > chosen.ballot && it.value != chosen.value)?.ballot)
}

fn evidence(moment: &Moment<'_, MultiPaxos>) -> Option<Slot> {
    moment.explained()?.effects.iter().find_map(|effect| match effect.why {
        Reason::Proposed { slot, .. }
        | Reason::TakenOver { slot, .. }
        | Reason::GapFilled { slot, .. }
        | Reason::AcceptedValueIgnored { slot, .. }
        | Reason::Accepted { slot, .. }
        | Reason::Chosen { slot, .. }
        | Reason::ChosenHeard { slot, .. } => Some(slot),
        _ => None,
    })
}

fn command_text(command: &Command) -> String {
    clipped(&match command {
        Command::Get { key } => format!("get {key}"),
        Command::Put { key, value } if value.len() <= VALUE_BYTES_MAX => format!("{key}={value}"),
        Command::Put { key, .. } => format!("put {key}"),
        Command::Delete { key } => format!("delete {key}"),
        Command::CompareAndSet { key, .. } => format!("update {key}"),
    })
}

fn short_text(value: &Value, lang: Lang) -> String {
    match value {
        Value::NoOp => say!(lang, "no-op", "空操作"),
        Value::Command(command) => command_text(&command.command),
    }
}

fn tile_text(value: &Value, log: &Log) -> Label {
    match value {
        Value::Command(command) => replicas::command_label(log.moment, &command.command),
        Value::NoOp => Label::or(short_text(value, log.lang), ""),
    }
}

fn usual(log: &Log) -> Picture {
    let moment = log.moment;
    let has_lanes = |nodes_max| moment.cluster.setup().nodes <= nodes_max && moment.shows("log");
    let ring = || Block::from(Part::Peers(moment.node_ids().map(|id| nodes::peer(log, id)).collect()));
    let table = || Block::column(vec![tallies::both(log), moment.part("log", nodes::table(log).block())]);
    let wide = |clients: Block| match has_lanes(LANES_MAX) {
        true => {
            let top = Block::row(vec![tallies::both(log).width(TALLIES_WIDTH), Part::Space.into()]);
            Block::row(vec![clients, Block::column(vec![top, nodes::lanes(log)]).gaps(0, 2)]).gaps(48, 0)
        }
        false => Block::row(vec![clients, ring().weight(3), table().gaps(0, 16).weight(2)]).gaps(40, 0),
    };
    let mut clients = moment.client_cards(2);
    clients.resize(2, Text::new("").lines(3).block());
    // At the top and the bottom, their messages pass the nodes.
    let clients = Block::column(clients).gaps(0, 220).width(48);
    let with_clients = Block::row(vec![clients.clone(), ring()]).gaps(4, 8);
    let mut narrow = Block::wrap(NARROW_COLUMN_WIDTH, vec![with_clients, table().gaps(0, 6)]).gaps(16, 4);
    if has_lanes(LANES_MAX) {
        let servers = Block::column(vec![tallies::both(log), nodes::lanes(log)]).gaps(0, 2);
        narrow = Block::row(vec![clients, servers]).gaps(8, 8).roomy_or(narrow);
    }
    let mut root = Block::either(wide(Block::column(moment.client_cards(4)).gaps(0, 28).width(56)), narrow);
    if let Some(reader) = replicas::reader_card(moment) {
        let servers = match has_lanes(LANES_MAX) {
            true => vec![nodes::lanes(log), tallies::both(log)],
            false => vec![ring(), table()],
        };
        let narrow = Block::column([vec![reader.clone()], servers].concat()).gaps(0, 6);
        root = Block::either(wide(reader.width(READER_WIDTH)), narrow).with_controls_or(root);
    }
    let slots = moment.claimed_numbers(&["applied", "last_slot"]).into_iter().filter(|_| moment.shows("log"));
    let cited = slots.map(Subject::Entry).chain(claimed_ballots(moment, &["ballot", "promised"])).collect();
    replicas::with_command_row(moment, Picture { cited, badges: nodes::ballots(log), ..Picture::new(root) })
}

pub(super) fn picture(moment: &Moment<'_, MultiPaxos>) -> Picture {
    let (log, lang) = (&Log::of(moment), moment.lang);
    let is_deployed = moment.is_deployed(&["chosen", "state"]);
    let picture = if is_deployed {
        moment.deployed(Some(tallies::both(log)), &|id| nodes::host(log, id))
    } else {
        usual(log)
    };
    let (headline, tone) = verdict::headline(log);
    let mut picture = picture.headline(headline, tone, verdict::detail(log));
    if is_deployed {
        return Picture { omits_absent_marks: true, ..picture }
            .explain(Symbol::Tile(Fill::Solid, Tone::Member), word!(lang, "chosen", "已选定"))
            .explain(Symbol::Tile(Fill::Outlined, Tone::Member), word!(lang, "not chosen", "未选定"));
    }
    if moment.shows("log") {
        picture = picture
            .explain(Symbol::Tile(Fill::Outlined, Tone::Era(0)), word!(lang, "accepted", "已接受"))
            .explain(Symbol::Tile(Fill::Solid, Tone::Era(0)), word!(lang, "learned", "已获知"));
    }
    picture
        .explain(
            Symbol::Sample(log.name(Ballot { round: 1, node: NodeId(0) })),
            word!(lang, "ballot", "编号"),
        )
        .explain(Symbol::Timer, word!(lang, "timer", "定时器"))
}

pub(super) fn gist(message: &Message, lang: Lang) -> String {
    match message {
        Message::Prepare { ballot, .. }
        | Message::Heartbeat { ballot, .. }
        | Message::StillFollowing { ballot, .. }
        | Message::Canvass { ballot }
        | Message::WouldPromise { ballot } => say!(lang, "ballot {ballot}", "编号 {ballot}"),
        Message::Promise { reports, trimmed, .. } => match &**reports {
            [] if *trimmed > 0 => say!(lang, "chosen to slot {trimmed}", "已选定至槽位 {trimmed}"),
            [] => say!(lang, "reports no value", "无值可报告"),
            [report] => say!(lang, "reports slot {}", "报告槽位 {}", report.slot),
            reports => say!(lang, "reports {} slots", "报告 {} 个槽位", reports.len()),
        },
        Message::Accept { slot, value, .. } | Message::Decision { slot, value } => {
            say!(lang, "slot {slot}: {}", "槽位 {slot}：{}", short_text(value, lang))
        }
        Message::Accepted { slot, .. } => say!(lang, "slot {slot}", "槽位 {slot}"),
        Message::Refused { promised, .. } => say!(lang, "promised {promised}", "已承诺 {promised}"),
        Message::CatchUp { from: first } | Message::Decisions { first, .. } => {
            say!(lang, "from slot {first}", "自槽位 {first}")
        }
        Message::Snapshot { through, .. } | Message::SnapshotMore { through, .. } => {
            say!(lang, "to slot {through}", "至槽位 {through}")
        }
    }
}
