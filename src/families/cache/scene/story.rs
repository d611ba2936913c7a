//! Stories follow a key.

use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::story::{Clue, Harm, Kind, Topic};

use crate::protocol::{Cache, Command, Reason as R, Violation as V};

pub(super) fn topics(clue: Clue<'_, Cache>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Stores(key, _)
            | R::RefusesSet(key, _)
            | R::Reads(key, _)
            | R::Commits(key, _)
            | R::Buffers(key, _)
            | R::Cleans(key, _)
            | R::Acknowledges(key, _)
            | R::Deletes(key)
            | R::DeletesNothing(key)
            | R::Revokes(key)
            | R::Returns(_, key, ..),
        ) => vec![Kind::Key.of(&key)],
        Clue::Violation(V::StaleRead(_, key, ..) | V::Expiry(key, ..) | V::Durability(key, ..)) => {
            vec![Kind::Key.of(key)]
        }
        Clue::Command(Command::Read(key) | Command::Write { key, .. }) => vec![Kind::Key.of(key)],
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, Cache>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    Some(match harm {
        Harm::Violation(V::StaleRead(_, key, ..)) => say!(
            lang,
            "A read returns a stale value of {key}, which had already been overwritten.",
            "读请求返回了 {key} 早已被覆盖的旧值。"
        ),
        _ => return None,
    })
}
