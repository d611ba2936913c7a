//! What an operator configures.

use lamplight_protocol::{NODES_MAX, NodeSet, OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

use crate::protocol::Quorums;

/// The longest time that can be configured: an hour, in µs.
const TIME_US_MAX: u64 = 3_600_000_000;

/// Options for Multi-Paxos. Every node is a learner and keeps a replica of the state machine.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "MultiPaxosOptions"))]
#[serde(default, deny_unknown_fields)]
pub struct Options {
    /// The nodes that may become leader. Defaults to all nodes.
    pub proposers: Option<NodeSet>,
    /// The nodes that act as acceptors. Defaults to all nodes.
    pub acceptors: Option<NodeSet>,
    /// Number of promises needed in phase 1. Defaults to a majority of the acceptors ("Flexible Paxos").
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = NODES_MAX)))]
    pub phase_1_quorum: Option<u16>,
    /// Number of acceptors that must accept a value in phase 2. Defaults to a majority of the acceptors
    /// ("Flexible Paxos").
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = NODES_MAX)))]
    pub phase_2_quorum: Option<u16>,
    /// Minimum time a node waits to hear from a leader before trying to become one, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIME_US_MAX)))]
    pub election_timeout_us_min: u64,
    /// Maximum election timeout, in µs. Each timeout is drawn at random from the range, so that nodes rarely
    /// compete.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIME_US_MAX)))]
    pub election_timeout_us_max: u64,
    /// Interval between the leader's heartbeats, in µs. Also the interval at which Prepare and Accept are
    /// resent to acceptors that have not responded. It must be below the minimum election timeout.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TIME_US_MAX)))]
    pub heartbeat_interval_us: u64,
    /// Whether a node that times out first checks that a quorum would promise its ballot, like Raft's PreVote. An acceptor that
    /// still hears from a leader refuses. Without the pre-election, a node that has lost only its link to the leader keeps
    /// preempting that leader.
    pub pre_election: bool,
    /// Whether a leader steps down when no quorum has responded for the maximum election timeout. Without it,
    /// a leader that can send but not receive blocks all progress.
    pub check_quorum: bool,
    /// Whether a preempted proposer waits a random time before retrying. Without backoff, proposers can
    /// preempt each other forever (livelock, "Paxos Made Simple" §2.4).
    pub back_off: bool,
    /// Maximum number of slots in phase 2 at once (the window).
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 1_024)))]
    pub window_slots: u32,
    /// Maximum number of commands queued on the leader and, separately, of pending reads. Further requests
    /// are rejected.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 100_000)))]
    pub waiting_max: u32,
    /// Number of applied slots between snapshots (log compaction). 0 disables snapshots.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub snapshot_every_slots: u32,
    /// Number of applied slots kept after compaction, so that a slightly lagging node can catch up without a
    /// snapshot.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub kept_slots: u32,
    /// Maximum number of slots in one catch-up response.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 1_024)))]
    pub catch_up_slots_max: u32,
    /// Maximum size of one snapshot chunk, in bytes.
    #[cfg_attr(feature = "schema", schemars(range(min = 16, max = 1_048_576)))]
    pub snapshot_chunk_bytes_max: u32,
    /// Rules to break on purpose, to show why each is needed.
    pub break_rules: BreakRules,
}

