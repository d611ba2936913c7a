//! The two phases of the highest ballot, and what became of the earlier ones.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Fill, Label, Lane, Lanes, Tally, Tile, Vote, VoteState};
use lamplight_scene::{say, word};

use super::Decree;
use crate::protocol::Ballot;
use crate::protocol::synod::{Message, Phase};
use crate::scene::picture::{
    Note, ballot_tone, clipped, missing_vote, quoted, reply_in_flight, tally, uncounted, vote,
};

const HISTORY_ROWS: usize = 3;
/// With more acceptors than this, the history counts them in one column.
const HISTORY_COLUMNS_MAX: u16 = 5;

fn missing(decree: &Decree, id: NodeId) -> Vote {
    missing_vote(decree.moment.cluster, id, decree.highest(), decree.promised(id), decree.lang)
}

pub(super) fn phase_1(decree: &Decree) -> Tally {
    let (lang, ballot) = (decree.lang, decree.highest());
    // A proposer keeps its count only during phase 1. After that, the acceptors' own promises are shown.
    let proposer = ballot.and_then(|ballot| decree.moment.cluster.node(ballot.node));
    let received = match proposer.map(|node| &node.proposer().phase) {
        Some(Phase::Preparing { ballot: own, promised_by, .. }) if Some(*own) == ballot => Some(*promised_by),
        _ => None,
    };
    let late = ballot.map_or(NodeSet::EMPTY, |ballot| {
        let promised = decree.acceptors.iter().filter(|id| decree.promised(*id) == Some(ballot)).collect();
        let is_promise = |it: &Message| matches!(it, Message::Promise { ballot: own, .. } if *own == ballot);
        uncounted(promised, decree.replying(ballot, is_promise), decree.quorums.phase_1)
    });
    let vote = |id: NodeId| {
        if ballot.is_some() && decree.forgotten(id) == ballot {
            // The promise still counted toward the quorum. The node's row shows the harm.
            return vote(id, VoteState::Yes, Label::or(word!(lang, "forgot it later", "承诺后遗忘"), ""));
        }
        if received.is_none() && late.contains(id) {
            return vote(id, VoteState::Pending, reply_in_flight(lang));
        }
        let is_received = received.is_some_and(|received| received.contains(id));
        let Some(ballot) = ballot.filter(|_| is_received || decree.promised(id) == ballot) else {
            return missing(decree, id);
        };
        if received.is_some() && !is_received {
            return vote(id, VoteState::Pending, Label::or(word!(lang, "not yet heard", "尚未收到"), ""));
        }
        let report = match decree.accepted_before(id, ballot).map(|earlier| clipped(&earlier.value)) {
            Some(value) => say!(lang, "had: {value}", "曾接受 {value}"),
            // Accepting also raises the promise, so this acceptor may never have sent a Promise.
            None if decree.proposal(ballot).is_some_and(|(_, by)| by.contains(id)) => {
                say!(lang, "had none", "此前没有值")
            }
            None => say!(lang, "no value", "没有值"),
        };
        vote(id, VoteState::Yes, Label::or(report, ""))
    };
    let short = word!(lang, "Phase 1: promises", "阶段一：承诺");
    // Once other nodes accept, the holders of the promise may differ from the quorum of phase 1.
    let has_spread =
        |ballot: Ballot| decree.proposal(ballot).is_some_and(|(_, by)| by.iter().any(|id| id != ballot.node));
    let title = match ballot {
        Some(ballot) if has_spread(ballot) => Label::or(
            say!(lang, "Promised {ballot}, in either phase", "在任一阶段承诺了 {ballot}"),
            word!(lang, "Promised", "已承诺"),
        ),
        Some(ballot) => {
            Label::or(say!(lang, "Phase 1: promises for {ballot}", "阶段一：对 {ballot} 的承诺"), short)
        }
        None => short.into(),
    };
    tally(title, decree.acceptors.iter().map(vote).collect(), decree.quorums.phase_1, Tone::Contender, lang)
}

