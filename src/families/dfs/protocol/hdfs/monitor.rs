//! The invariants and the hazard, checked after every step.
//!
//! Bytes that hsync acknowledged must survive, unless an injected disk fault destroys a current replica of their block and
//! no other is left. Bytes that only hflush acknowledged may also be lost once a DataNode restarts with fewer bytes of
//! their block than it had received.

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{EffectBody, Fault, Input, Monitor, NodeId, NodeSet, Observation};
use serde::Serialize;

use super::name_node::NameNode;
use super::options::WRITERS_MAX;
use super::{Answer, Block, BlockId, Hdfs, NAME_NODE, Operation, Options, Reason, Replica, ReplicaState};

/// Beyond this number, blocks that have left the namespace are forgotten.
const BLOCKS_MAX: usize = 80;

/// A violated invariant.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[expect(missing_docs, reason = "each variant's comment names its fields")]
#[non_exhaustive]
pub enum Violation {
    /// A writer had `length` bytes of `block` acknowledged, but `node` in its pipeline has not received them.
    PipelineAck { block: BlockId, length: u8, node: NodeId },
    /// `promised` bytes of `block` were acknowledged, but `node` keeps only `kept`.
    Durability { block: BlockId, promised: u8, node: NodeId, kept: u8 },
    /// `reader` saw `read` bytes of `block`, although `promised` were acknowledged before its read began.
    Visibility { block: BlockId, promised: u8, reader: NodeId, read: u8 },
    /// The replicas of `block` on two `nodes` have the same `stamp`, and different contents.
    ReplicaAgreement { block: BlockId, stamp: u32, nodes: (NodeId, NodeId) },
    /// The stamp of `node`'s replica of `block` fell `from` one value `to` another.
    MonotonicStamps { block: BlockId, node: NodeId, from: u32, to: u32 },
    /// `reader` returned a byte that no client can have written.
    Integrity { reader: NodeId },
}

/// One DataNode's replica, as it was last seen.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Seen {
    block: Option<Block>,
    /// The most bytes that it ever had, and how many it has claimed to have synced.
    received: u8,
    synced: u8,
    is_finalized: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct Lengths {
    acknowledged: u8,
    synced: u8,
}

/// What writers were told about one block. All numbers are lengths, except for the stamps.
#[derive(Clone, PartialEq, Debug, Default)]
struct Account {
    acknowledged: u8,
    /// What was acknowledged and synced before the namespace cut the block short, until the next acknowledgement.
    before_cut: Option<Lengths>,
    /// What must survive.
    promised: u8,
    synced: u8,
    /// The highest stamp under which a DataNode lost bytes in a crash.
    crash_stamp: u32,
    /// The stamp in the namespace. Replicas with a lower one are stale.
    stamp: u32,
    /// The highest stamp of a replica that an injected disk fault destroyed.
    wiped_stamp: Option<u32>,
    /// Whether bit rot was injected into a replica.
    is_rotted: bool,
    /// With `close_without_sync`, the highest stamp under which a crash undid the finalization of a replica.
    unfinalized_stamp: Option<u32>,
    /// The length in the namespace, unless the block is under construction. It is 0 if the block is not there.
    limit: Option<u8>,
    /// The length when it was last complete.
    completed: u8,
    /// What was promised when each writer's current read began.
    owed: [u8; WRITERS_MAX as usize + 1],
    inode: u32,
    is_deleted: bool,
    replicas: SortedMap<NodeId, Seen>,
}

impl Account {
    /// Whether any DataNode has a current replica, counting the disks of those that are down.
    fn has_replica(&self) -> bool {
        self.replicas.values().any(|seen| seen.block.is_some_and(|block| block.stamp >= self.stamp))
    }

    fn has_lost_disk(&self) -> bool {
        self.wiped_stamp.is_some_and(|stamp| stamp >= self.stamp)
    }

    fn is_wiped_out(&self) -> bool {
        self.has_lost_disk() && !self.has_replica()
    }

    /// Whether crashes have undone an unsynced close, and left no current replica that a reader or a recovery can use.
    fn is_close_undone(&self) -> bool {
        let is_usable = |seen: &Seen| {
            let is_ready = seen.is_finalized || self.limit.is_none();
            is_ready && seen.block.is_some_and(|block| block.stamp >= self.stamp && block.length > 0)
        };
        self.unfinalized_stamp.is_some_and(|stamp| stamp >= self.stamp)
            && !self.replicas.values().any(is_usable)
    }

    /// The acknowledged bytes that the namespace still lists, but no usable replica has.
    fn unbacked(&self) -> u64 {
        if self.is_deleted || self.has_replica() && !self.is_close_undone() {
            0
        } else {
            self.acknowledged.into()
        }
    }

