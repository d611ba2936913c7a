//! The options of Paxos Commit, and the placement of its acceptors.

use lamplight_protocol::{NodeId, NodeSet, OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

#[cfg(feature = "schema")]
use crate::protocol::options::BALANCES_MAX;
use crate::protocol::options::{Balance, ResourceOptions, TIMEOUT_US_MAX};
#[cfg(feature = "schema")]
use crate::protocol::transaction::VALUE_MAX;

/// The largest F.
const FAULTS_MAX: u16 = 3;

rules! {
    /// A participant sends its vote before the vote is durable.
    vote_before_durable => VoteBeforeDurable,
    /// An in-doubt participant aborts on a timeout instead of asking an acceptor to take over.
    abort_alone_while_in_doubt => AbortAloneWhileInDoubt,
    /// A recovering participant does not reacquire the locks of its in-doubt transactions.
    recover_without_locks => RecoverWithoutLocks,
    /// An acceptor sends Phase1b before its promise is durable.
    promise_before_durable => PromiseBeforeDurable,
    /// An acceptor sends Phase2b before the votes that it accepted are durable.
    accept_before_durable => AcceptBeforeDurable,
    /// An acceptor accepts a vote in a ballot lower than the one that it promised.
    accept_below_promise => AcceptBelowPromise,
    /// A leader that times out aborts by itself, as a 2PC coordinator would, instead of starting a ballot.
    abort_without_ballot => AbortWithoutBallot,
    /// A new leader proposes Aborted even if phase 1 reported an accepted vote.
    ignore_accepted_votes => IgnoreAcceptedVotes,
    /// A new leader proposes Prepared for a participant whose vote no acceptor reported.
    presume_prepared => PresumePrepared,
    /// A leader treats a vote as chosen once a single acceptor has accepted it.
    choose_without_majority => ChooseWithoutMajority,
    /// A participant reports transactions as finished before their outcomes are durable.
    finish_before_durable => FinishBeforeDurable,
    /// An acceptor discards a transaction once one participant has finished it, while others may be in doubt.
    discard_before_all_finished => DiscardBeforeAllFinished,
}

/// Options for Paxos Commit.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct PaxosCommitOptions {
    /// F, the number of acceptor failures to tolerate. The 2F + 1 acceptors are n1 and the last 2F nodes. The cluster needs at
    /// least that many nodes, and at least two.
    #[cfg_attr(feature = "schema", schemars(range(max = FAULTS_MAX)))]
    pub faults: u16,
    /// How long a leader waits for execution, and then for the votes, before it starts a new ballot, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub vote_timeout_us: u64,
    /// How long an in-doubt participant waits before it asks the next acceptor to take over, in µs. The timeout doubles after
    /// each request, up to eight times this value.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub decision_timeout_us: u64,
    /// How long a participant waits for locks and for Prepare before it votes Aborted, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub prepare_timeout_us: u64,
    /// How long a leader waits before it resends an unanswered message, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub retransmit_us: u64,
    /// How often an acceptor asks the participants which old transactions it may discard, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIMEOUT_US_MAX)))]
    pub cleanup_us: u64,
    /// The log length, in records, that triggers a checkpoint. 0 disables automatic checkpoints.
    pub checkpoint_records: u32,
    /// The opening balance of any account that is not listed in `balances`.
    #[cfg_attr(feature = "schema", schemars(range(min = -VALUE_MAX, max = VALUE_MAX)))]
    pub opening_balance: i64,
    /// The opening balances of individual accounts.
    #[cfg_attr(feature = "schema", schemars(length(max = BALANCES_MAX)))]
    pub balances: Vec<Balance>,
    /// Protocol rules to break on purpose.
    pub break_rules: BreakRules,
}

impl Default for PaxosCommitOptions {
    fn default() -> Self {
        PaxosCommitOptions {
            faults: 1,
            vote_timeout_us: 100_000,
            decision_timeout_us: 120_000,
            prepare_timeout_us: 400_000,
            retransmit_us: 40_000,
            cleanup_us: 300_000,
            checkpoint_records: 512,
            opening_balance: 100,
            balances: Vec::new(),
            break_rules: BreakRules::default(),
        }
    }
}

impl PaxosCommitOptions {
    /// The 2F + 1 acceptors of a cluster of `nodes`.
    pub fn acceptors(&self, nodes: u16) -> NodeSet {
        let last = nodes.saturating_sub(self.faults.saturating_mul(2))..nodes;
        last.chain([0]).map(NodeId).collect()
    }

    /// The acceptors in cyclic order without end, starting at `leader`.
    pub(crate) fn acceptors_from(&self, leader: NodeId, nodes: u16) -> impl Iterator<Item = NodeId> + use<> {
        let all: Vec<NodeId> = self.acceptors(nodes).iter().collect();
        let first = all.iter().position(|acceptor| *acceptor == leader).unwrap_or(0);
        all.into_iter().cycle().skip(first)
    }

    /// The F + 1 acceptors that receive the votes when nothing fails.
    pub(crate) fn first_quorum(&self, leader: NodeId, nodes: u16) -> NodeSet {
        self.acceptors_from(leader, nodes).take(self.quorum().into()).collect()
    }

    /// F + 1.
    pub(crate) fn quorum(&self) -> u16 {
        self.faults.saturating_add(1)
    }

    /// The options that a resource manager has in common with those of 2PC and 3PC.
    pub(crate) fn resources(&self) -> ResourceOptions {
        ResourceOptions {
            opening_balance: self.opening_balance,
            balances: self.balances.clone(),
            prepare_timeout_us: self.prepare_timeout_us,
            retransmit_us: self.retransmit_us,
            ..ResourceOptions::default()
        }
    }

    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let mut problems = Vec::new();
        self.resources().validate(nodes, &mut problems);
        for invalid in &mut problems {
            invalid.field = invalid.field.trim_start_matches("resources.").to_owned();
        }
        for (field, value, min, max) in [
            ("faults", self.faults.into(), 0, FAULTS_MAX.into()),
            ("vote_timeout_us", self.vote_timeout_us, 1, TIMEOUT_US_MAX),
            ("decision_timeout_us", self.decision_timeout_us, 1, TIMEOUT_US_MAX),
            ("cleanup_us", self.cleanup_us, 1, TIMEOUT_US_MAX),
        ] {
            problems
                .extend(Problem::of_range(value, min, max).map(|problem| OptionError::new(field, problem)));
        }
        if self.faults <= FAULTS_MAX && nodes <= 2 * self.faults {
            let problem = Problem::custom(
                "is too large: the cluster needs at least 2F + 1 nodes for its acceptors",
                "过大：集群至少需要 2F + 1 个节点来充当接受者",
            );
            problems.push(OptionError::new("faults", problem));
        }
        problems
    }
}

#[cfg(feature = "scene")]
impl BreakRules {
    pub(crate) fn rule_set(&self) -> lamplight_protocol::RuleSet {
        self.broken()
    }
}
