//! A history after reading: operations and faults, whatever the file's format was.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::aggregate::{Add, Read};
use crate::options::Model;
use crate::transactions::{Consistency, Datatype, Transaction};
use crate::value::Value;

/// Where an event is in the history.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Moment {
    /// The position among all events, from 1. It alone decides what happened before what.
    pub event: u32,
    pub line: u32,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Action {
    /// With the value returned, if the read succeeded.
    Read(Value),
    Write(Value),
    Cas {
        from: Value,
        to: Value,
    },
    Append(Value),
    /// The label of an operation that is not on a register. [`Workload`] has its meaning.
    Other(Box<str>),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Outcome {
    Ok,
    /// It had no effect.
    Failed,
    /// A compare-and-set saw another value than it expected.
    Mismatch,
    /// It may take effect at any time after its invocation, or never.
    Unknown,
}

#[derive(Debug)]
pub(crate) struct Operation {
    pub process: Box<str>,
    /// The file's name for the action, such as `get`.
    pub function: &'static str,
    /// An index into [`History::keys`].
    pub key: usize,
    pub action: Action,
    pub outcome: Outcome,
    pub error: Option<Box<str>>,
    pub start: Moment,
    pub end: Option<Moment>,
    /// The time of the invocation, in nanoseconds.
    pub time: Option<i64>,
}

impl Operation {
    /// The event after which it cannot take effect.
    pub(crate) fn deadline(&self) -> u32 {
        self.end.filter(|_| self.outcome != Outcome::Unknown).map_or(u32::MAX, |end| end.event)
    }

    /// The value that the register certainly held when it took effect.
    pub(crate) fn saw(&self) -> Option<&Value> {
        match (&self.action, self.outcome) {
            (Action::Read(value) | Action::Cas { from: value, .. }, Outcome::Ok) => Some(value),
            _ => None,
        }
    }

    /// The value that it was meant to store, whatever its outcome.
    pub(crate) fn stores(&self) -> Option<&Value> {
        match &self.action {
            Action::Write(value) | Action::Cas { to: value, .. } => Some(value),
            Action::Read(_) | Action::Append(_) | Action::Other(_) => None,
        }
    }

    /// The value that the register certainly held just after it took effect.
    pub(crate) fn left(&self) -> Option<&Value> {
        self.stores().or(self.saw()).filter(|_| self.outcome == Outcome::Ok)
    }

    pub(crate) fn may_write(&self) -> bool {
        matches!(self.outcome, Outcome::Ok | Outcome::Unknown) && !matches!(self.action, Action::Read(_))
    }

    /// Such as `read → 3`, in the file's words.
    pub(crate) fn label(&self) -> String {
        let function = self.function;
        match &self.action {
            Action::Read(value) if self.outcome == Outcome::Ok => format!("{function} → {}", value.brief()),
            Action::Read(_) => function.to_owned(),
            Action::Write(_) if function == "delete" => function.to_owned(),
            Action::Write(value) | Action::Append(value) => format!("{function} {}", value.brief()),
            Action::Cas { from, to } => format!("{function} [{} {}]", from.brief(), to.brief()),
            Action::Other(label) => label.to_string(),
        }
    }
}

/// What the nemesis did, from its start to its repair.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Fault {
    pub name: String,
    pub detail: String,
    pub start: Moment,
    /// `None` if it was never repaired.
    pub end: Option<Moment>,
}

/// What the reader left out or assumed. The report says so beside the verdict.
#[derive(Debug, Default)]
pub(crate) struct Caveats {
    pub skipped_lines: u32,
    pub ignored_fields: BTreeSet<String>,
    /// The first line whose time is before that of an earlier line.
    pub time_reversal: Option<u32>,
    pub empty_is_nil: bool,
    /// The initial values, other than nil, that the reads of transactions imply for their keys.
    pub initial_values: BTreeMap<Value, Value>,
}

/// The operations on a set or a counter, in the order of their invocations.
#[derive(Debug)]
pub(crate) struct Aggregate<A, R> {
    pub adds: Vec<Add<A>>,
    pub reads: Vec<Read<R>>,
}

/// The input of the model's checker.
#[derive(Debug)]
pub(crate) enum Workload {
    /// The operations themselves.
    Registers,
    /// One transaction for each operation.
    Transactions {
        transactions: Vec<Transaction>,
        datatype: Datatype,
        models: Vec<Consistency>,
    },
    Set(Aggregate<Value, BTreeSet<Value>>),
    Counter(Aggregate<i64, i64>),
}

/// A history that was read completely.
#[derive(Debug)]
pub struct History {
    pub(crate) model: Model,
    pub(crate) workload: Workload,
    pub(crate) initial: Value,
    pub(crate) ignores_nil_reads: bool,
    /// Sorted. A single register has the key nil.
    pub(crate) keys: Vec<Value>,
    /// In the order of their invocations.
    pub(crate) operations: Vec<Operation>,
    pub(crate) faults: Vec<Fault>,
    pub(crate) caveats: Caveats,
}
