//! Where keys live: a key hashes to one of 64 slots, and the hash ring assigns each slot to a shard.

use lamplight_hashing::protocol::{HashRing, Node, Placement, Roster, key_hash};
use serde::{Deserialize, Serialize};

use super::Key;

const SLOTS: u8 = 64;
/// With this count, alice is on shard 1 and bob on shard 2, and a third shard takes carol and dave. The scenarios rely on it.
const VIRTUAL_NODES: u32 = 32;

/// A shard, numbered from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(transparent)]
pub struct ShardId(pub u8);

/// The unit of placement, from 0 to 63.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub struct Slot(pub u8);

/// A set of slots.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Slots(u64);

/// The owner of each slot.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Routes {
    /// The number of moves that these routes include.
    pub epoch: u64,
    owners: Vec<ShardId>,
}

impl Slot {
    /// The slot that holds this key.
    pub fn of(key: Key) -> Slot {
        Slot((key_hash(key.as_str().as_bytes()) % u64::from(SLOTS)) as u8)
    }

    pub(crate) fn all() -> impl Iterator<Item = Slot> {
        (0..SLOTS).map(Slot)
    }

    fn bit(self) -> u64 {
        1u64.checked_shl(self.0.into()).unwrap_or(0)
    }
}

impl Slots {
    pub(crate) const ALL: Slots = Slots(u64::MAX);

    /// Whether the set has this slot.
    pub fn contains(self, slot: Slot) -> bool {
        self.0 & slot.bit() != 0
    }

    /// The slots in ascending order.
    pub fn iter(self) -> impl Iterator<Item = Slot> {
        Slot::all().filter(move |slot| self.contains(*slot))
    }

    pub(crate) fn holds(self, key: Key) -> bool {
        self.contains(Slot::of(key))
    }

    pub(crate) fn union(self, other: Slots) -> Slots {
        Slots(self.0 | other.0)
    }

    pub(crate) fn without(self, other: Slots) -> Slots {
        Slots(self.0 & !other.0)
    }
}

impl FromIterator<Slot> for Slots {
    fn from_iter<I: IntoIterator<Item = Slot>>(slots: I) -> Slots {
        Slots(slots.into_iter().fold(0, |bits, slot| bits | slot.bit()))
    }
}

impl Routes {
    /// The placement on a ring of the first `shards` shards. One more shard takes slots only for itself.
    pub fn on_ring(shards: u8) -> Routes {
        let ring = || {
            let nodes = (0..u16::from(shards)).map(|shard| Node::new(shard, format!("shard-{}", shard + 1)));
            let mut ring = HashRing::new(VIRTUAL_NODES).ok()?;
            ring.set_roster(Roster::new(nodes).ok()?).ok()?;
            Slot::all()
                .map(|slot| Some(ShardId(ring.node_for_key(&[slot.0])?.0 as u8)))
                .collect::<Option<Vec<_>>>()
        };
        Routes { epoch: 0, owners: ring().unwrap_or_else(|| vec![ShardId(0); SLOTS.into()]) }
    }

    /// The shard that owns this slot.
    pub fn owner(&self, slot: Slot) -> ShardId {
        self.owners.get(usize::from(slot.0)).copied().unwrap_or(ShardId(0))
    }

    /// The slots that this shard owns.
    pub fn slots_of(&self, shard: ShardId) -> Slots {
        Slot::all().filter(|slot| self.owner(*slot) == shard).collect()
    }

    pub(crate) fn assign(&mut self, slots: Slots, shard: ShardId) {
        for (slot, owner) in Slot::all().zip(&mut self.owners) {
            if slots.contains(slot) {
                *owner = shard;
            }
        }
    }
}
