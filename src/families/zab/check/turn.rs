//! One step of one node, as the checkers of the protocol's rules see it.

use lamplight_check::node_step::timer_change;
use lamplight_check::require;
use lamplight_protocol::{Effect, Input, NodeId};
use lamplight_sim::Cluster;

use super::words;
use crate::protocol::{Options, Timer, Zab};

/// Why the rules are not checked beyond a step.
pub(super) enum Stop {
    /// The step breaks a rule.
    Finding(String),
    /// The run has reached a limit beyond which a server may refuse work.
    Undecided(&'static str),
}

impl From<String> for Stop {
    fn from(finding: String) -> Self {
        Stop::Finding(finding)
    }
}

pub(super) type Checked<T = ()> = Result<T, Stop>;

pub(super) struct Turn<'a> {
    pub cluster: &'a Cluster<Zab>,
    pub options: &'a Options,
    pub node: NodeId,
    /// The number of the step.
    pub index: u32,
    /// The node's monotonic clock, which differs from true time only by injected drift.
    pub clock_us: u64,
    /// `None` if the node starts.
    pub input: Option<&'a Input<Zab>>,
    pub effects: &'a [Effect<Zab>],
}

impl Turn<'_> {
    pub(super) fn is_quorum(&self, servers: usize) -> bool {
        2 * servers > usize::from(self.options.servers)
    }

    pub(super) fn ticks_us(&self, ticks: u32) -> u64 {
        self.options.tick_us * u64::from(ticks)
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

    /// The timer must run. The step must set it to `restart_us`, or leave it alone if that is `None`.
    pub(super) fn check_timer(&self, timer: Timer, restart_us: Option<u64>) -> Checked {
        let (node, set_us) = (self.node, self.sets(timer));
        require!(
            self.is_running(timer),
            "{node} needs its {} timer, which is not running",
            "{node} 需要 {} 定时器，但它没有运行",
            words::timer(timer)
        );
        match restart_us {
            Some(us) => require!(
                set_us == restart_us,
                "{node} does not set its {} timer to {us} µs",
                "{node} 没有把 {} 定时器设为 {us} µs",
                words::timer(timer)
            ),
            None => require!(
                set_us.is_none(),
                "{node} restarts its {} timer without a reason",
                "{node} 无故重启了 {} 定时器",
                words::timer(timer)
            ),
        }
        Ok(())
    }
}
