//! The clients of kafka (Maelstrom's `workload/kafka.clj`). Each polls its keys from where it left off, and commits what it got.

use std::collections::BTreeMap;
use std::sync::Arc;

use lamplight_protocol::ClientId;

use super::reply::Polled;
use super::request::{LogKey, Offsets};
use super::{Reply, Request};
use crate::body::Body;

/// One in so many assignments adds keys whose last message no client has polled (`jepsen.tests.kafka`).
const CATCH_UP_PERIOD: u32 = 3;
const CATCH_UP_KEYS_MAX: usize = 16;
/// A program may need a round trip for each message, and must still respond in time.
const FINAL_POLL_KEYS_MAX: usize = 4;
/// A poll may return nothing although there is more, so the final polls ask this often.
const EMPTY_POLLS_MAX: u8 = 10;

/// The final polls at one node, which read every log from its beginning.
#[derive(Clone, PartialEq, Debug)]
struct Sweep {
    node: u16,
    remaining: Offsets,
    empty_polls: u8,
}

/// The maps have only keys that were drawn, so the run's steps bound them.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Consumers {
    /// The next offset of each key that is assigned to a client.
    positions: BTreeMap<ClientId, Offsets>,
    sweeps: BTreeMap<ClientId, Sweep>,
    /// The highest acknowledged offset of each key.
    ends: Arc<Offsets>,
    /// Those of them that no poll has returned.
    unpolled: Offsets,
    assignments: u32,
}

impl Consumers {
    pub(super) fn prepare(&mut self, client: ClientId, mut request: Request) -> Request {
        match &mut request {
            // A client without an assignment takes the key that was drawn.
            Request::Poll { offsets } => {
                *offsets = self.positions.entry(client).or_insert_with(|| offsets.clone()).clone();
            }
            Request::ListCommittedOffsets { keys } => {
                self.assignments += 1;
                if self.assignments.is_multiple_of(CATCH_UP_PERIOD) {
                    keys.extend(self.unpolled.keys().take(CATCH_UP_KEYS_MAX).cloned());
                    keys.sort();
                    keys.dedup();
                }
            }
            _ => {}
        }
        request
    }

    pub(super) fn final_poll(&mut self, client: ClientId, node: u16) -> Body {
        let beginnings = || self.ends.keys().map(|key| (key.clone(), 0)).collect();
        self.sweeps
            .entry(client)
            .or_insert_with(|| Sweep { node, remaining: beginnings(), empty_polls: 0 })
            .poll()
    }

    /// Returns the request that continues the operation.
    pub(super) fn receive(&mut self, client: ClientId, request: &Request, reply: &Reply) -> Option<Body> {
        let sweep = self.sweeps.remove(&client);
        match (request, reply) {
            (Request::Poll { offsets }, Reply::Polled(polled)) => {
                let highest = highest_offsets(offsets, polled);
                let Some(mut sweep) = sweep else { return self.commit(client, highest) };
                sweep.advance(offsets, highest, &self.ends);
                return (!sweep.remaining.is_empty())
                    .then(|| self.sweeps.entry(client).or_insert(sweep).poll());
            }
            (Request::Send { key, .. }, Reply::Offset(offset)) if self.ends.get(key) < Some(offset) => {
                Arc::make_mut(&mut self.ends).insert(key.clone(), *offset);
                self.unpolled.insert(key.clone(), *offset);
            }
            // Maelstrom's client looks for the keys outside of the response's `offsets`, so a new key starts at 0.
            (Request::ListCommittedOffsets { keys }, Reply::Listed(_)) => {
                let positions = self.positions.entry(client).or_default();
                *positions =
                    keys.iter().map(|key| (key.clone(), positions.get(key).copied().unwrap_or(0))).collect();
            }
            // Jepsen replaces a client whose operation has an unknown outcome.
            (_, Reply::Unknown) => drop(self.positions.remove(&client)),
            _ => {}
        }
        None
    }

    fn commit(&mut self, client: ClientId, offsets: Offsets) -> Option<Body> {
        for (key, offset) in &offsets {
            self.positions.entry(client).or_default().insert(key.clone(), offset.saturating_add(1));
            if self.unpolled.get(key) <= Some(offset) {
                self.unpolled.remove(key);
            }
        }
        (!offsets.is_empty()).then(|| Request::CommitOffsets { offsets }.body())
    }
}

impl Sweep {
    fn poll(&self) -> Body {
        let first = self.remaining.iter().take(FINAL_POLL_KEYS_MAX);
        Request::Poll { offsets: first.map(|(key, offset)| (key.clone(), *offset)).collect() }
            .final_body(self.node)
    }

    fn advance(&mut self, asked: &Offsets, highest: Offsets, ends: &Offsets) {
        self.empty_polls = if highest.is_empty() { self.empty_polls + 1 } else { 0 };
        if self.empty_polls == EMPTY_POLLS_MAX {
            self.empty_polls = 0;
            for key in asked.keys() {
                self.remaining.remove(key);
            }
        }
        for (key, offset) in highest {
            if Some(&offset) < ends.get(&key) {
                self.remaining.insert(key, offset + 1);
            } else {
                self.remaining.remove(&key);
            }
        }
    }
}

/// For the keys on which a poll made progress.
fn highest_offsets(asked: &Offsets, polled: &Polled) -> Offsets {
    let highest = |(key, from): (&LogKey, &i64)| {
        let offset = polled.get(key)?.iter().map(|(offset, _)| *offset).max()?;
        (offset >= *from).then(|| (key.clone(), offset))
    };
    asked.iter().filter_map(highest).collect()
}
