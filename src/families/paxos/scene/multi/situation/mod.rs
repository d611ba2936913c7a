//! The facts behind the headline and the verdicts of Multi-Paxos. Each file finds and words those of one topic.

mod leadership;
mod losses;
mod obstacles;
mod requests;

use lamplight_protocol::NodeSet;
use lamplight_scene::moment::Moment;
use lamplight_scene::situation::{Facts, Kind, Move, NothingLost, running};

pub use self::leadership::Leadership;
pub use self::losses::Loss;
pub use self::obstacles::{Lack, Obstacle};
pub use self::requests::Served;
use super::picture::{last_slot, leading};
use crate::protocol::multi::{Leading, MultiPaxos, Options, Reason, Slot, Value};
use crate::protocol::{Ballot, Quorums};
use crate::scene::situation::{self as shared, Paxos};

/// How many of the latest slots are searched for the reader's write, and for a loss.
const SLOTS_SEARCHED: u64 = 256;

type Now<'a> = shared::Now<'a, MultiPaxos>;

impl Paxos for MultiPaxos {
    fn roles(options: &Options, nodes: u16) -> (NodeSet, NodeSet, Quorums) {
        (options.proposers(nodes), options.acceptors(nodes), options.quorums(nodes))
    }

    fn is_quarantined(&self) -> bool {
        self.is_out()
    }

    fn round(&self) -> u32 {
        self.role().ballot().max(self.promised()).map_or(0, |ballot| ballot.round)
    }

    fn preempted_by(reason: &Reason) -> Option<Ballot> {
        if let Reason::Preempted { by, .. } = reason { Some(*by) } else { None }
    }
}

pub(super) fn of(moment: &Moment<'_, MultiPaxos>, facts: &mut Facts<MultiPaxos>) {
    let now = &Now::of(moment);
    losses::find(now, facts);
    obstacles::find(now, facts);
}

pub(super) fn consequences(
    made: &Move<'_, MultiPaxos>,
    moment: &Moment<'_, MultiPaxos>,
    facts: &mut Facts<MultiPaxos>,
) {
    let now = &Now::of(moment);
    let is_told = requests::find(made, now, facts) && made.ends_with_request();
    if is_told || !obstacles::find_since(made, now, facts) {
        leadership::find(made, now, is_told, facts);
    }
    if !is_told {
        facts.add(Kind::Intact, NothingLost);
    }
}

/// The running nodes that act as leaders.
fn leaders<'a>(now: &Now<'a>) -> impl Iterator<Item = &'a Leading> + use<'a> {
    running(now.cluster).filter_map(|(_, node)| leading(node))
}

/// The leader that can get a slot chosen.
fn able_leader<'a>(now: &Now<'a>) -> Option<&'a Leading> {
    leaders(now)
        .filter(|it| now.reached(it.ballot.node).len() >= now.quorums.phase_2)
        .max_by_key(|it| it.ballot)
}

/// The latest slots that are chosen, from the last one down.
fn chosen<'a>(now: &Now<'a>) -> impl Iterator<Item = (Slot, &'a Value)> + use<'a> {
    let (monitor, known) = (now.cluster.monitor(), last_slot(now.moment));
    // A wiped disk may have held later slots than any node has now.
    let last = (known..known + SLOTS_SEARCHED)
        .find(|slot| monitor.votes(slot + 1).next().is_none())
        .unwrap_or(known);
    (last.saturating_sub(SLOTS_SEARCHED)..=last)
        .rev()
        .filter_map(|slot| Some((slot, &monitor.chosen(slot)?.value)))
}
