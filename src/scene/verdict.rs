//! The failures of a recorded run, whichever checker finds them.

use super::names::Roles;
use super::{Lang, Portray, telling};
use crate::sim::Recording;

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

/// The first failure of each property in the first `steps` steps, in the order of their steps.
pub fn verdicts<P: Portray>(recording: &Recording<P>, steps: u32, lang: Lang) -> Vec<Verdict> {
    let setup = recording.head().setup();
    let (properties, names) = (P::properties(setup, lang), Roles::in_cluster(setup, lang));
    let mut verdicts: Vec<Verdict> = Vec::new();
    for (index, violation) in recording.violations().take_while(|(index, _)| *index < steps) {
        let property = P::violation_text(violation, lang).0;
        if verdicts.iter().all(|known| known.property != property) {
            verdicts.push(Verdict {
                kind: VerdictKind::Invariant,
                step: index + 1,
                explanation: telling::named_violation::<P>(violation, &names),
                evidence: None,
                is_harm: properties.iter().any(|known| known.name == property && known.is_client_visible),
                related_steps: Vec::new(),
                property,
            });
        }
    }
    verdicts
}
