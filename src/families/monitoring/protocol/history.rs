//! What really happened and what Prometheus saw of it, for the charts and the cluster's facts.

use std::collections::VecDeque;
use std::sync::Arc;

use lamplight_protocol::chunked::Chunked;
use lamplight_protocol::gauges::{Aggregate, Gauge, SAMPLES_MAX};
use lamplight_protocol::{EffectBody, Observation};

use super::alerts::{Compiled, Name, State};
use super::episodes::{Condition, Episodes};
use super::options::PROMETHEUS;
use super::promql::{Expr, Operator};
use super::search::SLOW_US;
use super::{Monitoring, Options, Reason};

const SECOND_US: u64 = 1_000_000;
const COHORTS_MAX: usize = 16;
/// The number of pages whose times are kept.
const PAGES_MAX: usize = 32;

/// The requests that one incarnation of the source sent in one second.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Cohort {
    second: u64,
    first_request: u64,
    sent: u64,
    succeeded: u64,
}

/// One evaluation by Prometheus, or the start of a time without any.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(crate) struct Seen {
    pub(crate) at_us: u64,
    /// The values of the traffic and latency queries, in millionths.
    pub(crate) values: [Option<i64>; 2],
    /// The value of the [`Measure`], in millionths.
    pub(crate) measured: Option<i64>,
    pub(crate) state: State,
    /// How many scrapes failed, or `None` without an evaluation.
    pub(crate) failed: Option<u8>,
}

/// What an alerting rule compares with its threshold.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Measure {
    pub(crate) name: Name,
    expr: Expr,
    /// In millionths.
    pub(crate) threshold: i64,
}

