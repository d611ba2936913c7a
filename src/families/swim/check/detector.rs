//! Holds every process to the rules of its detector, step by step.
//!
//! What a process must do follows from its disk, its inputs and its clock. Its random choices, such as the target of a probe, are
//! read from its messages and checked against what it was allowed to choose.

use std::collections::BTreeMap;

use lamplight_check::node_step::{NodeModel, NodeStep, Stop};
use lamplight_check::{evidence_word, require};
use lamplight_protocol::wal::Tail;
use lamplight_protocol::{EffectBody, Input, NodeId, NodeSet};
use lamplight_sim::{Cluster, Step};

use super::accuracy::Accuracy;
use super::heartbeats::Deadlines;
use super::list::is_member;
use super::member::Duties;
use super::turn::{Turn, Verdict};
use super::words;
use crate::protocol::{Answer, Belief, Message, Operation, Swim, Timer};

/// How many messages each queue of a slow node holds.
const QUEUE_MAX: usize = 256;

enum Rules {
    Heartbeats(Deadlines),
    Member(Box<Duties>),
}

pub(super) struct Process {
    rules: Rules,
    stall_ms: u16,
    /// `None` if the stalls do not end.
    stalls_left: Option<u16>,
    inbox: Vec<(NodeId, Message)>,
    outbox: Vec<(NodeId, Message)>,
}

impl Process {
    fn new(turn: &mut Turn) -> Process {
        let rules = if turn.options.detector.probes() {
            let disk = turn.disk();
            let stored = disk.records.last().filter(|_| !matches!(disk.tail, Tail::Damaged { .. }));
            Rules::Member(Box::new(Duties::start(stored.copied(), turn)))
        } else {
            Rules::Heartbeats(Deadlines::start(turn))
        };
        Process { rules, stall_ms: 0, stalls_left: None, inbox: Vec::new(), outbox: Vec::new() }
    }

    fn duties(&self) -> Option<&Duties> {
        match &self.rules {
            Rules::Heartbeats(_) => None,
            Rules::Member(duties) => Some(duties),
        }
    }

    fn is_active(&self) -> bool {
        self.duties().is_none_or(|duties| duties.is_active)
    }

    fn belief(&self, of: NodeId) -> Belief {
        match &self.rules {
            Rules::Heartbeats(deadlines) => deadlines.belief(of),
            Rules::Member(duties) => duties.list.belief(of),
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn) -> Verdict {
        match &mut self.rules {
            Rules::Heartbeats(deadlines) => deadlines.on_heartbeat(from, turn),
            Rules::Member(duties) => duties.on_message(from, message, turn)?,
        }
        Ok(())
    }

    fn end_stall(&mut self, turn: &mut Turn) -> Verdict {
        let after_us = u64::from(self.stall_ms) * 1000;
        turn.expect(Timer::Stall, (after_us > 0).then_some(after_us..=after_us));
        for (to, message) in std::mem::take(&mut self.outbox) {
            require!(
                turn.next_send(evidence_word!(
                    "a queued message after a stall",
                    "停滞结束后应发出的排队消息"
                ))? == (to, &message),
                "lost or reordered a queued message to {to}",
                "丢失了一条发给 {to} 的排队消息，或打乱了它的顺序"
            );
        }
        std::mem::take(&mut self.inbox)
            .iter()
            .try_for_each(|(from, message)| self.receive(*from, message, turn))
    }

    fn handle<'a>(
        &mut self,
        input: &Input<Swim>,
        node: &'a Swim,
        durable: Option<Belief>,
        turn: &mut Turn<'a>,
    ) -> Verdict {
        match input {
            Input::Request { client, request, .. } => {
                let members = NodeSet::all(turn.nodes).iter().filter(|node| is_member(self.belief(*node)));
                let answer = if self.is_active() {
                    Answer::Members(turn.id, members.collect())
                } else {
                    Answer::Unavailable
                };
                let reply = EffectBody::Reply { client: *client, request: *request, answer };
                require!(
                    turn.effects.iter().any(|effect| effect.body == reply),
                    "did not respond to {client} with {}",
                    "没有向 {client} 返回{}",
                    words::answer(answer)
                );
                return Ok(());
            }
            Input::Operation(Operation::Slow { ms, stalls }) => {
                (self.stall_ms, self.stalls_left) = (*ms, (*stalls > 0).then_some(*stalls));
                return self.end_stall(turn);
            }
            Input::Timer(Timer::Stall) => {
                self.stalls_left = self.stalls_left.map(|left| left.saturating_sub(1));
                if self.stalls_left == Some(0) {
                    self.stall_ms = 0;
                }
                return self.end_stall(turn);
            }
            Input::Message { from, message } if self.stall_ms == 0 => {
                return self.receive(*from, message, turn);
            }
            Input::Message { from, message } => {
                self.inbox.extend((self.inbox.len() < QUEUE_MAX).then(|| (*from, message.clone())));
                return Ok(());
            }
            Input::Timer(_) | Input::Synced(_) | Input::Operation(_) => {}
        }
        if self.stall_ms > 0 {
            require!(turn.sends.is_empty(), "sent a message during a stall", "在停滞期间发送了消息");
            let queued = node.queued_sends().get(self.outbox.len()..).unwrap_or_default();
            turn.sends = queued.iter().map(|(to, message)| (*to, message)).collect();
            self.outbox.extend_from_slice(queued);
        }
        match (&mut self.rules, input) {
            (Rules::Heartbeats(deadlines), Input::Timer(timer)) => deadlines.on_timer(*timer, turn)?,
            (Rules::Member(duties), Input::Timer(timer)) => duties.on_timer(*timer, turn)?,
            (Rules::Member(duties), Input::Synced(sync)) => duties.on_synced(*sync, durable, turn)?,
            (Rules::Member(duties), Input::Operation(operation)) => duties.on_operation(*operation),
            _ => {}
        }
        Ok(())
    }

