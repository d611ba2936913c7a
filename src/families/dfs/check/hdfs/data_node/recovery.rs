//! The rules of block recovery, for its primary and for the other DataNodes.

use lamplight_check::evidence_word;
use lamplight_protocol::{NodeId, NodeSet};

use super::{DataNodeContract, Tracked};
use crate::check::roles::{TimerChange, Turn};
use crate::protocol::hdfs::ReplicaState::{BeingWritten, Finalized, WaitingForRecovery};
use crate::protocol::hdfs::{Block, Hdfs, Message, NAME_NODE, Replica, ReplicaState};

/// The recovery that a primary leads.
pub(super) struct Attempt {
    logged: Block,
    /// The recovery ID, and the chosen length or 0.
    result: Block,
    silent: NodeSet,
    current: Vec<(NodeId, Block, ReplicaState)>,
    has_update: bool,
}

impl Attempt {
    /// The length that the replicas must get, and those that take part.
    fn decision(&self) -> Option<(u8, NodeSet)> {
        let all = |wanted| {
            self.current.iter().filter(move |(_, block, state)| *state == wanted && block.length > 0)
        };
        if let Some((_, newest, _)) = all(Finalized).max_by_key(|(_, block, _)| block.stamp) {
            let equal =
                all(Finalized).chain(all(BeingWritten)).filter(|(_, block, _)| block.length == newest.length);
            return Some((newest.length, equal.map(|(node, ..)| *node).collect()));
        }
        [BeingWritten, WaitingForRecovery].into_iter().find_map(|state| {
            Some((
                all(state).map(|(_, block, _)| block.length).min()?,
                all(state).map(|(node, ..)| *node).collect(),
            ))
        })
    }
}

impl DataNodeContract {
    pub(super) fn lead(&mut self, logged: Block, id: u32, nodes: &[NodeId], turn: &Turn<'_, Hdfs>) {
        self.due.rule = evidence_word!(
            "a primary leads each recovery ID once, and one block at a time",
            "主持者对每个恢复 ID 只主持一次，且一次只恢复一个块"
        );
        if id > self.last_led && self.leading.as_ref().is_none_or(|other| other.logged.id == logged.id) {
            let (result, silent) =
                (Block { stamp: id, length: 0, ..logged }, nodes.iter().copied().collect());
            self.last_led = id;
            self.leading = Some(Attempt { logged, result, silent, current: Vec::new(), has_update: false });
            self.broadcast(
                silent,
                &Message::InitRecovery(result),
                evidence_word!(
                    "a primary asks every DataNode of the block",
                    "主持者应询问该块的每个 DataNode"
                ),
                turn,
            );
        }
    }

    fn broadcast(&mut self, nodes: NodeSet, message: &Message, rule: &'static str, turn: &Turn<'_, Hdfs>) {
        self.due.timer = TimerChange::Set(turn.options.timeout_us);
        nodes.iter().for_each(|node| self.deliver(node, message.clone(), rule, turn));
    }

    /// The primary handles its own part within the step.
    fn deliver(&mut self, to: NodeId, message: Message, rule: &'static str, turn: &Turn<'_, Hdfs>) {
        if to == turn.id {
            self.on_recovery_message(to, &message, turn)
        } else {
            self.due.send(to, message, rule)
        }
    }

    pub(super) fn on_recovery_message(&mut self, from: NodeId, message: &Message, turn: &Turn<'_, Hdfs>) {
        match *message {
            Message::InitRecovery(asked) => {
                let rule = evidence_word!(
                    "a DataNode reports its replica to exactly the recoveries that are newer than it",
                    "DataNode 应恰好向比其副本更新的恢复报告该副本"
                );
                (self.fence, self.due.rule) = (self.fence.max(asked.id), rule);
                let mut tracked = self.replicas.get_mut(&asked.id);
                if let Some(own) = &mut tracked {
                    if asked.stamp <= own.replica.stamp || Some(asked.stamp) < own.recovery_id {
                        return;
                    }
                    own.recovery_id = Some(asked.stamp);
                }
                let info = Message::ReplicaInfo(asked, tracked.map(|own| own.summary()));
                self.deliver(from, info, rule, turn);
            }
            Message::UpdateReplica(result @ Block { id, stamp, length }) => {
                let rule = evidence_word!(
                    "a replica is finalized by exactly the latest recovery that has stopped it, and only if it has the chosen length",
                    "副本应恰好由最近一次停止其写入的恢复来定稿，且必须达到所选的长度"
                );
                self.due.rule = rule;
                if let Some(own) = self.replicas.get_mut(&id).filter(|own| own.recovery_id == Some(stamp))
                    && own.replica.chunks.len() >= length.into()
                {
                    let chunks = own.replica.chunks.iter().take(length.into()).copied().collect();
                    *own = Tracked::new(Replica { id, stamp, state: Finalized, chunks });
                    self.changed(id, rule);
                    self.deliver(from, Message::ReplicaUpdated(result), rule, turn);
                }
            }
            Message::ReplicaInfo(about, _) | Message::ReplicaUpdated(about) => {
                let Some(attempt) =
                    self.leading.as_mut().filter(|own| own.result == about && own.silent.contains(from))
                else {
                    return;
                };
                attempt.silent.remove(from);
                match *message {
                    Message::ReplicaUpdated(_) => attempt.has_update = true,
                    Message::ReplicaInfo(_, Some((block, state))) if block.stamp >= attempt.logged.stamp => {
                        attempt.current.push((from, block, state));
                    }
                    _ => {}
                }
                self.due.rule = evidence_word!(
                    "a primary waits for every DataNode until its timeout",
                    "主持者应等待每个 DataNode，直到超时"
                );
                if attempt.silent.is_empty() {
                    self.end_phase(turn);
                }
            }
            _ => {}
        }
    }

    pub(super) fn end_phase(&mut self, turn: &Turn<'_, Hdfs>) {
        let Some(attempt) = self.leading.take() else { return };
        let is_first_phase = attempt.result.length == 0;
        if let Some((length, silent)) = attempt.decision().filter(|_| is_first_phase) {
            let result = Block { length, ..attempt.result };
            self.leading = Some(Attempt { result, silent, ..attempt });
            let rule = evidence_word!(
                "recovery takes the finalized length, or else the shortest among the current replicas in the best state",
                "恢复应采用已定稿的长度，否则采用状态最好的最新副本中最短的长度"
            );
            return self.broadcast(silent, &Message::UpdateReplica(result), rule, turn);
        }
        let has_proof = attempt.silent.is_empty() || !attempt.current.is_empty();
        self.due.timer = TimerChange::Canceled;
        self.due.rule = evidence_word!(
            "a recovery is committed exactly if a replica was updated, or the block is known to be empty",
            "恢复应恰好在有副本被更新或已知该块为空时提交"
        );
        if attempt.has_update || is_first_phase && attempt.logged.length == 0 && has_proof {
            self.due.messages.push((NAME_NODE, Message::CommitSync(attempt.result)));
        }
    }
}
