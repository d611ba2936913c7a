//! When each node was really down, paused or slow, so that charts can mark those periods.

use std::collections::VecDeque;

use lamplight_protocol::NodeId;
use lamplight_protocol::load::SLOWDOWN_PERCENT_NONE;

use super::{Monitoring, Role};

/// The number of finished episodes that are kept.
const FINISHED_MAX: usize = 24;

/// What is wrong with a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Condition {
    Crashed,
    Paused,
    Slow,
}

impl Condition {
    pub(super) fn of(node: Option<&Monitoring>, is_paused: bool) -> Option<Condition> {
        match node.map(|node| &node.role) {
            None => Some(Condition::Crashed),
            Some(_) if is_paused => Some(Condition::Paused),
            Some(Role::Server(server)) if server.station.slowdown_percent() > SLOWDOWN_PERCENT_NONE => {
                Some(Condition::Slow)
            }
            Some(_) => None,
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
