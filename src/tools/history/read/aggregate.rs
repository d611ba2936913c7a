//! Reads calls as the adds and reads of a set or a counter.

use super::call::Call;
use super::event::Event;
use crate::aggregate::{Add, Freshness, Read};
use crate::error::{Problem, ReadError};
use crate::history::{Action, Aggregate, History, Workload};
use crate::value::Value;

/// Fills in the history's operations and workload. As in Jepsen's `set`, the last read is final unless reads are marked.
pub(super) fn set(history: &mut History, calls: &[Call]) -> Result<(), ReadError> {
    let members = |value: &Value| match value {
        Value::Nil => Some([].into()),
        Value::List(items) | Value::Set(items) => Some(items.iter().cloned().collect()),
        _ => None,
    };
    let mut set = interpret(history, calls, |value| Some(value.clone()), members)?;
    if let Some(last) = set.reads.last_mut().filter(|_| !has_marks(calls)) {
        last.freshness = Freshness::Final;
    }
    history.workload = Workload::Set(set);
    Ok(())
}

/// Likewise. As in Jepsen's `counter`, every read is current, unless reads are marked.
pub(super) fn counter(history: &mut History, calls: &[Call]) -> Result<(), ReadError> {
    let integer = |value: &Value| if let Value::Integer(number) = value { Some(*number) } else { None };
    let mut counter = interpret(history, calls, integer, integer)?;
    if !has_marks(calls) {
        counter.reads.iter_mut().for_each(|read| read.freshness = Freshness::Current);
    }
    history.workload = Workload::Counter(counter);
    Ok(())
}

/// A run that was cut short has only reads that are marked as not final.
fn has_marks(calls: &[Call]) -> bool {
    calls.iter().any(|call| call.is_final().is_some())
}

fn interpret<A, R>(
    history: &mut History,
    calls: &[Call],
    addend: fn(&Value) -> Option<A>,
    result: fn(&Value) -> Option<R>,
) -> Result<Aggregate<A, R>, ReadError> {
    let mut adds = Vec::new();
    let mut reads = Vec::new();
    for call in calls {
        let function = call.function(&["add", "broadcast", "read"], history.model)?;
        let start = call.invocation.at.event;
        let label = if !call.is("read") {
            adds.push(Add { value: parse(call.invocation, addend)?, start, status: call.status() });
            format!("{function} {}", call.invocation.required_value()?.brief())
        } else if call
            .invocation
            .value
            .as_ref()
            .and_then(Value::pair)
            .is_some_and(|pair| *pair.1 == Value::Nil)
        {
            return Err(Problem::IndependentKeys(history.model).at(call.invocation.at.line));
        } else if let Some(success) = call.success() {
            let freshness = if call.is_final() == Some(true) { Freshness::Final } else { Freshness::Stale };
            reads.push(Read { value: parse(success, result)?, start, end: success.at.event, freshness });
            format!("{function} → {}", success.required_value()?.brief())
        } else {
            function.to_owned()
        };
        history.operations.push(call.operation(function, Action::Other(label.into())));
    }
    Ok(Aggregate { adds, reads })
}

fn parse<T>(event: &Event, meaning: fn(&Value) -> Option<T>) -> Result<T, ReadError> {
    let value = event.required_value()?;
    meaning(value)
        .ok_or_else(|| Problem::InvalidField { field: "value", found: value.brief() }.at(event.at.line))
}
