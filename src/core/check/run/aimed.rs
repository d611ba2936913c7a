//! Faults aimed at rare steps and at restarts.
//!
//! The rarer a step's path (see `rarity`), the likelier a fault follows it. Two tactics span a restart, because state that
//! outlives an incarnation is a common source of bugs: a message in the network, and the memory of a paused node.

use super::{Bench, Finding};
use crate::check::Checkable;
use crate::check::faults::{
    AIMED, FaultModel, PARKED_US, PAUSE_ACROSS_RESTART, SPLIT_BROADCAST, STALE_MESSAGE, draw_steps, pick,
};
use crate::protocol::{EffectBody, NodeId};
use crate::sim::cluster::kind_code;
use crate::sim::step::Event;
use crate::sim::{Address, EventId, Intervention, InterventionOf, Step, Unsynced};

/// No tactic begins while this many interventions are planned.
const PLANNED_MAX: usize = 12;

/// A message that a step sent.
#[derive(Clone, Copy)]
pub(super) struct Sent {
    pub(super) event: EventId,
    pub(super) to: Address,
    pub(super) kind: u8,
}

/// A node's step, as a target for faults.
pub(super) struct Moment {
    pub(super) node: NodeId,
    /// How often the run has taken its rarest path; at least 1.
    pub(super) count: u32,
    pub(super) sent: Vec<Sent>,
}

/// The messages of the last step. The simulator reports their event IDs only after the step.
#[derive(Default)]
pub(super) struct Outbox {
    /// The receiver and kind of each effect that is a message.
    effects: Vec<Option<(Address, u8)>>,
    pub(super) sent: Vec<Sent>,
}

impl Outbox {
    pub(super) fn begin<P: Checkable>(&mut self, step: &Step<'_, P>) {
        self.sent.clear();
        self.effects.clear();
        self.effects.extend(step.effects.iter().map(|effect| match &effect.body {
            EffectBody::Send { to, message } => Some((Address::Node(*to), P::message_kind(message))),
            EffectBody::Reply { client, .. } => Some((Address::Client(*client), kind_code::ANSWER)),
            _ => None,
        }));
    }

    pub(super) fn add(&mut self, effect: usize, event: EventId) {
        if let Some(&Some((to, kind))) = self.effects.get(effect) {
            self.sent.push(Sent { event, to, kind });
        }
    }
}

/// What is done to a node right after a rare step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Tactic {
    /// It crashes, possibly between its sends.
    Crash,
    /// A peer that it sent to crashes.
    CrashPeer,
    /// It is partitioned from the others, alone or with some of them.
    Isolate,
    /// Its links are cut in one direction.
    CutOneWay,
    Pause,
    /// Some of its messages are lost.
    Lose,
    /// A timer of some node fires early.
    Timeout,
    /// An operator acts.
    Operate,
    /// Its messages arrive after it, or their receiver, has restarted.
    StaleMessage,
    /// One end of its message is paused while the other restarts.
    PauseAcrossRestart,
}

impl Tactic {
    pub(super) const ALL: [Tactic; 10] = [
        Tactic::Crash,
        Tactic::CrashPeer,
        Tactic::Isolate,
        Tactic::CutOneWay,
        Tactic::Pause,
        Tactic::Lose,
        Tactic::Timeout,
        Tactic::Operate,
        Tactic::StaleMessage,
        Tactic::PauseAcrossRestart,
    ];

    /// Whether it uses only faults that the protocol must survive.
    pub(super) fn fits(self, model: &FaultModel) -> bool {
        let chaos = &model.chaos;
        match self {
            Tactic::Crash | Tactic::CrashPeer => chaos.crash > 0,
            Tactic::Isolate => chaos.partition > 0,
            Tactic::CutOneWay => chaos.cut > 0,
            Tactic::Pause => chaos.pause > 0,
            Tactic::Lose => chaos.drop > 0,
            Tactic::Timeout => model.asynchronous,
            Tactic::Operate => true,
            Tactic::StaleMessage => model.has_stale_messages(),
            Tactic::PauseAcrossRestart => model.has_pauses_across_restarts(),
        }
    }
}

/// A later part of a tactic.
#[derive(Clone, Copy)]
pub(super) struct Planned {
    at_step: u32,
    action: Action,
}

#[derive(Clone, Copy)]
enum Action {
    /// A crash and an immediate restart.
    Bounce(NodeId),
    /// Resumes `node`, which was paused in the incarnation `life` of `peer`.
    Resume { node: NodeId, peer: NodeId, life: u32 },
    /// Delivers a message that was sent in the incarnation `life` of `peer`.
    Deliver { event: EventId, peer: NodeId, life: u32 },
}

