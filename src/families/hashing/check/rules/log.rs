//! What a process's log says, and how much of it a finished sync has covered.

use std::collections::{BTreeMap, VecDeque};

use lamplight_protocol::{NodeId, NodeSet, SyncId};

use crate::protocol::store::{Entry, Place, Record, Siblings};

#[derive(Clone, PartialEq, Default)]
pub(super) struct Key {
    pub siblings: Siblings,
    pub hints: NodeSet,
    pub is_own: bool,
}

/// The state that a sequence of records describes.
#[derive(PartialEq)]
pub(super) struct Image {
    pub starts: u64,
    pub life: u32,
    pub entries: Vec<Entry>,
    pub keys: BTreeMap<Place, Key>,
    /// The departures whose ranges the node has yet to fetch, each with the number of its entry.
    pub unfilled: BTreeMap<NodeId, u64>,
    /// Each node's entry number at the last catch-up.
    pub caught_up: Vec<(NodeId, u64)>,
}

impl Image {
    pub(super) fn of(records: &[Record], nodes: u16) -> Image {
        let entries = vec![Entry::default(); nodes.into()];
        let (keys, unfilled, caught_up) = Default::default();
        let mut image = Image { starts: 0, life: 0, entries, keys, unfilled, caught_up };
        records.iter().for_each(|record| image.apply(record, None));
        image
    }

    /// A running node, `writer`, has nothing to fetch after its own removal.
    fn apply(&mut self, record: &Record, writer: Option<NodeId>) {
        match record {
            Record::Formatted { .. } => {}
            Record::Started { starts, life } => (self.starts, self.life) = (*starts, *life),
            Record::Heard { node, entry } => {
                let Some(known) = self.entries.get_mut(node.index()) else { return };
                let is_repeated = known.is_removed && entry.number == known.number + 1;
                if entry.is_removed
                    && writer != Some(*node)
                    && (!is_repeated || self.unfilled.contains_key(node))
                {
                    self.unfilled.insert(*node, entry.number);
                }
                *known = *entry;
            }
            Record::Stored { place, siblings, hints, own } => {
                let hints = hints.iter().copied().collect();
                self.keys.insert(place.clone(), Key { siblings: siblings.clone(), hints, is_own: *own });
            }
            Record::Dropped { places, life, .. } | Record::Collected { places, life } => {
                self.life = *life;
                for place in places {
                    self.keys.remove(place);
                }
            }
            Record::Filled { removed } => self.fill(removed),
            Record::CaughtUp { entries } => {
                self.fill(entries);
                self.caught_up.clone_from(entries);
            }
            Record::Unfilled { removed } => self.unfilled.extend(removed.iter().copied()),
        }
    }

    /// Notes that the ranges gained by these decisions, or by earlier ones about the same nodes, have arrived.
    fn fill(&mut self, decisions: &[(NodeId, u64)]) {
        self.unfilled.retain(|node, due| !decisions.iter().any(|(of, number)| of == node && number >= due));
    }
}

enum Change {
    Key(Place, Siblings),
    Entry(NodeId, u64),
}

pub(super) struct Log {
    pub image: Image,
    /// The durable versions of each key that the node has not dropped since.
    pub synced: BTreeMap<Place, Siblings>,
    /// The number of each node's durable entry.
    pub synced_entries: BTreeMap<NodeId, u64>,
    /// How many records were written. All that the process found on its disk counts as the first.
    pub written: u64,
    /// How many of them are durable.
    pub durable: u64,
    /// The keys that were written, dropped or synced in this step.
    pub touched: Vec<Place>,
    unsynced: VecDeque<(u64, Change)>,
    syncs: VecDeque<(SyncId, u64)>,
}

