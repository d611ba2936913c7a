//! Why a member does what it does.

use lamplight_protocol::{ClientId, NodeId, RequestId};
use serde::Serialize;

use super::log::{Index, Term};
use super::{BaseReason, Tally};

/// The part that a configuration entry plays in a membership change.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ChangeStep {
    /// Only the learners change, so every quorum stays the same.
    Learners,
    /// C_old,new.
    Joint,
    /// C_new, after C_old,new is committed.
    Final,
    /// C_new directly after C_old. Only with the `skip_joint_consensus` rule.
    Direct,
    /// C_new directly after a C_old that differs from it by one voter (thesis §4.1).
    Single,
}

/// Why a membership change is refused.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Refusal {
    /// The node is not the leader.
    NotLeader,
    /// An earlier change is not committed yet.
    InProgress,
    /// A leadership transfer is in progress.
    Transferring,
    /// No voter would be left.
    NoVoters,
    /// The change names a node that does not exist.
    NoSuchNode,
    /// The configuration is already as requested.
    Unchanged,
}

/// Why a vote should have been denied.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum VoteFlaw {
    /// The candidate's term has passed.
    StaleTerm,
    /// The node has voted for this other candidate.
    AlreadyVoted(NodeId),
    /// The candidate's log is less up-to-date.
    StaleLog,
}

/// A rule, with the values that it was applied to. `old` and `new` count the voters of C_old and C_new.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "the sentence above each variant explains its fields")]
#[non_exhaustive]
pub enum Reason {
    /// A vote or pre-vote is granted only because a rule is broken.
    GrantedAgainstRule { candidate: NodeId, term: Term, pre_vote: bool, flaw: VoteFlaw },
    /// A leader commits an entry that only `stored` voters hold, because a rule is broken. The leader's own term is
    /// `terms_since` after the entry's.
    CommittedWithoutMajority { index: Index, term: Term, terms_since: u32, stored: Tally },
    /// A leader appends a command of its own.
    AppendedOwnCommand { index: Index },
    /// A candidate receives a vote or pre-vote during joint consensus.
    JointVoteReceived { from: NodeId, pre_vote: bool, old: Tally, new: Tally },
    /// A candidate wins during joint consensus.
    JointElected { term: Term, old: Tally, new: Tally },
    /// A leader commits up to `index` during joint consensus.
    JointCommitted { index: Index, old: Tally, new: Tally },
    /// CheckQuorum counts the active voters during joint consensus.
    JointQuorumChecked { steps_down: bool, old: Tally, new: Tally },
    /// A membership change is refused.
    ChangeRefused { refusal: Refusal },
    /// A leader accepts a membership change. So many `newcomers` must catch up before they vote.
    ChangeAccepted { newcomers: u16 },
    /// A leader drops a change that was waiting, because a newer request asks for the current configuration.
    ChangeCanceled,
    /// A leader gives up a change because the new voters were too slow in every round of catching up.
    ChangeAbandoned,
    /// A leader appends a configuration entry.
    ConfigurationAppended { index: Index, step: ChangeStep },
    /// A follower switches to the configuration at `index`.
    ConfigurationAdopted { index: Index, joint: bool },
    /// A follower deleted a configuration entry and falls back to the one at `index` (0 for the initial one).
    ConfigurationReverted { index: Index },
    /// A leader has committed the configuration at `index`.
    ConfigurationCommitted { index: Index, step: ChangeStep },
    /// A leader steps down because it is not a voter in the committed configuration.
    RemovedLeaderStepsDown { successor: Option<NodeId> },
    /// A node is not a voter, so it starts no elections.
    NotAVoter,
    /// A node without an election timer hears from the leader.
    NonVoterHeardFromLeader { leader: NodeId, term: Term },
    /// A node ignores a vote request from a server that is not a voter, because it has a live leader.
    IgnoredNonVoter { candidate: NodeId },
    /// A node ignores a vote request because a leader may still hold a lease.
    IgnoredDuringLease { candidate: NodeId, remaining_us: u64 },
    /// A leader serves a read under its lease. `remaining_us` is 0 only if a rule is broken.
    LeaseRead { remaining_us: u64, applied: Index },
    /// A follower asks the leader for a read index.
    AsksForReadIndex { client: ClientId, request: RequestId, leader: NodeId },
    /// A leader holds a follower's ReadIndex request until it has confirmed its leadership.
    ReadIndexWaits { follower: NodeId },
    /// A leader responds to a ReadIndex request; `None` refuses it.
    ReadIndexSent { follower: NodeId, read_index: Option<Index> },
    /// A follower has its read index, but has not applied that far.
    AwaitsReadIndex { read_index: Index, applied: Index },
    /// A follower serves a read. `applied` is below `read_index` only if a rule is broken.
    FollowerRead { read_index: Index, applied: Index },
    /// The damaged file stays as it is from byte `at`. The node cannot tell how many others must readmit it, because the
    /// current configuration may be in the part that it cannot read.
    DamagedFileHidesVoters { at: u64 },
    /// A leader refuses an entry that the log's [`LogPayload`](super::LogPayload) type cannot represent.
    UnsupportedEntry,
    /// A leader holds a single-server change back until it has committed an entry of its own term.
    ChangeAwaitsOwnCommit { term: Term },
    /// A leader appends a configuration before it has committed an entry of its own term, because a rule is broken.
    ChangedBeforeOwnCommit { index: Index, term: Term },
    /// A node resets its election timer on a request that does not call for it, because a rule is broken.
    TimerResetAgainstRule { from: NodeId },
    /// A node becomes the only voter of a new cluster, with the configuration entry at `index`.
    ForcedNewCluster { index: Index },
    /// A quarantined node refuses a forced recovery.
    NothingToRecover,
    /// A node without any state joins the cluster of the leader that replicates to it.
    JoinedCluster { leader: NodeId },
    /// A node receives a message from another cluster. It accepts that only if a rule is broken.
    OtherCluster { from: NodeId, is_accepted: bool },
    /// A reason that does not involve membership changes, leases or follower reads.
    // Released code matches on this variant and exhaustively on its contents, so the two levels cannot be merged. New
    // reasons go above.
    #[serde(untagged)]
    Base(BaseReason),
}

