//! The heartbeat detectors: a peer is dead exactly from its deadline until its next heartbeat.

use std::collections::VecDeque;

use lamplight_check::{evidence_word, require};
use lamplight_protocol::{EffectBody, NodeId};

use super::turn::{Turn, Verdict};
use crate::protocol::{Belief, Detector, Kind, Options, State, Swim, Timer};

/// The rounding error that a deadline computed from φ may have.
const TOLERANCE_US: u64 = 2;

/// φ at `y` standard deviations above the mean, by the logistic approximation of the normal distribution.
fn phi(y: f64) -> f64 {
    libm::log10(1.0 + libm::exp(1.5976 * y + 0.070566 * y * y * y))
}

#[derive(Clone, Default)]
struct Peer {
    heard_us: Option<u64>,
    deadline_us: u64,
    is_dead: bool,
    gaps_us: VecDeque<f64>,
}

impl Peer {
    /// The mean and the standard deviation of the gaps, with the margins of the options.
    fn distribution(&self, options: &Options) -> (f64, f64) {
        let count = self.gaps_us.len() as f64;
        let mean = self.gaps_us.iter().sum::<f64>() / count;
        let variance = self.gaps_us.iter().map(|gap| (gap - mean) * (gap - mean)).sum::<f64>() / count;
        (mean + options.phi_pause_us as f64, libm::sqrt(variance).max(options.phi_deviation_us_min as f64))
    }
}

pub(super) struct Deadlines {
    peers: Vec<Peer>,
    /// The number of standard deviations at which φ reaches the threshold.
    deviations: f64,
    period_began_us: u64,
}

impl Deadlines {
    pub(super) fn start(turn: &mut Turn) -> Deadlines {
        let Options { period_us, phi_threshold, .. } = *turn.options;
        let (mut low, mut high) = (0.0_f64, 20.0);
        for _ in 0..60 {
            let middle = low.midpoint(high);
            *(if phi(middle) < f64::from(phi_threshold) { &mut low } else { &mut high }) = middle;
        }
        let gaps_us = [period_us - period_us / 4, period_us + period_us / 4].map(|gap| gap as f64).into();
        let peers = vec![Peer { gaps_us, ..Peer::default() }; turn.nodes.into()];
        let mut deadlines = Deadlines { peers, deviations: high, period_began_us: 0 };
        turn.peers().iter().for_each(|peer| deadlines.renew(peer, turn));
        turn.expect(Timer::Period, Some(1..=period_us));
        deadlines
    }

    fn renew(&mut self, id: NodeId, turn: &mut Turn) {
        let Some(peer) = self.peers.get_mut(id.index()) else { return };
        let (after_us, tolerance_us) = if turn.options.detector == Detector::Phi {
            let (mean, deviation) = peer.distribution(turn.options);
            ((mean + self.deviations * deviation) as u64 + 1, TOLERANCE_US)
        } else {
            (turn.options.timeout_us, 0)
        };
        peer.deadline_us = turn.clock_us() + after_us;
        turn.expect(
            Timer::Silence(id),
            Some(after_us.saturating_sub(tolerance_us)..=after_us + tolerance_us),
        );
    }

    pub(super) fn on_heartbeat(&mut self, from: NodeId, turn: &mut Turn) {
        let Some(peer) = self.peers.get_mut(from.index()) else { return };
        if let Some(heard_us) = peer.heard_us.replace(turn.clock_us()) {
            let gap_us = turn.clock_us().saturating_sub(heard_us);
            let is_outage = turn.clock_us() >= peer.deadline_us && gap_us >= 2 * turn.options.period_us;
            if !is_outage {
                peer.gaps_us.push_back(gap_us.min(u32::MAX.into()) as f64);
            }
            if peer.gaps_us.len() > turn.options.phi_window.into() {
                peer.gaps_us.pop_front();
            }
        }
        peer.is_dead = false;
        self.renew(from, turn);
    }

    pub(super) fn on_timer(&mut self, timer: Timer, turn: &mut Turn) -> Verdict {
        for (id, peer) in (0..).map(NodeId).zip(&mut self.peers) {
            let is_overdue = timer == Timer::Period && peer.deadline_us <= self.period_began_us;
            if id != turn.id && !peer.is_dead && (is_overdue || timer == Timer::Silence(id)) {
                peer.is_dead = true;
                turn.may_cancel(Timer::Silence(id));
            }
        }
        if timer == Timer::Period {
            self.period_began_us = turn.clock_us();
            turn.must_set(Timer::Period, turn.options.period_us);
            for peer in turn.peers().iter() {
                let (to, message) =
                    turn.next_send(evidence_word!("a heartbeat to every peer", "给每个对等节点的心跳"))?;
                require!(
                    (to, message.kind) == (peer, Kind::Heartbeat),
                    "sent no heartbeat to {peer}",
                    "没有向 {peer} 发送心跳"
                );
            }
        }
        Ok(())
    }

    pub(super) fn belief(&self, of: NodeId) -> Belief {
        let is_dead = self.peers.get(of.index()).is_some_and(|peer| peer.is_dead);
        Belief { incarnation: 0, state: if is_dead { State::Dead } else { State::Alive } }
    }

    /// Adopts the rounding of the timers, which [`Turn::finish`] has verified, and compares φ at each new deadline.
    pub(super) fn finish(&mut self, node: &Swim, turn: &Turn) -> Verdict {
        let mut renewed = lamplight_protocol::NodeSet::EMPTY;
        for effect in turn.effects.iter().rev() {
            if let EffectBody::SetTimer { timer: Timer::Silence(id), after_us } = effect.body
                && renewed.insert(id)
                && let Some(peer) = self.peers.get_mut(id.index())
            {
                peer.deadline_us = turn.clock_us() + after_us;
                let Some(shown) = node.phi(id, peer.deadline_us, turn.options) else { continue };
                let (mean, deviation) = peer.distribution(turn.options);
                let due = phi((after_us as f64 - mean) / deviation);
                require!(
                    (shown - due).abs() <= due * 1e-3,
                    "computes φ = {shown:.3} instead of {due:.3} for {after_us} µs of silence from {id}",
                    "对 {id} 静默 {after_us} µs 算出 φ = {shown:.3}，而不是 {due:.3}"
                );
            }
        }
        Ok(())
    }
}
