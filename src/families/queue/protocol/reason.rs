//! Why a node did something. `scene/reasons.rs` has a sentence for each.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_raft::protocol::group;
use serde::Serialize;

use super::{Error, Item};

/// Where the controller found a new leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Election {
    /// In the ISR.
    Isr,
    /// Among the eligible leader replicas.
    Elr,
    /// It has the most advanced log of these brokers, which were eligible until they restarted.
    Recovery(NodeSet),
    /// Among all replicas that are not fenced.
    Unclean,
    /// It was the last leader, and every eligible replica has restarted.
    LastKnownLeader,
}

/// The reason for an effect.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[non_exhaustive]
#[expect(missing_docs, reason = "the sentences in `scene/reasons.rs` document the variants")]
pub enum Reason {
    // Any node.
    Starts,
    Ignores,
    Heartbeats,
    Learns { version: u64 },
    Fetches { partition: u8, offset: u64 },
    FetchRefused(Error),
    Unavailable,
    NotAController,

    // Brokers.
    DiscardsLog,
    Registers,
    Flushes,
    Flushed,
    Leads { partition: u8, epoch: u32 },
    Follows { partition: u8, leader: NodeId, epoch: u32 },
    Appends { partition: u8, offset: u64, item: Item },
    Deduplicates { offset: u64, item: Item },
    Refuses { to: NodeId, error: Error },
    Commits { partition: u8, high_watermark: u64 },
    Acknowledges(Item),
    Parks(NodeId),
    Serves { to: NodeId, count: u8 },
    Diverges(NodeId),
    Copies { partition: u8, end: u64 },
    Truncates { partition: u8, end: u64, to_high_watermark: bool },
    ProposesIsr { partition: u8, follower: NodeId, joins: bool },

    // Producers.
    Buffers,
    Sends { item: Item, to: NodeId, is_retry: bool },
    Acknowledged { partition: u8, offset: u64, item: Item },
    SendRefused(Item, Error),
    AsksForMetadata,
    AwaitsAcknowledgments,
    AnswersClient,

    // Consumers.
    Joins,
    Assigned { generation: u32, partitions: u8 },
    LosesPartitions,
    Receives { partition: u8, count: u8 },
    Works(Item),
    Processes { partition: u8, offset: u64, item: Item },
    CommitsOffset { partition: u8, offset: u64 },

    // Controllers.
    TakesOver,
    NotActive,
    ChecksSessions,
    Responds(NodeId),
    Publishes { version: u64 },
    RegistersBroker(NodeId),
    Fences(NodeId),
    Unfences(NodeId),
    Elects { partition: u8, leader: NodeId, epoch: u32, election: Election },
    FindsNoLeader { partition: u8 },
    ChangesIsr { partition: u8, isr: NodeSet },
    RefusesIsr(NodeId),
    AwaitsMembers(NodeId),
    Expels(NodeId),
    Rebalances { generation: u32 },
    StoresOffset { from: NodeId, partition: u8, offset: u64 },
    RefusesOffset { from: NodeId, generation: u32 },
    Raft(group::Reason),

    // Run digests hold the positions of the variants, so new ones go here.
    RefusesRegistration(NodeId),
    RefusesPosition(NodeId),
    ReportsEnd(NodeId),
    Rewinds { partition: u8, offset: u64 },
    StartsAtEnd { partition: u8, offset: u64 },
    StopsWithoutOffset { partition: u8 },
    StopsAtTruncation { partition: u8, offset: u64 },
    Seeks { partition: u8, offset: u64 },
    HasNothingToSeek,
}

impl From<group::Reason> for Reason {
    fn from(reason: group::Reason) -> Self {
        Reason::Raft(reason)
    }
}
