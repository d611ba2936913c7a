//! The `lamplight` command.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic))]

#[cfg(not(target_arch = "wasm32"))]
#[path = "tools/cli/mod.rs"]
mod cli;
#[cfg(not(target_arch = "wasm32"))]
mod families;

// Modules name each layer as `crate::LAYER`.
#[cfg(not(target_arch = "wasm32"))]
use {
    lamplight_check as check,
    lamplight_protocol::{self as protocol, sorted},
    lamplight_scene::{self as scene, lang, scenario},
    lamplight_sim as sim, lamplight_wire as wire,
};

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    cli::main()
}

/// Cargo cannot limit a binary to some targets.
#[cfg(target_arch = "wasm32")]
fn main() {}
