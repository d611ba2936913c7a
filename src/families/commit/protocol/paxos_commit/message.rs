//! Messages, log records and timers.

use std::fmt;
use std::ops::RangeInclusive;
use std::sync::Arc;

use lamplight_protocol::{NodeId, NodeSet};
use serde::{Deserialize, Serialize};

use crate::protocol::store::Version;
use crate::protocol::transaction::{AbortCause, Key, Operation, Outcome, Reading, TransactionId};

/// A transaction and its participants, each of which has one instance of Paxos.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Txn {
    /// The client's number, counted from 1, takes the place of the incarnation, and `number` is the client's request.
    /// A retried request is therefore the same transaction at every leader.
    pub id: TransactionId,
    /// The resource managers that it uses.
    pub participants: NodeSet,
}

/// The number of a transaction's client, counted from 1.
pub(crate) fn client_of(id: TransactionId) -> u32 {
    id.incarnation
}

/// Every transaction of the same client.
pub(crate) fn session_of(id: TransactionId) -> RangeInclusive<TransactionId> {
    TransactionId { number: 0, ..id }..=TransactionId { number: u32::MAX, ..id }
}

/// A ballot number. Round 0 of an instance belongs to its participant, and higher rounds to leaders.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub struct Ballot {
    /// Compared first.
    pub round: u32,
    /// The leader that owns it. It has no meaning in round 0.
    pub leader: NodeId,
}

impl Ballot {
    /// The ballot in which a participant proposes its own vote, without phase 1.
    pub const ZERO: Ballot = Ballot { round: 0, leader: NodeId(0) };
}

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.round == 0 { f.write_str("0") } else { write!(f, "{}.{}", self.round, self.leader) }
    }
}

/// The value that an instance chooses.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Vote {
    /// The participant can commit. The vote carries its results, so that any leader can reply to the client.
    Prepared(Arc<[Reading]>),
    /// The transaction must abort.
    Aborted(AbortCause),
}

impl Vote {
    /// Whether this is [`Vote::Prepared`].
    pub fn is_prepared(&self) -> bool {
        matches!(self, Vote::Prepared(_))
    }
}

/// A vote in one ballot of one instance.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Accepted {
    /// The participant whose instance this is.
    pub site: NodeId,
    /// The ballot in which the vote was proposed.
    pub ballot: Ballot,
    /// The vote.
    pub vote: Vote,
}

/// A message between nodes. Phase 1 and phase 2 messages bundle the instances of one transaction.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum Message {
    /// Execute your share of the operations, then pass them to the next participant.
    Execute { txn: Txn, leader: NodeId, operations: Arc<[Operation]> },
    /// The first participant to prepare tells the leader. This is also its phase 2a message to the leader's acceptor.
    BeginCommit { txn: Txn, vote: Accepted },
    /// The leader asks a participant to vote.
    Prepare { txn: Txn },
    /// A leader asks an acceptor to promise a ballot.
    Phase1a { txn: Txn, ballot: Ballot },
    /// An acceptor promises the ballot, and reports the votes that it has accepted.
    Phase1b { txn: Txn, ballot: Ballot, votes: Arc<[Accepted]> },
    /// A participant (in ballot 0) or a leader proposes votes. The acceptor replies to `leader`.
    Phase2a { txn: Txn, leader: NodeId, ballot: Ballot, votes: Arc<[Accepted]> },
    /// An acceptor reports the votes that it has accepted.
    Phase2b { txn: Txn, votes: Arc<[Accepted]> },
    /// A leader announces the outcome: the paper's Commit or Abort.
    Decision { txn: Txn, outcome: Outcome },
    /// An in-doubt participant asks an acceptor's node to lead.
    TakeOver { txn: Txn },
    /// An acceptor rejects a ballot because it has promised a higher one.
    Preempted { txn: Txn, promised: Ballot },
    /// An acceptor has discarded the transaction, because its participants have finished it.
    Discarded { txn: Txn },
    /// An acceptor asks whether a participant has finished each client's transactions up to these.
    Cleanup { up_to: Arc<[TransactionId]> },
    /// The participant has durably finished each client's transactions up to these.
    Finished { up_to: Arc<[TransactionId]> },
}

pub(super) const MESSAGE_KINDS: &[&str] = &[
    "Execute",
    "BeginCommit",
    "Prepare",
    "Phase1a",
    "Phase1b",
    "Phase2a",
    "Phase2b",
    "Decision",
    "TakeOver",
    "Preempted",
    "Discarded",
    "Cleanup",
    "Finished",
];

impl Message {
    pub(super) fn kind(&self) -> u8 {
        match self {
            Message::Execute { .. } => 0,
            Message::BeginCommit { .. } => 1,
            Message::Prepare { .. } => 2,
            Message::Phase1a { .. } => 3,
            Message::Phase1b { .. } => 4,
            Message::Phase2a { .. } => 5,
            Message::Phase2b { .. } => 6,
            Message::Decision { .. } => 7,
            Message::TakeOver { .. } => 8,
            Message::Preempted { .. } => 9,
            Message::Discarded { .. } => 10,
            Message::Cleanup { .. } => 11,
            Message::Finished { .. } => 12,
        }
    }

    /// The transaction that it is about, unless it is part of the cleanup.
    pub fn txn(&self) -> Option<Txn> {
        match self {
            Message::Execute { txn, .. }
            | Message::BeginCommit { txn, .. }
            | Message::Prepare { txn }
            | Message::Phase1a { txn, .. }
            | Message::Phase1b { txn, .. }
            | Message::Phase2a { txn, .. }
            | Message::Phase2b { txn, .. }
            | Message::Decision { txn, .. }
            | Message::TakeOver { txn }
            | Message::Preempted { txn, .. }
            | Message::Discarded { txn } => Some(*txn),
            Message::Cleanup { .. } | Message::Finished { .. } => None,
        }
    }
}

/// A log record. A leader writes none.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum Record {
    /// The first record of every log. A log without it was lost.
    Header,
    /// A participant's vote. A Prepared vote holds the new values, so it is also the redo record.
    Voted { txn: Txn, vote: Vote },
    /// A participant learned the outcome.
    Ended { id: TransactionId, outcome: Outcome },
    /// A participant starts none of this client's transactions up to this one.
    Closed { up_to: TransactionId },
    /// A committed value, in a checkpoint.
    Value { key: Key, version: Version },
    /// An acceptor's state for all instances of a transaction.
    Instances { txn: Txn, promised: Ballot, votes: Arc<[Accepted]> },
    /// An acceptor learned that a participant has finished this client's transactions up to this one.
    Finished { site: NodeId, up_to: TransactionId },
}

/// A timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Timer {
    /// An in-doubt participant waits for the outcome.
    Decision(TransactionId),
    /// A leader waits before it starts a ballot.
    Ballot(TransactionId),
    /// A participant waits for locks and for Prepare.
    Prepare(TransactionId),
    /// A leader waits before it resends.
    Retransmit(TransactionId),
    /// An acceptor waits before it asks which transactions are finished.
    Cleanup,
}

pub(super) const TIMERS: &[&str] = &["decision", "ballot", "prepare", "retransmit", "cleanup"];

impl Timer {
    pub(super) fn index(self) -> u8 {
        match self {
            Timer::Decision(_) => 0,
            Timer::Ballot(_) => 1,
            Timer::Prepare(_) => 2,
            Timer::Retransmit(_) => 3,
            Timer::Cleanup => 4,
        }
    }
}
