//! The time until a condition holds, over many seeds and for several settings (`docs/reference/PROPERTIES.md`).

mod chart;
mod request;
mod summary;
mod trial;

use serde::Serialize;

use self::request::Request;
pub(crate) use self::request::form;
pub use self::summary::{Quantile, Side};
use self::trial::{Measure, Outcome, RunScript, Script, Trial};
use crate::lang::Lang;
use crate::say;
use crate::scene::Portray;
use crate::scene::seeded::{self, Warnings};

/// What starting a run costs, in steps, so that a slice of very short runs ends too.
const START_STEPS: u32 = 20;

/// A measurement in progress.
pub struct Distribution {
    title: String,
    lang: Lang,
    first_seed: u64,
    seeds: u32,
    series: Vec<Series>,
    warnings: Warnings,
}

/// One setting.
struct Series {
    label: String,
    trial: Box<dyn Trial>,
    /// In the order of their seeds.
    outcomes: Vec<Outcome>,
}

/// How far a distribution is.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Progress {
    /// Whether all runs have finished.
    pub done: bool,
    /// The finished runs of all sides.
    pub runs: usize,
    /// How many runs there will be.
    pub total: usize,
}

/// The result of the runs that have finished.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Report {
    /// How many runs it covers.
    #[serde(flatten)]
    pub progress: Progress,
    /// What was measured.
    pub title: String,
    /// One summary for each setting.
    pub sides: Vec<Side>,
    /// The cumulative distributions, as a standalone SVG document.
    pub svg: String,
    /// One row for each run.
    pub csv: String,
}

impl Distribution {
    /// Prepares the runs for the JSON of a `DistributionRequest` (`api/properties.d.ts`).
    ///
    /// # Errors
    /// What is wrong with the request, in its language.
    pub fn start<P: Portray>(request: &str) -> Result<Distribution, String> {
        Distribution::prepare::<P>(request, None)
    }

    /// Like [`Distribution::start`]. If the request's source is the run of a script, each seed runs that script.
    pub fn start_with_script<P: Portray>(
        request: &str,
        script: Option<&str>,
    ) -> Result<Distribution, String> {
        Distribution::prepare::<P>(request, script.map(|text| (text, seeded::run::<P> as RunScript<P>)))
    }

    /// The interpreter is an argument, so that the page's checkers, which get no scripts, do not contain it.
    fn prepare<P: Portray>(
        request: &str,
        script: Option<(&str, RunScript<P>)>,
    ) -> Result<Distribution, String> {
        let request = Request::read(request)?;
        let lang = request.lang();
        let file = request::scenario_file::<P>(&request.source, lang)?;
        let mut series = Vec::new();
        for side in &request.sides {
            let (label, setup) = (side.label(lang), side.setup::<P>(&file, lang)?);
            let script = script.map(|(text, run)| Script::new(text, run, side.overrides(lang)?, lang));
            let trial = Box::new(Measure::new(setup, script.transpose()?, &request)?);
            series.push(Series { label, trial, outcomes: Vec::new() });
        }
        let until = &request.until;
        let title = match &request.from {
            Some(from) => say!(lang, "Time from “{from}” until “{until}”", "从“{from}”到“{until}”的时间"),
            None => say!(lang, "Time until “{until}”", "达到“{until}”所需的时间"),
        };
        Ok(Distribution {
            title,
            lang,
            first_seed: 1,
            seeds: request.seeds,
            series,
            warnings: Warnings::default(),
        })
    }

    /// Counts the seeds from this one instead of 1. Call it before the first run.
    pub fn with_first_seed(self, first_seed: u64) -> Distribution {
        Distribution { first_seed, ..self }
    }

    /// Finishes whole runs until it has simulated at least `steps` steps. The sides take turns.
    pub fn advance(&mut self, mut steps: u32) -> Progress {
        while steps > 0 {
            let next = self.series.iter_mut().min_by_key(|series| series.outcomes.len());
            let Some(series) = next.filter(|series| series.outcomes.len() < self.seeds as usize) else {
                break;
            };
            let seed = self.first_seed.saturating_add(series.outcomes.len() as u64);
            let (outcome, taken) = series.trial.run(seed, &mut self.warnings);
            series.outcomes.push(outcome);
            steps = steps.saturating_sub(taken + START_STEPS);
        }
        self.progress()
    }

    /// How far it is.
    pub fn progress(&self) -> Progress {
        let runs = self.series.iter().map(|series| series.outcomes.len()).sum();
        let total = self.series.len() * self.seeds as usize;
        Progress { done: runs == total, runs, total }
    }

    /// What went wrong with the script in the runs that have finished.
    pub fn warnings(&self) -> Vec<String> {
        self.warnings.lines(self.lang)
    }

    /// Summarizes the runs that have finished.
    pub fn report(&self) -> Report {
        let samples: Vec<_> =
            self.series.iter().map(|series| summary::samples(&series.outcomes, self.first_seed)).collect();
        let side = |(series, samples): (&Series, &Vec<_>)| Side::of(series, samples, self.lang);
        let sides: Vec<Side> = self.series.iter().zip(&samples).map(side).collect();
        let svg = chart::document(&self.title, &sides, &samples, self.lang);
        Report {
            progress: self.progress(),
            title: self.title.clone(),
            sides,
            svg,
            csv: summary::csv(&self.series, self.first_seed),
        }
    }
}
