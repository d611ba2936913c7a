//! The invariants of the edit log.

use std::collections::{BTreeMap, VecDeque};

use lamplight_check::node_step::{NodeModel, NodeStep, Stop};
use lamplight_check::require;
use lamplight_check::rule::CheckedRule;
use lamplight_protocol::{EffectBody, NodeId};

use crate::check::rule_names::NAMESPACE;
use crate::protocol::Word;
use crate::protocol::hdfs::block::Lease;
use crate::protocol::hdfs::{Call, Hdfs, Message, NAME_NODE, Record};

/// The documented size of the retry cache.
const DELETIONS_MAX: usize = 64;

#[derive(Default)]
pub(super) struct Namespace {
    /// The lease of each file whose last block is under construction.
    open: BTreeMap<Word, Lease>,
    /// The latest `Delete` calls, and whether each has removed a file.
    deletions: VecDeque<((NodeId, u32), bool)>,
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
        if let Some((from, Message::Call(caller, Call::Delete))) = step.message() {
            let deletion = ((from, caller.number), deletes);
            require!(
                !deletes || !self.deletions.contains(&deletion),
                "deletes a newer {} for a repeated call of {from}",
                "因 {from} 的重复调用而删除了新建的 {}",
                caller.file
            );
            self.deletions.push_front(deletion);
            self.deletions.truncate(DELETIONS_MAX);
        }
        Ok(())
    }
}
