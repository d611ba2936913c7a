//! Quorums (Raft §6), computed without the protocol's own code.

use lamplight_protocol::{NodeId, NodeSet};

use crate::protocol::Configuration;

/// Whether `nodes` include more than half of the voters, and during joint consensus more than half of C_old too.
pub(super) fn is_quorum(configuration: &Configuration, nodes: NodeSet) -> bool {
    let has_most = |voters: NodeSet| 2 * voters.without(nodes).len() < voters.len();
    has_most(configuration.voters)
        && (configuration.old_voters.is_empty() || has_most(configuration.old_voters))
}

/// The highest value that every node of some quorum has reached.
pub(super) fn reached(configuration: &Configuration, value: impl Fn(NodeId) -> u64) -> u64 {
    let median = |voters: NodeSet| {
        let mut values: Vec<u64> = voters.iter().map(&value).collect();
        values.sort_unstable_by(|a, b| b.cmp(a));
        values.get(values.len() / 2).copied().unwrap_or(u64::MAX)
    };
    median(configuration.voters).min(median(configuration.old_voters))
}

pub(super) fn voters(configuration: &Configuration) -> NodeSet {
    configuration.voters.union(configuration.old_voters)
}

pub(super) fn members(configuration: &Configuration) -> NodeSet {
    voters(configuration).union(configuration.learners)
}
