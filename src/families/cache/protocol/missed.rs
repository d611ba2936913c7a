//! Open-loop requests keep arriving at an application server that is down or paused, although it takes no step for them.

use lamplight_protocol::NodeId;
use lamplight_protocol::gauges::{Aggregate, Gauge};
use lamplight_protocol::sorted::SortedMap;

use super::statistics::{INTERVAL_US, Meter, RECENT_US};

const SECOND_US: u64 = 1_000_000;

#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Source {
    /// Its last known arrivals per second.
    rate: u64,
    is_down: bool,
    is_paused: bool,
}

/// Counts those requests at their mean rate.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Missed {
    pub requests: Meter,
    sources: SortedMap<NodeId, Source>,
    counted_us: u64,
}

impl Missed {
    pub(super) fn new() -> Missed {
        let requests = Meter { total: 0, rate: Gauge::new(Aggregate::Rate, INTERVAL_US) };
        Missed { requests, sources: SortedMap::new(), counted_us: 0 }
    }

    /// `rate` is `None` while the server is down.
    pub(super) fn observe_app(&mut self, node: NodeId, rate: Option<u64>) {
        let source = self.sources.entry(node).or_default();
        source.rate = rate.unwrap_or(source.rate);
        source.is_down = rate.is_none();
    }

    pub(super) fn observe_host(&mut self, node: NodeId, now_us: u64, is_paused: bool) {
        let rate: u64 = self.sources.values().filter(|it| it.is_down || it.is_paused).map(|it| it.rate).sum();
        // Only the recent ones are read, which bounds the work after a long silence.
        let from_us = self.counted_us.max(now_us.saturating_sub(2 * RECENT_US));
        for arrival in from_us * rate / SECOND_US..now_us * rate / SECOND_US {
            self.requests.mark(((arrival + 1) * SECOND_US).div_ceil(rate));
        }
        self.counted_us = now_us;
        if let Some(source) = self.sources.get_mut(&node) {
            source.is_paused = is_paused;
        }
    }
}
