//! What any detector owes its users: each change of its list has a cause, and its own entry is durable.
//!
//! The list is the detector's output. The causes come from its messages, its disk and its host's clock.

use std::collections::BTreeMap;

use lamplight_check::node_step::{NodeModel, NodeStep, Stop, Under, Verdict};
use lamplight_check::require;
use lamplight_check::rule::CheckedRule;
use lamplight_protocol::{EffectBody, Input, NodeId, NodeSet};
use lamplight_sim::{Cluster, Step};

use super::accuracy::Accuracy;
use super::detector::{QUEUE_MAX, must_see_sends, stored_entry};
use super::list::{Suspicion, is_member, rank, updates_of};
use super::rule_names::{ACCURACY, COMPLETENESS, DURABLE_ENTRY, FRESH_SEQUENCES, JUSTIFIED_LIST};
use super::words;
use crate::protocol::{Answer, Belief, Detector, Kind, Message, Operation, State, Swim, Timer, Update};

/// A timeout may be rounded to whole milliseconds.
const ROUNDING_US: u64 = 1_000;

#[derive(Default)]
pub(super) struct Guarantees {
    peers: BTreeMap<NodeId, Peer>,
    /// The messages that wait for the end of a stall.
    inbox: Vec<(NodeId, Message)>,
    queued_sends: usize,
    /// The first sequence number of the latest process that has sent a ping.
    first_sequence: Option<u32>,
    last_ping: Option<(u32, NodeId)>,
    /// Whether the last of its operator's requests was to leave, and whether it has done so.
    must_leave: bool,
    has_left: bool,
}

#[derive(Default)]
struct Peer {
    listed: Belief,
    heard_us: u64,
    /// The sequence number of a probe without an Ack, and the incarnation that it probes.
    probe: Option<(u32, u32)>,
    /// The last ping to it, until that has an Ack. It may be a retry of the probe.
    last_sequence: Option<u32>,
    suspicion: Option<Suspicion>,
    /// When the suspicion must end even without confirmations, and how many periods have ended since.
    expiry: Option<(u64, u8)>,
}

impl Peer {
    /// A node cannot tell a silent peer from a crashed one, so it must treat them alike. The monitor waits for a crash.
    fn check_progress(&mut self, id: NodeId, new: Belief, step: &NodeStep<'_, Swim>) -> Verdict {
        self.expiry.take_if(|_| new != self.listed || !step.node.is_active());
        if !step.node.is_active() {
            return Ok(());
        }
        let ends_period = step.fired(Timer::Period);
        let is_overdue = if new.state == State::Suspect {
            let (due_us, periods) =
                self.expiry.get_or_insert_with(|| (Suspicion::new(step.nodes, step).deadline_us(), 0));
            *periods += u8::from(ends_period && step.clock_us() > *due_us + ROUNDING_US);
            *periods > 1
        } else {
            ends_period
                && self.last_sequence.is_some()
                && self.probe.is_some_and(|(_, probed)| rank(new) == (probed, 0))
        };
        require!(
            !is_overdue,
            "still lists {id} as {} after a probe without an Ack or an expired suspicion",
            "在探测未收到 Ack 或怀疑超时之后，仍将 {id} 记为{}",
            words::belief(new)
        );
        Ok(())
    }

    /// Whether the node's own probe or timeout allows this entry. An intervention can fire a timer early.
    fn may_accuse(&self, new: Belief, step: &NodeStep<'_, Swim>) -> bool {
        let options = step.options;
        let is_forced = step.is_chosen && matches!(step.input, Some(Input::Timer(_)));
        let is_past = |deadline_us| is_forced || step.clock_us() + ROUNDING_US >= deadline_us;
        let has_failed = self.probe.is_some_and(|(_, probed)| probed == new.incarnation);
        match (options.detector, new.state) {
            (Detector::Heartbeat, State::Dead) => is_past(self.heard_us + options.timeout_us),
            // φ reaches 1 more than one deviation above the mean.
            (Detector::Phi, State::Dead) => {
                is_past(self.heard_us + options.phi_pause_us + options.phi_deviation_us_min)
            }
            (_, State::Suspect) => has_failed,
            (_, State::Dead) if has_failed && options.suspicion_periods == 0 => true,
            (_, State::Dead) => {
                new.incarnation == self.listed.incarnation
                    && self.suspicion.as_ref().is_some_and(|suspicion| is_past(suspicion.deadline_us()))
            }
            _ => false,
        }
    }
}

