//! What makes one counterexample better than another.

use serde_json::Value;

use super::setups::{changed_options, length};
use crate::sim::{ClientOptions, DiskOptions, Doer, LinkOptions, Unsynced, Workload};
use crate::subject::{Act, Kind};
use crate::trial::Trace;

/// The cost of one explicit intervention. A step costs 1.
pub(super) const INTERVENTION: u64 = 400;

/// The cost of one command in a run whose commands are to be explicit.
const COMMAND: u64 = 40;

/// Random faults cost most, because a reader cannot see them in the list of interventions.
pub(super) fn cost(trace: &Trace, kind: Kind, default_options: &Value, wants_commands: bool) -> u64 {
    let setup = &trace.setup;
    let acts = trace.acts.iter().map(|applied| {
        let detail = match applied.act {
            Act::Command { .. } if wants_commands => return COMMAND,
            Act::Crash { unsynced, unsent, .. } => {
                u64::from(unsynced != Unsynced::Lost) + u64::from(unsent > 0)
            }
            Act::Cut { .. } | Act::Duplicate { .. } | Act::Delay { .. } => 1,
            Act::Clock { .. } | Act::Network { .. } | Act::Link { .. } | Act::Disk { .. } => 4,
            _ => 0,
        };
        INTERVENTION + 8 * detail + if applied.by == Doer::Person { 0 } else { INTERVENTION / 4 }
    });
    // Most steps of a liveness violation are the wait for the deadline.
    let steps = match kind {
        Kind::Liveness(_) => trace.acts.last().map_or(0, |applied| applied.step),
        _ => trace.steps,
    };
    let features = [
        (trace.has_chaos(), 60 * INTERVENTION),
        (trace.has_lossy_network(), 20 * INTERVENTION),
        (setup.workload.is_some(), 60),
        (
            wants_commands && trace.has_workload(),
            2 * INTERVENTION + 2 * COMMAND * trace.commands.len() as u64,
        ),
        (setup.workload.is_some_and(|workload| workload != Workload::default()), 12),
        (setup.network != LinkOptions::default(), 40),
        (setup.disk != DiskOptions::default(), 20),
        (setup.client != ClientOptions::default(), 12),
    ];
    acts.sum::<u64>()
        + u64::from(steps)
        + features.iter().map(|(is_present, cost)| u64::from(*is_present) * cost).sum::<u64>()
        + 100 * u64::from(setup.nodes)
        + 50 * u64::from(setup.clients)
        + 20 * setup.script.len() as u64
        + changed_options(setup, default_options).iter().map(|(_, value)| 10 + 2 * length(value)).sum::<u64>()
}

/// What a story must explain on top of that: each changed option, and the recovery from a lost disk.
pub(super) fn story_cost(trace: &Trace, default_options: &Value) -> u64 {
    let lost_disks =
        trace.acts.iter().filter(|it| matches!(it.act, Act::LoseDisk { .. } | Act::CorruptTail { .. }));
    INTERVENTION / 2 * lost_disks.count() as u64
        + 60 * changed_options(&trace.setup, default_options).len() as u64
}
