//! The protocols: state machines without I/O, and the contract between them and whatever runs them.
//!
//! A participant is driven with one [`Input`] at a time and answers with [`Effects`]. It has no clock, no
//! random source, no thread and no global of its own: virtual time and randomness are handed in with
//! [`Surroundings`]. The same code can run on the virtual cluster of `lamplight-sim` or behind real sockets.
//!
//! * [`participant`]: the contract. [`context`]: its arguments as one value.
//! * [`watched`] and [`commands`]: what the simulator and its readers want to know besides, which is no part of a protocol.
//! * [`option_error`] and [`bound_error`]: what can be wrong with options.
//! * [`fault`]: the injected faults that a monitor is told of.
//! * [`node_set`]: who has voted, who holds a role.
//! * [`wal`]: a write-ahead log of checksummed frames, shared by all protocols that keep a log.
//! * [`after_sync`]: what waits until a write is durable.
//! * [`disk_clock`]: whether a disk hangs.
//! * [`channel`]: FIFO connections over a network that loses, duplicates and reorders messages.
//! * [`load`]: open-loop arrivals, service times and queues. [`gauges`]: time series of a run.
//! * [`rules`](mod@rules): the names of the rules that a protocol keeps, and how they are broken on purpose.
//! * [`shared`]: how shared values are read without detours.
//! * [`chunked`]: a sequence whose clones share what they have in common; what logs are kept in.
//! * [`key_value`]: the replicated state machine that Raft and Multi-Paxos serve.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic))]

// Modules name each layer as `crate::LAYER`.
use crate as protocol;

pub mod after_sync;
pub mod bound_error;
pub mod channel;
pub mod chunked;
pub mod commands;
pub mod context;
pub mod disk_clock;
pub mod fault;
pub mod gauges;
pub mod key_value;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod latencies;
pub mod load;
pub mod node_set;
pub mod option_error;
pub mod participant;
pub mod rules;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod run_event;
#[cfg(feature = "schema")]
pub mod schema;
pub mod shared;
pub mod sorted;
pub mod wal;
pub mod watched;
pub mod zipf;

pub use after_sync::AfterSync;
pub use commands::Commands;
pub use context::{Context, HasRules};
pub use fault::Fault;
pub use node_set::NodeSet;
pub use option_error::{OptionError, Problem};
pub use participant::{
    ClientId, Disposition, Effect, EffectBody, Effects, Input, Monitor, NODES_MAX, NodeId, Observation,
    Participant, RequestId, Setup, Surroundings, SyncId,
};
// `Commands` names its traits.
pub use rand;
pub use rules::{RuleName, RuleSet};
#[cfg(feature = "schema")]
pub use schema::HasSchema;
pub use watched::{Lane, Standing, Watched};
