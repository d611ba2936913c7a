//! The heuristic decisions of a run. They are hazards and no violations, and exempt only the values that they touched.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedMap;
use serde::Serialize;

use super::super::transaction::{Outcome, TransactionId};

/// How many of the latest are remembered.
const KEPT: usize = 4_096;

/// A heuristic decision that became durable.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub(crate) struct Guess {
    pub(crate) transaction: TransactionId,
    pub(crate) site: NodeId,
    pub(crate) guessed: Outcome,
    /// Whether the coordinator has received a report that it was wrong.
    pub(crate) is_reported: bool,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize)]
pub(super) struct Guesses(SortedMap<(TransactionId, NodeId), Guess>);

impl Guesses {
    #[cfg(feature = "check")]
    pub(super) fn iter(&self) -> impl Iterator<Item = &Guess> {
        self.0.values()
    }

    pub(super) fn get(&self, transaction: TransactionId, site: NodeId) -> Option<&Guess> {
        self.0.get(&(transaction, site))
    }

    pub(super) fn is_commit(&self, transaction: TransactionId, site: NodeId) -> bool {
        self.get(transaction, site).is_some_and(|guess| guess.guessed == Outcome::Commit)
    }

    pub(super) fn set(&mut self, guess: Guess) {
        self.0.insert((guess.transaction, guess.site), guess);
        if self.0.len() > KEPT {
            self.0.pop_first();
        }
    }
}
