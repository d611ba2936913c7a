//! Checks histories that other tools recorded. `docs/guides/HISTORIES.md` describes the formats.
//!
//! `read` turns a file into operations and faults, and `report` and `timeline` present the result. `verdict` checks
//! registers, `transactions` isolation, and `aggregate` sets and counters. `evidence` says what a pass needs.

pub mod aggregate;
mod error;
pub mod evidence;
mod history;
mod options;
mod read;
mod report;
mod status;
mod timeline;
pub mod transactions;
mod value;
mod verdict;

pub use error::ReadError;
pub use history::History;
pub use options::{BUDGET_DEFAULT, FILE_BYTES_MAX, Model, Options};
pub use read::{is_history, read};
pub use report::simulated::{Simulated, check_simulated};
pub use report::{Report, check};
pub use status::Status;
pub use timeline::Timeline;
pub use value::Value;

#[cfg(test)]
mod tests;
