//! The invariants of `Zab.tla`, and the guarantees to clients.
//!
//! The specification compares the servers' current states. This monitor compares each delivery with everything that any
//! server has ever delivered, so a crash cannot hide a violation.

use std::sync::Arc;

use lamplight_protocol::chunked::Chunked;
use lamplight_protocol::sorted::{SharedMap, SortedMap};
use lamplight_protocol::{EffectBody, Monitor, NodeId, NodeSet, Observation};
use serde::Serialize;

use super::{Label, Options, Phase, Reason, Record, Server, State, SyncKind, Tree, Txn, Zab, Zxid};

/// How many transactions and epochs the monitor remembers. Older ones are not checked.
const MEMORY: usize = 4_096;

/// A violated invariant, with the two facts that contradict each other.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[non_exhaustive]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum Violation {
    /// Two servers lead the same epoch at the same time.
    Leadership1 { epoch: u32, first: NodeId, second: NodeId },
    /// Two servers have led the same epoch.
    Leadership2 { epoch: u32, first: NodeId, second: NodeId },
    /// A server's snapshot ends at `zxid`, but another server delivered `expected` at that position.
    PrefixConsistency { node: NodeId, zxid: Zxid, other: NodeId, expected: Zxid },
    /// PrefixConsistency too: a server's snapshot is not the result of the transactions up to its `zxid`.
    SnapshotContents { node: NodeId, zxid: Zxid },
    /// A server delivered a transaction that no leader proposed.
    Integrity { node: NodeId, zxid: Zxid },
    /// A server delivered `zxid` where another delivered `expected`, and neither has the other's transaction.
    Agreement { node: NodeId, zxid: Zxid, other: NodeId, expected: Zxid },
    /// A server delivered `zxid` without `expected`, which another server delivered before it.
    TotalOrder { node: NodeId, zxid: Zxid, other: NodeId, expected: Zxid },
    /// A server delivered `zxid` directly after `previous`, skipping a proposal of the same leader.
    LocalPrimaryOrder { node: NodeId, zxid: Zxid, previous: Zxid },
    /// A server delivered `zxid` after `previous`, which is of a later epoch. It may have restarted in between.
    GlobalPrimaryOrder { node: NodeId, zxid: Zxid, previous: Zxid },
    /// A leader broadcasts in `epoch` without `missing`, which another server delivered in an earlier epoch.
    PrimaryIntegrity { leader: NodeId, epoch: u32, other: NodeId, missing: Zxid },
    /// A client got a result as of `zxid` after it had seen `seen`.
    SessionOrder { node: NodeId, zxid: Zxid, seen: Zxid },
    /// A write or sync completed as of `zxid`, although a write had completed as of `completed` before it was sent.
    Linearizability { node: NodeId, request: Label, zxid: Zxid, completed: Zxid },
}

/// What a node has seen since it started.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Seen {
    /// The last zxid that it delivered or, as a client, was told.
    zxid: Zxid,
    /// [`Invariants::completed`] when it sent its request in flight.
    floor: Zxid,
}

/// A position in the sequence that all servers must deliver.
#[derive(Clone, PartialEq, Debug)]
struct Delivered {
    zxid: Zxid,
    /// The first server that delivered it.
    by: NodeId,
    /// `None` if no leader is known to have proposed it.
    txn: Option<Arc<Txn>>,
}

/// The monitor of a cluster.
#[derive(Clone, PartialEq, Debug)]
pub struct Invariants {
    /// The transaction at each position, from 1.
    history: Chunked<Delivered>,
    /// The result of the transactions that are too old to remember.
    base: Tree,
    proposals: SharedMap<Zxid, Arc<Txn>>,
    /// Proposals up to this one have been forgotten.
    forgotten: Zxid,
    leaders: Arc<SortedMap<u32, NodeId>>,
    seen: Vec<Seen>,
    /// The highest zxid that each server has delivered, across restarts and snapshots.
    highest: Vec<Zxid>,
    running: NodeSet,
    /// The zxid of the latest write whose client has its response.
    completed: Zxid,
}

#[cfg(feature = "scene")]
impl Invariants {
    /// The last `count` transactions that any server has delivered, in order.
    pub(crate) fn last_delivered(&self, count: u64) -> impl Iterator<Item = Zxid> {
        let first = self.history.end().saturating_sub(count).max(self.history.start());
        self.history.iter_from(first).map(|delivered| delivered.zxid)
    }

