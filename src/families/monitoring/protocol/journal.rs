//! A node's log on disk, with compaction.

use lamplight_protocol::SyncId;
use lamplight_protocol::wal::{Recovered, Tail};

use super::{Context, Reason, Record};

/// The log is replaced by the node's state after this many appends, or after a quarter of the state's records if that is
/// more, so that the cost per append stays constant.
const SLACK_RECORDS: usize = 256;

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Journal {
    requested: u64,
    /// The first sync of the current file. Earlier ones say nothing about it.
    first_valid: u64,
    appends_left: usize,
}

impl Journal {
    /// Opens the log, and returns the sync after which what was read is durable. A lost or damaged log is replaced by
    /// the records that could be read: monitoring data is not worth refusing to start for.
    pub(super) fn open(disk: &Recovered<Record>, why: Reason, cx: &mut Context) -> (Journal, SyncId) {
        let appends_left = SLACK_RECORDS.saturating_sub(disk.records.len());
        let mut journal = Journal { requested: 0, first_valid: 0, appends_left };
        if disk.records.is_empty() || matches!(disk.tail, Tail::Damaged { .. }) {
            journal.replace(disk.records.iter().skip(1).cloned().collect(), Reason::DiskLost, cx);
        }
        let sync = journal.sync(why, cx);
        (journal, sync)
    }

    /// Appends a record and syncs. `state` must include the record's effect.
    #[track_caller]
    pub(super) fn write(
        &mut self,
        record: Record,
        state: &dyn Fn() -> Vec<Record>,
        why: Reason,
        cx: &mut Context,
    ) -> SyncId {
        if let Some(left) = self.appends_left.checked_sub(1) {
            self.appends_left = left;
            cx.effects.append(record, why);
        } else {
            self.replace(state(), why, cx);
        }
        self.sync(why, cx)
    }

    #[track_caller]
    fn replace(&mut self, mut records: Vec<Record>, why: Reason, cx: &mut Context) {
        records.insert(0, Record::Header);
        (self.first_valid, self.appends_left) = (self.requested + 1, SLACK_RECORDS.max(records.len() / 4));
        cx.effects.rewrite(records, why);
    }

    #[track_caller]
    pub(super) fn sync(&mut self, why: Reason, cx: &mut Context) -> SyncId {
        self.requested += 1;
        cx.effects.sync(SyncId(self.requested), why);
        SyncId(self.requested)
    }

    /// Whether this finished sync makes everything before it durable.
    pub(super) fn covers(&self, sync: SyncId) -> bool {
        sync.0 >= self.first_valid
    }
}
