//! The picture's sentences: what goes wrong, and why a new leader keeps a value or fills in a no-op.

use std::ops::RangeInclusive;

use lamplight_protocol::NodeSet;
use lamplight_scene::model::Tone;
use lamplight_scene::say;

use super::{Log, leading, short_text};
use crate::protocol::multi::{Slot, Value};
use crate::scene::picture::{Note, duel_note, names, quorum_note, reachable};

/// The two most important notes about the slots in `window`.
pub(super) fn of(log: &Log, window: RangeInclusive<Slot>) -> [Note; 2] {
    let conflict = window.clone().find_map(|slot| conflict(log, slot));
    let no_op = window.clone().find_map(|slot| inherited(log, slot, true));
    let kept = window.clone().find_map(|slot| inherited(log, slot, false));
    let quorums = quorum_note(log.quorums, log.acceptors.len(), log.lang);
    let (harmful, unusual) =
        if log.quorums.intersect(log.acceptors.len()) { (None, quorums) } else { (quorums, None) };
    let unknown = window.clone().find_map(|slot| unknown(log, slot));
    let snapshot = snapshot(log).or_else(|| compacted(log, *window.start()));
    let notes = [
        conflict,
        missed(log),
        harmful,
        rivalry(log),
        no_op,
        kept,
        snapshot,
        disruption(log),
        unknown,
        unusual,
        Some(progress(log)),
    ];
    let mut notes = notes.into_iter().flatten();
    [(); 2].map(|()| notes.next().unwrap_or_else(Note::none))
}

fn conflict(log: &Log, slot: Slot) -> Option<Note> {
    let lang = log.lang;
    let chosen = log.moment.cluster.monitor().chosen(slot)?;
    let first = short_text(&chosen.value, lang);
    if let Some(second) = log.also_chosen(slot).map(|value| short_text(value, lang)) {
        return Some(Note::or(
            say!(
                lang,
                "Agreement is violated: slot {slot} has chosen both {first} and {second}.",
                "一致性被破坏：槽位 {slot} 同时选定了 {first} 和 {second}。"
            ),
            say!(lang, "Slot {slot} has two chosen values.", "槽位 {slot} 选定了两个值。"),
            Tone::Bad,
        ));
    }
    let mut proposals = log.moment.cluster.monitor().votes(slot).map(|(proposal, _)| proposal);
    let other = proposals.find(|other| other.ballot > chosen.ballot && other.value != chosen.value)?;
    let (node, second) = (other.ballot.node, short_text(&other.value, lang));
    Some(Note::or(
        say!(
            lang,
            "Slot {slot}: {first} is already chosen, but {node} proposed {second} for it.",
            "槽位 {slot}：已选定 {first}，{node} 却又提议了 {second}。"
        ),
        say!(
            lang,
            "Slot {slot}: {node} overwrites a chosen value.",
            "槽位 {slot}：{node} 要覆盖已选定的值。"
        ),
        Tone::Bad,
    ))
}

fn missed(log: &Log) -> Option<Note> {
    let (lang, slot, node) = (log.lang, log.missed()?, log.leader?.ballot.node);
    let slots = match log.applied {
        last if last > slot => say!(lang, "slots {slot}–{last} are", "槽位 {slot}–{last}"),
        _ => say!(lang, "slot {slot} is", "槽位 {slot}"),
    };
    Some(Note::or(
        say!(
            lang,
            "{node} leads without knowing that {slots} chosen. It can serve stale reads and overwrite chosen values.",
            "领导者 {node} 不知道{slots} 已选定，可能返回过期数据并覆盖已选定的值。"
        ),
        say!(lang, "{node} does not know that {slots} chosen.", "领导者 {node} 不知道{slots} 已选定。"),
        Tone::Bad,
    ))
}

