//! The totals and time series that facts and charts show.

use lamplight_protocol::gauges::{Aggregate, Gauge};

use super::Reason;
use lamplight_protocol::latencies::Latencies;

pub(crate) const INTERVAL_US: u64 = 250_000;
/// How far back the recent percentages and percentiles look.
pub(crate) const RECENT_US: u64 = 1_000_000;

/// A count of events, with its rate over time.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Meter {
    pub total: u64,
    pub rate: Gauge,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Statistics {
    /// The true time of the last step of a node.
    pub now_us: u64,
    pub reads_begun: Meter,
    /// Reads that returned, and those of them that were hits or stale.
    pub reads: Meter,
    pub hits: Meter,
    pub stale_reads: Meter,
    pub read_latencies: Latencies,
    /// The 50th and 99th percentile of `read_latencies` over time, in ms.
    pub read_p50: Gauge,
    pub read_p99: Gauge,
    /// Requests of either kind.
    pub successes: Meter,
    pub failures: Meter,
    pub queue: Gauge,
    pub peak_queue: u64,
    /// Single-row reads that have arrived at the database, and those that it has served.
    pub database_reads: Meter,
    pub queries: u64,
    pub rejections: u64,
    pub last_rejection_us: Option<u64>,
    /// Entries and leases that have expired.
    pub expiries: u64,
    pub refused_sets: u64,
    pub evictions: u64,
}

impl Meter {
    pub(super) fn mark(&mut self, now_us: u64) {
        self.total += 1;
        self.rate.record(now_us, 1);
    }
}

impl Statistics {
    pub(super) fn new() -> Statistics {
        let meter = || Meter { total: 0, rate: Gauge::new(Aggregate::Rate, INTERVAL_US) };
        Statistics {
            now_us: 0,
            reads_begun: meter(),
            reads: meter(),
            hits: meter(),
            stale_reads: meter(),
            read_latencies: Latencies::default(),
            successes: meter(),
            failures: meter(),
            queue: Gauge::new(Aggregate::Level, INTERVAL_US),
            peak_queue: 0,
            read_p50: Gauge::new(Aggregate::Max, INTERVAL_US),
            read_p99: Gauge::new(Aggregate::Max, INTERVAL_US),
            database_reads: meter(),
            last_rejection_us: None,
            expiries: 0,
            queries: 0,
            rejections: 0,
            refused_sets: 0,
            evictions: 0,
        }
    }

    pub(super) fn advance(&mut self, now_us: u64) {
        let window_end_us = now_us - now_us % INTERVAL_US;
        if window_end_us > self.now_us {
            self.read_latencies.close_window(window_end_us.saturating_sub(RECENT_US));
            if let Some(recent) = self.read_latencies.recent {
                self.read_p50.record(window_end_us - 1, recent.p50_ms as i64);
                self.read_p99.record(window_end_us - 1, recent.p99_ms as i64);
            }
        }
        self.now_us = now_us;
    }

    /// Each reason that is counted here belongs to exactly one effect.
    pub(super) fn count(&mut self, why: Reason) {
        match why {
            Reason::BeginsRead(..) => self.reads_begun.mark(self.now_us),
            Reason::Returns(.., is_hit) => {
                self.successes.mark(self.now_us);
                self.reads.mark(self.now_us);
                if is_hit {
                    self.hits.mark(self.now_us);
                }
            }
            Reason::Acknowledges(..) => self.successes.mark(self.now_us),
            Reason::Fails(..) | Reason::Sheds => self.failures.mark(self.now_us),
            Reason::Reads(..) => self.queries += 1,
            Reason::Rejects => {
                self.rejections += 1;
                self.last_rejection_us = Some(self.now_us);
            }
            Reason::Expires(count) => self.expiries += u64::from(count),
            Reason::RefusesSet(..) => self.refused_sets += 1,
            Reason::Evicts(_) => self.evictions += 1,
            _ => {}
        }
    }

    pub(super) fn count_stale_read(&mut self) {
        self.stale_reads.mark(self.now_us);
    }

    pub(super) fn set_queue(&mut self, length: usize) {
        self.peak_queue = self.peak_queue.max(length as u64);
        self.queue.record(self.now_us, length as i64);
    }
}
