//! The transactional consistency models and what each forbids, as in Elle's `consistency_model.clj`.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::anomaly::{Order, Shape, WrongRead};

/// A consistency model, such as `snapshot-isolation`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(into = "String")]
pub struct Consistency {
    name: &'static str,
    level: Level,
    order: Order,
}

/// Models whose differences cannot be detected share a level.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Level {
    ReadUncommitted,
    ReadCommitted,
    Monotonic,
    CursorStability,
    ReadAtomic,
    UpdateAtomic,
    ConsistentView,
    ForwardConsistentView,
    UpdateSerializable,
    Snapshot,
    RepeatableRead,
    Serializable,
}

const fn model(name: &'static str, level: Level, order: Order) -> Consistency {
    Consistency { name, level, order }
}

const SNAPSHOT: Consistency = model("snapshot-isolation", Level::Snapshot, Order::None);
const SERIALIZABLE: Consistency = model("serializable", Level::Serializable, Order::None);
const STRICT: Consistency = model("strict-serializable", Level::Serializable, Order::Realtime);

/// Each with its other names.
const MODELS: [(Consistency, &[&str]); 25] = [
    (model("read-uncommitted", Level::ReadUncommitted, Order::None), &["PL-1"]),
    (model("read-committed", Level::ReadCommitted, Order::None), &["PL-2"]),
    (model("consistent-view", Level::ConsistentView, Order::None), &["PL-2+"]),
    (model("repeatable-read", Level::RepeatableRead, Order::None), &["PL-2.99"]),
    (SNAPSHOT, &["PL-SI"]),
    (SERIALIZABLE, &["PL-3", "conflict-serializable"]),
    (STRICT, &["PL-SS", "strong-serializable"]),
    (
        model("strong-session-read-uncommitted", Level::ReadUncommitted, Order::Process),
        &["strong-session-PL-1"],
    ),
    (model("strong-session-read-committed", Level::ReadCommitted, Order::Process), &["strong-session-PL-2"]),
    (model("strong-session-snapshot-isolation", Level::Snapshot, Order::Process), &[]),
    (model("strong-session-serializable", Level::Serializable, Order::Process), &[]),
    (model("strong-read-uncommitted", Level::ReadUncommitted, Order::Realtime), &["strong-PL-1"]),
    (model("strong-read-committed", Level::ReadCommitted, Order::Realtime), &["strong-PL-2"]),
    (model("strong-snapshot-isolation", Level::Snapshot, Order::Realtime), &[]),
    (model("monotonic-atomic-view", Level::Monotonic, Order::None), &[]),
    (model("monotonic-view", Level::Monotonic, Order::None), &["PL-2L"]),
    (model("monotonic-snapshot-read", Level::Monotonic, Order::None), &["PL-MSR"]),
    (model("cursor-stability", Level::CursorStability, Order::None), &["PL-CS"]),
    (model("read-atomic", Level::ReadAtomic, Order::None), &[]),
    (model("causal-cerone", Level::ReadAtomic, Order::None), &[]),
    (model("prefix", Level::ReadAtomic, Order::None), &[]),
    (model("update-atomic", Level::UpdateAtomic, Order::None), &[]),
    (model("parallel-snapshot-isolation", Level::UpdateAtomic, Order::None), &[]),
    (model("forward-consistent-view", Level::ForwardConsistentView, Order::None), &["PL-FCV"]),
    (model("update-serializable", Level::UpdateSerializable, Order::None), &["PL-3U"]),
];

impl Consistency {
    pub(crate) fn needs_real_time(self) -> bool {
        self.order == Order::Realtime
    }

    pub(crate) fn needs_sessions(self) -> bool {
        self.order == Order::Process
    }

    pub(super) fn forbids_cycle(self, shape: Shape, order: Order) -> bool {
        use Level::*;
        let widest = match self.level {
            ReadUncommitted => Shape::G0,
            ReadCommitted | Monotonic | CursorStability | ReadAtomic | UpdateAtomic => Shape::G1c,
            ConsistentView | ForwardConsistentView | UpdateSerializable => Shape::Single,
            // Cerone and Gotsman, "Analysing Snapshot Isolation", PODC 2016.
            Snapshot => Shape::Nonadjacent,
            RepeatableRead | Serializable => Shape::G2,
        };
        shape <= widest && order <= self.order
    }

    pub(super) fn forbids(self, read: WrongRead) -> bool {
        use {Level::*, WrongRead::*};
        match read {
            Garbage | Duplicate => true,
            Aborted | Intermediate | Future | Diverged | Reordered => self.level != ReadUncommitted,
            Internal => matches!(self.level, ReadAtomic | UpdateAtomic | Snapshot | Serializable),
            LostUpdate => !matches!(self.level, ReadUncommitted | ReadCommitted | Monotonic | ReadAtomic),
        }
    }

    /// If only some of its anomalies are detected, a stronger model whose anomalies all are.
    pub(super) fn proven_by(self) -> Option<Consistency> {
        use Level::*;
        match self.level {
            Monotonic | CursorStability | ReadAtomic | UpdateAtomic | ForwardConsistentView => Some(SNAPSHOT),
            UpdateSerializable => Some(SERIALIZABLE),
            ReadUncommitted | ReadCommitted | ConsistentView | Snapshot | RepeatableRead | Serializable => {
                None
            }
        }
    }
}

impl Default for Consistency {
    fn default() -> Self {
        STRICT
    }
}

impl fmt::Display for Consistency {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(self.name)
    }
}

impl From<Consistency> for String {
    fn from(model: Consistency) -> String {
        model.to_string()
    }
}

impl FromStr for Consistency {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let is_meant = |name: &&str| name.eq_ignore_ascii_case(text.trim().trim_start_matches(':'));
        let found =
            MODELS.iter().find(|(model, aliases)| is_meant(&model.name) || aliases.iter().any(is_meant));
        found.map(|(model, _)| *model).ok_or_else(|| {
            let names = MODELS.map(|(model, _)| model.name).join(", ");
            format!("expected a consistency model for transactions: {names}")
        })
    }
}

impl<'de> Deserialize<'de> for Consistency {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
    }
}