    fn promise_at_most(&mut self, length: u8) {
        self.promised = self.promised.min(length);
        self.synced = self.synced.min(length);
        self.owed = self.owed.map(|owed| owed.min(length));
    }

    /// Compares the acknowledged length with the namespace, and counts the bytes that are gone.
    fn settle(&mut self, block: BlockId, lost: &mut u64) -> Option<Violation> {
        let (kept, promised) = (self.limit.filter(|_| !self.is_deleted)?, self.promised);
        *lost += u64::from(self.acknowledged.saturating_sub(kept));
        if kept < self.acknowledged {
            self.before_cut = Some(Lengths { acknowledged: self.acknowledged, synced: self.synced });
        }
        self.acknowledged = self.acknowledged.min(kept);
        self.promise_at_most(kept);
        let violation = Violation::Durability { block, promised, node: NAME_NODE, kept };
        (kept < promised && !self.is_wiped_out()).then_some(violation)
    }

    /// Notes that a DataNode has no replica. A restart must keep a synced one, and a deletion must leave a current one.
    fn on_absent(&mut self, block: BlockId, node: NodeId, restarts: bool) -> Option<Violation> {
        let seen = self.replicas.get_mut(&node)?;
        let (before, synced) = (seen.block.take(), std::mem::take(&mut seen.synced));
        let was_last = before?.stamp >= self.stamp && !self.has_replica();
        let promised = if restarts {
            synced
        } else if was_last && !self.is_deleted && !self.has_lost_disk() {
            self.promised
        } else {
            0
        };
        (promised > 0).then_some(Violation::Durability { block, promised, node, kept: 0 })
    }
}

/// Compares what writers were told with what the NameNode and the DataNodes hold.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct HdfsMonitor {
    accounts: SortedMap<BlockId, Account>,
    up: NodeSet,
    /// Acknowledged bytes that are no longer in their file.
    dropped: u64,
    /// Whether the input of the current step injects bit rot.
    injects_rot: bool,
    /// The writers whose latest read missed acknowledged bytes.
    pub(crate) short_readers: NodeSet,
    /// The DataNode that served the latest such read.
    pub(crate) short_source: Option<NodeId>,
    pub(crate) pipeline_recoveries: u64,
    pub(crate) block_recoveries: u64,
    pub(crate) copies: u64,
    pub(crate) checksum_errors: u64,
    pub(crate) flushes: u64,
}

impl Monitor<Hdfs> for HdfsMonitor {
    type Violation = Violation;

    fn new(_: u16, _: &Options) -> Self {
        HdfsMonitor::default()
    }

    fn observe_input(&mut self, _: NodeId, _: u64, input: &Input<Hdfs>) {
        self.injects_rot = matches!(input, Input::Operation(Operation::Corrupt));
    }

    fn observe_fault(&mut self, _: u64, fault: Fault) {
        let (Fault::DiskLost(node) | Fault::DiskCorrupted(node)) = fault else { return };
        for account in self.accounts.values_mut() {
            if let Some(seen) = account.replicas.get_mut(&node) {
                account.wiped_stamp = account.wiped_stamp.max(seen.block.take().map(|block| block.stamp));
                seen.synced = 0;
            }
        }
    }

    fn observe(&mut self, step: &Observation<'_, Hdfs>) -> Option<Violation> {
        let Some(subject) = step.subject() else {
            self.up.remove(step.node);
            return None;
        };
        let (restarts, mut found) = (self.up.insert(step.node), None);
        for effect in step.effects {
            let (is_note, appends) =
                (effect.body == EffectBody::Note, matches!(effect.body, EffectBody::Append { .. }));
            let sends = matches!(effect.body, EffectBody::Send { .. });
            match effect.why {
                Reason::Acknowledged { block, synced, pipeline } if is_note => {
                    found = found.or(self.on_ack(block, synced, pipeline));
                }
                Reason::StartsRead(_) if sends => {
                    self.short_readers.remove(step.node);
                    for account in self.accounts.values_mut() {
                        account
                            .owed
                            .get_mut(step.node.index())
                            .into_iter()
                            .for_each(|owed| *owed = account.promised);
                    }
                }
                Reason::HasRead { block, length: read, from } => {
                    let account = self.accounts.get(&block).filter(|account| !account.is_deleted);
                    if let Some(&promised) = account.and_then(|account| account.owed.get(step.node.index()))
                        && read < promised
                    {
                        self.short_readers.insert(step.node);
                        self.short_source = Some(from);
                        found = found.or(Some(Violation::Visibility {
                            block,
                            promised,
                            reader: step.node,
                            read,
                        }));
                    }
                }
                Reason::Deletes(_) if appends => self.on_delete(subject.name_node()),
                Reason::DropsNode(_) | Reason::Replaces(_) if sends => self.pipeline_recoveries += 1,
                Reason::CommitsRecovery(_) if appends => self.block_recoveries += 1,
                Reason::StoresCopy(_) if appends => self.copies += 1,
                Reason::DetectsCorruption(..) => self.checksum_errors += 1,
                Reason::Rots(block) if self.injects_rot => {
                    if let Some(account) = self.accounts.get_mut(&block) {
                        account.is_rotted = true;
                    }
                }
                _ => {}
            }
            if let EffectBody::Reply { answer: Answer::Data(_, text), .. } = &effect.body
                && !text.bytes().all(|byte| byte.is_ascii_lowercase())
            {
                found = found.or(Some(Violation::Integrity { reader: step.node }));
            }
        }
        if restarts || step.effects.iter().any(|effect| matches!(effect.body, EffectBody::Append { .. })) {
            found = found.or(match subject.name_node() {
                Some(name_node) => self.check_namespace(name_node),
                None => self.check_replicas(step, subject, restarts),
            });
        }
        found
    }
}

