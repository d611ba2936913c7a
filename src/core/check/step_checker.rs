//! Checkers that see every step of a run, beside a protocol's [`Judge`].

use super::Checkable;
use super::audit::Audit;
use super::judge::{Judge, Replacement};
use super::rule::{CheckedRule, RuleKind, RuleViolation};
use crate::protocol::{NodeId, Participant};
use crate::sim::{Cluster, ClusterSetup, Step};

/// Returns a finding unless the condition holds. The caller's error type must implement `From<String>`.
#[macro_export]
macro_rules! require {
    ($condition:expr, $en:literal, $zh:literal $(, $argument:expr)* $(,)?) => {{
        let holds: bool = $condition;
        if !holds {
            return Err($crate::evidence!($en, $zh $(, $argument)*).into());
        }
    }};
}

/// Checks one rule at every step. Like a [`Judge`], it learns of each record when that becomes durable.
pub trait StepChecker<P: Participant> {
    /// The rule that it checks. `check --guarantees-only` does not run the checker of a model rule.
    fn rule(&self) -> CheckedRule;

    /// Whether it compares what nodes say with their durable records, so that a run counts as checked for durability.
    fn checks_disks(&self) -> bool {
        false
    }

    /// See [`Judge::durable`].
    fn durable(&mut self, _node: NodeId, _record: &P::Record) {}

    /// See [`Judge::replaced`].
    fn replaced(&mut self, _node: NodeId, _cause: Replacement) {}

    /// Describes the rule that this step breaks. `cluster` is the state after the step.
    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) -> Option<String>;

    /// [`StepChecker::step`] with the name of the rule. A checker of several rules of one kind overrides it.
    fn violation(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) -> Option<RuleViolation> {
        self.step(cluster, step).map(|evidence| self.rule().violated(evidence))
    }

    /// See [`Checkable::audit`].
    fn audit(&self, _audit: &mut Audit) {}
}

/// The rules to check.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Rules {
    None,
    Guarantees,
    #[default]
    All,
}

impl Rules {
    fn include(self, rule: CheckedRule) -> bool {
        self == Rules::All || (self == Rules::Guarantees && rule.kind == RuleKind::Guarantee)
    }
}

/// A protocol's [`Judge`] and all of its step checkers, which share one reader of the disks.
pub struct Checkers<P: Checkable> {
    judge: P::Judge,
    further: Vec<Box<dyn StepChecker<P>>>,
    rules: Rules,
}

impl<P: Checkable> Checkers<P> {
    pub(crate) fn of(setup: &ClusterSetup<P>, rules: Rules) -> Self {
        let mut further = P::step_checkers(setup);
        further.retain(|checker| rules.include(checker.rule()));
        Checkers { judge: P::Judge::new(setup), further, rules }
    }

    /// The protocol's [`Checkable::Judge`].
    pub fn judge(&self) -> &P::Judge {
        &self.judge
    }

    /// Whether the protocol has any [`StepChecker`].
    pub fn has_step_checkers(&self) -> bool {
        !self.further.is_empty()
    }

    /// Whether any of them reads the disks.
    pub fn checks_disks(&self) -> bool {
        <P::Judge as Judge<P>>::CHECKS_DISKS || self.further.iter().any(|checker| checker.checks_disks())
    }

    pub(crate) fn audit(&self, audit: &mut Audit) {
        for checker in &self.further {
            checker.audit(audit);
        }
    }
}

impl<P: Checkable> Judge<P> for Checkers<P> {
    fn new(setup: &ClusterSetup<P>) -> Self {
        Checkers::of(setup, Rules::All)
    }

    fn durable(&mut self, node: NodeId, record: P::Record) {
        for checker in &mut self.further {
            checker.durable(node, &record);
        }
        self.judge.durable(node, record);
    }

    fn replaced(&mut self, node: NodeId, cause: Replacement) {
        for checker in &mut self.further {
            checker.replaced(node, cause);
        }
        self.judge.replaced(node, cause);
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) -> Option<String> {
        self.violation(cluster, step).map(|found| found.evidence)
    }

    fn violation(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) -> Option<RuleViolation> {
        // Each checker sees every step, because a run may continue after a finding.
        let mut first = self.judge.violation(cluster, step).filter(|found| self.rules.include(found.rule));
        for checker in &mut self.further {
            if let Some(found) = checker.violation(cluster, step) {
                first = RuleViolation::graver(first, Some(found).filter(|it| self.rules.include(it.rule)));
            }
        }
        first
    }
}