/// Why the leader proposed a no-op, or else a command, for a slot that an earlier leader left open.
fn inherited(log: &Log, slot: Slot, is_no_op: bool) -> Option<Note> {
    let lang = log.lang;
    let leader = log.leader.filter(|leader| slot <= leader.inherited)?;
    let votes = || log.moment.cluster.monitor().votes(slot);
    let (own, _) =
        votes().find(|(it, _)| it.ballot == leader.ballot && (it.value == Value::NoOp) == is_no_op)?;
    let (node, value) = (leader.ballot.node, short_text(&own.value, lang));
    if !is_no_op {
        return Some(Note::or(
            say!(
                lang,
                "Slot {slot}: a promise reported {value}. It might have been chosen, so {node} must keep it.",
                "槽位 {slot}：有承诺报告了 {value}。它可能已被选定，因此 {node} 必须保留它。"
            ),
            say!(
                lang,
                "Slot {slot}: {node} must keep the reported value.",
                "槽位 {slot}：有承诺报告该值，{node} 保留它。"
            ),
            Tone::Contender,
        ));
    }
    // The leader discards the reports, so these cases cannot be told from a gap.
    let mut earlier = votes().filter(|(it, by)| it.ballot < leader.ballot && !by.is_empty());
    let ignores_reports = log.moment.options().break_rules.ignore_accepted_value;
    if earlier.any(|(it, _)| ignores_reports || it.value == Value::NoOp) {
        let text = say!(lang, "Slot {slot}: {node} proposed a no-op.", "槽位 {slot}：{node} 提议了空操作。");
        return Some(Note::new(text, Tone::Contender));
    }
    let unreported = votes().filter(|(it, _)| it.ballot < leader.ballot && it.value != Value::NoOp).last();
    let lost = unreported.map(|(it, _)| short_text(&it.value, lang));
    let lost = lost.map(|lost| say!(lang, " in place of {lost}", "，取代 {lost}")).unwrap_or_default();
    Some(Note::or(
        say!(
            lang,
            "Slot {slot}: no promise reported a value, so {node} proposes a no-op (an empty command){lost}.",
            "槽位 {slot}：没有承诺报告值，因此 {node} 提议空操作（不做任何事的命令）{lost}。"
        ),
        say!(
            lang,
            "Slot {slot}: a gap, so a no-op (empty command).",
            "槽位 {slot}：没有承诺报告值，填入空操作。"
        ),
        Tone::Contender,
    ))
}

/// A slot that is chosen, although no leader is left to announce it.
fn unknown(log: &Log, slot: Slot) -> Option<Note> {
    let lang = log.lang;
    let is_known = || log.up().any(|(_, node)| node.applied() >= slot || node.slots().chosen(slot).is_some());
    (log.leader.is_none() && log.chosen(slot).is_some() && !is_known()).then(|| {
        Note::or(
            say!(lang, "There is no leader. A quorum has accepted slot {slot}, so it is chosen, but no running node knows.", "没有领导者。槽位 {slot} 已被法定人数接受而选定，但运行中的节点都不知道。"),
            say!(lang, "Slot {slot} is chosen, but no running node knows.", "槽位 {slot} 已选定，但运行中的节点都不知道。"),
            Tone::Contender,
        )
    })
}

fn rivalry(log: &Log) -> Option<Note> {
    let lang = log.lang;
    let mut leaders = log.up().filter_map(|(_, node)| leading(node));
    if let Some(new) = log.leader.map(|leader| leader.ballot)
        && let Some(old) = leaders.find(|other| other.ballot < new).map(|other| other.ballot.node)
    {
        let new = new.node;
        return Some(Note::or(
            say!(
                lang,
                "{new} leads with a higher ballot, but {old} still believes that it leads.",
                "{new} 以更高的编号领导，但 {old} 仍自认为是领导者。"
            ),
            say!(lang, "{new} took over; {old} does not know yet.", "{new} 已接任，{old} 尚不知情。"),
            Tone::Contender,
        ));
    }
    let rivals: NodeSet =
        log.up().filter(|(_, node)| node.role().ballot().is_some()).map(|(id, _)| id).collect();
    let options = log.moment.options();
    (rivals.len() > 1).then(|| {
        if !options.back_off || options.break_rules.any() {
            return duel_note(rivals, options.back_off, lang);
        }
        let rivals = names(rivals, lang);
        Note::or(
            say!(
                lang,
                "{rivals} compete: the higher ballot (round, then node) wins. Chosen values are safe.",
                "{rivals} 在竞争：编号（先比轮次，再比节点）高者胜出。已选定的值不受影响。"
            ),
            say!(lang, "{rivals} compete: delay, but no data loss.", "{rivals} 在竞争：有延迟，不丢数据。"),
            Tone::Contender,
        )
    })
}

