//! Messages, timers, records and commands.

use lamplight_raft::protocol::group;
use lamplight_zab::protocol as zab;
use serde::{Deserialize, Serialize};

use super::storage::{Access, Outcome, Register};
use super::{Owner, etcd, redis};

/// A message between nodes. The number in a request is repeated in its response.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[non_exhaustive]
pub enum Message {
    /// A worker reads or writes the counter.
    Access(Access),
    /// The storage node responds to this owner's access.
    Outcome(Owner, Outcome),
    /// A command for Redis.
    Redis(u32, redis::Command),
    /// A response from Redis.
    RedisReply(u32, redis::Reply),
    /// A Redis primary's data, for a replica.
    Replicate(redis::Update),
    /// A Redis replica names the primary that it follows.
    Follows(redis::Primary),
    /// A request about this lease, for etcd.
    Etcd(u32, etcd::Call, Owner),
    /// A response from etcd.
    EtcdReply(u32, etcd::Reply),
    /// A waiter asks etcd to report a deletion.
    Watch(etcd::Watch),
    /// etcd reports a deletion to the waiter with this lease.
    Deleted(Owner),
    /// Raft, between etcd servers.
    Raft(group::Message<etcd::Store>),
    /// Zab, or a ZooKeeper session.
    Zab(zab::Message),
}

/// The message kinds of this family, which precede those of the embedded protocols.
const OWN_KINDS: [&str; 17] = [
    "Read",
    "Write",
    "StorageReply",
    "Get",
    "Set",
    "Del",
    "RedisReply",
    "Replicate",
    "LeaseGrant",
    "Txn",
    "KeepAlive",
    "LeaseRevoke",
    "EtcdReply",
    "Watch",
    "WatchResponse",
    "DelIfEqual",
    "Follows",
];
pub(crate) const FIRST_RAFT_KIND: u8 = OWN_KINDS.len() as u8;
pub(crate) const FIRST_ZAB_KIND: u8 = FIRST_RAFT_KIND + group::MESSAGE_KINDS.len() as u8;
pub(super) const KINDS: [&str; FIRST_ZAB_KIND as usize + zab::Message::KINDS.len()] =
    concat(&[&OWN_KINDS, group::MESSAGE_KINDS, zab::Message::KINDS]);

impl Message {
    pub(super) fn kind(&self) -> u8 {
        match self {
            Message::Access(Access { write: None, .. }) => 0,
            Message::Access(_) => 1,
            Message::Outcome(..) => 2,
            Message::Redis(_, redis::Command::Get) => 3,
            Message::Redis(_, redis::Command::Set(_)) => 4,
            Message::Redis(_, redis::Command::Del) => 5,
            Message::RedisReply(..) => 6,
            Message::Replicate(_) => 7,
            Message::Etcd(_, call, _) => 8 + *call as u8,
            Message::EtcdReply(..) => 12,
            Message::Watch(_) => 13,
            Message::Deleted(_) => 14,
            Message::Redis(_, redis::Command::DelIfEqual(_)) => 15,
            Message::Follows(_) => 16,
            Message::Raft(message) => FIRST_RAFT_KIND + message.kind(),
            Message::Zab(message) => FIRST_ZAB_KIND + message.kind(),
        }
    }
}

/// A timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Timer {
    /// A worker's lock is no longer valid.
    Validity,
    /// A worker has finished computing.
    Work,
    /// A worker tries to lock again.
    Backoff,
    /// The lock service has not responded.
    LockRequest,
    /// The storage node has not responded.
    StorageRequest,
    /// A worker renews its lease.
    KeepAlive,
    /// A server looks for expired keys or leases.
    Expiry,
    /// Redis syncs its append-only file.
    Fsync,
    /// A Redis primary repeats its data to the replicas, or a replica names its primary.
    Ping,
    /// A restarted Redlock server serves requests again.
    RestartDelay,
    /// A timer of Raft.
    Raft(group::Timer),
    /// A timer of Zab, or of a ZooKeeper session.
    Zab(zab::Timer),
}

const OWN_TIMERS: [&str; 10] = [
    "validity",
    "work",
    "backoff",
    "lock request",
    "storage request",
    "keep-alive",
    "expiry",
    "fsync",
    "ping",
    "restart delay",
];
const FIRST_ZAB_TIMER: usize = OWN_TIMERS.len() + group::Timer::NAMES.len();
pub(super) const TIMERS: [&str; FIRST_ZAB_TIMER + zab::Timer::NAMES.len()] =
    concat(&[&OWN_TIMERS, group::Timer::NAMES, zab::Timer::NAMES]);

impl Timer {
    pub(super) fn index(self) -> u8 {
        match self {
            Timer::Validity => 0,
            Timer::Work => 1,
            Timer::Backoff => 2,
            Timer::LockRequest => 3,
            Timer::StorageRequest => 4,
            Timer::KeepAlive => 5,
            Timer::Expiry => 6,
            Timer::Fsync => 7,
            Timer::Ping => 8,
            Timer::RestartDelay => 9,
            Timer::Raft(timer) => OWN_TIMERS.len() as u8 + timer.position(),
            Timer::Zab(timer) => FIRST_ZAB_TIMER as u8 + timer.index(),
        }
    }
}

#[expect(clippy::indexing_slicing, reason = "it runs at compile time")]
const fn concat<const N: usize>(lists: &[&[&'static str]]) -> [&'static str; N] {
    let mut all = [""; N];
    let (mut list, mut item, mut next) = (0, 0, 0);
    while next < N {
        if item == lists[list].len() {
            (list, item) = (list + 1, 0);
        } else {
            all[next] = lists[list][item];
            (item, next) = (item + 1, next + 1);
        }
    }
    all
}

/// A record on disk.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Record {
    /// The state of the storage node.
    Storage(Register),
    /// The disk of a Redis server that has never run.
    Unused,
    /// Which Redis server is the primary.
    Primary(redis::Primary),
    /// The keys of a Redis server.
    Keys(redis::Keyspace),
    /// A record of Raft.
    Raft(group::Record<etcd::Store>),
    /// A record of Zab.
    Zab(zab::Record),
}

/// A client's request to a worker. Both run under the lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "LocksCommand"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Command {
    /// Adds one to the counter, at least once: a retry after an unknown outcome can count again.
    Increment,
    /// Reads the counter.
    Read,
}

/// A worker's response to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Answer {
    /// The value that was read or written.
    Value(u64),
    /// The node is not a worker, or its queue is full.
    Unavailable,
}

/// An operator's request to a lock server.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "LocksOperation"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Operation {
    /// Makes a Redis replica the primary.
    Promote,
}

impl From<group::Message<etcd::Store>> for Message {
    fn from(message: group::Message<etcd::Store>) -> Self {
        Message::Raft(message)
    }
}

impl From<group::Timer> for Timer {
    fn from(timer: group::Timer) -> Self {
        Timer::Raft(timer)
    }
}

impl From<group::Record<etcd::Store>> for Record {
    fn from(record: group::Record<etcd::Store>) -> Self {
        Record::Raft(record)
    }
}
