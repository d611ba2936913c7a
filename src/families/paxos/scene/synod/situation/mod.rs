//! The facts behind the headline and the verdicts of single-decree Paxos. Each file finds and words those of one topic.

mod choice;
mod losses;
mod obstacles;
mod requests;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::moment::Moment;
use lamplight_scene::situation::{Facts, Move};

pub use self::choice::{Choice, Chosen, Occasion};
pub use self::losses::Loss;
pub(super) use self::obstacles::all_stuck;
pub use self::obstacles::{Lack, Obstacle, Stuck};
pub use self::requests::Response;
use super::held_by_quorum;
use crate::protocol::synod::{Options, Reason, Synod};
use crate::protocol::{Ballot, Quorums};
use crate::scene::situation::{self as shared, Paxos};

type Now<'a> = shared::Now<'a, Synod>;

impl Paxos for Synod {
    fn roles(options: &Options, nodes: u16) -> (NodeSet, NodeSet, Quorums) {
        (options.proposers(nodes), options.acceptors(nodes), options.quorums(nodes))
    }

    fn is_quarantined(&self) -> bool {
        self.is_out()
    }

    fn round(&self) -> u32 {
        self.proposer().highest.map_or(0, |ballot| ballot.round)
    }

    fn preempted_by(reason: &Reason) -> Option<Ballot> {
        if let Reason::Preempted { by, .. } = reason { Some(*by) } else { None }
    }
}

pub(super) fn of(moment: &Moment<'_, Synod>, facts: &mut Facts<Synod>) {
    losses::find(&Now::of(moment), facts);
}

pub(super) fn consequences(made: &Move<'_, Synod>, moment: &Moment<'_, Synod>, facts: &mut Facts<Synod>) {
    let now = &Now::of(moment);
    let answer = requests::Answered::of(made, now);
    if answer.is_none() && obstacles::find_work(made, now, facts) {
        return;
    }
    let has_choice = choice::find(made, now, answer.as_ref(), facts);
    let is_blocked = obstacles::find(made, now, has_choice || answer.is_some(), facts);
    answer.iter().for_each(|answer| requests::find(made, answer, facts));
    let is_quarantined = shared::find_quarantined(made, now, facts);
    // With a rule broken, a client can get a value that no quorum holds.
    let is_told = answer.is_some() && (made.ends_with_request() || held_by_quorum(now.cluster).is_none());
    if !has_choice && !is_told && losses::of(now).is_none() {
        let is_note = is_blocked || is_quarantined || choice::find_aftermath(made, now, facts);
        choice::find_standing(now, is_note, facts);
    }
}

/// The acceptors that have a value on their disks, whether they run or not.
fn holders<'a>(now: &'a Now<'_>, value: &'a str) -> impl Iterator<Item = NodeId> {
    let holds =
        move |node: &Synod| node.acceptor().accepted.as_ref().is_some_and(|held| *held.value == *value);
    now.acceptors.iter().filter(move |id| now.moment.state(*id).is_some_and(holds))
}
