//! What the page needs to draw a history. `page/types.ts` declares the same fields.

use serde::Serialize;

use crate::history::{Fault, History, Operation, Outcome};
use crate::options::Model;
use crate::value::Value;

/// The operations as one list for each field, which crosses from a worker much faster than an object for each operation.
#[derive(Debug, Serialize)]
pub struct Timeline<'a> {
    /// Empty for a single register.
    keys: Vec<String>,
    faults: &'a [Fault],
    key: Vec<usize>,
    process: Vec<&'a str>,
    label: Vec<String>,
    outcome: Vec<Outcome>,
    error: Vec<Option<&'a str>>,
    start: Vec<u32>,
    end: Vec<Option<u32>>,
    start_line: Vec<u32>,
    end_line: Vec<Option<u32>>,
    /// Since the first invocation.
    time_ms: Vec<Option<i64>>,
}

impl<'a> Timeline<'a> {
    /// All operations and faults of a history.
    pub fn of(history: &'a History) -> Self {
        let all = || history.operations.iter();
        let origin = all().find_map(|operation| operation.time);
        Timeline {
            keys: history.keys.iter().filter(|_| history.model == Model::Kv).map(Value::brief).collect(),
            faults: &history.faults,
            key: all().map(|operation| operation.key).collect(),
            process: all().map(|operation| &*operation.process).collect(),
            label: all().map(Operation::label).collect(),
            outcome: all().map(|operation| operation.outcome).collect(),
            error: all().map(|operation| operation.error.as_deref()).collect(),
            start: all().map(|operation| operation.start.event).collect(),
            end: all().map(|operation| Some(operation.end?.event)).collect(),
            start_line: all().map(|operation| operation.start.line).collect(),
            end_line: all().map(|operation| Some(operation.end?.line)).collect(),
            time_ms: all().map(|operation| Some(operation.time?.checked_sub(origin?)? / 1_000_000)).collect(),
        }
    }
}
