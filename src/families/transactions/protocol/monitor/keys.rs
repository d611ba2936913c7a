//! What the monitor knows about one key. Unlike the key's row, this survives garbage collection.

use std::collections::VecDeque;

use super::{Checked, Violation};
use crate::protocol::{Key, Mutation, Row, Slot, Timestamp, Write};

const VERSIONS_MAX: usize = 32;

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Version {
    pub commit_ts: Timestamp,
    pub value: Option<i64>,
}

impl Version {
    /// The version that a committed mutation creates, if it changes the key.
    pub(super) fn of(commit_ts: Timestamp, mutation: Mutation) -> Option<Version> {
        match mutation {
            Mutation::Put(value) => Some(Version { commit_ts, value: Some(value) }),
            Mutation::Delete => Some(Version { commit_ts, value: None }),
            Mutation::Lock => None,
        }
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct KeyHistory {
    key: Key,
    pub slot: Slot,
    /// The row at the shard that served the key last.
    pub row: Row,
    /// The latest versions, oldest first.
    versions: VecDeque<Version>,
    /// The latest commit, even if it only locked the key.
    last_commit_ts: Timestamp,
    /// The read with the highest timestamp, and what it returned.
    last_read: (Timestamp, Option<i64>),
}

/// The timestamp that a record is stored under, and the start timestamp of its transaction.
pub(super) fn timestamps(write: Write) -> (Timestamp, Timestamp) {
    match write {
        Write::Commit { start_ts, commit_ts, .. } => (commit_ts, start_ts),
        Write::Rollback { start_ts } => (start_ts, start_ts),
    }
}

/// The records of `row` that `other` lacks.
pub(super) fn only_in(row: &Row, other: &Row) -> Vec<Write> {
    if row.writes == other.writes {
        return Vec::new();
    }
    // A row changes near its end, except in garbage collection.
    let (mut own, mut known) = (row.writes.iter().peekable(), other.writes.iter().peekable());
    while own.next_if(|write| known.next_if_eq(write).is_some()).is_some() {}
    let mut known: Vec<Write> = known.copied().collect();
    known.sort_by_key(|write| timestamps(*write));
    let is_missing = |write: &Write| {
        let from = known.partition_point(|known| timestamps(*known) < timestamps(*write));
        let mut equals =
            known.iter().skip(from).take_while(|known| timestamps(**known) == timestamps(*write));
        !equals.any(|known| known == write)
    };
    own.copied().filter(is_missing).collect()
}

impl KeyHistory {
    pub(super) fn new(key: Key, value: Option<i64>) -> KeyHistory {
        let initial = |value| Write::Commit { start_ts: 0, commit_ts: 0, mutation: Mutation::Put(value) };
        KeyHistory {
            key,
            slot: Slot::of(key),
            row: Row { lock: None, writes: value.map(initial).into_iter().collect() },
            versions: VecDeque::from([Version { commit_ts: 0, value }]),
            last_commit_ts: 0,
            last_read: (0, value),
        }
    }

    pub(super) fn is_locked_by(&self, start_ts: Timestamp) -> bool {
        self.row.lock.is_some_and(|lock| lock.start_ts == start_ts)
    }

    /// The version in the snapshot at `ts`, unless it is forgotten.
    pub(super) fn version_at(&self, ts: Timestamp) -> Option<Version> {
        self.versions.iter().rfind(|version| version.commit_ts <= ts).copied()
    }

    /// Whether the row still yields the snapshot at `ts`.
    pub(super) fn stores_snapshot(&self, ts: Timestamp) -> bool {
        let stored = self.row.writes.iter().rev().find_map(|write| match *write {
            Write::Commit { commit_ts, mutation: Mutation::Put(value), .. } if commit_ts <= ts => {
                Some(Some(value))
            }
            Write::Commit { commit_ts, mutation: Mutation::Delete, .. } if commit_ts <= ts => Some(None),
            _ => None,
        });
        self.version_at(ts).is_none_or(|version| version.value == stored.flatten())
    }

    /// `locked` is the version in the key's lock, if its transaction has committed.
    pub(super) fn read(&mut self, ts: Timestamp, value: Option<i64>, locked: Option<Version>) -> Checked {
        self.last_read = self.last_read.max((ts, value));
        self.check_read(ts, value, locked)
    }

    pub(super) fn commit(
        &mut self,
        start_ts: Timestamp,
        commit_ts: Timestamp,
        mutation: Mutation,
    ) -> Checked {
        let other_commit_ts = self.last_commit_ts;
        self.last_commit_ts = other_commit_ts.max(commit_ts);
        if let Some(version) = Version::of(commit_ts, mutation) {
            let position = self.versions.partition_point(|version| version.commit_ts <= commit_ts);
            self.versions.insert(position, version);
            if self.versions.len() > VERSIONS_MAX {
                self.versions.pop_front();
            }
        }
        if other_commit_ts >= start_ts {
            return Err(Violation::WriteConsistency { key: self.key, start_ts, other_commit_ts });
        }
        if commit_ts <= start_ts {
            return Err(Violation::TimestampOrder { ts: commit_ts, earlier: start_ts });
        }
        self.check_last_read(commit_ts, None)
    }

    /// A commit must not change a snapshot that was read before it.
    pub(super) fn check_last_read(&self, commit_ts: Timestamp, locked: Option<Version>) -> Checked {
        let (read_ts, returned) = self.last_read;
        if read_ts >= commit_ts { self.check_read(read_ts, returned, locked) } else { Ok(()) }
    }

    fn check_read(&self, read_ts: Timestamp, returned: Option<i64>, locked: Option<Version>) -> Checked {
        let visible = self.version_at(read_ts).map(|stored| {
            locked.filter(|it| stored.commit_ts < it.commit_ts && it.commit_ts <= read_ts).unwrap_or(stored)
        });
        match visible {
            Some(Version { commit_ts, value: expected }) if expected != returned => {
                Err(Violation::SnapshotIsolation { key: self.key, read_ts, returned, expected, commit_ts })
            }
            _ => Ok(()),
        }
    }
}
