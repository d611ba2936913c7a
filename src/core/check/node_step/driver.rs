//! Gives each incarnation of a node a model, and records where a model stops following its node.

use super::NodeStep;
use crate::audit::Audit;
use crate::evidence::Evidence;
use crate::judge::Replacement;
use crate::protocol::{NodeId, Participant};
use crate::rule::{CheckedRule, RuleViolation};
use crate::sim::{Cluster, ClusterSetup, Happening, Step};
use crate::step_checker::StepChecker;

/// The property under which a gap is reported if the model names none.
pub const PROTOCOL_RULES: &str = "protocol rules";

/// Why a model cannot accept a step.
pub enum Stop {
    /// The step breaks a rule. If no caller names it with [`Under::under`], it is [`NodeModel::RULE`].
    Violated { rule: Option<CheckedRule>, evidence: Evidence },
    /// The rules do not describe the step. The reason is a lowercase clause, as for [`Audit::skipped`].
    Undecided(&'static str),
}

impl From<String> for Stop {
    fn from(sentence: String) -> Self {
        Evidence::Text(sentence).into()
    }
}

impl From<Evidence> for Stop {
    fn from(evidence: Evidence) -> Self {
        Stop::Violated { rule: None, evidence }
    }
}

/// Names the rule that a part of a model checks: `self.check_vote(step).under(ELECTIONS)?`.
pub trait Under<T> {
    /// A finding that already names its rule keeps it.
    fn under(self, rule: CheckedRule) -> Result<T, Stop>;
}

impl<T, E: Into<Stop>> Under<T> for Result<T, E> {
    fn under(self, rule: CheckedRule) -> Result<T, Stop> {
        self.map_err(|stop| stop.into().or_under(rule))
    }
}

impl Stop {
    fn or_under(self, outer: CheckedRule) -> Stop {
        match self {
            Stop::Violated { rule, evidence } => Stop::Violated { rule: rule.or(Some(outer)), evidence },
            undecided @ Stop::Undecided(_) => undecided,
        }
    }
}

/// The rules for one incarnation of one node.
///
/// An error drops the model until the node restarts, because it no longer describes the node. A model that can go on
/// calls [`NodeStep::report`] instead.
pub trait NodeModel<P: Participant>: Sized {
    /// What the models know of the whole cluster, and of each node across its restarts.
    type Shared;

    /// The rule of a finding that names none. If it is a model rule, so are all others, because a model that no longer
    /// describes its node can vouch for nothing.
    const RULE: CheckedRule;
    /// The property that a run counts as checked unless it has a gap.
    const PROPERTY: Option<&'static str> = None;
    /// See [`StepChecker::checks_disks`].
    const CHECKS_DISKS: bool = true;
    /// Whether findings are whole sentences. Otherwise the driver adds the node as their subject.
    const NAMES_NODE: bool = false;
    /// Whether an error drops all models permanently, because each relies on what the others add to `Shared`.
    const STOPS_ALL: bool = false;

    /// Returns `None` if the rules do not apply to this incarnation, such as one with another role. `earlier` is the
    /// model of the previous incarnation, unless it was dropped.
    fn start(
        step: &mut NodeStep<'_, P>,
        earlier: Option<Self>,
        shared: &mut Self::Shared,
    ) -> Result<Option<Self>, Stop>;

    /// Checks a step, including the one that starts the node.
    fn step(&mut self, step: &mut NodeStep<'_, P>, shared: &mut Self::Shared) -> Result<(), Stop>;

    /// Sees every step of the run before any model does, including faults and the steps of clients.
    fn observe(_shared: &mut Self::Shared, _cluster: &Cluster<P>, _step: &Step<'_, P>) {}

    /// See [`StepChecker::durable`].
    fn durable(_shared: &mut Self::Shared, _node: NodeId, _record: &P::Record) {}

    /// See [`StepChecker::replaced`].
    fn replaced(_shared: &mut Self::Shared, _node: NodeId) {}

    /// Adds counters to the audit.
    fn audit(_shared: &Self::Shared, _audit: &mut Audit) {}
}

/// Applies a [`NodeModel`] to every node.
pub struct PerNode<P: Participant, M: NodeModel<P>> {
    models: Vec<Option<M>>,
    shared: M::Shared,
    /// The first reason for which a step went unchecked.
    gap: Option<&'static str>,
}

impl<P: Participant, M: NodeModel<P> + 'static> PerNode<P, M> {
    pub fn boxed(setup: &ClusterSetup<P>) -> Box<dyn StepChecker<P>>
    where
        M::Shared: Default,
    {
        Self::sharing(setup, M::Shared::default())
    }

    /// For shared knowledge that depends on the setup.
    pub fn sharing(setup: &ClusterSetup<P>, shared: M::Shared) -> Box<dyn StepChecker<P>> {
        Box::new(Self { models: (0..setup.nodes).map(|_| None).collect(), shared, gap: None })
    }

    fn follow(model: &mut Option<M>, step: &mut NodeStep<'_, P>, shared: &mut M::Shared) -> Result<(), Stop> {
        if step.input.is_none() {
            *model = M::start(step, model.take(), shared)?;
        }
        model.as_mut().map_or(Ok(()), |model| model.step(step, shared))
    }
}

impl<P: Participant, M: NodeModel<P> + 'static> StepChecker<P> for PerNode<P, M> {
    fn rule(&self) -> CheckedRule {
        M::RULE
    }

    fn checks_disks(&self) -> bool {
        M::CHECKS_DISKS
    }

    fn durable(&mut self, node: NodeId, record: &P::Record) {
        M::durable(&mut self.shared, node, record);
    }

    fn replaced(&mut self, node: NodeId, _: Replacement) {
        M::replaced(&mut self.shared, node);
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) -> Option<String> {
        self.violation(cluster, step).map(|found| found.evidence)
    }

    fn violation(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) -> Option<RuleViolation> {
        M::observe(&mut self.shared, cluster, step);
        let id = step.party?.node()?;
        let model = self.models.get_mut(id.index())?;
        let (stop, mut reported) = if matches!(step.happening, Happening::Input { input: None, .. }) {
            (Some(Stop::Undecided("the run was watched without its inputs")), Vec::new())
        } else {
            let mut step = NodeStep::of(cluster, step)?;
            (Self::follow(model, &mut step, &mut self.shared).err(), step.reported)
        };
        if let Some(stop) = stop {
            reported.push(stop);
            *model = None;
            if M::STOPS_ALL {
                self.models.clear();
            }
        }
        let mut first = None;
        for stop in reported {
            match stop {
                Stop::Violated { rule, evidence } => first = first.or(Some((rule, evidence))),
                Stop::Undecided(reason) => self.gap = self.gap.or(Some(reason)),
            }
        }
        let (rule, evidence) = first?;
        Some(rule.unwrap_or(M::RULE).violated(if M::NAMES_NODE {
            evidence.into()
        } else {
            evidence.about(id)
        }))
    }

    fn audit(&self, audit: &mut Audit) {
        match (self.gap, M::PROPERTY) {
            (Some(reason), property) => audit.paused(property.unwrap_or(PROTOCOL_RULES), reason),
            (None, Some(property)) => audit.checked(property),
            (None, None) => {}
        }
        M::audit(&self.shared, audit);
    }
}
