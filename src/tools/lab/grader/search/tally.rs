//! The evidence behind a pass. `runtime/checks.ts` adds up the tallies of a check's runs.

use std::collections::BTreeMap;

use lamplight_sim::Intervention;
use serde::Serialize;

use super::plan::Act;
use super::planner::Next;

#[derive(Default, Serialize)]
pub(in crate::grader) struct Tally {
    pub runs: u32,
    pub counts: Counts,
    /// For each type of request that was sent, whether one succeeded.
    pub served: BTreeMap<String, bool>,
    /// Only a run without faults has it.
    pub messages_per_operation: Option<f64>,
    /// It is set for the result of a seed.
    pub next: Option<Next>,
}

/// A fault counts only if it took effect.
#[derive(Default, Serialize)]
pub(in crate::grader) struct Counts {
    pub operations: u32,
    pub crashes: u32,
    pub partitions: u32,
    pub dropped: u32,
    pub duplicated: u32,
    pub delayed: u32,
    pub orders: u32,
    /// Runs that were checked only up to the limit that their backlog reached.
    pub cut_short: u32,
    /// Schedules whose strikes were all tried.
    pub schedules: u32,
    pub crash_points: u32,
    /// Strikes that delivered old messages.
    pub late_deliveries: u32,
}

impl Tally {
    pub(super) fn add(&mut self, run: Tally) {
        let sum = &mut self.counts;
        let counts = run.counts;
        self.runs += run.runs;
        sum.operations += counts.operations;
        sum.crashes += counts.crashes;
        sum.partitions += counts.partitions;
        sum.dropped += counts.dropped;
        sum.duplicated += counts.duplicated;
        sum.delayed += counts.delayed;
        sum.crash_points += counts.crash_points;
        sum.late_deliveries += counts.late_deliveries;
        for (kind, is_served) in run.served {
            *self.served.entry(kind).or_default() |= is_served;
        }
    }
}

impl Counts {
    pub(super) fn add(&mut self, act: &Act) {
        match act {
            Intervention::Crash { .. } => self.crashes += 1,
            Intervention::Partition { .. } | Intervention::Cut { .. } => self.partitions += 1,
            Intervention::Drop { .. } => self.dropped += 1,
            Intervention::Duplicate { .. } => self.duplicated += 1,
            Intervention::Hold { .. }
            | Intervention::Delay { .. }
            | Intervention::Link { options: Some(_), .. } => self.delayed += 1,
            _ => {}
        }
    }
}
