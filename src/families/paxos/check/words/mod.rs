//! Ballots, values, messages and replies as they appear in findings.

pub(super) mod multi;
pub(super) mod synod;

use lamplight_check::evidence;

use crate::protocol::Ballot;

pub(super) fn ballot_text(ballot: Option<Ballot>) -> String {
    ballot.map_or_else(none, |ballot| ballot.to_string())
}

fn none() -> String {
    evidence!("(none)", "（无）")
}

fn nothing() -> String {
    evidence!("nothing", "（无）")
}
