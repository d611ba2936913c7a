//! Stories follow what is believed about one member.

use lamplight_scene::story::{Clue, Kind, Topic};

use crate::protocol::{Reason as R, Swim, Violation as V};

pub(super) fn topics(clue: Clue<'_, Swim>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Suspects(member)
            | R::Condemns(member)
            | R::Declares(member)
            | R::Prolongs(member)
            | R::HearsAgain(member)
            | R::Learns { member, .. }
            | R::TimesOut { peer: member, .. }
            | R::AsksHelpers { target: member, .. },
        ) => vec![Kind::Node.of(&member)],
        Clue::Violation(
            V::Undetected { member, .. }
            | V::Unprobed { member, .. }
            | V::Regressed { member, .. }
            | V::Forged { member, .. }
            | V::StaleAck { member, .. }
            | V::Readmitted { member, .. }
            | V::Forgotten { node: member, .. },
        ) => vec![Kind::Node.of(member)],
        _ => Vec::new(),
    }
}
