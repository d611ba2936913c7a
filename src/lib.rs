//! Lamplight: real distributed protocols on one deterministic virtual cluster, in the browser tab.
//!
//! This crate holds the command line and the list of protocols, and re-exports the other crates of the workspace
//! (`docs/internals/ARCHITECTURE.md`). The paths below are released API. A new family needs no entry here.
//!
//! A run is a function of (scenario, seed, interventions): the same input gives the same bytes natively
//! and in wasm.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic))]

#[cfg(not(target_arch = "wasm32"))]
pub mod cli;
mod families;
pub mod glossary;
mod points;
mod registry;

pub use lamplight_protocol::{rules, sorted};
pub use lamplight_scene::{lang, say, word};
pub use lamplight_sim as sim;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub use lamplight_ui as ui;
pub use lamplight_wire::{self as wire, engine, engine_module};

/// Runs the examples of the library guide as doctests.
#[cfg(doctest)]
#[doc = include_str!("../docs/guides/LIBRARY.md")]
pub struct LibraryGuide;

/// The protocols, and the contract between a protocol and its host.
pub mod protocol {
    pub use lamplight_commit::protocol as atomic_commit;
    pub use lamplight_hashing::protocol as consistent_hashing;
    pub use lamplight_paxos::protocol as paxos;
    pub use lamplight_protocol::*;
    pub use lamplight_raft::protocol as raft;
}

/// Fault injection and the checkers.
pub mod check {
    pub use lamplight_check::*;
    pub use lamplight_commit::check as atomic_commit;
    pub use lamplight_hashing::check as consistent_hashing;
    pub use lamplight_paxos::check as paxos;
    pub use lamplight_raft::check as raft;
    pub use lamplight_raft::check::measure;
}

/// Built-in scenarios, scenario files and links.
pub mod scenario {
    pub use lamplight_commit::scenario as atomic_commit;
    pub use lamplight_hashing::scenario as consistent_hashing;
    pub use lamplight_paxos::scenario::{multi_paxos, paxos};
    pub use lamplight_raft::scenario as raft;
    pub use lamplight_scene::scenario::*;

    /// The moment that each built-in scenario is meant to show, as a condition.
    pub mod points {
        pub use crate::points::POINTS;
    }
}

/// Views of a recorded run: shapes, tables and sentences.
pub mod scene {
    pub use lamplight_commit::scene as atomic_commit;
    pub use lamplight_hashing::scene as consistent_hashing;
    pub use lamplight_paxos::scene as paxos;
    pub use lamplight_raft::scene as raft;
    pub use lamplight_scene::*;

    pub use crate::registry::{catalogue, open, open_file, open_with_seed, protocols};

    /// Opens scenarios, links and files of any registered protocol.
    pub mod registry {
        pub use crate::registry::*;
    }
}
