//! Why a node does what it does. `t` is the transaction.

use lamplight_protocol::NodeId;
use serde::Serialize;

use super::message::{Ballot, Txn};
use crate::protocol::node::OutBecause;
use crate::protocol::transaction::{AbortCause, Outcome, Refusal, TransactionId};

/// The reason for an effect. Each becomes one sentence of the narration.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "the narration has a sentence for each variant")]
pub enum Reason {
    // Any node.
    Starts,
    Ready,
    Recovers { in_doubt: u16, transactions: u16 },
    Quarantined(OutBecause),
    Checkpoints,
    Redirects { to: NodeId },
    Unavailable,
    Refuses(Refusal),

    // A participant.
    WaitsForLock { t: TransactionId, holder: TransactionId },
    Executes { t: TransactionId },
    PassesOn { t: TransactionId, to: NodeId },
    IgnoresEnded { t: TransactionId },
    ForcesVote { t: TransactionId, against: Option<AbortCause> },
    BeginsCommit { t: TransactionId, leader: NodeId },
    Votes { t: TransactionId, prepared: bool },
    VotesAgain { t: TransactionId },
    AsksToTakeOver { t: TransactionId, acceptor: NodeId },
    AbortsAlone { t: TransactionId },
    Learns { t: TransactionId, outcome: Outcome },
    ReportsFinished { to: NodeId },

    // An acceptor.
    HoldsVote { t: TransactionId, missing: u16 },
    ForcesAccepted { t: TransactionId, ballot: Ballot },
    Accepts { t: TransactionId, leader: NodeId },
    ForcesPromise { t: TransactionId, ballot: Ballot },
    Promises { t: TransactionId, ballot: Ballot, votes: u16 },
    Rejects { t: TransactionId, ballot: Ballot, promised: Ballot },
    HasDiscarded { t: TransactionId },
    SchedulesCleanup,
    AsksWhatIsFinished,
    NotesFinished { site: NodeId, discarded: u16 },

    // A leader.
    Begins { txn: Txn },
    AsksForVotes { t: TransactionId, first: NodeId },
    Retransmits { t: TransactionId },
    StartsBallot { t: TransactionId, ballot: Ballot },
    CountsPromise { t: TransactionId, promises: u16 },
    Proposes { t: TransactionId, ballot: Ballot, prepared: u16, aborted: u16 },
    CountsVotes { t: TransactionId, chosen: u16, instances: u16 },
    BacksOff { t: TransactionId, promised: Ballot },
    Decides { t: TransactionId, outcome: Outcome },
    AbortsWithoutBallot { t: TransactionId },
    RepeatsOutcome { t: TransactionId },
    StopsLeading { t: TransactionId },
}
