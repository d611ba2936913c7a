//! Which nodes form a group, and which shard a key belongs to.

use std::ops::Range;

use lamplight_hashing::protocol::{HashRing, Node, Placement, Roster, key_hash};
use lamplight_protocol::NodeId;

use super::Step;
use crate::protocol::{GroupId, Key, Options, Routes, ShardId, Slot, Slots};

const SLOTS: u8 = 64;
const VIRTUAL_NODES: u32 = 32;

fn group_size(step: &Step<'_>) -> u16 {
    (step.nodes.saturating_sub(step.options.gateways) / (u16::from(step.options.shards) + 1)).max(1)
}

pub(super) fn group_of(node: NodeId, step: &Step<'_>) -> Option<GroupId> {
    Some(match node.0.checked_sub(step.options.gateways)? / group_size(step) {
        0 => GroupId::Pd,
        position => GroupId::Shard(ShardId(position as u8 - 1)),
    })
}

pub(super) fn members(group: GroupId, step: &Step<'_>) -> Range<u16> {
    let before = if let GroupId::Shard(shard) = group { u16::from(shard.0) + 1 } else { 0 };
    let first = step.options.gateways + before * group_size(step);
    first..first + group_size(step)
}

pub(super) fn slot_of(key: Key) -> Slot {
    Slot((key_hash(key.as_str().as_bytes()) % u64::from(SLOTS)) as u8)
}

pub(super) fn slots_where(is_in: impl Fn(Slot) -> bool) -> Slots {
    (0..SLOTS).map(Slot).filter(|slot| is_in(*slot)).collect()
}

/// The owner of each slot.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Owners {
    pub epoch: u64,
    shards: Vec<ShardId>,
}

impl Owners {
    pub(super) fn initial(options: &Options) -> Owners {
        Owners::on_ring(options.shards.saturating_sub(options.spare_shards))
    }

    pub(super) fn on_ring(shards: u8) -> Owners {
        let nodes = (1..=u16::from(shards)).map(|number| Node::new(number - 1, format!("shard-{number}")));
        let ring = HashRing::new(VIRTUAL_NODES).ok().zip(Roster::new(nodes).ok());
        let ring = ring.and_then(|(mut ring, roster)| ring.set_roster(roster).is_ok().then_some(ring));
        let owner =
            |slot| ring.as_ref().and_then(|ring| ring.node_for_key(&[slot])).map_or(0, |node| node.0 as u8);
        Owners { epoch: 0, shards: (0..SLOTS).map(|slot| ShardId(owner(slot))).collect() }
    }

    pub(super) fn copy(routes: &Routes) -> Owners {
        Owners { epoch: routes.epoch, shards: (0..SLOTS).map(|slot| routes.owner(Slot(slot))).collect() }
    }

    pub(super) fn of(&self, slot: Slot) -> ShardId {
        self.shards.get(usize::from(slot.0)).copied().unwrap_or(ShardId(0))
    }

    pub(super) fn slots(&self, shard: ShardId) -> Slots {
        slots_where(|slot| self.of(slot) == shard)
    }

    pub(super) fn give(&mut self, slots: Slots, shard: ShardId) {
        (0..)
            .zip(&mut self.shards)
            .filter(|(slot, _)| slots.contains(Slot(*slot)))
            .for_each(|(_, owner)| *owner = shard);
    }
}
