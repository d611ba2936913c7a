//! The timestamps and values that gateways receive.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::{SortedMap, SortedSet};

use super::ledger::Ledger;
use super::{Checked, Violation};
use crate::protocol::{Action, CallId, Key, KeyRequest, KeyResponse, Request, Response, Timestamp};

/// More than all gateways can have in flight.
const CALLS_MAX: usize = 4_096;
const TIMESTAMPS_MAX: usize = 256;

#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Calls {
    in_flight: SortedMap<(NodeId, CallId), Call>,
    /// The highest timestamp that a gateway has received.
    latest: Timestamp,
    /// The received timestamps that a request in flight could receive again without breaking real-time order.
    recent: SortedSet<Timestamp>,
    /// How many responses could not be checked.
    pub untracked: u64,
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Call {
    /// The response must be above this timestamp.
    Timestamp(Timestamp),
    Get(Key, Timestamp),
}

impl Calls {
    pub(super) fn sent(&mut self, node: NodeId, id: CallId, request: &Request) {
        let call = match *request {
            Request::Timestamp => Call::Timestamp(self.latest),
            Request::Key(KeyRequest { key, start_ts, action: Action::Get }) => Call::Get(key, start_ts),
            _ => return,
        };
        if self.in_flight.len() < CALLS_MAX {
            self.in_flight.entry((node, id)).or_insert(call);
        } else {
            self.untracked += 1;
        }
    }

    pub(super) fn ended(&mut self, node: NodeId, id: CallId) {
        self.in_flight.remove(&(node, id));
    }

    pub(super) fn crashed(&mut self, node: NodeId) {
        self.in_flight.retain(|(caller, _), _| *caller != node);
    }

    pub(super) fn received(
        &mut self,
        node: NodeId,
        id: CallId,
        response: &Response,
        ledger: &mut Ledger,
    ) -> Checked {
        match (self.in_flight.get(&(node, id)).copied(), response) {
            (Some(Call::Timestamp(earlier)), &Response::Timestamp { ts, .. }) => {
                // A copy of this response is not a second timestamp, even if the gateway lets its retry timer run out.
                self.ended(node, id);
                self.issued(ts, earlier)
            }
            (Some(Call::Get(key, ts)), &Response::Key(KeyResponse::Value { value, .. })) => {
                ledger.read(key, ts, value)
            }
            _ => Ok(()),
        }
    }

    fn issued(&mut self, ts: Timestamp, earlier: Timestamp) -> Checked {
        if ts <= earlier || !self.recent.insert(ts) {
            return Err(Violation::TimestampOrder { ts, earlier: earlier.max(ts) });
        }
        self.latest = self.latest.max(ts);
        let floors = self.in_flight.values().filter_map(|call| match call {
            Call::Timestamp(floor) => Some(*floor),
            Call::Get(..) => None,
        });
        let floor = floors.min().unwrap_or(ts);
        self.recent.retain(|other| *other > floor);
        if self.recent.len() > TIMESTAMPS_MAX
            && let Some(oldest) = self.recent.iter().next().copied()
        {
            self.recent.remove(&oldest);
            self.untracked += 1;
        }
        Ok(())
    }
}
