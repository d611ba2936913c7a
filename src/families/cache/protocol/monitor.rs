//! The invariants and hazards, checked after every step.
//!
//! A read is *stale* if it returns an older version than the database had committed when the read began. That is a hazard.
//! It is a violation if the [`Guarantee`] of the options required the read to see a newer version.

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{Input, Monitor, NodeId, Observation};
use serde::Serialize;

use super::database::{Database, State};
use super::history::{History, Outcome};
use super::missed::Missed;
use super::options;
use super::statistics::Statistics;
use super::{Cache, Call, Command, Guarantee, Key, Message, Options, Reason, Row};

const UNINVALIDATED_MAX: usize = 1_024;

/// A violated invariant.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Violation {
    /// A read returned this row, but had to see at least the version given last.
    StaleRead(Guarantee, Key, Row, u32),
    /// A cache node served an entry at this age, despite this TTL. Both are in µs of its own clock.
    Expiry(Key, u64, u64),
    /// The database restarted with this row, but had committed the version given last.
    Durability(Key, Row, u32),
}

/// The versions of one key.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Versions {
    committed: u32,
    /// What a read that begins now must see.
    required: u32,
    /// The cache node that acknowledged `required` from memory.
    buffered_by: Option<NodeId>,
    /// The newest version that a crash has lost. A flush in flight can still save it.
    lost: u32,
}

/// A read in flight, with the versions at its beginning.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Read {
    app: NodeId,
    number: Call,
    key: Key,
    began_us: u64,
    committed: u32,
    required: u32,
}

/// Compares every read with the writes that preceded it.
#[derive(Clone, PartialEq, Debug)]
pub struct CacheMonitor {
    keys: SortedMap<Key, Versions>,
    reads: Vec<Read>,
    /// The log position, key and version of the commits whose invalidation is not acknowledged yet. The database forgets
    /// them when their row changes again. While this is full, only the latest version of a row is checked.
    uninvalidated: Vec<(u64, Key, u32)>,
    pub(crate) stale_entries: u64,
    pub(crate) lost_writes: u64,
    pub(crate) statistics: Statistics,
    pub(crate) missed: Missed,
    pub(crate) history: History,
    database: NodeId,
}

impl Monitor<Cache> for CacheMonitor {
    type Violation = Violation;

    fn new(nodes: u16, _: &Options) -> Self {
        let (keys, reads, uninvalidated) = (SortedMap::new(), Vec::new(), Vec::new());
        CacheMonitor {
            keys,
            reads,
            uninvalidated,
            stale_entries: 0,
            lost_writes: 0,
            statistics: Statistics::new(),
            missed: Missed::new(),
            history: History::new(),
            database: options::database(nodes),
        }
    }

    fn observe_host(&mut self, node: NodeId, now_us: u64, is_paused: bool) {
        self.missed.observe_host(node, now_us, is_paused);
        self.statistics.advance(now_us);
    }

    fn observe_input(&mut self, node: NodeId, now_us: u64, input: &Input<Cache>) {
        match *input {
            Input::Message { message: Message::Read(..), .. } if node == self.database => {
                self.statistics.database_reads.mark(now_us);
            }
            Input::Request { command: Command::Read(key) | Command::Write { key, .. }, .. } => {
                self.history.follow(key, now_us);
            }
            _ => {}
        }
    }

    fn observe(&mut self, step: &Observation<'_, Cache>) -> Option<Violation> {
        let database = step.subject().and_then(Cache::database);
        let mut violation = database.and_then(|database| self.observe_database(database, step.options));
        if step.subject().is_none() {
            self.observe_crash(step.node);
        }
        for effect in step.effects {
            self.statistics.count(effect.why);
            violation = violation.or(self.observe_reason(effect.why, step));
        }
        if step.node.index() + 1 == step.nodes.len() {
            self.statistics.set_queue(database.map_or(0, |database| database.station.queue().len()));
        }
        if step.node.0 >= step.options.apps {
            let entries = step
                .nodes
                .iter()
                .flatten()
                .filter_map(Cache::server)
                .flat_map(|server| server.keys.entries());
            let stale =
                entries.filter(|entry| entry.row.is_some_and(|row| row.version < self.committed(entry.key)));
            self.stale_entries = stale.count() as u64;
        } else {
            let rate = step.subject().and_then(|node| match &node.role {
                super::Role::App(app) => Some(app.settings.rate.into()),
                _ => None,
            });
            self.missed.observe_app(step.node, rate);
        }
        self.history.observe(step, self.committed(self.history.key), self.statistics.now_us);
        violation
    }
}

