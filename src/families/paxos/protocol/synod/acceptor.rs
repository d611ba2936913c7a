//! The acceptor: promises and accepts, and never goes back on either.

use lamplight_protocol::{NodeId, NodeSet, deliberate_bug};
use serde::Serialize;

use super::turn::Turn;
use super::{Message, Proposal, Reason, Record, Rule};
use crate::protocol::Ballot;
use crate::protocol::durable::Syncs;

/// What an acceptor remembers ("Paxos Made Simple" §2.2): nothing else of its past matters.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize)]
pub struct Acceptor {
    /// It accepts nothing below this ballot.
    pub promised: Option<Ballot>,
    /// The proposal of the highest number that it has accepted.
    pub accepted: Option<Proposal>,
}

/// Something that must not be said before the disk holds what it rests on.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub enum Waiting {
    /// The proposer may send its prepare requests: the ballot is on disk and will not be used twice.
    Prepare(Ballot),
    /// The acceptor may answer.
    Answer {
        /// Whom.
        to: NodeSet,
        /// What.
        message: Message,
        /// Why.
        why: Reason,
    },
}

impl Acceptor {
    /// The ballot of the accepted proposal.
    pub fn accepted_ballot(&self) -> Option<Ballot> {
        self.accepted.as_ref().map(|proposal| proposal.ballot)
    }

    /// Phase 1b ("Paxos Made Simple" §2.2). Unless it has promised a higher ballot, an acceptor promises this one, and reports
    /// the highest proposal that it has accepted. Returns the record to write, and the response that waits for it.
    pub(super) fn prepare(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        turn: &mut Turn<'_, '_>,
    ) -> Option<Recorded> {
        deliberate_bug!(self.promised > Some(ballot) && turn.breaks(Rule::PromiseBelowPromise)
            => self.promised = None);
        if let Some(promised) = self.promised.filter(|promised| *promised > ballot) {
            let why = Reason::PrepareRefused { ballot, promised };
            turn.say(from, Message::Refused { ballot, promised }, why);
            return None;
        }
        if self.accepted_ballot() == Some(ballot) {
            // §2.2 also ignores a prepare request for a proposal that the acceptor has already accepted.
            turn.effects.note(Reason::PrepareTooLate { ballot });
            return None;
        }
        let why = Reason::Promised { ballot, accepted: self.accepted_ballot() };
        // The network may repeat a request. An equal ballot gets the same promise again, which is already on disk.
        let record = (self.promised != Some(ballot)).then_some(Record::Promised { ballot });
        self.promised = Some(ballot);
        let message = Message::Promise { ballot, accepted: self.accepted.clone() };
        Some(Recorded { record, to: NodeSet::of(from), message, why })
    }

    /// Phase 2b. An acceptor accepts a proposal unless it has promised a higher ballot ("Paxos Made Simple" §2.2, P1a). It tells
    /// the proposer and every learner (§2.3).
    pub(super) fn accept(
        &mut self,
        from: NodeId,
        proposal: Proposal,
        turn: &mut Turn<'_, '_>,
    ) -> Option<Recorded> {
        let ballot = proposal.ballot;
        deliberate_bug!(self.promised > Some(ballot) && turn.breaks(Rule::AcceptBelowPromise)
            => return self.accept_and_announce(from, proposal, turn));
        if let Some(promised) = self.promised.filter(|promised| *promised > ballot) {
            let why = Reason::AcceptRefused { ballot, promised };
            turn.say(from, Message::Refused { ballot, promised }, why);
            return None;
        }
        self.accept_and_announce(from, proposal, turn)
    }

    /// Returns the record to write, and the response to the proposer and every learner that waits for it.
    fn accept_and_announce(
        &mut self,
        proposer: NodeId,
        proposal: Proposal,
        turn: &mut Turn<'_, '_>,
    ) -> Option<Recorded> {
        let ballot = proposal.ballot;
        let mut record = None;
        // The network may repeat a request. The acceptor then only repeats its response.
        if self.accepted_ballot() != Some(ballot) {
            self.accepted = Some(proposal.clone());
            record = Some(Record::Accepted(proposal));
            // To accept a ballot is also to promise it. Otherwise, a lower one could replace it.
            let promised = self.promised.max(Some(ballot));
            deliberate_bug!(self.promised < promised && turn.breaks(Rule::AcceptWithoutPromise)
                => let promised = self.promised);
            self.promised = promised;
        }
        let mut to = turn.learners();
        to.insert(proposer);
        let message = Message::Accepted(self.accepted.clone()?);
        Some(Recorded { record, to, message, why: Reason::Accepted { ballot } })
    }
}

/// An answer of the acceptor, with what has to be on disk before it leaves. Without a record it rests on an
/// earlier one, which may still be on its way to the disk.
pub(super) struct Recorded {
    pub record: Option<Record>,
    pub to: NodeSet,
    pub message: Message,
    pub why: Reason,
}

/// What is written and what waits for it.
#[derive(Clone, PartialEq, Default, Debug, Serialize)]
pub(super) struct Journal {
    pub waiting: Syncs<Waiting>,
    /// How many records the log on disk holds.
    pub records: u32,
}
