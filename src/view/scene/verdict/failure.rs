//! One failure of a run. It is apart from the review, because a protocol's portrayal reads it too.

use lamplight_check::rule::CheckedRule;

/// The checker that found a failure.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum VerdictKind {
    /// The protocol's monitor.
    Invariant,
    /// The checkers that compare each step with the disks and the messages.
    Durability,
    /// The checker of what the clients saw.
    History,
    /// A deadline for progress or convergence.
    Liveness,
}

/// A violated property.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Verdict {
    /// What found it.
    pub kind: VerdictKind,
    /// The rule that a step checker found violated. Every other property is a guarantee.
    pub rule: Option<CheckedRule>,
    /// The step that shows it, counted from 1.
    pub step: u32,
    /// The property's name.
    pub property: String,
    /// A sentence that names the property and says what is wrong.
    pub explanation: String,
    /// What a checker other than the monitor found.
    pub evidence: Option<String>,
    /// Whether a client sees it.
    pub is_harm: bool,
    /// Earlier steps that it contradicts, such as the response to a write that a read does not return.
    pub related_steps: Vec<u32>,
}
