//! What the node with the highest ballot has counted in each phase.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Content, Fill, Slots, Subject, Tile};
use lamplight_scene::{say, word};

use super::Log;
use crate::protocol::multi::{Message, MultiPaxos, Role};
use crate::scene::picture::quorum_word;

const VOTE_WIDTH: u16 = 40;

pub(super) fn both(log: &Log) -> Block {
    let promises = log.moment.part("promises", phase_1(log).block());
    Block::row(vec![promises, log.moment.part("votes", phase_2(log).block())]).gaps(20, 0)
}

fn tally(log: &Log, voters: NodeSet, needed: u16, tone: Tone) -> Slots {
    let tile = |id: NodeId| Tile::new(log.moment.name(id).or_else(""), Fill::Solid, tone);
    let mut names = voters.iter().map(|id| tile(id).about(Subject::Machine(id.into())));
    let votes = (0..log.acceptors.len()).map(|_| Content::from(names.next()).into());
    // A full tally needs no word for its line.
    let quorum = if voters.len() < needed { quorum_word(needed, log.acceptors.len(), log.lang) } else { "" };
    Slots { threshold: Some((needed, quorum.into())), ..Slots::new(VOTE_WIDTH, votes) }
}

/// The voters whose responses the leader has counted. It does not remember them once it has a quorum.
fn arrived(log: &Log, voters: NodeSet, needed: u16, is_response: &dyn Fn(&Message) -> bool) -> NodeSet {
    let in_flight = log.moment.in_flight().filter(|(.., message)| is_response(message));
    let arrived = voters.without(in_flight.map(|(from, ..)| from).collect());
    // A response in flight can also be the duplicate of one that was counted.
    if arrived.len() >= needed { arrived } else { voters }
}

fn phase_1(log: &Log) -> Slots {
    let lang = log.lang;
    let needed = log.quorums.phase_1;
    let canvass = log.up().filter_map(|(_, node)| node.canvass()).max_by_key(|canvass| canvass.ballot);
    if let Some(canvass) = canvass.filter(|canvass| Some(canvass.ballot) > log.ballot) {
        let id = canvass.ballot.node;
        let title = log.moment.label(|names| say!(lang, "{}: pre-election", "{}：预选", names.of(id)));
        // A pre-election needs the larger of the two quorums.
        return tally(log, canvass.would_promise, needed.max(log.quorums.phase_2), Tone::Contender)
            .titled(title);
    }
    let Some(ballot) = log.ballot else {
        return tally(log, NodeSet::EMPTY, needed, Tone::Contender).titled(word!(lang, "promises", "承诺"));
    };
    let voters = match log.moment.cluster.node(ballot.node).map(MultiPaxos::role) {
        Some(Role::Preparing(preparing)) => preparing.promised_by,
        // The winning tally stays, because it covers every later slot.
        Some(Role::Leading(_)) => {
            let has_promised =
                |id: &NodeId| log.moment.state(*id).is_some_and(|it| it.promised() == Some(ballot));
            let voters = log.acceptors.iter().filter(has_promised).collect();
            arrived(log, voters, needed, &|it| matches!(it, Message::Promise { .. }))
        }
        _ => NodeSet::EMPTY,
    };
    let title = log.moment.label(|names| say!(lang, "{}: promises", "{} 收到的承诺", names.of(ballot.node)));
    tally(log, voters, needed, Tone::Contender).titled(title)
}

/// The leader's oldest open slot, or else its last one.
fn phase_2(log: &Log) -> Slots {
    let lang = log.lang;
    let needed = log.quorums.phase_2;
    let current = log.leader.and_then(|leader| {
        if let Some((slot, open)) = leader.in_flight.iter().next() {
            return Some((*slot, open.accepted_by));
        }
        let slot = leader.next.saturating_sub(1);
        let (_, by) = log.moment.cluster.monitor().votes(slot).find(|(it, _)| it.ballot == leader.ballot)?;
        Some((
            slot,
            arrived(
                log,
                by,
                needed,
                &|it| matches!(it, Message::Accepted { slot: other, .. } if *other == slot),
            ),
        ))
    });
    match current {
        Some((slot, voters)) => tally(log, voters, needed, Tone::Good).titled(say!(
            lang,
            "slot {slot}: votes",
            "槽位 {slot}：投票"
        )),
        None => tally(log, NodeSet::EMPTY, needed, Tone::Good).titled(word!(lang, "votes", "投票")),
    }
}
