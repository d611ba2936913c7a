//! The conformance suite, and the tests of the transactional store.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

mod checker;
mod group_names;
mod headlines;
mod limits;
mod oracle;
mod pictures;
mod regressions;
mod scenarios;
mod store;

use lamplight_testkit::conformance;
use lamplight_transactions::Transactions;

conformance!(transactions, Transactions, headlines: headlines::Heard);
