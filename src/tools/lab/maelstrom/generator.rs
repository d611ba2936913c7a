//! Draws the requests of a run. Saved tapes depend on the results.

use std::collections::BTreeMap;

use lamplight_sim::random::Stream;

use super::request::{Access, Addend, LogKey, MicroRequest};
use super::{Request, Workload, WorkloadOptions};
use crate::body::Body;

/// One in so many of kafka's requests assigns keys to its client (`jepsen.tests.kafka`).
const ASSIGN_PERIOD: u32 = 64;

/// A key that is in use.
#[derive(Clone, PartialEq, Debug)]
struct Slot {
    key: u32,
    last_value: u32,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Generator {
    workload: Workload,
    max_txn_length: u8,
    max_writes_per_key: u32,
    requests: u32,
    unique_values: u32,
    /// At most one for each of the run's `keys`.
    slots: BTreeMap<u32, Slot>,
    retired_keys: u32,
}

fn below(stream: &mut Stream, end: u32) -> u32 {
    stream.bits() % end.max(1)
}

impl Generator {
    pub(crate) fn new(workload: Workload, options: &WorkloadOptions) -> Generator {
        Generator {
            workload,
            max_txn_length: options.max_txn_length,
            max_writes_per_key: options.max_writes_per_key,
            requests: 0,
            unique_values: 0,
            slots: BTreeMap::new(),
            retired_keys: 0,
        }
    }

    /// The next request. `bits` are random.
    pub(crate) fn draw(&mut self, keys: u16, bits: u32) -> Body {
        let stream = &mut Stream::new(bits.into(), 0);
        let keys = u32::from(keys.max(1));
        let request = match self.workload {
            Workload::Echo => Request::Echo { echo: format!("Please echo {}", self.requests) },
            Workload::UniqueIds => Request::Generate,
            Workload::LinKv => self.register(keys, stream),
            Workload::Kafka => self.log(keys, stream),
            Workload::TxnRwRegister | Workload::TxnListAppend => {
                let length = 1 + below(stream, self.max_txn_length.into());
                Request::Txn { txn: (0..length).map(|_| self.micro_request(keys, stream)).collect() }
            }
            _ if stream.chance(500_000) => Request::Read { key: None },
            Workload::Broadcast => Request::Broadcast { message: self.unique_value() },
            Workload::GSet => Request::Add(Addend::Set { element: self.unique_value() }),
            Workload::GCounter => Request::Add(Addend::Counter { delta: below(stream, 5) as i8 }),
            Workload::PnCounter => Request::Add(Addend::Counter { delta: below(stream, 10) as i8 - 5 }),
        };
        self.requests += 1;
        request.body()
    }

    /// They count from 0, which a careless program takes for "none".
    fn unique_value(&mut self) -> u32 {
        self.unique_values += 1;
        self.unique_values - 1
    }

    fn register(&mut self, keys: u32, stream: &mut Stream) -> Request {
        let key = below(stream, keys);
        if stream.chance(500_000) {
            return Request::Read { key: Some(key) };
        }
        // Unique values show which write a read saw. Even keys have Maelstrom's five values.
        let value = if key % 2 == 1 { self.unique_value() } else { below(stream, 5) };
        let request = match (below(stream, 8), self.slots.get(&key)) {
            (0, _) => return Request::Cas { key, from: below(stream, 5), to: value },
            // A pass needs a successful comparison, even in a short run.
            (1..5, Some(slot)) => Request::Cas { key, from: slot.last_value, to: value },
            _ => Request::Write { key, value },
        };
        self.slots.insert(key, Slot { key, last_value: value });
        request
    }

    fn log(&mut self, keys: u32, stream: &mut Stream) -> Request {
        let (_, key, written) = self.micro_request(keys, stream);
        let key = LogKey::from(key.to_string());
        match written {
            _ if self.requests.is_multiple_of(ASSIGN_PERIOD) => {
                Request::ListCommittedOffsets { keys: vec![key] }
            }
            Some(msg) => Request::Send { key, msg },
            None => Request::Poll { offsets: [(key, 0)].into() },
        }
    }

    /// As in `elle.txn`, each key is twice as likely as the next, and a new key replaces one that has had its writes.
    fn micro_request(&mut self, keys: u32, stream: &mut Stream) -> MicroRequest {
        let index = stream.bits().trailing_zeros() % keys;
        let slot = self.slots.entry(index).or_insert(Slot { key: index, last_value: 0 });
        if stream.chance(500_000) {
            return (Access::Read, slot.key, None);
        }
        if slot.last_value >= self.max_writes_per_key {
            *slot = Slot { key: keys + self.retired_keys, last_value: 0 };
            self.retired_keys += 1;
        }
        slot.last_value += 1;
        (self.workload.write_access(), slot.key, Some(slot.last_value))
    }
}

impl Workload {
    pub(super) fn write_access(self) -> Access {
        if self == Workload::TxnRwRegister { Access::Write } else { Access::Append }
    }

    /// What a node is asked after the faults.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn final_request(self, node: u16, keys: u16) -> Body {
        let key = u32::from(node % keys.max(1));
        let request = match self {
            Workload::Echo => Request::Echo { echo: format!("Please echo {node}") },
            Workload::UniqueIds => Request::Generate,
            Workload::LinKv => Request::Read { key: Some(key) },
            Workload::Kafka => Request::Poll { offsets: BTreeMap::new() },
            Workload::TxnRwRegister | Workload::TxnListAppend => {
                Request::Txn { txn: vec![(Access::Read, key, None)] }
            }
            _ => Request::Read { key: None },
        };
        request.final_body(node)
    }
}
