//! What a [`Raft`](crate::Raft) node writes to its disk.

use std::sync::Arc;

use lamplight_protocol::key_value::Store;
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{NodeId, Setup, shared};
use serde::{Deserialize, Serialize};

use super::log::{Entry, Index, Payload, Term};
use super::options::Options;
pub use crate::group::storage::PersistentOf;
use crate::group::storage::recover_group;
use crate::group::{DiskLoss, MachineOf, RecordOf, SnapshotOf};

/// A [`RecordOf`] without configurations. It is encoded the same way.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "`RecordOf` documents the variants")]
pub enum Record {
    Formatted {
        node: NodeId,
    },
    KeptOut,
    HardState {
        term: Term,
        voted_for: Option<NodeId>,
    },
    Snapshot(Snapshot),
    LogStart {
        index: Index,
        term: Term,
    },
    Entry {
        index: Index,
        #[serde(deserialize_with = "shared::value")]
        entry: Arc<Entry>,
    },
}

impl From<Record> for RecordOf<Store, Payload> {
    fn from(record: Record) -> Self {
        match record {
            Record::Formatted { node } => Self::Formatted { node },
            Record::KeptOut => Self::KeptOut,
            Record::HardState { term, voted_for } => Self::HardState { term, voted_for },
            Record::Snapshot(snapshot) => Self::Snapshot(snapshot),
            Record::LogStart { index, term } => Self::LogStart { index, term },
            Record::Entry { index, entry } => Self::Entry { index, entry },
        }
    }
}

impl Record {
    /// Returns `None` for a configuration or a cluster.
    pub(super) fn narrow(record: RecordOf<Store, Payload>) -> Option<Record> {
        Some(match record {
            RecordOf::Formatted { node } => Record::Formatted { node },
            RecordOf::KeptOut => Record::KeptOut,
            RecordOf::HardState { term, voted_for } => Record::HardState { term, voted_for },
            RecordOf::Snapshot(snapshot) => Record::Snapshot(snapshot),
            RecordOf::LogStart { index, term } => Record::LogStart { index, term },
            RecordOf::Entry { index, entry } => Record::Entry { index, entry },
            RecordOf::Configuration { .. } | RecordOf::Cluster(_) => return None,
        })
    }
}

/// The replicated state of the key-value store.
pub type Machine = MachineOf<Store>;
/// A snapshot of the key-value store.
pub type Snapshot = SnapshotOf<Store>;
/// What a [`Raft`](crate::Raft) node finds on its disk.
pub type Persistent = PersistentOf<Store, Payload>;

impl Persistent {
    /// All that a disk has to hold, with nothing superfluous.
    pub fn records(&self, node: NodeId) -> Vec<Record> {
        let mut records = vec![
            Record::Formatted { node },
            Record::HardState { term: self.term, voted_for: self.voted_for },
        ];
        if self.snapshot.last_included_index > 0 {
            records.push(Record::Snapshot(self.snapshot.clone()));
        }
        if self.log.base_index() > 0 {
            records.push(Record::LogStart { index: self.log.base_index(), term: self.log.base_term() });
        }
        records.extend(self.log.iter().map(|(index, entry)| Record::Entry { index, entry: entry.clone() }));
        records
    }
}

/// What the operator writes before a node's first start.
pub fn format(setup: Setup<'_, Options>) -> Vec<Record> {
    Persistent::initial(setup.id, &setup.options.initial_logs)
        .map_or_else(Vec::new, |state| state.records(setup.id))
}

/// Reads what a disk holds.
///
/// # Errors
/// Says why the disk cannot be trusted. Then the node must not take part as if nothing had happened: what it
/// voted for and acknowledged may be gone.
pub fn recover(node: NodeId, disk: Recovered<Record>) -> Result<Persistent, DiskLoss> {
    // No `Record` holds a configuration, so there is none to return.
    recover_group(node, widen(disk)).map(|(found, _)| found)
}

pub(super) fn widen(disk: Recovered<Record>) -> Recovered<RecordOf<Store, Payload>> {
    Recovered { records: disk.records.into_iter().map(RecordOf::from).collect(), tail: disk.tail }
}

#[cfg(test)]
mod tests {
    use lamplight_protocol::wal::Tail;

    use super::*;
    use crate::compat::log::Log;

    const NODE: NodeId = NodeId(1);

    fn entry(index: Index, term: Term) -> Record {
        Record::Entry { index, entry: Arc::new(Entry { term, payload: Payload::NoOp }) }
    }

    fn terms(records: Vec<Record>) -> Result<Vec<(Index, Term)>, DiskLoss> {
        let mut all = vec![Record::Formatted { node: NODE }];
        all.extend(records);
        let found = recover(NODE, Recovered { records: all, tail: Tail::Clean })?;
        Ok(found.log.iter().map(|(index, entry)| (index, entry.term)).collect())
    }

    #[test]
    fn a_later_entry_removes_what_stood_at_its_index_and_after_it() {
        let written = vec![entry(1, 1), entry(2, 1), entry(3, 1), entry(2, 2)];
        assert_eq!(terms(written), Ok(vec![(1, 1), (2, 2)]));
    }

    #[test]
    fn a_log_with_a_hole_is_damage() {
        assert_eq!(terms(vec![entry(1, 1), entry(3, 1)]), Err(DiskLoss::Damaged));
    }

    #[test]
    fn a_disk_that_cannot_be_trusted_is_told_from_one_that_can() {
        let formatted = Record::Formatted { node: NODE };
        for (records, tail, expected) in [
            (vec![], Tail::Clean, Err(DiskLoss::Empty)),
            (vec![], Tail::Torn { at: 0 }, Err(DiskLoss::Empty)),
            (vec![Record::KeptOut], Tail::Clean, Err(DiskLoss::StillOut)),
            (vec![formatted.clone()], Tail::Damaged { at: 9 }, Err(DiskLoss::Damaged)),
            (vec![entry(1, 1)], Tail::Clean, Err(DiskLoss::Damaged)),
            (vec![Record::Formatted { node: NodeId(7) }], Tail::Clean, Err(DiskLoss::Damaged)),
            (vec![formatted.clone()], Tail::Torn { at: 9 }, Ok(Persistent::default())),
            (vec![formatted], Tail::Clean, Ok(Persistent::default())),
        ] {
            assert_eq!(
                recover(NODE, Recovered { records: records.clone(), tail }),
                expected,
                "{records:?} {tail:?}"
            );
        }
    }

    #[test]
    fn what_is_written_as_a_whole_is_read_back_as_it_was() {
        let mut log = Log::starting_after(4, 2);
        for term in [2, 3, 3] {
            log.push(Arc::new(Entry { term, payload: Payload::NoOp }));
        }
        let snapshot =
            Snapshot { last_included_index: 6, last_included_term: 3, machine: Machine::default() };
        let whole = Persistent { term: 5, voted_for: Some(NodeId(2)), snapshot, log };
        let widened: Vec<_> = whole.records(NODE).into_iter().map(RecordOf::from).collect();
        assert_eq!(widened, whole.group_records(NODE, None));
        assert_eq!(recover(NODE, Recovered { records: whole.records(NODE), tail: Tail::Clean }), Ok(whole));
    }
}
