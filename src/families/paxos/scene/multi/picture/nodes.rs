//! One row of slots for each node, and the row of chosen values.

use std::ops::RangeInclusive;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Fill, Label, Lane, Lanes, Tile};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::{Log, short_text, tile_text};
use crate::protocol::multi::{MultiPaxos, Role, Slot};
use crate::scene::multi::slots;
use crate::scene::picture::{Note, ballot_tone, others_name, quarantined, reachable, stuck, with_rows};

/// A smaller lag is only the messages in flight.
const LAG_MIN: u64 = 4;
/// The layout indents more than two machines by this much, for their messages.
const INDENT: u16 = 17;

pub(super) fn lanes(log: &Log, window: RangeInclusive<Slot>) -> Lanes {
    let (lang, nodes) = (log.lang, log.moment.cluster.setup().nodes);
    let shown = with_rows(nodes, log.ballot.map(|ballot| ballot.node));
    let mut rows: Vec<Lane> = shown.iter().map(|id| row(log, id, window.clone())).collect();
    let rest = NodeSet::all(nodes).without(shown);
    rows.extend((!rest.is_empty()).then(|| summary(log, rest, window.clone())));
    aligned(window.map(|slot| slot.to_string()).collect(), rows, lang)
}

/// The row of chosen values. It is a part of its own, so that a low stage can leave it out.
pub(super) fn chosen(log: &Log, window: RangeInclusive<Slot>) -> Lanes {
    let lang = log.lang;
    let note = match log.applied {
        last if last > *window.end() => Label::or(
            say!(lang, "the Multi-Paxos log continues to slot {last}", "Multi-Paxos 日志延续至槽位 {last}"),
            say!(lang, "continues to slot {last}", "延续至槽位 {last}"),
        ),
        _ => say!(lang, "the Multi-Paxos log", "Multi-Paxos 日志").into(),
    };
    let tiles = window.map(|slot| Some(chosen_tile(log, slot))).collect();
    let row = Lane::new(None, word!(lang, "chosen", "已选定"), tiles).note(note, Tone::Plain);
    let lanes = aligned(Vec::new(), vec![Lane { rule_above: true, ..row }], lang);
    let indent = if log.moment.cluster.setup().nodes > 2 { INDENT } else { 0 };
    Lanes { name_width: lanes.name_width + indent, ..lanes }
}

fn aligned(columns: Vec<String>, rows: Vec<Lane>, lang: Lang) -> Lanes {
    Lanes {
        axis: word!(lang, "slot", "槽位").into(),
        columns,
        rows,
        machines: true,
        name_width: 84,
        tile_width: 60,
        note_width: 150,
        ..Lanes::default()
    }
}

fn row(log: &Log, id: NodeId, window: RangeInclusive<Slot>) -> Lane {
    let lang = log.lang;
    let node = log.moment.state(id);
    let (role, tone) = match log.moment.cluster.node(id).map(MultiPaxos::role) {
        Some(Role::Leading(_)) => (word!(lang, "leader", "领导者"), Tone::Leader),
        Some(Role::Recording { .. } | Role::Preparing(_)) => {
            (word!(lang, "proposer", "提议者"), Tone::Contender)
        }
        _ if node.is_some_and(MultiPaxos::is_out) => (word!(lang, "learner", "学习者"), Tone::Member),
        _ if log.acceptors.contains(id) => (word!(lang, "acceptor", "接受者"), Tone::Member),
        _ => (word!(lang, "learner", "学习者"), Tone::Member),
    };
    let gap = |slot| (slot <= log.last).then(|| Tile::new("–", Fill::Bare, Tone::Absent));
    let tiles = window.map(|slot| tile(log, node?, slot).or_else(|| gap(slot))).collect();
    let note = node.and_then(|node| note(log, id, node)).unwrap_or_else(Note::none);
    Lane::new(Some(Address::Node(id)), id.to_string(), tiles).status(role, tone).note(note.label, note.tone)
}

fn tile(log: &Log, node: &MultiPaxos, slot: Slot) -> Option<Tile> {
    let lang = log.lang;
    if slot <= node.slots().trimmed() {
        let text = word!(lang, "snapshot", "快照");
        return Some(Tile::new(text, Fill::Filled, Tone::Plain).hint(slots::cell(node, slot, lang).hint));
    }
    let state = node.slots().get(slot)?;
    let accepted = state.accepted.as_ref();
    let value = state.chosen.as_ref().or(accepted.map(|accepted| &accepted.value))?;
    // The node's own ballot says nothing about the chosen value if it accepted another one.
    let ballot = accepted.filter(|accepted| accepted.value == *value).map(|accepted| accepted.ballot);
    let is_wrong =
        log.also_chosen(slot).is_some() || (state.chosen.is_some() && log.chosen(slot) != Some(value));
    let tone = if is_wrong { Tone::Bad } else { ballot.map_or(Tone::Plain, ballot_tone) };
    let fill = if state.chosen.is_some() { Fill::Filled } else { Fill::Outlined };
    let corner = ballot.map(|ballot| ballot.to_string()).unwrap_or_default();
    Some(
        Tile::new(tile_text(value, lang), fill, tone).corner(corner).hint(slots::cell(node, slot, lang).hint),
    )
}

