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
mod check_atomic_commit;
mod check_hashing;
mod check_paxos;
mod check_raft;
mod check_rules;
mod check_scenarios;
mod cli_commands;
mod cli_inputs;
mod cli_manifest;
mod cli_schema;
mod cli_sentences;
mod commit_costs;
mod commit_exhaustive;
mod commit_run;
mod commit_seeds;
mod commit_split;
mod commit_story;
mod commit_story_three_phase;
mod commit_synchronous;
mod conditions;
mod dependencies;
mod exports;
mod field_commit;
mod field_hashing;
mod field_paxos;
mod field_raft;
mod hashing_balance;
mod hashing_digest;
mod hashing_ketama;
mod hashing_known_answers;
mod hashing_limits;
mod hashing_properties;
mod hashing_store;
mod headlines;
mod paxos_exhaustive;
mod paxos_extremes;
mod paxos_multi;
mod paxos_run;
mod paxos_synod;
mod points;
mod raft_oracle;
mod raft_random;
mod raft_rules;
mod raft_shadow;
mod raft_story;
mod run_digests;
mod sharing;
mod structure;
mod traces;
