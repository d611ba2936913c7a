//! Checks a user's invariants after every step.

use lamplight_protocol::{Monitor, Observation};
use serde::Serialize;

use crate::debug_text::{SENTENCE_CHARS_MAX, clipped};
use crate::node::{Node, Verb};
use crate::options::Options;
use crate::property::Test;
use crate::{NodeId, Protocol, Verdict, panics};

#[derive(Clone, PartialEq, Debug)]
pub struct Invariants<P> {
    /// Each node's state after its last step. Empty unless a property is about transitions.
    previous: Vec<Option<P>>,
    /// The properties that have been violated. Each is reported once, because a bad state usually lasts.
    violated: Vec<&'static str>,
    pub(crate) first: Option<Violation>,
}

#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Violation {
    /// `None` if a node has halted.
    pub(crate) property: Option<&'static str>,
    pub(crate) evidence: String,
}

pub(crate) fn running<P: Protocol>(nodes: &[Option<Node<P>>]) -> Vec<(NodeId, &P)> {
    (0..).zip(nodes).filter_map(|(id, node)| Some((NodeId(id), node.as_ref()?.state.as_ref()?))).collect()
}

/// Why a user's test fails or panics, if it does.
pub(crate) fn evidence_of(test: &dyn Fn() -> Verdict) -> Option<String> {
    panics::catch(test).flatten().err().map(|text| clipped(&text, SENTENCE_CHARS_MAX))
}

impl<P: Protocol> Invariants<P> {
    fn find(&self, step: &Observation<'_, Node<P>>) -> Option<Violation> {
        let at_node = |evidence: &str| format!("{}: {evidence}", step.node);
        if step.effects.iter().any(|effect| effect.why.verb == Verb::Halts) {
            return Some(Violation {
                property: None,
                evidence: at_node(step.subject()?.runtime.error.as_ref()?),
            });
        }
        P::PROPERTIES.iter().filter(|it| !self.violated.contains(&it.name)).find_map(|property| {
            let evidence = match property.test {
                Test::Always(test) => evidence_of(&|| test(&running(step.nodes)))?,
                Test::Transition(test) => {
                    let before = self.previous.get(step.node.index())?.as_ref()?;
                    let after = step.subject()?.state.as_ref()?;
                    at_node(&evidence_of(&|| test(before, after))?)
                }
                _ => return None,
            };
            Some(Violation { property: Some(property.name), evidence })
        })
    }
}

impl<P: Protocol> Monitor<Node<P>> for Invariants<P> {
    type Violation = Violation;

    fn new(nodes: u16, _: &Options<P>) -> Self {
        let has_transitions = P::PROPERTIES.iter().any(|it| matches!(it.test, Test::Transition(_)));
        let previous = if has_transitions { vec![None; nodes.into()] } else { Vec::new() };
        Invariants { previous, violated: Vec::new(), first: None }
    }

    fn observe(&mut self, step: &Observation<'_, Node<P>>) -> Option<Violation> {
        let found = self.find(step);
        if let Some(previous) = self.previous.get_mut(step.node.index()) {
            *previous = step.subject().and_then(|node| node.state.clone());
        }
        let violation = found?;
        self.violated.extend(violation.property);
        self.first.get_or_insert_with(|| violation.clone());
        Some(violation)
    }
}
