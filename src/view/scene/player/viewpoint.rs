//! The player while the picture has only what one node knows.

use lamplight_scenario::script::Viewpoint;

use super::{Change, Motion, Player, Shown};
use crate::Lang;
use crate::parts::Parts;
use crate::protocol::NodeId;

/// How many steps Next and Back pass in search of the node's next one.
const STEPS_SEARCHED_MAX: u32 = 3_000;

impl Player {
    /// The node that the reader has chosen to be. Inspect always shows everything.
    pub(super) fn own_viewpoint(&self) -> Option<NodeId> {
        self.viewpoint.filter(|_| self.beats.is_some())
    }

    /// Whether the picture has only what one node knows.
    pub fn is_fogged(&self) -> bool {
        let stop = self
            .tour
            .as_ref()
            .filter(|_| matches!(self.shown, Shown::Script(_)))
            .and_then(|tour| tour.stop());
        self.own_viewpoint().is_some() || stop.is_some_and(|stop| stop.viewpoint.is_some())
    }

    pub(super) fn choose_viewpoint(&mut self, node: Option<NodeId>) -> Change {
        self.viewpoint = node.filter(|node| node.0 < self.bench.nodes());
        (self.motion, self.selection) = (Motion::Still, None);
        self.leave_beat();
        self.ask_why(false);
        self.find_stop();
        Change::everything()
    }

    pub(super) fn parts_seen_by(node: NodeId) -> Parts {
        let mut parts = Parts::all();
        parts.viewpoint = Some(Viewpoint { node, is_deciding: false });
        parts
    }

    /// Goes to the next or the previous step at which the node's picture changes. It stays if it finds none.
    pub(super) fn step_as(&mut self, node: NodeId, forward: bool) -> Change {
        let (start, parts) = (self.bench.cursor(), Player::parts_seen_by(node));
        let picture = |player: &Player| player.bench.frame_with(&parts, Lang::En).annotations.picture;
        let shown = picture(self);
        for distance in 1..=STEPS_SEARCHED_MAX {
            let wanted = if forward { start.checked_add(distance) } else { start.checked_sub(distance) };
            let Some(cursor) = wanted.filter(|cursor| !forward || self.bench.seek(*cursor) == *cursor) else {
                break;
            };
            if self.bench.viewpoints().is_some_and(|run| run.is_own_step(node, cursor)) {
                self.go_to(cursor);
                if picture(self) != shown {
                    return Change::everything();
                }
            }
        }
        self.go_to(start);
        Change::everything()
    }
}
