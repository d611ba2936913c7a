//! One step of one node, as the checkers of the protocol's rules see it.

use std::ops::Range;

use lamplight_check::node_step::timer_change;
use lamplight_check::require;
use lamplight_protocol::wal::{self, Tail};
use lamplight_protocol::{Effect, EffectBody, Input, NodeId};
use lamplight_sim::Cluster;

use super::words;
use crate::protocol::{Locks, Message, Options, Reason, Record, Timer};

/// An error is a finding.
pub(super) type Checked<T = ()> = Result<T, String>;

pub(super) struct Turn<'a> {
    pub cluster: &'a Cluster<Locks>,
    pub options: &'a Options,
    pub node: NodeId,
    /// The node's monotonic clock, which differs from true time only by injected drift.
    pub clock_us: u64,
    /// The node's wall clock, which an intervention can also set.
    pub wall_us: i64,
    /// `None` if the node starts.
    pub input: Option<&'a Input<Locks>>,
    /// Whether an intervention chose the moment of the input.
    pub is_chosen: bool,
    pub effects: &'a [Effect<Locks>],
}

impl<'a> Turn<'a> {
    pub(super) fn servers(&self) -> Range<u16> {
        self.options.workers + 1..self.cluster.setup().nodes
    }

    /// The lock server that a worker tries after this one.
    pub(super) fn successor(&self, server: NodeId) -> NodeId {
        NodeId(self.servers().find(|next| *next > server.0).unwrap_or(self.servers().start))
    }

    /// How much is left of 90% of a TTL that began at this time.
    pub(super) fn validity_left_us(&self, since_us: u64) -> u64 {
        (since_us + (9 * self.options.ttl_us).div_ceil(10)).saturating_sub(self.clock_us)
    }

    /// The records that the node starts from, and whether its disk is intact.
    pub(super) fn recover(&self) -> (Vec<Record>, bool) {
        let bytes = self.cluster.host(self.node).map(|host| host.disk.bytes()).unwrap_or_default();
        let found = wal::recover(&bytes);
        let is_intact = !found.records.is_empty() && !matches!(found.tail, Tail::Damaged { .. });
        (found.records, is_intact)
    }

    pub(super) fn message(&self) -> Option<(NodeId, &'a Message)> {
        if let Some(Input::Message { from, message }) = self.input { Some((*from, message)) } else { None }
    }

    pub(super) fn sent(&self) -> impl Iterator<Item = (NodeId, &'a Message)> + use<'a> {
        self.effects.iter().filter_map(|effect| match &effect.body {
            EffectBody::Send { to, message } => Some((*to, message)),
            _ => None,
        })
    }

    pub(super) fn sends(&self, to: NodeId, message: &Message) -> bool {
        self.sent().any(|sent| sent == (to, message))
    }

    pub(super) fn says(&self, matches: impl Fn(Reason) -> bool) -> bool {
        self.effects.iter().any(|effect| matches(effect.why))
    }

    pub(super) fn fires(&self, timer: Timer) -> bool {
        matches!(self.input, Some(Input::Timer(fired)) if *fired == timer)
    }

    /// The duration that the step sets a timer to.
    pub(super) fn sets(&self, timer: Timer) -> Option<u64> {
        timer_change(self.effects, timer).flatten()
    }

    /// Whether a timer runs after the step.
    pub(super) fn is_running(&self, timer: Timer) -> bool {
        match timer_change(self.effects, timer) {
            Some(change) => change.is_some(),
            None => self.cluster.host(self.node).is_some_and(|host| host.timer(timer).is_some()),
        }
    }

    /// The timer must run exactly if it is needed. The step must then set it to `restart_us`, or leave it alone if that
    /// is `None`.
    pub(super) fn check_timer(&self, timer: Timer, is_needed: bool, restart_us: Option<u64>) -> Checked {
        let (node, set_us, name) = (self.node, self.sets(timer), words::timer(timer));
        if !is_needed {
            require!(
                !self.is_running(timer),
                "{node} leaves its {name} timer running, although it is obsolete",
                "{node} 的{name}定时器已无用，却仍在运行"
            );
            return Ok(());
        }
        require!(
            self.is_running(timer),
            "{node} needs its {name} timer, which is not running",
            "{node} 需要{name}定时器，但它没有运行"
        );
        match restart_us {
            Some(us) => require!(
                set_us == restart_us,
                "{node} does not set its {name} timer to {us} µs",
                "{node} 没有把{name}定时器设为 {us} µs"
            ),
            None => require!(
                set_us.is_none(),
                "{node} restarts its {name} timer without a reason",
                "{node} 无故重置了{name}定时器"
            ),
        }
        Ok(())
    }

    /// A server must look for expired keys or leases within this time. Waits below 10 µs are rounded up.
    pub(super) fn check_expiry_timer(&self, left_us: u64) -> Checked {
        require!(
            self.is_running(Timer::Expiry) && self.sets(Timer::Expiry) <= Some(left_us.max(10)),
            "{} has no timer for an expiry that is due in {left_us} µs",
            "{} 没有为 {left_us} µs 后的过期设置定时器",
            self.node
        );
        Ok(())
    }
}
