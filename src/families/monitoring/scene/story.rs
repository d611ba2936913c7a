//! Stories follow an alert, or one server's samples and log lines.

use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::story::{Clue, Harm, Kind, Topic};

use super::roles;
use crate::protocol::{Monitoring, Reason as R, Violation as V};

pub(super) fn topics(clue: Clue<'_, Monitoring>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Pending { name, .. }
            | R::Cancels { name, .. }
            | R::Fires { name, .. }
            | R::Resolves { name, .. }
            | R::Pages { name, .. }
            | R::Clears { name, .. },
        ) => vec![Kind::Key.of(&name)],
        Clue::Reason(
            R::CounterReset { target, .. }
            | R::ScrapeFails { first: target, .. }
            | R::Indexes { from: target, .. }
            | R::Duplicates { from: target, .. },
        ) => vec![Kind::Node.of(&target)],
        Clue::Violation(
            V::AlertTiming { name, .. } | V::AlertResolution { name, .. } | V::ResolutionNotSent { name, .. },
        ) => vec![Kind::Key.of(name)],
        Clue::Violation(
            V::NegativeRate { target, .. }
            | V::Staleness { target, .. }
            | V::CumulativeBuckets { target, .. }
            | V::AtLeastOnce { server: target, .. },
        ) => vec![Kind::Node.of(target)],
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, Monitoring>, names: &dyn Names) -> Option<String> {
    let Harm::Violation(V::NegativeRate { target }) = harm else { return None };
    Some(say!(
        names.lang(),
        "{} reports a negative request rate for {}.",
        "{} 报告 {} 的请求速率为负。",
        roles::prometheus(names),
        names.of(*target)
    ))
}
