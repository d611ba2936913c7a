//! What a node's log says, and what compaction may do to it.

use std::collections::BTreeMap;

use lamplight_check::node_step::Verdict;
use lamplight_check::require;

use super::Step;
use crate::protocol::Ballot;
use crate::protocol::multi::{Message, Record, Report, Slot, Value};

/// The records that the node has written, durable or not.
#[derive(Default)]
pub(super) struct Log {
    pub(super) promise: Option<Ballot>,
    pub(super) accepted: BTreeMap<Slot, (Ballot, Value)>,
    pub(super) chosen: BTreeMap<Slot, Value>,
    /// For each slot, the proposal that the accepted one replaced.
    pub(super) replaced: BTreeMap<Slot, Report>,
    /// The last slot in the snapshot.
    pub(super) snapshot: Slot,
    pub(super) trimmed: Slot,
}

impl Log {
    pub(super) fn of(records: &[Record]) -> Log {
        let mut log = Log::default();
        records.iter().for_each(|record| log.read(record));
        log
    }

    fn read(&mut self, record: &Record) {
        match record {
            Record::Formatted { .. } => {}
            Record::Promised { ballot } => self.promise = self.promise.max(Some(*ballot)),
            Record::Accepted { slot, ballot, value } => {
                self.promise = self.promise.max(Some(*ballot));
                if let Some((old, value)) = self.accepted.insert(*slot, (*ballot, value.clone())) {
                    self.replaced.insert(*slot, Report { slot: *slot, accepted: Some(old), value });
                }
            }
            Record::Chosen { slot } => {
                self.chosen.extend(self.accepted.get(slot).map(|(_, value)| (*slot, value.clone())));
            }
            Record::Learned { slot, value } => drop(self.chosen.insert(*slot, value.clone())),
            Record::Snapshot { through, trimmed, .. } => (self.snapshot, self.trimmed) = (*through, *trimmed),
        }
    }

    pub(super) fn append(&mut self, record: &Record) -> Verdict {
        if let (Record::Promised { ballot } | Record::Accepted { ballot, .. }, Some(promise)) =
            (record, self.promise)
        {
            require!(
                *ballot >= promise,
                "logged ballot {ballot} after it had promised {promise}",
                "在承诺 {promise} 之后把提案编号 {ballot} 写入了日志"
            );
        }
        self.read(record);
        Ok(())
    }

    pub(super) fn rewrite(&mut self, step: &Step<'_>, records: &[Record]) -> Verdict {
        let new = Log::of(records);
        let Log { snapshot, trimmed, .. } = new;
        require!(
            records.first() == Some(&Record::Formatted { node: step.id }),
            "compacted its log without the header",
            "压缩日志时遗漏了文件头"
        );
        require!(
            new.promise == self.promise,
            "changed its promise during log compaction",
            "在日志压缩时改变了承诺"
        );
        require!(
            trimmed <= snapshot,
            "discarded slot {trimmed}, but its snapshot ends at slot {snapshot}",
            "丢弃了槽位 {trimmed}，但它的快照止于槽位 {snapshot}"
        );
        require!(
            new.accepted.iter().eq(self.accepted.range(trimmed + 1..))
                && new.chosen.iter().eq(self.chosen.range(trimmed + 1..)),
            "compacted its log up to slot {trimmed}, but the new log does not hold exactly the later slots",
            "把日志压缩到槽位 {trimmed}，但新日志的内容与其后的槽位不一致"
        );
        if !matches!(step.message(), Some((_, Message::Snapshot { .. }))) {
            let (every, last) = (u64::from(step.options.snapshot_every_slots), self.snapshot);
            require!(
                every > 0 && snapshot >= last + every,
                "took a snapshot at slot {snapshot} after one at slot {last}, with snapshot_every_slots {every}",
                "在槽位 {last} 的快照之后，又在槽位 {snapshot} 生成快照，而 snapshot_every_slots 为 {every}"
            );
            let kept = u64::from(step.options.kept_slots);
            require!(
                trimmed == snapshot.saturating_sub(kept).max(self.trimmed),
                "took a snapshot at slot {snapshot} and discarded the slots up to {trimmed}, with kept_slots {kept}",
                "在槽位 {snapshot} 生成快照并丢弃了 {trimmed} 及之前的槽位，而 kept_slots 为 {kept}"
            );
        }
        *self = new;
        Ok(())
    }

    /// What a Promise must report about the slots from `first` on.
    pub(super) fn reports(&self, first: Slot) -> Vec<Report> {
        let accepted = self.accepted.range(first..).filter(|(slot, _)| !self.chosen.contains_key(slot));
        let accepted = accepted.map(|(slot, (ballot, value))| (*slot, Some(*ballot), value));
        let chosen = self.chosen.range(first..).map(|(slot, value)| (*slot, None, value));
        let report =
            |(slot, accepted, value): (Slot, _, &Value)| Report { slot, accepted, value: value.clone() };
        let mut reports: Vec<Report> = accepted.chain(chosen).map(report).collect();
        reports.sort_by_key(|report| report.slot);
        reports
    }
}
