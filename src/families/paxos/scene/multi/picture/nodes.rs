//! Each node's disc, and its row of slots above the row of chosen values.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::deployment::{Host, Seat};
use lamplight_scene::picture::{Block, Fill, Label, Lane, Lanes, Part, Peer, Replicas, Subject, Tile};
use lamplight_scene::{replicas, word};
use lamplight_sim::Address;

use super::{Log, tile_text};
use crate::protocol::Ballot;
use crate::protocol::multi::{MultiPaxos, Role, Slot};
use crate::scene::multi::slots;
use crate::scene::picture::{others_name, subject_of};

/// The most rows of nodes, including the row that summarizes the others.
const ROWS_MAX: u16 = 5;

pub(super) fn peer(log: &Log, id: NodeId) -> Peer {
    let lang = log.lang;
    let running = log.moment.cluster.node(id);
    let ballot = running.and_then(|node| node.role().ballot().or(node.promised()));
    let mut detail = Label::or(ballot.map(|ballot| log.name(ballot)).unwrap_or_default(), "");
    let (role, tone) = match running.map(MultiPaxos::role) {
        Some(Role::Leading(_)) => (word!(lang, "leader", "领导者").into(), Tone::Leader),
        Some(Role::Recording { .. } | Role::Preparing(_)) => {
            (word!(lang, "proposer", "提议者").into(), Tone::Contender)
        }
        _ if running.is_some_and(MultiPaxos::is_out) => {
            (word!(lang, "lost data", "数据丢失").into(), Tone::Bad)
        }
        _ if !log.acceptors.contains(id) => (word!(lang, "learner", "学习者").into(), Tone::Member),
        // A small disc has one line below the name, and the promise says more than "acceptor".
        _ => (std::mem::take(&mut detail), Tone::Member),
    };
    Peer {
        address: Address::Node(id),
        name: Label::of_address(id),
        role,
        detail,
        tone,
        tag: Label::default(),
        tag_tone: Tone::Plain,
    }
}

/// Each running node's own ballot, or else its promise, for a disc that has no line for that.
pub(super) fn ballots(log: &Log) -> Vec<(Address, Tile)> {
    let badge = |(id, node): (NodeId, &MultiPaxos)| {
        let ballot = node.role().ballot().or(node.promised())?;
        Some((id.into(), Tile::new(log.name(ballot), Fill::Filled, Tone::Plain).about(subject_of(ballot))))
    };
    let has_ballot = |(id, node): &(NodeId, &MultiPaxos)| {
        node.role().ballot().is_some() || (log.acceptors.contains(*id) && !node.is_out())
    };
    log.up().filter(has_ballot).filter_map(badge).collect()
}

pub(super) fn table(log: &Log) -> Lanes {
    let lang = log.lang;
    let nodes = log.moment.cluster.setup().nodes;
    let shown = with_rows(nodes, log.ballot.map(|ballot| ballot.node));
    let row = |id: NodeId| {
        let gap = || Tile::new("–", Fill::Bare, Tone::Absent);
        let tiles = log.window().map(|slot| tile(log, id, slot, shown).or_else(|| Some(gap())));
        Lane::new(Some(Address::Node(id)), log.moment.name(id), tiles.collect())
    };
    let mut rows: Vec<Lane> = shown.iter().map(row).collect();
    let rest = NodeSet::all(nodes).without(shown);
    rows.extend((!rest.is_empty()).then(|| summary(log, rest)));
    if log.moment.shows("chosen") {
        let chosen = log.window().map(|slot| chosen_tile(log, slot)).collect();
        rows.push(Lane { rule_above: true, ..Lane::new(None, word!(lang, "chosen", "已选定"), chosen) });
    } else if log.moment.is_chosen("chosen") {
        rows.push(Lane::new(None, "", Vec::new()));
    }
    Lanes {
        axis: word!(lang, "slot", "槽位").into(),
        columns: log.window().map(|slot| slot.to_string()).collect(),
        rows,
        name_width: 56,
        tile_width: 58,
        ..Lanes::default()
    }
}

/// Each node's disc, slots and state in a lane.
pub(super) fn lanes(log: &Log) -> Block {
    let (moment, lang) = (log.moment, log.lang);
    let mut logs = Lanes { name_width: 0, ..table(log) };
    for row in &mut logs.rows {
        row.is_tall = row.address.is_some();
    }
    // A lane has a line for the role, so its disc can keep the ballot.
    let disc = |id| match peer(log, id) {
        Peer { role, detail, tone: Tone::Member, .. } if detail.is_empty() && log.acceptors.contains(id) => {
            Peer { role: word!(lang, "acceptor", "接受者").into(), detail: role, ..peer(log, id) }
        }
        other => other,
    };
    let shows_state = moment.shows("state");
    let state = |id| replicas::state(moment, moment.cluster.node(id).map(MultiPaxos::store));
    Part::Replicas(Replicas {
        peers: moment.node_ids().map(disc).collect(),
        logs,
        state_title: if shows_state { word!(lang, "state", "状态") } else { "" }.into(),
        states: moment.node_ids().filter(|_| shows_state).map(state).collect(),
    })
    .into()
}

