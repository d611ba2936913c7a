//! Where an algorithm places the store's keys, before and after the latest change of the members.

use std::cell::RefCell;
use std::rc::Rc;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::circle::Placed;
use lamplight_scene::picture::key_ring::{RingRange, Turn};

use crate::protocol::store::Options;
use crate::protocol::{Circle, Disruption, Placement};
use crate::scene::circle::has_ranges;
use crate::scene::findings::{Finding, remembered};

/// Two panels, each with its own value and with a preview.
const REMEMBERED_MAX: usize = 4;

/// The members before and after a change. They are equal if there is none.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Change {
    pub before: NodeSet,
    pub after: NodeSet,
}

impl Change {
    /// The node that joins or leaves.
    pub(super) fn node(self) -> Option<NodeId> {
        self.changed().first()
    }

    pub(super) fn changed(self) -> NodeSet {
        self.before.without(self.after).union(self.after.without(self.before))
    }
}

/// One key's replicas.
#[derive(Clone, Copy)]
pub(super) struct Replicas {
    pub before: NodeSet,
    pub after: NodeSet,
    pub old_primary: NodeId,
    pub primary: NodeId,
}

impl Replicas {
    /// The nodes to which the change gives a copy.
    pub(super) fn new_ones(self) -> NodeSet {
        self.after.without(self.before)
    }
}

pub(super) struct Assignment {
    pub options: Options,
    pub change: Change,
    /// The placement after the change.
    pub placement: Box<dyn Placement>,
    /// In the order of [`Placed::keys`].
    pub keys: Vec<Replicas>,
    pub ranges: Vec<RingRange>,
}

/// The latest assignments of one set of keys. Recomputing the placement of 10,000 keys at each step would be slow.
type Assignments = RefCell<Vec<Rc<Assignment>>>;

pub(super) fn turn(position: u64) -> Turn {
    (position >> 32) as Turn
}

/// `None` if the algorithm has no virtual nodes, or the operator has placed them.
pub(super) fn virtual_nodes(options: &Options) -> Option<u32> {
    options.settings().virtual_nodes.filter(|_| options.tokens.is_empty())
}

impl Assignment {
    /// `None` if the algorithm cannot place these members, as some cannot with weights.
    pub(super) fn of(
        placed: &Placed,
        nodes: u16,
        options: &Options,
        change: Change,
    ) -> Option<Rc<Assignment>> {
        let mut known = remembered::<Assignments>(placed, Finding::Assignments)?.try_borrow_mut().ok()?;
        let found = known.iter().position(|it| it.change == change && it.options == *options);
        let assignment = match found {
            Some(at) => known.remove(at),
            None => Rc::new(Assignment::new(placed, nodes, options, change)?),
        };
        known.insert(0, Rc::clone(&assignment));
        known.truncate(REMEMBERED_MAX);
        Some(assignment)
    }

    fn new(placed: &Placed, nodes: u16, options: &Options, change: Change) -> Option<Assignment> {
        let place = |members: NodeSet| options.placement(&Vec::from_iter(members.iter()), nodes).ok();
        let placement = place(change.after)?;
        let earlier = change.node().and_then(|_| place(change.before));
        let list = |placement: &dyn Placement, key: &str| {
            let list = placement.preference_list(key.as_bytes(), options.replicas.into());
            Some((*list.first()?, list.into_iter().collect::<NodeSet>()))
        };
        let replicas = |key: &str| {
            let (primary, after) = list(&*placement, key)?;
            let (old_primary, before) =
                earlier.as_ref().and_then(|it| list(&**it, key)).unwrap_or((primary, after));
            Some(Replicas { before, after, old_primary, primary })
        };
        let keys = placed.keys.iter().map(|key| replicas(&key.name)).collect::<Option<_>>()?;
        let circle = placement.points().filter(|_| has_ranges(options.algorithm));
        let old_circle = earlier.as_ref().and_then(|it| it.points());
        let ranges = circle.map(|circle| ranges(old_circle.unwrap_or(circle), circle)).unwrap_or_default();
        Some(Assignment { options: options.clone(), change, placement, keys, ranges })
    }

    /// The virtual nodes, if the algorithm has ranges.
    pub(super) fn circle(&self) -> Option<&Circle> {
        self.placement.points().filter(|_| !self.ranges.is_empty())
    }

    /// How many copies there are after the change.
    pub(super) fn copies(&self) -> u32 {
        self.keys.iter().map(|key| u32::from(key.after.len())).sum()
    }

    /// How many of those the change creates.
    pub(super) fn moved(&self) -> u32 {
        self.keys.iter().map(|key| u32::from(key.new_ones().len())).sum()
    }

    /// How many would move if the node that joins or leaves had exactly its share.
    pub(super) fn ideal(&self) -> u32 {
        let Change { before, after } = self.change;
        let weight =
            |nodes: NodeSet| nodes.iter().map(|node| u64::from(self.options.weight(node))).sum::<u64>();
        let (own, all) = (weight(before).abs_diff(weight(after)), weight(before.union(after)).max(1));
        ((2 * u64::from(self.copies()) * own + all) / (2 * all)).min(self.keys.len() as u64) as u32
    }

    /// Whether it moves more than twice the ideal number, which is more than a fair placement does by chance.
    pub(super) fn moves_needlessly(&self) -> bool {
        self.options.algorithm.disruption() == Disruption::Unbounded && self.moved() > 2 * self.ideal()
    }

    /// The member with the most copies after the change, and their number.
    pub(super) fn fullest(&self) -> Option<(NodeId, u32)> {
        let mut loads = vec![0; self.change.after.iter().last()?.index() + 1];
        for node in self.keys.iter().flat_map(|key| key.after.iter()) {
            loads.get_mut(node.index()).into_iter().for_each(|load| *load += 1);
        }
        (0..).map(NodeId).zip(loads).max_by_key(|(_, load)| *load).filter(|(_, load)| *load > 0)
    }
}

/// The ring is cut at the points of both circles, so that each range has one old owner and one new one.
fn ranges(before: &Circle, after: &Circle) -> Vec<RingRange> {
    let mut cuts = Vec::from_iter(before.points().iter().chain(after.points()).copied());
    cuts.sort();
    cuts.dedup_by_key(|point| turn(point.position));
    let mut ranges: Vec<RingRange> = Vec::new();
    for cut in cuts {
        let owners = [before, after].map(|circle| circle.successor(cut.position).map(|point| point.node));
        let [old_owner, Some(owner)] = owners else { continue };
        let range = RingRange { end: turn(cut.position), owner, has_moved: old_owner != Some(owner) };
        ranges.pop_if(|last| (last.owner, last.has_moved) == (range.owner, range.has_moved));
        ranges.push(range);
    }
    ranges
}