impl HdfsMonitor {
    /// The hazard: acknowledged bytes of blocks under construction that no hsync has covered.
    pub fn unsynced(&self) -> u64 {
        let open = self.accounts.values().filter(|account| account.limit.is_none() && !account.is_deleted);
        open.map(|account| {
            u64::from(account.acknowledged.saturating_sub(account.synced.max(account.completed)))
        })
        .sum()
    }

    /// Acknowledged bytes that are no longer in their file, or on any disk.
    #[cfg(any(feature = "check", feature = "scene"))]
    pub(crate) fn lost(&self) -> u64 {
        self.dropped + self.accounts.values().map(Account::unbacked).sum::<u64>()
    }

    /// How many bytes of a block its writers have had acknowledged.
    #[cfg(feature = "scene")]
    pub(crate) fn acknowledged(&self, block: BlockId) -> u8 {
        self.accounts.get(&block).map_or(0, |account| account.acknowledged)
    }

    /// The same, including the bytes that have just been cut off.
    #[cfg(feature = "scene")]
    pub(crate) fn expected(&self, block: BlockId) -> u8 {
        let before_cut = self.accounts.get(&block).and_then(|account| account.before_cut);
        before_cut.map_or(self.acknowledged(block), |lengths| lengths.acknowledged)
    }

    /// Whether a block that was cut short had lost bytes in a DataNode's crash.
    #[cfg(feature = "scene")]
    pub(crate) fn has_crash_loss(&self) -> bool {
        self.accounts.values().any(|account| account.before_cut.is_some() && account.crash_stamp > 0)
    }

    /// The lost bytes that are known never to have been covered by an hsync.
    #[cfg(feature = "scene")]
    pub(crate) fn lost_unsynced(&self) -> u64 {
        let of = |account: &Account| match account.before_cut {
            Some(Lengths { acknowledged, synced }) => {
                acknowledged.saturating_sub(synced.max(account.acknowledged)).into()
            }
            None if account.is_close_undone() => account.unbacked().saturating_sub(account.synced.into()),
            None => 0,
        };
        self.accounts.values().map(of).sum()
    }

    /// Whether an injected disk fault destroyed a current replica of this block, and no other is left.
    #[cfg(feature = "check")]
    pub(crate) fn is_wiped_out(&self, block: BlockId) -> bool {
        self.accounts.get(&block).is_some_and(Account::is_wiped_out)
    }

    /// Whether crashes have undone an unsynced close of this block, and left no usable replica.
    #[cfg(feature = "check")]
    pub(crate) fn is_close_undone(&self, block: BlockId) -> bool {
        self.accounts.get(&block).is_some_and(Account::is_close_undone)
    }

    /// Whether an injected disk fault or bit rot touched this block.
    #[cfg(feature = "check")]
    pub(crate) fn is_harmed(&self, block: BlockId) -> bool {
        self.accounts.get(&block).is_some_and(|account| account.is_rotted || account.has_lost_disk())
    }

    fn on_ack(
        &mut self,
        Block { id: block, stamp, length }: Block,
        synced: bool,
        pipeline: NodeSet,
    ) -> Option<Violation> {
        self.flushes += u64::from(!synced);
        let account = self.accounts.get_mut(&block)?;
        account.before_cut = None;
        account.acknowledged = account.acknowledged.max(length);
        if synced || stamp > account.crash_stamp {
            account.promised = account.promised.max(length);
        }
        let mut found = None;
        for node in pipeline.iter() {
            let seen = account.replicas.entry(node).or_default();
            if seen.received < length {
                found = found.or(Some(Violation::PipelineAck { block, length, node }));
            } else if synced && seen.block.is_some_and(|own| own.stamp == stamp) {
                seen.synced = seen.synced.max(length);
            }
        }
        if synced {
            account.synced = account.synced.max(length);
        }
        found.or(account.settle(block, &mut self.dropped))
    }

