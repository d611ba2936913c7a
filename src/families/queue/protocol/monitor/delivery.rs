//! Which records of a partition the consumer group has processed.
//!
//! After an election that loses records, an offset can hold another record. So a record is identified by its offset and
//! its content.

use std::ops::Range;

use lamplight_protocol::chunked::Chunked;

use super::Violation;
use crate::protocol::log::Log;
use crate::protocol::metadata::Position;
use crate::protocol::{Delivery, Item, Options};

/// The most different records that are remembered for one offset. Each needs an election that loses records.
const RECORDS_PER_OFFSET_MAX: usize = 64;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Deliveries {
    partition: u8,
    /// The records that were processed at each offset, and how often.
    history: Chunked<Vec<(Item, u8)>>,
    /// How often the record that each offset now holds was processed, as far as the group has come.
    pub counts: Chunked<u8>,
    /// Every committed record below this offset has been processed.
    pub complete: u64,
    /// Where `auto_offset_reset = latest` let the group start.
    start: u64,
    /// The lowest offset to which a loss of records has sent a consumer back.
    rewound_to: u64,
    pub skipped: u64,
    pub reprocessed: u64,
}

impl Deliveries {
    pub(super) fn new(partition: u8) -> Deliveries {
        Deliveries {
            partition,
            history: Chunked::starting_at(0),
            counts: Chunked::starting_at(0),
            complete: 0,
            start: 0,
            rewound_to: u64::MAX,
            skipped: 0,
            reprocessed: 0,
        }
    }

    pub(super) fn processed(&self) -> u64 {
        self.counts.end() - self.skipped
    }

    pub(super) fn allow_start_at(&mut self, offset: u64) {
        self.start = self.start.max(offset);
    }

    pub(super) fn allow_rewind_to(&mut self, offset: u64) {
        self.rewound_to = self.rewound_to.min(offset);
    }

    /// How often the committed record at this offset was processed. If there is none, any record counts.
    fn count(&self, offset: u64, committed: &Log) -> u8 {
        let current = committed.get(offset).map(|entry| entry.item);
        let mut records = self.history.get(offset).into_iter().flatten();
        records
            .find(|(item, _)| current.is_none_or(|current| current == *item))
            .map_or(0, |(_, count)| *count)
    }

    /// Brings `counts` up to date at this offset, and extends it that far.
    fn recount(&mut self, offset: u64, committed: &Log) {
        for offset in offset.min(self.counts.end())..=offset {
            let count = self.count(offset, committed);
            self.skipped += u64::from(count == 0);
            match self.counts.get_mut(offset) {
                Some(old) => self.skipped -= u64::from(std::mem::replace(old, count) == 0),
                None => self.counts.push(count),
            }
        }
        while self.complete < committed.end() && self.count(self.complete, committed) > 0 {
            self.complete += 1;
        }
    }

    /// The committed log has lost or gained records at these offsets.
    pub(super) fn on_log_changed(&mut self, offsets: Range<u64>, committed: &Log, options: &Options) {
        self.complete = self.complete.min(offsets.start);
        // Consumers will rewind, so they have not skipped the new records yet.
        if options.auto_offset_reset.is_some() {
            self.skipped -= self.counts.iter_from(offsets.start).filter(|count| **count == 0).count() as u64;
            self.counts.truncate(offsets.start.min(self.counts.end()));
        }
        for offset in offsets {
            if offset < self.counts.end() || (offset < committed.end() && self.count(offset, committed) > 0) {
                self.recount(offset, committed);
            }
        }
    }

    pub(super) fn on_processed(
        &mut self,
        offset: u64,
        item: Item,
        committed: &Log,
        options: &Options,
    ) -> Option<Violation> {
        while self.history.end() <= offset {
            self.history.push(Vec::new());
        }
        let records = self.history.get_mut(offset)?;
        let is_repeated = !records.is_empty();
        if let Some((_, count)) = records.iter_mut().find(|(other, _)| *other == item) {
            *count = count.saturating_add(1);
            self.reprocessed += 1;
        } else {
            records.truncate(RECORDS_PER_OFFSET_MAX - 1);
            records.insert(0, (item, 1));
        }
        let is_current = committed.get(offset).is_some_and(|entry| entry.item == item);
        if is_current || options.auto_offset_reset.is_none() {
            self.recount(offset, committed);
        }
        (is_repeated && offset < self.rewound_to && options.delivery == Delivery::AtMostOnce)
            .then_some(Violation::AtMostOnce { partition: self.partition, offset })
    }

    pub(super) fn on_offset_committed(
        &self,
        old: Position,
        new: Position,
        committed: &Log,
        options: &Options,
    ) -> Option<Violation> {
        let (partition, from, to) = (self.partition, old.offset, new.offset);
        let may_rewind = new.leader_epoch > old.leader_epoch && to > self.rewound_to;
        if (to < from && !may_rewind) || new.leader_epoch < old.leader_epoch {
            return Some(Violation::MonotonicOffsets { partition, from, to });
        }
        // A position among lost records says nothing about the records that have replaced them.
        let last = to.checked_sub(1).and_then(|last| committed.get(last));
        let is_in_log = last.is_some_and(|entry| Some(entry.epoch) == new.last_epoch);
        let offset = if options.delivers_every_record() && is_in_log && self.complete < to {
            self.complete
        } else {
            (from.max(self.start)..to).find(|offset| self.history.get(*offset).is_none_or(Vec::is_empty))?
        };
        (options.delivery == Delivery::AtLeastOnce).then_some(Violation::AtLeastOnce { partition, offset })
    }
}
