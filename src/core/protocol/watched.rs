//! What those who watch a protocol see of it: how each node stands, and where a reader wants to stop.

use serde::{Deserialize, Serialize};

use super::Participant;

/// How a participant stands in the cluster, in words that fit every protocol.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Standing {
    /// It does its ordinary duty (follower, acceptor, participant, replica).
    Member,
    /// It wants to lead and is not yet allowed to (candidate, proposer in phase 1).
    Contender,
    /// It leads (leader, distinguished proposer, coordinator).
    Leader,
    /// It has promised and cannot decide alone (in doubt).
    Blocked,
    /// It keeps out because its disk cannot be trusted.
    Out,
}

/// What colours a node's lane in the space-time diagram.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Lane {
    /// How it stands.
    pub standing: Standing,
    /// The era it believes in: a term, the round of a ballot, a ring's version.
    pub era: u64,
}

/// A participant that can be watched. No node of the protocol asks for any of this.
///
#[doc = include_str!("doc/watched.md")]
pub trait Watched: Participant {
    /// The colour of the node's lane. Called after every step, so it must be cheap.
    fn lane(&self) -> Lane;

    /// Whether a step with this reason is one that a reader wants to stop at: an election won, a value
    /// chosen, a decision taken.
    fn is_milestone(why: &Self::Reason) -> bool;

    /// The latency in µs of the request that succeeds for this reason, if the protocol generates its own load. Metrics
    /// count such requests together with the commands of clients.
    fn served_latency_us(_why: &Self::Reason) -> Option<u64> {
        None
    }

    /// Whether two milestones are of one kind, so that only the first is worth a stop. By default they are if they are the
    /// same variant. Override this if one variant wraps another enum of reasons.
    fn is_same_milestone(first: &Self::Reason, second: &Self::Reason) -> bool {
        std::mem::discriminant(first) == std::mem::discriminant(second)
    }

    /// Whether the node that tells such a milestone first tells it for all others: that everybody is in doubt.
    fn is_told_for_all(why: &Self::Reason) -> bool {
        let _ = why;
        false
    }
}
