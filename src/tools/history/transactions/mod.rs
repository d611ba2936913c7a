//! Finds isolation anomalies in a history of transactions, by the method of Elle (Kingsbury and Alvaro, VLDB 2020).
//!
//! Each value is written to a key only once, so a read identifies its writer. `lists` and `registers` infer the
//! dependencies that hold in every execution with these results, and `cycles` searches them for the cycles that Adya's
//! thesis (MIT, 1999) forbids.

mod anomaly;
mod consistency;
mod cycles;
mod graph;
mod inference;
mod lists;
mod registers;
mod text;

use std::sync::Arc;

pub use self::anomaly::{Anomaly, Basis, Evidence, Reason, WrongRead};
pub use self::consistency::Consistency;
use self::inference::Inference;
pub use self::text::label;
pub(crate) use self::text::label_of;
use crate::status::Status;
use crate::value::Value;

/// What each key holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Datatype {
    /// A write appends an element.
    List,
    /// A write replaces the value.
    Register,
}

/// One step of a transaction.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the variants describe their fields")]
pub enum MicroOp {
    /// `value` is nil for a key that has not been written.
    Read { key: Value, value: Value },
    /// `value` is not nil, and is unique for its key.
    Write { key: Value, value: Value },
}

/// A transaction as its client saw it.
#[derive(Clone, Debug)]
pub struct Transaction {
    /// The client.
    pub process: usize,
    /// The event of its invocation.
    pub start: u32,
    /// Its reads count only if this is `Ok`.
    pub status: Status,
    /// In the order of their execution.
    pub ops: Arc<[MicroOp]>,
}

/// The result of [`check`].
#[derive(Debug, PartialEq)]
pub enum Verdict {
    /// The history shows no anomaly that the models forbid.
    Valid,
    /// One wrong read of each type, and then cycles from the smallest.
    Invalid(Vec<Anomaly>),
    /// No anomaly was found, but that is not evidence.
    Undecided(Doubt),
}

/// Why a history is undecided.
#[derive(Debug, PartialEq)]
#[allow(missing_docs, reason = "the variants describe their fields")]
pub enum Doubt {
    /// The search for a forbidden cycle used up its budget.
    Budget,
    /// No transaction read another's write.
    NoEvidence,
    /// A read of this value would not identify its writer.
    RepeatedWrite { key: Value, value: Value },
    /// This model forbids more than can be detected, and the stronger model that implies it does not hold.
    Partial(Consistency),
}

/// Checks a history, which is sorted by `start`, against all of `models`, or the default if there are none.
/// The search for each type of cycle may follow `budget` edges.
pub fn check(history: &[Transaction], datatype: Datatype, models: &[Consistency], budget: u32) -> Verdict {
    let default = [Consistency::default()];
    let models = if models.is_empty() { &default } else { models };
    let inference = match Inference::of(history, datatype, models) {
        Ok(inference) => inference,
        Err(doubt) => return Verdict::Undecided(doubt),
    };
    let cycles = cycles::search(&inference.graph, models, budget);
    let anomalies = Vec::from_iter(inference.wrong_reads.into_values().chain(cycles.found));
    if !anomalies.is_empty() {
        return Verdict::Invalid(anomalies);
    }
    if cycles.is_exhausted {
        return Verdict::Undecided(Doubt::Budget);
    }
    if !inference.has_evidence {
        return Verdict::Undecided(Doubt::NoEvidence);
    }
    let fails = |stronger| check(history, datatype, &[stronger], budget) != Verdict::Valid;
    let unproven = models.iter().find(|model| model.proven_by().is_some_and(fails));
    unproven.map_or(Verdict::Valid, |model| Verdict::Undecided(Doubt::Partial(*model)))
}

#[cfg(test)]
mod oracle;
#[cfg(test)]
mod tests;
