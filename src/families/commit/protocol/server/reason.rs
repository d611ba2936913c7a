//! Why a [`Server`](super::Server) acts.

use lamplight_protocol::NodeId;
use serde::Serialize;

use crate::protocol::{self, Outcome, TransactionId};

/// Why a [`Server`](super::Server) acts. `guessed` is the outcome that an operator chose.
#[expect(missing_docs, reason = "each variant's sentence says what its fields are")]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Reason {
    /// The participant logs an operator's decision on an in-doubt transaction.
    DecidesHeuristically { transaction: TransactionId, guessed: Outcome },
    /// That record is durable, so the participant releases the locks.
    ReleasesAfterHeuristic { transaction: TransactionId },
    /// The participant asks the coordinator for the real decision.
    AsksAfterHeuristic { transaction: TransactionId },
    /// The participant does not pass the guess on to one that is in doubt.
    WithholdsHeuristic { transaction: TransactionId },
    /// The real decision is the same as the guess.
    HeuristicMatches { transaction: TransactionId, guessed: Outcome },
    /// The real decision is the opposite, and the participant reports that.
    FindsDamage { transaction: TransactionId, guessed: Outcome },
    /// The participant repeats its report.
    ReportsDamageAgain { transaction: TransactionId },
    /// The participant treats a wrong guess like a right one, because a rule is broken on purpose.
    HidesDamage { transaction: TransactionId, guessed: Outcome },
    /// The coordinator receives the report of `site`.
    LearnsOfDamage { transaction: TransactionId, site: NodeId, guessed: Outcome },
    /// An operator tells the participant to forget a wrong guess.
    ForgetsHeuristic { transaction: TransactionId },
    /// The node does not execute an operator's command.
    Rejects { why: Rejection },
    /// An operator tells the coordinator to drop the report of `site`.
    ForgetsReport { transaction: TransactionId, site: NodeId },
    /// A reason of the protocol itself.
    #[serde(untagged)]
    Base(protocol::Reason),
}

/// Why a node does not execute an operator's command.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Rejection {
    /// It is starting, or cannot trust its disk.
    NotReady,
    /// It is not in doubt about such a transaction.
    NotInDoubt,
    /// It knows of no such wrong guess.
    NoDamage,
    /// It remembers as many heuristic decisions as it can.
    TooMany,
}

impl From<protocol::Reason> for Reason {
    fn from(why: protocol::Reason) -> Reason {
        Reason::Base(why)
    }
}

impl Reason {
    /// The transaction that it is about.
    pub fn transaction(&self) -> Option<TransactionId> {
        match self {
            Reason::DecidesHeuristically { transaction, .. }
            | Reason::ReleasesAfterHeuristic { transaction }
            | Reason::AsksAfterHeuristic { transaction }
            | Reason::WithholdsHeuristic { transaction }
            | Reason::HeuristicMatches { transaction, .. }
            | Reason::FindsDamage { transaction, .. }
            | Reason::ReportsDamageAgain { transaction }
            | Reason::HidesDamage { transaction, .. }
            | Reason::LearnsOfDamage { transaction, .. }
            | Reason::ForgetsReport { transaction, .. }
            | Reason::ForgetsHeuristic { transaction } => Some(*transaction),
            Reason::Rejects { .. } => None,
            Reason::Base(why) => why.transaction(),
        }
    }
}
