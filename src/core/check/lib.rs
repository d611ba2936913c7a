//! Whether a protocol keeps its promises, asked of many runs or of all of them.
//!
//! * [`checkable`]: what a check has to know of a protocol. [`faults`]: what a run is put through.
//! * [`expectations`]: what may be expected of a run, given what it starts from.
//! * [`run`]: one seed; [`range`]: many of them, on all processors.
//! * [`audit`]: which properties those runs checked, and which they skipped.
//! * [`explore`]: every reachable state of a small cluster.
//! * [`judge`]: who looks at what the disks hold, and not at what a node says of it.
//! * [`rule`]: the named rules that are checked at every step, each a guarantee or a model rule.
//! * [`history`], [`linearizability`], [`key_value`]: what clients saw, and whether one copy explains it.
//! * [`annotations`]: linearization orders and anomalies in a history, for readers.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic))]

// Modules name each layer as `crate::LAYER`.
use crate as check;
use lamplight_protocol::{self as protocol, sorted};
use lamplight_sim as sim;

#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod adversary;
pub mod annotations;
pub mod audit;
pub mod calm;
pub mod checkable;
pub mod draw;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod evidence;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod examiner;
pub mod expectations;
pub mod explore;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod fault_watch;
pub mod faults;
pub mod history;
pub mod judge;
pub mod key_value;
pub mod linearizability;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod liveness;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod node_step;
pub mod odds;
#[cfg(not(target_arch = "wasm32"))]
pub mod range;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod replay;
pub mod rule;
pub mod run;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod step_checker;

pub use checkable::{Checkable, Judgement, Tolerance};
pub use faults::FaultModel;
pub use judge::{Judge, Replacement};
