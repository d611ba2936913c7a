//! The commit and rollback records of one key.

use std::ops::Range;

use lamplight_protocol::chunked::Chunked;
use serde::ser::SerializeSeq;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{Timestamp, Write};

/// Records by ascending [`Write::ts`]. Copies share the older ones, so a write costs the same however many there are.
#[derive(Clone, PartialEq, Debug)]
pub struct Records(Chunked<Write>);

impl Eq for Records {}

impl Records {
    /// The number of records.
    pub fn len(&self) -> usize {
        self.0.end() as usize
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.0.end() == 0
    }

    /// All records, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Write> {
        self.range(0..self.0.end())
    }

    /// The newest record.
    pub fn last(&self) -> Option<&Write> {
        self.0.last()
    }

    /// The records at or before `ts`.
    pub(super) fn through(&self, ts: Timestamp) -> impl DoubleEndedIterator<Item = &Write> {
        self.range(0..self.count(|write| write.ts() <= ts))
    }

    /// The records at or after `ts`.
    pub(super) fn since(&self, ts: Timestamp) -> impl DoubleEndedIterator<Item = &Write> {
        self.range(self.count(|write| write.ts() < ts)..self.0.end())
    }

    /// A commit is nearly always the newest record, and a rollback a recent one.
    pub(super) fn insert(&mut self, write: Write) {
        let position = self.count(|other| other.ts() <= write.ts());
        let newer: Vec<Write> = self.0.iter_from(position).copied().collect();
        self.0.truncate(position);
        [write].into_iter().chain(newer).for_each(|write| self.0.push(write));
    }

    fn count(&self, is_before: impl Fn(&Write) -> bool) -> u64 {
        self.0.partition_point(0, self.0.end(), is_before)
    }

    fn range(&self, positions: Range<u64>) -> impl DoubleEndedIterator<Item = &Write> {
        positions.filter_map(|position| self.0.get(position))
    }
}

impl Default for Records {
    fn default() -> Self {
        Records(Chunked::starting_at(0))
    }
}

/// The records must already be in order.
impl FromIterator<Write> for Records {
    fn from_iter<I: IntoIterator<Item = Write>>(writes: I) -> Self {
        let mut records = Records::default();
        writes.into_iter().for_each(|write| records.0.push(write));
        records
    }
}

impl Serialize for Records {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut sequence = serializer.serialize_seq(Some(self.len()))?;
        self.iter().try_for_each(|write| sequence.serialize_element(write))?;
        sequence.end()
    }
}

impl<'de> Deserialize<'de> for Records {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Vec::<Write>::deserialize(deserializer)?.into_iter().collect())
    }
}
