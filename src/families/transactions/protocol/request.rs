//! The RPCs that gateways and PD send to Raft groups. Those about one key have the names of TiKV's API.

#![allow(missing_docs, reason = "the sentence above each variant explains its fields")]

use std::sync::Arc;

use lamplight_protocol::NodeId;
use serde::{Deserialize, Serialize};

use super::{Horizon, Key, Lock, Mutation, Routes, Row, ShardId, Slots, Timestamp};

/// Identifies an RPC among those of its caller. A retry keeps it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub struct CallId(pub u64);

/// A request to the leader of a Raft group.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Request {
    /// To a shard: a step of a transaction.
    Key(KeyRequest),
    /// To PD: issue a timestamp.
    Timestamp,
    /// To PD: send the routes.
    Routes,
    /// To PD: move slots until they have these owners.
    Place { owners: Vec<(ShardId, Slots)> },
    /// To the old owner: stop serving the slots, and send their data.
    Freeze { epoch: u64, slots: Slots },
    /// To the new owner: store the data, and serve its slots.
    Install(Arc<Handover>),
    /// To the old owner: delete the data of a published move.
    Release { epoch: u64 },
    /// To a shard: raise the safe point, and list the locks at or below it.
    ScanLocks { safe_point: Timestamp },
    /// To a shard: delete the records that no snapshot above the safe point needs.
    Collect { safe_point: Timestamp },
    /// To the destination of a move: commit an entry that changes nothing, to show that a majority is up.
    Probe,
}

/// A step of one transaction at one key.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct KeyRequest {
    pub key: Key,
    /// The transaction that it is about. For lock resolution, that is the owner of the lock.
    pub start_ts: Timestamp,
    pub action: Action,
}

/// What a [`KeyRequest`] asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Action {
    /// Read the snapshot at the start timestamp.
    Get,
    /// Lock the key and store the mutation, unless there is a conflict.
    Prewrite { primary: Key, mutation: Mutation, expires_us: u64 },
    /// Replace the lock by a commit record. At the primary key, this commits the transaction.
    Commit { commit_ts: Timestamp },
    /// Remove the lock, if there is one, and leave a rollback record.
    Rollback,
    /// At the primary key: report the transaction's status. Roll it back if its lock has expired at `now_us`, or if it
    /// has left no trace and `rollback_if_missing` is set.
    CheckTxnStatus { now_us: u64, rollback_if_missing: bool },
    /// Commit another transaction's lock, or roll it back if there is no commit timestamp. Without the lock, do nothing.
    ResolveLock { commit_ts: Option<Timestamp> },
}

/// The data of slots that move.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Handover {
    pub epoch: u64,
    pub slots: Slots,
    /// How far garbage collection had come at the old owner.
    pub horizon: Horizon,
    pub rows: Vec<(Key, Row)>,
}

/// The response to a [`Request`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Response {
    /// The response to [`Request::Key`].
    Key(KeyResponse),
    /// A timestamp above all earlier ones, and the oracle's clock.
    Timestamp { ts: Timestamp, clock_us: u64 },
    /// The published routes.
    Routes(Routes),
    /// The slots are frozen.
    Frozen(Arc<Handover>),
    /// The old locks in the slots that the shard serves.
    Locks { slots: Slots, locks: Vec<(Key, Lock)> },
    /// The request was executed, now or earlier.
    Done,
    /// The request belongs to a move that has ended.
    Stale,
    /// The replica cannot serve requests now. It may know the leader.
    NotLeader { hint: Option<NodeId> },
}

/// The response to a [`KeyRequest`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum KeyResponse {
    /// The key's value in the snapshot, and the version that it comes from.
    Value { value: Option<i64>, commit_ts: Option<Timestamp> },
    /// The transaction holds the lock.
    Prewritten,
    /// Another transaction holds the lock.
    Locked(Lock),
    /// Another transaction has committed the key since the snapshot.
    WriteConflict { commit_ts: Timestamp },
    /// What has become of the transaction at this key.
    Status(TxnStatus),
    /// The start timestamp is at or below the safe point.
    TooOld { safe_point: Timestamp },
    /// There is no room for another record.
    Full,
    /// The shard does not serve the key's slot.
    WrongShard,
}

/// The status of a transaction at one key. At the primary key, it is the status of the whole transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum TxnStatus {
    Committed {
        commit_ts: Timestamp,
    },
    RolledBack,
    /// It holds the lock, which has not expired.
    Pending,
    /// It has neither a lock nor a record. Its prewrite may be in flight.
    NotFound,
    /// It is so old that its record, if it had one, was collected. All its locks were resolved before that.
    Forgotten,
}

impl Request {
    /// Whether it changes nothing, and so bypasses the log.
    pub(crate) fn is_read(&self) -> bool {
        matches!(self, Request::Routes | Request::Key(KeyRequest { action: Action::Get, .. }))
    }
}
