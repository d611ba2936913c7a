//! The promises for the highest ballot, and the acceptances for the leader's oldest open slot.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Label, Tally, Vote, VoteState};
use lamplight_scene::{say, word};

use super::Log;
use crate::protocol::Ballot;
use crate::protocol::multi::{Message, MultiPaxos, Role, Slot};
use crate::scene::picture::{missing_vote, reply_in_flight, tally, uncounted, vote};

fn promised(log: &Log, id: NodeId) -> Option<Ballot> {
    log.moment.state(id)?.promised()
}

fn votes(log: &Log, ballot: Option<Ballot>, agreed: NodeSet) -> Vec<Vote> {
    let vote = |id: NodeId| match agreed.contains(id) {
        true => vote(id, VoteState::Yes, ""),
        false => missing_vote(log.moment.cluster, id, ballot, promised(log, id), log.lang),
    };
    log.acceptors.iter().map(vote).collect()
}

/// A proposer keeps its count only during phase 1. After that, the acceptors' own promises are shown.
fn given_promises(log: &Log, ballot: Ballot) -> Vec<Vote> {
    let agreed = log.acceptors.iter().filter(|id| promised(log, *id) == Some(ballot)).collect();
    let is_promise = |it: &Message| matches!(it, Message::Promise { ballot: own, .. } if *own == ballot);
    let replying = log.moment.in_flight().filter(|(.., it)| is_promise(it)).map(|(from, ..)| from).collect();
    let late = uncounted(agreed, replying, log.quorums.phase_1);
    let shown = |(id, given)| {
        if late.contains(id) { vote(id, VoteState::Pending, reply_in_flight(log.lang)) } else { given }
    };
    log.acceptors.iter().zip(votes(log, Some(ballot), agreed)).map(shown).collect()
}

pub(super) fn phase_1(log: &Log) -> Tally {
    let lang = log.lang;
    let short = word!(lang, "Phase 1: promises", "阶段一：承诺");
    let role = log.ballot.and_then(|ballot| log.moment.cluster.node(ballot.node)).map(MultiPaxos::role);
    let canvass = log.up().filter_map(|(_, node)| node.canvass()).max_by_key(|canvass| canvass.ballot);
    let canvass = canvass.filter(|canvass| Some(canvass.ballot) > log.ballot);
    let (title, votes) = match (canvass, log.ballot) {
        (Some(canvass), _) => {
            let node = canvass.ballot.node;
            let title = Label::or(
                say!(lang, "Pre-election: who would back {node}", "预选：谁愿意支持 {node}"),
                word!(lang, "Pre-election", "预选"),
            );
            (title, votes(log, Some(canvass.ballot), canvass.would_promise))
        }
        (None, Some(ballot)) => {
            let votes = match role {
                Some(Role::Preparing(preparing)) => votes(log, Some(ballot), preparing.promised_by),
                _ => given_promises(log, ballot),
            };
            let title = say!(lang, "Phase 1: promises to {}", "阶段一：对 {} 的承诺", ballot.node);
            (Label::or(title, short), votes)
        }
        (None, None) => (short.into(), votes(log, None, NodeSet::EMPTY)),
    };
    tally(title, votes, log.quorums.phase_1, Tone::Contender, lang)
}

/// Whether a node's row shows an acceptance that does not count until it is durable.
fn is_saving(log: &Log, id: NodeId, slot: Slot, ballot: Ballot) -> bool {
    let cluster = log.moment.cluster;
    cluster.node(id).and_then(|node| node.slots().accepted(slot)).is_some_and(|it| it.ballot == ballot)
        && cluster.host(id).is_some_and(|host| host.disk.has_unsynced())
}

pub(super) fn phase_2(log: &Log) -> Tally {
    let lang = log.lang;
    let current = log.leader.and_then(|leader| {
        let slot = leader.in_flight.keys().next().copied().unwrap_or(leader.next.saturating_sub(1));
        let (_, by) = log.moment.cluster.monitor().votes(slot).find(|(it, _)| it.ballot == leader.ballot)?;
        Some((leader.ballot, slot, by))
    });
    let (title, votes) = match current {
        Some((ballot, slot, by)) => {
            let title = Label::or(
                say!(lang, "Phase 2: {}'s slot {slot}", "阶段二：{} 的槽位 {slot}", ballot.node),
                say!(lang, "Slot {slot}", "槽位 {slot}"),
            );
            let mut votes = votes(log, Some(ballot), by);
            for (id, shown) in log.acceptors.iter().zip(&mut votes) {
                if !by.contains(id) && is_saving(log, id, slot, ballot) {
                    *shown = vote(
                        id,
                        VoteState::Pending,
                        Label::or(word!(lang, "saving to disk", "正在写盘"), ""),
                    );
                }
            }
            (title, votes)
        }
        None => {
            let title = Label::or(
                word!(lang, "Phase 2: no proposal", "阶段二：没有提案"),
                word!(lang, "Phase 2", "阶段二"),
            );
            (title, votes(log, None, NodeSet::EMPTY))
        }
    };
    tally(title, votes, log.quorums.phase_2, Tone::Good, lang)
}