    /// The first server that led this epoch.
    pub(crate) fn first_leader(&self, epoch: u32) -> Option<NodeId> {
        self.leaders.get(&epoch).copied()
    }
}

impl Invariants {
    fn on_new_epoch(&mut self, epoch: u32, step: &Observation<'_, Zab>) -> Option<Violation> {
        let leaders = Arc::make_mut(&mut self.leaders);
        if leaders.len() >= MEMORY {
            leaders.pop_first();
        }
        let (first, second) = (*leaders.entry(epoch).or_insert(step.node), step.node);
        let rival = step.nodes.get(first.index()).filter(|_| first != second)?.as_ref().and_then(Zab::server);
        let still_leads = rival.is_some_and(|rival| {
            rival.state() == Some(State::Leading)
                && rival.phase() >= Some(Phase::Synchronization)
                && rival.current_epoch() == epoch
        });
        Some(if still_leads {
            Violation::Leadership1 { epoch, first, second }
        } else {
            Violation::Leadership2 { epoch, first, second }
        })
    }

    fn on_proposal(&mut self, txn: &Arc<Txn>) {
        self.proposals.insert(txn.zxid, txn.clone());
        let oldest = self.proposals.keys().next().copied();
        if let Some(oldest) = oldest.filter(|_| self.proposals.len() > MEMORY) {
            self.proposals.remove(&oldest);
            self.forgotten = oldest.max(self.forgotten);
        }
    }

    fn on_delivery(&mut self, node: NodeId, server: &Server, zxid: Zxid, position: u64) -> Option<Violation> {
        let previous = std::mem::replace(&mut self.seen.get_mut(node.index())?.zxid, zxid);
        let highest = self.highest.get_mut(node.index())?;
        *highest = zxid.max(*highest);
        // After a restart, a server delivers the same sequence again from its snapshot on.
        let is_in_sequence = position < self.history.start()
            || self.history.get(position).is_some_and(|known| known.zxid == zxid);
        let later = if is_in_sequence { previous } else { *highest };
        if position == self.history.end() {
            self.extend_history(Delivered { zxid, by: node, txn: self.proposals.get(&zxid).cloned() });
        }
        let logged = server.log().and_then(|log| log.get(zxid));
        let is_proposed =
            self.proposals.get(&zxid).is_some_and(|txn| logged.is_none_or(|logged| logged == txn));
        if !is_proposed && zxid > self.forgotten {
            return Some(Violation::Integrity { node, zxid });
        }
        if zxid.epoch < later.epoch {
            return Some(Violation::GlobalPrimaryOrder { node, zxid, previous: later });
        }
        if zxid.counter > 1 && previous != (Zxid { counter: zxid.counter - 1, ..zxid }) {
            return Some(Violation::LocalPrimaryOrder { node, zxid, previous });
        }
        let &Delivered { zxid: expected, by: other, .. } =
            self.history.get(position).filter(|known| known.zxid != zxid)?;
        Some(match self.history.iter_from(position).find(|known| known.zxid == zxid) {
            Some(known) => Violation::TotalOrder { node, zxid, other: known.by, expected },
            None => Violation::Agreement { node, zxid, other, expected },
        })
    }

    fn extend_history(&mut self, delivered: Delivered) {
        self.history.push(delivered);
        let oldest = self.history.end().saturating_sub(MEMORY as u64 + 1);
        if oldest > 0 {
            if let Some(txn) = self.history.get(self.base.applied() + 1).and_then(|known| known.txn.as_ref())
            {
                self.base.apply(txn);
            }
            self.history.forget_before(oldest + 1);
        }
    }

    /// The result of the first `count` transactions, unless one of them is unknown.
    fn replay(&self, count: u64) -> Option<Tree> {
        let mut tree = self.base.clone();
        for position in tree.applied() + 1..=count {
            tree.apply(self.history.get(position)?.txn.as_ref()?);
        }
        (tree.applied() == count).then_some(tree)
    }

    /// The server has loaded a snapshot, from its disk or from its leader.
    fn on_snapshot(&mut self, node: NodeId, server: &Server) -> Option<Violation> {
        let tree = server.tree()?;
        let zxid = tree.last_zxid();
        self.seen.get_mut(node.index())?.zxid = zxid;
        let &Delivered { zxid: expected, by: other, .. } = self.history.get(tree.applied())?;
        if zxid != expected {
            return Some(Violation::PrefixConsistency { node, zxid, other, expected });
        }
        (self.replay(tree.applied())? != *tree).then_some(Violation::SnapshotContents { node, zxid })
    }

