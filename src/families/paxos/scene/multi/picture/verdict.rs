//! The headline and its explanation: what goes wrong, and why a new leader keeps a value or fills in a no-op.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::{say, situation, word};
use lamplight_sim::Address;

use super::{Log, leading, short_text};
use crate::protocol::multi::{Leading, Slot, Value};
use crate::scene::multi::situation::Obstacle;
use crate::scene::picture::{duel_note, few, quorum_note};
use crate::scene::situation::Now;

pub(super) fn headline(log: &Log) -> (String, Tone) {
    if let Some(alarm) = situation::headline(log.moment) {
        return alarm;
    }
    if let Some(rivalry) = rivalry(log) {
        return (rivalry, Tone::Plain);
    }
    log.leader.map_or_else(|| without_leader(log), |leader| with_leader(log, leader))
}

pub(super) fn detail(log: &Log) -> String {
    let (lang, names) = (log.lang, log.moment.names());
    let duel = (rivals(log).len() > 1).then(|| duel_note(rivals(log), log.moment.options().back_off, names));
    let inherited = log.window().filter_map(|slot| inheritance(log, slot));
    let quorums = quorum_note(log.quorums, log.acceptors.len(), lang);
    duel.into_iter().chain(inherited).chain([quorums]).collect::<Vec<_>>().join(word!(lang, " ", ""))
}

fn rivals(log: &Log) -> NodeSet {
    log.up().filter(|(_, node)| node.role().ballot().is_some()).map(|(id, _)| id).collect()
}

fn rivalry(log: &Log) -> Option<String> {
    let (lang, names) = (log.lang, log.moment.names());
    if let Some(new) = log.leader.map(|leader| leader.ballot.node)
        && let Some((old, _)) = log.up().find(|(id, node)| *id != new && leading(node).is_some())
    {
        let (new, old) = (names.of(new), names.of(old));
        return Some(say!(
            lang,
            "{new} took over, but {old} still acts as leader.",
            "{new} 已接任，但 {old} 仍自认为是领导者。"
        ));
    }
    (rivals(log).len() > 1)
        .then(|| say!(lang, "{} compete to lead.", "正在竞选领导者：{}。", few(rivals(log), names)))
}

fn is_open(log: &Log, from: NodeId, to: NodeId) -> bool {
    from == to || log.moment.cluster.network().is_open(Address::Node(from), Address::Node(to))
}

fn is_paused(log: &Log, id: NodeId) -> bool {
    log.moment.cluster.host(id).is_some_and(|host| host.paused)
}

fn without_leader(log: &Log) -> (String, Tone) {
    let lang = log.lang;
    let is_known =
        |slot| log.up().any(|(_, node)| node.applied() >= slot || node.slots().chosen(slot).is_some());
    let text = if let Some(slot) = log.window().find(|slot| log.chosen(*slot).is_some() && !is_known(*slot)) {
        say!(
            lang,
            "Slot {slot} is chosen, but no running node knows it.",
            "槽位 {slot} 已选定，但运行中的节点都不知道。"
        )
    } else if let Some(ballot) = log.ballot {
        let id = log.moment.names().of(ballot.node);
        say!(lang, "{id} needs a quorum of promises to lead.", "{id} 要有足够的承诺才能当选。")
    } else {
        say!(lang, "Without a leader, commands must wait.", "没有领导者，命令只能等待。")
    };
    (text, Tone::Plain)
}

