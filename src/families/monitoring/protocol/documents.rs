//! The monitor's own list of the index's documents. It outlasts the index's retention, so it also finds the duplicates
//! that the index cannot recognize.

use lamplight_protocol::chunked::Chunked;

/// The index must recognize the IDs of this many batches.
const RETAINED_BATCHES: u64 = 256;
/// Twice as many documents as the index can retain.
const DOCUMENTS_MAX: u64 = 16_384;

#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Document {
    id: u64,
    /// The number of its batch, from 1.
    batch: u64,
    /// The duplicates up to and including this document.
    duplicates: u64,
}

/// The documents, by their number in the index.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Documents {
    list: Chunked<Document>,
    /// The number of the newest batch that has left retention.
    expired: u64,
}

impl Documents {
    pub(super) fn new() -> Documents {
        Documents { list: Chunked::starting_at(0), expired: 0 }
    }

    fn last(&self) -> Document {
        self.list.last().copied().unwrap_or_default()
    }

    pub(super) fn count(&self) -> u64 {
        self.list.end()
    }

    pub(super) fn duplicates(&self) -> u64 {
        self.last().duplicates
    }

    /// Drops the documents that a restarted index no longer has.
    pub(super) fn truncate(&mut self, count: u64) {
        if count < self.list.start() {
            self.list = Chunked::starting_at(count);
        }
        self.list.truncate(count);
        self.expired = self.expired.min(self.last().batch);
    }

    /// Adds a batch, and returns whether it repeats a line that is within retention. Each ID comes with whether the line
    /// has been durable before. If not, an earlier copy can only follow the first `durable` documents.
    pub(super) fn add(&mut self, lines: impl Iterator<Item = (u64, bool)>, durable: u64) -> bool {
        let (batch, mut repeats_retained) = (self.last().batch + 1, false);
        for (id, was_durable) in lines {
            let from = if was_durable { 0 } else { durable };
            let candidates = (from.max(self.list.start())..self.list.end()).rev();
            let earlier = candidates.filter_map(|at| self.list.get(at)).find(|document| document.id == id);
            repeats_retained |= earlier.is_some_and(|document| document.batch > self.expired);
            // A line that has been durable before, and is not in the list, is among the forgotten documents.
            let is_duplicate = earlier.is_some() || was_durable && self.list.start() > 0;
            self.list.push(Document { id, batch, duplicates: self.duplicates() + u64::from(is_duplicate) });
        }
        self.list.forget_before(self.list.end().saturating_sub(DOCUMENTS_MAX));
        self.expired = self.expired.max(batch.saturating_sub(RETAINED_BATCHES));
        repeats_retained
    }
}
