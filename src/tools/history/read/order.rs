//! Verifies the order of events, and pairs each invocation with its completion.

use std::collections::BTreeMap;

use super::call::Call;
use super::event::{DETAIL_CHARS, Event, Kind};
use super::notation::Notation;
use crate::error::{Problem, ReadError};
use crate::value::shorten;

/// Older versions of Jepsen read the clock before appending to the history, so their times are slightly out of order.
const JEPSEN_SKEW_NS: u64 = 1_000_000_000;

/// Refuses a file whose order is not that of its events, such as one log per client joined end to end.
/// Returns the first line at which the time goes backward harmlessly.
pub(super) fn verify(events: &[Event], notation: Notation) -> Result<Option<u32>, ReadError> {
    let (mut last_index, mut latest, mut reversal) = (None, i64::MIN, None);
    for event in events {
        if event.index.is_some() && event.index < last_index {
            return Err(Problem::OutOfOrder("index").at(event.at.line));
        }
        let is_indexed = event.index > last_index;
        last_index = event.index.or(last_index);
        let Some(time) = event.time.filter(|_| event.kind != Kind::Info && !event.is_nemesis()) else {
            continue;
        };
        if time < latest {
            let may_be_skew = is_indexed || notation == Notation::Edn;
            if !may_be_skew || (time.abs_diff(latest) > JEPSEN_SKEW_NS && !is_indexed) {
                return Err(Problem::OutOfOrder("time").at(event.at.line));
            }
            reversal.get_or_insert(event.at.line);
        }
        latest = latest.max(time);
    }
    Ok(reversal)
}

/// The clients' calls, in the order of their invocations.
pub(super) fn pair(events: &[Event]) -> Result<Vec<Call<'_>>, ReadError> {
    let clients = || events.iter().filter(|event| !event.is_nemesis());
    if let Some(unnamed) = clients().find(|event| !event.has_process)
        && clients().any(|event| event.has_process || !event.is_transaction())
    {
        return Err(Problem::MissingField("process").at(unnamed.at.line));
    }
    // Elle also checks transactions of which only the completions are known.
    if clients().all(|event| event.kind != Kind::Invoke && event.is_transaction()) {
        return Ok(clients().map(|event| Call { invocation: event, completion: Some(event) }).collect());
    }
    let mut calls: Vec<Call> = Vec::new();
    let mut pending: BTreeMap<&str, usize> = BTreeMap::new();
    for event in clients() {
        let process = || shorten(&event.process, DETAIL_CHARS);
        let refuse = |problem: Problem| Err(problem.at(event.at.line));
        match (event.kind, pending.remove(&*event.process).and_then(|at| calls.get_mut(at))) {
            (Kind::Invoke, None) => {
                pending.insert(&event.process, calls.len());
                calls.push(Call { invocation: event, completion: None });
            }
            (Kind::Invoke, Some(call)) => {
                return refuse(Problem::StillPending { process: process(), line: call.invocation.at.line });
            }
            (_, None) => return refuse(Problem::NoInvocation { process: process() }),
            (_, Some(call)) if call.invocation.function != event.function => {
                return refuse(Problem::Differs { field: "f", line: call.invocation.at.line });
            }
            (_, Some(call)) => call.completion = Some(event),
        }
    }
    Ok(calls)
}