impl Log {
    /// A killed process leaves records that can be read but are not durable, so none counts before the first sync.
    pub(super) fn recovered(image: Image) -> Log {
        let keys = image.keys.iter().map(|(place, key)| Change::Key(place.clone(), key.siblings.clone()));
        let entries =
            (0..).map(NodeId).zip(&image.entries).map(|(node, entry)| Change::Entry(node, entry.number));
        let unsynced = keys.chain(entries).map(|change| (1, change)).collect();
        let touched = image.keys.keys().cloned().collect();
        let (synced, synced_entries, syncs) = Default::default();
        Log { image, synced, synced_entries, written: 1, durable: 0, touched, unsynced, syncs }
    }

    pub(super) fn append(&mut self, record: &Record, writer: NodeId) {
        self.image.apply(record, Some(writer));
        self.written += 1;
        match record {
            Record::Stored { place, siblings, .. } => {
                self.touched.push(place.clone());
                self.unsynced.push_back((self.written, Change::Key(place.clone(), siblings.clone())));
            }
            Record::Heard { node, entry } => {
                self.unsynced.push_back((self.written, Change::Entry(*node, entry.number)))
            }
            Record::Dropped { places, .. } | Record::Collected { places, .. } => {
                for place in places {
                    self.synced.remove(place);
                    self.touched.push(place.clone());
                }
                let keys = &self.image.keys;
                self.unsynced.retain(
                    |(_, change)| !matches!(change, Change::Key(place, _) if !keys.contains_key(place)),
                );
            }
            _ => {}
        }
    }

    pub(super) fn begin_sync(&mut self, sync: SyncId) {
        self.syncs.push_back((sync, self.written));
    }

    pub(super) fn end_sync(&mut self, sync: SyncId) {
        let Some(at) = self.syncs.iter().position(|(other, _)| *other == sync) else { return };
        self.durable = self.syncs.drain(..=at).next_back().map_or(self.durable, |(_, written)| written);
        while let Some((_, change)) = self.unsynced.pop_front_if(|(written, _)| *written <= self.durable) {
            match change {
                Change::Key(place, siblings) => {
                    self.touched.push(place.clone());
                    self.synced.insert(place, siblings);
                }
                Change::Entry(node, number) => {
                    self.synced_entries.insert(node, number);
                }
            }
        }
    }

    pub(super) fn syncs_outstanding(&self) -> usize {
        self.syncs.len()
    }

    /// Whether every record is durable.
    pub(super) fn is_clean(&self) -> bool {
        self.durable == self.written
    }

    /// Whether a sync has begun for every record.
    pub(super) fn is_syncing_all(&self) -> bool {
        self.syncs.back().map_or(self.durable, |(_, written)| *written) == self.written
    }

    pub(super) fn key(&self, place: &Place) -> Key {
        self.image.keys.get(place).cloned().unwrap_or_default()
    }

    pub(super) fn on_disk(&self, place: &Place) -> Siblings {
        self.synced.get(place).cloned().unwrap_or_default()
    }
}

/// Responses that must wait until everything written up to the end of their request's step is durable.
pub(super) struct Deferred<T> {
    /// Each with the number of records that it waits for, which is unknown until the end of its step.
    waiting: VecDeque<(Option<u64>, T)>,
}

impl<T> Default for Deferred<T> {
    fn default() -> Self {
        Deferred { waiting: VecDeque::new() }
    }
}

impl<T> Deferred<T> {
    pub(super) fn push(&mut self, item: T) {
        self.waiting.push_back((None, item));
    }

    /// Removes the oldest matching item whose records are durable.
    pub(super) fn take(&mut self, log: &Log, is_it: impl Fn(&T) -> bool) -> Option<T> {
        let mut due =
            self.waiting.iter().take_while(|(until, _)| until.unwrap_or(log.written) <= log.durable);
        let at = due.position(|(_, item)| is_it(item))?;
        self.waiting.remove(at).map(|(_, item)| item)
    }

    /// Call this at the end of each step. Removes the items whose records are durable.
    pub(super) fn overdue(&mut self, log: &Log) -> Vec<T> {
        for (until, _) in self.waiting.iter_mut().rev().take_while(|(until, _)| until.is_none()) {
            *until = Some(log.written);
        }
        std::iter::from_fn(|| self.take(log, |_| true)).collect()
    }
}
