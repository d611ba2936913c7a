//! The conformance suite, and the tests that only load balancing needs.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

mod checkers;
mod driver;
mod evidence;
mod field;
mod headlines;
mod input;
mod mechanisms;
mod oracle;
mod overload;
mod picture;
mod seeds;
mod steady_state;

use lamplight_balancing::Balancing;
use lamplight_testkit::conformance;

conformance!(balancing, Balancing, headlines: headlines::Heard);
