//! A SWIM member (Das, Gupta and Motivala, DSN 2002), optionally with Lifeguard (arXiv 1707.00788).
//!
//! Where the papers leave a choice, it follows HashiCorp's memberlist.

mod broadcasts;
mod incarnation;
mod list;
mod probe;
mod timeouts;

use lamplight_protocol::{NodeId, NodeSet, SyncId};
pub use timeouts::SuspicionTimeout;

use self::broadcasts::Broadcasts;
use self::list::Suspicion;
pub(super) use self::probe::HEALTH_MAX;
use self::probe::{Probe, Relay};
use super::context::{Context, ContextExt};
use super::{Belief, Detector, Kind, Message, Reason, Rule, State, Timer, Update};

#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Member {
    /// The membership list. This node's own entry is the last one that it announced.
    pub view: Vec<Belief>,
    /// Whether it takes part: its entry is durable, and it has not left.
    pub is_active: bool,
    /// Lifeguard's local health multiplier. 0 is healthy.
    pub health: u8,
    /// Its newest entry about itself, which is durable once `sync` has finished.
    pub written: Belief,
    sync: u64,
    /// The nodes that reported the accusations that `written` refutes.
    informants: NodeSet,
    suspicions: Vec<Suspicion>,
    broadcasts: Broadcasts,
    probe: Option<Probe>,
    /// The rest of this round of probes, last first.
    round: Vec<NodeId>,
    /// At most one per origin.
    relays: Vec<Relay>,
    sequence: u32,
    period_began_us: u64,
    periods_until_push_pull: u16,
    /// The rest of this round of push-pull exchanges, last first.
    push_pull_round: Vec<NodeId>,
}

impl Member {
    fn belief(&self, of: NodeId) -> Belief {
        self.view.get(of.index()).copied().unwrap_or_default()
    }

    /// The other nodes that it considers alive or suspect.
    fn members(&self, cx: &Context) -> NodeSet {
        cx.peers().iter().filter(|peer| self.belief(*peer).state.is_member()).collect()
    }

    /// Sends a message with piggybacked updates.
    #[track_caller]
    fn send(&mut self, to: NodeId, kind: Kind, why: Reason, cx: &mut Context) {
        // A node can only refute what it hears of. Telling a suspect in every ping is Lifeguard's buddy system.
        let belief = self.belief(to);
        let is_buddy = cx.options.detector == Detector::Lifeguard && matches!(kind, Kind::Ping(_));
        let must_hear = !belief.state.is_member() || (is_buddy && belief.state == State::Suspect);
        let updates = self.broadcasts.take(cx.nodes, must_hear.then(|| Update::new(to, belief)));
        cx.send(to, Message { kind, updates }, why);
    }

    pub(super) fn on_message(&mut self, from: NodeId, Message { kind, updates }: Message, cx: &mut Context) {
        if !self.is_active {
            return cx.effects.note(Reason::Inactive);
        }
        let is_whole_list = matches!(kind, Kind::PushPull | Kind::PushPullResponse);
        for mut update in updates {
            // After a partition, each side lists the other as dead. Those members get a chance to refute that.
            if is_whole_list && update.belief.state == State::Dead && update.node != cx.id {
                update.belief.state = State::Suspect;
            }
            self.merge(from, update, cx);
        }
        match kind {
            Kind::Ping(sequence) => self.send(from, Kind::Ack(sequence), Reason::Acks(from), cx),
            Kind::PingReq(sequence, target) => self.relay(from, sequence, target, cx),
            Kind::Ack(sequence) => self.on_ack(from, sequence, cx),
            Kind::Nack(sequence) => self.on_nack(from, sequence, cx),
            Kind::PushPull => self.push(from, Kind::PushPullResponse, cx),
            Kind::Gossip | Kind::PushPullResponse | Kind::Heartbeat => cx.effects.note(Reason::Merges(from)),
        }
    }

    pub(super) fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            _ if !self.is_active => cx.effects.note(Reason::Inactive),
            Timer::Period => self.next_period(cx),
            Timer::Ack => self.probe_indirectly(cx),
            Timer::Nack(origin) => self.nack(origin, cx),
            Timer::Suspicion(suspect) => self.declare_dead(suspect, cx),
            Timer::Silence(_) | Timer::Stall => {}
        }
    }

    pub(super) fn on_synced(&mut self, SyncId(sync): SyncId, cx: &mut Context) {
        cx.effects.note(Reason::Synced);
        // An earlier sync does not cover the latest rewrite.
        if sync == self.sync {
            self.announce(cx);
        }
    }

    fn next_period(&mut self, cx: &mut Context) {
        self.finish_probe(cx);
        self.expire_overdue_suspicions(cx);
        self.period_began_us = cx.now_us();
        self.start_probe(cx);
        if !self.broadcasts.is_empty() {
            for member in cx.sample(self.members(cx), cx.options.gossip_fanout) {
                if !self.broadcasts.is_empty() {
                    self.send(member, Kind::Gossip, Reason::Gossips, cx);
                }
            }
        }
        self.periods_until_push_pull = self.periods_until_push_pull.saturating_sub(1);
        if self.periods_until_push_pull == 0 {
            self.periods_until_push_pull = cx.options.push_pull_periods;
            self.push_pull(cx);
        }
    }

    /// Starts an exchange with the next node. Dead nodes take their turn too, which is what heals a partition.
    fn push_pull(&mut self, cx: &mut Context) {
        if self.push_pull_round.is_empty() {
            self.push_pull_round = cx.sample(cx.peers(), cx.nodes);
        }
        let Some(peer) = self.push_pull_round.pop() else { return };
        if self.belief(peer).state == State::Dead && cx.breaks(Rule::NeverContactTheDead) {
            return cx.effects.note(Reason::Skips(peer));
        }
        self.push(peer, Kind::PushPull, cx);
    }

    fn push(&self, to: NodeId, kind: Kind, cx: &mut Context) {
        let entries = (0..).map(NodeId).zip(&self.view).filter(|(_, belief)| **belief != Belief::default());
        let updates = entries.map(|(node, belief)| Update::new(node, *belief)).collect();
        cx.send(to, Message { kind, updates }, Reason::Pushes(to));
    }
}
