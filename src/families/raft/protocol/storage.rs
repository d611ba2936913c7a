//! What a node writes to its disk, and what it makes of what it finds there.
//!
//! The disk holds a log of records (see [`lamplight_protocol::wal`]). They are read in order, and a later one
//! has precedence: a hard state replaces the one before, and an entry removes whatever stood at its index and
//! after it. So every change is an append, and a compaction rewrites the whole.

use std::sync::Arc;

use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{NodeId, shared};
use serde::{Deserialize, Serialize};

use super::base_reason::DiskLoss;
use super::log::{EntryOf, INDEX_MAX, Index, LogOf, Term};
use super::reconfiguration::Indexed;
use super::{ClusterId, Configuration, LogPayload, Payload, PayloadRef, SnapshotOf, StateMachine};

/// A record of a group that replicates `M`.
pub type Record<M> = RecordOf<M, Payload<M>>;

/// One record on disk, whose entries hold `P`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", bound(deserialize = "M: Deserialize<'de>, P: Deserialize<'de>"))]
#[non_exhaustive]
pub enum RecordOf<M, P> {
    /// The first record of a disk that is a member's: whose it is. Where it is missing, the disk was lost.
    Formatted {
        /// The node.
        node: NodeId,
    },
    /// The first and only record of a node that is kept out; see [`super::readmission`].
    KeptOut,
    /// The current term, and who has this node's vote in it (Raft Figure 2).
    HardState {
        /// The term.
        term: Term,
        /// The candidate, if any.
        voted_for: Option<NodeId>,
    },
    /// A snapshot of the state machine (Raft §7).
    Snapshot(SnapshotOf<M>),
    /// The log begins after this entry, because compaction removed what came before.
    LogStart {
        /// The index of the last entry that was removed.
        index: Index,
        /// Its term.
        term: Term,
    },
    /// An entry of the log. It replaces what stood at its index and after it.
    Entry {
        /// Where it stands.
        index: Index,
        /// The entry.
        #[serde(deserialize_with = "shared::value")]
        entry: Arc<EntryOf<P>>,
    },
    /// The latest configuration that the snapshot covers (Raft §7). It is omitted while that is the initial one.
    Configuration {
        /// The index of the entry that held it.
        index: Index,
        /// The configuration.
        configuration: Box<Configuration>,
    },
    /// The cluster that the node belongs to. It is omitted while that is the original one.
    Cluster(ClusterId),
}

impl<M: StateMachine, P: LogPayload<M>> RecordOf<M, P> {
    /// Whether it holds a configuration, as a log entry or for a snapshot.
    pub(super) fn is_configuration(&self) -> bool {
        match self {
            Self::Entry { entry, .. } => matches!(entry.payload.view(), PayloadRef::Configuration(_)),
            other => matches!(other, Self::Configuration { .. }),
        }
    }
}

/// What a member finds on its disk.
#[derive(Clone, PartialEq, Debug)]
pub struct PersistentOf<M, P> {
    /// The current term.
    pub term: Term,
    /// Who has this node's vote in it.
    pub voted_for: Option<NodeId>,
    /// The snapshot.
    pub snapshot: SnapshotOf<M>,
    /// The log.
    pub log: LogOf<P>,
}

impl<M: Default, P> Default for PersistentOf<M, P> {
    fn default() -> Self {
        PersistentOf { term: 0, voted_for: None, snapshot: SnapshotOf::default(), log: LogOf::default() }
    }
}

impl<M: StateMachine, P: LogPayload<M>> PersistentOf<M, P> {
    /// The records that hold this state and the snapshot's configuration.
    pub(crate) fn group_records(&self, node: NodeId, configuration: Option<Indexed>) -> Vec<RecordOf<M, P>> {
        let held = self.log.last_index() - self.log.base_index();
        let mut records = Vec::with_capacity(held as usize + 5);
        records.push(RecordOf::Formatted { node });
        records.push(RecordOf::HardState { term: self.term, voted_for: self.voted_for });
        if self.snapshot.last_included_index > 0 {
            records.push(RecordOf::Snapshot(self.snapshot.clone()));
        }
        if let Some((index, configuration)) = configuration {
            records.push(RecordOf::Configuration { index, configuration: Box::new(configuration) });
        }
        if self.log.base_index() > 0 {
            records.push(RecordOf::LogStart { index: self.log.base_index(), term: self.log.base_term() });
        }
        records.extend(self.log.iter().map(|(index, entry)| RecordOf::Entry { index, entry: entry.clone() }));
        records
    }

    /// A node's state before its first start, or `None` if `P` cannot represent its entries.
    pub(crate) fn initial(node: NodeId, logs: &[Vec<Term>]) -> Option<Self> {
        let mut log = LogOf::default();
        for term in logs.get(node.index()).into_iter().flatten() {
            log.push(Arc::new(EntryOf { term: *term, payload: P::from_payload(Payload::NoOp)? }));
        }
        // Where some logs begin with entries, every node has seen the terms that the entries are from.
        Some(PersistentOf { term: latest_term(logs), log, ..Self::default() })
    }
}

fn latest_term(logs: &[Vec<Term>]) -> Term {
    logs.iter().flatten().copied().max().unwrap_or(0)
}

/// Reads what a disk holds, and the snapshot's configuration.
///
/// # Errors
/// Says why the disk cannot be trusted. Then the node must not take part as if nothing had happened: what it
/// voted for and acknowledged may be gone.
pub(crate) fn recover_group<M: StateMachine, P>(
    node: NodeId,
    disk: Recovered<RecordOf<M, P>>,
) -> Result<(PersistentOf<M, P>, Option<Indexed>), DiskLoss> {
    if let Tail::Damaged { .. } = disk.tail {
        return Err(DiskLoss::Damaged);
    }
    let mut records = disk.records.into_iter();
    match records.next() {
        Some(RecordOf::Formatted { node: owner }) if owner == node => {}
        Some(RecordOf::KeptOut) => return Err(DiskLoss::StillOut),
        Some(_) => return Err(DiskLoss::Damaged),
        None => return Err(DiskLoss::Empty),
    }
    let mut found = PersistentOf::default();
    let mut in_snapshot = None;
    for record in records {
        match record {
            RecordOf::Formatted { .. } | RecordOf::KeptOut => return Err(DiskLoss::Damaged),
            // Nobody goes back to an earlier term; a disk that says so is not what was written.
            RecordOf::HardState { term, .. } if term < found.term => return Err(DiskLoss::Damaged),
            RecordOf::HardState { term, voted_for } => {
                found.term = term;
                found.voted_for = voted_for;
            }
            RecordOf::LogStart { index, .. } if index > INDEX_MAX => return Err(DiskLoss::Damaged),
            RecordOf::Snapshot(snapshot) if snapshot.last_included_index > INDEX_MAX => {
                return Err(DiskLoss::Damaged);
            }
            RecordOf::Cluster(_) => {}
            RecordOf::Snapshot(snapshot) => found.snapshot = snapshot,
            RecordOf::LogStart { index, term } => found.log = LogOf::starting_after(index, term),
            RecordOf::Configuration { index, configuration } => in_snapshot = Some((index, *configuration)),
            RecordOf::Entry { index, entry } => {
                if index <= found.log.base_index() || index > found.log.last_index() + 1 {
                    return Err(DiskLoss::Damaged);
                }
                found.log.truncate(index);
                found.log.push(entry);
            }
        }
    }
    let covered = found.snapshot.last_included_index;
    if found.log.base_index() > covered || found.log.last_index() < covered {
        return Err(DiskLoss::Damaged);
    }
    Ok((found, in_snapshot))
}
