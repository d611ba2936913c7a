//! Stories follow a file.

use lamplight_scene::story::{Clue, Kind, Topic};

use crate::protocol::gluster::{Gluster, Reason as R, Violation as V};

pub(super) fn topics(clue: Clue<'_, Gluster>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Stores(file, _)
            | R::UpdatesChangelog(file, _)
            | R::Reads(file, _)
            | R::Returns(file, _)
            | R::Fails(file, _)
            | R::SkipsData(file)
            | R::Healed(file)
            | R::CannotHeal(file)
            | R::Written { file, .. }
            | R::Heals { file, .. },
        ) => vec![Kind::Key.of(&file)],
        Clue::Violation(V::StaleRead(_, file, _) | V::SplitBrain(file)) => vec![Kind::Key.of(file)],
        _ => Vec::new(),
    }
}
