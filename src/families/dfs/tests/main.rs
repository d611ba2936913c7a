//! The conformance suite, and the tests that only the file systems need.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

mod contracts;
mod evidence;
mod field;
mod guarantees;
mod headlines;
mod liveness;
mod options;
mod oracle;
mod pictures;
mod regressions;
mod retry_cache;
mod scenarios;
mod seeds;

use lamplight_dfs::{Gluster, Hdfs};
use lamplight_testkit::conformance;

conformance!(hdfs, Hdfs, headlines: headlines::HdfsHeard);
conformance!(gluster, Gluster, headlines: headlines::GlusterHeard);
