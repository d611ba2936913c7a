//! Holds every process to the rules of its detector, step by step.
//!
//! What a process must do follows from its disk, its inputs and its clock. Its random choices, such as the target of a probe, are
//! read from its messages and checked against what it was allowed to choose.

use std::collections::VecDeque;

use lamplight_check::audit::Audit;
use lamplight_check::judge::Replacement;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{evidence_word, require};
use lamplight_protocol::wal::{self, Tail};
use lamplight_protocol::{EffectBody, Input, NodeId, NodeSet};
use lamplight_sim::{Cluster, Happening, Intervention, Step};

use super::accuracy::Accuracy;
use super::heartbeats::Deadlines;
use super::list::is_member;
use super::member::Duties;
use super::turn::{Turn, Verdict};
use super::words;
use crate::protocol::{Answer, Belief, Message, Operation, Swim, Timer};

/// The name of the property in a report.
const DETECTOR_RULES: &str = "detector rules";
/// How many messages each queue of a slow node holds.
const QUEUE_MAX: usize = 256;

enum Rules {
    Heartbeats(Deadlines),
    Member(Box<Duties>),
}

struct Process {
    rules: Rules,
    stall_ms: u16,
    /// `None` if the stalls do not end.
    stalls_left: Option<u16>,
    inbox: Vec<(NodeId, Message)>,
    outbox: Vec<(NodeId, Message)>,
}

impl Process {
    fn start(cluster: &Cluster<Swim>, turn: &mut Turn) -> Process {
        let rules = if turn.options.detector.probes() {
            let bytes = cluster.host(turn.id).map(|host| host.disk.bytes()).unwrap_or_default();
            let disk = wal::recover::<Belief>(&bytes);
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

    fn finish(&mut self, node: &Swim, turn: &Turn) -> Verdict {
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
            Rules::Heartbeats(deadlines) => deadlines.finish(node, turn),
            Rules::Member(duties) => duties.finish(node, turn),
        }
    }
}

#[derive(Default)]
struct Host {
    /// `None` while the node is down, and from a finding or an overflow until it restarts.
    process: Option<Process>,
    durable: Option<Belief>,
    /// The first sequence number of the previous process that sent a ping.
    first_sequence: Option<u32>,
}

pub(super) struct DetectorChecker {
    hosts: Vec<Host>,
    /// The nodes that take part and are not slow.
    responsive: NodeSet,
    accuracy: Accuracy,
    has_overflowed: bool,
}

impl DetectorChecker {
    pub(super) fn new(nodes: u16) -> DetectorChecker {
        DetectorChecker {
            hosts: (0..nodes).map(|_| Host::default()).collect(),
            responsive: NodeSet::EMPTY,
            accuracy: Accuracy::default(),
            has_overflowed: false,
        }
    }

    fn check(&mut self, id: NodeId, cluster: &Cluster<Swim>, step: &Step<'_, Swim>) -> Verdict {
        let (Some(host), Some(machine)) = (self.hosts.get_mut(id.index()), cluster.host(id)) else {
            return Ok(());
        };
        let is_start = matches!(
            step.happening,
            Happening::Boot | Happening::Intervention { act: Intervention::Restart { .. }, .. }
        );
        let input = match step.happening {
            Happening::Input { input, .. } => input.as_ref(),
            _ if is_start || cluster.node(id).is_none() => None,
            _ => return Ok(()),
        };
        self.responsive.remove(id);
        let first_sequence = |process: &Process| process.duties()?.probes.first_sequence;
        let previous = host.process.take();
        let Some(node) = cluster.node(id) else {
            host.first_sequence = previous.as_ref().and_then(first_sequence).or(host.first_sequence);
            return Ok(());
        };
        let sends = step.effects.iter().filter_map(|effect| match &effect.body {
            EffectBody::Send { to, message } => Some((*to, message)),
            _ => None,
        });
        let turn = &mut Turn {
            id,
            nodes: cluster.setup().nodes,
            options: &cluster.setup().options,
            now_us: machine.process_us(step.time_us),
            effects: step.effects,
            sends: sends.collect::<VecDeque<_>>(),
            timers: Vec::new(),
            accused: None,
        };
        let mut process = match (previous, input) {
            _ if is_start => Process::start(cluster, turn),
            (Some(process), _) if process.stall_ms > 0 && node.queued_sends().len() >= QUEUE_MAX => {
                // A dropped message hides the random choice that it carried.
                self.has_overflowed = true;
                return Ok(());
            }
            (Some(mut process), Some(input)) => {
                process.handle(input, node, host.durable, turn)?;
                process
            }
            _ => return Ok(()),
        };
        process.finish(node, turn)?;
        require!(
            host.first_sequence.is_none() || first_sequence(&process) != host.first_sequence,
            "reuses the sequence numbers of its previous process, so a late Ack can complete a new probe",
            "重复使用上一个进程的序列号，迟到的 Ack 因此可能结束新的探测"
        );
        if process.is_active() && process.stall_ms == 0 {
            self.responsive.insert(id);
        }
        host.process = Some(process);
        turn.accused.map_or(Ok(()), |accused| self.accuracy.check(accused, cluster))
    }
}

impl StepChecker<Swim> for DetectorChecker {
    fn checks_disks(&self) -> bool {
        true
    }

    fn durable(&mut self, node: NodeId, record: &Belief) {
        if let Some(host) = self.hosts.get_mut(node.index()) {
            host.durable = Some(*record);
        }
    }

    fn replaced(&mut self, node: NodeId, _: Replacement) {
        if let Some(host) = self.hosts.get_mut(node.index()) {
            host.durable = None;
        }
    }

    fn step(&mut self, cluster: &Cluster<Swim>, step: &Step<'_, Swim>) -> Option<String> {
        self.accuracy.observe(cluster, step, self.responsive);
        let id = step.party?.node()?;
        self.check(id, cluster, step).err().map(|finding| format!("{id} {finding}"))
    }

    fn audit(&self, audit: &mut Audit) {
        if self.has_overflowed {
            audit.paused(DETECTOR_RULES, "a slow node's send queue overflowed");
        } else {
            audit.checked(DETECTOR_RULES);
        }
    }
}
