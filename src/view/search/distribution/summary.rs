//! Quantiles and CSV. A censored run counts with its lower bound.

use serde::Serialize;

use super::Series;
use super::trial::Outcome;
use crate::lang::{Lang, time};

const PERCENTS: [usize; 7] = [0, 25, 50, 75, 90, 99, 100];

/// A run whose clock started. At equal times, an observed one comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Sample {
    pub(super) time_us: u64,
    pub(super) is_censored: bool,
    seed: u64,
}

/// The summary of one setting.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Side {
    /// What was changed.
    pub label: String,
    /// The finished runs.
    pub runs: usize,
    /// The runs in which the condition held.
    pub observed: usize,
    /// The runs that ended before it held.
    pub censored: usize,
    /// The runs whose clock never started.
    pub not_started: usize,
    /// From the minimum to the maximum.
    pub quantiles: Vec<Quantile>,
}

/// A nearest-rank quantile of the observed and censored runs.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Quantile {
    /// From 0 to 100.
    pub percent: usize,
    /// `None` if a censored run hides it, or there is no run.
    pub time_us: Option<u64>,
    /// The time, or its lower bound.
    pub text: String,
    /// The seed of the run at this rank.
    pub seed: Option<u64>,
}

/// In ascending order.
pub(super) fn samples(outcomes: &[Outcome], first_seed: u64) -> Vec<Sample> {
    let sample = |(seed, outcome): (u64, &Outcome)| match *outcome {
        Outcome::Observed(time_us) => Some(Sample { time_us, is_censored: false, seed }),
        Outcome::Censored(time_us) => Some(Sample { time_us, is_censored: true, seed }),
        Outcome::NotStarted => None,
    };
    let mut samples: Vec<Sample> = (first_seed..=u64::MAX).zip(outcomes).filter_map(sample).collect();
    samples.sort_unstable();
    samples
}

impl Side {
    pub(super) fn of(series: &Series, samples: &[Sample], lang: Lang) -> Side {
        // A censored run may belong at any later rank, so the ranks from the first one on have only lower bounds.
        let exact = samples.iter().take_while(|sample| !sample.is_censored).count();
        let quantile = |percent: usize| {
            let rank = (samples.len() * percent).div_ceil(100).saturating_sub(1);
            let sample = samples.get(rank);
            let text = match sample {
                Some(sample) if rank < exact => time(sample.time_us, lang),
                Some(sample) => format!("≥ {}", time(sample.time_us, lang)),
                None => "–".to_owned(),
            };
            let time_us = sample.filter(|_| rank < exact).map(|sample| sample.time_us);
            Quantile { percent, time_us, text, seed: sample.map(|sample| sample.seed) }
        };
        let (runs, censored) =
            (series.outcomes.len(), samples.iter().filter(|sample| sample.is_censored).count());
        Side {
            label: series.label.clone(),
            runs,
            observed: samples.len() - censored,
            censored,
            not_started: runs - samples.len(),
            quantiles: PERCENTS.map(quantile).to_vec(),
        }
    }
}

pub(super) fn csv(all: &[Series], first_seed: u64) -> String {
    let mut text = "setting,seed,outcome,time_us\n".to_owned();
    for Series { label, outcomes, .. } in all {
        // A spreadsheet would evaluate a label that looks like a formula.
        let guard = if label.starts_with(['=', '+', '-', '@', '\t', '\r']) { "'" } else { "" };
        let label = format!("\"{guard}{}\"", label.replace('"', "\"\""));
        for (seed, outcome) in (first_seed..=u64::MAX).zip(outcomes) {
            text += &match outcome {
                Outcome::Observed(time_us) => format!("{label},{seed},observed,{time_us}\n"),
                Outcome::Censored(time_us) => format!("{label},{seed},censored,{time_us}\n"),
                Outcome::NotStarted => format!("{label},{seed},not_started,\n"),
            };
        }
    }
    text
}
