//! Chaos experiments: a steady-state hypothesis, tested against faults over many seeds (`docs/guides/EXPERIMENTS.md`).
//!
//! An experiment is a client of an engine. For each seed it draws a fault plan, opens the scenario with it through a
//! [`Remote`](crate::Remote) and searches the run for conditions. It therefore knows no protocol, and gives the page and
//! the command line the same verdict.

mod form;
mod observation;
mod probe;
mod report;
mod runner;

use std::ops::Range;

pub use form::{Field, Form, SUGGESTED_CONDITIONS};
use lamplight_scenario::experiment::{Definition, ExperimentFile};
pub use lamplight_scenario::experiment::{ExperimentError, SEEDS_MAX};
pub use probe::Pace;
pub use report::{Outcome, Report, Run, Verdict};

/// A chaos experiment. Its conditions, commands and node names are checked against the scenario when it runs.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Experiment {
    /// A built-in scenario's name, a link, or the text of a scenario file or a script.
    pub scenario: String,
    /// The seeds, one run each.
    pub seeds: Range<u64>,
    /// For a script: paths in the setup, with values that replace those of its header.
    pub script_settings: Vec<(String, String)>,
    definition: Definition,
}

impl Experiment {
    /// Reads an experiment file. It accepts the same encodings and relaxed JSON as a scenario file.
    ///
    /// # Errors
    /// The first invalid field, or the position of a syntax error.
    pub fn read(bytes: &[u8]) -> Result<Experiment, ExperimentError> {
        ExperimentFile::read(bytes).map(Experiment::of)
    }

    fn of(ExperimentFile { scenario, seeds, definition }: ExperimentFile) -> Experiment {
        Experiment { scenario, seeds, script_settings: Vec::new(), definition }
    }
}
