//! Why a node does what it does.

use lamplight_protocol::{ClientId, NodeId};
use lamplight_raft::protocol::group;
use serde::Serialize;

use super::{
    AbortCause, GroupId, Key, KeyRequest, KeyResponse, Lock, Move, ShardId, Slots, Timestamp, TxnStatus,
};

/// A rule, with the values that it was applied to. A transaction is named by its start timestamp.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[allow(missing_docs, reason = "the sentence above each variant explains its fields")]
#[non_exhaustive]
pub enum Reason {
    /// A gateway starts with no state.
    GatewayStarts,
    /// A gateway asks PD for a start timestamp.
    Begins { client: ClientId },
    /// A gateway has the start timestamp of an interactive transaction.
    Opens { client: ClientId, start_ts: Timestamp },
    /// A gateway reads this many keys from the snapshot.
    Reads { start_ts: Timestamp, keys: u8 },
    /// A transaction has already read or written this key, so no shard is asked.
    ReadsBuffer { start_ts: Timestamp, key: Key },
    /// A gateway responds to the read of an interactive transaction.
    ReturnsValue { client: ClientId, key: Key, value: Option<i64> },
    /// A gateway has the value of a key from its shard.
    HasRead { start_ts: Timestamp, key: Key, value: Option<i64> },
    /// A gateway buffers a write, or a deletion if there is no value.
    Buffers { start_ts: Timestamp, key: Key, value: Option<i64> },
    /// A transaction without writes ends without a commit.
    EndsReadOnly { start_ts: Timestamp },
    /// A transfer or a withdrawal lacks the funds.
    Declines { start_ts: Timestamp },
    /// A gateway prewrites this many keys, of which `read_locks` were only read.
    Prewrites { start_ts: Timestamp, primary: Key, keys: u8, read_locks: u8 },
    /// A gateway holds one more lock, and waits for the others.
    HasLocked { start_ts: Timestamp, key: Key, remaining: u8 },
    /// A gateway asks PD for a commit timestamp. It holds all locks, unless a rule is broken.
    RequestsCommitTs { start_ts: Timestamp, holds_locks: bool },
    /// A gateway commits the primary key.
    CommitsPrimary { start_ts: Timestamp, commit_ts: Timestamp, primary: Key },
    /// A gateway commits the secondary keys first. Only with the `commit_secondary_first` rule.
    CommitsSecondariesFirst { start_ts: Timestamp, commit_ts: Timestamp },
    /// The primary key is committed, so a gateway tells the client and commits the other keys.
    ReportsCommit { client: ClientId, start_ts: Timestamp, commit_ts: Timestamp, secondaries: u8 },
    /// The record of the primary key was collected, so a gateway cannot tell the outcome.
    ReportsUnknown { start_ts: Timestamp },
    /// A gateway aborts a transaction, and rolls back this many keys.
    Aborts { client: ClientId, start_ts: Option<Timestamp>, cause: AbortCause, keys: u8 },
    /// A gateway has committed a secondary key or rolled back a key, and waits for the others.
    HasFinishedKey { start_ts: Timestamp, key: Key, remaining: u8 },
    /// A gateway with too many unfinished transactions leaves the locks of the oldest to be resolved by others.
    Evicts { start_ts: Option<Timestamp> },
    /// The client has no open transaction that the command could continue, or the node is not a gateway.
    RefusesCommand { client: ClientId },
    /// A request is older than one that the client has sent since.
    IgnoresOldRequest { client: ClientId },

    /// A node has met this lock, and asks for the status of its primary key.
    ChecksPrimary { key: Key, lock: Lock },
    /// The owner of a lock is undecided, so a node backs off.
    WaitsForLock { key: Key, lock: Lock, status: TxnStatus },
    /// A node commits or rolls back another transaction's lock, as the primary key says. Only with the
    /// `roll_back_without_primary` rule is there no status.
    ResolvesLock { key: Key, lock: Lock, status: Option<TxnStatus> },
    /// A lock is gone, so a gateway repeats the request of transaction `start_ts` that met it.
    RetriesAfterLock { start_ts: Timestamp, key: Key },

    /// A node sends an RPC after a backoff. `kind` is the position of its name among the kinds of message.
    SendsAfterBackoff { kind: u8, to: NodeId },
    /// An RPC has timed out, and is sent again.
    RetriesAfterTimeout { kind: u8, to: NodeId },
    /// A replica has named its leader, and the RPC goes there.
    FollowsHint { kind: u8, to: NodeId },
    /// A replica is not the leader, so the caller backs off and then tries another.
    FindsNoLeader { group: GroupId },
    /// A shard does not serve this key, so the caller backs off and refreshes its routes.
    MissesRoute { key: Key },
    /// A gateway has the routes of this epoch.
    LearnsRoutes { epoch: u64 },
    /// A response belongs to an RPC that is finished or canceled, or to an earlier attempt.
    IgnoresResponse,
    /// An RPC is finished or canceled, so its timer is not needed.
    EndsCall,

