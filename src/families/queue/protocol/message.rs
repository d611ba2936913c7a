//! Messages, timers, disk records, and what clients and operators can ask.

use std::sync::Arc;

use lamplight_protocol::NodeId;
use lamplight_raft::protocol::group;
use serde::{Deserialize, Serialize};

use super::metadata::Position;
use super::{Entry, Image, Item, Metadata};

/// A producer's request to append one record.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Produce {
    /// The partition.
    pub partition: u8,
    /// The record.
    pub item: Item,
    /// Whether all of the producer's earlier records in this partition have been acknowledged.
    pub is_oldest: bool,
}

/// Where a leader has put a record.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Receipt {
    /// The partition.
    pub partition: u8,
    /// The record's offset.
    pub offset: u64,
    /// The epoch of the leader that acknowledges it.
    pub leader_epoch: u32,
}

/// Why a broker refuses a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Error {
    /// The broker does not lead the partition.
    NotLeader,
    /// The sender and the leader are in different leader epochs.
    WrongLeaderEpoch,
    /// The ISR is smaller than `min_insync_replicas`.
    NotEnoughReplicas,
    /// The record is not the next in its producer's sequence.
    OutOfOrderSequence,
    /// The partition has reached its size limit.
    LogFull,
}

/// A follower's or consumer's request for records.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Fetch {
    pub(crate) partition: u8,
    /// The first offset that it wants. A follower thereby reports that it has all earlier records.
    pub(crate) offset: u64,
    pub(crate) follower: Option<FollowerEpochs>,
    /// Present in a consumer's request if `auto_offset_reset` is set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) consumer: Option<ConsumerEpochs>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub(crate) struct ConsumerEpochs {
    pub leader: u32,
    /// The epoch of the record before the fetch offset.
    pub last_fetched: Option<u32>,
    /// Whether it has no position yet, and asks for the high watermark instead of records.
    pub wants_latest: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub(crate) struct FollowerEpochs {
    pub broker: u32,
    pub leader: u32,
    /// The epoch of its last record.
    pub last_fetched: Option<u32>,
}

/// The result of a fetch.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Fetched {
    /// The records from the fetch offset on, and the leader's high watermark.
    Records(Vec<Entry>, u64),
    /// The logs differ. These are the leader's last epoch that is not after the sender's, and its end offset.
    Diverged(Option<u32>, u64),
    /// The broker refuses.
    Refused(Error),
    /// For a consumer without a position: the epoch of the last committed record, and the high watermark.
    Latest(Option<u32>, u64),
}

/// A leader's request to change the ISR.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct AlterPartition {
    pub(crate) partition: u8,
    /// The request applies only in this partition epoch.
    pub(crate) epoch: u32,
    pub(crate) follower: NodeId,
    /// To add the follower, the broker epoch in which it caught up. `None` removes it.
    pub(crate) joins_in: Option<u32>,
}

/// The end of a replica's log, as its broker reports it while the partition has no leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct LogEnd {
    pub(crate) partition: u8,
    pub(crate) partition_epoch: u32,
    /// The epoch of the last record, and the log end offset.
    pub(crate) position: (Option<u32>, u64),
}

/// A consumer's request to store its position.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct OffsetCommit {
    pub(crate) member: u64,
    pub(crate) generation: u32,
    pub(crate) partition: u8,
    pub(crate) offset: u64,
    /// The epochs of the [`Position`], if `auto_offset_reset` is set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) epochs: Option<(u32, Option<u32>)>,
}

impl OffsetCommit {
    pub(crate) fn position(&self) -> Position {
        let (leader_epoch, last_epoch) = self.epochs.unwrap_or_default();
        Position { leader_epoch, offset: self.offset, last_epoch }
    }
}

/// A message between nodes.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[non_exhaustive]
pub enum Message {
    /// From a producer to a leader.
    Produce(Produce),
    /// The response, with the request.
    ProduceResponse(Produce, Result<Receipt, Error>),
    /// From a follower or consumer to a leader.
    Fetch(Fetch),
    /// The response, with the request.
    FetchResponse(Fetch, Fetched),
    /// A restarted broker registers under its incarnation ID.
    BrokerRegistration(u64),
    /// A broker's heartbeat, with its broker epoch.
    BrokerHeartbeat(u32, Vec<LogEnd>),
    /// From a leader to the controller.
    AlterPartition(AlterPartition),
    /// A producer asks for the metadata.
    MetadataRequest,
    /// The committed metadata. It is the controller's response to every request.
    Metadata(Arc<Metadata>),
    /// A consumer without partitions asks to be in the next generation. It names its member ID and the current generation.
    JoinGroup(u64, u32),
    /// A consumer's heartbeat, with its member ID.
    GroupHeartbeat(u64),
    /// From a consumer to the coordinator.
    OffsetCommit(OffsetCommit),
    /// Between controllers.
    Raft(group::Message<Image>),
}

