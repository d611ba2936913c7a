//! Heuristic decisions in the released [`Record`] and [`Message`], which are exhaustive and cannot gain a variant.
//!
//! Each is encoded as a combination of fields that nothing else uses. Only these methods know which.

use lamplight_protocol::NodeId;

use super::{COORDINATOR, Message, Outcome, Record, TransactionId};

impl Record {
    /// A decision record lists the nodes that have yet to be told. Only a heuristic one lists the coordinator.
    pub(crate) fn of_heuristic(transaction: TransactionId, guessed: Outcome) -> Record {
        Record::of_decision(transaction, guessed, &[COORDINATOR])
    }

    /// The transaction and the guess, if this is the record of a heuristic decision.
    pub(crate) fn heuristic(&self) -> Option<(TransactionId, Outcome)> {
        match self {
            Record::Commit { transaction, participants, .. } if **participants == [COORDINATOR] => {
                Some((*transaction, Outcome::Commit))
            }
            Record::Abort { transaction, participants } if **participants == [COORDINATOR] => {
                Some((*transaction, Outcome::Abort))
            }
            _ => None,
        }
    }
}

impl Message {
    /// XA's `XA_HEURCOM` and `XA_HEURRB`. No other decision of a participant has `acknowledge` set.
    pub(crate) fn report_of_heuristic(transaction: TransactionId, guessed: Outcome) -> Message {
        Message::Decision { transaction, outcome: guessed, acknowledge: true }
    }

    /// The wrong guess, if this message from this node reports one.
    pub(crate) fn reported_heuristic(&self, from: NodeId) -> Option<Outcome> {
        match self {
            Message::Decision { outcome, acknowledge: true, .. } if from != COORDINATOR => Some(*outcome),
            _ => None,
        }
    }
}