    /// A replica cannot serve a request: it is not a leader with the initial state applied, or it is overloaded.
    Redirects { hint: Option<NodeId> },
    /// A leader appends a request to its log.
    Proposes { kind: u8, caller: NodeId, request: Option<KeyRequest> },
    /// A leader confirms its leadership before it serves a read.
    ConfirmsRead { kind: u8, caller: NodeId, request: Option<KeyRequest> },
    /// A leader already has this RPC in its log.
    AlreadyProposed { kind: u8, caller: NodeId },
    /// A group's first leader proposes the initial state.
    ProposesBootstrap,
    /// A leader applies the initial state.
    Bootstraps,
    /// The leader of a shard executes a request. `has_changed` tells a first execution from a repeat or a refusal.
    Executes { request: KeyRequest, response: KeyResponse, has_changed: bool },
    /// A leader applies an entry that changes nothing, because it is a repeat or belongs to a finished move.
    AppliesStaleEntry,
    /// PD issues a timestamp.
    IssuesTimestamp { ts: Timestamp },
    /// PD sends its routes.
    SendsRoutes { epoch: u64 },

    /// A gateway passes an operator's placement on to PD.
    RequestsPlacement,
    /// PD has acknowledged a gateway's placement.
    PlacementAccepted,
    /// PD records the wanted owners. This many slots are elsewhere.
    RecordsPlacement { misplaced: u8 },
    /// The leader of PD proposes a move.
    ProposesMove(Move),
    /// PD records a move.
    BeginsMove(Move),
    /// The leader of PD asks the old owner to freeze the slots.
    RequestsFreeze(Move),
    /// A shard stops serving slots.
    Freezes { epoch: u64, slots: Slots },
    /// The leader of PD passes the data on to the new owner.
    RequestsInstall(Move),
    /// A shard starts serving slots, which have this many keys and locks.
    Installs { epoch: u64, slots: Slots, keys: u16, locks: u16 },
    /// The leader of PD proposes the new routes.
    ProposesPublish(Move),
    /// PD routes slots to their new owner.
    Publishes(Move),
    /// The leader of PD tells the old owner to delete its copy.
    RequestsRelease(Move),
    /// A shard deletes the rows that it handed over.
    Releases { epoch: u64 },
    /// The old owner has deleted its copy.
    EndsMove(Move),

    /// The leader of PD notes the latest timestamp, which is the safe point one lifetime from now.
    MarksTimestamp { ts: Timestamp },
    /// The leader of PD starts a round of garbage collection.
    StartsCollection { safe_point: Timestamp },
    /// A shard raises its safe point, and lists this many old locks.
    ScansLocks { safe_point: Timestamp, locks: u16 },
    /// A round of garbage collection waits for this many more responses.
    ContinuesCollection { safe_point: Timestamp, remaining: u16 },
    /// A slot was between two shards during the scan, so the round is repeated later.
    PostponesCollection { safe_point: Timestamp },
    /// The leader of PD tells the shards to delete old records. `unresolved` is 0 unless a rule is broken.
    RequestsCollect { safe_point: Timestamp, unresolved: u16 },
    /// A shard deletes this many records.
    Collects { safe_point: Timestamp, deleted: u32 },
    /// All shards have collected.
    EndsCollection { safe_point: Timestamp },
    /// A former leader of PD stops driving moves and garbage collection.
    StopsDriving,

    /// The operation is for another kind of node or names a shard that does not exist, or too many are waiting.
    RefusesOperation,
    /// The input is not meant for this node.
    Ignores,
    /// A step of the node's Raft group.
    Raft(group::Reason),

    /// A gateway with an open transaction sets the timer for its next report.
    SchedulesReport,
    /// A gateway tells PD of its oldest open transaction, if it has one.
    ReportsOldest { start_ts: Option<Timestamp> },
    /// The leader of PD keeps the next safe point below this transaction.
    HoldsSafePoint { start_ts: Timestamp },
    /// The leader of PD checks that the destination of a move is available.
    Probes { shard: ShardId },
    /// A shard has committed a probe.
    AcknowledgesProbe,
    /// Garbage collection stops waiting for a shard that owns no slots.
    SkipsShard { shard: ShardId },
}

impl From<group::Reason> for Reason {
    fn from(why: group::Reason) -> Self {
        Reason::Raft(why)
    }
}
