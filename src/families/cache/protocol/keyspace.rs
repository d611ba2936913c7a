//! The entries of a cache node: the part of memcached's meta protocol that leases need, with TTLs and LRU eviction.
//!
//! As in memcached, a lease is an entry without a value, and its token is the entry's CAS number. Whatever removes or
//! replaces the entry therefore invalidates the lease.

use serde::Serialize;

use super::{Key, Row};

/// The result of a get.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Lookup {
    /// The cached row.
    Hit(Row),
    /// No entry (`EN`).
    Miss,
    /// There was no entry, and the caller may fill it with this token (`W`).
    Lease(u64),
    /// Another caller has the lease (`Z`).
    Wait,
}

/// The result of a set or a delete.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Status {
    /// It took effect (`HD`).
    Done,
    /// The entry has another token (`EX`).
    Exists,
    /// There is no entry (`NF`).
    NotFound,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Entry {
    pub key: Key,
    /// `None` for a lease.
    pub row: Option<Row>,
    token: u64,
    pub stored_us: u64,
    /// 0 if it does not expire.
    pub ttl_us: u64,
    pub expires_us: Option<u64>,
}

/// The entries of one cache node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Keyspace {
    /// The least recently used first.
    entries: Vec<Entry>,
    last_token: u64,
    now_us: u64,
}

impl Keyspace {
    /// An empty keyspace whose tokens follow `last_token`.
    pub fn new(last_token: u64) -> Keyspace {
        Keyspace { entries: Vec::new(), last_token, now_us: 0 }
    }

    /// Sets the clock for the following commands, and returns how many entries have expired.
    pub fn advance(&mut self, now_us: u64) -> usize {
        let before = self.entries.len();
        self.now_us = now_us;
        self.entries.retain(|entry| entry.expires_us.is_none_or(|at_us| at_us > now_us));
        before - self.entries.len()
    }

    /// `mg`. With `lease_us`, a miss grants a lease for that long (flag `N`).
    pub fn get(&mut self, key: Key, lease_us: Option<u64>) -> Lookup {
        match (self.remove(key), lease_us) {
            (Some(entry), _) => {
                self.entries.push(entry);
                entry.row.map_or(Lookup::Wait, Lookup::Hit)
            }
            (None, Some(lease_us)) => Lookup::Lease(self.insert(key, None, lease_us)),
            (None, None) => Lookup::Miss,
        }
    }

    /// `ms`, conditional if there is a token (flag `C`). A TTL of 0 never expires.
    pub fn set(&mut self, key: Key, row: Row, token: Option<u64>, ttl_us: u64) -> Status {
        let status = self.delete(key, token);
        if token.is_some() && status != Status::Done {
            return status;
        }
        self.insert(key, Some(row), ttl_us);
        Status::Done
    }

    /// `md`, conditional if there is a token (flag `C`).
    pub fn delete(&mut self, key: Key, token: Option<u64>) -> Status {
        match self.entry(key) {
            None => Status::NotFound,
            Some(entry) if token.is_some_and(|token| token != entry.token) => Status::Exists,
            Some(_) => {
                self.remove(key);
                Status::Done
            }
        }
    }

    /// Evicts the least recently used entry, if there are more than `capacity`.
    pub fn evict(&mut self, capacity: usize) -> Option<Key> {
        (self.entries.len() > capacity).then(|| self.entries.remove(0).key)
    }

    pub(super) fn renew(&mut self, key: Key) {
        for entry in self.entries.iter_mut().filter(|entry| entry.key == key) {
            entry.expires_us = entry.expires_us.map(|_| self.now_us + entry.ttl_us);
        }
    }

    pub(super) fn next_expiry_us(&self) -> Option<u64> {
        self.entries.iter().filter_map(|entry| entry.expires_us).min()
    }

    pub(crate) fn entries(&self) -> &[Entry] {
        &self.entries
    }

    pub(crate) fn entry(&self, key: Key) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.key == key)
    }

    pub(crate) fn age_us(&self, entry: &Entry) -> u64 {
        self.now_us.saturating_sub(entry.stored_us)
    }

    fn remove(&mut self, key: Key) -> Option<Entry> {
        let position = self.entries.iter().position(|entry| entry.key == key)?;
        Some(self.entries.remove(position))
    }

    fn insert(&mut self, key: Key, row: Option<Row>, ttl_us: u64) -> u64 {
        self.last_token += 1;
        let expires_us = (ttl_us > 0).then_some(self.now_us.saturating_add(ttl_us));
        self.entries.push(Entry {
            key,
            row,
            token: self.last_token,
            stored_us: self.now_us,
            ttl_us,
            expires_us,
        });
        self.last_token
    }
}