rules! {
    /// A new leader fills a slot with a no-op although a Promise reported an accepted value (violates P2c).
    ignore_accepted_value => IgnoreAcceptedValue,
    /// A restarted acceptor remembers what it accepted but forgets its promise.
    forget_promise_at_restart => ForgetPromiseAtRestart,
    /// Phase 1 and phase 2 quorums need not intersect (violates "Flexible Paxos"). Unless set explicitly,
    /// each quorum is half of the acceptors.
    allow_disjoint_quorums => AllowDisjointQuorums,
    /// A new leader adopts the reported value with the lowest ballot instead of the highest (violates P2c,
    /// "Paxos Made Simple" §2.2).
    adopt_lowest_ballot => AdoptLowestBallot,
    /// An acceptor sends Promise before the promise is durable (violates "Paxos Made Simple" §2.5).
    promise_before_durable => PromiseBeforeDurable,
    /// An acceptor sends Accepted before the proposal is durable (violates "Paxos Made Simple" §2.5).
    accept_before_durable => AcceptBeforeDurable,
    /// A proposer sends Prepare before its ballot is durable, so it may reuse the ballot after a crash
    /// (violates "Paxos Made Simple" §2.5).
    prepare_before_durable => PrepareBeforeDurable,
    /// An acceptor lowers its promise when it receives a Prepare with a lower ballot (violates P1a, "Paxos
    /// Made Simple" §2.2).
    promise_below_promise => PromiseBelowPromise,
    /// An acceptor accepts a ballot lower than the one it promised (violates P1a, "Paxos Made Simple" §2.2).
    accept_below_promise => AcceptBelowPromise,
    /// An acceptor does not raise its promise when it accepts a ballot, so it may accept a lower one later
    /// (violates "Paxos Made Simple" §2.2).
    accept_without_promise => AcceptWithoutPromise,
    /// A restarted acceptor remembers its promise but forgets accepted values that it does not know to be
    /// chosen (violates "Paxos Made Simple" §2.5).
    forget_accepted_at_restart => ForgetAcceptedAtRestart,
    /// A restarted proposer reuses its last ballot (violates "Paxos Made Simple" §2.5).
    reuse_ballot_after_restart => ReuseBallotAfterRestart,
    /// During recovery, a later log record overwrites an earlier one even if its ballot is lower, so a
    /// promise can go backward.
    replay_by_overwriting => ReplayByOverwriting,
    /// A restarted node treats everything it reads as durable, although some of it may exist only in the page
    /// cache.
    trust_page_cache => TrustPageCache,
    /// A node that lost its disk rejoins as if it had made no promises (violates "Paxos Made Live" §5.1).
    lost_disk_rejoins => LostDiskRejoins,
    /// A node with a corrupt log rejoins using only the records before the corruption (violates
    /// "Protocol-Aware Recovery").
    damaged_disk_rejoins => DamagedDiskRejoins,
    /// Log compaction drops the promise.
    trim_promise => TrimPromise,
    /// Log compaction drops accepted values that are not known to be chosen.
    trim_accepted => TrimAccepted,
    /// A Promise for an earlier ballot counts toward the current one.
    count_promise_of_older_ballot => CountPromiseOfOlderBallot,
    /// An Accepted response for an earlier ballot counts toward the current one.
    count_acceptance_of_older_ballot => CountAcceptanceOfOlderBallot,
    /// Duplicate Accepted responses from one acceptor are counted separately.
    count_duplicates => CountDuplicates,
    /// A proposer needs one acceptance fewer than a quorum to consider a value chosen.
    choose_before_quorum => ChooseBeforeQuorum,
    /// A proposer counts a Promise even if the acceptor has already discarded slots that the proposer has not learned. The
    /// proposer may then fill a chosen slot with a no-op.
    count_trimmed_promise => CountTrimmedPromise,
    /// A new leader does not fill gaps in the log (violates "Paxos Made Simple" §3).
    leave_gaps => LeaveGaps,
    /// A replica applies a slot before learning all earlier slots (violates "Paxos Made Moderately Complex",
    /// replicas).
    apply_over_gaps => ApplyOverGaps,
    /// A leader serves reads without confirming its leadership.
    read_without_confirmation => ReadWithoutConfirmation,
    /// A new leader serves reads before applying the slots that may have been chosen under earlier leaders.
    read_before_inherited => ReadBeforeInherited,
    /// A response to an earlier heartbeat round confirms a read that arrived after that round began.
    confirm_by_older_round => ConfirmByOlderRound,
    /// A command chosen in two slots is applied twice (violates "Bridging Theory and Practice" §6.3).
    ignore_sessions => IgnoreSessions,
    /// Snapshots sent to other nodes omit client sessions.
    snapshot_without_sessions => SnapshotWithoutSessions,
    /// A leader does not step down when no quorum responds.
    lead_unheard => LeadUnheard,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            proposers: None,
            acceptors: None,
            phase_1_quorum: None,
            phase_2_quorum: None,
            election_timeout_us_min: 150_000,
            election_timeout_us_max: 300_000,
            heartbeat_interval_us: 50_000,
            pre_election: true,
            check_quorum: true,
            back_off: true,
            window_slots: 16,
            waiting_max: 1_024,
            snapshot_every_slots: 256,
            kept_slots: 64,
            catch_up_slots_max: 64,
            snapshot_chunk_bytes_max: 4_096,
            break_rules: BreakRules::default(),
        }
    }
}

impl Options {
    #[cfg(feature = "scene")]
    pub(crate) fn broken_rules(&self) -> lamplight_protocol::RuleSet {
        self.break_rules.broken()
    }

    /// The nodes that may lead.
    pub fn proposers(&self, nodes: u16) -> NodeSet {
        self.proposers.unwrap_or(NodeSet::all(nodes))
    }