    fn finish(&mut self, turn: &Turn, shared: &mut Shared) -> Verdict {
        let node = turn.node;
        for (member, listed) in (0..).map(NodeId).zip(node.view()) {
            let due = self.belief(member);
            require!(
                *listed == due,
                "lists {member} as {}, but its disk and inputs make it {}",
                "将 {member} 记为{}，但按其磁盘和输入应为{}",
                words::belief(*listed),
                words::belief(due)
            );
        }
        turn.finish()?;
        match &mut self.rules {
            Rules::Heartbeats(deadlines) => deadlines.finish(node, turn)?,
            Rules::Member(duties) => duties.finish(node, turn)?,
        }
        require!(
            shared.first_sequences.get(&turn.id).is_none_or(|first| self.first_sequence() != Some(*first)),
            "reuses the sequence numbers of its previous process, so a late Ack can complete a new probe",
            "重复使用上一个进程的序列号，迟到的 Ack 因此可能结束新的探测"
        );
        if self.is_active() && self.stall_ms == 0 {
            shared.responsive.insert(turn.id);
        }
        Ok(())
    }

    fn first_sequence(&self) -> Option<u32> {
        self.duties()?.probes.first_sequence
    }
}

#[derive(Default)]
pub(super) struct Shared {
    durable: BTreeMap<NodeId, Belief>,
    /// The first sequence number of each node's previous process that sent a ping.
    first_sequences: BTreeMap<NodeId, u32>,
    /// The nodes that take part and are not slow.
    responsive: NodeSet,
    accuracy: Accuracy,
}

impl NodeModel<Swim> for Process {
    type Shared = Shared;
    const PROPERTY: Option<&'static str> = Some("detector rules");

    fn start(
        step: &mut NodeStep<'_, Swim>,
        earlier: Option<Self>,
        shared: &mut Shared,
    ) -> Result<Option<Self>, Stop> {
        shared.responsive.remove(step.id);
        shared.first_sequences.extend(earlier.and_then(|old| Some((step.id, old.first_sequence()?))));
        let turn = &mut Turn::of(step);
        let mut process = Process::new(turn);
        process.finish(turn, shared)?;
        Ok(Some(process))
    }

    fn step(&mut self, step: &mut NodeStep<'_, Swim>, shared: &mut Shared) -> Result<(), Stop> {
        let Some(input) = step.input else { return Ok(()) };
        shared.responsive.remove(step.id);
        if self.stall_ms > 0 && step.node.queued_sends().len() >= QUEUE_MAX {
            // A dropped message hides the random choice that it carried.
            return Err(Stop::Undecided("a slow node's send queue overflowed"));
        }
        let turn = &mut Turn::of(step);
        self.handle(input, step.node, shared.durable.get(&step.id).copied(), turn)?;
        self.finish(turn, shared)?;
        if let Some(accused) = turn.accused {
            step.report(shared.accuracy.check(accused, step.cluster));
        }
        Ok(())
    }

    fn observe(shared: &mut Shared, cluster: &Cluster<Swim>, step: &Step<'_, Swim>) {
        shared.accuracy.observe(cluster, step, shared.responsive);
        if let Some(down) = step.party.and_then(|party| party.node()).filter(|id| cluster.node(*id).is_none())
        {
            shared.responsive.remove(down);
        }
    }

    fn durable(shared: &mut Shared, node: NodeId, record: &Belief) {
        shared.durable.insert(node, *record);
    }

    fn replaced(shared: &mut Shared, node: NodeId) {
        shared.durable.remove(&node);
    }
}
