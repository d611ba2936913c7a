//! The conformance suite, and the tests that only the queue needs.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

mod checkers;
mod evidence;
mod field;
mod guarantees;
mod headlines;
mod oracle;
mod picture;
mod scenarios;
mod seeds;

use lamplight_queue::Queue;
use lamplight_testkit::conformance;

conformance!(queue, Queue, headlines: headlines::Heard);
