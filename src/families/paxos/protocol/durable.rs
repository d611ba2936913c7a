//! What must not be said before the disk holds it.
//!
//! An acceptor has to have its answer in stable storage before it sends it, and a proposer the number of its
//! ballot before it uses it ("Paxos Made Simple" §2.5). Whatever depends on a write is held back here until its
//! sync has finished.

use lamplight_protocol::SyncId;
use serde::Serialize;

/// How many things may wait for the disk. A disk that hangs must not cost memory without end; whoever asked for an
/// answer that is dropped asks again.
pub const HELD_MAX: usize = 4_096;

/// The syncs of a node, one for each write, and things to be done in order, each once all that was written before it is
/// durable.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Syncs<T> {
    issued: u64,
    finished: u64,
    /// The sync after the log was replaced last.
    replaced: u64,
    held: lamplight_protocol::AfterSync<T>,
}

impl<T> Default for Syncs<T> {
    fn default() -> Self {
        Syncs { issued: 0, finished: 0, replaced: 0, held: Default::default() }
    }
}

impl<T> Syncs<T> {
    /// The number for the next sync.
    pub fn issue(&mut self) -> SyncId {
        self.issued += 1;
        SyncId(self.issued)
    }

    /// The number for the sync after the whole log was replaced.
    pub fn issue_for_replacement(&mut self) -> SyncId {
        let sync = self.issue();
        self.held.wait_for_new_log(sync);
        self.replaced = sync.0;
        sync
    }

    /// Whether a new log is on its way. Another one after it would only put off what waits for the first.
    pub fn is_being_replaced(&self) -> bool {
        self.finished < self.replaced
    }

    /// Whether the sync that a process starts with has yet to finish.
    #[cfg(feature = "scene")]
    pub(crate) fn awaits_first(&self) -> bool {
        self.finished == 0 && self.issued > 0
    }

    /// Whether everything that was written is durable.
    pub fn is_settled(&self) -> bool {
        self.finished >= self.issued
    }

    /// Holds something back until the sync that was issued last has finished. What is held when nothing is
    /// under way is ready at once.
    #[inline]
    pub fn hold(&mut self, item: T) {
        self.held.hold(SyncId(self.issued), item);
    }

    /// Whether so much is held back that an answer has to be dropped instead.
    pub fn is_full(&self) -> bool {
        self.held.len() >= HELD_MAX
    }

    /// Notes that a sync has finished, and with it all that were issued before it.
    pub fn finish(&mut self, sync: SyncId) {
        self.finished = self.finished.max(sync.0.min(self.issued));
    }

    /// The next thing that may be done.
    #[inline]
    pub fn pop_ready(&mut self) -> Option<T> {
        self.held.release(SyncId(self.finished))
    }

    /// What still waits for the disk, in order.
    pub fn held(&self) -> impl ExactSizeIterator<Item = &T> {
        self.held.iter()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_held_comes_out_in_order_and_not_before_its_own_sync() {
        let mut syncs = Syncs::default();
        syncs.hold("nothing to wait for");
        assert_eq!(syncs.pop_ready(), Some("nothing to wait for"));
        let first = syncs.issue();
        syncs.hold("first");
        let second = syncs.issue();
        syncs.hold("second");
        assert_eq!(syncs.pop_ready(), None);
        syncs.finish(first);
        assert_eq!(syncs.pop_ready(), Some("first"));
        assert_eq!(syncs.pop_ready(), None, "its own sync has not finished");
        assert!(!syncs.is_settled());
        syncs.finish(second);
        assert_eq!(syncs.pop_ready(), Some("second"));
        assert!(syncs.is_settled());
    }

    #[test]
    fn what_was_on_its_way_when_the_log_is_replaced_waits_for_the_new_log() {
        let mut syncs = Syncs::default();
        let before = syncs.issue();
        syncs.hold("written to the old log");
        let replacement = syncs.issue_for_replacement();
        syncs.finish(before);
        assert_eq!(syncs.pop_ready(), None);
        syncs.finish(replacement);
        assert_eq!(syncs.pop_ready(), Some("written to the old log"));
    }

    #[test]
    fn a_finished_sync_covers_all_that_were_issued_before_it_and_an_unknown_one_covers_nothing_more() {
        let mut syncs = Syncs::default();
        syncs.issue();
        syncs.hold("first");
        let second = syncs.issue();
        syncs.hold("second");
        syncs.finish(second);
        syncs.issue();
        syncs.hold("third");
        syncs.finish(second);
        assert_eq!(
            [syncs.pop_ready(), syncs.pop_ready(), syncs.pop_ready()],
            [Some("first"), Some("second"), None]
        );
    }
}
