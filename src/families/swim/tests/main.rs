//! The conformance suite, and the tests that only the failure detectors need.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

mod evidence;
mod field;
mod headlines;
mod oracle;
mod pictures;
mod plot;
mod rules;
mod runs;
mod scenarios;
mod seeds;
mod sequences;
mod step_rules;
mod tradeoff;

use lamplight_swim::Swim;
use lamplight_testkit::conformance;

conformance!(swim, Swim, headlines: headlines::Heard);
