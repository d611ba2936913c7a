//! The figures by which Maelstrom's users compare programs.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::{Function, History, Outcome, Reply};

/// How the requests of one type ended.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Outcomes {
    pub ok: u32,
    pub failed: u32,
    pub unknown: u32,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Quantiles {
    pub min: u64,
    pub median: u64,
    pub p95: u64,
    pub p99: u64,
    pub max: u64,
}

#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Statistics {
    /// As in Maelstrom, a poll and its commit are one operation.
    pub operations: u32,
    pub by_function: BTreeMap<Function, Outcomes>,
    /// Sent between nodes and services, even if they were lost.
    pub server_messages: u32,
    /// Requests, and the responses that came in time.
    pub client_messages: u32,
    /// Of `server_messages` (`net/checker.clj`).
    pub messages_per_operation: f64,
    /// For the values of a set: how long after a value was known to exist a read could still miss it.
    pub stable_latencies_ms: Option<Quantiles>,
}

impl Statistics {
    pub(crate) fn of(history: &History, server_messages: u32) -> Statistics {
        let mut by_function = BTreeMap::<_, Outcomes>::new();
        let mut operations = 0;
        let mut client_messages = 0;
        for call in &history.calls {
            let function = call.request.function();
            let outcomes = by_function.entry(function).or_default();
            match call.reply.outcome() {
                Outcome::Ok => outcomes.ok += 1,
                Outcome::Failed => outcomes.failed += 1,
                Outcome::Unknown => outcomes.unknown += 1,
            }
            operations += u32::from(function != Function::CommitOffsets);
            client_messages += 1 + u32::from(call.has_response);
        }
        Statistics {
            operations,
            by_function,
            server_messages,
            client_messages,
            messages_per_operation: f64::from(server_messages) / f64::from(operations.max(1)),
            stable_latencies_ms: Quantiles::of(stable_latencies_ms(history)),
        }
    }
}

impl Quantiles {
    /// With the ranks of `jepsen.checker/frequency-distribution`.
    fn of(mut samples: Vec<u64>) -> Option<Quantiles> {
        samples.sort_unstable();
        let at = |percent: usize| samples.get(samples.len() * percent / 100).copied();
        Some(Quantiles { min: at(0)?, median: at(50)?, p95: at(95)?, p99: at(99)?, max: *samples.last()? })
    }
}

/// From a value's acknowledgement or first sighting to the start of the last read that lacks it (`jepsen.checker/set-full`).
fn stable_latencies_ms(history: &History) -> Vec<u64> {
    let mut known_us = BTreeMap::new();
    let mut reads: Vec<(u64, &BTreeSet<i64>)> = Vec::new();
    for call in &history.calls {
        let mut learn = |value: i64| {
            let since_us = known_us.entry(value).or_insert(u64::MAX);
            *since_us = call.ended_us.min(*since_us);
        };
        match (&call.reply, call.request.element()) {
            (Reply::Done, Some(value)) => learn(value),
            (Reply::Members(members), _) => {
                members.iter().copied().for_each(learn);
                reads.push((call.asked_us, members));
            }
            _ => {}
        }
    }
    let stable =
        known_us.iter().filter(|(value, _)| reads.last().is_some_and(|(_, last)| last.contains(value)));
    let latency = |(value, since_us): (&i64, &u64)| {
        let last_miss = reads.iter().rfind(|(_, members)| !members.contains(value));
        last_miss.map_or(0, |(asked_us, _)| asked_us.saturating_sub(*since_us) / 1_000)
    };
    stable.map(latency).collect()
}
