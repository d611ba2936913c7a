//! Stories follow the ballots that conflict.

use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::story::{Clue, Harm, Kind, Topic};

use crate::protocol::synod::{Answer, Reason as R, Synod, Violation as V};

pub(super) fn topics(clue: Clue<'_, Synod>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Promised { ballot, .. }
            | R::Accepted { ballot, .. }
            | R::Chosen { ballot, .. }
            | R::OwnValueProposed { ballot, .. }
            | R::AcceptedValueTakenOver { ballot, .. }
            | R::AcceptedValueIgnored { ballot, .. },
        ) => vec![Kind::Term.of(&ballot)],
        Clue::Violation(
            V::Agreement { first, second, .. }
            | V::TwoValues { first, second, .. }
            | V::P2c { chosen: first, proposed: second, .. },
        ) => vec![Kind::Term.of(&first.ballot), Kind::Term.of(&second.ballot)],
        Clue::Violation(
            V::PromisesKept { promised: ballot, .. } | V::AcceptedNeverGoesBack { accepted: ballot, .. },
        ) => vec![Kind::Term.of(ballot)],
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, Synod>, names: &dyn Names) -> Option<String> {
    let Harm::Response(wrong) = harm else { return None };
    let Answer::Chosen { value } = wrong.answer else { return None };
    let other = wrong.responses().find_map(|answer| match answer {
        Answer::Chosen { value: other } if other != value => Some(other),
        _ => None,
    })?;
    Some(say!(
        names.lang(),
        "Clients are told of two different chosen values: first “{other}”, then “{value}”.",
        "客户端得知了两个不同的选定值：先是“{other}”，后是“{value}”。"
    ))
}
