//! When each node was faulty and when the load was raised, so that charts can mark those periods.

use std::collections::VecDeque;

use lamplight_protocol::NodeId;
use lamplight_protocol::load::SLOWDOWN_PERCENT_NONE;

use super::{Balancing, Options, Role};

/// The number of finished episodes that are kept.
const FINISHED_MAX: usize = 16;

/// What is abnormal about a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Condition {
    Crashed,
    Paused,
    Stopped,
    Failing,
    NotReady,
    Slow,
    /// The source's rate is above the one in the options.
    Spike,
}

impl Condition {
    pub(super) fn of(node: Option<&Balancing>, is_paused: bool, options: &Options) -> Option<Condition> {
        let Some(node) = node else { return Some(Condition::Crashed) };
        match &node.role {
            _ if is_paused => Some(Condition::Paused),
            Role::Source(_) if node.settings.rate > options.rate => Some(Condition::Spike),
            Role::Server(server) if server.is_stopped => Some(Condition::Stopped),
            Role::Server(server) if server.fail_percent > 0 => Some(Condition::Failing),
            Role::Server(_) if node.settings.slow_percent > SLOWDOWN_PERCENT_NONE => Some(Condition::Slow),
            Role::Server(server) if !server.is_ready => Some(Condition::NotReady),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Episode {
    pub(crate) node: NodeId,
    pub(crate) condition: Condition,
    pub(crate) from_us: u64,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Episodes {
    /// At most one for each node.
    pub(crate) open: Vec<Episode>,
    /// Each with its end in µs, oldest first.
    pub(crate) finished: VecDeque<(Episode, u64)>,
}

impl Episodes {
    pub(super) fn record(&mut self, node: NodeId, condition: Option<Condition>, now_us: u64) {
        let open = self.open.iter().find(|episode| episode.node == node).copied();
        if open.map(|episode| episode.condition) == condition {
            return;
        }
        self.open.retain(|episode| episode.node != node);
        self.open.extend(condition.map(|condition| Episode { node, condition, from_us: now_us }));
        self.finished.extend(open.map(|episode| (episode, now_us)));
        if self.finished.len() > FINISHED_MAX {
            self.finished.pop_front();
        }
    }
}
