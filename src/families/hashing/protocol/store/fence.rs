//! Strict quorums across membership changes. This is Lamplight's own design: Dynamo makes no such guarantee.
//!
//! R + W > N makes quorums intersect only within one preference list. Nodes learn of a change at different times, and one
//! change can replace every replica of a key (modulo, Maglev, weighted ketama). With strict quorums and R + W > N, two rules
//! close that gap:
//!
//! 1. **One ring per quorum.** A request carries the version of its coordinator's ring. A replica with another version does
//!    not count toward the quorum, and gossips with the coordinator, which retries with the newer ring.
//! 2. **Catch up before counting.** A replica counts for a key only if it owns the key in every ring between the one it last
//!    caught up with and its current one. To catch up, it fetches its ranges from all but min(R, W) − 1 members, each of
//!    which has the same ring version on disk.
//!
//! The sources of a catch-up intersect every quorum, and rule 1 fences each of them off from older rings. So once a node has
//! caught up with a ring, it holds every write acknowledged under a ring that lacks one of its changes, and no later request
//! can succeed under such a ring. Take a write and a later read. If a reader caught up with a change that the write's ring
//! lacks, it holds the write. No writer caught up with a change that the read's ring lacks, or the read would fail. In the
//! remaining case, the union of the changes that readers and writers caught up with is a ring in which all of them own the
//! key, and R + W > N applies.
//!
//! Removed nodes and lost disks count among the members that a catch-up misses. With min(R, W) or more of them at once, it
//! waits for all other members and proceeds without the guarantee.

use lamplight_protocol::NodeId;

use super::member::{Entry, Membership, Status};
use super::message::RequestNumber;
use super::options::Options;
use super::reason::Reason;
use super::ring::{Place, Ring};
use super::storage::Record;
use super::{Context, Server};
use crate::protocol::disruption::has_stable_order;

/// A request or transfer number holds the ring version above this bit.
const VERSION_SHIFT: u32 = 45;
/// The ring version is a polynomial checksum of all epochs, modulo this prime.
const VERSION_MODULUS: u64 = (1 << (u64::BITS - VERSION_SHIFT)) - 1;
/// The base of that polynomial.
const VERSION_BASE: u64 = 1_009;

/// The version of a node's ring, and the keys for which the node counts in a quorum.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Fence {
    /// Each node's entry number when this node last caught up. Empty for the initial ring. Durable.
    caught_up: Vec<(NodeId, u64)>,
    /// 0 for the initial ring, and always where quorums are not fenced.
    version: u64,
    retained: Retained,
}

/// Which of its keys a node owns in every ring since it last caught up.
#[derive(Clone, PartialEq, Debug, Default)]
enum Retained {
    #[default]
    All,
    /// Those that it also owns in this ring.
    OwnedIn(Ring),
    Nothing,
}

impl Fence {
    /// Restores the last catch-up from the log.
    pub(super) fn recover(records: &[Record]) -> Fence {
        let caught_up = records.iter().rev().find_map(|record| match record {
            Record::CaughtUp { entries } => Some(entries.clone()),
            _ => None,
        });
        Fence { caught_up: caught_up.unwrap_or_default(), ..Fence::default() }
    }

    /// The record of the last catch-up, if there was one.
    pub(super) fn record(&self) -> Option<Record> {
        (!self.caught_up.is_empty()).then(|| Record::CaughtUp { entries: self.caught_up.clone() })
    }

    /// Whether the node may have gained keys since it last caught up.
    pub(super) fn is_behind(&self) -> bool {
        self.retained != Retained::All
    }
}

/// A checksum of every node's epoch. Two nodes agree on it when they know of the same ring changes.
fn ring_version(epochs: impl Iterator<Item = u64>) -> u64 {
    let (mut sum, mut has_changed) = (0, false);
    for epoch in epochs {
        sum = (sum * VERSION_BASE + epoch) % VERSION_MODULUS;
        has_changed |= epoch > 0;
    }
    sum + u64::from(has_changed)
}

impl Server {
    /// Recomputes the ring version and the retained keys after a change of membership.
    pub(super) fn update_fence(&mut self, cx: &Context) {
        if !cx.options.fences_quorums() {
            return;
        }
        self.fence.version = ring_version(self.membership.iter().map(|(_, entry)| entry.epoch()));
        self.fence.retained = self.retained(cx);
    }

