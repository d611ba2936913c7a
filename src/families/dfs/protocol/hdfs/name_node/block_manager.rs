//! Where the replicas are and where they should be: heartbeats, block reports, placement and re-replication.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedMap;

use super::NameNode;
use crate::protocol::hdfs::block::{Block, BlockId, Inode, ReplicaState};
use crate::protocol::hdfs::message::Version;
use crate::protocol::hdfs::{Context, ContextExt, Message, Order, Reason, Rule, Surplus};

/// In heartbeat intervals: when a silent DataNode is considered dead, and when an unconfirmed copy is ordered again.
const DEAD_AFTER: u64 = 4;
const TRANSFER_TIMEOUT: u64 = 3;
/// The most copies that one heartbeat response orders.
const TRANSFERS_MAX: usize = 2;

/// A live DataNode.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Peer {
    heard_us: u64,
    /// The last report that was applied. There is none before the first full report.
    pub(crate) version: Option<Version>,
    /// The number of the full report that the NameNode is waiting for.
    awaited: Option<u32>,
    replicas: SortedMap<BlockId, Reported>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct Reported {
    block: Block,
    state: ReplicaState,
    /// Set if it is corrupt or in excess.
    mark: Option<Surplus>,
    /// It is no longer in excess, but the order to delete it may still arrive. The next full report voids that order.
    is_reprieved: bool,
}

impl Reported {
    fn new(block: Block, state: ReplicaState, mark: Option<Surplus>) -> Reported {
        Reported { block, state, mark, is_reprieved: false }
    }

    fn matches(&self, block: Block) -> bool {
        self.block == block && self.state == ReplicaState::Finalized
    }
}

fn spans_racks(nodes: &[NodeId], cx: &Context) -> bool {
    nodes.windows(2).any(|pair| matches!(pair, [a, b] if cx.rack(*a) != cx.rack(*b)))
}

impl NameNode {
    fn reporters(&self, id: BlockId) -> impl Iterator<Item = (NodeId, &Reported)> {
        self.peers.iter().filter_map(move |(node, peer)| Some((*node, peer.replicas.get(&id)?)))
    }

    /// The live DataNodes with a good finalized replica of exactly this version.
    pub(crate) fn holders(&self, block: Block) -> Vec<NodeId> {
        let good =
            self.reporters(block.id).filter(|(_, replica)| replica.matches(block) && replica.mark.is_none());
        good.map(|(node, _)| node).collect()
    }

    /// The DataNodes that may have a current replica of a block under construction.
    pub(super) fn candidates(&self, block: Block, inode: &Inode) -> Vec<NodeId> {
        let current = self.reporters(block.id).filter(|(_, replica)| replica.block.stamp >= block.stamp);
        let mut nodes: Vec<_> = current.map(|(node, _)| node).collect();
        for node in &inode.pipeline {
            if !nodes.contains(node) {
                nodes.push(*node);
            }
        }
        nodes
    }

    /// The second replica goes to another rack than the first, and the third to the second's rack. Among equally suitable
    /// DataNodes, the one with the fewest replicas is chosen.
    pub(super) fn choose_target(
        &self,
        chosen: &[NodeId],
        excluded: &[NodeId],
        cx: &mut Context,
    ) -> Option<NodeId> {
        let last_rack = chosen.last().filter(|_| !cx.breaks(Rule::IgnoreRacks)).map(|node| cx.rack(*node));
        let wants_same_rack = spans_racks(chosen, cx) && chosen.len() == 2;
        let free = self.peers.iter().filter(|(node, peer)| {
            peer.version.is_some() && !chosen.contains(node) && !excluded.contains(node)
        });
        let best = free.min_by_key(|(node, peer)| {
            (last_rack.is_some_and(|rack| (rack == cx.rack(**node)) != wants_same_rack), peer.replicas.len())
        });
        best.map(|(node, _)| *node)
    }

