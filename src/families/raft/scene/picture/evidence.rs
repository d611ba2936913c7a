//! The log entries that *Why?* points to.

use lamplight_protocol::NodeId;
use lamplight_scene::moment::Moment;

use crate::Server;
use crate::protocol::{Index, Reason};

/// One column of the logs.
#[derive(Clone, Copy)]
pub(in crate::scene) struct Evidence {
    pub index: Index,
    /// A candidate whose cell is marked even if it is empty.
    pub candidate: Option<NodeId>,
}

pub(super) fn of(moment: &Moment<'_, Server>) -> Option<Evidence> {
    let step = moment.explained()?;
    let last_index = step.after.as_ref()?.log().last_index();
    step.effects.iter().find_map(|effect| {
        let (index, candidate) = match effect.why {
            Reason::RefusedShorterLog { candidate, .. } | Reason::RefusedOlderLastTerm { candidate, .. } => {
                (last_index, Some(candidate))
            }
            Reason::Committed { index, .. }
            | Reason::AppendedForClient { index, .. }
            | Reason::Appended { index, .. }
            | Reason::RemovedConflict { index, .. }
            | Reason::MatchAdvanced { match_index: index, .. }
            | Reason::CommitLearned { commit: index, .. } => (index, None),
            _ => return None,
        };
        Some(Evidence { index, candidate })
    })
}
