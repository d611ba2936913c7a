//! A scenario on the way to its cursor.

use std::iter::Peekable;
use std::vec::IntoIter;

use lamplight_saved::first_release;

use super::saved::{Differences, Evidence, Fingerprint, UNKNOWN_TARGET};
use super::{Interrupted, Presets, Scenario};
use crate::protocol::{Commands, Participant, Watched};
use crate::sim::{EventId, InterventionOf, Problem, Recording, Target, limits};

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
    pub fn go_on(&mut self, steps: u32) -> Result<bool, (u32, Problem)> {
        self.go_on_with(steps, |recording, step, act| {
            if recording.steps() < step { Err(Problem::AtRest) } else { recording.intervene(act) }
        })
    }

    fn go_on_with(
        &mut self,
        mut steps: u32,
        mut apply: impl FnMut(&mut Recording<P>, u32, InterventionOf<P>) -> Result<(), Problem>,
    ) -> Result<bool, (u32, Problem)> {
        loop {
            let act_at = self.acts.peek().map(|(step, _)| *step);
            let before = self.recording.steps();
            let missing = act_at.unwrap_or(self.cursor).saturating_sub(before);
            if let Err(problem) = self.recording.record_until(u64::MAX, missing.min(steps)) {
                return Err((act_at.unwrap_or_else(|| self.recording.steps()), problem));
            }
            // Fewer steps than were asked for mean that the run is at rest, and more calls would add none.
            let recorded = self.recording.steps() - before;
            if missing > steps && recorded == steps {
                return Ok(false);
            }
            steps -= recorded;
            let Some((step, act)) = self.acts.next() else { return Ok(true) };
            apply(&mut self.recording, step, act).map_err(|problem| (step, problem))?;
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

/// The replay of a link or file. It skips an intervention that no longer applies, so only a limit stops it.
pub struct SavedReplay<P: Participant> {
    replay: Replay<P>,
    evidence: Evidence,
    differences: Differences,
    /// Set once the run has left the steps that an outdated run took too.
    first_unreliable_event: Option<EventId>,
}

impl<P: Presets> SavedReplay<P> {
    /// At the start of a saved scenario.
    pub fn new(scenario: &Scenario<P>, evidence: Evidence) -> Self {
        let mut replay = Replay::new(scenario);
        let covered = evidence.fingerprint.as_ref().map_or(0, |fingerprint| fingerprint.steps);
        replay.cursor = replay.cursor.max(covered.min(limits::STEPS_MAX));
        let differences = Differences { is_outdated: evidence.is_outdated, ..Differences::default() };
        SavedReplay { replay, evidence, differences, first_unreliable_event: None }
    }

    /// See [`Replay::go_on`].
    pub fn go_on(&mut self, steps: u32) -> Result<bool, (u32, Problem)> {
        let SavedReplay { replay, evidence, differences, first_unreliable_event: unreliable } = self;
        replay.go_on_with(steps, |recording, step, mut act| {
            differences.early += u32::from(recording.steps() < step);
            let mut target = evidence.targets.get(&step).cloned();
            if let Some(event) = act.event() {
                let found = match &target {
                    Some(target) => target.find(recording.head(), event),
                    None if evidence.is_outdated => {
                        *unreliable = unreliable.or_else(|| first_release::first_unreliable_event(recording));
                        Some(event).filter(|_| unreliable.is_none_or(|first| event < first))
                    }
                    None => Some(event),
                };
                // If it is skipped without a target, a later replay could apply it to some other event.
                target.get_or_insert_with(|| Target::from(UNKNOWN_TARGET));
                let Some(found) = found else {
                    return recording.skip(act, target, Problem::NoSuchEvent { event });
                };
                differences.renumbered += u32::from(found != event);
                act = act.with_event(found);
            }
            recording.intervene(act.clone()).or_else(|problem| recording.skip(act, target, problem))
        })
    }

    /// What was recorded, and how it differs from the saved run.
    pub fn finish(self) -> (Recording<P>, Differences) {
        let recording = self.replay.recording;
        let differs = |saved: Fingerprint| Fingerprint::of(&recording, saved.steps) != saved;
        let has_other_steps = self.evidence.fingerprint.is_some_and(differs);
        (recording, Differences { has_other_steps, ..self.differences })
    }
}
