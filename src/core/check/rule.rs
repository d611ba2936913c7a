//! The named rules of the step checkers, and what a violation of each means.

use serde::{Deserialize, Serialize};

/// Whether a rule binds every implementation of a protocol, or only describes this one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum RuleKind {
    /// What the system promises its users, or an invariant of its paper. Any correct implementation meets it.
    Guarantee,
    /// What this implementation does. A correct variation, such as an extra fsync, may violate it.
    Model,
}

/// A rule that is checked at every step.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct CheckedRule {
    /// Its name in reports, such as `raft/durable-vote`. The protocol's page states it.
    pub name: &'static str,
    /// What a violation means.
    pub kind: RuleKind,
}

impl CheckedRule {
    /// The rule of a [`Judge`](crate::Judge) that names none.
    pub(crate) const DURABILITY: CheckedRule = CheckedRule::guarantee("durability");

    /// See [`RuleKind::Guarantee`].
    pub const fn guarantee(name: &'static str) -> Self {
        CheckedRule { name, kind: RuleKind::Guarantee }
    }

    /// See [`RuleKind::Model`].
    pub const fn model(name: &'static str) -> Self {
        CheckedRule { name, kind: RuleKind::Model }
    }

    /// A violation of this rule, which `evidence` describes.
    pub fn violated(self, evidence: String) -> RuleViolation {
        RuleViolation { rule: self, evidence }
    }
}

/// What a step checker found.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct RuleViolation {
    /// The rule that the step violates.
    pub rule: CheckedRule,
    /// What the node did or omitted.
    pub evidence: String,
}

impl RuleViolation {
    /// Of two findings in one step, the first, unless only the second violates a guarantee.
    pub(crate) fn graver(first: Option<Self>, second: Option<Self>) -> Option<Self> {
        first.into_iter().chain(second).min_by_key(|found| found.rule.kind == RuleKind::Model)
    }
}
