//! What any detector owes its users: each change of its list has a cause, and its own entry is durable.
//!
//! The list is the detector's output. The causes come from its messages, its disk and its host's clock.

use std::collections::{BTreeMap, VecDeque};

use lamplight_check::evidence::{language, quote};
use lamplight_check::node_step::{NodeModel, NodeStep, Stop, Under, Verdict};
use lamplight_check::require;
use lamplight_check::rule::CheckedRule;
use lamplight_protocol::{EffectBody, Input, NodeId};
use lamplight_sim::{Cluster, Step};

use super::accuracy::Accuracy;
use super::detector::{must_see_sends, stored_entry};
use super::list::{Suspicion, is_member, rank, update, updates_of};
use super::rule_names::{ACCURACY, COMPLETENESS, DURABLE_ENTRY, FRESH_SEQUENCES, JUSTIFIED_LIST};
use crate::describe;
use crate::protocol::monitor::QUEUE_MAX;
use crate::protocol::{Answer, Belief, Detector, Kind, Message, Operation, State, Swim, Timer, Update};

/// A timeout may be rounded to whole milliseconds.
const ROUNDING_US: u64 = 1_000;
/// How many pings are remembered. A process starts at one of 2^30 random sequence numbers, so each remembered ping adds
/// a chance of 2^-30 that a restart of a correct node reuses a number.
const PINGS_MAX: usize = 32;

#[derive(Default)]
pub(super) struct Guarantees {
    peers: Vec<Peer>,
    /// The messages that wait for the end of a stall.
    inbox: Vec<(NodeId, Message)>,
    queued_sends: usize,
    /// The first sequence number of the latest process that has sent a ping.
    first_sequence: Option<u32>,
    /// The sequence numbers of the latest pings, newest first. Only those of this process keep their target.
    pings: VecDeque<(u32, Option<NodeId>)>,
    /// Whether the last of its operator's requests was to leave, and whether it has done so.
    must_leave: bool,
    has_left: bool,
}

#[derive(Default)]
struct Peer {
    listed: Belief,
    heard_us: u64,
    /// What the node has received about it and not listed yet, and how many periods have ended since.
    news: Vec<(Update, u8)>,
    /// The sequence number of a probe without an Ack, and the incarnation that it probes.
    probe: Option<(u32, u32)>,
    /// The last ping to it, until that has an Ack. It may be a retry of the probe.
    last_sequence: Option<u32>,
    suspicion: Option<Suspicion>,
    /// When the suspicion must end even without confirmations, and how many periods have ended since.
    expiry: Option<(u64, u8)>,
}

impl Peer {
    /// A node may batch its updates for a whole period. The model rule `swim/list` requires them at once.
    fn check_news(&mut self, id: NodeId, new: Belief, step: &NodeStep<'_, Swim>) -> Verdict {
        let probes = step.options.detector.probes();
        self.news.retain(|(it, _)| if probes { rank(it.belief) > rank(new) } else { it.belief != new });
        // A suspicion does not readmit a node.
        for (_, periods) in self.news.iter_mut().filter(|(it, _)| it.belief.state != State::Suspect) {
            *periods += u8::from(step.fired(Timer::Period) && step.node.is_active());
            require!(
                *periods < 2,
                "lists {id} as {} a whole period after it received newer information",
                "收到更新的消息已满一个周期，却仍将 {id} 记为{}",
                describe::belief(new, language())
            );
        }
        Ok(())
    }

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
            describe::belief(new, language())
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
    fn receive(&mut self, from: NodeId, message: &Message, step: &NodeStep<'_, Swim>) {
        if !step.node.is_active() {
            return;
        }
        if let Kind::Ack(acked) = message.kind {
            for peer in &mut self.peers {
                peer.probe.take_if(|(sequence, _)| *sequence == acked);
                peer.last_sequence.take_if(|sequence| *sequence == acked);
            }
        }
        let heartbeat = (message.kind == Kind::Heartbeat).then(|| update(from, Belief::default()));
        for news in updates_of(message).chain(heartbeat).filter(|it| it.node != step.id) {
            let Some(peer) = self.peers.get_mut(news.node.index()) else { continue };
            if heartbeat == Some(news) {
                peer.heard_us = step.clock_us();
            }
            if peer.news.iter().all(|(known, _)| *known != news) {
                peer.news.push((news, 0));
            }
        }
    }

