//! Stories follow a key, by its position on the ring.

use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::story::{Clue, Harm, Kind, Topic};

use crate::protocol::store::{Reason as R, Server, Violation as V};

pub(super) fn topics(clue: Clue<'_, Server>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::NewVersion { position, .. }
            | R::Stores { position, .. }
            | R::KeepsHint { position, .. }
            | R::HintDelivered { position, .. }
            | R::WritesToStandIn { position, .. }
            | R::AnswersRead { position, .. }
            | R::ReadRepair { position, .. }
            | R::RepairedByComparing { position, .. },
        ) => vec![Kind::Key.of(&position)],
        Clue::Violation(
            V::ReplicasOnDistinctNodes { position, .. }
            | V::KeyAlwaysOwned { position, .. }
            | V::MinimalDisruption { position, .. }
            | V::AcknowledgedWriteLost { position, .. }
            | V::AcknowledgementKept { position, .. },
        ) => vec![Kind::Key.of(position)],
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, Server>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    Some(match harm {
        Harm::Violation(V::AcknowledgedWriteLost { .. }) => {
            say!(
                lang,
                "An acknowledged write has no durable copy left.",
                "一次已确认的写入已没有任何持久化副本。"
            )
        }
        _ => return None,
    })
}
