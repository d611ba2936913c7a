//! The recent past, for the picture: one key's copies over time, each application server's last result, and outages.

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{NodeId, Observation};

use super::{Cache, Key, Reason, Row};

/// Each list keeps this many of its latest items.
const ITEMS_MAX: usize = 24;

/// What a cache node has for a key, from the most harmless to the most harmful.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Holding {
    Lease,
    Current,
    Dirty,
    Stale,
}

/// Something that happened to a key.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Event {
    Committed(Row),
    /// The database served a read.
    Queried(Row),
    Stored(Row),
    SetRefused(Row),
    /// A delete arrived, whether or not there was an entry.
    Deleted,
    Expired,
    /// The cache node that had it crashed or stopped.
    Lost,
    Finished(Outcome),
}

/// How a request ended.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Outcome {
    Read { row: Row, is_stale: bool, began_us: u64 },
    Wrote(Row),
    Failed,
}

/// A period in which a node was crashed or stopped.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Outage {
    pub node: NodeId,
    pub from_us: u64,
    pub to_us: Option<u64>,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct History {
    /// The key that a client asked for last. `events` and `holdings` are about it, and complete from `since_us`.
    pub key: Key,
    pub since_us: u64,
    pub events: Vec<(u64, Event)>,
    /// Each change of the most harmful copy.
    pub holdings: Vec<(u64, Option<Holding>)>,
    /// When its last copy expired, if it has had none since.
    pub expired_us: Option<u64>,
    pub outcomes: SortedMap<NodeId, (Key, Outcome)>,
    pub outages: Vec<Outage>,
}

/// Appends an item, and returns the oldest one if that has to make room.
fn push<T>(list: &mut Vec<T>, item: T) -> Option<T> {
    list.push(item);
    (list.len() > ITEMS_MAX).then(|| list.remove(0))
}

pub(crate) fn holding(node: &Cache, key: Key, committed: u32) -> Option<Holding> {
    let server = node.server()?;
    if server.through.dirty.contains_key(&key) {
        return Some(Holding::Dirty);
    }
    Some(match server.keys.entry(key)?.row {
        None => Holding::Lease,
        Some(row) if row.version < committed => Holding::Stale,
        Some(_) => Holding::Current,
    })
}

impl History {
    pub(super) fn new() -> History {
        let (events, holdings, outages) = (Vec::new(), Vec::new(), Vec::new());
        History {
            key: Key(1),
            since_us: 0,
            events,
            holdings,
            expired_us: None,
            outcomes: SortedMap::new(),
            outages,
        }
    }

    pub(super) fn follow(&mut self, key: Key, now_us: u64) {
        if std::mem::replace(&mut self.key, key) != key {
            self.since_us = now_us;
            self.expired_us = None;
            self.events.clear();
            self.holdings.clear();
        }
    }

    pub(super) fn finish(&mut self, app: NodeId, key: Key, outcome: Outcome, now_us: u64) {
        self.outcomes.insert(app, (key, outcome));
        self.record(key, Event::Finished(outcome), now_us);
    }

    fn record(&mut self, key: Key, event: Event, now_us: u64) {
        if key == self.key
            && let Some((at_us, _)) = push(&mut self.events, (now_us, event))
        {
            self.since_us = self.since_us.max(at_us);
        }
    }

    /// `committed` is the database's version of the followed key.
    pub(super) fn observe(&mut self, step: &Observation<'_, Cache>, committed: u32, now_us: u64) {
        let is_down = step.subject().is_none_or(|node| node.server().is_some_and(|server| server.is_stopped));
        match self.outages.iter_mut().find(|outage| outage.node == step.node && outage.to_us.is_none()) {
            Some(outage) if !is_down => outage.to_us = Some(now_us),
            None if is_down => {
                push(&mut self.outages, Outage { node: step.node, from_us: now_us, to_us: None });
            }
            _ => {}
        }
        let mut removal = is_down.then_some(Event::Lost);
        let mut stored = None;
        let mut previous = None;
        for why in step.effects.iter().map(|effect| effect.why) {
            // Several effects in a row can share a reason.
            if previous.replace(why) == Some(why) {
                continue;
            }
            match why {
                Reason::Acknowledges(key, row) => self.finish(step.node, key, Outcome::Wrote(row), now_us),
                Reason::Fails(_, key) => self.finish(step.node, key, Outcome::Failed, now_us),
                Reason::Reads(key, row) if row.exists() => self.record(key, Event::Queried(row), now_us),
                Reason::Commits(key, row) => self.record(key, Event::Committed(row), now_us),
                Reason::Stores(key, row) | Reason::Buffers(key, row) => {
                    self.record(key, Event::Stored(row), now_us)
                }
                Reason::RefusesSet(key, row) => self.record(key, Event::SetRefused(row), now_us),
                Reason::Deletes(key) | Reason::Revokes(key) | Reason::DeletesNothing(key) => {
                    self.record(key, Event::Deleted, now_us);
                }
                Reason::Expires(_) => removal = Some(Event::Expired),
                Reason::Warms(_) => stored = step.subject().and_then(|node| node.row(self.key)),
                _ => {}
            }
        }
        if step.node.0 < step.options.apps && !self.holdings.is_empty() {
            return;
        }
        let now = step.nodes.iter().flatten().filter_map(|node| holding(node, self.key, committed)).max();
        if self.holdings.last().is_some_and(|(_, before)| *before == now) {
            return;
        }
        let is_removed = now.is_none() && !self.holdings.is_empty();
        self.expired_us = (is_removed && removal == Some(Event::Expired)).then_some(now_us);
        if let Some(event) = removal.filter(|_| is_removed).or(stored.map(Event::Stored)) {
            self.record(self.key, event, now_us);
        }
        if push(&mut self.holdings, (now_us, now)).is_some() {
            self.since_us = self.holdings.first().map_or(0, |(at_us, _)| *at_us).max(self.since_us);
        }
    }
}
