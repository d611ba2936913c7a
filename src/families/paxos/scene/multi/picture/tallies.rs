//! What the node with the highest ballot has counted in each phase.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Content, Fill, Label, Slots, Tile};
use lamplight_scene::{say, word};

use super::Log;
use crate::protocol::multi::{MultiPaxos, Role};

const VOTE_WIDTH: u16 = 40;

pub(super) fn both(log: &Log) -> Block {
    let promises = log.moment.part("promises", phase_1(log).block());
    Block::row(vec![promises, log.moment.part("votes", phase_2(log).block())]).gaps(20, 0)
}

fn tally(log: &Log, count: u16, needed: u16, tone: Tone) -> Slots {
    let vote = |at| (at < count).then(|| Tile::new(Label::or("✓", ""), Fill::Solid, tone));
    let votes = (0..log.acceptors.len()).map(|at| Content::from(vote(at)).into());
    // A full tally needs no word for its line.
    let quorum = if count < needed { word!(log.lang, "quorum", "法定人数") } else { "" };
    Slots { threshold: Some((needed, quorum.into())), ..Slots::new(VOTE_WIDTH, votes) }
}

fn phase_1(log: &Log) -> Slots {
    let lang = log.lang;
    let needed = log.quorums.phase_1;
    let canvass = log.up().filter_map(|(_, node)| node.canvass()).max_by_key(|canvass| canvass.ballot);
    if let Some(canvass) = canvass.filter(|canvass| Some(canvass.ballot) > log.ballot) {
        let id = canvass.ballot.node;
        let title = log.moment.label(|names| say!(lang, "{}: pre-election", "{}：预选", names.of(id)));
        // A pre-election needs the larger of the two quorums.
        return tally(log, canvass.would_promise.len(), needed.max(log.quorums.phase_2), Tone::Contender)
            .titled(title);
    }
    let Some(ballot) = log.ballot else {
        return tally(log, 0, needed, Tone::Contender).titled(word!(lang, "promises", "承诺"));
    };
    let count = match log.moment.cluster.node(ballot.node).map(MultiPaxos::role) {
        Some(Role::Preparing(preparing)) => preparing.promised_by.len(),
        // The winning tally stays, because it covers every later slot.
        Some(Role::Leading(_)) => needed,
        _ => 0,
    };
    let title = log.moment.label(|names| say!(lang, "{}: promises", "{} 收到的承诺", names.of(ballot.node)));
    tally(log, count, needed, Tone::Contender).titled(title)
}

/// The leader's oldest open slot, or else its last one.
fn phase_2(log: &Log) -> Slots {
    let lang = log.lang;
    let needed = log.quorums.phase_2;
    let current = log.leader.and_then(|leader| {
        if let Some((slot, open)) = leader.in_flight.iter().next() {
            return Some((*slot, open.accepted_by.len()));
        }
        let slot = leader.next.saturating_sub(1);
        let (_, by) = log.moment.cluster.monitor().votes(slot).find(|(it, _)| it.ballot == leader.ballot)?;
        Some((slot, by.len().min(needed)))
    });
    match current {
        Some((slot, count)) => tally(log, count, needed, Tone::Good).titled(say!(
            lang,
            "slot {slot}: votes",
            "槽位 {slot}：投票"
        )),
        None => tally(log, 0, needed, Tone::Good).titled(word!(lang, "votes", "投票")),
    }
}