    fn retained(&self, cx: &Context) -> Retained {
        let has_changed = |node: NodeId, entry: &Entry| {
            let number = self.fence.caught_up.get(node.index()).map_or(0, |(_, number)| *number);
            entry.epoch() != Entry { number, ..*entry }.epoch()
        };
        let changes = self.membership.iter().filter(|(node, entry)| has_changed(*node, entry)).count();
        if changes == 0 {
            return Retained::All;
        }
        let is_stable = has_stable_order(cx.options.algorithm, &cx.options.weights, cx.nodes);
        if has_changed(self.id, &self.entry()) || changes > 1 && !is_stable {
            return Retained::Nothing;
        }
        // With a stable order, a node that owns a key in the largest ring owns it in every smaller one. Otherwise one node
        // has changed, and there is one other ring.
        let is_in_other_ring = |(node, entry): &(NodeId, Entry)| {
            if has_changed(*node, entry) { is_stable || !entry.owns() } else { entry.owns() }
        };
        let members: Vec<NodeId> =
            self.membership.iter().filter(is_in_other_ring).map(|(node, _)| node).collect();
        if members == self.rings.current.members() {
            return Retained::All;
        }
        Retained::OwnedIn(self.rings.current.pool().ring(&members))
    }

    /// Whether this node knows of no change to the initial ring, or quorums are not fenced.
    pub(crate) fn has_initial_ring(&self) -> bool {
        self.fence.version == 0
    }

    /// A new request or transfer number that carries this node's ring version.
    pub(super) fn next_versioned_number(&mut self, options: &Options) -> RequestNumber {
        let number = self.next_number();
        if !options.fences_quorums() {
            return number;
        }
        number & ((1 << VERSION_SHIFT) - 1) | self.fence.version << VERSION_SHIFT
    }

    /// Whether a request or transfer was issued under this node's current ring.
    pub(super) fn is_same_ring(&self, number: RequestNumber, options: &Options) -> bool {
        !options.fences_quorums() || number >> VERSION_SHIFT == self.fence.version
    }

    /// Gossips with a node whose request has another ring version. Either of the two may be behind.
    pub(super) fn reconcile_rings(&mut self, with: NodeId, number: RequestNumber, cx: &mut Context) {
        if !self.is_same_ring(number, cx.options) {
            self.send_when_durable(with, self.gossip(true), Reason::Gossips { to: with }, cx);
        }
    }

    /// Whether this node, an owner of the key, has caught up with every change that may have given it the key.
    pub(super) fn is_caught_up(&self, place: &Place, options: &Options) -> bool {
        // A node that lost its disk has forgotten which rings it was fenced off from.
        let has_forgotten = self.entry().refilling && !self.has_initial_ring();
        !has_forgotten
            && match &self.fence.retained {
                Retained::All => true,
                Retained::OwnedIn(ring) => ring.is_owner(self.id, place, options),
                Retained::Nothing => false,
            }
    }

    /// How many members a transfer may miss, removed nodes and lost disks included.
    pub(super) fn sources_spared(&self, options: &Options) -> usize {
        let is_changing = |members: &Membership| {
            members.iter().any(|(_, entry)| matches!(entry.status, Status::Joining | Status::Leaving))
        };
        let mut quorum = options.write_quorum;
        if options.fences_quorums() && (!self.has_initial_ring() || is_changing(&self.membership)) {
            // The sources must intersect read quorums too, and the sources of any concurrent catch-up.
            quorum = quorum.min(options.read_quorum).min(options.replicas.div_ceil(2));
        }
        usize::from(quorum.saturating_sub(1))
    }

    /// Records that a transfer under the current ring has finished.
    pub(super) fn note_caught_up(&mut self, why: Reason, cx: &mut Context) {
        if self.has_initial_ring() || !self.entry().owns() {
            return;
        }
        self.fence.caught_up = self.membership.iter().map(|(node, entry)| (node, entry.number)).collect();
        self.append(Record::CaughtUp { entries: self.fence.caught_up.clone() }, why, cx);
    }
}

#[cfg(test)]
mod tests {
    use lamplight_protocol::NODES_MAX;

    use super::*;

    #[test]
    fn only_the_initial_ring_has_version_zero() {
        assert_eq!(ring_version([0, 0, 0].into_iter()), 0);
        assert_ne!(ring_version([0, 0, VERSION_MODULUS].into_iter()), 0);
        assert_eq!(ring_version([VERSION_MODULUS - 1].into_iter()), u64::MAX >> VERSION_SHIFT);
    }

    /// The checksum is linear, so only the distance between the two nodes and the differences of their epochs matter.
    #[test]
    fn rings_that_differ_by_up_to_eight_changes_at_each_of_two_nodes_have_different_versions() {
        for distance in 1..usize::from(NODES_MAX) {
            let version = |first, last| {
                let between = std::iter::repeat_n(0, distance - 1);
                ring_version([first].into_iter().chain(between).chain([last]))
            };
            let versions: std::collections::BTreeSet<u64> =
                (1..=9).flat_map(|first| (1..=9).map(move |last| version(first, last))).collect();
            assert_eq!(versions.len(), 81, "nodes {distance} apart");
        }
    }
}