fn snapshot(log: &Log) -> Option<Note> {
    let lang = log.lang;
    let leader = log.leader?.ballot.node;
    let trimmed = log.moment.cluster.node(leader)?.slots().trimmed();
    let (id, _) = log.up().find(|(_, node)| node.applied() < trimmed)?;
    Some(Note::or(
        say!(
            lang,
            "{id} lacks earlier slots that {leader} has compacted, so it needs a snapshot.",
            "{id} 缺少的较早槽位已被 {leader} 压缩，因此需要快照。"
        ),
        say!(lang, "{id} lacks compacted slots: it needs a snapshot.", "{id} 缺少的槽位已被压缩，需要快照。"),
        Tone::Contender,
    ))
}

/// Explains the snapshot tiles, if there are any from slot `first` on.
fn compacted(log: &Log, first: Slot) -> Option<Note> {
    let lang = log.lang;
    let (id, last) = log.up().map(|(id, node)| (id, node.slots().trimmed())).max_by_key(|(_, last)| *last)?;
    (last >= first).then(|| {
        Note::or(
            say!(lang, "{id} is up to date to slot {last} through a snapshot: it holds the result, not the commands.", "{id} 通过快照更新至槽位 {last}：它保存的是结果，而不是命令。"),
            say!(lang, "{id} has slots up to {last} as a snapshot.", "{id} 以快照形式保存至槽位 {last}。"),
            Tone::Plain,
        )
    })
}

/// What a cut between the node with the highest ballot and another proposer leads to.
fn disruption(log: &Log) -> Option<Note> {
    let (cluster, lang) = (log.moment.cluster, log.lang);
    let proposers = log.moment.options().proposers(cluster.setup().nodes);
    let Some(first) = log.ballot.map(|ballot| ballot.node) else {
        let is_deaf = |id| reachable(cluster, id, log.acceptors).len() < log.quorums.phase_1;
        let (id, _) = log
            .up()
            .find(|(id, _)| !cluster.network().is_whole() && proposers.contains(*id) && is_deaf(*id))?;
        return Some(Note::or(
            say!(
                lang,
                "{id} cannot exchange messages with a quorum, so it cannot lead.",
                "{id} 无法与法定人数的节点双向通信，因此不能领导。"
            ),
            say!(lang, "{id} hears no quorum, so it cannot lead.", "{id} 连不上法定人数，不能领导。"),
            Tone::Bad,
        ));
    };
    let cut_off = proposers.without(reachable(cluster, first, proposers));
    let reaches_quorum = |id| reachable(cluster, id, log.acceptors).len() >= log.quorums.phase_1;
    let (other, _) =
        log.up().find(|(id, _)| cut_off.contains(*id) && reaches_quorum(*id) && reaches_quorum(first))?;
    Some(match log.moment.options().pre_election {
        true => Note::or(
            say!(
                lang,
                "{other} is cut off from {first}. Acceptors that still hear a leader do not back its pre-election.",
                "{other} 与 {first} 不连通。仍能收到领导者消息的接受者不会支持它的预选。"
            ),
            say!(lang, "Pre-election shields a leader from {other}.", "预选使领导者不受 {other} 干扰。"),
            Tone::Plain,
        ),
        false => Note::or(
            say!(
                lang,
                "The {other}–{first} link is cut. Pre-election (asking acceptors first) is switched off, so each can depose the other.",
                "{other} 与 {first} 不连通。预选（先询问接受者）已关闭，双方都可能罢免对方。"
            ),
            say!(
                lang,
                "{other}–{first} link cut: each can depose the other.",
                "{other} 与 {first} 不连通，可能互相罢免。"
            ),
            Tone::Contender,
        ),
    })
}

fn progress(log: &Log) -> Note {
    let (lang, needed, all) = (log.lang, log.quorums.phase_2, log.acceptors.len());
    let Some(leader) = log.leader.map(|leader| leader.ballot.node) else {
        return Note::new(
            say!(lang, "No leader: new commands must wait.", "没有领导者：新命令只能等待。"),
            Tone::Contender,
        );
    };
    Note::or(
        say!(
            lang,
            "{leader} ran phase 1 once, for all slots. A command is chosen when {needed} of {all} accept it.",
            "{leader} 已为所有槽位执行过一次阶段一。{all} 个中有 {needed} 个接受，命令即被选定。"
        ),
        say!(
            lang,
            "Multi-Paxos: {needed} of {all} must accept a command.",
            "Multi-Paxos：命令需 {all} 个中的 {needed} 个接受。"
        ),
        Tone::Plain,
    )
}
