//! The part of a history that is about one key.

use std::borrow::Cow;

use crate::history::{Action, History, Operation, Outcome};
use crate::value::Value;

pub(super) struct Register<'a> {
    pub key: usize,
    pub initial: &'a Value,
    /// Those that can change or reveal its value, in the order of their invocations.
    pub operations: Vec<&'a Operation>,
    pub has_appends: bool,
    empty_is_nil: bool,
}

impl<'a> Register<'a> {
    pub(super) fn all(history: &'a History) -> Vec<Register<'a>> {
        let matters = |operation: &&Operation| match (&operation.action, operation.outcome) {
            (Action::Read(Value::Nil), _) if history.ignores_nil_reads => false,
            (Action::Read(_), Outcome::Unknown) | (_, Outcome::Failed) => false,
            _ => true,
        };
        let mut operations = Vec::from_iter(history.operations.iter().filter(matters));
        operations.sort_by_key(|operation| operation.key);
        let register = |operations: &[&'a Operation]| Register {
            key: operations.first().map_or(0, |first| first.key),
            initial: &history.initial,
            operations: operations.to_vec(),
            has_appends: operations.iter().any(|operation| matches!(operation.action, Action::Append(_))),
            empty_is_nil: history.caveats.empty_is_nil,
        };
        operations.chunk_by(|a, b| a.key == b.key).map(register).collect()
    }

    /// The one spelling of values that count as equal.
    pub(super) fn canonical(&self, value: &'a Value) -> &'a Value {
        if self.empty_is_nil && value.text() == Some("") { &Value::Nil } else { value }
    }

    /// A value as text, which is a prefix of another's only if appends could turn the one into the other.
    pub(super) fn encode(&self, value: &'a Value) -> Cow<'a, str> {
        if self.has_appends {
            value.text().unwrap_or_default().into()
        } else {
            format!("{}\n", self.canonical(value)).into()
        }
    }
}
