//! The requests of a tape in format 1, which has no [`WorkloadOptions`](super::WorkloadOptions).
//!
//! A replay draws them again from the seed, so they must never change.

use lamplight_protocol::ClientId;

use super::request::Addend;
use super::{Request, Workload};

const CLIENTS_MAX: u32 = 16;

pub(super) fn draw(workload: Workload, client: ClientId, count: u32, keys: u16, bits: u32) -> Request {
    let serial = count * CLIENTS_MAX + u32::from(client.0);
    let small = bits / 4 % 25;
    let key = bits / 100 % u32::from(keys.max(1));
    match (workload, bits % 4) {
        (Workload::Echo, _) => Request::Echo { echo: format!("Please echo {serial}") },
        (Workload::UniqueIds, _) => Request::Generate,
        (Workload::LinKv, 0..2) => Request::Read { key: Some(key) },
        (Workload::LinKv, _) if key % 2 == 1 => Request::Write { key, value: serial },
        (Workload::LinKv, 2) => Request::Write { key, value: small % 5 },
        (Workload::LinKv, _) => Request::Cas { key, from: small % 5, to: small / 5 },
        (Workload::Broadcast, 2..) => Request::Broadcast { message: serial },
        (Workload::GSet, 2..) => Request::Add(Addend::Set { element: serial }),
        (Workload::GCounter, 2..) => Request::Add(Addend::Counter { delta: 1 + small as i8 % 5 }),
        (Workload::PnCounter, 2..) => Request::Add(Addend::Counter { delta: small as i8 % 11 - 5 }),
        _ => Request::Read { key: None },
    }
}