impl Guarantees {
    fn handled_messages(&mut self, step: &NodeStep<'_, Swim>) -> Vec<(NodeId, Message)> {
        let arrived = step.message().filter(|_| self.inbox.len() < QUEUE_MAX);
        self.inbox.extend(arrived.map(|(from, message)| (from, message.clone())));
        let ends_stall =
            matches!(step.input, Some(Input::Timer(Timer::Stall) | Input::Operation(Operation::Slow { .. })));
        if step.node.slow_ms() > 0 && !ends_stall {
            return Vec::new();
        }
        self.inbox.drain(..).filter(|_| step.node.is_active()).collect()
    }

    /// Returns a peer that the node's own probe or heartbeat timeout has given up on.
    fn check_list(&mut self, step: &NodeStep<'_, Swim>) -> Result<Option<NodeId>, Stop> {
        let messages = self.handled_messages(step);
        let updates: Vec<Update> = messages.iter().flat_map(|(_, message)| updates_of(message)).collect();
        // The group was at least this large throughout the step, and a smaller one has shorter timeouts.
        let departures = updates.iter().filter(|update| !is_member(update.belief)).count();
        let members = self.peers.values().filter(|peer| is_member(peer.listed)).count();
        let size = (members + 1).saturating_sub(departures) as u16;
        let mut accused = None;
        for (id, &new) in (0..).map(NodeId).zip(step.node.view()).filter(|(id, _)| *id != step.id) {
            let peer = self.peers.entry(id).or_default();
            let news = || updates.iter().filter(|update| update.node == id);
            let has_ack = |sequence| messages.iter().any(|(_, it)| it.kind == Kind::Ack(sequence));
            peer.probe.take_if(|(sequence, _)| has_ack(*sequence));
            peer.last_sequence.take_if(|sequence| has_ack(*sequence));
            peer.check_progress(id, new, step).under(COMPLETENESS)?;
            let has_failed = step.fired(Timer::Period) && step.node.is_active() && peer.probe.is_some();
            let accusers: NodeSet = news()
                .filter(|it| it.belief == new)
                .filter_map(|it| it.accuser)
                .chain(has_failed.then_some(step.id))
                .collect();
            if new.state == State::Suspect && new != peer.listed {
                peer.suspicion = Some(Suspicion::new(size, step));
            }
            if let Some(suspicion) = &mut peer.suspicion {
                suspicion.accusers = suspicion.accusers.union(accusers);
            }
            let has_heartbeat = messages.iter().any(|(from, it)| (*from, it.kind) == (id, Kind::Heartbeat));
            // A suspicion does not readmit a node.
            let is_ignored = |it: &Update| it.belief.state != State::Suspect && rank(it.belief) > rank(new);
            require!(
                !news().any(is_ignored) && (is_member(new) || !has_heartbeat),
                "lists {id} as {}, although it has received newer information",
                "已收到更新的消息，却仍将 {id} 记为{}",
                words::belief(new)
            );
            let is_own = new != peer.listed && !has_heartbeat && news().all(|it| it.belief != new);
            require!(
                !is_own || peer.may_accuse(new, step),
                "lists {id} as {}, which no message, failed probe or expired timeout justifies",
                "将 {id} 记为{}，但没有任何消息、失败的探测或已到期的超时作为依据",
                words::belief(new)
            );
            if has_failed || (is_own && !step.options.detector.probes()) {
                accused = Some(id);
            }
            if has_heartbeat {
                peer.heard_us = step.clock_us();
            }
            peer.listed = new;
            peer.suspicion.take_if(|_| new.state != State::Suspect);
            peer.probe.take_if(|_| has_failed || !step.node.is_active());
        }
        Ok(accused)
    }

