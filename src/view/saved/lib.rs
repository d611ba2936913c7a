//! Reads what every release has saved, and migrates it to today's JSON. No other code knows what a release did.
//!
//! * [`link`]: the bytes of a link, in all versions. [`attachment`]: what may follow a link.
//! * [`mod@format`]: the defaults and built-in scenarios that each format of a scenario or a script means.
//! * [`first_release`]: the runs whose protocols have changed since.
//!
//! `docs/reference/SAVED_RUNS.md` says what users can rely on, and when a change needs a migration.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic))]

pub mod attachment;
mod envelope;
pub mod first_release;
pub mod format;
pub mod link;