    fn read_messages(&mut self, step: &NodeStep<'_, Swim>) {
        match step.input {
            Some(Input::Message { from, message }) if step.cluster.monitor().slow.contains(step.id) => {
                self.inbox.extend((self.inbox.len() < QUEUE_MAX).then(|| (*from, message.clone())));
            }
            Some(Input::Message { from, message }) => self.receive(*from, message, step),
            Some(Input::Timer(Timer::Stall) | Input::Operation(Operation::Slow { .. })) => {
                for (from, message) in std::mem::take(&mut self.inbox) {
                    self.receive(from, &message, step);
                }
            }
            _ => {}
        }
    }

    /// Returns a peer that the node's own probe or heartbeat timeout has given up on.
    fn check_list(&mut self, step: &NodeStep<'_, Swim>) -> Result<Option<NodeId>, Stop> {
        // The group was at least this large throughout the step, and a smaller one has shorter timeouts.
        let stays =
            |peer: &&Peer| is_member(peer.listed) && peer.news.iter().all(|(it, _)| is_member(it.belief));
        let size = self.peers.iter().filter(stays).count() as u16;
        // Only a new period, a leave or a join concerns a peer without news.
        let concerns_all = !step.node.is_active()
            || matches!(step.input, Some(Input::Timer(Timer::Period) | Input::Synced(_)));
        let mut accused = None;
        for (id, (peer, &new)) in (0..).map(NodeId).zip(self.peers.iter_mut().zip(step.node.view())) {
            if id == step.id || (!concerns_all && new == peer.listed && peer.news.is_empty()) {
                continue;
            }
            peer.check_progress(id, new, step).under(COMPLETENESS)?;
            let has_failed = step.fired(Timer::Period) && step.node.is_active() && peer.probe.is_some();
            let causes = || peer.news.iter().filter(|(it, _)| it.belief == new);
            let is_own = new != peer.listed && causes().next().is_none();
            if new.state == State::Suspect && new != peer.listed {
                peer.suspicion = Some(Suspicion::new(size, step));
            }
            if let Some(suspicion) = &mut peer.suspicion {
                let accusers = causes().filter_map(|(it, _)| it.accuser).chain(has_failed.then_some(step.id));
                suspicion.accusers = suspicion.accusers.union(accusers.collect());
            }
            peer.check_news(id, new, step)?;
            require!(
                !is_own || peer.may_accuse(new, step),
                "lists {id} as {}, which no message, failed probe or expired timeout justifies",
                "将 {id} 记为{}，但没有任何消息、失败的探测或已到期的超时作为依据",
                describe::belief(new, language())
            );
            if has_failed || (is_own && !step.options.detector.probes()) {
                accused = Some(id);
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
            let is_first = self.pings.front().is_none_or(|(_, target)| target.is_none());
            let repeats_first = is_first && self.first_sequence.replace(sequence) == Some(sequence);
            require!(
                !repeats_first
                    && self.pings.iter().all(|(used, target)| *used != sequence || *target == Some(to)),
                "reuses sequence number {sequence} for {to}, so a late Ack can complete the wrong probe",
                "对 {to} 重复使用序列号 {sequence}，迟到的 Ack 因此可能结束另一次探测"
            );
            self.pings.push_front((sequence, Some(to)));
            self.pings.truncate(PINGS_MAX);
            let Some(peer) = self.peers.get_mut(to.index()) else { continue };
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
                describe::belief(update.belief, language())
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
                "返回了 {}，这与它的列表不同",
                quote(&answer)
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
        let Guarantees { first_sequence, pings, .. } = earlier.unwrap_or_default();
        let pings = pings.into_iter().map(|(sequence, _)| (sequence, None)).collect();
        let peers = (0..step.nodes).map(|_| Peer::default()).collect();
        Ok(Some(Guarantees { peers, first_sequence, pings, has_left, ..Guarantees::default() }))
    }

    fn step(
        &mut self,
        step: &mut NodeStep<'_, Swim>,
        (accuracy, durable): &mut Self::Shared,
    ) -> Result<(), Stop> {
        must_see_sends(step)?;
        self.check_own_entry(step, durable.get(&step.id).copied()).under(DURABLE_ENTRY)?;
        self.read_messages(step);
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
