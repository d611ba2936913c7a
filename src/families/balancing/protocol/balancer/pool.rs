//! One balancer's view of all servers: which are eligible, and what their attempts and health checks have shown.
//!
//! Outlier ejection and the panic threshold follow Envoy.

use lamplight_protocol::{NodeId, NodeSet};

use super::peer::Peer;
use super::policy::Picker;
use crate::protocol::{AttemptKind, Basis, Context, Message, Reason, Rule, Timer};

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Pool {
    pub(crate) peers: Vec<Peer>,
    picker: Picker,
    check_round: u32,
}

impl Pool {
    pub(super) fn start(why: Reason, cx: &mut Context) -> Pool {
        let servers = cx.options.servers(cx.nodes).map(NodeId);
        let peers: Vec<Peer> = servers.map(|id| Peer::new(id, cx.options.weight(id))).collect();
        if cx.options.check_us > 0 {
            cx.effects.set_timer(Timer::Check, cx.options.check_us, why);
        }
        Pool { picker: Picker::new(&peers, cx), peers, check_round: 0 }
    }

    pub(super) fn peer(&mut self, server: NodeId) -> Option<&mut Peer> {
        let first = self.peers.first()?.id;
        self.peers.get_mut(server.index().checked_sub(first.index())?)
    }

    /// Whether so few servers are available that sending them all traffic would probably take them down too.
    pub(crate) fn is_in_panic(&self, panic_percent: u32) -> bool {
        let available = self.peers.iter().filter(|peer| peer.is_available()).count();
        available * 100 < panic_percent as usize * self.peers.len()
    }

    /// Picks a server outside `tried`, and counts the attempt as in flight.
    pub(super) fn pick(
        &mut self,
        key: u16,
        kind: AttemptKind,
        tried: NodeSet,
        cx: &mut Context,
    ) -> Option<(NodeId, Basis)> {
        let ignores_health = self.is_in_panic(cx.options.panic_percent)
            || (kind == AttemptKind::Retry && cx.breaks(Rule::RetryIgnoresHealth));
        let (mut candidates, mut warming) = (Vec::with_capacity(self.peers.len()), Vec::new());
        for peer in &mut self.peers {
            if (ignores_health || peer.is_available()) && !tried.contains(peer.id) && !peer.is_suspended(cx) {
                if peer.sits_out(cx) { warming.push(peer) } else { candidates.push(peer) }
            }
        }
        if candidates.is_empty() {
            candidates = warming;
        }
        let (server, basis) = self.picker.pick(&mut candidates, key, cx)?;
        self.peer(server)?.on_pick(cx);
        Some((server, basis))
    }

    /// An attempt is no longer in flight.
    pub(super) fn release(&mut self, server: NodeId) {
        if let Some(peer) = self.peer(server) {
            peer.in_flight = peer.in_flight.saturating_sub(1);
        }
    }

    /// A canceled attempt has no outcome, but its age is a latency sample, as in Tower. Otherwise a server that always
    /// loses to hedges would look like the fastest.
    pub(super) fn cancel(&mut self, server: NodeId, age_us: u64, cx: &Context) {
        self.release(server);
        if let Some(peer) = self.peer(server) {
            peer.latency.observe(age_us, cx.now_us(), cx.options.ewma_decay_us);
        }
    }

    pub(super) fn record(&mut self, server: NodeId, latency_us: u64, failed: bool, cx: &mut Context) {
        let servers = self.peers.len();
        let ejected = self.peers.iter().filter(|peer| peer.is_ejected).count();
        let Some(peer) = self.peer(server) else { return };
        peer.latency.observe(latency_us, cx.now_us(), cx.options.ewma_decay_us);
        // Like nginx, never suspend the only server.
        if servers > 1 {
            peer.count_fails(failed, cx);
        }
        peer.consecutive_failures = if failed { peer.consecutive_failures.saturating_add(1) } else { 0 };
        let is_outlier =
            !peer.is_ejected && (1..=peer.consecutive_failures).contains(&cx.options.eject_after);
        // The limit counts this ejection too (Envoy, outlier_detection_impl.cc, `DetectorImpl::ejectHost`).
        let has_room = (ejected + 1) * 100 <= cx.options.ejected_percent_max as usize * servers;
        if is_outlier && (has_room || cx.breaks(Rule::EjectWithoutLimit)) {
            peer.eject(cx);
        }
    }

    /// Starts a round of health checks. A check of the previous round that has no response has failed.
    pub(super) fn check(&mut self, cx: &mut Context) {
        self.check_round = self.check_round.wrapping_add(1);
        for peer in &mut self.peers {
            if std::mem::replace(&mut peer.awaits_check, true) {
                peer.count_check(false, cx);
            }
            cx.effects.send(peer.id, Message::Check(self.check_round), Reason::Checks);
        }
        cx.effects.set_timer(Timer::Check, cx.options.check_us, Reason::Checks);
    }

    pub(super) fn on_health(
        &mut self,
        server: NodeId,
        round: u32,
        is_ready: bool,
        load: u32,
        cx: &mut Context,
    ) {
        let is_current = round == self.check_round;
        let Some(peer) = self.peer(server).filter(|peer| is_current && peer.awaits_check) else {
            return cx.effects.note(Reason::Ignores);
        };
        (peer.awaits_check, peer.reported_load) = (false, load);
        cx.effects.note(Reason::NotesHealth { server, is_ready, load });
        peer.count_check(is_ready, cx);
        // Envoy's `successful_active_health_check_uneject_host` (outlier_detection_impl.cc, `DetectorImpl::initialize`).
        if cx.options.check_ends_ejection && is_ready && peer.is_healthy && peer.is_ejected {
            let why = Reason::CheckEndsEjection(server);
            peer.readmit(why, cx);
            cx.effects.cancel_timer(Timer::Ejection(server), why);
        }
    }
}
