//! Stories follow a slot, a ballot or a key.

use lamplight_scene::names::Names;
use lamplight_scene::story::{Clue, Harm, Kind, Topic, missed_write};

use crate::protocol::multi::{Answer, MultiPaxos, Reason as R, Violation as V};

pub(super) fn topics(clue: Clue<'_, MultiPaxos>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Proposed { slot, .. }
            | R::TakenOver { slot, .. }
            | R::GapFilled { slot, .. }
            | R::AcceptedValueIgnored { slot, .. }
            | R::Chosen { slot, .. }
            | R::ClientAnswered { slot, .. },
        ) => vec![Kind::Index.of(&slot)],
        Clue::Reason(
            R::Promised { ballot, .. }
            | R::Leads { ballot, .. }
            | R::PromiseForgotten { promised: ballot, .. },
        ) => vec![Kind::Term.of(&ballot)],
        Clue::Violation(
            V::Agreement { slot, .. }
            | V::Unproposed { slot, .. }
            | V::TwoValues { slot, .. }
            | V::LearnedOnlyIfChosen { slot, .. }
            | V::AcceptedNeverGoesBack { slot, .. }
            | V::P2c { slot, .. }
            | V::StaleRead { answered: slot, .. },
        ) => vec![Kind::Index.of(slot)],
        Clue::Violation(V::PromisesKept { promised, .. }) => vec![Kind::Term.of(promised)],
        Clue::Command(command) => vec![Kind::Key.of(command.key())],
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, MultiPaxos>, names: &dyn Names) -> Option<String> {
    missed_write(
        harm,
        |answer| if let Answer::Done(outcome) = answer { Some(outcome) } else { None },
        names.lang(),
    )
}