impl Measure {
    /// Only upper limits count, because the value that is kept is the largest element.
    fn of(rule: &Compiled) -> Option<Measure> {
        let is_limit = matches!(rule.expr, Expr::Binary(Operator::Greater | Operator::AtLeast, ..));
        let (expr, threshold) = rule.expr.threshold().filter(|_| is_limit)?;
        Some(Measure {
            name: rule.name,
            expr: expr.clone(),
            threshold: super::Value::of(threshold).millionths()?,
        })
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct History {
    pub(crate) now_us: u64,
    /// Whether the node of the current step is paused.
    pub(super) is_paused: bool,
    /// Newest first.
    cohorts: VecDeque<Cohort>,
    pub(crate) succeeded: Gauge,
    /// Responses of any status, counted at the servers, in tenths.
    pub(crate) responses: Gauge,
    /// Those with status 503, in tenths.
    pub(crate) rejections: Gauge,
    pub(crate) mean_latency_us: Gauge,
    pub(crate) max_latency_us: Gauge,
    pub(crate) seen: Chunked<Seen>,
    /// The traffic and latency queries.
    pub(crate) queries: Arc<[Option<Expr>; 2]>,
    /// The threshold of the first alerting rule that compares each query with a number, in millionths.
    pub(crate) thresholds: [Option<i64>; 2],
    /// That of the first rule with an upper limit, if neither query has a threshold.
    pub(crate) measure: Option<Arc<Measure>>,
    pub(crate) episodes: Episodes,
    /// When the latest pages happened, oldest first.
    pub(crate) paged_us: VecDeque<u64>,
    pub(crate) slow_requests: u64,
    pub(crate) counter_resets: u64,
    pub(crate) pages: u64,
}

impl History {
    pub(super) fn new(options: &Options) -> History {
        let queries = [&options.traffic_query, &options.latency_query].map(|text| Expr::parse(text).ok());
        let rules = super::alerts::Alerts::new(options).rules;
        let thresholds = queries.each_ref().map(|query| {
            let mut limits = rules.iter().filter_map(|rule| rule.expr.threshold());
            super::Value::of(limits.find(|(measured, _)| query.as_ref() == Some(measured))?.1).millionths()
        });
        History {
            now_us: 0,
            is_paused: false,
            cohorts: VecDeque::new(),
            succeeded: Gauge::new(Aggregate::Rate, SECOND_US),
            responses: Gauge::new(Aggregate::Rate, SECOND_US),
            rejections: Gauge::new(Aggregate::Rate, SECOND_US),
            mean_latency_us: Gauge::new(Aggregate::Mean, SECOND_US),
            max_latency_us: Gauge::new(Aggregate::Max, SECOND_US),
            seen: Chunked::starting_at(0),
            queries: Arc::new(queries),
            thresholds,
            measure: rules.iter().find_map(Measure::of).filter(|_| thresholds == [None; 2]).map(Arc::new),
            episodes: Episodes::default(),
            paged_us: VecDeque::new(),
            slow_requests: 0,
            counter_resets: 0,
            pages: 0,
        }
    }

    pub(super) fn observe(&mut self, step: &Observation<'_, Monitoring>) {
        let now_us = self.now_us;
        self.episodes.record(step.node, Condition::of(step.subject(), self.is_paused), now_us);
        for effect in
            step.effects.iter().filter(|it| matches!(it.body, EffectBody::Send { .. } | EffectBody::Note))
        {
            match effect.why {
                Reason::Sends { request, .. } => self.on_request(request),
                Reason::Completes { request, status: 200 } => {
                    self.succeeded.record(now_us, 1);
                    if let Some(cohort) = self.cohorts.iter_mut().find(|it| it.first_request <= request) {
                        cohort.succeeded += 1;
                    }
                }
                Reason::Rejects { .. } => {
                    self.responses.record(now_us, 10);
                    self.rejections.record(now_us, 10);
                }
                Reason::Responds { latency_us, .. } => {
                    self.responses.record(now_us, 10);
                    self.mean_latency_us.record(now_us, latency_us as i64);
                    self.max_latency_us.record(now_us, latency_us as i64);
                    self.slow_requests += u64::from(latency_us > SLOW_US);
                }
                Reason::CounterReset { .. } => self.counter_resets += 1,
                Reason::Pages { .. } | Reason::WatchdogPages => {
                    self.pages += 1;
                    self.paged_us.push_back(now_us);
                    self.paged_us.drain(..self.paged_us.len().saturating_sub(PAGES_MAX));
                }
                Reason::Evaluates { at_ms } => self.on_evaluation(at_ms, step),
                _ => {}
            }
        }
        // A crashed or paused Prometheus leaves a gap.
        let has_crashed = step.node == PROMETHEUS && step.subject().is_none();
        let is_over = |last: &Seen| {
            let is_gap = *last == Seen { at_us: last.at_us, ..Seen::default() };
            !is_gap && (has_crashed || now_us > last.at_us + 2 * step.options.scrape_interval_us)
        };
        if self.seen.last().is_some_and(is_over) {
            self.push(Seen { at_us: now_us, ..Seen::default() });
        }
    }

    fn on_request(&mut self, request: u64) {
        let second = self.now_us / SECOND_US;
        match self.cohorts.front_mut() {
            Some(cohort) if cohort.second == second && request > 1 => cohort.sent += 1,
            _ => self.cohorts.push_front(Cohort { second, first_request: request, sent: 1, succeeded: 0 }),
        }
        self.cohorts.truncate(COHORTS_MAX);
    }

    /// The successful share of the requests sent in the three whole seconds before the last. Younger requests may still
    /// be in flight in a healthy cluster.
    #[cfg(feature = "scene")]
    pub(crate) fn success_percent(&self) -> u64 {
        let (mut sent, mut succeeded) = (0, 0);
        for cohort in &self.cohorts {
            if (2..5).contains(&(self.now_us / SECOND_US).saturating_sub(cohort.second)) {
                sent += cohort.sent;
                succeeded += cohort.succeeded;
            }
        }
        (100 * succeeded).checked_div(sent).unwrap_or(100)
    }

    fn on_evaluation(&mut self, at_ms: u64, step: &Observation<'_, Monitoring>) {
        let Some(prometheus) = step.subject().and_then(Monitoring::prometheus) else { return };
        let largest = |expr: &Expr| {
            expr.evaluate(&prometheus.tsdb, at_ms).iter().filter_map(|(_, value)| value.millionths()).max()
        };
        self.push(Seen {
            at_us: self.now_us,
            values: self.queries.each_ref().map(|query| largest(query.as_ref()?)),
            measured: self.measure.as_ref().and_then(|measure| largest(&measure.expr)),
            state: prometheus.alerts.worst(),
            failed: prometheus.tsdb.last().map(|round| round.down().len() as u8),
        });
    }

    fn push(&mut self, seen: Seen) {
        self.seen.push(seen);
        self.seen.forget_before(self.seen.end().saturating_sub(SAMPLES_MAX));
    }
}
