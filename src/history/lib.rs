//! Checks histories that other tools recorded for linearizability. `docs/guides/HISTORIES.md` describes the formats.
//!
//! `read` turns a file into operations and faults, `verdict` checks them, and `report` and `timeline` present the result.
//! The public items serve the CLI and the page, and are not a released API.

mod error;
mod history;
mod options;
mod read;
mod report;
mod timeline;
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
    timeline::Timeline,
};

#[cfg(test)]
mod tests;
