//! Stories follow a log entry, a term or a key.

use lamplight_scene::names::Names;
use lamplight_scene::story::{Clue, Harm, Kind, Topic, missed_write};

use crate::Server;
use crate::protocol::Answer;
use crate::protocol::Reason as R;
use crate::protocol::monitor::Violation as V;

pub(super) fn topics(clue: Clue<'_, Server>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::AppendedForClient { index, .. }
            | R::Committed { index, .. }
            | R::RemovedConflict { index, .. }
            | R::AppliedAndAnswered { index, .. }
            | R::CommittedWithoutMajority { index, .. }
            | R::JointCommitted { index, .. }
            | R::ConfigurationAppended { index, .. },
        ) => vec![Kind::Index.of(&index)],
        Clue::Reason(R::VoteGranted { term, .. } | R::BecameLeader { term, .. }) => {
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
