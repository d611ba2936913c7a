//! Stories follow the one lock and the counter that it guards.

use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::story::{Clue, Harm, Kind, Topic};

use crate::protocol::{Locks, Reason as R, Violation as V};

pub(super) fn topics(clue: Clue<'_, Locks>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Acquires { .. }
            | R::Serves { .. }
            | R::Stores { .. }
            | R::Rejects { .. }
            | R::Overwrites { .. }
            | R::KeyExpires { .. }
            | R::LeaseExpires { .. }
            | R::Promoted { .. }
            | R::ReleasesEarly,
        ) => vec![Kind::Key.of(&())],
        Clue::Violation(_) => vec![Kind::Key.of(&())],
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, Locks>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    Some(match harm {
        Harm::Violation(V::LostUpdate { .. }) => say!(
            lang,
            "An increment is lost: a worker overwrites the counter with an outdated result.",
            "一次递增丢失了：工作节点用过时的结果覆盖了计数器。"
        ),
        _ => return None,
    })
}