impl<P: Checkable> Bench<P> {
    /// May follow the last step with a fault.
    pub(super) fn aim_at_last_step(&mut self) -> Result<(), Finding<P>> {
        let Some((node, count)) = self.log.rare.take().filter(|_| self.swarm.budget > 0) else {
            return Ok(());
        };
        let is_hit = self.swarm.stream.chance(self.swarm.intensity_ppm / count);
        if !is_hit && !self.swarm.has_filters {
            return Ok(());
        }
        let moment = Moment { node, count, sent: self.log.outbox.sent.clone() };
        self.filter_messages(&moment)?;
        let tactic = pick(&self.swarm.tactics, &mut self.swarm.stream);
        let Some(tactic) = tactic.filter(|_| is_hit && self.swarm.planned.len() < PLANNED_MAX) else {
            return Ok(());
        };
        let steps = self.cluster.steps();
        self.apply(tactic, &moment)?;
        if self.cluster.steps() > steps {
            self.log.used.count(AIMED);
        }
        Ok(())
    }

    /// Applies an intervention and charges it to the budget. Returns whether it was possible.
    pub(super) fn spend(&mut self, act: InterventionOf<P>) -> Result<bool, Finding<P>> {
        self.swarm.budget = self.swarm.budget.saturating_sub(1);
        self.act(act)
    }

    fn apply(&mut self, tactic: Tactic, moment: &Moment) -> Result<(), Finding<P>> {
        use Intervention as I;
        let node = moment.node;
        let others: Vec<_> = self.nodes().filter(|other| *other != node).collect();
        let receivers: Vec<_> =
            moment.sent.iter().filter_map(|sent| sent.to.node()).filter(|to| *to != node).collect();
        let peers = if receivers.is_empty() { &others } else { &receivers };
        let peer = pick(peers, &mut self.swarm.stream).unwrap_or(node);
        let (heads, tails) = (self.swarm.stream.chance(500_000), self.swarm.stream.chance(500_000));
        match tactic {
            Tactic::Crash | Tactic::CrashPeer if self.may_stop_one_more() => {
                let victim = if tactic == Tactic::Crash { node } else { peer };
                if victim == node && heads {
                    self.split_broadcast(&moment.sent)?;
                }
                self.crash(victim)?;
                if tails && self.faults.chaos.restart > 0 {
                    self.spend(I::Restart { node: victim })?;
                }
            }
            Tactic::Pause if self.may_stop_one_more() => drop(self.spend(I::Pause { node })?),
            Tactic::Crash | Tactic::CrashPeer | Tactic::Pause => {}
            Tactic::Isolate => {
                let company = others.into_iter().filter(|_| heads && self.swarm.stream.chance(400_000));
                let group = company.chain([node]).collect();
                self.spend(I::Partition { groups: vec![group] })?;
            }
            Tactic::CutOneWay => {
                for other in if tails { others } else { vec![peer] } {
                    let (from, to) = if heads { (node, other) } else { (other, node) };
                    self.spend(I::Cut {
                        from: Address::Node(from),
                        to: Address::Node(to),
                        both_ways: false,
                    })?;
                }
            }
            Tactic::Lose => {
                for sent in &moment.sent {
                    if heads || self.swarm.stream.chance(500_000) {
                        self.spend(I::Drop { event: sent.event })?;
                    }
                }
            }
            Tactic::Timeout => self.fire_timer(if heads { node } else { peer })?,
            Tactic::Operate => {
                let node = if heads { node } else { peer };
                if let Some(operation) = self.operation_for(node) {
                    self.spend(I::Operation { node, operation })?;
                }
            }
            Tactic::StaleMessage => self.park_messages(moment, if heads || tails { node } else { peer })?,
            Tactic::PauseAcrossRestart if heads => self.pause_across_restart(peer, node)?,
            Tactic::PauseAcrossRestart => self.pause_across_restart(node, peer)?,
        }
        Ok(())
    }

    /// Drops what a node that is about to crash had not yet sent. Each connection has its own buffer, so each receiver
    /// misses a suffix of its own messages.
    pub(super) fn split_broadcast(&mut self, sent: &[Sent]) -> Result<(), Finding<P>> {
        let mut broken = Vec::new();
        for &Sent { event, to, .. } in sent {
            if broken.contains(&to) || self.swarm.stream.chance(500_000) {
                broken.push(to);
                self.act(Intervention::Drop { event })?;
            }
        }
        if self.log.counts_faults && !broken.is_empty() {
            self.log.used.count(SPLIT_BROADCAST);
        }
        Ok(())
    }

    fn stopped_nodes(&self) -> usize {
        let is_paused = |node| self.cluster.host(node).is_some_and(|host| host.paused);
        self.nodes().filter(|node| self.cluster.node(*node).is_none() || is_paused(*node)).count()
    }