    fn primary_integrity(&self, leader: NodeId, server: &Server) -> Option<Violation> {
        let (epoch, tree) = (server.current_epoch(), server.tree()?);
        let &Delivered { zxid: missing, by: other, .. } = self.history.get(tree.applied() + 1)?;
        let is_missing = missing.epoch < epoch && missing > tree.last_zxid();
        is_missing.then_some(Violation::PrimaryIntegrity { leader, epoch, other, missing })
    }

    fn on_result(&mut self, node: NodeId, request: Label, is_read: bool, zxid: Zxid) -> Option<Violation> {
        let seen = self.seen.get_mut(node.index())?;
        let Seen { zxid: before, floor } = *seen;
        seen.zxid = zxid.max(before);
        if !is_read {
            self.completed = zxid.max(self.completed);
        }
        if zxid < before {
            return Some(Violation::SessionOrder { node, zxid, seen: before });
        }
        (!is_read && zxid < floor).then_some(Violation::Linearizability {
            node,
            request,
            zxid,
            completed: floor,
        })
    }
}

impl Monitor<Zab> for Invariants {
    type Violation = Violation;

    fn new(nodes: u16, options: &Options) -> Self {
        let logs = &options.initial_logs;
        let mut history = Chunked::starting_at(1);
        let mut proposals = SharedMap::new();
        for txn in Options::initial_txns(logs.iter().copied().max().unwrap_or(0)) {
            let holders = (0..).map(NodeId).zip(logs).filter(|(_, length)| **length >= txn.zxid.counter);
            let holders: Vec<NodeId> = holders.map(|(node, _)| node).collect();
            // What a quorum has logged counts as delivered in epoch 1.
            if let Some(holder) = holders.last().filter(|_| holders.len() >= options.quorum()) {
                history.push(Delivered { zxid: txn.zxid, by: *holder, txn: Some(txn.clone()) });
            }
            proposals.insert(txn.zxid, txn);
        }
        let (leaders, running, seen) =
            (Arc::default(), NodeSet::default(), vec![Seen::default(); nodes.into()]);
        Invariants {
            history,
            base: Tree::default(),
            proposals,
            forgotten: Zxid::ZERO,
            leaders,
            seen,
            highest: vec![Zxid::ZERO; nodes.into()],
            running,
            completed: Zxid::ZERO,
        }
    }

    fn observe(&mut self, step: &Observation<'_, Zab>) -> Option<Violation> {
        let node = step.node;
        let Some(subject) = step.subject() else {
            self.running.remove(node);
            *self.seen.get_mut(node.index())? = Seen::default();
            return None;
        };
        let server = subject.server();
        let has_started = self.running.insert(node);
        let mut first = server.filter(|_| has_started).and_then(|server| self.on_snapshot(node, server));
        let mut broadcasts = false;
        for effect in step.effects {
            let found = match (effect.why, &effect.body, server) {
                (Reason::AdoptsEpoch(epoch), ..) => self.on_new_epoch(epoch, step),
                (Reason::Establishes { .. }, ..) => {
                    broadcasts = true;
                    None
                }
                (Reason::Proposes(..), EffectBody::Append { record: Record::Txn(txn) }, _) => {
                    broadcasts = true;
                    self.on_proposal(txn);
                    None
                }
                (Reason::Delivers { zxid, position, .. }, _, Some(server)) => {
                    self.on_delivery(node, server, zxid, position)
                }
                (
                    Reason::WritesHistory { kind: SyncKind::Snap(_), .. } | Reason::WritesHistoryLate,
                    EffectBody::Rewrite { .. },
                    Some(server),
                ) => self.on_snapshot(node, server),
                (Reason::Issues(..), ..) => {
                    self.seen.get_mut(node.index())?.floor = self.completed;
                    None
                }
                (Reason::Completes { request, is_read, zxid, .. }, EffectBody::SetTimer { .. }, _) => {
                    self.on_result(node, request, is_read, zxid)
                }
                _ => None,
            };
            first = first.or(found);
        }
        first.or_else(|| self.primary_integrity(node, server.filter(|_| broadcasts)?))
    }
}