    fn on_delete(&mut self, name_node: Option<&NameNode>) {
        for account in self.accounts.values_mut() {
            if name_node.is_some_and(|node| node.files.values().all(|inode| inode.id != account.inode)) {
                if account.unbacked() > 0 {
                    self.dropped += u64::from(std::mem::take(&mut account.acknowledged));
                }
                account.is_deleted = true;
            }
        }
    }

    fn check_namespace(&mut self, name_node: &NameNode) -> Option<Violation> {
        for inode in name_node.files.values() {
            for block in &inode.blocks {
                // A crash of the NameNode undoes a deletion that was not yet durable.
                let account = self.accounts.entry(block.id).or_default();
                (account.inode, account.stamp, account.is_deleted) = (inode.id, block.stamp, false);
            }
        }
        let (mut found, mut excess) = (None, self.accounts.len().saturating_sub(BLOCKS_MAX));
        self.accounts.retain(|id, account| {
            account.limit = name_node
                .block(*id)
                .map_or(Some(0), |(block, is_complete)| is_complete.then_some(block.length));
            account.completed = account.limit.unwrap_or(account.completed);
            found = found.or(account.settle(*id, &mut self.dropped));
            let forgets = excess > 0 && account.limit == Some(0);
            excess -= usize::from(forgets);
            !forgets
        });
        found
    }

    fn check_replicas(
        &mut self,
        step: &Observation<'_, Hdfs>,
        subject: &Hdfs,
        restarts: bool,
    ) -> Option<Violation> {
        let (node, own, mut found) = (step.node, subject.data_node()?, None);
        for (&block, account) in self.accounts.iter_mut() {
            let Some(stored) = own.stored.get(&block) else {
                found = found.or(account.on_absent(block, node, restarts));
                continue;
            };
            let (now, seen) = (stored.replica.block(), account.replicas.entry(node).or_default());
            let (before, promised) = (seen.block.replace(now), seen.synced);
            let is_finalized = stored.replica.state == ReplicaState::Finalized;
            let was_finalized = std::mem::replace(&mut seen.is_finalized, is_finalized);
            if restarts && was_finalized && !is_finalized && step.options.close_without_sync {
                account.unfinalized_stamp = account.unfinalized_stamp.max(before.map(|block| block.stamp));
            }
            if before == Some(now) && !is_finalized {
                continue;
            }
            seen.received = seen.received.max(now.length);
            seen.synced = seen.synced.min(now.length);
            match before {
                Some(before) if restarts && now.length < before.length => {
                    if now.length < promised {
                        found =
                            found.or(Some(Violation::Durability { block, promised, node, kept: now.length }));
                    }
                    account.crash_stamp = account.crash_stamp.max(before.stamp);
                    account.promise_at_most(account.synced);
                }
                Some(before) if !restarts && now.stamp < before.stamp => {
                    found = found.or(Some(Violation::MonotonicStamps {
                        block,
                        node,
                        from: before.stamp,
                        to: now.stamp,
                    }));
                }
                _ => {}
            }
            let wrote = |effect: &lamplight_protocol::Effect<Hdfs>| matches!(&effect.body, EffectBody::Append { record: super::Record::Replica(new) } if new.id == block);
            if step.effects.iter().any(wrote) {
                found = found.or(disagreement(&stored.replica, step));
            }
        }
        found
    }
}

/// Replicas with one stamp are prefixes of each other, and equal once finalized. Checksums are compared, so bit rot does
/// not count.
fn disagreement(own: &Replica, step: &Observation<'_, Hdfs>) -> Option<Violation> {
    (0..).map(NodeId).zip(step.nodes).find_map(|(id, node)| {
        let other = &node.as_ref()?.data_node()?.stored.get(&own.id)?.replica;
        let are_finalized = own.state.max(other.state) == ReplicaState::Finalized;
        let differ = own.chunks.iter().zip(&other.chunks).any(|(a, b)| a.checksum != b.checksum)
            || are_finalized && own.chunks.len() != other.chunks.len();
        let violation =
            Violation::ReplicaAgreement { block: own.id, stamp: own.stamp, nodes: (step.node, id) };
        (differ && own.stamp == other.stamp).then_some(violation)
    })
}