fn chosen_tile(log: &Log, slot: Slot) -> Tile {
    let lang = log.lang;
    match log.chosen(slot) {
        Some(_) if log.also_chosen(slot).is_some() => {
            Tile::new(Label::or(word!(lang, "2 values", "两个值"), "2!"), Fill::Solid, Tone::Bad)
        }
        Some(value) => Tile::new(short_text(value, lang), Fill::Solid, Tone::Good),
        None if slot > log.last => Tile::new("", Fill::Bare, Tone::Plain),
        None => Tile::new(word!(lang, "not yet", "尚未"), Fill::Bare, Tone::Plain),
    }
}

fn note(log: &Log, id: NodeId, node: &MultiPaxos) -> Option<Note> {
    let (cluster, lang) = (log.moment.cluster, log.lang);
    if node.is_out() {
        return Some(quarantined(lang));
    }
    cluster.node(id)?;
    let Some(ballot) = node.role().ballot() else { return follower_note(log, id, node) };
    let is_leader = matches!(node.role(), Role::Leading(_));
    let needed = if is_leader { log.quorums.phase_2 } else { log.quorums.phase_1 };
    let reached = reachable(cluster, id, log.acceptors).len();
    let is_safe = !log.moment.options().break_rules.any() && log.quorums.intersect(log.acceptors.len());
    Some(if let Some(note) = stuck(reached, needed, lang) {
        note
    } else if let Some(higher) = log.ballot.filter(|highest| *highest > ballot) {
        Note::or(
            say!(lang, "ballot {ballot}, unaware of {higher}", "编号 {ballot}，尚不知道 {higher}"),
            say!(lang, "old ballot {ballot}", "旧编号 {ballot}"),
            if is_safe { Tone::Contender } else { Tone::Bad },
        )
    } else if is_leader && log.missed().is_some() {
        Note::new(say!(lang, "missed chosen slots", "漏掉了已选定的槽位"), Tone::Bad)
    } else if is_leader {
        Note::new(say!(lang, "ballot {ballot}", "编号 {ballot}"), Tone::Leader)
    } else if matches!(node.role(), Role::Recording { .. }) {
        Note::or(
            say!(lang, "saves ballot {ballot} before sending it", "发送前先保存编号 {ballot}"),
            say!(lang, "saves ballot {ballot}", "保存编号 {ballot}"),
            Tone::Contender,
        )
    } else {
        Note::new(say!(lang, "prepares {ballot}", "准备 {ballot}"), Tone::Contender)
    })
}

fn follower_note(log: &Log, id: NodeId, node: &MultiPaxos) -> Option<Note> {
    let lang = log.lang;
    let leader = log.leader.map(|leader| leader.ballot.node);
    if let Some(leader) = leader.filter(|it| reachable(log.moment.cluster, id, NodeSet::of(*it)).is_empty()) {
        let is_open = |from, to| log.moment.cluster.network().is_open(Address::Node(from), Address::Node(to));
        let text = match (is_open(leader, id), is_open(id, leader)) {
            (true, false) => say!(lang, "cannot reach {leader}", "消息到不了 {leader}"),
            (false, true) => say!(lang, "cannot hear {leader}", "收不到 {leader} 的消息"),
            _ => say!(lang, "cut off from {leader}", "与 {leader} 不连通"),
        };
        return Some(Note::new(text, Tone::Plain));
    }
    let lag = log.applied.saturating_sub(node.applied());
    if lag >= LAG_MIN {
        let (own, all) = (node.applied(), log.applied);
        let text = say!(lang, "applied {own} of {all} slots", "已应用 {own}/{all} 个槽位");
        return Some(Note::new(text, Tone::Plain));
    }
    if node.canvass().is_some() {
        return Some(Note::new(say!(lang, "asks if it could win", "询问能否当选"), Tone::Contender));
    }
    let promised = node.promised()?;
    Some(Note::new(say!(lang, "promised {promised}", "已承诺 {promised}"), Tone::Plain))
}

/// For each slot, counts the nodes without a row of their own that hold a value.
fn summary(log: &Log, rest: NodeSet, window: RangeInclusive<Slot>) -> Lane {
    let lang = log.lang;
    let tile = |slot: Slot| {
        let holds = |node: &&MultiPaxos| {
            let slots = node.slots();
            slot <= slots.trimmed() || slots.accepted(slot).is_some() || slots.chosen(slot).is_some()
        };
        let count = rest.iter().filter_map(|id| log.moment.state(id)).filter(holds).count();
        (slot <= log.last).then(|| Tile::new(format!("{count}/{}", rest.len()), Fill::Bare, Tone::Plain))
    };
    let name = others_name(rest.len().into(), lang);
    Lane::new(None, name, window.map(tile).collect()).note(word!(lang, "hold a value", "持有值"), Tone::Plain)
}
