//! The log entries that *Why?* points to.

use lamplight_protocol::NodeId;
use lamplight_scene::moment::Moment;

use crate::Server;
use crate::group::{BaseReason, Index, Reason};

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
        let Reason::Base(why) = effect.why else { return None };
        let (index, candidate) = match why {
            BaseReason::RefusedShorterLog { candidate, .. }
            | BaseReason::RefusedOlderLastTerm { candidate, .. } => (last_index, Some(candidate)),
            BaseReason::Committed { index, .. }
            | BaseReason::AppendedForClient { index, .. }
            | BaseReason::Appended { index, .. }
            | BaseReason::RemovedConflict { index, .. }
            | BaseReason::MatchAdvanced { match_index: index, .. }
            | BaseReason::CommitLearned { commit: index, .. } => (index, None),
            _ => return None,
        };
        Some(Evidence { index, candidate })
    })
}
