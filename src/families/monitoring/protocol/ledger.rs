//! Follows each log line from its server to the index, and checks the invariants of log shipping.

use std::collections::VecDeque;

use lamplight_protocol::gauges::{Aggregate, Gauge};
use lamplight_protocol::{EffectBody, NodeId, Observation};

use super::documents::Documents;
use super::index::Index;
use super::server::Server;
use super::{Monitoring, Reason, Role, Violation};

/// A lost line that still arrives, in a delayed batch, is recognized if it is among the last so many.
const MISSING_MAX: usize = 1_024;
pub(crate) const INTERVAL_US: u64 = 500_000;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Ledger {
    /// The buffered lines that are not durable in the index: server, ID and when each was written. Oldest first.
    pub(crate) in_transit: Vec<(NodeId, u64, u64)>,
    missing: VecDeque<u64>,
    pub(crate) written: u64,
    /// Lines that a full buffer dropped, or that a restarted server no longer has.
    pub(crate) lost: u64,
    /// Further copies of a line, including those past retention.
    pub(crate) duplicates: u64,
    documents: Documents,
    pub(crate) written_gauge: Gauge,
    pub(crate) indexed_gauge: Gauge,
    /// Numbers of documents in the index.
    durable: u64,
    acknowledged: u64,
}

impl Ledger {
    pub(super) fn new() -> Ledger {
        Ledger {
            in_transit: Vec::new(),
            missing: VecDeque::new(),
            written: 0,
            lost: 0,
            duplicates: 0,
            documents: Documents::new(),
            written_gauge: Gauge::new(Aggregate::Level, INTERVAL_US),
            indexed_gauge: Gauge::new(Aggregate::Level, INTERVAL_US),
            durable: 0,
            acknowledged: 0,
        }
    }

    /// An injected fault has destroyed at most this many of the index's newest durable documents.
    pub(super) fn excuse_documents(&mut self, count: u64) {
        self.acknowledged = self.acknowledged.saturating_sub(count);
    }

    pub(super) fn observe(&mut self, step: &Observation<'_, Monitoring>, now_us: u64) -> Option<Violation> {
        match &step.subject()?.role {
            Role::Server(server) => self.observe_server(server, step, now_us),
            Role::Index(index) => self.observe_index(index, step, now_us),
            _ => None,
        }
    }

    fn observe_server(
        &mut self,
        server: &Server,
        step: &Observation<'_, Monitoring>,
        now_us: u64,
    ) -> Option<Violation> {
        let mut has_released = false;
        for effect in step.effects.iter().filter(|effect| !matches!(effect.body, EffectBody::Sync { .. })) {
            match effect.why {
                Reason::Logs { id } => self.in_transit.push((step.node, id, now_us)),
                Reason::DropsLine => self.lost += 1,
                Reason::Releases { .. } => has_released = true,
                _ => {}
            }
            if matches!(effect.why, Reason::Logs { .. } | Reason::DropsLine) {
                self.written += 1;
                self.written_gauge.record(now_us, self.written as i64);
            }
        }
        let has_started = step.effects.iter().any(|effect| matches!(effect.why, Reason::ServerStarts { .. }));
        if !has_started && !has_released {
            return None;
        }
        let before = self.lost;
        self.in_transit.retain(|&(host, id, _)| {
            let is_gone = host == step.node && !server.shipper.buffer.iter().any(|line| line.id == id);
            if is_gone {
                self.lost += 1;
                self.missing.push_back(id);
            }
            !is_gone
        });
        self.missing.drain(..self.missing.len().saturating_sub(MISSING_MAX));
        let lines = self.lost - before;
        (has_released && lines > 0).then_some(Violation::AtLeastOnce { server: step.node, lines })
    }

    fn observe_index(
        &mut self,
        index: &Index,
        step: &Observation<'_, Monitoring>,
        now_us: u64,
    ) -> Option<Violation> {
        for effect in step.effects {
            if let Reason::Acknowledges { documents, .. } = effect.why {
                self.acknowledged = self.acknowledged.max(documents);
            }
        }
        let repeats_retained = self.follow_documents(index);
        let durable = index.durable.unwrap_or(0);
        let fresh = index.segments.iter().rev().take_while(|segment| segment.end() > self.durable);
        for line in fresh.filter(|segment| segment.end() <= durable).flat_map(|segment| &segment.lines) {
            self.in_transit.retain(|(_, id, _)| *id != line.id);
            if let Some(at) = self.missing.iter().position(|id| *id == line.id) {
                self.missing.remove(at);
                self.lost -= 1;
            }
        }
        self.durable = durable;
        let (recovered, acknowledged) = (index.documents(), self.acknowledged);
        self.indexed_gauge.record(now_us, recovered as i64);
        if recovered < acknowledged {
            self.acknowledged = recovered;
            return Some(Violation::IndexDurability { acknowledged, recovered });
        }
        (step.options.log_ids && repeats_retained)
            .then_some(Violation::Idempotence { copies: self.duplicates })
    }

    /// Counts the duplicates among the index's new documents, and returns whether it should have recognized one.
    fn follow_documents(&mut self, index: &Index) -> bool {
        self.documents.truncate(index.documents());
        let known = index.segments.partition_point(|segment| segment.first < self.documents.count());
        let was_durable =
            |id| !self.in_transit.iter().any(|(_, other, _)| *other == id) && !self.missing.contains(&id);
        let mut repeats_retained = false;
        for segment in index.segments.iter().skip(known) {
            let lines = segment.lines.iter().map(|line| (line.id, was_durable(line.id)));
            repeats_retained |= self.documents.add(lines, self.durable);
        }
        self.duplicates = self.documents.duplicates();
        repeats_retained
    }
}
