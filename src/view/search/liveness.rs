//! Drives a trial to where a liveness property is decided. [`crate::check::liveness`] defines the properties.

use crate::check::expectations::endless;
use crate::subject::{Act, Finding, Kind, Liveness};
use crate::trial::Trial;

/// Records the liveness violation of a cluster that has no next step, if any. A missed deadline is a step's own finding.
pub(crate) fn check(trial: &mut Trial) {
    if trial.finding.is_none() {
        trial.finding = trial.sim.stuck();
    }
}

/// Makes the interventions that the property requires, and runs until it holds or `1 / divisor` of its deadline has
/// passed. Returns whether it holds.
pub(crate) async fn test(trial: &mut Trial<'_>, property: Liveness, divisor: u32) -> bool {
    if matches!(property, Liveness::AfterRepair | Liveness::Convergence) {
        for act in trial.sim.repairs() {
            trial.act(act);
        }
        for node in trial.node_ids() {
            if let Some(remedy) = trial.sim.remedy(node).filter(|_| trial.sim.node(node).awaits_remedy) {
                trial.act(remedy);
            }
        }
    }
    let needs_load = matches!(property, Liveness::AfterRepair | Liveness::UnderFailures);
    match trial.sim.workload() {
        workload if needs_load => {
            endless(workload).map(|load| trial.act(Act::Workload { workload: Some(load) }))
        }
        workload => workload.map(|_| trial.act(Act::Workload { workload: None })),
    };
    if trial.finding.is_some() || trial.sim.owed() != Some(property) {
        return false;
    }
    while let Some(why) = trial.sim.missing(property) {
        if trial.sim.is_overdue(property, divisor) || !trial.step() {
            if trial.finding.is_none() && trial.sim.owed() == Some(property) {
                trial.finding = Some(Finding::of(Kind::Liveness(property), Some(why)));
            }
            return false;
        }
        trial.meter.pause().await;
    }
    true
}
