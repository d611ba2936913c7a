//! Finds the two most common contradictions without a search: a value that nothing wrote, and one that was already replaced.

use std::collections::BTreeMap;

use super::register::Register;
use super::{Contradiction, Reason};
use crate::history::Operation;
use crate::value::Value;

/// The invocation of a write, with the latest deadline among the writes of the same value so far.
struct Writes {
    start: u32,
    deadline: u32,
}

pub(super) fn all<'a>(register: &Register<'a>) -> impl Iterator<Item = Contradiction<'a>> {
    // Appends produce values that no operation names.
    let operations: &[&'a Operation] = if register.has_appends { &[] } else { &register.operations };
    let mut writes: BTreeMap<&Value, Vec<Writes>> = BTreeMap::new();
    writes.insert(register.canonical(register.initial), vec![Writes { start: 0, deadline: 0 }]);
    for operation in operations.iter().filter(|operation| operation.may_write()) {
        let Some(value) = operation.stores() else { continue };
        let earlier = writes.entry(register.canonical(value)).or_default();
        let deadline = operation.deadline().max(earlier.last().map_or(0, |last| last.deadline));
        earlier.push(Writes { start: operation.start.event, deadline });
    }

    let left = |operation: &'a Operation| operation.left().map(|value| register.canonical(value));
    let mut completed =
        Vec::from_iter(operations.iter().copied().filter(|operation| operation.left().is_some()));
    completed.sort_by_key(|operation| operation.deadline());
    let mut completed = completed.into_iter().peekable();
    // The completed operations that began last, with two different values: one differs from any value that is read.
    let mut newest: Vec<&'a Operation> = Vec::new();
    operations.iter().filter_map(move |&culprit| {
        while let Some(operation) = completed.next_if(|operation| operation.deadline() < culprit.start.event)
        {
            newest
                .insert(newest.partition_point(|other| other.start.event > operation.start.event), operation);
            newest.dedup_by_key(|operation| left(operation));
            newest.truncate(2);
        }
        let value = register.canonical(culprit.saw()?);
        let writes = writes.get(value).map_or(&[][..], Vec::as_slice);
        let Some(last) =
            writes.get(..writes.partition_point(|write| write.start < culprit.deadline()))?.last()
        else {
            return Some(Contradiction { culprit, others: Vec::new(), reason: Reason::Unwritten });
        };
        let newer =
            newest.iter().find(|other| left(other) != Some(value) && other.start.event > last.deadline)?;
        Some(Contradiction { culprit, others: vec![newer], reason: Reason::Stale })
    })
}
