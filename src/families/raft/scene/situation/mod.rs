//! The facts behind Raft's headline and verdicts. Each file finds and words the facts of one topic.

mod leadership;
mod losses;
mod obstacles;
mod requests;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::moment::Moment;
use lamplight_scene::situation::{self, Facts, Move};

pub use self::leadership::Leadership;
pub use self::losses::Loss;
pub use self::obstacles::{Counted, Obstacle};
pub use self::requests::Response;
use super::picture::situation::{Situation, reaches_quorum};
use crate::Server;
use crate::protocol::{Index, Tally, Term};

pub(super) fn of(moment: &Moment<'_, Server>, facts: &mut Facts<Server>) {
    let now = &Situation::of(moment);
    losses::find(now, facts);
    obstacles::find(now, facts);
    leadership::find(now, facts);
}

pub(super) fn consequences(made: &Move<'_, Server>, moment: &Moment<'_, Server>, facts: &mut Facts<Server>) {
    let now = &Situation::of(moment);
    let is_told = requests::find(made, now, facts) && made.ends_with_request();
    losses::find_since(made, now, is_told, facts);
    if !is_told {
        obstacles::find_since(made, now, facts);
        leadership::find_since(made, now, facts);
    }
}

/// The servers that run, and may vote.
fn available<'a>(now: &Situation<'a>) -> impl Iterator<Item = &'a Server> + use<'a> {
    situation::running(now.moment.cluster).map(|(_, node)| node).filter(|node| !node.is_out())
}

/// The leader that can commit.
fn able_leader<'a>(now: &Situation<'a>) -> Option<&'a Server> {
    now.leader()
        .filter(|leader| available(now).any(|it| it.id() == leader.id()) && reaches_quorum(now, leader))
}

/// Every server's process, or else its disk.
fn states<'a>(moment: &'a Moment<'_, Server>) -> impl Iterator<Item = &'a Server> {
    moment.node_ids().filter_map(|id: NodeId| moment.state(id))
}

fn holds(node: &Server, index: Index, term: Term) -> bool {
    node.log().base_index() >= index || node.log().term(index) == Some(term)
}

/// How many of a server's voters are in a set. In a joint configuration, it counts the old voters if those fall short.
fn tally(node: &Server, set: NodeSet) -> Tally {
    let configuration = node.configuration();
    configuration.old_tally(set).filter(|old| !old.is_majority()).unwrap_or_else(|| configuration.tally(set))
}
