//! The facts behind the headline and the verdicts of 2PC and 3PC. Each file finds and words the facts of one topic.

mod endings;
mod guesses;
pub(super) mod losses;
pub(super) mod obstacles;
pub(super) mod progress;
pub(super) mod requests;
mod standing;

use lamplight_protocol::NodeId;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::situation::{Facts, Fault, Move, listed, running};
use lamplight_sim::Address;

pub use self::endings::{Ending, Votes};
pub use self::guesses::ByHand;
pub use self::losses::Loss;
pub use self::obstacles::Obstacle;
pub use self::requests::{Named, Wait};
pub use self::standing::Standing;
use super::{Drawn, roles};
use crate::protocol::node::Settings;
use crate::protocol::{Duty, Node, Site};
use crate::scenario::BANK;

pub(super) fn of<V: Drawn>(now: &Moment<'_, Node<V>>, facts: &mut Facts<Node<V>>) {
    losses::find(now, facts);
    guesses::find(now, facts);
    let obstacles = obstacles::all(now);
    standing::find(now, obstacles.first().map(|(obstacle, _)| obstacle), facts);
    obstacles::add(obstacles, facts);
}

pub(super) fn consequences<V: Drawn>(
    made: &Move<'_, Node<V>>,
    now: &Moment<'_, Node<V>>,
    facts: &mut Facts<Node<V>>,
) {
    losses::find_since(made, now, facts);
    endings::find_response(made, now, facts);
    guesses::find_since(made, now, facts);
    requests::find(made, now, facts);
    endings::find_others(made, now, facts);
    obstacles::find_since(made, now, facts);
    standing::find_since(made, now, facts);
}

fn settings<'a, V: Drawn>(now: &Moment<'a, Node<V>>) -> Settings<'a> {
    V::settings(&now.cluster.setup().options)
}

fn banks<V: Drawn>(now: &Moment<'_, Node<V>>) -> impl Iterator<Item = NodeId> + use<V> {
    now.node_ids().skip(1)
}

fn running_banks<'a, V: Drawn>(
    now: &Moment<'a, Node<V>>,
) -> impl Iterator<Item = (NodeId, &'a Site)> + use<'a, V> {
    let intact = running(now.cluster).filter(|(_, node)| !matches!(node.duty(), Duty::Out(_)));
    intact.filter_map(|(id, node)| Some((id, node.site()?)))
}

/// A damaged tail does not count, because recovery can cut it off.
fn has_lost_disk<V: Drawn>(now: &Moment<'_, Node<V>>, node: NodeId) -> bool {
    now.cluster.host(node).is_some_and(|host| host.harmed)
        && now.state(node).is_some_and(|it| matches!(it.duty(), Duty::Out(_)))
}

/// What keeps a machine from getting the replies of some nodes.
fn faults<V: Drawn>(
    now: &Moment<'_, Node<V>>,
    from: impl Into<Address>,
    nodes: impl IntoIterator<Item = NodeId>,
) -> Vec<Fault> {
    let mut faults = Fault::among(now, from, nodes.into_iter().collect());
    faults.retain(|fault| !matches!(fault, Fault::LostDisk(node) if !has_lost_disk(now, *node)));
    faults
}

/// Nodes that do not reply.
#[derive(Clone, PartialEq, Debug)]
pub struct Absent {
    /// Their faults.
    pub faults: Vec<Fault>,
    /// Whether they are all of several banks, with intact disks, and the network hides some from the coordinator.
    pub is_isolation: bool,
}

impl Absent {
    fn of<V: Drawn>(now: &Moment<'_, Node<V>>, faults: Vec<Fault>) -> Absent {
        let is_isolation = banks(now).nth(1).is_some()
            && banks(now).all(|bank| faults.iter().any(|it| it.node() == bank))
            && faults.iter().any(|it| matches!(it, Fault::CutOff(_)))
            && !faults.iter().any(|it| matches!(it, Fault::LostDisk(_)));
        Absent { faults, is_isolation }
    }

    fn nodes(&self) -> Vec<NodeId> {
        let mut nodes = Vec::from_iter(self.faults.iter().map(|it| it.node()));
        nodes.dedup();
        nodes
    }

    fn text(&self, names: &dyn Names) -> String {
        let (lang, bank, coordinator) = (names.lang(), BANK.one(names), roles::coordinator(names));
        match self.is_isolation {
            true => say!(lang, "{coordinator} reaches no {bank}", "{coordinator}联系不上任何{bank}"),
            false => faults_text(&self.faults, names),
        }
    }
}

/// A node is "unreachable" and not "cut off", because the one that asks may be the one that is alone.
fn faults_text(faults: &[Fault], names: &dyn Names) -> String {
    let (lang, (nodes, state)) = (names.lang(), Fault::described(faults, names));
    if !faults.iter().all(|it| matches!(it, Fault::CutOff(_))) {
        return say!(lang, "{nodes} {state}", "{nodes}{state}");
    }
    let (nodes, are) =
        (listed(faults.iter().map(|it| it.node()), names), if faults.len() == 1 { "is" } else { "are" });
    say!(lang, "{nodes} {are} unreachable", "联系不上{nodes}")
}