const OWN_KINDS: [&str; 13] = [
    "Produce",
    "ProduceResponse",
    "Fetch",
    "FetchResponse",
    "Records",
    "BrokerRegistration",
    "BrokerHeartbeat",
    "AlterPartition",
    "MetadataRequest",
    "Metadata",
    "JoinGroup",
    "GroupHeartbeat",
    "OffsetCommit",
];
pub(super) const KINDS: [&str; OWN_KINDS.len() + group::MESSAGE_KINDS.len()] =
    concat(&OWN_KINDS, group::MESSAGE_KINDS);

impl Message {
    pub(crate) fn kind(&self) -> u8 {
        match self {
            Message::Produce(_) => 0,
            Message::ProduceResponse(..) => 1,
            Message::Fetch(_) => 2,
            Message::FetchResponse(_, Fetched::Records(entries, _)) if !entries.is_empty() => 4,
            Message::FetchResponse(..) => 3,
            Message::BrokerRegistration(_) => 5,
            Message::BrokerHeartbeat(..) => 6,
            Message::AlterPartition(_) => 7,
            Message::MetadataRequest => 8,
            Message::Metadata(_) => 9,
            Message::JoinGroup(..) => 10,
            Message::GroupHeartbeat(_) => 11,
            Message::OffsetCommit(_) => 12,
            Message::Raft(message) => OWN_KINDS.len() as u8 + message.kind(),
        }
    }
}

/// A timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Timer {
    /// A node sends its heartbeat, retries requests and checks deadlines.
    Tick,
    /// A broker starts an fsync.
    Flush,
    /// A producer's record is overdue.
    Retry,
    /// A consumer has processed a record.
    Work,
    /// A timer of Raft.
    Raft(group::Timer),
}

const OWN_TIMERS: [&str; 4] = ["tick", "flush", "retry", "work"];
pub(super) const TIMERS: [&str; OWN_TIMERS.len() + group::Timer::NAMES.len()] =
    concat(&OWN_TIMERS, group::Timer::NAMES);

impl Timer {
    pub(super) fn index(self) -> u8 {
        match self {
            Timer::Tick => 0,
            Timer::Flush => 1,
            Timer::Retry => 2,
            Timer::Work => 3,
            Timer::Raft(timer) => OWN_TIMERS.len() as u8 + timer.position(),
        }
    }
}

#[expect(clippy::indexing_slicing, reason = "it runs at compile time")]
const fn concat<const N: usize>(first: &[&'static str], second: &[&'static str]) -> [&'static str; N] {
    let (mut all, mut at) = ([""; N], 0);
    while at < N {
        all[at] = if at < first.len() { first[at] } else { second[at - first.len()] };
        at += 1;
    }
    all
}

/// A record on disk. A broker keeps all its partitions in one file.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Record {
    /// The disk of a broker that has never run.
    Formatted,
    /// A broker has run on this disk.
    Started,
    /// The next entry of a partition.
    Append(u8, Entry),
    /// A partition's entries from this offset on are deleted.
    Truncate(u8, u64),
    /// A checkpoint of a partition's high watermark.
    HighWatermark(u8, u64),
    /// A record of Raft.
    Raft(group::Record<Image>),
}

/// The most records in one command.
pub(crate) const COUNT_MAX: u8 = 8;

/// A client's request to a producer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "QueueCommand"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Command {
    /// Sends records with one key.
    Send {
        /// The key, which decides the partition.
        key: u16,
        /// The number of records. A producer refuses fewer than 1 or more than 8.
        count: u8,
    },
}

/// A producer's response to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Answer {
    /// All records are acknowledged. This is the receipt of the last.
    Stored(Receipt),
    /// All records were sent with `acks=0`.
    Sent,
    /// The number of records is out of range.
    InvalidCount,
    /// The node is not a producer, or its buffer is full.
    Unavailable,
}

/// An operator's request to a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "QueueOperation"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Operation {
    /// Lets a controller that lost its disk ask to rejoin the Raft group.
    Readmit,
    /// With `auto_offset_reset = manual`, lets a consumer continue the partitions that it has stopped: from offset 0 if
    /// the group has no offset, or else from where the log was truncated.
    Seek,
}

impl From<group::Message<Image>> for Message {
    fn from(message: group::Message<Image>) -> Self {
        Message::Raft(message)
    }
}

impl From<group::Timer> for Timer {
    fn from(timer: group::Timer) -> Self {
        Timer::Raft(timer)
    }
}

impl From<group::Record<Image>> for Record {
    fn from(record: group::Record<Image>) -> Self {
        Record::Raft(record)
    }
}
