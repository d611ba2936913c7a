//! The invariants, checked after every step.

use std::collections::VecDeque;

use lamplight_protocol::{EffectBody, Fault, Monitor, NodeId, Observation};
use serde::Serialize;

use super::alerts::{Alerts, Name};
use super::history::History;
use super::ledger::Ledger;
use super::metrics::{BUCKETS, COUNT, Labels, SERVED};
use super::prometheus::Prometheus;
use super::search::BATCH_MAX;
use super::tsdb::Tsdb;
use super::{AlertRule, INDEX, Message, Monitoring, Options, PAGER, PROMETHEUS, Reason};

/// Sample Durability is still checked after this many corruptions in a row, less one.
const EVALUATIONS_MAX: usize = 8;

/// A broken invariant.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[non_exhaustive]
#[allow(missing_docs, reason = "each variant's comment says what its fields are")]
pub enum Violation {
    /// The rate of this target's request counter is negative.
    NegativeRate { target: NodeId },
    /// The scrape of this target failed, but an instant query still returns its series.
    Staleness { target: NodeId },
    /// This target's histogram has a bucket below the previous one, or its last differs from its count.
    CumulativeBuckets { target: NodeId },
    /// Prometheus used the samples with this timestamp, and restarted without them.
    SampleDurability { at_ms: u64 },
    /// An alert started firing although its expression had held for less than `for`, or is not firing although it had.
    AlertTiming { name: Name, held_ms: u64, for_ms: u64 },
    /// A shipper discarded lines that were not durable in the index.
    AtLeastOnce { server: NodeId, lines: u64 },
    /// The index restarted with fewer documents than it had acknowledged.
    IndexDurability { acknowledged: u64, recovered: u64 },
    /// The index has stored a line that it still retains, although it uses IDs. It has this many duplicates in all.
    Idempotence { copies: u64 },
    /// A firing alert resolved before its expression had stopped holding for `keep_firing_for`, or did not resolve then.
    AlertResolution { name: Name, has_resolved: bool, keep_firing_for_ms: u64 },
    /// The last alert of this rule resolved, but Prometheus did not tell the pager.
    ResolutionNotSent { name: Name },
}

/// Checks the invariants, and records what really happened.
#[derive(Clone, PartialEq, Debug)]
pub struct Observer {
    pub(crate) history: History,
    pub(crate) ledger: Ledger,
    /// The newest timestamps that Prometheus has evaluated its rules at, oldest first.
    evaluated_ms: VecDeque<u64>,
    /// The results of the last evaluation, each with the time since which every evaluation has returned it.
    held: Vec<((Name, Labels), u64)>,
    /// The firing alerts, each with the time since which no evaluation has returned it.
    firing: Vec<((Name, Labels), Option<u64>)>,
}

impl Observer {
    fn observe_prometheus(
        &mut self,
        prometheus: &Prometheus,
        step: &Observation<'_, Monitoring>,
    ) -> Option<Violation> {
        let mut violation = None;
        for effect in step.effects {
            match effect.why {
                Reason::PrometheusStarts { .. } => (self.held, self.firing) = Default::default(),
                Reason::Evaluates { at_ms } => {
                    if self.evaluated_ms.len() == EVALUATIONS_MAX {
                        self.evaluated_ms.pop_front();
                    }
                    self.evaluated_ms.push_back(at_ms);
                    let timing = self.check_alerts(&prometheus.alerts, at_ms, step);
                    violation = check_samples(&prometheus.tsdb, step.options).or(timing);
                }
                _ => {}
            }
        }
        let newest_ms = prometheus.tsdb.last().map(|round| round.at_ms);
        let lost_ms = self.evaluated_ms.back().copied().filter(|at_ms| newest_ms < Some(*at_ms));
        if lost_ms.is_some() {
            self.evaluated_ms.clear();
        }
        lost_ms.map(|at_ms| Violation::SampleDurability { at_ms }).or(violation)
    }