    /// An Ack names only a sequence number, and can be delayed for any time.
    fn check_pings(&mut self, step: &NodeStep<'_, Swim>) -> Verdict {
        let queue = step.node.queued_sends();
        let seen = std::mem::replace(&mut self.queued_sends, queue.len());
        for (to, message) in step.sends().chain(queue.iter().map(|(to, message)| (*to, message))).skip(seen) {
            let Kind::Ping(sequence) = message.kind else { continue };
            let is_fresh = match self.last_ping.replace((sequence, to)) {
                Some((last, target)) => sequence != last || to == target,
                None => self.first_sequence.replace(sequence) != Some(sequence),
            };
            require!(
                is_fresh,
                "reuses sequence number {sequence} for {to}, so a late Ack can complete the wrong probe",
                "对 {to} 重复使用序列号 {sequence}，迟到的 Ack 因此可能结束另一次探测"
            );
            let Some(peer) = self.peers.get_mut(&to) else { continue };
            if step.fired(Timer::Period) || peer.last_sequence.is_some() {
                peer.last_sequence = Some(sequence);
            }
            if step.fired(Timer::Period) {
                peer.probe.get_or_insert((sequence, peer.listed.incarnation));
            }
        }
        Ok(())
    }

    fn check_own_entry(&mut self, step: &NodeStep<'_, Swim>, durable: Option<Belief>) -> Verdict {
        for update in step.sends().flat_map(|(_, message)| &message.updates) {
            require!(
                update.node != step.id || rank(update.belief) <= rank(durable.unwrap_or_default()),
                "announces that it is {} before that is durable",
                "在持久化之前就宣布自己{}",
                words::belief(update.belief)
            );
        }
        if let Some(Input::Operation(operation @ (Operation::Leave | Operation::Join))) = step.input {
            self.must_leave = *operation == Operation::Leave;
            self.has_left &= self.must_leave;
        }
        // A join that the leave has overtaken may still be announced while a write is in flight.
        self.has_left |= self.must_leave
            && matches!(step.input, Some(Input::Synced(_)))
            && !step.node.is_active()
            && !step.host.disk.has_unsynced()
            && durable.is_some_and(|entry| entry.state == State::Left);
        require!(
            !self.has_left || !step.node.is_active(),
            "takes part again after leaving, although it was not asked to join",
            "退出之后没有收到加入请求，却重新参与了成员组"
        );
        Ok(())
    }
}

fn check_responses(step: &NodeStep<'_, Swim>) -> Verdict {
    for effect in step.effects {
        if let EffectBody::Reply { answer: answer @ Answer::Members(..), .. } = effect.body {
            let members = (0..).map(NodeId).zip(step.node.view()).filter(|(_, entry)| is_member(**entry));
            require!(
                answer == Answer::Members(step.id, members.map(|(id, _)| id).collect()),
                "responds with {}, which differs from its list",
                "返回了{}，这与它的列表不同",
                words::answer(answer)
            );
        }
    }
    Ok(())
}

impl NodeModel<Swim> for Guarantees {
    /// How long the cluster has been free of faults, and each node's durable entry.
    type Shared = (Accuracy, BTreeMap<NodeId, Belief>);
    const RULE: CheckedRule = JUSTIFIED_LIST;

    fn start(
        step: &mut NodeStep<'_, Swim>,
        earlier: Option<Self>,
        _: &mut Self::Shared,
    ) -> Result<Option<Self>, Stop> {
        let has_left = stored_entry(step).is_some_and(|entry| entry.state == State::Left);
        let first_sequence = earlier.and_then(|earlier| earlier.first_sequence);
        Ok(Some(Guarantees { first_sequence, has_left, ..Guarantees::default() }))
    }

    fn step(
        &mut self,
        step: &mut NodeStep<'_, Swim>,
        (accuracy, durable): &mut Self::Shared,
    ) -> Result<(), Stop> {
        must_see_sends(step)?;
        self.check_own_entry(step, durable.get(&step.id).copied()).under(DURABLE_ENTRY)?;
        if let Some(accused) = self.check_list(step)? {
            step.report(accuracy.check(accused, step.cluster).under(ACCURACY));
        }
        self.check_pings(step).under(FRESH_SEQUENCES)?;
        Ok(check_responses(step)?)
    }

    fn observe((accuracy, _): &mut Self::Shared, cluster: &Cluster<Swim>, step: &Step<'_, Swim>) {
        accuracy.observe(cluster, step);
    }

    fn durable((_, durable): &mut Self::Shared, node: NodeId, record: &Belief) {
        durable.insert(node, *record);
    }

    fn replaced((_, durable): &mut Self::Shared, node: NodeId) {
        durable.remove(&node);
    }
}
