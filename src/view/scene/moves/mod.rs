//! Judges a reader's moves by running a copy of the run ahead. See `docs/internals/PLAYBACK.md`.

mod evidence;
mod generic;
mod judge;
mod judgment;
mod labels;
mod look_ahead;
mod message;
mod why;

use std::ops::Range;

pub use self::generic::Generic;
pub use self::judge::Judge;
pub use self::judgment::{Evidence, Judgment};
pub use self::message::{Fate, Moved};
use crate::open_run::OpenRun;
use crate::referee::{Demonstration, JudgedMove, Referee, Repair, Subject};
use crate::sim::{Address, Intervention, Recording};
use crate::{Action, Lang, Portray};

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

    fn label(&self, steps: Range<u32>, lang: Lang) -> String {
        let actions =
            self.history.recording().into_iter().flat_map(|it| it.interventions().range(steps.clone()));
        labels::of_move::<P>(&Vec::from_iter(actions.map(|(_, action)| action)), &self.names(lang))
    }

    fn judge(&self, steps: Range<u32>, lang: Lang) -> Option<JudgedMove> {
        let (recording, names) = (self.history.recording()?, self.names(lang));
        let mut actions = recording.interventions().range(steps.clone()).map(|(_, action)| action);
        let is_request = actions.all(|action| {
            matches!(
                action,
                Intervention::Command { .. } | Intervention::Operation { .. } | Intervention::Workload { .. }
            )
        });
        Some(JudgedMove {
            label: self.label(steps.clone(), lang),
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
        judge::recovers(trial, from, &self.names(Lang::En))
    }

    fn subject(&self, steps: Range<u32>, parties: &[Address], lang: Lang) -> Option<Subject> {
        why::subject(self.history.recording()?, steps, parties, &self.names(lang))
    }

    fn without_rule(&self, subject: u32, from: u32, lang: Lang) -> Option<Demonstration> {
        why::without_rule(self, subject, from, lang)
    }

    fn harm(&self, from: u32, lang: Lang) -> Option<JudgedMove> {
        why::harm(self, from, lang)
    }
}
