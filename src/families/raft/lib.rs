//! Raft consensus.
//!
//! Without features, this crate is a protocol library with no I/O. `check` adds the checker, `scene` the scenarios and
//! narration, `schema` the JSON Schema of the options, and `engine` the WebAssembly entry points.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic))]

#[cfg(feature = "check")]
pub mod check;
mod compat;
// Every family keeps its rules in `protocol/`, but in the module `protocol` the released names denote the older types.
#[path = "protocol/mod.rs"]
pub mod group;
#[cfg(feature = "member-narration")]
#[doc(hidden)]
pub mod member_narration;
#[cfg(feature = "scene")]
pub mod scenario;
#[cfg(feature = "scene")]
pub mod scene;

pub use compat::Raft;
pub use group::Group;
pub use group::server::Server;

/// Raft consensus. The implementation and its types are in [`group`]; [`Server`] runs the key-value store on it.
///
/// The messages, records, options and reasons in this module are the narrower ones of [`Raft`], which has no membership
/// changes, lease reads or follower reads.
pub mod protocol {
    pub use crate::compat::log::{Entry, Index, Log, Payload, Term};
    pub use crate::compat::message::{Answer, Message, Operation, Timer, Unavailable};
    pub use crate::compat::monitor::{RaftMonitor, Violation};
    pub use crate::compat::options::{BreakRules, Options, ReadPolicy, Rule};
    #[allow(deprecated, reason = "a path of release 5588e95")]
    pub use crate::compat::quorum::NodeSet;
    pub use crate::compat::quorum::majority;
    pub use crate::compat::reason::{DiskLoss, Reason};
    pub use crate::compat::storage::{Machine, Record, Snapshot};
    pub use crate::compat::{Raft, log, message, monitor, options, quorum, reason, storage};
    pub use crate::group::progress::{self, Progress, ProgressState};
    pub use crate::group::readmission::{self, Membership};
    pub use crate::group::server::Server;
    pub use crate::group::{self, Group, Role};
}

#[cfg(feature = "scene")]
lamplight_scene::family_protocols!(Server);
