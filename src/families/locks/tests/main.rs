//! The conformance suite, and the tests that only the locks need.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

mod evidence;
mod field;
mod headlines;
mod oracle;
mod pictures;
mod rules;
mod seeds;
mod step_rules;

use lamplight_locks::Locks;
use lamplight_testkit::conformance;

conformance!(locks, Locks, headlines: headlines::Heard);
