//! Stories follow a transaction.

use lamplight_scene::story::{Clue, Kind, Topic};

use crate::protocol::paxos_commit::{PaxosCommit, Reason as R, Violation as V};

pub(super) fn topics(clue: Clue<'_, PaxosCommit>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Votes { t, .. }
            | R::AbortsAlone { t, .. }
            | R::Learns { t, .. }
            | R::StartsBallot { t, .. }
            | R::Proposes { t, .. }
            | R::Decides { t, .. }
            | R::AbortsWithoutBallot { t, .. }
            | R::HasDiscarded { t, .. },
        ) => vec![Kind::Transaction.of(&t)],
        Clue::Violation(
            V::Consistency { t, .. }
            | V::Validity { t, .. }
            | V::Agreement { t, .. }
            | V::Durability { t, .. }
            | V::Isolation { t, .. },
        ) => vec![Kind::Transaction.of(t)],
        _ => Vec::new(),
    }
}
