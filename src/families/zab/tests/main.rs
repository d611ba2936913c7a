//! The tests of Zab.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

mod conformance;
mod driver;
mod field;
mod invariants;
mod oracle;
mod picture;
mod service;
mod step_rules;
mod sweep;
