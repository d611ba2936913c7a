//! All tests but those in browsers, as one program: it is linked once, and its tests share the processors to the end.
//!
//! `cargo test --test native raft_story` runs those of one file. `structure.rs` sees to it that none is left out below. Only
//! `fuzz_inputs.rs` is a program of its own, because it watches how much memory the process takes.

#![cfg(not(target_arch = "wasm32"))]
// A test stops at whatever it did not expect.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    clippy::unreachable
)]

#[path = "adding_a_protocol/main.rs"]
mod adding_a_protocol;
mod check_rules;
mod check_scenarios;
mod cli_commands;
mod cli_inputs;
mod cli_manifest;
mod cli_schema;
mod cli_sentences;
mod conditions;
mod dependencies;
mod exports;
mod headlines;
mod points;
mod run_digests;
mod shared;
mod sharing;
mod structure;
mod traces;
