//! The conformance suite, and the tests that only monitoring needs.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

mod checkers;
mod evidence;
mod field;
mod headlines;
mod input;
mod oracle;
mod picture;
mod promql;
#[path = "../check/queries.rs"]
mod queries;
mod resolution;
mod scenarios;
mod seeds;
mod syntax;

use lamplight_monitoring::Monitoring;
use lamplight_testkit::conformance;

conformance!(monitoring, Monitoring, headlines: headlines::Heard);
