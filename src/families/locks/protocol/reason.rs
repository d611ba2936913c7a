//! Why a node did something. `scene/reasons.rs` has a sentence for each.

use lamplight_protocol::{ClientId, NodeId};
use lamplight_raft::protocol::group;
use serde::Serialize;

/// The reason for an effect. A token of 0 means that fencing is off.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[non_exhaustive]
#[expect(missing_docs, reason = "the sentences in `scene/reasons.rs` document the variants")]
pub enum Reason {
    // Any node.
    Ignores,
    Durable(NodeId),
    NotPromotable,

    // Workers.
    WorkerStarts,
    Queues(ClientId),
    RepeatsAnswer(ClientId),
    Unavailable,
    Acquires { token: u64 },
    ReleasesEarly,
    AcquiresTooLate,
    Works { value: u64 },
    Writes { value: u64, token: u64 },
    Resends,
    Finishes { value: u64 },
    GivesUpFenced,
    ValidityEnds,
    IgnoresValidity,
    AwaitsOutcome,
    OutcomeUnknown,
    LockTimesOut,
    Redirected(NodeId),

    // Workers that use Redis.
    SendsSet { nx: bool, expires: bool, servers: u16 },
    SendsGet,
    SetsAfterGet,
    CountsGrants { granted: u16, needed: u16 },
    LockIsTaken,
    ReleaseConfirmed,

    // Workers that wait in a queue.
    RequestsLease,
    JoinsQueue,
    Waits { ahead: u16 },
    WakesUp,
    SendsKeepAlive,
    Renewed,
    TriesNextServer(NodeId),
    LeaseIsGone,

    // The storage node.
    StorageStarts { value: u64 },
    StorageLost,
    Serves { worker: NodeId, value: u64, token: u64 },
    Stores { worker: NodeId, value: u64, token: u64 },
    AlreadyStored(NodeId),
    Rejects { worker: NodeId, token: u64, highest: u64, is_write: bool },

    // Redis.
    RedisStarts { owner: Option<NodeId> },
    DelaysRestart,
    StillDelayed(NodeId),
    Rejoins,
    ReportsOwner { owner: Option<NodeId> },
    Sets { worker: NodeId },
    Overwrites { worker: NodeId, owner: NodeId },
    RefusesSet { worker: NodeId, owner: NodeId },
    Deletes { worker: NodeId, owner: NodeId },
    KeepsKey { worker: NodeId },
    KeyExpires { owner: NodeId },
    ChecksExpiry,
    SyncsInBackground,
    NotPrimary(NodeId),
    Replicates,
    PingsPrimary(NodeId),
    IsPrimaryAlready(NodeId),
    ResumesAsPrimary(NodeId),
    Copies { primary: NodeId },
    Promoted { owner: Option<NodeId> },

    // etcd.
    Proposes(NodeId, super::etcd::Call),
    ConfirmsLeadership(NodeId),
    Responds { worker: NodeId, is_alive: bool },
    NotLeader,
    RegistersWatch(NodeId),
    Notifies { waiters: u16 },
    LeaseExpires { owner: NodeId },
    Raft(group::Reason),

    // ZooKeeper. The node numbers in Zab's reasons are its own.
    CreatesZnode,
    ListsZnodes,
    AbandonsSession,
    Zab(lamplight_zab::protocol::Reason),
    HoldsWhileDisconnected,
    ResumesSession,
}

impl From<group::Reason> for Reason {
    fn from(reason: group::Reason) -> Self {
        Reason::Raft(reason)
    }
}