impl From<BaseReason> for Reason {
    fn from(reason: BaseReason) -> Reason {
        Reason::Base(reason)
    }
}

impl Reason {
    /// Where the rule is stated; see [`BaseReason::section`].
    pub fn section(&self) -> &'static str {
        match self {
            Reason::Base(reason) => reason.section(),
            Reason::GrantedAgainstRule { .. } => "Raft §5.2, §5.4.1",
            Reason::CommittedWithoutMajority { .. } => "Raft §5.3, §5.4.2",
            Reason::ConfigurationAppended { step: ChangeStep::Single, .. }
            | Reason::ConfigurationCommitted { step: ChangeStep::Single, .. } => "thesis §4.1",
            Reason::ChangeAwaitsOwnCommit { .. } | Reason::ChangedBeforeOwnCommit { .. } => {
                "Ongaro, raft-dev 2015"
            }
            Reason::TimerResetAgainstRule { .. } => "Raft Figure 2",
            Reason::ForcedNewCluster { .. } | Reason::NothingToRecover => "HashiCorp Raft, RecoverCluster",
            Reason::JoinedCluster { .. } | Reason::OtherCluster { .. } => "Lamplight",
            Reason::JointVoteReceived { .. }
            | Reason::JointElected { .. }
            | Reason::JointCommitted { .. }
            | Reason::ChangeAccepted { .. }
            | Reason::ConfigurationAppended { .. }
            | Reason::ConfigurationAdopted { .. }
            | Reason::ConfigurationReverted { .. }
            | Reason::ConfigurationCommitted { .. }
            | Reason::RemovedLeaderStepsDown { .. }
            | Reason::NonVoterHeardFromLeader { .. }
            | Reason::NotAVoter => "Raft §6",
            Reason::AppendedOwnCommand { .. } => "Raft §5.3",
            Reason::JointQuorumChecked { .. } => "Raft §6, thesis §6.2",
            Reason::ChangeRefused { .. } | Reason::ChangeCanceled | Reason::UnsupportedEntry => "",
            Reason::DamagedFileHidesVoters { .. } => "Lamplight",
            Reason::ChangeAbandoned => "thesis §4.2.1",
            Reason::IgnoredNonVoter { .. } => "thesis §4.2.3",
            Reason::IgnoredDuringLease { .. } | Reason::LeaseRead { .. } => "thesis §6.4.1",
            Reason::AsksForReadIndex { .. }
            | Reason::ReadIndexWaits { .. }
            | Reason::ReadIndexSent { .. }
            | Reason::AwaitsReadIndex { .. }
            | Reason::FollowerRead { .. } => "thesis §6.4",
        }
    }

    /// Whether a reader wants to stop at a step with this reason.
    pub fn is_milestone(&self) -> bool {
        match self {
            Reason::Base(reason) => is_base_milestone(reason),
            other => matches!(
                other,
                Reason::CommittedWithoutMajority { .. }
                    | Reason::JointElected { .. }
                    | Reason::JointCommitted { .. }
                    | Reason::ConfigurationAppended { .. }
                    | Reason::ConfigurationCommitted { .. }
                    | Reason::RemovedLeaderStepsDown { .. }
                    | Reason::ChangeAwaitsOwnCommit { .. }
                    | Reason::TimerResetAgainstRule { .. }
                    | Reason::ForcedNewCluster { .. }
                    | Reason::JoinedCluster { .. }
            ),
        }
    }
}

fn is_base_milestone(why: &BaseReason) -> bool {
    use BaseReason as Reason;
    matches!(
        why,
        Reason::StandsForElection { .. }
            | Reason::BecameLeader { .. }
            | Reason::SteppedDown { .. }
            | Reason::Committed { .. }
            | Reason::NotCommittedByCounting { .. }
            | Reason::RemovedConflict { .. }
            | Reason::InstalledSnapshot { .. }
            | Reason::ToldToTimeOutNow { .. }
            | Reason::KeptOut { .. }
            | Reason::IsMemberAgain { .. }
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reason_is_no_larger_than_a_base_reason() {
        assert_eq!(size_of::<Reason>(), size_of::<BaseReason>());
    }
}
