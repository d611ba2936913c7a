//! The commands that the response to a heartbeat must carry: reports, recoveries, deletions and copies.

use lamplight_check::{evidence, evidence_word, require};
use lamplight_protocol::NodeId;

use super::block_map::{Listed, rack, share_a_rack};
use super::{NameNodeContract, split};
use crate::check::roles::{Turn, Verdict};
use crate::protocol::hdfs::block::{Inode, Lease};
use crate::protocol::hdfs::message::Version;
use crate::protocol::hdfs::{Block, Hdfs, Message, Order};

/// A recovery is ordered again after this many timeouts.
const ATTEMPT_TIMEOUTS: u64 = 4;
const COPIES_MAX: usize = 2;

/// The commands that the NameNode sends. They decide only where the rules leave a choice.
fn claimed<'a>(turn: &'a Turn<'_, Hdfs>) -> &'a [Order] {
    if let Some((_, Message::Commands(_, orders))) = turn.sent.first() { orders } else { &[] }
}

impl NameNodeContract {
    pub(super) fn on_heartbeat(&mut self, from: NodeId, beat: Version, turn: &Turn<'_, Hdfs>) -> Verdict {
        let reporter = self.map.reporters.entry(from).or_default();
        reporter.heard_us = turn.clock_us();
        let known = reporter.version.filter(|known| known.incarnation == beat.incarnation);
        let Some(known) = known.filter(|known| beat.changes <= known.changes) else {
            let orders = vec![self.report_order(from, false, turn)?];
            let rule = evidence_word!(
                "a DataNode with missing reports is asked for a full one, and for nothing else",
                "对缺少报告的 DataNode，应只要求它发送完整报告"
            );
            self.due.send(from, Message::Commands(beat, orders), rule);
            return Ok(());
        };
        if self.is_in_safe_mode() {
            self.due.rule = evidence_word!(
                "no block is recovered, deleted or copied in safe mode",
                "安全模式下不恢复、删除或复制任何块"
            );
            return Ok(());
        }
        let mut orders = Vec::from_iter(self.recovery(from, turn));
        self.deletions(from, &mut orders, turn)?;
        self.copies(from, &mut orders, turn);
        self.due.rule = evidence_word!(
            "a heartbeat gets exactly the recovery, deletions and copies that the reports justify",
            "心跳应恰好得到报告所要求的恢复、删除和复制命令"
        );
        if !orders.is_empty() {
            self.due
                .messages
                .push((from, Message::Commands(Version { reports: beat.reports, ..known }, orders)));
        }
        Ok(())
    }

    /// A request keeps its number until it is answered, unless a new one is needed.
    fn report_order(&mut self, from: NodeId, is_new: bool, turn: &Turn<'_, Hdfs>) -> Verdict<Order> {
        let reporter = self.map.reporters.entry(from).or_default();
        let number = claimed(turn)
            .iter()
            .find_map(|order| if let Order::Report(number) = order { Some(*number) } else { None });
        if is_new || reporter.requested.is_none() {
            require!(
                number.is_none() || number != reporter.requested && number != reporter.answered,
                "reuses the number of an earlier request for a full report from {from}",
                "向 {from} 索取完整报告时重复使用了先前请求的编号"
            );
            reporter.requested = number;
        }
        let missing = || {
            evidence!(
                "does not ask {from} for a full report, although it cannot rely on the earlier ones",
                "无法依赖先前的报告，却没有要求 {from} 发送完整报告"
            )
        };
        reporter.requested.map(Order::Report).ok_or_else(missing)
    }