impl CacheMonitor {
    pub(crate) fn committed(&self, key: Key) -> u32 {
        self.keys.get(&key).map_or(0, |versions| versions.committed)
    }

    fn observe_database(&mut self, database: &Database, options: &Options) -> Option<Violation> {
        if database.state != State::Open {
            return None;
        }
        let mut violation = None;
        for (key, versions) in self.keys.iter_mut() {
            let row = database.row(*key);
            if row.version < versions.committed {
                violation = violation.or(Some(Violation::Durability(*key, row, versions.committed)));
                versions.committed = row.version;
            }
        }
        let follows_log = options.guarantee() == Guarantee::ReadAfterInvalidation;
        let invalidated = follows_log.then(|| database.invalidated());
        self.uninvalidated.retain(|&(position, key, version)| {
            let is_pending = Some(position) > invalidated;
            if !is_pending {
                self.keys.entry(key).or_default().required = version;
            }
            is_pending
        });
        for (key, (row, position)) in database.rows.iter() {
            let versions = self.keys.entry(*key).or_default();
            let saved = row.version.min(versions.lost).saturating_sub(versions.committed);
            self.lost_writes = self.lost_writes.saturating_sub(saved.into());
            let is_new = std::mem::replace(&mut versions.committed, row.version) < row.version;
            if Some(*position) <= invalidated {
                versions.required = row.version;
            } else if follows_log && is_new && self.uninvalidated.len() < UNINVALIDATED_MAX {
                self.uninvalidated.push((*position, *key, row.version));
            }
        }
        violation
    }

    fn observe_crash(&mut self, node: NodeId) {
        self.reads.retain(|read| read.app != node);
        for (key, versions) in self.keys.iter_mut() {
            if versions.buffered_by == Some(node) && versions.required > versions.committed {
                self.lost_writes += u64::from(versions.required - versions.committed);
                versions.lost = std::mem::replace(&mut versions.required, versions.committed);
                for read in self.reads.iter_mut().filter(|read| read.key == *key) {
                    read.required = read.required.min(versions.committed);
                }
            }
        }
    }

    fn end_read(&mut self, app: NodeId, number: Call) -> Option<Read> {
        let position = self.reads.iter().position(|read| (read.app, read.number) == (app, number))?;
        Some(self.reads.remove(position))
    }

    fn observe_reason(&mut self, why: Reason, step: &Observation<'_, Cache>) -> Option<Violation> {
        let guarantee = step.options.guarantee();
        match why {
            Reason::BeginsRead(number, key) => {
                let Versions { committed, required, .. } = self.keys.get(&key).copied().unwrap_or_default();
                let began_us = self.statistics.now_us;
                self.reads.push(Read { app: step.node, number, key, began_us, committed, required });
            }
            Reason::Stops => self.observe_crash(step.node),
            Reason::Fails(number, _) => drop(self.end_read(step.node, number)),
            Reason::Returns(number, key, row, _) => {
                let read = self.end_read(step.node, number)?;
                let now_us = self.statistics.now_us;
                self.statistics.read_latencies.record(now_us, now_us.saturating_sub(read.began_us));
                let is_stale = row.version < read.committed;
                self.history.finish(
                    step.node,
                    key,
                    Outcome::Read { row, is_stale, began_us: read.began_us },
                    now_us,
                );
                if is_stale {
                    self.statistics.count_stale_read();
                }
                return (row.version < read.required).then_some(Violation::StaleRead(
                    guarantee,
                    key,
                    row,
                    read.required,
                ));
            }
            Reason::Acknowledges(key, row) if guarantee == Guarantee::ReadAfterWrite => {
                let versions = self.keys.entry(key).or_default();
                versions.required = versions.required.max(row.version);
            }
            Reason::Buffers(key, row) => {
                let versions = self.keys.entry(key).or_default();
                let required = versions.required.max(row.version);
                *versions = Versions { required, buffered_by: Some(step.node), lost: 0, ..*versions };
            }
            Reason::Hits(key, _) => {
                let keys = &step.subject()?.server()?.keys;
                let entry = keys.entry(key).filter(|entry| entry.row.is_some() && entry.ttl_us > 0)?;
                let age_us = keys.age_us(entry);
                return (age_us > entry.ttl_us).then_some(Violation::Expiry(key, age_us, entry.ttl_us));
            }
            _ => {}
        }
        None
    }
}