    /// The nodes that accept.
    pub fn acceptors(&self, nodes: u16) -> NodeSet {
        self.acceptors.unwrap_or(NodeSet::all(nodes))
    }

    /// How many acceptors are enough.
    pub fn quorums(&self, nodes: u16) -> Quorums {
        let acceptors = self.acceptors.map_or(nodes.min(NodeSet::CAPACITY), NodeSet::len);
        if self.break_rules.allow_disjoint_quorums
            && (self.phase_1_quorum, self.phase_2_quorum) == (None, None)
        {
            return Quorums::halves(acceptors);
        }
        Quorums::new(acceptors, self.phase_1_quorum, self.phase_2_quorum)
    }

    /// All that is wrong with the options for a cluster of this size.
    ///
    /// # Errors
    /// One [`OptionError`] for each option that cannot be used.
    pub fn validate(&self, nodes: u16) -> Result<(), Vec<OptionError>> {
        let mut problems = Vec::new();
        let problem = Problem::of_range(nodes.into(), 1, NODES_MAX.into());
        problems.extend(problem.map(|problem| OptionError::new("nodes", problem)));
        for (field, role) in [("proposers", self.proposers), ("acceptors", self.acceptors)] {
            let Some(role) = role else { continue };
            if role.is_empty() {
                problems.push(OptionError::new(field, Problem::NobodyHasRole));
            }
            if let Some(node) = role.without(NodeSet::all(nodes)).first() {
                problems.push(OptionError::new(field, Problem::NoSuchNode { node: node.0, nodes }));
            }
        }
        let disjoint = self.break_rules.allow_disjoint_quorums;
        self.quorums(nodes).validate(self.acceptors(nodes).len(), disjoint, &mut problems);
        let mut within = |field: &str, value: u64, low: u64, high: u64| {
            problems
                .extend(Problem::of_range(value, low, high).map(|problem| OptionError::new(field, problem)));
        };
        within("election_timeout_us_min", self.election_timeout_us_min, 1, TIME_US_MAX);
        within("election_timeout_us_max", self.election_timeout_us_max, 1, TIME_US_MAX);
        within("heartbeat_interval_us", self.heartbeat_interval_us, 1, TIME_US_MAX);
        within("window_slots", u64::from(self.window_slots), 1, 1_024);
        within("waiting_max", u64::from(self.waiting_max), 1, 100_000);
        within("snapshot_every_slots", u64::from(self.snapshot_every_slots), 0, 1_000_000);
        within("kept_slots", u64::from(self.kept_slots), 0, 1_000_000);
        within("catch_up_slots_max", u64::from(self.catch_up_slots_max), 1, 1_024);
        within("snapshot_chunk_bytes_max", u64::from(self.snapshot_chunk_bytes_max), 16, 1 << 20);
        if self.election_timeout_us_min > self.election_timeout_us_max {
            problems.push(OptionError::new(
                "election_timeout_us_min",
                Problem::MoreThan { other: "election_timeout_us_max" },
            ));
        }
        if self.election_timeout_us_min == self.election_timeout_us_max && self.proposers(nodes).len() > 1 {
            problems.push(OptionError::new(
                "election_timeout_us_max",
                Problem::TimeoutsEqual { other: "election_timeout_us_min" },
            ));
        }
        if self.heartbeat_interval_us >= self.election_timeout_us_min {
            let problem = Problem::HeartbeatTooSlow { other: "election_timeout_us_min" };
            problems.push(OptionError::new("heartbeat_interval_us", problem));
        }
        if problems.is_empty() { Ok(()) } else { Err(problems) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lamplight_protocol::NodeId;

    fn fields(options: &Options, nodes: u16) -> Vec<String> {
        options.validate(nodes).err().unwrap_or_default().into_iter().map(|problem| problem.field).collect()
    }

    #[test]
    fn the_defaults_fit_every_cluster() {
        for nodes in 1..=NODES_MAX {
            assert_eq!(fields(&Options::default(), nodes), [""; 0], "{nodes} nodes");
        }
    }

    #[test]
    fn everything_that_is_wrong_is_said_at_once() {
        let options = Options {
            proposers: Some([NodeId(7)].into_iter().collect()),
            phase_1_quorum: Some(2),
            phase_2_quorum: Some(2),
            heartbeat_interval_us: 150_000,
            window_slots: 0,
            ..Options::default()
        };
        assert_eq!(
            fields(&options, 5),
            ["proposers", "phase_1_quorum", "window_slots", "heartbeat_interval_us"]
        );
    }
}