fn with_leader(log: &Log, leader: &Leading) -> (String, Tone) {
    let (lang, names) = (log.lang, log.moment.names());
    let id = leader.ballot.node;
    let name = names.of(id);
    if is_paused(log, id) {
        return (say!(lang, "The leader {name} is paused.", "领导者 {name} 已暂停。"), Tone::Bad);
    }
    let reached = Now::of(log.moment).reached(id).len();
    if reached < log.quorums.phase_2 {
        return situation::stated(&Obstacle::of_leader(log.moment, id), log.moment);
    }
    let deaf: NodeSet = log.up().map(|(other, _)| other).filter(|other| !is_open(log, id, *other)).collect();
    let trimmed = log.moment.cluster.node(id).map_or(0, |node| node.slots().trimmed());
    let is_recovering = leader.in_flight.keys().any(|slot| *slot <= leader.inherited);
    // The no-op stays the news until the leader has a command of its own.
    let is_new = is_recovering || leader.next.saturating_sub(1) == leader.inherited;
    let text = if let Some(slot) =
        log.window().find(|slot| is_new && inherited(log, *slot) == Some(&Value::NoOp))
    {
        match names.broken_rules().iter().next() {
            None => say!(
                lang,
                "No promise reports a command for slot {slot}, so {name} fills it with a no-op.",
                "收到的承诺中都没有槽位 {slot} 的命令，因此 {name} 用空操作填补。"
            ),
            Some(_) => say!(
                lang,
                "{name} takes over and fills slot {slot} with a no-op.",
                "{name} 接任，用空操作填补槽位 {slot}。"
            ),
        }
    } else if is_recovering {
        say!(lang, "{name} takes over and finishes the open slots.", "{name} 接任，正在补全未完成的槽位。")
    } else if !deaf.is_empty() {
        let other = few(deaf, names);
        say!(
            lang,
            "{name} leads, although {other} cannot hear it.",
            "{name} 是领导者，但消息到不了 {other}。"
        )
    } else if let Some((other, _)) = log.up().find(|(_, node)| node.applied() < trimmed) {
        let other = names.of(other);
        say!(
            lang,
            "{other} lacks compacted slots, so it needs a snapshot.",
            "{other} 缺少的槽位已被压缩，需要快照。"
        )
    } else if reached < log.acceptors.len() {
        say!(
            lang,
            "{name} leads, with {reached} of {} acceptors available.",
            "{name} 是领导者，{} 个接受者中 {reached} 个可用。",
            log.acceptors.len()
        )
    } else {
        say!(lang, "{name} leads with ballot {}.", "{name} 是领导者，编号为 {}。", log.name(leader.ballot))
    };
    (text, Tone::Plain)
}

/// What the leader proposed for a slot that an earlier leader left open.
fn inherited<'a>(log: &Log<'a>, slot: Slot) -> Option<&'a Value> {
    let leader = log.leader.filter(|leader| slot <= leader.inherited)?;
    let (own, _) = log.moment.cluster.monitor().votes(slot).find(|(it, _)| it.ballot == leader.ballot)?;
    Some(&own.value)
}

/// Why it proposed that.
fn inheritance(log: &Log, slot: Slot) -> Option<String> {
    let lang = log.lang;
    let value = inherited(log, slot)?;
    let ballot = log.leader?.ballot;
    let node = log.moment.names().of(ballot.node);
    if *value != Value::NoOp {
        return Some(say!(
            lang,
            "Slot {slot}: a promise reported {}. It might have been chosen, so {node} must keep it.",
            "槽位 {slot}：有承诺报告了 {}。它可能已被选定，因此 {node} 必须保留它。",
            short_text(value, lang)
        ));
    }
    let earlier =
        || log.moment.cluster.monitor().votes(slot).map(|(it, _)| it).filter(|it| it.ballot < ballot);
    // The leader discards the reports, so these cases cannot be told from a gap.
    if earlier().any(|it| log.moment.options().break_rules.ignore_accepted_value || it.value == Value::NoOp) {
        return None;
    }
    let lost =
        earlier().last().map(|it| say!(lang, " in place of {}", "，取代 {}", short_text(&it.value, lang)));
    Some(say!(
        lang,
        "Slot {slot}: no promise reported a value, so {node} proposes a no-op (an empty command){}.",
        "槽位 {slot}：收到的承诺中都没有值，因此 {node} 提议空操作（不做任何事的命令）{}。",
        lost.unwrap_or_default()
    ))
}
