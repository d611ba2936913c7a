//! Percentiles of the latencies in a sliding window.

use crate::protocol::chunked::Chunked;

/// The latencies of recent requests. The window and the highest arrival rate bound their number.
#[derive(Clone, PartialEq, Debug)]
pub struct Latencies {
    /// When each request ended, and its latency, both in µs.
    samples: Chunked<(u64, u64)>,
    /// The percentiles of the window that was closed last, unless it was empty.
    pub recent: Option<Percentiles>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Percentiles {
    pub p50_ms: u64,
    pub p95_ms: u64,
    pub p99_ms: u64,
}

impl Default for Latencies {
    fn default() -> Latencies {
        Latencies { samples: Chunked::starting_at(0), recent: None }
    }
}

impl Latencies {
    pub fn record(&mut self, now_us: u64, latency_us: u64) {
        self.samples.push((now_us, latency_us));
    }

    /// Computes the percentiles of the requests that have ended since `start_us`, and forgets older ones.
    pub fn close_window(&mut self, start_us: u64) {
        let first = self.samples.partition_point(0, u64::MAX, |(ended_us, _)| *ended_us < start_us);
        let mut sorted_ms: Vec<u64> = self.samples.iter_from(first).map(|(_, us)| us / 1_000).collect();
        sorted_ms.sort_unstable();
        self.samples.forget_before(first);
        self.recent = Percentiles::of(&sorted_ms);
    }
}

impl Percentiles {
    /// Uses the nearest rank, so each percentile is a latency that occurred.
    fn of(sorted_ms: &[u64]) -> Option<Percentiles> {
        let at = |percent: usize| {
            sorted_ms.get((sorted_ms.len() * percent).div_ceil(100).checked_sub(1)?).copied()
        };
        Some(Percentiles { p50_ms: at(50)?, p95_ms: at(95)?, p99_ms: at(99)? })
    }
}
