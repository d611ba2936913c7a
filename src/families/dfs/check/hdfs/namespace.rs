//! The invariants of the edit log.

use std::collections::BTreeMap;

use lamplight_check::node_step::{NodeModel, NodeStep, Stop, Verdict};
use lamplight_check::require;
use lamplight_check::rule::CheckedRule;
use lamplight_protocol::{EffectBody, NodeId};

use crate::check::rule_names::NAMESPACE;
use crate::protocol::Word;
use crate::protocol::hdfs::block::Lease;
use crate::protocol::hdfs::{Call, Error, Hdfs, Message, NAME_NODE, Record, Response};

/// The documented size of the retry cache.
const DELETIONS_MAX: u64 = 64;

#[derive(Default)]
pub(super) struct Namespace {
    /// The lease of each file whose last block is under construction.
    open: BTreeMap<Word, Lease>,
    /// The `Delete` calls, by writer and number. Old calls stay, so that a late duplicate does not look new and get a
    /// longer life here than in the retry cache. The simulator's limit on steps bounds them.
    deletions: BTreeMap<(NodeId, u32), Deletion>,
    /// How many arrivals of such calls may have added an entry to the retry cache.
    insertions: u64,
}

struct Deletion {
    /// The value of `insertions` before the call first arrived.
    position: u64,
    /// Whether it found its file. This is unknown until an edit or a response shows it, because the NameNode may
    /// postpone the call.
    found_file: Option<bool>,
}

impl Namespace {
    /// The result of a call that the retry cache must still hold.
    fn cached(&mut self, call: (NodeId, u32)) -> Option<&mut Option<bool>> {
        let deletion = self.deletions.get_mut(&call)?;
        (self.insertions - deletion.position <= DELETIONS_MAX).then_some(&mut deletion.found_file)
    }

    /// A duplicate removes no file and gets the first result, even if that was a failure.
    fn check_deletions(&mut self, step: &NodeStep<'_, Hdfs>, deletes: bool) -> Verdict {
        if let Some((from, Message::Call(caller, Call::Delete))) = step.message() {
            let call = (from, caller.number);
            if self.cached(call).is_some_and(|found_file| found_file.is_some()) {
                require!(
                    !deletes,
                    "deletes a newer {} for a repeated call of {from}",
                    "因 {from} 的重复调用而删除了新建的 {}",
                    caller.file
                );
            } else {
                let new = Deletion { position: self.insertions, found_file: None };
                self.deletions.entry(call).or_insert(new).found_file = deletes.then_some(true);
                self.insertions += 1;
            }
        }
        for (to, message) in step.sends() {
            if let Message::Response(number, response @ (Response::Done | Response::Refused(Error::NotFound))) =
                message
                && let Some(found_file) = self.cached((to, *number))
            {
                let is_done = *response == Response::Done;
                require!(
                    *found_file.get_or_insert(is_done) == is_done,
                    "sends {to} a response that contradicts an earlier result of the same delete call",
                    "发给 {to} 的响应与同一次删除调用先前的结果矛盾"
                );
            }
        }
        Ok(())
    }
}

impl NodeModel<Hdfs> for Namespace {
    /// The highest block ID and stamp that have been durable.
    type Shared = (u32, u32);
    const RULE: CheckedRule = NAMESPACE;

    fn start(
        step: &mut NodeStep<'_, Hdfs>,
        _: Option<Self>,
        _: &mut (u32, u32),
    ) -> Result<Option<Self>, Stop> {
        Ok((step.id == NAME_NODE).then(Namespace::default))
    }

    fn durable((block, stamp): &mut (u32, u32), _: NodeId, record: &Record) {
        if let Record::Edit(.., counters) = record {
            (*block, *stamp) = (counters.block.max(*block), counters.stamp.max(*stamp));
        }
    }

    fn step(&mut self, step: &mut NodeStep<'_, Hdfs>, (block, stamp): &mut (u32, u32)) -> Result<(), Stop> {
        let mut deletes = false;
        for effect in step.effects {
            let EffectBody::Append { record: Record::Edit(name, inode, counters) } = &effect.body else {
                continue;
            };
            require!(
                counters.block >= *block && counters.stamp >= *stamp,
                "has forgotten block IDs or generation stamps that it issued",
                "忘记了自己已分配的块 ID 或世代戳"
            );
            deletes |= inode.is_none();
            let before = self.open.remove(name);
            let Some(inode) = inode.as_ref().filter(|inode| !inode.pipeline.is_empty()) else { continue };
            if let Lease::Held(writer, _) = inode.lease {
                require!(
                    before.is_none_or(|lease| lease == inode.lease),
                    "grants {writer} the lease of {name} without recovering its last block",
                    "没有恢复 {name} 的最后一个块，就把租约授予了 {writer}"
                );
            }
            self.open.insert(*name, inode.lease);
        }
        Ok(self.check_deletions(step, deletes)?)
    }
}
