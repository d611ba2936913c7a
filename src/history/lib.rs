//! Checks histories that other tools recorded. `docs/guides/HISTORIES.md` describes the formats.
//!
//! `read` turns a file into operations and faults, and `report` and `timeline` present the result. `verdict` checks
//! registers, `transactions` isolation, and `aggregate` sets and counters. `evidence` says what a pass needs.
//! The public items serve the CLI, the labs and the page, and are not a released API.

#[doc(hidden)]
pub mod aggregate;
mod error;
#[doc(hidden)]
pub mod evidence;
mod history;
mod options;
mod read;
mod report;
mod status;
mod timeline;
#[doc(hidden)]
pub mod transactions;
mod value;
mod verdict;

#[doc(hidden)]
pub use {
    error::ReadError,
    history::History,
    options::{BUDGET_DEFAULT, FILE_BYTES_MAX, Model, Options},
    read::{is_history, read},
    report::simulated::{Simulated, check_simulated},
    report::{Report, check},
    status::Status,
    timeline::Timeline,
    value::Value,
};

#[cfg(test)]
mod tests;
