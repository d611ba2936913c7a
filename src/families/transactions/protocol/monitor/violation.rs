//! The invariants, and the facts that contradict each of them.

use lamplight_protocol::NodeId;
use serde::Serialize;

use crate::protocol::{GroupId, Key, ShardId, Slot, Timestamp};

/// A broken invariant. The first seven have the names of PingCAP's `ConcurrentPercolator.tla`. A start timestamp
/// identifies a transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[allow(missing_docs, reason = "the sentence above each variant explains its fields")]
#[non_exhaustive]
pub enum Violation {
    /// A transaction committed `key`, which has a commit at `other_commit_ts`, not before the transaction's snapshot.
    WriteConsistency { key: Key, start_ts: Timestamp, other_commit_ts: Timestamp },
    /// A gateway is committing a transaction whose primary key is locked, but its lock on `key` is gone.
    LockConsistency { key: Key, start_ts: Timestamp },
    /// A transaction is committed, but `key` has neither its lock nor its commit record at `commit_ts`.
    CommittedConsistency { key: Key, start_ts: Timestamp, commit_ts: Timestamp },
    /// A gateway aborted a transaction that is committed.
    AbortedConsistency { start_ts: Timestamp, commit_ts: Timestamp },
    /// A transaction is committed at one key and rolled back at another, or at the same one.
    RollbackConsistency { start_ts: Timestamp, committed: Key, rolled_back: Key },
    /// A key has two records of one transaction.
    UniqueWrite { key: Key, start_ts: Timestamp },
    /// A read at `read_ts` returned `returned`, but its snapshot has `expected`, which was committed at `commit_ts`.
    SnapshotIsolation {
        key: Key,
        read_ts: Timestamp,
        returned: Option<i64>,
        expected: Option<i64>,
        commit_ts: Timestamp,
    },
    /// Write skew at the serializable level.
    Serializability(WriteSkew),
    /// PD issued `ts` twice, or for a request that was sent after it had issued `earlier`, which is not below `ts`.
    TimestampOrder { ts: Timestamp, earlier: Timestamp },
    /// Two shards serve one slot.
    SingleOwner { slot: Slot, first: ShardId, second: ShardId },
    /// A slot arrived at a shard without the lock or the record of this transaction on `key`.
    CompleteMove { key: Key, to: ShardId, start_ts: Timestamp },
    /// A shard deleted this transaction's record on `key`, although a snapshot or a lock still needs it.
    SafeCollection { key: Key, start_ts: Timestamp },
    /// Two replicas have different states after the entry at `index`.
    ReplicaAgreement { group: GroupId, index: u64, first: NodeId, second: NodeId },
    /// Only transfers have written, but the sum of the balances has changed.
    BankTotal { expected: i64, actual: i64 },
}

/// Committed transactions whose dependencies form a cycle. With two, each wrote a key that the other had read.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct WriteSkew {
    /// The start timestamp of the transaction that committed first.
    pub first: Timestamp,
    /// The key that it wrote and the second read.
    pub first_wrote: Key,
    /// The start timestamp of the other transaction.
    pub second: Timestamp,
    /// The key that it wrote and the first read. In a longer cycle, another transaction may have read it, or none.
    pub second_wrote: Key,
    /// How many further transactions are in the dependency cycle, if these two do not form one alone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub others: Option<u8>,
}

impl Violation {
    /// The name of the invariant.
    pub fn name(&self) -> &'static str {
        match self {
            Violation::WriteConsistency { .. } => "WriteConsistency",
            Violation::LockConsistency { .. } => "LockConsistency",
            Violation::CommittedConsistency { .. } => "CommittedConsistency",
            Violation::AbortedConsistency { .. } => "AbortedConsistency",
            Violation::RollbackConsistency { .. } => "RollbackConsistency",
            Violation::UniqueWrite { .. } => "UniqueWrite",
            Violation::SnapshotIsolation { .. } => "SnapshotIsolation",
            Violation::Serializability(_) => "Serializability",
            Violation::TimestampOrder { .. } => "TimestampOrder",
            Violation::SingleOwner { .. } => "SingleOwner",
            Violation::CompleteMove { .. } => "CompleteMove",
            Violation::SafeCollection { .. } => "SafeCollection",
            Violation::ReplicaAgreement { .. } => "ReplicaAgreement",
            Violation::BankTotal { .. } => "BankTotal",
        }
    }
}
