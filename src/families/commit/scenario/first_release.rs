//! The part of atomic commit that is unchanged since release 5588e95: a transaction that commits without a retry.

use crate::protocol::{Outcome, Reason};

/// See [`lamplight_scene::scenario::Presets::is_as_in_first_release`].
pub(super) fn is_unchanged(reason: &Reason) -> bool {
    use Reason as R;
    matches!(
        reason,
        R::Starts { .. }
            | R::TakesPart { .. }
            | R::LimitsWork { .. }
            | R::SendsWork { .. }
            | R::WillRepeat { .. }
            | R::LimitsWaitForPrepare { .. }
            | R::Updates { .. }
            | R::WorkDone { .. }
            | R::ForcesInitiation { .. }
            | R::AsksForVotes { .. }
            | R::LimitsVoting { .. }
            | R::ForcesPrepared { .. }
            | R::LimitsDoubt { .. }
            | R::VotesYes { .. }
            | R::VotesReadOnly { .. }
            | R::LimitsPreCommit { .. }
            | R::PreCommits { .. }
            | R::AcknowledgesPreCommit { .. }
            | R::CommitsAfterPreCommit { .. }
            | R::DecidesCommit { .. }
            | R::AnswersClient { outcome: Outcome::Commit, .. }
            | R::TellsDecision { .. }
            | R::LearnsDecision { .. }
            | R::Acknowledges { .. }
            | R::Forgets { .. }
            | R::ForgetsByPresumption { .. }
    )
}
