//! Which servers vote, and what makes a quorum (Raft §6).

use lamplight_protocol::{NodeId, NodeSet};
use serde::{Deserialize, Serialize};

use super::quorum::majority;

/// The servers of a group.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Configuration {
    /// The voters. During joint consensus, these are the voters of C_new.
    pub voters: NodeSet,
    /// The voters of C_old during joint consensus, and empty otherwise.
    pub old_voters: NodeSet,
    /// Servers that receive the log but do not vote (thesis §4.2.1). One that is also in `old_voters` is being demoted.
    pub learners: NodeSet,
}

/// How many of a set of voters have voted or acknowledged.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Tally {
    /// How many have.
    pub count: u16,
    /// How many voters there are.
    pub voters: u16,
}

impl Tally {
    /// Counts the `nodes` that are among `voters`.
    pub fn of(nodes: NodeSet, voters: NodeSet) -> Tally {
        Tally { count: voters.len() - voters.without(nodes).len(), voters: voters.len() }
    }

    /// The size of a majority.
    pub fn needed(self) -> u16 {
        majority(self.voters) as u16
    }

    /// Whether the count is a majority.
    pub fn is_majority(self) -> bool {
        self.count >= self.needed()
    }
}

impl Configuration {
    /// A configuration that is not joint.
    pub fn new(voters: NodeSet, learners: NodeSet) -> Configuration {
        Configuration { voters, old_voters: NodeSet::EMPTY, learners: learners.without(voters) }
    }

    /// Whether this is C_old,new.
    pub fn is_joint(&self) -> bool {
        !self.old_voters.is_empty()
    }

    /// Whether the two differ by exactly one voter, so that any two of their majorities overlap (thesis §4.1).
    pub(super) fn is_next_to(&self, other: &Configuration) -> bool {
        self.voters.without(other.voters).len() + other.voters.without(self.voters).len() == 1
    }

    /// The voters of C_old and C_new together.
    pub fn all_voters(&self) -> NodeSet {
        self.voters.union(self.old_voters)
    }

    /// Every server that receives the log.
    pub fn members(&self) -> NodeSet {
        self.all_voters().union(self.learners)
    }

    /// Whether the node votes in C_old or C_new.
    pub fn is_voter(&self, node: NodeId) -> bool {
        self.all_voters().contains(node)
    }

    /// Counts `nodes` among the voters, which are those of C_new during joint consensus.
    pub fn tally(&self, nodes: NodeSet) -> Tally {
        Tally::of(nodes, self.voters)
    }

    /// Counts `nodes` among the voters of C_old, during joint consensus.
    pub fn old_tally(&self, nodes: NodeSet) -> Option<Tally> {
        self.is_joint().then(|| Tally::of(nodes, self.old_voters))
    }

    /// Whether `nodes` are a quorum: a majority of the voters, and during joint consensus also a majority of C_old.
    pub fn is_quorum(&self, nodes: NodeSet) -> bool {
        self.tally(nodes).is_majority() && self.old_tally(nodes).is_none_or(Tally::is_majority)
    }
}
