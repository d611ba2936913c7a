//! The replicated state of a shard: its rows, and the slots that it serves.

use std::sync::Arc;

use lamplight_protocol::sorted::{SharedMap, SortedMap};
use serde::{Deserialize, Deserializer, Serialize};

use super::machine::Switches;
use super::mvcc::Limits;
use super::{
    Handover, Horizon, Key, KeyRequest, KeyResponse, Lock, Response, Row, Rule, Slot, Slots, Timestamp,
};

/// The most keys in one slot. A bound for each slot, unlike one for each shard, survives moves.
const KEYS_PER_SLOT_MAX: usize = 8;

/// The state of one shard.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Shard {
    /// The slots for which it serves requests.
    pub serving: Slots,
    /// The slots that it is handing over. Their rows stay until PD has published the move.
    pub frozen: Slots,
    /// The latest move that it took part in. PD runs one move at a time, so a request with a lower epoch is stale.
    pub epoch: u64,
    /// How far garbage collection has come.
    pub horizon: Horizon,
    #[serde(deserialize_with = "read_rows")]
    rows: SharedMap<Key, Row>,
}

fn read_rows<'de, D: Deserializer<'de>>(deserializer: D) -> Result<SharedMap<Key, Row>, D::Error> {
    Ok(SortedMap::deserialize(deserializer)?.into_iter().collect())
}

impl Shard {
    pub(super) fn new(serving: Slots, rows: impl Iterator<Item = (Key, Row)>) -> Shard {
        let rows = rows.filter(|(key, _)| serving.holds(*key)).collect();
        Shard { serving, frozen: Slots::default(), epoch: 0, horizon: Horizon::default(), rows }
    }

    /// The row of a key, if anything is stored for it.
    pub fn row(&self, key: Key) -> Option<&Row> {
        self.rows.get(&key)
    }

    /// All rows in key order, including those of frozen slots.
    pub fn rows(&self) -> impl Iterator<Item = (Key, &Row)> {
        self.rows.iter().map(|(key, row)| (*key, row))
    }

    pub(super) fn get(&self, key: Key, ts: Timestamp, rules: &mut Switches) -> KeyResponse {
        if !self.serves(key, rules) {
            return KeyResponse::WrongShard;
        }
        self.row(key).unwrap_or(&Row::default()).get(ts, self.horizon, rules)
    }

    /// Returns the response, and whether the row has changed.
    pub(super) fn execute(&mut self, request: KeyRequest, rules: &mut Switches) -> (KeyResponse, bool) {
        let key = request.key;
        if !self.serves(key, rules) {
            return (KeyResponse::WrongShard, false);
        }
        let may_exist = self.rows.contains_key(&key) || self.has_room_in(Slot::of(key));
        let row = self.rows.get_or_insert_with(key, Row::default);
        let before = (row.lock, row.writes.len());
        let response = row.execute(request, &Limits { horizon: self.horizon, may_exist }, rules);
        let has_changed = before != (row.lock, row.writes.len());
        if row.is_empty() {
            self.rows.remove(&key);
        }
        (response, has_changed)
    }

    /// Stops serving the slots, and returns their data. A repeat returns the same data.
    pub(super) fn freeze(&mut self, epoch: u64, slots: Slots, rules: &mut Switches) -> Response {
        if epoch > self.epoch {
            (self.epoch, self.serving, self.frozen) = (epoch, self.serving.without(slots), slots);
        }
        if (epoch, slots) != (self.epoch, self.frozen) {
            return Response::Stale;
        }
        let mut rows: Vec<_> =
            self.rows().filter(|(key, _)| slots.holds(*key)).map(|(key, row)| (key, row.clone())).collect();
        if rows.iter().any(|(_, row)| row.lock.is_some()) && rules.breaks(Rule::MoveWithoutLocks) {
            rows.iter_mut().for_each(|(_, row)| row.lock = None);
        }
        Response::Frozen(Arc::new(Handover { epoch, slots, horizon: self.horizon, rows }))
    }

    /// Starts serving the slots. A repeat must not overwrite what has been written since, so it does nothing.
    pub(super) fn install(&mut self, handover: &Handover) -> bool {
        if handover.epoch <= self.epoch {
            return false;
        }
        (self.epoch, self.serving) = (handover.epoch, self.serving.union(handover.slots));
        // The safe point moves with the rows: it replaces the rollback records that were collected.
        self.horizon.safe_point = self.horizon.safe_point.max(handover.horizon.safe_point);
        self.horizon.collected = self.horizon.collected.max(handover.horizon.collected);
        for (key, row) in handover.rows.iter().filter(|(_, row)| !row.is_empty()) {
            self.rows.insert(*key, row.clone());
        }
        true
    }

    /// Deletes the rows that this move handed over.
    pub(super) fn release(&mut self, epoch: u64) -> bool {
        if epoch != self.epoch || self.frozen == Slots::default() {
            return false;
        }
        let frozen = std::mem::take(&mut self.frozen);
        self.retain(|key, _| !frozen.holds(key));
        true
    }

    /// Raises the safe point, and returns the locks at or below it. No such lock can be added afterwards.
    pub(super) fn scan_locks(&mut self, safe_point: Timestamp) -> Vec<(Key, Lock)> {
        self.horizon.safe_point = self.horizon.safe_point.max(safe_point);
        let locks = self.rows().filter_map(|(key, row)| Some((key, row.lock?)));
        locks.filter(|(key, lock)| lock.start_ts <= safe_point && self.serving.holds(*key)).collect()
    }

    /// Returns the number of deleted records.
    pub(super) fn collect(&mut self, safe_point: Timestamp) -> usize {
        self.horizon.collected = self.horizon.collected.max(safe_point);
        let serving = self.serving;
        let rows = self.rows.iter_mut().filter(|(key, _)| serving.holds(**key));
        let deleted = rows.map(|(_, row)| row.collect(safe_point)).sum();
        self.retain(|_, row| !row.is_empty());
        deleted
    }

    fn serves(&self, key: Key, rules: &mut Switches) -> bool {
        let slot = Slot::of(key);
        self.serving.contains(slot) || (self.frozen.contains(slot) && rules.breaks(Rule::ServeMovedSlot))
    }

    fn has_room_in(&self, slot: Slot) -> bool {
        self.rows.keys().filter(|key| Slot::of(**key) == slot).count() < KEYS_PER_SLOT_MAX
    }

    fn retain(&mut self, keeps: impl Fn(Key, &Row) -> bool) {
        let removed: Vec<Key> =
            self.rows().filter(|(key, row)| !keeps(*key, row)).map(|(key, _)| key).collect();
        for key in removed {
            self.rows.remove(&key);
        }
    }
}
