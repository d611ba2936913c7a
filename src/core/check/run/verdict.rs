//! The end of a run: the check of the clients' history, and an audit entry for every property.

use super::{Bench, Failure, Finding, Run};
use crate::check::audit::{self, Audit};
use crate::check::{Checkable, Judgement};

const ENDED_EARLY: &str = "the run ended at another violation";

impl<P: Checkable> Bench<P> {
    /// Records each phase that has no audit entry yet as skipped.
    pub(super) fn skip_remaining_phases(&mut self, reason: &'static str) {
        let common = [audit::LIVENESS_AFTER_REPAIR, audit::LIVENESS_UNDER_FAILURES, audit::CONVERGENCE];
        for property in common.into_iter().chain(self.non_blocking.then_some(audit::NON_BLOCKING)) {
            if self.audit.property(property).is_none() {
                self.audit.skipped(property, reason);
            }
        }
    }

    pub(super) fn conclude(mut self, seed: u64, finding: Option<Finding<P>>) -> (Run<P>, Audit) {
        let acknowledged = self.log.examiner.clients().answered() as u64;
        self.audit.runs_without_acknowledgement = u64::from(acknowledged == 0);
        self.audit.checked(audit::INVARIANTS);
        if self.log.examiner.checkers().checks_disks() {
            self.audit.checked(audit::DURABILITY);
        } else {
            self.audit.skipped(audit::DURABILITY, "the protocol has no disk checker");
        }
        if finding.is_some() {
            self.skip_remaining_phases(ENDED_EARLY);
            self.audit.skipped(audit::CLIENT_HISTORY, ENDED_EARLY);
        }
        let finding = finding.or_else(|| self.check_history());
        self.log.examiner.audit(&self.cluster, &mut self.audit);
        self.audit.violated_rules.extend(self.log.violated_rule.map(|rule| (seed, rule)));

        let (setup, steps) = (self.cluster.setup().clone(), self.cluster.steps());
        let interventions = self.log.interventions;
        let failure = finding.map(|finding| Failure { finding, setup, interventions, steps });
        (Run { seed, steps, faults: self.log.used, acknowledged, rules: self.log.rules, failure }, self.audit)
    }

    fn check_history(&mut self) -> Option<Finding<P>> {
        let (finding, skipped) = match self.log.examiner.judge_history(&self.cluster, u32::MAX) {
            Judgement::Kept if self.log.examiner.clients().answered() == 0 => {
                (None, Some("no command was acknowledged"))
            }
            Judgement::Kept => (None, None),
            Judgement::Broken(why) => (Some(Finding::Clients(why)), None),
            // An undecided history may be wrong, so it is a failure too.
            Judgement::Undecided(part) => {
                (Some(Finding::Undecided(part)), Some("the search reached its work limit"))
            }
        };
        match skipped {
            Some(reason) => self.audit.skipped(audit::CLIENT_HISTORY, reason),
            None => self.audit.checked(audit::CLIENT_HISTORY),
        }
        finding
    }
}
