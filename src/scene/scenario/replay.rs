//! A scenario on the way to its cursor.

use std::iter::Peekable;
use std::vec::IntoIter;

use super::{Interrupted, Scenario};
use crate::protocol::{Commands, Participant, Watched};
use crate::sim::{InterventionOf, Problem, Recording};

/// A scenario that is being run up to its cursor, some steps at a time: whoever draws a page meanwhile cannot wait for
/// a hundred thousand of them.
#[derive(Debug)]
pub struct Replay<P: Participant> {
    recording: Recording<P>,
    /// What is still to be done, by the number of steps before it.
    acts: Peekable<IntoIter<(u32, InterventionOf<P>)>>,
    cursor: u32,
}

impl<P: Watched + Commands> Replay<P> {
    /// At the start of a scenario.
    pub fn new(scenario: &Scenario<P>) -> Self {
        Replay {
            recording: Recording::new(scenario.setup.clone(), scenario.seed),
            acts: scenario.interventions.clone().into_iter().peekable(),
            cursor: scenario.cursor,
        }
    }

    /// Goes on for at most so many steps. Returns whether the cursor is reached.
    ///
    /// # Errors
    /// At which step something is not possible, and why.
    pub fn go_on(&mut self, mut steps: u32) -> Result<bool, (u32, Problem)> {
        loop {
            let act_at = self.acts.peek().map(|(step, _)| *step);
            let missing = act_at.unwrap_or(self.cursor).saturating_sub(self.recording.steps());
            if let Err(problem) = self.recording.record_until(u64::MAX, missing.min(steps)) {
                return Err((act_at.unwrap_or_else(|| self.recording.steps()), problem));
            }
            if missing > steps {
                return Ok(false);
            }
            steps -= missing;
            let Some((step, act)) = self.acts.next() else { return Ok(true) };
            if self.recording.steps() < step {
                return Err((step, Problem::AtRest));
            }
            self.recording.intervene(act).map_err(|problem| (step, problem))?;
        }
    }

    /// What was recorded.
    pub fn into_recording(self) -> Recording<P> {
        self.recording
    }

    /// All of it at once.
    pub(super) fn finish(mut self) -> Result<Recording<P>, Box<Interrupted<P>>> {
        match self.go_on(u32::MAX) {
            Ok(_) => Ok(self.recording),
            Err((step, problem)) => Err(Box::new(Interrupted { recording: self.recording, step, problem })),
        }
    }
}
