//! Lease expiry, and the NameNode's part in block recovery.

use lamplight_protocol::NodeId;

use super::NameNode;
use crate::protocol::Word;
use crate::protocol::hdfs::block::{Block, Lease};
use crate::protocol::hdfs::{Context, Order, Reason, Rule};

/// The hard limit, in soft limits.
const HARD_LIMIT: u64 = 4;
/// How long one attempt at block recovery may take, in timeouts.
const ATTEMPT_TIMEOUTS: u64 = 4;

impl NameNode {
    pub(super) fn idle_us(&self, name: Word, cx: &Context) -> u64 {
        cx.since_us(self.touched_us.get(&name).copied().unwrap_or(0))
    }

    pub(super) fn renew(&mut self, from: NodeId, stream: u32, cx: &mut Context) {
        if let Some((name, _)) = self.files.iter().find(|(_, inode)| inode.lease == Lease::Held(from, stream))
        {
            self.touched_us.insert(*name, cx.now_us());
            cx.effects.note(Reason::RenewsLease(from));
        }
    }

    pub(super) fn expire_leases(&mut self, cx: &mut Context) {
        for name in Vec::from_iter(self.files.keys().copied()) {
            if self.idle_us(name, cx) >= HARD_LIMIT * cx.options.lease_us {
                self.recover_lease(name, cx);
            }
        }
    }

    /// Revokes the lease, if a writer holds it. Returns whether the file is closed.
    pub(super) fn recover_lease(&mut self, name: Word, cx: &mut Context) -> bool {
        let mut inode = match self.files.get(&name) {
            Some(inode) if matches!(inode.lease, Lease::Held(..)) => inode.clone(),
            other => return other.is_none_or(|inode| inode.lease == Lease::Closed),
        };
        let why = if inode.pipeline.is_empty() {
            Reason::Closes(name)
        } else if cx.breaks(Rule::SkipBlockRecovery) {
            inode.blocks.pop_if(|last| last.length == 0);
            inode.pipeline.clear();
            Reason::ClosesWithoutRecovery(name)
        } else {
            Reason::RevokesLease(name)
        };
        let is_closed = inode.pipeline.is_empty();
        inode.lease = if is_closed { Lease::Closed } else { Lease::Recovering(0) };
        self.edit(name, Some(inode), why, cx);
        is_closed
    }

    /// The first DataNode of the block to send a heartbeat becomes the primary. Each attempt has a higher recovery ID.
    pub(super) fn order_recovery(&mut self, primary: NodeId, cx: &mut Context) -> Option<Order> {
        let due = self.files.iter().filter_map(|(name, inode)| {
            let Lease::Recovering(id) = inode.lease else { return None };
            let block = inode.under_construction()?;
            let nodes = self.candidates(block, inode);
            let is_due = id == 0 || self.idle_us(*name, cx) >= ATTEMPT_TIMEOUTS * cx.options.timeout_us;
            (is_due && nodes.contains(&primary)).then_some((*name, inode, block, nodes))
        });
        // The file that has waited longest comes first, so one that cannot be recovered does not starve the others.
        let (name, inode, block, nodes) = due.max_by_key(|entry| self.idle_us(entry.0, cx))?;
        let mut inode = inode.clone();
        let id = self.next_stamp();
        inode.lease = Lease::Recovering(id);
        self.edit(name, Some(inode), Reason::OrdersRecovery { block: block.id, id, primary }, cx);
        Some(Order::Recover(block, id, nodes))
    }

    /// `commitBlockSynchronization`. Only the latest attempt counts.
    pub(super) fn commit_recovery(&mut self, block: Block, cx: &mut Context) {
        let found = self.files.iter().find(|(_, inode)| inode.lease == Lease::Recovering(block.stamp));
        let Some((&name, inode)) = found.filter(|_| self.safe_mode.is_none()) else { return };
        let mut inode = inode.clone();
        inode.blocks.pop();
        inode.blocks.extend((block.length > 0).then_some(block));
        inode.pipeline.clear();
        inode.lease = Lease::Closed;
        self.edit(name, Some(inode), Reason::CommitsRecovery(block), cx);
    }
}