    fn check_alerts(
        &mut self,
        alerts: &Alerts,
        at_ms: u64,
        step: &Observation<'_, Monitoring>,
    ) -> Option<Violation> {
        let rules: Vec<_> = step.options.alerts.iter().map(|rule| (Name::new(&rule.alert), rule)).collect();
        let rule = |name| -> Option<&AlertRule> { find(&rules, name) };
        self.held = alerts.results.iter().map(|&key| (key, find(&self.held, key).unwrap_or(at_ms))).collect();
        let was_firing = std::mem::take(&mut self.firing);
        let absent_since = |key| {
            let is_absent = find(&self.held, key).is_none();
            is_absent.then(|| find(&was_firing, key).flatten().unwrap_or(at_ms))
        };
        let firing =
            alerts.active.iter().filter(|alert| alert.is_firing).map(|alert| (alert.name, alert.labels));
        self.firing = firing.map(|key| (key, absent_since(key))).collect();
        let is_firing = |key| find(&self.firing, key).is_some();

        let mut keys = alerts.results.iter().chain(self.firing.iter().map(|(key, _)| key));
        let timing = keys.find_map(|&key| {
            let name = key.0;
            let for_ms = rule(name)?.for_us / 1_000;
            let held_ms = find(&self.held, key).map(|since_ms| at_ms.saturating_sub(since_ms));
            let is_due = held_ms >= Some(for_ms);
            let is_wrong =
                if is_due { !is_firing(key) } else { is_firing(key) && find(&was_firing, key).is_none() };
            is_wrong.then_some(Violation::AlertTiming { name, held_ms: held_ms.unwrap_or(0), for_ms })
        });
        let resolution = was_firing.iter().find_map(|&(key, _)| {
            let (name, has_resolved) = (key.0, !is_firing(key));
            let keep_firing_for_ms = rule(name)?.keep_firing_for_us / 1_000;
            let is_due = absent_since(key)
                .is_some_and(|since_ms| at_ms.saturating_sub(since_ms) >= keep_firing_for_ms);
            if has_resolved != is_due {
                return Some(Violation::AlertResolution { name, has_resolved, keep_firing_for_ms });
            }
            let is_last = has_resolved && self.firing.iter().all(|((other, _), _)| *other != name);
            (is_last && !sends_resolution(step, name)).then_some(Violation::ResolutionNotSent { name })
        });
        timing.or(resolution)
    }
}

fn find<K: PartialEq, V: Copy>(pairs: &[(K, V)], key: K) -> Option<V> {
    pairs.iter().find(|(other, _)| *other == key).map(|(_, value)| *value)
}

/// Whether the step sends the pager a notification without this rule.
fn sends_resolution(step: &Observation<'_, Monitoring>, name: Name) -> bool {
    step.effects.iter().any(|effect| {
        matches!(&effect.body, EffectBody::Send { to: PAGER, message: Message::Alerts(_, firing) } if !firing.contains(&name))
    })
}

fn check_samples(tsdb: &Tsdb, options: &Options) -> Option<Violation> {
    let (round, range_ms) = (tsdb.last()?, 3 * options.scrape_interval_us / 1_000);
    let (lookback, window) = (tsdb.lookback(round.at_ms), tsdb.window(round.at_ms, range_ms));
    round.targets().into_iter().find_map(|target| {
        let Some(metrics) = round.metrics(target) else {
            return tsdb.instant(target, SERVED, &lookback).map(|_| Violation::Staleness { target });
        };
        let is_cumulative = BUCKETS.map(|column| metrics.get(column)).is_sorted();
        if !is_cumulative || metrics.get(BUCKETS.end - 1) != metrics.get(COUNT) {
            return Some(Violation::CumulativeBuckets { target });
        }
        let increase = tsdb.increase((target, SERVED), &window, 1.0)?;
        (increase < 0.0).then_some(Violation::NegativeRate { target })
    })
}

impl Monitor<Monitoring> for Observer {
    type Violation = Violation;

    fn new(_: u16, options: &Options) -> Self {
        let (history, ledger) = (History::new(options), Ledger::new());
        Observer { history, ledger, evaluated_ms: VecDeque::new(), held: Vec::new(), firing: Vec::new() }
    }

    fn observe_host(&mut self, _: NodeId, now_us: u64, is_paused: bool) {
        self.history.is_paused = is_paused;
        self.history.now_us = now_us;
    }

    fn observe_fault(&mut self, _: u64, fault: Fault) {
        match fault {
            Fault::DiskLost(PROMETHEUS) => self.evaluated_ms.clear(),
            Fault::DiskLost(INDEX) => self.ledger.excuse_documents(u64::MAX),
            // Corruption damages only the last durable record: one round, or one batch.
            Fault::DiskCorrupted(PROMETHEUS) => _ = self.evaluated_ms.pop_back(),
            Fault::DiskCorrupted(INDEX) => self.ledger.excuse_documents(BATCH_MAX as u64),
            _ => {}
        }
    }

    fn observe(&mut self, step: &Observation<'_, Monitoring>) -> Option<Violation> {
        self.history.observe(step);
        match step.subject()?.prometheus() {
            Some(prometheus) => self.observe_prometheus(prometheus, step),
            None => self.ledger.observe(step, self.history.now_us),
        }
    }
}
