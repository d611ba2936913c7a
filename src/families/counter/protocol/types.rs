//! Options, messages, records and commands.

use lamplight_protocol::{NodeId, rules};
use serde::{Deserialize, Serialize};

pub(super) const GOSSIP_US_MIN: u64 = 1_000;
pub(super) const GOSSIP_US_MAX: u64 = 60_000_000;

/// The options of a counter.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "CounterOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The interval between gossip rounds, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = GOSSIP_US_MIN, max = GOSSIP_US_MAX)))]
    pub gossip_us: u64,
    /// Rules to break on purpose.
    pub break_rules: BreakRules,
}

impl Default for Options {
    fn default() -> Self {
        Options { gossip_us: 50_000, break_rules: BreakRules::default() }
    }
}

rules! {
    /// A node acknowledges an increment before it is durable.
    acknowledge_before_sync => AcknowledgeBeforeSync,
}

/// The sender's vector: one count per node.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Gossip(pub Vec<u64>);

/// Fires when the next gossip round is due.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct GossipTimer;

/// The record on disk: this node's own count.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct OwnCount(pub u64);

/// A client's request.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "CounterCommand"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Command {
    /// Adds one. Requests are not deduplicated, so a retry can count twice.
    Add,
    /// Reads the sum at one node. It can be stale.
    Read,
}

/// A node's reply.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[non_exhaustive]
pub enum Reply {
    /// The increment is durable. Holds the node's own count after it.
    Added(NodeId, u64),
    /// The sum of the node's vector.
    Sum(u64),
    /// The node cannot accept an increment now.
    Unavailable,
}

/// Why a node did something. `scene.rs` has a sentence for each.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[non_exhaustive]
pub enum Reason {
    /// It recovered this count from disk.
    Starts(u64),
    /// Its disk was lost or damaged.
    ReadOnly,
    /// It writes this count.
    Writes(u64),
    /// This count is durable.
    Durable(u64),
    /// It serves a read with this sum.
    Reads(u64),
    /// It sends its vector.
    Gossips,
    /// It merged this node's vector, and has this sum.
    Merges(NodeId, u64),
    /// Too many increments wait for the disk.
    Overloaded,
}
