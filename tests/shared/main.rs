//! Tests of the shared crates that need real protocols. A shared crate cannot depend on a family.
//!
//! This program compiles only the four core families. A test that covers every protocol, or that uses another family,
//! belongs in `tests/every_protocol/`.

#![cfg(not(target_arch = "wasm32"))]
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    reason = "a test fails by panicking"
)]

mod common;
mod compare;
mod condition;
mod deployment;
mod expectations;
mod find;
mod flow;
mod guide;
mod inspect;
mod link;
mod names;
mod open_run;
mod pictures;
mod plan;
mod playback;
mod player;
mod rendering;
mod replay;
mod saved;
mod script;
mod script_claims;
mod script_language;
mod script_settings;
mod script_slots;
mod settings;
mod support;
mod typed_input;
mod wire;

use support::{PROTOCOLS, open};