    pub(super) fn remove_dead(&mut self, cx: &mut Context) {
        self.peers.retain(|node, peer| {
            let is_dead = cx.since_us(peer.heard_us) > DEAD_AFTER * cx.options.heartbeat_us;
            if is_dead {
                cx.effects.note(Reason::DeclaresDead(*node));
            }
            !is_dead
        });
        self.transfers
            .retain(|_, since_us| cx.since_us(*since_us) < TRANSFER_TIMEOUT * cx.options.heartbeat_us);
    }

    /// The NameNode never calls a DataNode. It derives the commands from its current state, so lost ones are repeated.
    pub(super) fn on_heartbeat(&mut self, from: NodeId, version: Version, cx: &mut Context) {
        let peer = self.peers.entry(from).or_default();
        peer.heard_us = cx.now_us();
        let known = peer
            .version
            .filter(|known| known.incarnation == version.incarnation && known.changes >= version.changes);
        let Some(known) = known else {
            let order = Order::Report(*peer.awaited.get_or_insert_with(|| cx.nonce()));
            let message = Message::Commands(version, vec![order]);
            return self.journal.send(from, message, Reason::RequestsReport(from), cx.effects);
        };
        let mut orders = Vec::new();
        if self.safe_mode.is_none() {
            orders.extend(self.order_recovery(from, cx));
            self.order_deletions(from, &mut orders, cx);
            self.order_transfers(from, &mut orders, cx);
        }
        if orders.is_empty() {
            cx.effects.note(Reason::HearsHeartbeat(from));
        } else {
            self.journal.send(
                from,
                Message::Commands(Version { reports: version.reports, ..known }, orders),
                Reason::HearsHeartbeat(from),
                cx.effects,
            );
        }
    }

    fn order_deletions(&mut self, from: NodeId, orders: &mut Vec<Order>, cx: &mut Context) {
        let replicas = self.peers.get(&from).map(|peer| Vec::from_iter(peer.replicas.values().copied()));
        for replica in replicas.unwrap_or_default() {
            let id = replica.block.id;
            let surplus = match self.block(id) {
                None => Some(Surplus::Orphan),
                Some((_, false)) => None,
                Some((block, true)) => self.surplus(from, replica, block, cx),
            };
            if replica.mark == Some(Surplus::Excess) && surplus.is_none() {
                self.reprieve(from, id, cx);
            }
            if replica.mark != Some(Surplus::Corrupt) {
                self.mark(from, replica.block, surplus.filter(|surplus| *surplus == Surplus::Excess));
            }
            if let Some(surplus) = surplus {
                cx.effects.note(Reason::OrdersDeletion(id, from, surplus));
                orders.push(Order::Invalidate(id));
            }
        }
        if let Some(Peer { awaited: Some(number), replicas, .. }) = self.peers.get(&from)
            && replicas.values().any(|replica| replica.is_reprieved)
        {
            cx.effects.note(Reason::RequestsReport(from));
            orders.push(Order::Report(*number));
        }
    }

    /// Withdraws a deletion. Only a report that is requested from now on proves that the DataNode will not execute it.
    fn reprieve(&mut self, node: NodeId, id: BlockId, cx: &mut Context) {
        if let Some(peer) = self.peers.get_mut(&node)
            && let Some(replica) = peer.replicas.get_mut(&id)
        {
            replica.is_reprieved = true;
            peer.awaited = Some(cx.nonce());
        }
    }

    /// Even a stale or corrupt replica is kept while no good one is known.
    fn surplus(&self, node: NodeId, replica: Reported, block: Block, cx: &Context) -> Option<Surplus> {
        let mut others = self.holders(block);
        others.retain(|other| {
            *other != node && self.reporters(block.id).any(|(id, copy)| id == *other && !copy.is_reprieved)
        });
        let first = *others.first()?;
        if !replica.matches(block) {
            return Some(Surplus::Stale);
        }
        if replica.mark == Some(Surplus::Corrupt) {
            return replica.mark;
        }
        let keeps_racks = others.len() == 1 || spans_racks(&others, cx) || cx.rack(first) == cx.rack(node);
        (others.len() >= cx.options.replication.into() && keeps_racks).then_some(Surplus::Excess)
    }

