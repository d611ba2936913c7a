//! Judges a reader's moves by running a copy of the run ahead. See `docs/internals/PLAYBACK.md`.

mod judge;
mod labels;
mod look_ahead;
mod why;

use std::ops::Range;

use crate::commentary::{Span, State};
use crate::open_run::OpenRun;
use crate::protocol::ClientId;
use crate::sim::{Address, Intervention, Recording};
use crate::{Action, Lang, Portray, Workbench};

/// A move with its result.
#[derive(Clone, PartialEq, Debug)]
pub struct JudgedMove {
    /// Its interventions, as steps counted from 0.
    pub steps: Range<u32>,
    /// The move in two or three words, and as a sentence.
    pub label: String,
    pub sentence: String,
    /// Whether it only sends commands, and injects no fault.
    pub is_request: bool,
    pub verdict: Verdict,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Verdict {
    /// The first cursor position at which the outcome is known and the picture shows it.
    pub step: u32,
    pub state: State,
    pub label: String,
    pub caption: Vec<Span>,
    pub explanation: String,
    pub parties: Vec<Address>,
    /// The reader's client, if it still waits.
    pub waiting: Option<ClientId>,
    /// Whether the family had nothing to say.
    pub is_generic: bool,
    /// Whether a workload or a timed action keeps the run going.
    pub goes_on: bool,
}

/// Something that would undo a fault.
#[derive(Clone, PartialEq, Debug)]
pub struct Repair {
    pub label: String,
    pub actions: Vec<Action>,
}

/// The step that a sentence is about.
#[derive(Clone, PartialEq, Debug)]
pub struct Subject {
    /// The cursor position after it.
    pub step: u32,
    pub narration: String,
    /// The narration of the step that led to it.
    pub cause: Option<String>,
    pub citation: Option<String>,
    pub party: Option<Address>,
}

/// The same run with one rule broken, and the harm that follows.
pub struct Demonstration {
    /// Its cursor is where it starts to matter.
    pub run: Box<dyn Workbench>,
    /// The way from there to the harm.
    pub harm: JudgedMove,
}

/// A run whose moves can be judged. No method records anything in it.
pub trait Referee {
    /// The moves from a cursor position on.
    fn moves_from(&self, cursor: u32) -> Vec<Range<u32>>;

    /// The commands and operations among some steps, as a reader would type them.
    fn requests(&self, steps: Range<u32>) -> Vec<Action>;

    /// What comes of a move if nothing follows it.
    fn judge(&self, steps: Range<u32>, lang: Lang) -> Option<JudgedMove>;

    /// One repair for each fault that is in effect at a verdict.
    fn repairs(&self, judged: &JudgedMove, lang: Lang) -> Vec<Repair>;

    /// Whether these actions, applied at a verdict, get the run going again.
    fn is_repaired_by(&self, judged: &JudgedMove, actions: &[Action]) -> bool;

    /// The step among these that a sentence about these parties most likely means.
    fn subject(&self, steps: Range<u32>, parties: &[Address], lang: Lang) -> Option<Subject>;

    /// `None` unless a rule decides the step before `subject`, and breaking it violates an invariant in this run. It plays
    /// from about the time of the cursor position `from`.
    fn without_rule(&self, subject: u32, from: u32, lang: Lang) -> Option<Demonstration>;
}

impl<P: Portray> OpenRun<P> {
    /// The run at a verdict, without what the reader did after that move.
    fn at_verdict(&self, judged: &JudgedMove) -> Option<Recording<P>> {
        let mut trial = self.history.recording()?.fork(judged.steps.end);
        trial.record_until(u64::MAX, judged.verdict.step.saturating_sub(trial.steps())).ok()?;
        Some(trial)
    }
}

impl<P: Portray> Referee for OpenRun<P> {
    fn moves_from(&self, cursor: u32) -> Vec<Range<u32>> {
        let Some(recording) = self.history.recording() else { return Vec::new() };
        let mut moves: Vec<Range<u32>> = Vec::new();
        for step in recording.interventions().range(cursor..).map(|(step, _)| *step) {
            // In a cluster at rest, a move is over at once, so the next one follows without a step between them.
            match moves.last_mut().filter(|last| last.end == step && recording.fork(step).record().is_ok()) {
                Some(last) => last.end += 1,
                None => moves.push(step..step + 1),
            }
        }
        moves
    }

    fn requests(&self, steps: Range<u32>) -> Vec<Action> {
        let all = self.history.recording().into_iter().flat_map(|it| it.interventions().iter());
        let request = |(step, action): (&u32, &crate::sim::InterventionOf<P>)| match action {
            _ if !steps.contains(step) => None,
            Intervention::Command { client, command } => {
                Some(Action::Command { client: *client, command: P::command_text(command) })
            }
            Intervention::Operation { node, operation } => {
                Some(Action::Operation { node: *node, operation: P::operation_text(operation) })
            }
            _ => None,
        };
        all.filter_map(request).collect()
    }

    fn judge(&self, steps: Range<u32>, lang: Lang) -> Option<JudgedMove> {
        let (recording, names) = (self.history.recording()?, self.names(lang));
        let actions = || recording.interventions().range(steps.clone()).map(|(_, action)| action);
        let is_request = actions().all(|action| {
            matches!(
                action,
                Intervention::Command { .. } | Intervention::Operation { .. } | Intervention::Workload { .. }
            )
        });
        Some(JudgedMove {
            label: labels::of_move::<P>(&Vec::from_iter(actions()), &names),
            sentence: labels::sentence(recording, steps.clone(), &names)?,
            is_request,
            verdict: judge::verdict(recording.fork(steps.end), steps.start, &names),
            steps,
        })
    }

    fn repairs(&self, judged: &JudgedMove, lang: Lang) -> Vec<Repair> {
        let Some(trial) = self.at_verdict(judged) else { return Vec::new() };
        let all = lamplight_check::liveness::repairs(trial.head());
        let is_release = |action: &_| matches!(action, Intervention::Release { .. });
        let repair = |actions: &[crate::sim::InterventionOf<P>]| Repair {
            label: labels::of_repair::<P>(actions, &self.names(lang)),
            actions: actions
                .iter()
                .filter_map(|it| it.clone().try_map(|_| Err(()), |_| Err(())).ok())
                .collect(),
        };
        all.chunk_by(|one, next| is_release(one) && is_release(next)).map(repair).collect()
    }

    fn is_repaired_by(&self, judged: &JudgedMove, actions: &[Action]) -> bool {
        let Some(mut trial) = self.at_verdict(judged) else { return false };
        let from = trial.steps();
        for action in actions {
            let action = action.clone().try_map(|_| Err(()), |_| Err(()));
            if !action.is_ok_and(|action| trial.intervene(action).is_ok()) {
                return false;
            }
        }
        let verdict = judge::verdict(trial, from, &self.names(Lang::En));
        matches!(verdict.state, State::Done | State::Refused) && verdict.waiting.is_none()
    }

    fn subject(&self, steps: Range<u32>, parties: &[Address], lang: Lang) -> Option<Subject> {
        why::subject(self.history.recording()?, steps, parties, &self.names(lang))
    }

    fn without_rule(&self, subject: u32, from: u32, lang: Lang) -> Option<Demonstration> {
        why::without_rule(self, subject, from, lang)
    }
}
