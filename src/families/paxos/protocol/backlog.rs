//! Lets the monitors tell a late reply from a broken promise.
//!
//! Replies normally leave an acceptor in the order of its decisions. With `promise_before_durable` or
//! `accept_before_durable`, one can overtake others that wait for fsync. Their lower ballots then break no promise,
//! because the acceptor decided on them first.

use super::Ballot;

/// The decisions of an acceptor since it last had no reply waiting.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum Backlog {
    #[default]
    Empty,
    Ascending {
        /// The highest ballot in its replies before the first of these decisions.
        floor: Option<Ballot>,
        last: Ballot,
    },
    /// A decision was below an earlier one.
    Disordered,
}

impl Backlog {
    /// The acceptor promises or accepts `ballot`. `promised` is the highest ballot in its replies so far.
    pub(super) fn decide(&mut self, ballot: Ballot, promised: Option<Ballot>) {
        *self = match *self {
            Backlog::Empty if promised <= Some(ballot) => {
                Backlog::Ascending { floor: promised, last: ballot }
            }
            Backlog::Ascending { floor, last } if last <= ballot => {
                Backlog::Ascending { floor, last: ballot }
            }
            _ => Backlog::Disordered,
        };
    }

    /// Whether a reply with this ballot was decided before every higher one.
    pub(super) fn was_in_order(self, ballot: Ballot) -> bool {
        matches!(self, Backlog::Ascending { floor, .. } if floor <= Some(ballot))
    }
}