    /// The blocks with the fewest replicas come first.
    fn order_transfers(&mut self, from: NodeId, orders: &mut Vec<Order>, cx: &mut Context) {
        let mut needy = SortedMap::new();
        for block in self.complete_blocks().filter(|block| !self.transfers.contains_key(&block.id)) {
            let holders = self.holders(block);
            let is_short = holders.len() < cx.options.replication.into();
            let has_one_rack = holders.len() > 1 && !spans_racks(&holders, cx);
            if holders.contains(&from) && (is_short || has_one_rack && !cx.breaks(Rule::IgnoreRacks)) {
                let marked = self.reporters(block.id).filter(|(_, replica)| replica.matches(block));
                let excluded: Vec<_> = marked.map(|(node, _)| node).collect();
                let target = self.choose_target(&holders, &excluded, cx);
                if let Some(to) = target.filter(|to| is_short || cx.rack(*to) != cx.rack(from)) {
                    needy.insert((holders.len(), block.id), (block, to));
                }
            }
        }
        for &(block, to) in needy.values().take(TRANSFERS_MAX) {
            self.transfers.insert(block.id, cx.now_us());
            cx.effects.note(Reason::OrdersTransfer { block: block.id, from, to });
            orders.push(Order::Transfer(block, to));
        }
    }

    /// Returns whether the DataNode has reported this version of the block.
    fn mark(&mut self, node: NodeId, block: Block, mark: Option<Surplus>) -> bool {
        let replica = self.peers.get_mut(&node).and_then(|peer| peer.replicas.get_mut(&block.id));
        replica.filter(|replica| replica.block == block).map(|replica| replica.mark = mark).is_some()
    }

    pub(super) fn on_bad_block(&mut self, block: Block, node: NodeId, cx: &mut Context) {
        if self.mark(node, block, Some(Surplus::Corrupt)) {
            self.transfers.remove(&block.id);
            cx.effects.note(Reason::MarksCorrupt(block.id, node));
        }
    }

    pub(super) fn on_block_report(
        &mut self,
        from: NodeId,
        number: u32,
        version: Version,
        replicas: &[(Block, ReplicaState)],
        cx: &mut Context,
    ) {
        let Some(peer) = self.peers.get_mut(&from).filter(|peer| peer.awaited == Some(number)) else {
            return;
        };
        // A report that a later deletion has overtaken would make the deleted replica count again.
        if peer
            .version
            .is_some_and(|known| known.incarnation == version.incarnation && known.changes > version.changes)
            && replicas.iter().any(|(block, _)| !peer.replicas.contains_key(&block.id))
        {
            return;
        }
        let before = std::mem::take(&mut peer.replicas);
        for &(block, state) in replicas {
            let mark = before.get(&block.id).filter(|old| old.block == block).and_then(|old| old.mark);
            peer.replicas.insert(block.id, Reported::new(block, state, mark));
        }
        (peer.version, peer.awaited) = (Some(version), None);
        cx.effects.note(Reason::RecordsReport(from));
    }

    /// After a gap in the incremental reports, the next heartbeat triggers a full one.
    pub(super) fn on_change(
        &mut self,
        from: NodeId,
        version: Version,
        id: BlockId,
        replica: Option<(Block, ReplicaState)>,
        cx: &mut Context,
    ) {
        let is_previous = |known: Version| {
            known.incarnation == version.incarnation && known.changes == version.changes.saturating_sub(1)
        };
        let Some(peer) = self.peers.get_mut(&from).filter(|peer| peer.version.is_some_and(is_previous))
        else {
            return;
        };
        peer.version = Some(version);
        if let Some((block, state)) = replica {
            peer.replicas.insert(id, Reported::new(block, state, None));
            self.transfers.remove(&id);
        } else {
            peer.replicas.remove(&id);
        }
        cx.effects.note(Reason::RecordsReport(from));
    }
}
