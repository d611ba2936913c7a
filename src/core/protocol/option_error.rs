//! Why options are refused, as data that can be worded in each language.
//!
//! `Display` gives the English. `lamplight_scenario::problems` has the Chinese, and does not compile if one is missing.

use super::bound_error::BoundError;

/// An option that is refused, and why.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{field}: {problem}")]
pub struct OptionError {
    /// The option's name in a scenario file.
    pub field: String,
    /// What is wrong with its value.
    pub problem: Problem,
}

impl OptionError {
    /// An error in one option.
    pub fn new(field: impl Into<String>, problem: impl Into<Problem>) -> Self {
        OptionError { field: field.into(), problem: problem.into() }
    }
}

/// What is wrong with an option's value. It displays in English.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[allow(missing_docs, reason = "the sentence above each variant says what its figures are")]
pub enum Problem {
    /// A figure is too small or too large.
    #[error("{value} is not between {low} and {high}")]
    OutOfRange { value: u64, low: u64, high: u64 },
    /// A word that is none of those that are known.
    #[error("must be one of {known}")]
    UnknownWord { known: String },
    /// A field of the simulator's settings crosses a bound.
    #[error("{0}")]
    Bound(#[from] BoundError),
    /// A problem that the protocol words. Each text continues a sentence that starts with the option's name.
    #[error("{english}")]
    Custom { english: String, chinese: String },
    /// A figure of either sign is too far from zero.
    #[error("must lie within ±{most}")]
    TooFarFromZero { most: u64 },
    /// A list is too long.
    #[error("has {count} entries, but the maximum is {most}")]
    TooMany { count: usize, most: usize },
    /// A list that has one entry for each node is longer than that.
    #[error("has more entries than there are nodes")]
    MoreThanNodes,
    /// It must not be less than another option.
    #[error("must not be less than {other}")]
    LessThan { other: &'static str },
    /// It must not be more than another option.
    #[error("must not be greater than {other}")]
    MoreThan { other: &'static str },
    /// Nodes whose election timeouts are equal stand for election at the same time, again and again (Raft §5.2).
    #[error("must be greater than {other}; nodes with equal timeouts can split the vote repeatedly")]
    TimeoutsEqual { other: &'static str },
    /// One lost heartbeat would start an election (Raft §5.6).
    #[error("must be at least twice {other}, so that one lost message does not start an election")]
    LessThanTwice { other: &'static str },
    /// Followers would give up every leader.
    #[error("must be less than {other}, or followers will time out between heartbeats")]
    HeartbeatTooSlow { other: &'static str },
    /// The network is too slow for the election timeout (Raft §5.6).
    #[error("must be greater than {needed_us} (the heartbeat interval plus the maximum latency)")]
    LatencyTooLong { needed_us: u64 },
    /// The terms of an initial log are impossible.
    #[error("n{node}: terms must be at least 1, must not decrease, and must leave room for later terms")]
    TermsFall { node: usize },
    /// Two initial logs contradict Log Matching (Raft §5.3).
    #[error(
        "n{node}: entry {index} (term {term}) follows different entries in two logs, which violates Log Matching"
    )]
    LogsContradict { node: usize, index: usize, term: u64 },
    /// A role that somebody has to hold has nobody.
    #[error("at least one node must have this role")]
    NobodyHasRole,
    /// A node is named that the cluster does not have.
    #[error("there is no node {node}: the nodes are numbered from 0 to {}", nodes.saturating_sub(1))]
    NoSuchNode { node: u16, nodes: u16 },
    /// A client is named that the cluster does not have.
    #[error("there is no client {client}: there are {clients}, numbered from 0")]
    NoSuchClient { client: u16, clients: u16 },
    /// Nodes are counted from the leader on, and further than there are nodes.
    #[error("offset {offset} from the leader is too large; the maximum is {}", nodes.saturating_sub(1))]
    CountsTooFar { offset: u16, nodes: u16 },
    /// A quorum of phase 1 and one of phase 2 can miss each other ("Flexible Paxos").
    #[error(
        "a phase-1 quorum of {phase_1} and a phase-2 quorum of {phase_2} out of {acceptors} acceptors may not \
         intersect, so two values could be chosen; make the sizes add up to more than {acceptors}, or set \
         break_rules.allow_disjoint_quorums"
    )]
    QuorumsMiss { phase_1: u16, phase_2: u16, acceptors: u16 },
    /// Atomic commit needs a coordinator and somebody to coordinate.
    #[error("must be at least 2: a coordinator and at least one participant")]
    NobodyKeepsValues,
    /// An answer of a live process could come later.
    #[error("must be at least {least_us}: a response can take two network delays and an fsync")]
    AnswerTimeoutTooShort { least_us: u128 },
    /// The one who leads could still be at work.
    #[error("must be at least {least_us}: twice the response timeout, plus an fsync and a network delay")]
    DecisionTimeoutTooShort { least_us: u128 },
    /// A value is placed where no values are kept.
    #[error("that site is not a participant, so it has no resource manager")]
    NoResourceManager,
    /// The name of a key is empty or too long.
    #[error("a key must be 1 to {bytes_max} bytes long")]
    KeyLength { bytes_max: usize },
    /// Jump numbers its buckets without gaps (Lamping and Veach, §1).
    #[error("jump hash can remove only the last node, but any node can leave this store")]
    OnlyLastLeaves,
    /// Nodes that gossip may learn of changes in different orders.
    #[error(
        "AnchorHash depends on the order of membership changes, and gossip can deliver them in different orders"
    )]
    DependsOnOrder,
    /// Bounded loads need to know all keys.
    #[error(
        "bounded loads needs to know where every key is placed, and no single node does; use \
         read_load_factor_thousandths to bound the read load instead"
    )]
    NeedsAllKeys,
    /// The algorithm gives every node the same share.
    #[error("does not support weights: every node must have weight 1")]
    HasNoWeights,
    /// Weights times virtual nodes are too many.
    #[error("would need {points} virtual nodes, but the maximum is {most}; reduce weights or virtual_nodes")]
    TooManyPoints { points: u64, most: u64 },
    /// The placement refuses the nodes for another reason.
    #[error("cannot place keys on these nodes with these weights")]
    NoPlacement,
}

impl Problem {
    /// See [`Problem::Custom`].
    pub fn custom(english: &str, chinese: &str) -> Problem {
        Problem::Custom { english: english.to_owned(), chinese: chinese.to_owned() }
    }

    /// Nothing, or that a figure is out of its range.
    pub fn of_range(value: u64, low: u64, high: u64) -> Option<Problem> {
        (value < low || value > high).then_some(Problem::OutOfRange { value, low, high })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_names_its_option() {
        let problem = Problem::of_range(0, 1, 100).unwrap();
        assert_eq!(OptionError::new("nodes", problem).to_string(), "nodes: 0 is not between 1 and 100");
        assert_eq!(Problem::of_range(100, 1, 100), None);
    }
}
