//! Watches the steady state and the abort condition of the open run, from the end of its warm-up.

use lamplight_scenario::experiment::Definition;

use super::probe::{Halt, Probe, Stop};
use super::report::Outcome;

/// How long a rate or percentile can take to reflect a request that has ended: facts cover whole seconds.
const SETTLE_US: u64 = 2_000_000;
/// How long after the recovery period a run waits for the requests of the fault period.
const DRAIN_US_MAX: u64 = 60_000_000;
/// How often it looks whether they have ended.
const DRAIN_INTERVAL_US: u64 = 500_000;

/// A time until which a run is watched.
#[derive(Clone, Copy)]
pub(super) struct Mark {
    at_us: u64,
    must_be_steady: bool,
}

pub(super) struct Observation<'a> {
    probe: &'a Probe<'a>,
    definition: &'a Definition,
    outage_since_us: Option<u64>,
    pub longest_outage_us: u64,
    /// What has been checked, so that the control run can repeat it.
    pub marks: Vec<Mark>,
}

impl<'a> Observation<'a> {
    pub(super) fn new(probe: &'a Probe<'a>, definition: &'a Definition) -> Self {
        Observation { probe, definition, outage_since_us: None, longest_outage_us: 0, marks: Vec::new() }
    }

    /// Watches until this time, at which the steady state must hold.
    pub(super) async fn steady_at(&mut self, at_us: u64) -> Result<Outcome, Halt> {
        self.reach(Mark { at_us, must_be_steady: true }).await
    }

    /// Makes the checks of another run.
    pub(super) async fn repeat(&mut self, marks: &[Mark]) -> Result<Outcome, Halt> {
        for mark in marks {
            match self.reach(*mark).await? {
                Outcome::Passed => {}
                outcome => return Ok(outcome),
            }
        }
        Ok(Outcome::Passed)
    }

    /// After the recovery period, watches on until the requests that were sent before the last rollback have ended. A
    /// request that vanished counts as failed only at its deadline.
    pub(super) async fn drain(&mut self, rollback_us: u64, is_about_requests: bool) -> Result<Outcome, Halt> {
        let recovery_us = self.definition.recovery_us;
        let recovered_us = rollback_us + recovery_us;
        let settle_us = if is_about_requests { SETTLE_US } else { 0 };
        let mut ended_us = recovered_us.saturating_sub(settle_us).max(rollback_us);
        while self.probe.engine.open_requests(rollback_us, ended_us).await > 0 {
            if ended_us >= recovered_us + DRAIN_US_MAX {
                return Ok(Outcome::Unfinished);
            }
            ended_us += DRAIN_INTERVAL_US;
            match self.reach(Mark { at_us: ended_us, must_be_steady: false }).await? {
                Outcome::Passed => {}
                outcome => return Ok(outcome),
            }
        }
        if ended_us + settle_us <= recovered_us {
            return Ok(Outcome::Passed);
        }
        self.steady_at(ended_us + recovery_us.max(settle_us)).await
    }

    /// Follows the run until a mark, or until the step that decides it. A mark in the past has been passed.
    async fn reach(&mut self, mark: Mark) -> Result<Outcome, Halt> {
        if self.marks.last().is_some_and(|last| last.at_us >= mark.at_us) {
            return Ok(Outcome::Passed);
        }
        self.marks.push(mark);
        let (probe, Definition { steady_state, tolerance_us, abort, .. }) = (self.probe, self.definition);
        loop {
            let since_us = self.outage_since_us;
            let negation = if since_us.is_some() { "" } else { "not " };
            let mut change = format!("{negation}({steady_state})");
            if let Some(abort) = abort {
                change.extend([" or (", abort, ")"]);
            }
            let tolerated_us = since_us.zip(*tolerance_us).map(|(since, most)| since + most);
            let deadline_us = tolerated_us.map_or(mark.at_us, |us| us.min(mark.at_us));
            let stop = probe.watch(&change, deadline_us).await?;
            let now_us = if stop == Stop::Deadline { deadline_us } else { probe.engine.state().now_us };
            let outage_us = since_us.map_or(0, |since| now_us.saturating_sub(since));
            self.longest_outage_us = self.longest_outage_us.max(outage_us);
            return Ok(match (stop, abort) {
                (Stop::Violation, _) => Outcome::Violation,
                (Stop::Limit, _) => Outcome::Limit,
                (Stop::Deadline, _) if deadline_us < mark.at_us => Outcome::Outage,
                (Stop::Deadline, _) if since_us.is_some() && mark.must_be_steady => Outcome::NoRecovery,
                (Stop::Deadline, _) => Outcome::Passed,
                (Stop::Condition, Some(abort)) if probe.holds("", abort).await? => Outcome::Aborted,
                (Stop::Condition, _) => {
                    self.outage_since_us = since_us.xor(Some(now_us));
                    continue;
                }
            });
        }
    }
}
