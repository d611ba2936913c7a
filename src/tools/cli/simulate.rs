//! Advances a run in batches, with a progress bar, and reports why it stopped.

use super::progress::{Progress, interrupted};
use crate::scene::{Condition, Workbench};
use crate::sim::{Problem, limits};

/// Steps between two looks at Ctrl-C.
const BATCH_STEPS: u32 = 256;
/// The same during a search. Each batch first replays from a keyframe, so it is larger.
const SEARCH_BATCH_STEPS: u32 = 16_384;

/// Why a run stopped where it did.
#[derive(Debug)]
pub(super) enum Stop {
    /// It reached the step that was asked for.
    Steps,
    /// It reached the time that was asked for.
    Time,
    /// The condition holds.
    Condition,
    /// No event is pending.
    AtRest,
    /// It reached a limit of the simulator.
    Limit(Problem),
    /// The user pressed Ctrl-C.
    Interrupted,
}

/// Moves the cursor to `step`, or as far towards it as the run goes.
pub(super) fn to_step(bench: &mut dyn Workbench, step: u32) -> Stop {
    let progress = Progress::start(step.saturating_sub(bench.recorded()).into(), "steps");
    let stop = loop {
        let before = bench.recorded();
        let batch = step.saturating_sub(before).min(BATCH_STEPS);
        match bench.record(u64::MAX, batch) {
            Err(problem) => break Stop::Limit(problem),
            Ok(()) if bench.recorded() >= step => break Stop::Steps,
            Ok(()) if bench.recorded() < before + batch => break Stop::AtRest,
            Ok(()) if interrupted() => break Stop::Interrupted,
            Ok(()) => progress.advance(batch.into()),
        }
    };
    bench.seek(step.min(bench.recorded()));
    stop
}

/// Moves the cursor to the last step at or before `until_us`.
pub(super) fn to_time(bench: &mut dyn Workbench, until_us: u64) -> Stop {
    let total_us = until_us.min(limits::TIME_US_MAX);
    let progress =
        Progress::start((total_us / 1_000).saturating_sub(bench.recorded_us() / 1_000), "virtual ms");
    let stop = loop {
        let (before, before_ms) = (bench.recorded(), bench.recorded_us() / 1_000);
        match bench.record(until_us, BATCH_STEPS) {
            Err(problem) => break Stop::Limit(problem),
            Ok(()) if bench.recorded() < before + BATCH_STEPS => break Stop::Time,
            Ok(()) if interrupted() => break Stop::Interrupted,
            Ok(()) => progress.advance((bench.recorded_us() / 1_000).saturating_sub(before_ms)),
        }
    };
    bench.seek(bench.cursor_at(until_us));
    match stop {
        Stop::Time if bench.next_us().is_none() => Stop::AtRest,
        stop => stop,
    }
}

/// Moves the cursor to the first step at which `condition` holds, or else as far as `steps_max`.
pub(super) fn to_condition(bench: &mut dyn Workbench, condition: &Condition, steps_max: u32) -> Stop {
    let progress = Progress::start(steps_max.into(), "steps");
    let mut from = 0;
    loop {
        let batch = (steps_max - from).min(SEARCH_BATCH_STEPS);
        if let Some(step) = bench.until(condition, from, batch) {
            bench.seek(step);
            return Stop::Condition;
        }
        from += batch;
        if from == steps_max || bench.recorded() < from {
            drop(progress);
            return to_step(bench, steps_max);
        }
        if interrupted() {
            bench.seek(from);
            return Stop::Interrupted;
        }
        progress.advance(batch.into());
    }
}
