//! The tiles that *Why?* points to.

use lamplight_scene::moment::Moment;

use crate::protocol::{Node, Reason};
use crate::scene::Drawn;

/// A kind of tile of the transaction in focus.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Evidence {
    /// The changes that the banks can still undo.
    Changes,
    /// The banks' prepared records.
    Promises,
    /// The votes that the coordinator has received, and its record of what follows from them.
    Votes,
    /// The commit and abort records.
    Decisions,
}

pub(super) fn of<V: Drawn>(moment: &Moment<'_, Node<V>>) -> Option<Evidence> {
    use Reason as R;
    moment.explained()?.effects.iter().find_map(|effect| {
        Some(match effect.why {
            R::Updates { .. } | R::WorkDone { .. } | R::AsksForVotes { .. } => Evidence::Changes,
            R::VotesYes { .. } | R::AsksForDecision { .. } | R::CannotHelp { .. } | R::Blocked { .. } => {
                Evidence::Promises
            }
            R::DecidesCommit { .. } | R::DecidesAbort { .. } | R::PreCommits { .. } => Evidence::Votes,
            R::VotesNo { .. }
            | R::TellsDecision { .. }
            | R::TellsDecisionAgain { .. }
            | R::LearnsDecision { .. } => Evidence::Decisions,
            _ => return None,
        })
    })
}
