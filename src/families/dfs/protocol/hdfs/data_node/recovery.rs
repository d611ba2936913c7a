//! Block recovery: a primary DataNode stops writes to the replicas, chooses one length, and has them finalized under the
//! recovery ID as their new stamp. The choice follows Hadoop's `BlockRecoveryWorker.syncBlock`.

use lamplight_protocol::{NodeId, NodeSet};

use super::DataNode;
use crate::protocol::hdfs::block::{Block, ReplicaState};
use crate::protocol::hdfs::{Context, Message, NAME_NODE, Reason, Rule, Timer};

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Recovery {
    /// The block in the NameNode's namespace.
    old: Block,
    /// The recovery ID as the stamp, and the length once it is chosen.
    new: Block,
    awaited: NodeSet,
    /// The current replicas that have been reported.
    replicas: Vec<(NodeId, Block, ReplicaState)>,
    is_updated: bool,
}

impl DataNode {
    pub(super) fn lead_recovery(&mut self, old: Block, id: u32, nodes: Vec<NodeId>, cx: &mut Context) {
        if id <= self.led || self.recovery.as_ref().is_some_and(|other| other.old.id != old.id) {
            return;
        }
        self.led = id;
        let new = Block { id: old.id, stamp: id, length: 0 };
        self.recovery =
            Some(Recovery { old, new, awaited: NodeSet::EMPTY, replicas: Vec::new(), is_updated: false });
        self.ask(nodes.into_iter().collect(), Message::InitRecovery(new), Reason::LeadsRecovery(old.id), cx);
    }

    #[track_caller]
    fn ask(&mut self, nodes: NodeSet, message: Message, why: Reason, cx: &mut Context) {
        if let Some(recovery) = &mut self.recovery {
            recovery.awaited = nodes;
        }
        cx.effects.set_timer(Timer::Recovery, cx.options.timeout_us, why);
        for node in nodes.without(NodeSet::of(cx.id)).iter() {
            cx.effects.send(node, message.clone(), why);
        }
        if nodes.contains(cx.id) {
            self.on_recovery_message(cx.id, message, cx);
        }
    }

    #[track_caller]
    fn respond(&mut self, to: NodeId, message: Message, why: Reason, cx: &mut Context) {
        if to == cx.id {
            self.on_recovery_message(to, message, cx)
        } else {
            self.journal.send(to, message, why, cx.effects)
        }
    }

    pub(super) fn on_recovery_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::InitRecovery(new) => {
                self.fence = self.fence.max(new.id);
                let stored = self.stored.get_mut(&new.id);
                if stored
                    .as_ref()
                    .is_some_and(|own| own.replica.stamp >= new.stamp || own.recovery_id > Some(new.stamp))
                {
                    return;
                }
                let replica = stored.map(|stored| {
                    stored.recovery_id = Some(new.stamp);
                    stored.replica.summary()
                });
                self.respond(from, Message::ReplicaInfo(new, replica), Reason::ReportsReplica(new.id), cx);
            }
            Message::UpdateReplica(new) => {
                let Some(stored) =
                    self.stored.get_mut(&new.id).filter(|own| own.recovery_id == Some(new.stamp))
                else {
                    return;
                };
                // A crash can have shortened the replica since its report, if a duplicate InitRecovery readmitted it.
                if stored.replica.chunks.len() < new.length.into() && !cx.breaks(Rule::RecoverLongest) {
                    return;
                }
                stored.replica.chunks.truncate(new.length.into());
                (stored.replica.stamp, stored.replica.state) = (new.stamp, ReplicaState::Finalized);
                *stored = super::Stored::new(stored.replica.clone());
                let why = Reason::Recovers(stored.replica.block());
                self.commit(new.id, why, cx);
                self.respond(from, Message::ReplicaUpdated(new), why, cx);
            }
            Message::ReplicaInfo(new, replica) => self.count(from, new, replica, cx),
            Message::ReplicaUpdated(new) => self.count(from, new, None, cx),
            _ => {}
        }
    }

    fn count(&mut self, from: NodeId, new: Block, replica: Option<(Block, ReplicaState)>, cx: &mut Context) {
        let Some(recovery) =
            self.recovery.as_mut().filter(|own| own.new == new && own.awaited.contains(from))
        else {
            return;
        };
        recovery.awaited.remove(from);
        recovery.is_updated = new.length > 0;
        let current = replica.filter(|(block, _)| block.stamp >= recovery.old.stamp);
        recovery.replicas.extend(current.map(|(block, state)| (from, block, state)));
        if recovery.awaited.is_empty() {
            self.advance_recovery(cx)
        } else {
            cx.effects.note(Reason::AwaitsReplicas)
        }
    }

    /// Ends a phase, because all DataNodes have responded or its time is up.
    pub(super) fn advance_recovery(&mut self, cx: &mut Context) {
        let Some(mut recovery) = self.recovery.take() else { return };
        if recovery.new.length == 0
            && let Some((length, nodes)) = choose(&recovery.replicas, cx)
        {
            recovery.new.length = length;
            let new = recovery.new;
            self.recovery = Some(recovery);
            return self.ask(nodes, Message::UpdateReplica(new), Reason::ChoosesLength(new), cx);
        }
        let Recovery { old, new, awaited, replicas, is_updated } = recovery;
        // A silent DataNode may have the only copy. An empty replica proves that no byte was synced.
        let is_empty = new.length == 0 && old.length == 0 && (awaited.is_empty() || !replicas.is_empty());
        let why = if is_updated || is_empty {
            Reason::ReportsRecovery(new)
        } else {
            Reason::AbortsRecovery(new.id)
        };
        cx.effects.cancel_timer(Timer::Recovery, why);
        if is_updated || is_empty {
            self.journal.send(NAME_NODE, Message::CommitSync(new), why, cx.effects);
        }
    }
}

/// The new length, and the DataNodes that take part. A finalized replica decides the length. Otherwise it is the shortest
/// among the replicas in the best state, each of which received every acknowledged byte.
fn choose(replicas: &[(NodeId, Block, ReplicaState)], cx: &mut Context) -> Option<(u8, NodeSet)> {
    let usable = || replicas.iter().filter(|(_, block, _)| block.length > 0);
    let best_state = usable().map(|(.., state)| *state).min()?;
    let best = || usable().filter(|(.., state)| *state == best_state);
    if best_state == ReplicaState::Finalized {
        // Attempts that were never committed can have left different lengths.
        let length = best().max_by_key(|(_, block, _)| block.stamp)?.1.length;
        let same = usable()
            .filter(|(_, block, state)| block.length == length && *state != ReplicaState::WaitingForRecovery);
        return Some((length, same.map(|(node, ..)| *node).collect()));
    }
    let lengths = || best().map(|(_, block, _)| block.length);
    let (shortest, longest) = (lengths().min()?, lengths().max()?);
    let length = if shortest < longest && cx.breaks(Rule::RecoverLongest) { longest } else { shortest };
    Some((length, best().map(|(node, ..)| *node).collect()))
}
