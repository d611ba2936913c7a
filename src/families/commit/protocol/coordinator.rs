//! The coordinator's books: how far it is with which transaction, what it waits for, and what clients were told.

use std::sync::Arc;

use lamplight_protocol::sorted::{SortedMap, SortedSet};
use lamplight_protocol::{ClientId, NodeId, RequestId};
use serde::Serialize;

use super::deadlock::WaitForGraph;
use super::message::Vote;
use super::node::Settings;
use super::session::Sessions;
use super::transaction::{AbortCause, Operation, Origin, Outcome, Reading, TransactionId};

/// How far the coordinator is with a transaction.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Phase {
    /// The sites are doing the work.
    Working,
    /// The initiation record is on its way to the disk.
    Initiating,
    /// The only participant was asked to decide.
    OnePhase,
    /// Votes are being collected.
    Voting,
    /// Pre-commits are being acknowledged (three-phase commit).
    PreCommitting,
    /// The decision is on its way to the disk.
    Deciding(Outcome),
    /// The decision is final and being acknowledged.
    Completing(Outcome),
    /// After a crash without a decision, the coordinator asks what the others decided (three-phase commit).
    Asking,
}

/// What a site reported about its work.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Work {
    /// How often the site had been started when it did the work.
    pub incarnation: u32,
    /// What it read or left.
    pub readings: Arc<[Reading]>,
}

/// The coordinator's book about one transaction.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Coordination {
    /// How far it is.
    pub phase: Phase,
    /// Whose request it is; `None` if the coordinator has crashed since and did not have to know.
    pub asked_by: Option<(ClientId, RequestId)>,
    /// The operations; empty after a crash.
    pub operations: Arc<[Operation]>,
    /// All sites that work for it.
    pub participants: Arc<[NodeId]>,
    /// Those of them that may come to be in doubt: all but the ones that only read, if these drop out.
    pub voters: Arc<[NodeId]>,
    /// What was reported of the work.
    pub worked: SortedMap<NodeId, Work>,
    /// The votes.
    pub votes: SortedMap<NodeId, Vote>,
    /// Who has still to acknowledge the pre-commit or the decision.
    pub awaited: SortedSet<NodeId>,
    /// Whether a site has answered anything about it. A site that has will do nothing more for a transaction of
    /// an earlier incarnation of the coordinator that it had not voted for.
    pub heard: bool,
    /// Who has recovered without knowing a decision (three-phase commit).
    pub recovered: SortedSet<NodeId>,
    /// Why it is aborted, once it is.
    pub cause: Option<AbortCause>,
    /// What a retry after a crash is answered with.
    pub origin: Option<Arc<Origin>>,
}

impl Coordination {
    /// The book of a transaction that was found on disk.
    pub(super) fn recovered(
        phase: Phase,
        participants: &Arc<[NodeId]>,
        origin: Option<Arc<Origin>>,
    ) -> Coordination {
        Coordination {
            phase,
            asked_by: None,
            operations: [].into(),
            participants: Arc::clone(participants),
            voters: Arc::clone(participants),
            worked: SortedMap::new(),
            votes: SortedMap::new(),
            awaited: participants.iter().copied().collect(),
            heard: false,
            recovered: SortedSet::new(),
            cause: None,
            origin,
        }
    }

    /// Who needs to be told an outcome: all but those who voted no or have only read.
    pub(super) fn to_tell(&self) -> Vec<NodeId> {
        let out = |site: &&NodeId| matches!(self.votes.get(site), Some(Vote::No(_) | Vote::ReadOnly));
        self.participants.iter().filter(|site| !out(site)).copied().collect()
    }

    /// Whose request it is, if that is known.
    pub(crate) fn client(&self) -> Option<(ClientId, RequestId)> {
        self.asked_by.or(self.origin.as_ref().map(|origin| (origin.client, origin.request)))
    }

    /// Whether a site may forget later transactions. From then on it cannot tell that it never voted for this one, and says
    /// nothing of it without a record. A transaction that a crash left undecided may stay so for long, so it holds up only those
    /// who are asked about it and have not said that their vote is on record.
    fn is_settled_for(&self, site: NodeId) -> bool {
        match self.phase {
            Phase::Completing(_) => true,
            Phase::Asking => !self.participants.contains(&site) || self.recovered.contains(&site),
            _ => false,
        }
    }

    /// How many have voted yes.
    pub(super) fn yes_votes(&self) -> usize {
        self.votes.values().filter(|vote| **vote == Vote::Yes).count()
    }

    pub(super) fn has_yes_majority(&self) -> bool {
        self.yes_votes() * 2 > self.participants.len()
    }
}

/// All that the coordinator knows.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Coordinator {
    pub(super) last_number: u32,
    pub(super) transactions: SortedMap<TransactionId, Coordination>,
    pub(super) sessions: Sessions,
    pub(super) waits: WaitForGraph,
    /// Which record has to be durable before these clients may be told how their latest request ended.
    pub(super) unsaid: SortedMap<ClientId, u64>,
    /// The wrong heuristic decisions that participants have reported.
    pub(crate) damage: SortedMap<(TransactionId, NodeId), Outcome>,
}

impl Coordinator {
    /// The open transactions, the oldest first.
    pub fn transactions(&self) -> impl Iterator<Item = (TransactionId, &Coordination)> {
        self.transactions.iter().map(|(transaction, coordination)| (*transaction, coordination))
    }

    /// Who waits for whom, as far as it was told.
    pub fn wait_for_graph(&self) -> &WaitForGraph {
        &self.waits
    }

    /// The transactions that aborted and were their clients' latest, with the causes.
    #[cfg(feature = "scene")]
    pub(crate) fn latest_aborts(&self) -> Vec<(TransactionId, AbortCause)> {
        let mut aborts = Vec::new();
        for session in self.sessions.all() {
            if let super::session::Ending::Aborted(cause) = session.ending {
                aborts.push((session.transaction, cause));
            }
        }
        aborts
    }

    /// Whether it remembers how a request ended.
    #[cfg(feature = "scene")]
    pub(crate) fn has_ended(&self, client: ClientId, request: RequestId) -> bool {
        self.sessions.look_up(client, request) != super::session::Known::New
    }

    pub(super) fn open(&self) -> impl Iterator<Item = TransactionId> {
        self.transactions.keys().copied()
    }

    /// What a site has to know of others before it forgets how they ended: before which transaction it may, this one at the
    /// latest, and which it has to keep all the same, because somebody may be in doubt about them and ask.
    pub(super) fn known(
        &self,
        transaction: TransactionId,
        site: NodeId,
        settings: Settings<'_>,
    ) -> (TransactionId, Arc<[TransactionId]>) {
        let (mut settled, mut unacknowledged) = (transaction, Vec::new());
        for (other, coordination) in self.transactions() {
            if !coordination.is_settled_for(site) {
                settled = settled.min(other);
            } else if settings.asks_outcomes {
                unacknowledged.push(other);
            }
        }
        (settled, unacknowledged.into())
    }

    pub(super) fn is_voting(&self, transaction: TransactionId) -> bool {
        self.phase(transaction) == Some(Phase::Voting)
    }

    pub(super) fn phase(&self, transaction: TransactionId) -> Option<Phase> {
        self.transactions.get(&transaction).map(|coordination| coordination.phase)
    }
}

/// Counts for a sentence.
pub(super) fn count(length: usize) -> u16 {
    u16::try_from(length).unwrap_or(u16::MAX)
}
