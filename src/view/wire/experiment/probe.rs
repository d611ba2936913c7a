//! Opens runs in an engine and advances them a few steps at a time, so that the caller can draw progress and cancel.

use std::future::Future;
use std::pin::Pin;

use lamplight_scenario::plan::Plan;

use super::ExperimentError;
use crate::lang::Lang;
use crate::scene::{Command, word};
use crate::{Refused, Remote, Source};

/// The most steps of one run. A run that needs more is inconclusive.
const RUN_STEPS_MAX: u32 = 500_000;

/// The most steps of one request.
const STEPS_AT_ONCE: u32 = 1_000;

/// Is called between requests with the number of finished runs, and resolves to whether the experiment continues.
pub type Pace<'a> = &'a dyn Fn(u32) -> Pin<Box<dyn Future<Output = bool>>>;

/// Why an experiment ends early.
pub(super) enum Halt {
    Canceled,
    Error(ExperimentError),
}

/// Why [`Probe::watch`] returned.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stop {
    /// The condition holds at the cursor.
    Condition,
    /// The cursor is at the last step at or before the deadline.
    Deadline,
    /// The step at the cursor violated an invariant.
    Violation,
    /// The run has reached a limit.
    Limit,
}

pub(super) struct Probe<'a> {
    pub engine: &'a Remote,
    pub lang: Lang,
    pub pace: Pace<'a>,
    pub finished_runs: u32,
}

impl Probe<'_> {
    /// Blames a field, unless the engine has stopped.
    pub(super) fn error(&self, field: &str, text: &str) -> Halt {
        Halt::Error(match self.engine.fault() {
            Some(_) => ExperimentError::new(
                "",
                word!(self.lang, "The experiment's engine stopped.", "实验所用的引擎已停止。"),
            ),
            None => ExperimentError::new(field, text),
        })
    }

    async fn proceed(&self) -> Result<(), Halt> {
        if (self.pace)(self.finished_runs).await { Ok(()) } else { Err(Halt::Canceled) }
    }

    /// Opens a run. `field` is blamed if it is invalid.
    pub(super) async fn open(&self, field: &str, source: String) -> Result<(), Halt> {
        self.finish_opening(field, self.engine.open(Source::Text(source), None, None, self.lang).await).await
    }

    /// Opens the setup of a scenario file with a plan's faults, and runs it for `cursor` steps.
    pub(super) async fn open_planned(
        &self,
        field: &str,
        file: &str,
        plan: Plan,
        seed: u64,
        cursor: u32,
    ) -> Result<(), Halt> {
        let opening = self.engine.open_timed(file.to_owned(), plan.timed, seed, cursor, self.lang).await;
        self.finish_opening(field, opening).await
    }

    async fn finish_opening(
        &self,
        field: &str,
        mut opening: Result<Option<u32>, Refused>,
    ) -> Result<(), Halt> {
        while let Some(number) = opening.map_err(|refused| self.error(field, &refused.text))? {
            self.proceed().await?;
            opening = self.engine.open_on(number, self.lang).await;
        }
        Ok(())
    }

    pub(super) async fn apply(&self, field: &str, command: Command) -> Result<(), Halt> {
        let done = self.engine.apply(command, false, false, self.lang).await;
        done.map(drop).map_err(|text| self.error(field, &text))
    }

    /// Whether a condition holds at the cursor. `field` is blamed if it is invalid.
    pub(super) async fn holds(&self, field: &str, condition: &str) -> Result<bool, Halt> {
        self.search(field, condition, 0).await
    }

    async fn search(&self, field: &str, condition: &str, steps_max: u32) -> Result<bool, Halt> {
        self.proceed().await?;
        self.engine
            .find(condition, steps_max, self.lang)
            .await
            .map_err(|error| self.error(field, &error.to_string()))
    }

    /// Advances until a condition holds, an invariant is violated or the deadline comes.
    pub(super) async fn watch(&self, condition: &str, deadline_us: u64) -> Result<Stop, Halt> {
        while self.engine.state().cursor < RUN_STEPS_MAX {
            let pause = self.engine.state().cursor + STEPS_AT_ONCE;
            let wanted = format!("{condition} or violated or time > {deadline_us}us or step >= {pause}");
            let is_found = self.search("", &wanted, STEPS_AT_ONCE).await?;
            let state = self.engine.state();
            if !is_found {
                // There are no more steps. A cluster at rest keeps its state until any deadline.
                self.apply("", Command::Last).await?;
                return Ok(if self.holds("", "at rest").await? { Stop::Deadline } else { Stop::Limit });
            } else if state.now_us > deadline_us {
                self.apply("", Command::Step(-1)).await?;
                return Ok(Stop::Deadline);
            } else if state.cursor < pause || self.holds("", &[condition, " or violated"].concat()).await? {
                return Ok(if self.holds("", "violated").await? { Stop::Violation } else { Stop::Condition });
            }
        }
        Ok(Stop::Limit)
    }
}
