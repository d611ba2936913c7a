//! The conformance suite, and the tests that only the cache needs.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

mod behavior;
mod checkers;
mod evidence;
mod field;
mod headlines;
mod oracle;
mod pictures;
mod seeds;

use lamplight_cache::Cache;
use lamplight_testkit::conformance;

conformance!(cache, Cache, headlines: headlines::Heard);
