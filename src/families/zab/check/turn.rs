//! One step of one node, as the checkers of the protocol's rules see it.

use lamplight_check::node_step::NodeStep;
pub(super) use lamplight_check::node_step::Stop;

use super::words;
use crate::protocol::{Timer, Zab};

pub(super) type Checked<T = ()> = Result<T, Stop>;

pub(super) type Turn<'a> = NodeStep<'a, Zab>;

/// What a step means in this protocol.
pub(super) trait TurnExt {
    fn is_quorum(&self, servers: usize) -> bool;
    fn ticks_us(&self, ticks: u32) -> u64;
    /// See [`NodeStep::must_keep`].
    fn check_timer(&self, timer: Timer, restart_us: Option<u64>) -> Checked;
}

impl TurnExt for Turn<'_> {
    fn is_quorum(&self, servers: usize) -> bool {
        2 * servers > usize::from(self.options.servers)
    }

    fn ticks_us(&self, ticks: u32) -> u64 {
        self.options.tick_us * u64::from(ticks)
    }

    fn check_timer(&self, timer: Timer, restart_us: Option<u64>) -> Checked {
        self.must_keep(timer, words::timer(timer), restart_us)
            .map_err(|finding| format!("{} {finding}", self.id).into())
    }
}
