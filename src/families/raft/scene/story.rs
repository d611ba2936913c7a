//! Stories follow a log entry, a term or a key.

use lamplight_scene::names::Names;
use lamplight_scene::story::{Clue, Harm, Kind, Topic, missed_write};

use crate::Server;
use crate::group::monitor::Violation as V;
use crate::group::server::Answer;
use crate::group::{BaseReason as B, Reason as R};

pub(super) fn topics(clue: Clue<'_, Server>) -> Vec<Topic> {
    match clue {
        Clue::Reason(R::Base(
            B::AppendedForClient { index, .. }
            | B::Committed { index, .. }
            | B::RemovedConflict { index, .. }
            | B::AppliedAndAnswered { index, .. },
        )) => vec![Kind::Index.of(&index)],
        Clue::Reason(R::Base(B::VoteGranted { term, .. } | B::BecameLeader { term, .. })) => {
            vec![Kind::Term.of(&term)]
        }
        Clue::Violation(V::ElectionSafety { term, .. }) => vec![Kind::Term.of(term)],
        Clue::Violation(
            V::LeaderCompleteness { index, .. }
            | V::LeaderAppendOnly { index, .. }
            | V::LogMatching { index, .. }
            | V::StateMachineSafety { index, .. }
            | V::Durability { index, .. }
            | V::StaleRead { acknowledged: index, .. },
        ) => vec![Kind::Index.of(index)],
        Clue::Reason(
            R::CommittedWithoutMajority { index, .. }
            | R::JointCommitted { index, .. }
            | R::ConfigurationAppended { index, .. },
        ) => vec![Kind::Index.of(&index)],
        Clue::Command(command) => vec![Kind::Key.of(command.key())],
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, Server>, names: &dyn Names) -> Option<String> {
    missed_write(
        harm,
        |answer| if let Answer::Done(outcome) = answer { Some(outcome) } else { None },
        names.lang(),
    )
}