    /// Among the files that are due and that this DataNode may have, one that has waited longest.
    fn recovery(&mut self, primary: NodeId, turn: &Turn<'_, Hdfs>) -> Option<Order> {
        let is_claimed = |block: Block| matches!(claimed(turn).first(), Some(Order::Recover(other, ..)) if *other == block);
        let waiting = self.namespace.files.iter().filter_map(|(name, inode)| {
            let (block, idle_us) = (split(inode).1?, self.idle_us(*name, turn));
            let is_due = match inode.lease {
                Lease::Recovering(0) => true,
                Lease::Recovering(_) => idle_us >= ATTEMPT_TIMEOUTS * turn.options.timeout_us,
                Lease::Held(..) | Lease::Closed => false,
            };
            (is_due && self.map.candidates(block, inode).contains(&primary))
                .then_some((idle_us, *name, inode, block))
        });
        let (_, name, inode, block) =
            waiting.max_by_key(|(idle_us, .., block)| (*idle_us, is_claimed(*block)))?;
        let (nodes, inode) = (self.map.candidates(block, inode), inode.clone());
        let id = self.namespace.next_stamp();
        self.edit(name, Some(Inode { lease: Lease::Recovering(id), ..inode }), turn);
        Some(Order::Recover(block, id, nodes))
    }

    /// Whether a replica must be deleted, and whether that is because its block has too many.
    fn fate(&self, node: NodeId, listed: &Listed, turn: &Turn<'_, Hdfs>) -> (bool, bool) {
        let id = listed.block.id;
        let Some(block) = self.namespace.complete_blocks().find(|block| block.id == id) else {
            let mut open = self.namespace.files.values().filter_map(|inode| split(inode).1);
            return (open.all(|block| block.id != id), false);
        };
        let mut others = self.map.listing(id, |other| other.is_good(block) && !other.is_reprieved);
        others.retain(|other| *other != node);
        if listed.is_corrupt || !listed.is_version(block) {
            return (!others.is_empty(), false);
        }
        let is_only_other_rack = others.len() > 1
            && share_a_rack(&others, turn)
            && others.iter().all(|other| rack(*other, turn) != rack(node, turn));
        let is_excess = others.len() >= turn.options.replication.into() && !is_only_other_rack;
        (is_excess, is_excess)
    }

    fn deletions(&mut self, from: NodeId, orders: &mut Vec<Order>, turn: &Turn<'_, Hdfs>) -> Verdict {
        let listed =
            self.map.reporters.get(&from).into_iter().flat_map(|reporter| reporter.replicas.values());
        let fates = Vec::from_iter(listed.map(|listed| self.fate(from, listed, turn)));
        let reporter = self.map.reporters.entry(from).or_default();
        let mut withdraws = false;
        for (listed, (is_deleted, is_excess)) in reporter.replicas.values_mut().zip(fates) {
            if std::mem::replace(&mut listed.is_condemned, is_excess) && !is_deleted {
                (listed.is_reprieved, withdraws) = (true, true);
            }
            orders.extend(is_deleted.then_some(Order::Invalidate(listed.block.id)));
        }
        if reporter.replicas.values().any(|listed| listed.is_reprieved) {
            orders.push(self.report_order(from, withdraws, turn)?);
        }
        Ok(())
    }

    fn copies(&mut self, from: NodeId, orders: &mut Vec<Order>, turn: &Turn<'_, Hdfs>) {
        let Some(own) = self.map.reporters.get(&from).map(|reporter| &reporter.replicas) else { return };
        let available = self.namespace.complete_blocks().filter(|block| {
            own.get(&block.id).is_some_and(|listed| listed.is_good(*block))
                && !self.map.copies.contains_key(&block.id)
        });
        let mut needed = Vec::from_iter(available.filter_map(|block| {
            let holders = self.map.holders(block);
            let is_short = holders.len() < turn.options.replication.into();
            if !is_short && (holders.len() == 1 || !share_a_rack(&holders, turn)) {
                return None;
            }
            let choice = claimed(turn).iter().find_map(|order| match order {
                Order::Transfer(other, to) if *other == block => Some(*to),
                _ => None,
            });
            let excluded = self.map.listing(block.id, |listed| listed.is_version(block));
            let to = self.map.target(&holders, &excluded, choice, turn)?;
            (is_short || rack(to, turn) != rack(from, turn)).then_some((holders.len(), block, to))
        }));
        needed.sort_by_key(|(holders, block, _)| (*holders, block.id));
        for (_, block, to) in needed.into_iter().take(COPIES_MAX) {
            self.map.copies.insert(block.id, turn.clock_us());
            orders.push(Order::Transfer(block, to));
        }
    }
}
