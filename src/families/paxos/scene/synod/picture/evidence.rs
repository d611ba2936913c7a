//! The promises or votes that *Why?* points to.

use lamplight_scene::moment::Moment;

use crate::protocol::Ballot;
use crate::protocol::synod::{Reason as R, Synod};

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Evidence {
    Promises(Ballot),
    Votes(Ballot),
}

pub(super) fn of(moment: &Moment<'_, Synod>) -> Option<Evidence> {
    // A step that completes a quorum counts the last response first, and decides afterward.
    moment.explained()?.effects.iter().rev().find_map(|effect| match effect.why {
        R::Promised { accepted: Some(ballot), .. }
        | R::AcceptedValueTakenOver { from: ballot, .. }
        | R::AcceptedValueIgnored { from: ballot, .. }
        | R::Accepted { ballot }
        | R::AcceptanceCounted { ballot, .. }
        | R::Chosen { ballot, .. } => Some(Evidence::Votes(ballot)),
        R::Promised { ballot, .. }
        | R::PromiseCounted { ballot, .. }
        | R::OwnValueProposed { ballot }
        | R::PrepareRefused { promised: ballot, .. }
        | R::AcceptRefused { promised: ballot, .. }
        | R::Preempted { by: ballot, .. } => Some(Evidence::Promises(ballot)),
        _ => None,
    })
}
