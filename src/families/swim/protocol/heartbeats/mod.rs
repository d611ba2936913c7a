//! All-to-all heartbeats. Each node judges each peer by itself, with a fixed timeout or with φ.

mod phi;

use std::sync::Arc;

use lamplight_protocol::NodeId;
pub use phi::ArrivalWindow;

use super::context::{Context, ContextExt};
use super::{Belief, Detector, Kind, Message, Options, Reason, Rule, State, Timer};

#[derive(Clone, PartialEq, Debug)]
struct Peer {
    /// When its last heartbeat arrived, if any has.
    heard_us: Option<u64>,
    /// Only for φ. Keyframes share it until it changes.
    window: Option<Arc<ArrivalWindow>>,
    deadline_us: u64,
}

impl Peer {
    /// Returns how long it may now be silent.
    fn renew(&mut self, cx: &Context) -> u64 {
        let patience_us =
            self.window.as_ref().map_or(cx.options.timeout_us, |window| window.patience_us(cx.options));
        self.deadline_us = cx.now_us() + patience_us;
        patience_us
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Heartbeats {
    pub view: Vec<Belief>,
    peers: Vec<Peer>,
    period_began_us: u64,
}

impl Heartbeats {
    pub(super) fn start(cx: &mut Context) -> Heartbeats {
        let window = (cx.options.detector == Detector::Phi).then(|| Arc::new(ArrivalWindow::new(cx.options)));
        let mut peer = Peer { heard_us: None, window, deadline_us: 0 };
        let patience_us = peer.renew(cx);
        for other in cx.peers().iter() {
            cx.effects.set_timer(Timer::Silence(other), patience_us, Reason::Listens);
        }
        let stagger_us = cx.stagger_us();
        cx.effects.set_timer(Timer::Period, stagger_us, Reason::Listens);
        let nodes = usize::from(cx.nodes);
        Heartbeats { view: vec![Belief::default(); nodes], peers: vec![peer; nodes], period_began_us: 0 }
    }

    pub(super) fn phi(&self, of: NodeId, now_us: u64, options: &Options) -> Option<f64> {
        let peer = self.peers.get(of.index())?;
        Some(peer.window.as_ref()?.phi(now_us.saturating_sub(peer.heard_us.unwrap_or(0)), options))
    }

    pub(super) fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Period => self.beat(cx),
            Timer::Silence(peer) => self.time_out(peer, cx),
            _ => {}
        }
    }

    fn beat(&mut self, cx: &mut Context) {
        for other in cx.peers().iter() {
            // A timer that is a whole period late must not keep a peer alive.
            if self.peers.get(other.index()).is_some_and(|peer| peer.deadline_us <= self.period_began_us) {
                self.time_out(other, cx);
            }
            cx.send(other, Message { kind: Kind::Heartbeat, updates: Vec::new() }, Reason::Beats);
        }
        self.period_began_us = cx.now_us();
        cx.effects.set_timer(Timer::Period, cx.options.period_us, Reason::Beats);
    }

    fn time_out(&mut self, id: NodeId, cx: &mut Context) {
        let (Some(peer), Some(belief)) = (self.peers.get(id.index()), self.view.get_mut(id.index())) else {
            return;
        };
        if belief.state == State::Alive {
            belief.state = State::Dead;
            let silence_us = cx.now_us().saturating_sub(peer.heard_us.unwrap_or(0));
            let phi = peer.window.as_ref().map(|_| cx.options.phi_threshold);
            cx.effects.cancel_timer(Timer::Silence(id), Reason::TimesOut { peer: id, silence_us, phi });
        }
    }

    pub(super) fn on_heartbeat(&mut self, from: NodeId, cx: &mut Context) {
        let (Some(peer), Some(belief)) = (self.peers.get_mut(from.index()), self.view.get_mut(from.index()))
        else {
            return;
        };
        if belief.state == State::Dead {
            if cx.breaks(Rule::IgnoreHeartbeatsFromTheDead) {
                return cx.effects.note(Reason::Ignores(from));
            }
            belief.state = State::Alive;
            cx.effects.note(Reason::HearsAgain(from));
        }
        if let (Some(window), Some(heard_us)) = (&mut peer.window, peer.heard_us) {
            // As in Akka, an outage is not a sample: it would delay the next detection. A gap of under two periods always is.
            // Otherwise a burst of queued heartbeats could shrink the mean until every regular gap looked like an outage.
            let interval_us = cx.now_us().saturating_sub(heard_us);
            if cx.now_us() < peer.deadline_us || interval_us < 2 * cx.options.period_us {
                Arc::make_mut(window).record(interval_us, cx.options);
            }
        }
        peer.heard_us = Some(cx.now_us());
        let patience_us = peer.renew(cx);
        cx.effects.set_timer(Timer::Silence(from), patience_us, Reason::Hears { from, patience_us });
    }
}