pub(super) fn phase_2(decree: &Decree) -> Tally {
    let lang = decree.lang;
    let proposal = decree.highest().and_then(|ballot| decree.proposal(ballot));
    // A value is chosen when the acceptors accept it, whether or not the proposer has heard.
    let vote = |id: NodeId| match proposal {
        None => vote(id, VoteState::Silent, ""),
        Some((_, by)) if by.contains(id) => vote(id, VoteState::Yes, ""),
        Some(_) => missing(decree, id),
    };
    let short = word!(lang, "Phase 2: accepted", "阶段二：接受");
    let title = match proposal.map(|(proposal, _)| quoted(&proposal.value)) {
        Some(value) => Label::or(say!(lang, "Phase 2: accepted {value}", "阶段二：接受 {value}"), short),
        None => Label::or(word!(lang, "Phase 2: not started", "阶段二：未开始"), short),
    };
    tally(title, decree.acceptors.iter().map(vote).collect(), decree.quorums.phase_2, Tone::Good, lang)
}

/// The ballots that chose a value, and then the highest of the others.
pub(super) fn history(decree: &Decree) -> Lanes {
    let lang = decree.lang;
    let mut shown: Vec<Ballot> =
        [decree.chosen, decree.also_chosen].into_iter().flatten().map(|it| it.ballot).collect();
    let others: Vec<Ballot> = decree
        .ballots
        .iter()
        .rev()
        .filter(|it| !shown.contains(it))
        .take(HISTORY_ROWS - shown.len())
        .copied()
        .collect();
    shown.extend(others);
    shown.sort_unstable();
    shown.dedup();
    let mut rows: Vec<Lane> = shown.into_iter().map(|ballot| history_row(decree, ballot)).collect();
    rows.resize(HISTORY_ROWS, Lane::new(None, "", Vec::new()));
    let columns = match decree.acceptors.len() {
        ..=HISTORY_COLUMNS_MAX => decree.acceptors.iter().map(|id| id.to_string()).collect(),
        _ => vec![say!(lang, "acceptors", "接受者")],
    };
    Lanes {
        title: word!(lang, "Accepted, and on disk or announced", "已接受，且已落盘或已告知").into(),
        axis: word!(lang, "ballot", "编号").into(),
        tile_width: if columns.len() == 1 { 100 } else { 48 },
        columns,
        rows,
        name_width: 64,
        note_width: 130,
        ..Lanes::default()
    }
}

fn history_row(decree: &Decree, ballot: Ballot) -> Lane {
    let (lang, needed) = (decree.lang, decree.quorums.phase_2);
    let (value, by) = decree.proposal(ballot).map_or(("", NodeSet::EMPTY), |(it, by)| (&*it.value, by));
    let fill = if by.len() >= needed { Fill::Filled } else { Fill::Outlined };
    let tile = |id: NodeId| match by.contains(id) {
        true => Tile::new(value, fill, ballot_tone(ballot)),
        false => Tile::new("–", Fill::Bare, Tone::Absent),
    };
    let tiles = match decree.acceptors.len() {
        ..=HISTORY_COLUMNS_MAX => decree.acceptors.iter().map(|id| Some(tile(id))).collect(),
        _ => {
            vec![by.first().map(|_| Tile::new(format!("{} × {value}", by.len()), fill, ballot_tone(ballot)))]
        }
    };
    let is_open = |id: &NodeId| by.contains(*id) || decree.promised(*id) <= Some(ballot);
    let count = by.len();
    let note = if count >= needed {
        let tone = if decree.also_chosen.is_some() { Tone::Bad } else { Tone::Good };
        let is_repeat = decree.chosen.is_some_and(|first| first.ballot < ballot && *first.value == *value);
        let text = if is_repeat {
            word!(lang, "chosen again", "再次选定")
        } else {
            word!(lang, "quorum: chosen", "达到法定人数：选定")
        };
        Note::new(text, tone)
    } else if decree.acceptors.iter().filter(is_open).count() < usize::from(needed) {
        Note::or(
            say!(lang, "lost to a higher ballot", "被更高的编号抢占"),
            say!(lang, "preempted", "已被抢占"),
            Tone::Plain,
        )
    } else if decree.moment.cluster.node(ballot.node).is_none_or(|it| it.proposer().ballot() != Some(ballot))
    {
        Note::new(say!(lang, "abandoned", "已放弃"), Tone::Plain)
    } else if decree.proposal(ballot).is_none() {
        Note::new(say!(lang, "no proposal yet", "尚未提议"), Tone::Plain)
    } else {
        Note::new(say!(lang, "has {count}, needs {needed}", "已有 {count}，需要 {needed}"), Tone::Plain)
    };
    Lane::new(None, ballot.to_string(), tiles).note(note.label, note.tone)
}
