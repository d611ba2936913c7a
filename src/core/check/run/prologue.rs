//! A script that runs to its end before the random faults begin.
//!
//! Its lines wait for conditions and name messages, so random faults in between would make it a different script.

use std::sync::Arc;

use super::{Bench, Finding, Plan, Run, Scope, Subject, run_after};
use crate::check::Checkable;
use crate::check::audit::Audit;
use crate::sim::{Chaos, ClusterSetup, Intervention, InterventionOf, Scripted, Workload};
use crate::sorted::SortedMap;

/// The name under which a report counts the runs in which the whole script ran.
const WHOLE_SCRIPT: &str = "whole script";

/// What a script did under one seed.
pub struct Prologue<P: Checkable> {
    /// Its setup, which has at least one client.
    pub setup: Arc<ClusterSetup<P>>,
    /// By the number of steps before each.
    pub interventions: SortedMap<u32, InterventionOf<P>>,
    /// How many steps it took.
    pub steps: u32,
    /// Whether it reached its last line.
    pub is_whole: bool,
}

impl<P: Checkable> Prologue<P> {
    /// Repeats it under the same seed with the checkers watching, and then runs the usual phases.
    pub fn check(&self, seed: u64, plan: Plan, scope: Scope) -> (Run<P>, Audit) {
        // What can be expected of the run also depends on the interventions, such as the disks that they lose.
        let mut setup = (*self.setup).clone();
        let timed = |act: &InterventionOf<P>| Scripted { at_us: 0, from_leader: false, act: act.clone() };
        setup.script.extend(self.interventions.values().map(timed));
        setup.workload.get_or_insert_default();
        let plan = Plan { steps: plan.steps.saturating_add(self.steps), ..plan };
        let (run, mut audit) = run_after(Some(self), &Subject::Setup(Box::new(setup)), seed, plan, scope);
        match (self.is_whole, run.steps >= self.steps) {
            (true, true) => audit.checked(WHOLE_SCRIPT),
            (true, false) => audit.skipped(WHOLE_SCRIPT, "the run ended at a violation"),
            (false, _) => audit.skipped(WHOLE_SCRIPT, "the script stopped before its last line"),
        }
        (run, audit)
    }
}

impl<P: Checkable> Bench<P> {
    pub(super) fn play(&mut self, prologue: &Prologue<P>, chaos: Chaos) -> Result<(), Finding<P>> {
        for step in 0..prologue.steps {
            match prologue.interventions.get(&step) {
                Some(act) => drop(self.act(act.clone())?),
                None => self.step()?,
            }
        }
        if self.cluster.workload().is_none() {
            self.act(Intervention::Workload { workload: Some(Workload::default()) })?;
        }
        self.act(Intervention::Chaos { chaos: Some(chaos) }).map(drop)
    }
}
