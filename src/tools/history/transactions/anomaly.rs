//! The anomalies, with their evidence and Elle's names for them.

use serde::Serialize;

use crate::value::Value;

/// Which order of transactions counts, besides their reads and writes. Each includes the previous ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Order {
    None,
    Process,
    Realtime,
}

/// Which dependencies a cycle may have. Each includes the previous ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Shape {
    /// Only ww.
    G0,
    /// Also wr.
    G1c,
    /// Also one rw.
    Single,
    /// No two rw in a row.
    Nonadjacent,
    G2,
}

impl Shape {
    pub(super) fn of(cycle: &[Reason]) -> Shape {
        let is_rw = |reason: &Reason| matches!(reason, Reason::Rw { .. });
        let mut pairs = cycle.iter().zip(cycle.iter().cycle().skip(1));
        match cycle.iter().filter(|reason| is_rw(reason)).count() {
            0 if cycle.iter().any(|reason| matches!(reason, Reason::Wr { .. })) => Shape::G1c,
            0 => Shape::G0,
            1 => Shape::Single,
            _ if pairs.any(|(first, second)| is_rw(first) && is_rw(second)) => Shape::G2,
            _ => Shape::Nonadjacent,
        }
    }
}

/// How it is known that one version of a key precedes another.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Basis {
    /// The first is the initial state.
    Initial,
    /// A read of the list has them in this order.
    List,
    /// A read of the list has the first and lacks the second.
    Absent,
    /// The second's writer read the first.
    Read,
    /// One process wrote them in this order.
    Process,
    /// The first was written or read before the second's writer began.
    Realtime,
    /// One process wrote or read them in this order.
    SeenByProcess,
    /// The first was written or read before a reader or the writer of the second began.
    SeenInRealtime,
}

/// Why one transaction precedes another. A version of a list is named by its last element.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
#[allow(missing_docs, reason = "the variants describe their fields")]
pub enum Reason<V = Value> {
    /// The first wrote `value`, and the second wrote the later version `next`.
    Ww { key: V, value: V, next: V, basis: Basis },
    /// The second read the first's `value`.
    Wr { key: V, value: V },
    /// The first read `value`, and the second wrote the later version `next`.
    Rw { key: V, value: V, next: V, basis: Basis },
    /// One process ran them in this order.
    Process,
    /// The first completed before the second began.
    Realtime,
}

impl<V> Reason<V> {
    pub(super) fn order(&self) -> Order {
        match self {
            Reason::Process | Reason::Rw { basis: Basis::Process | Basis::SeenByProcess, .. } => {
                Order::Process
            }
            Reason::Realtime | Reason::Rw { basis: Basis::Realtime | Basis::SeenInRealtime, .. } => {
                Order::Realtime
            }
            _ => Order::None,
        }
    }
}

/// An anomaly that needs no cycle. T1 is the reader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum WrongRead {
    /// No transaction wrote the value.
    Garbage,
    /// The list has the value twice.
    Duplicate,
    /// T2 wrote the value, and failed.
    Aborted,
    /// T2 wrote the value, and then wrote the key again.
    Intermediate,
    /// T1 itself writes the value later.
    Future,
    /// The value contradicts T1's earlier reads and writes.
    Internal,
    /// Neither T1's list nor T2's is a prefix of the other.
    Diverged,
    /// T2 appended the value after another one, which does not precede it in the list.
    Reordered,
    /// T2 read the same version, and both wrote the key.
    LostUpdate,
}

/// What proves an anomaly.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "the variants describe their fields")]
pub enum Evidence {
    /// A read of `key` returned `value`, or a list that has it.
    Read { kind: WrongRead, key: Value, value: Value },
    /// Why each transaction precedes the next, and the last precedes the first. Unless the budget ran out, this is the
    /// smallest cycle of its type among the inferred dependencies.
    Cycle { reasons: Vec<Reason>, is_smallest: bool },
}

/// A violation of a consistency model.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Anomaly {
    /// Distinct indices into the history. The texts call them T1, T2 and so on.
    pub transactions: Vec<usize>,
    /// What they did.
    pub evidence: Evidence,
}

impl Anomaly {
    pub(super) fn cycle_type(&self) -> Option<(Shape, Order)> {
        let Evidence::Cycle { reasons, .. } = &self.evidence else { return None };
        Some((Shape::of(reasons), reasons.iter().map(Reason::order).max()?))
    }

    /// Such as `G1a` or `G-single-realtime`.
    pub fn name(&self) -> String {
        let reasons = match &self.evidence {
            Evidence::Read { kind, .. } => return kind.name().to_owned(),
            Evidence::Cycle { reasons, .. } => reasons,
        };
        let shape = match Shape::of(reasons) {
            Shape::G0 => "G0",
            Shape::G1c => "G1c",
            Shape::Single => "G-single",
            Shape::Nonadjacent => "G-nonadjacent",
            Shape::G2 => "G2",
        };
        match reasons.iter().map(Reason::order).max() {
            Some(Order::Realtime) => format!("{shape}-realtime"),
            Some(Order::Process) => format!("{shape}-process"),
            _ => shape.to_owned(),
        }
    }
}

impl WrongRead {
    fn name(self) -> &'static str {
        match self {
            WrongRead::Garbage => "garbage-read",
            WrongRead::Duplicate => "duplicate-elements",
            WrongRead::Aborted => "G1a",
            WrongRead::Intermediate => "G1b",
            WrongRead::Future => "future-read",
            WrongRead::Internal => "internal",
            WrongRead::Diverged => "incompatible-order",
            WrongRead::Reordered => "reordered-appends",
            WrongRead::LostUpdate => "lost-update",
        }
    }
}
