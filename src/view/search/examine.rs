//! Decides what an exact run shows. Every result passes through here last, read back from its link.

use crate::liveness;
use crate::meter::Meter;
use crate::scene::Condition;
use crate::subject::{Run, Subject, Watching};
use crate::trial::{Found, Trial};

/// Replays a run up to the first step at which the condition holds.
///
/// Without a condition, it looks for the violation that the workbench shows, which is the first of an invariant. If there is
/// none, it checks durability, the client history and liveness.
pub(crate) async fn examine(
    subject: &dyn Subject,
    meter: &Meter,
    run: &Run,
    condition: Option<&Condition>,
) -> Option<Found> {
    let start = |watching| {
        let mut trial = Trial::start(subject, meter, &run.setup, run.seed, watching)?;
        trial.narrate();
        Some(trial)
    };
    let mut trial = start(condition.map_or(Watching::Invariants, Watching::Condition))?;
    trial.replay(run).await;
    if condition.is_some() && trial.finding.is_none() && trial.sim.is_idle() {
        trial.step();
    }
    if condition.is_some() || trial.finding.is_some() {
        return trial.found();
    }
    let mut trial = start(Watching::Safety)?;
    trial.replay(run).await;
    if trial.finding.is_none() {
        liveness::check(&mut trial);
    }
    if trial.finding.is_none() {
        trial.check_history().await;
    }
    trial.found()
}

/// Replays a run past the violations of internal invariants, up to the first harm that a client sees.
pub(crate) async fn examine_harm(subject: &dyn Subject, meter: &Meter, run: &Run) -> Option<Found> {
    let mut trial = Trial::start(subject, meter, &run.setup, run.seed, Watching::Harm)?;
    trial.narrate();
    trial.replay(run).await;
    trial.check_history().await;
    trial.found()
}

/// Replays a run past all safety violations, up to the first missed deadline.
pub(crate) async fn examine_deadlines(subject: &dyn Subject, meter: &Meter, run: &Run) -> Option<Found> {
    let mut trial = Trial::start(subject, meter, &run.setup, run.seed, Watching::Deadlines)?;
    trial.narrate();
    trial.replay(run).await;
    liveness::check(&mut trial);
    trial.found()
}
