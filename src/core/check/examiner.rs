//! The only code that feeds a run to its checkers. `check`, searches and replays all go through it.

use super::audit::Audit;
use super::history::OperationLog;
use super::judge::DiskReader;
use super::liveness::LivenessWatch;
use super::rule::RuleViolation;
use super::step_checker::{Checkers, Rules};
use super::{Checkable, Judgement};
use crate::sim::{Cluster, Step, Watcher};

/// The part of the checking that a driver asks for.
#[derive(Clone, Copy)]
pub struct Limits {
    pub rules: Rules,
    /// The history ends after this many operations.
    pub operations_max: usize,
    /// Whether to watch for faults outside the fault model, and for deadlines. `check` draws no such fault, and its phases
    /// have deadlines of their own.
    pub watches_faults: bool,
}

impl Limits {
    pub const NONE: Limits = Limits { rules: Rules::All, operations_max: usize::MAX, watches_faults: true };
}

/// Owns the step checkers, the client history and the deadlines of one run.
pub struct Examiner<P: Checkable> {
    limits: Limits,
    disks: DiskReader<Checkers<P>, P::Record>,
    pub liveness: LivenessWatch,
    clients: OperationLog<P>,
    logged_steps: u32,
}

impl<P: Checkable> Examiner<P> {
    /// The cluster must not have started.
    pub fn new(cluster: &Cluster<P>, limits: Limits) -> Self {
        Examiner {
            limits,
            disks: DiskReader::feeding(Checkers::of(cluster.setup(), limits.rules), cluster),
            liveness: LivenessWatch::new(cluster.setup()),
            clients: OperationLog::default(),
            logged_steps: 0,
        }
    }

    /// Call this at every step, from a watcher that wants details.
    pub fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) -> Option<RuleViolation> {
        if self.clients.operations().len() < self.limits.operations_max {
            self.clients.step(cluster, step);
            self.logged_steps = step.index + 1;
        }
        if self.limits.watches_faults {
            self.liveness.step(cluster, step);
        }
        if self.limits.rules == Rules::None && !P::HISTORY_NEEDS_JUDGE {
            return None;
        }
        self.disks.violation(cluster, step).filter(|_| self.liveness.faults().excuse().is_none())
    }

    pub fn clients(&self) -> &OperationLog<P> {
        &self.clients
    }

    /// The steps that the history covers.
    pub fn logged_steps(&self) -> u32 {
        self.logged_steps
    }

    pub fn checkers(&self) -> &Checkers<P> {
        self.disks.judge()
    }

    /// The verdict on the history of the first `steps` steps.
    pub fn judge_history(&self, cluster: &Cluster<P>, steps: u32) -> Judgement {
        P::judge_run(cluster.setup(), self.checkers().judge(), &self.clients.until(steps))
    }

    /// Records the protocol's own properties and counters, and each checker that stopped.
    pub fn audit(&self, cluster: &Cluster<P>, audit: &mut Audit) {
        self.checkers().audit(audit);
        P::audit(cluster, self.checkers().judge(), self.clients.operations(), audit);
    }
}