    /// Whether this run's limit on nodes that are down or paused has room for another.
    fn may_stop_one_more(&self) -> bool {
        self.cluster.chaos().is_some_and(|chaos| self.stopped_nodes() < usize::from(chaos.victims_max))
    }

    fn life(&self, node: NodeId) -> u32 {
        self.cluster.host(node).map_or(0, |host| host.life)
    }

    fn crash(&mut self, node: NodeId) -> Result<bool, Finding<P>> {
        let fates = [Unsynced::Lost, Unsynced::Lost, Unsynced::Torn, Unsynced::Kept];
        let unsynced = pick(&fates, &mut self.swarm.stream).unwrap_or_default();
        self.spend(Intervention::Crash { node, unsynced, unsent: 0 })
    }

    fn fire_timer(&mut self, node: NodeId) -> Result<(), Finding<P>> {
        let timers = self.cluster.host(node).into_iter().flat_map(|host| &host.timers);
        let events: Vec<_> = timers.map(|timer| timer.event).collect();
        let Some(event) = pick(&events, &mut self.swarm.stream) else { return Ok(()) };
        self.spend(Intervention::DeliverNow { event }).map(drop)
    }

    /// Keeps the step's messages, or copies of them, in the network until `peer` has restarted.
    fn park_messages(&mut self, moment: &Moment, peer: NodeId) -> Result<(), Finding<P>> {
        let restart_at = self.cluster.steps() + draw_steps(8, &mut self.swarm.stream);
        let copies = self.faults.chaos.duplicate > 0 && self.swarm.stream.chance(400_000);
        let life = self.life(peer);
        let involves_peer = |sent: &&Sent| peer == moment.node || sent.to == Address::Node(peer);
        let mut deliveries = Vec::new();
        for &Sent { event, .. } in moment.sent.iter().filter(involves_peer).take(PLANNED_MAX / 2) {
            let (act, event) = if copies {
                (Intervention::Duplicate { event, after_us: PARKED_US }, self.cluster.queue().next_id())
            } else {
                (Intervention::Delay { event, by_us: PARKED_US }, event)
            };
            if self.spend(act)? {
                let at_step = restart_at + draw_steps(10, &mut self.swarm.stream);
                deliveries.push(Planned { at_step, action: Action::Deliver { event, peer, life } });
            }
        }
        if !deliveries.is_empty() {
            self.swarm.planned.push(Planned { at_step: restart_at, action: Action::Bounce(peer) });
            self.swarm.planned.append(&mut deliveries);
        }
        Ok(())
    }

    fn pause_across_restart(&mut self, node: NodeId, peer: NodeId) -> Result<(), Finding<P>> {
        if node == peer || !self.may_stop_one_more() || !self.spend(Intervention::Pause { node })? {
            return Ok(());
        }
        let restart_at = self.cluster.steps() + draw_steps(8, &mut self.swarm.stream);
        let resume_at = restart_at + draw_steps(9, &mut self.swarm.stream);
        let resume = Action::Resume { node, peer, life: self.life(peer) };
        self.swarm.planned.extend([
            Planned { at_step: restart_at, action: Action::Bounce(peer) },
            Planned { at_step: resume_at, action: resume },
        ]);
        Ok(())
    }

    /// Applies the planned interventions that are due at `step`, in the order in which they were planned.
    pub(super) fn follow_plan(&mut self, step: u32) -> Result<(), Finding<P>> {
        let due: Vec<_> = self.swarm.planned.extract_if(.., |planned| planned.at_step <= step).collect();
        for Planned { action, .. } in due {
            match action {
                Action::Bounce(node) => {
                    if self.stopped_nodes() < usize::from(self.faults.chaos.victims_max) {
                        self.crash(node)?;
                    }
                    self.spend(Intervention::Restart { node })?;
                }
                Action::Resume { node, peer, life } => {
                    if self.spend(Intervention::Resume { node })? && self.life(peer) > life {
                        self.log.used.count(PAUSE_ACROSS_RESTART);
                    }
                }
                Action::Deliver { event, peer, life } => {
                    self.deliver_parked(event, self.life(peer) > life)?
                }
            }
        }
        Ok(())
    }

    fn deliver_parked(&mut self, event: EventId, is_stale: bool) -> Result<(), Finding<P>> {
        let Some(Event::Message(message)) = self.cluster.queue().get(event).map(|entry| &entry.event) else {
            return Ok(());
        };
        // A paused node accepts no intervention, and a parked message must not outlive the fault phase.
        if let Some(node) = message.to.node() {
            self.spend(Intervention::Resume { node })?;
        }
        if self.spend(Intervention::DeliverNow { event })? && is_stale {
            self.log.used.count(STALE_MESSAGE);
        }
        Ok(())
    }
}