/// A node with its latest slots.
pub(super) fn host(log: &Log, id: NodeId) -> Host {
    let Peer { address, name, role, tone, .. } = peer(log, id);
    // Conditions call it a follower, but saved scripts may replace the label "acceptor".
    let acceptor = word!(log.lang, "acceptor", "接受者");
    let status = match tone == Tone::Member && log.acceptors.contains(id) {
        true if log.moment.replaces_label(acceptor) => acceptor.into(),
        true => word!(log.lang, "follower", "跟随者").into(),
        false => role,
    };
    let cell = |slot| {
        let tile = tile(log, id, slot, NodeSet::of(id))?;
        // A card shows whether the value is chosen, and not whether this node has learned that.
        let held = log.moment.state(id)?.slots().accepted(slot);
        let is_chosen = held.is_some_and(|held| log.chosen(slot) == Some(&held.value));
        let fill = if tile.fill == Fill::Filled || is_chosen { Fill::Solid } else { tile.fill };
        // A card has no ballot that a color could refer to.
        Some(Tile { fill, tone: if tile.tone == Tone::Bad { Tone::Bad } else { Tone::Member }, ..tile })
    };
    let cells = log.window().filter(|_| log.moment.shows("log")).map(cell);
    let last = log.moment.state(id).filter(|_| log.moment.shows("log")).map_or(0, |node| node.slots().last());
    Host {
        seat: Seat::Member,
        address,
        name,
        status,
        tone,
        cells: cells.collect(),
        earlier: last.min(log.window().start() - 1) as usize,
    }
}

/// The nodes that get a row. In a large cluster, the last of these rows goes to the node in charge.
fn with_rows(nodes: u16, in_charge: Option<NodeId>) -> NodeSet {
    if nodes <= ROWS_MAX {
        return NodeSet::all(nodes);
    }
    let mut shown = NodeSet::all(ROWS_MAX - 2);
    shown.insert(in_charge.filter(|node| !shown.contains(*node)).unwrap_or(NodeId(ROWS_MAX - 2)));
    shown
}

/// A tile does not repeat its node's promise, unless the `shown` nodes have voted differently.
fn tile(log: &Log, id: NodeId, slot: Slot, shown: NodeSet) -> Option<Tile> {
    let lang = log.lang;
    let node = log.moment.state(id)?;
    let hint = slots::cell(node, slot, log.moment.names()).hint;
    if slot <= node.slots().trimmed() {
        return Some(
            Tile::new(word!(lang, "snapshot", "快照"), Fill::Filled, Tone::Plain)
                .hint(hint)
                .about(Subject::Entry(slot)),
        );
    }
    let state = node.slots().get(slot)?;
    let accepted = state.accepted.as_ref();
    let value = state.chosen.as_ref().or(accepted.map(|accepted| &accepted.value))?;
    // The node's own ballot says nothing about the chosen value if it accepted another one.
    let ballot = accepted.filter(|accepted| accepted.value == *value).map(|accepted| accepted.ballot);
    let is_known = state.chosen.is_some();
    let is_wrong = super::also_chosen(log.moment.cluster, slot).is_some()
        || (is_known && log.chosen(slot) != Some(value));
    let votes = || shown.iter().filter_map(|other| log.moment.state(other)?.slots().accepted(slot));
    // Competing ballots often share their round, so the color follows the proposer.
    let tone =
        if is_wrong { Tone::Bad } else { ballot.map_or(Tone::Plain, |it| Tone::Era(it.node.0.into())) };
    let stands_out = |own: &Ballot| match is_known {
        true => votes().any(|vote| vote.ballot > *own),
        false => Some(*own) != node.promised() || votes().any(|vote| vote.ballot != *own),
    };
    let corner = ballot.filter(stands_out).map(|it| log.name(it)).unwrap_or_default();
    let text = match ballot {
        // The proposer's tile keeps the value in view.
        Some(ballot) if !is_known && ballot.node != id && is_saving(log, id, slot, ballot) => {
            word!(lang, "saving", "写盘中").into()
        }
        _ => tile_text(value, log),
    };
    let fill = if is_known { Fill::Filled } else { Fill::Outlined };
    let is_evidence = log.evidence == Some(slot);
    Some(Tile {
        is_evidence,
        ..Tile::new(text, fill, tone).corner(corner).hint(hint).about(Subject::Entry(slot))
    })
}

/// Whether a slot that is not chosen yet waits for this vote to reach the disk.
fn is_saving(log: &Log, id: NodeId, slot: Slot, ballot: Ballot) -> bool {
    let cluster = log.moment.cluster;
    log.chosen(slot).is_none()
        && cluster.node(id).is_some_and(|node| node.waiting_for_disk().len() > 0)
        && !cluster.monitor().votes(slot).any(|(it, by)| it.ballot == ballot && by.contains(id))
}

fn chosen_tile(log: &Log, slot: Slot) -> Option<Tile> {
    let lang = log.lang;
    Some(match super::also_chosen(log.moment.cluster, slot) {
        Some(_) => Tile::new(Label::or(word!(lang, "2 values", "两个值"), "2!"), Fill::Solid, Tone::Bad),
        None => Tile::new(tile_text(log.chosen(slot)?, log), Fill::Solid, Tone::Good),
    })
}

/// For each slot, counts the nodes without a row of their own that hold a value.
fn summary(log: &Log, rest: NodeSet) -> Lane {
    let tile = |slot: Slot| {
        let holds = |node: &&MultiPaxos| {
            let slots = node.slots();
            slot <= slots.trimmed() || slots.accepted(slot).is_some() || slots.chosen(slot).is_some()
        };
        let count = rest.iter().filter_map(|id| log.moment.state(id)).filter(holds).count();
        (slot <= log.last).then(|| Tile::new(format!("{count}/{}", rest.len()), Fill::Bare, Tone::Plain))
    };
    Lane::new(None, others_name(rest.len().into(), log.lang), log.window().map(tile).collect())
}
