//! One probe per period: a ping, then indirect pings through other members. Lifeguard adds Nacks and local health.

use lamplight_protocol::{NodeId, NodeSet};

use super::Member;
use crate::protocol::context::{Context, ContextExt};
use crate::protocol::{Belief, Detector, Kind, Reason, Rule, State, Timer, Update};

/// An unhealthy node stretches its period to at most eight times its length. Without `fixed_ack_timeout`, its Ack timeout
/// grows too.
pub(in crate::protocol) const HEALTH_MAX: u8 = 7;

/// A probe that has had no Ack yet.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Probe {
    target: NodeId,
    /// The target's entry when the probe began. A failure says nothing about a later incarnation.
    belief: Belief,
    sequence: u32,
    /// The helpers that have sent no Nack, or `None` if none was asked.
    silent_helpers: Option<NodeSet>,
}

/// A ping on behalf of another member.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Relay {
    origin: NodeId,
    origin_sequence: u32,
    target: NodeId,
    sequence: u32,
}

impl Member {
    pub(in crate::protocol) fn probe_target(&self) -> Option<NodeId> {
        self.probe.as_ref().filter(|_| self.is_active).map(|probe| probe.target)
    }

    fn next_sequence(&mut self) -> u32 {
        self.sequence = self.sequence.wrapping_add(1);
        self.sequence
    }

    pub(super) fn adjust_health(&mut self, change: i8, cx: &mut Context) {
        let health = self.health.saturating_add_signed(change).min(HEALTH_MAX);
        if cx.options.detector == Detector::Lifeguard && health != self.health {
            self.health = health;
            cx.effects.note(Reason::Health(health));
        }
    }

    /// Round-robin in a new random order each round, which bounds the time between two probes of a member.
    fn next_target(&mut self, cx: &mut Context) -> Option<NodeId> {
        let members = self.members(cx);
        if members.len() > 1 && cx.breaks(Rule::RandomProbeTarget) {
            return cx.sample(members, 1).pop();
        }
        members.first()?;
        loop {
            match self.round.pop() {
                Some(node) if members.contains(node) => return Some(node),
                Some(_) => {}
                None => self.round = cx.sample(cx.peers(), cx.nodes),
            }
        }
    }

    pub(super) fn start_probe(&mut self, cx: &mut Context) {
        let scale = u64::from(self.health) + 1;
        let target = self.next_target(cx);
        let why = target.map_or(Reason::Alone, Reason::Probes);
        cx.effects.set_timer(Timer::Period, cx.options.period_us * scale, why);
        let Some(target) = target else { return };
        let sequence = self.next_sequence();
        self.probe = Some(Probe { target, belief: self.belief(target), sequence, silent_helpers: None });
        self.send(target, Kind::Ping(sequence), why, cx);
        // memberlist scales only the period (`probeNode` in its `state.go`).
        let ack_scale = if cx.options.fixed_ack_timeout { 1 } else { scale };
        cx.effects.set_timer(Timer::Ack, cx.options.ack_timeout_us * ack_scale, why);
    }

    pub(super) fn probe_indirectly(&mut self, cx: &mut Context) {
        let Some(&Probe { target, sequence, .. }) = self.probe.as_ref() else { return };
        let is_helper = |peer: &NodeId| *peer != target && self.belief(*peer).state == State::Alive;
        let helpers = cx.sample(cx.peers().iter().filter(is_helper).collect(), cx.options.indirect_probes);
        let why = Reason::AsksHelpers { target, helpers: helpers.len() as u16 };
        cx.effects.note(why);
        if let Some(probe) = self.probe.as_mut().filter(|_| !helpers.is_empty()) {
            probe.silent_helpers = Some(helpers.iter().copied().collect());
        }
        for helper in helpers {
            self.send(helper, Kind::PingReq(sequence, target), why, cx);
        }
    }

    /// At the end of the period, a probe without an Ack has failed.
    pub(super) fn finish_probe(&mut self, cx: &mut Context) {
        let Some(Probe { target, mut belief, silent_helpers, .. }) = self.probe.take() else { return };
        // If not even the helpers were heard, this node is probably the one with the problem.
        self.adjust_health(silent_helpers.map_or(1, |silent| silent.len() as i8), cx);
        if cx.breaks(Rule::AccuserRaisesIncarnation) {
            belief = belief.refuted();
        }
        if cx.options.suspicion_periods == 0 {
            self.apply(Update::new(target, belief.with(State::Dead)), Reason::Condemns(target), cx);
        } else {
            let update = Update { node: target, belief: belief.with(State::Suspect), accuser: Some(cx.id) };
            self.apply(update, Reason::Suspects(target), cx);
        }
    }

    pub(super) fn on_ack(&mut self, from: NodeId, sequence: u32, cx: &mut Context) {
        if let Some(at) =
            self.relays.iter().position(|relay| (relay.sequence, relay.target) == (sequence, from))
        {
            let Relay { origin, origin_sequence, target, .. } = self.relays.swap_remove(at);
            let why = Reason::Forwards { origin, target };
            cx.effects.cancel_timer(Timer::Nack(origin), why);
            return self.send(origin, Kind::Ack(origin_sequence), why, cx);
        }
        let Some(Probe { target, .. }) =
            self.probe.take_if(|probe| probe.sequence == sequence || cx.breaks(Rule::AcceptAnyAck))
        else {
            return cx.effects.note(Reason::Unmatched(from));
        };
        cx.effects
            .cancel_timer(Timer::Ack, Reason::Acked { target, helper: (from != target).then_some(from) });
        self.adjust_health(-1, cx);
    }

    pub(super) fn on_nack(&mut self, from: NodeId, sequence: u32, cx: &mut Context) {
        let probe = self.probe.as_mut().filter(|probe| probe.sequence == sequence);
        let Some(silent) = probe.and_then(|probe| probe.silent_helpers.as_mut()) else {
            return cx.effects.note(Reason::Unmatched(from));
        };
        silent.remove(from);
        cx.effects.note(Reason::Nacked(from));
    }

    pub(super) fn relay(&mut self, origin: NodeId, origin_sequence: u32, target: NodeId, cx: &mut Context) {
        let (sequence, why) = (self.next_sequence(), Reason::Relays { origin, target });
        self.relays.retain(|relay| relay.origin != origin);
        self.relays.push(Relay { origin, origin_sequence, target, sequence });
        self.send(target, Kind::Ping(sequence), why, cx);
        if cx.options.detector == Detector::Lifeguard {
            cx.effects.set_timer(Timer::Nack(origin), cx.options.ack_timeout_us, why);
        }
    }

    /// The relay stays, so that a late Ack is still forwarded.
    pub(super) fn nack(&mut self, origin: NodeId, cx: &mut Context) {
        if let Some(&Relay { origin_sequence, target, .. }) =
            self.relays.iter().find(|relay| relay.origin == origin)
        {
            self.send(origin, Kind::Nack(origin_sequence), Reason::Nacks { origin, target }, cx);
        }
    }
}
