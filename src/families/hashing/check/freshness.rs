//! When a read must see every write that was acknowledged before it began, and how many reads were held to that.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_check::audit::Audit;
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_sim::{Cluster, Step};

use crate::protocol::store::{Answer, Dot, Entry, Message, Options, Reason, Record, Server};

/// Why freshness is not guaranteed: the reason for a run, and the name of the counter of its reads.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Exemption {
    reason: &'static str,
    counter: &'static str,
}

macro_rules! exemption {
    ($reason:literal) => {
        Exemption { reason: $reason, counter: concat!("reads not checked for freshness: ", $reason) }
    };
}

/// The name of the property in a report.
const FRESH_READS: &str = "fresh reads";

const SLOPPY: Exemption = exemption!("quorums are sloppy");
const DISJOINT: Exemption = exemption!("R + W <= N");
const WRITE_QUORUM_GONE: Exemption = exemption!("W nodes had lost their disks or were removed at once");
const READ_QUORUM_GONE: Exemption = exemption!("R nodes were removed or had lost their disks at once");

/// Tracks whether the store guarantees fresh reads at this point of a run.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Freshness {
    /// Once set, it holds for the rest of the run.
    exemption: Option<Exemption>,
    /// Nodes that lost their disks and have not refilled them.
    lost: BTreeSet<NodeId>,
    /// Nodes that were removed and have not rejoined.
    removed: BTreeSet<NodeId>,
    has_lost_a_disk: bool,
    has_ring_changed: bool,
    /// Writes acknowledged under the initial ring after it had changed and a disk was lost. A node that lost its disk cannot
    /// tell that from a cluster whose ring never changed.
    unfenced: BTreeSet<Dot>,
    reads_checked: u64,
    reads_checked_after_change: u64,
    reads_skipped: BTreeMap<Exemption, u64>,
}

fn knows_of_no_change(node: &Server, options: &Options) -> bool {
    let is_as_at_first = |(id, entry): (NodeId, Entry)| entry.owns() == options.is_initial_member(id);
    node.has_initial_ring() && node.membership().iter().all(is_as_at_first)
}

impl Freshness {
    pub(super) fn new(options: &Options) -> Freshness {
        let exemption = if options.sloppy_quorum { SLOPPY } else { DISJOINT };
        Freshness { exemption: (!options.quorums_intersect()).then_some(exemption), ..Freshness::default() }
    }

    pub(super) fn observe(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) {
        let Some(id) = step.party.and_then(|party| party.node()) else { return };
        let options = &cluster.setup().options;
        for effect in step.effects {
            match (&effect.body, effect.why) {
                (EffectBody::Note, Reason::DiskLost { .. }) => {
                    self.lost.insert(id);
                    self.has_lost_a_disk = true;
                }
                (EffectBody::Append { .. }, Reason::Removes { node }) => {
                    self.removed.insert(node);
                    self.has_ring_changed = true;
                }
                (EffectBody::Append { record: Record::Heard { node, entry } }, why) if *node == id => {
                    if !entry.refilling {
                        self.lost.remove(node);
                    }
                    if matches!(why, Reason::Joined { .. }) {
                        self.removed.remove(node);
                    }
                    self.has_ring_changed |= entry.owns() != options.is_initial_member(id);
                }
                (
                    EffectBody::Reply { answer: Answer::Written { dot, .. }, .. }
                    | EffectBody::Send {
                        message: Message::ForwardAnswer { answer: Answer::Written { dot, .. }, .. },
                        ..
                    },
                    Reason::WriteAcknowledged { .. },
                ) if self.has_ring_changed
                    && self.has_lost_a_disk
                    && cluster.node(id).is_some_and(|node| knows_of_no_change(node, options)) =>
                {
                    self.unfenced.insert(*dot);
                }
                _ => {}
            }
        }
        let gone = self.lost.union(&self.removed).count();
        if gone >= usize::from(options.write_quorum) {
            self.exemption.get_or_insert(WRITE_QUORUM_GONE);
        } else if gone >= usize::from(options.read_quorum) && !self.removed.is_empty() {
            // Removed nodes may still be running, and form a read quorum in the old ring.
            self.exemption.get_or_insert(READ_QUORUM_GONE);
        }
    }

    /// Counts a completed read, and returns whether it must be fresh.
    pub(super) fn count_read(&mut self) -> bool {
        if let Some(exemption) = self.exemption {
            *self.reads_skipped.entry(exemption).or_default() += 1;
            return false;
        }
        self.reads_checked += 1;
        self.reads_checked_after_change += u64::from(self.has_ring_changed);
        true
    }

    /// A run counts as checked if any of its reads was. The counters give the exact share.
    pub(super) fn audit(&self, audit: &mut Audit) {
        if self.reads_checked > 0 {
            audit.checked(FRESH_READS);
        } else {
            audit.skipped(
                FRESH_READS,
                self.exemption.map_or("no read completed", |exemption| exemption.reason),
            );
        }
        audit.count("reads checked for freshness", self.reads_checked);
        audit.count("reads checked for freshness after a membership change", self.reads_checked_after_change);
        for (exemption, reads) in &self.reads_skipped {
            audit.count(exemption.counter, *reads);
        }
        if !self.unfenced.is_empty() {
            audit.count(
                "writes that reads may miss: initial ring and a lost disk",
                self.unfenced.len() as u64,
            );
        }
    }

    /// Whether every read so far had to see this write once it was acknowledged.
    pub(super) fn guarantees(&self, dot: &Dot) -> bool {
        self.exemption.is_none() && self.protects(dot)
    }

    /// Whether later reads must see this acknowledged write.
    pub(super) fn protects(&self, dot: &Dot) -> bool {
        !self.unfenced.contains(dot)
    }
}
