//! Two-phase commit, three-phase commit and Paxos Commit.
//!
//! Without features, this crate is a protocol library with no I/O. `check` adds the checker, `scene` the scenarios and
//! narration, `schema` the JSON Schema of the options, and `engine` the WebAssembly entry points.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic))]

#[cfg(feature = "check")]
pub mod check;
#[cfg(feature = "check")]
mod describe;
pub mod protocol;
#[cfg(feature = "scene")]
pub mod scenario;
#[cfg(feature = "scene")]
pub mod scene;

pub use protocol::ThreePhaseCommit;
pub use protocol::TwoPhaseCommit;
pub use protocol::paxos_commit::PaxosCommit;

#[cfg(feature = "scene")]
lamplight_scene::family_protocols!(TwoPhaseCommit, ThreePhaseCommit, PaxosCommit);
