//! What a node writes to its disk, and what it makes of what it finds there.
//!
//! The disk holds a log of records (see [`lamplight_protocol::wal`]). They are read in order, and a later one
//! has precedence: a hard state replaces the one before, and an entry removes whatever stood at its index and
//! after it. So every change is an append, and a compaction rewrites the whole.

use std::sync::Arc;

use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{NodeId, shared};
use serde::{Deserialize, Serialize};

use super::log::{Entry, INDEX_MAX, Index, Log, Term};
use super::reason::DiskLoss;
use super::reconfiguration::Indexed;
use super::{ClusterId, Configuration, Payload, Snapshot, StateMachine};

/// One record on the disk of a group that replicates `M`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", bound = "")]
#[non_exhaustive]
pub enum Record<M: StateMachine> {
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
    Snapshot(Snapshot<M>),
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
        entry: Arc<Entry<M>>,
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

impl<M: StateMachine> Record<M> {
    /// Whether it holds a configuration, as a log entry or for a snapshot.
    pub(super) fn is_configuration(&self) -> bool {
        match self {
            Self::Entry { entry, .. } => matches!(entry.payload, Payload::Configuration(_)),
            other => matches!(other, Self::Configuration { .. }),
        }
    }
}

/// What a member finds on its disk.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Persistent<M: StateMachine> {
    /// The current term.
    pub term: Term,
    /// Who has this node's vote in it.
    pub voted_for: Option<NodeId>,
    /// The snapshot.
    pub snapshot: Snapshot<M>,
    /// The log.
    pub log: Log<M>,
}

impl<M: StateMachine> Persistent<M> {
    /// The records that hold this state and the snapshot's configuration.
    pub fn records(&self, node: NodeId, configuration: Option<Indexed>) -> Vec<Record<M>> {
        let held = self.log.last_index() - self.log.base_index();
        let mut records = Vec::with_capacity(held as usize + 5);
        records.push(Record::Formatted { node });
        records.push(Record::HardState { term: self.term, voted_for: self.voted_for });
        if self.snapshot.last_included_index > 0 {
            records.push(Record::Snapshot(self.snapshot.clone()));
        }
        if let Some((index, configuration)) = configuration {
            records.push(Record::Configuration { index, configuration: Box::new(configuration) });
        }
        if self.log.base_index() > 0 {
            records.push(Record::LogStart { index: self.log.base_index(), term: self.log.base_term() });
        }
        records.extend(self.log.iter().map(|(index, entry)| Record::Entry { index, entry: entry.clone() }));
        records
    }

    /// A node's state before its first start.
    pub(crate) fn initial(node: NodeId, logs: &[Vec<Term>]) -> Self {
        let mut log = Log::default();
        for term in logs.get(node.index()).into_iter().flatten() {
            log.push(Arc::new(Entry { term: *term, payload: Payload::NoOp }));
        }
        // Where some logs begin with entries, every node has seen the terms that the entries are from.
        Persistent { term: latest_term(logs), log, ..Self::default() }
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
pub(crate) fn recover<M: StateMachine>(
    node: NodeId,
    disk: Recovered<Record<M>>,
) -> Result<(Persistent<M>, Option<Indexed>), DiskLoss> {
    if let Tail::Damaged { .. } = disk.tail {
        return Err(DiskLoss::Damaged);
    }
    let mut records = disk.records.into_iter();
    match records.next() {
        Some(Record::Formatted { node: owner }) if owner == node => {}
        Some(Record::KeptOut) => return Err(DiskLoss::StillOut),
        Some(_) => return Err(DiskLoss::Damaged),
        None => return Err(DiskLoss::Empty),
    }
    let mut found = Persistent::default();
    let mut in_snapshot = None;
    for record in records {
        match record {
            Record::Formatted { .. } | Record::KeptOut => return Err(DiskLoss::Damaged),
            // Nobody goes back to an earlier term; a disk that says so is not what was written.
            Record::HardState { term, .. } if term < found.term => return Err(DiskLoss::Damaged),
            Record::HardState { term, voted_for } => {
                found.term = term;
                found.voted_for = voted_for;
            }
            Record::LogStart { index, .. } if index > INDEX_MAX => return Err(DiskLoss::Damaged),
            Record::Snapshot(snapshot) if snapshot.last_included_index > INDEX_MAX => {
                return Err(DiskLoss::Damaged);
            }
            Record::Cluster(_) => {}
            Record::Snapshot(snapshot) => found.snapshot = snapshot,
            Record::LogStart { index, term } => found.log = Log::starting_after(index, term),
            Record::Configuration { index, configuration } => in_snapshot = Some((index, *configuration)),
            Record::Entry { index, entry } => {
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

#[cfg(test)]
mod tests {
    use lamplight_protocol::key_value::Store;

    use super::*;
    use crate::protocol::Machine;

    const NODE: NodeId = NodeId(1);

    fn entry(index: Index, term: Term) -> Record<Store> {
        Record::Entry { index, entry: Arc::new(Entry { term, payload: Payload::NoOp }) }
    }

    fn terms(records: Vec<Record<Store>>) -> Result<Vec<(Index, Term)>, DiskLoss> {
        let mut all = vec![Record::Formatted { node: NODE }];
        all.extend(records);
        let (found, _) = recover(NODE, Recovered { records: all, tail: Tail::Clean })?;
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
        let formatted = Record::<Store>::Formatted { node: NODE };
        for (records, tail, expected) in [
            (vec![], Tail::Clean, Err(DiskLoss::Empty)),
            (vec![], Tail::Torn { at: 0 }, Err(DiskLoss::Empty)),
            (vec![Record::KeptOut], Tail::Clean, Err(DiskLoss::StillOut)),
            (vec![formatted.clone()], Tail::Damaged { at: 9 }, Err(DiskLoss::Damaged)),
            (vec![entry(1, 1)], Tail::Clean, Err(DiskLoss::Damaged)),
            (vec![Record::Formatted { node: NodeId(7) }], Tail::Clean, Err(DiskLoss::Damaged)),
            (vec![formatted.clone()], Tail::Torn { at: 9 }, Ok((Persistent::default(), None))),
            (vec![formatted], Tail::Clean, Ok((Persistent::default(), None))),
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
        let mut log = Log::<Store>::starting_after(4, 2);
        for term in [2, 3, 3] {
            log.push(Arc::new(Entry { term, payload: Payload::NoOp }));
        }
        let snapshot =
            Snapshot { last_included_index: 6, last_included_term: 3, machine: Machine::default() };
        let whole = Persistent { term: 5, voted_for: Some(NodeId(2)), snapshot, log };
        assert_eq!(
            recover(NODE, Recovered { records: whole.records(NODE, None), tail: Tail::Clean }),
            Ok((whole, None))
        );
    }
}
