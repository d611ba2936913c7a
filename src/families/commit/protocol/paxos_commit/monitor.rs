//! The invariants of Paxos Commit, and the cost of each transaction.

use std::sync::Arc;

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{Effect, EffectBody, Monitor, NodeId, NodeSet, Observation};
use serde::Serialize;

use super::message::{Ballot, Message, Txn, session_of};
use super::node::PaxosCommit;
use super::options::PaxosCommitOptions;
use super::reason::Reason;
use crate::protocol::transaction::{Outcome, TransactionId};

/// How many of each client's latest transactions are watched.
const WATCHED_PER_CLIENT: usize = 32;

/// What committing a transaction costs, counted as Gray and Lamport do.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Cost {
    /// Messages between nodes. Execution, cleanup and the client's messages are not counted.
    pub messages: u32,
    /// Syncs for votes, promises and accepted votes.
    pub forced_writes: u32,
}

impl Cost {
    /// The paper's cost of a failure-free commit with `n` participants, none of which shares a node with an acceptor.
    pub fn in_paper(n: u16, f: u16) -> Cost {
        let (n, f) = (u32::from(n), u32::from(f));
        Cost { messages: (n + 1).saturating_mul(f + 3).saturating_sub(4), forced_writes: n + f + 1 }
    }
}

/// A violated invariant, with the facts that contradict each other. `t` is the transaction.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum Violation {
    /// Consistency: `first` decided `outcome`, and `second`, which may be the same node, decided the opposite.
    Consistency { t: TransactionId, first: NodeId, outcome: Outcome, second: NodeId },
    /// Validity: `by` decided to commit, but `site` has not voted Prepared.
    Validity { t: TransactionId, by: NodeId, site: NodeId },
    /// Paxos agreement: the instance of `site` chose Prepared in one ballot, and Aborted in another.
    Agreement { t: TransactionId, site: NodeId, prepared: Ballot, aborted: Ballot },
    /// Durability: `site` voted Prepared, and restarted without the vote.
    Durability { t: TransactionId, site: NodeId },
    /// Isolation: `site` is in doubt, but holds no lock.
    Isolation { t: TransactionId, site: NodeId },
}

/// The acceptors that accepted one vote in one ballot of one instance.
#[derive(Clone, PartialEq, Debug, Serialize)]
struct Tally {
    site: NodeId,
    ballot: Ballot,
    prepared: bool,
    by: NodeSet,
}

/// What has happened to one transaction.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub(crate) struct Watch {
    pub(crate) txn: Txn,
    /// The node that started it.
    pub(crate) leader: NodeId,
    pub(crate) prepared: NodeSet,
    /// The participants that have committed or aborted it.
    pub(crate) ended: NodeSet,
    /// The first decision, and the node that made it.
    pub(crate) decision: Option<(NodeId, Outcome)>,
    /// In the order of participant and ballot.
    tallies: Vec<Tally>,
    // Exhaustive exploration compares serialized states, and would never end if it saw counters.
    #[serde(skip)]
    pub(crate) cost: Cost,
    #[serde(skip)]
    started: u64,
}

impl Watch {
    /// The ballots in which an instance chose a vote, and whether that was Prepared.
    pub(crate) fn chosen(&self, site: NodeId, quorum: u16) -> impl Iterator<Item = (Ballot, bool)> {
        let chosen = self.tallies.iter().filter(move |tally| tally.site == site && tally.by.len() >= quorum);
        chosen.map(|tally| (tally.ballot, tally.prepared))
    }

    /// The most acceptors that have accepted one vote in one ballot of an instance.
    #[cfg(feature = "scene")]
    pub(crate) fn support(&self, site: NodeId) -> u16 {
        self.tallies.iter().filter(|tally| tally.site == site).map(|tally| tally.by.len()).max().unwrap_or(0)
    }

    fn decide(&mut self, by: NodeId, outcome: Outcome) -> Option<Violation> {
        let t = self.txn.id;
        let (first, decided) = *self.decision.get_or_insert((by, outcome));
        if decided != outcome {
            return Some(Violation::Consistency { t, first, outcome: decided, second: by });
        }
        let unprepared = self.txn.participants.without(self.prepared).first();
        unprepared.filter(|_| outcome == Outcome::Commit).map(|site| Violation::Validity { t, by, site })
    }

    fn count_votes(&mut self, acceptor: &PaxosCommit, quorum: u16) -> Option<Violation> {
        let instances = acceptor.acceptor.transactions.get(&self.txn.id)?;
        for accepted in instances.votes.iter().filter(|accepted| instances.settled.contains(accepted.site)) {
            let key @ (site, ballot, prepared) =
                (accepted.site, accepted.ballot, accepted.vote.is_prepared());
            let found =
                self.tallies.binary_search_by_key(&key, |tally| (tally.site, tally.ballot, tally.prepared));
            let at = found.unwrap_or_else(|at| {
                self.tallies.insert(at, Tally { site, ballot, prepared, by: NodeSet::default() });
                at
            });
            self.tallies.get_mut(at)?.by.insert(acceptor.id);
        }
        self.txn.participants.iter().find_map(|site| {
            let ballot = |vote| {
                self.chosen(site, quorum).find(|(_, prepared)| *prepared == vote).map(|(ballot, _)| ballot)
            };
            Some(Violation::Agreement {
                t: self.txn.id,
                site,
                prepared: ballot(true)?,
                aborted: ballot(false)?,
            })
        })
    }
}

/// Checks the invariants of Paxos Commit after every step.
#[derive(Clone, PartialEq, Debug, Default, Serialize)]
pub struct PaxosCommitMonitor {
    watches: SortedMap<TransactionId, Arc<Watch>>,
    #[serde(skip)]
    started: u64,
}

impl PaxosCommitMonitor {
    /// What a recent transaction has cost so far.
    pub fn cost(&self, t: TransactionId) -> Option<Cost> {
        self.watches.get(&t).map(|watch| watch.cost)
    }

    /// The transaction to show: the oldest with an in-doubt participant, or else the newest.
    #[cfg(feature = "scene")]
    pub(crate) fn focus(&self) -> Option<&Watch> {
        let all = || self.watches.values().map(Arc::as_ref);
        let in_doubt = all().filter(|watch| !watch.prepared.without(watch.ended).is_empty());
        in_doubt.min_by_key(|watch| watch.started).or_else(|| all().max_by_key(|watch| watch.started))
    }

    fn watch(&mut self, t: TransactionId) -> Option<&mut Watch> {
        self.watches.get_mut(&t).map(Arc::make_mut)
    }

    fn begin(&mut self, txn: Txn, leader: NodeId) {
        if self.watches.contains_key(&txn.id) {
            return;
        }
        self.started += 1;
        let (prepared, ended, cost, started) =
            (NodeSet::default(), NodeSet::default(), Cost::default(), self.started);
        let watch =
            Watch { txn, leader, prepared, ended, decision: None, tallies: Vec::new(), cost, started };
        self.watches.insert(txn.id, Arc::new(watch));
        if let Some(oldest) =
            self.watches.range(session_of(txn.id)).rev().nth(WATCHED_PER_CLIENT).map(|(t, _)| *t)
        {
            self.watches.remove(&oldest);
        }
    }

    fn count_cost(&mut self, effect: &Effect<PaxosCommit>) -> Option<()> {
        match (&effect.body, effect.why) {
            (EffectBody::Send { message: Message::Execute { .. }, .. }, _) => {}
            (EffectBody::Send { message, .. }, _) => {
                let cost = &mut self.watch(message.txn()?.id)?.cost;
                cost.messages = cost.messages.saturating_add(1);
            }
            (
                EffectBody::Sync { .. },
                Reason::ForcesVote { t, .. }
                | Reason::ForcesPromise { t, .. }
                | Reason::ForcesAccepted { t, .. },
            ) => {
                let cost = &mut self.watch(t)?.cost;
                cost.forced_writes = cost.forced_writes.saturating_add(1);
            }
            _ => {}
        }
        Some(())
    }

    fn check(&mut self, node: &PaxosCommit, why: Reason, quorum: u16) -> Option<Violation> {
        let (t, outcome, is_participant) = match why {
            Reason::Begins { txn } => {
                self.begin(txn, node.id);
                return None;
            }
            Reason::BeginsCommit { t, .. }
            | Reason::Votes { t, prepared: true }
            | Reason::VotesAgain { t } => {
                self.watch(t)?.prepared.insert(node.id);
                return None;
            }
            Reason::Accepts { t, .. } | Reason::Promises { t, .. } => {
                return self.watch(t)?.count_votes(node, quorum);
            }
            Reason::Recovers { .. } => {
                self.resume(node);
                return None;
            }
            Reason::Starts => return self.check_recovery(node),
            Reason::Votes { t, prepared: false } | Reason::AbortsAlone { t } => (t, Outcome::Abort, true),
            Reason::Learns { t, outcome } => (t, outcome, true),
            Reason::Decides { t, outcome } => (t, outcome, false),
            Reason::AbortsWithoutBallot { t } => (t, Outcome::Abort, false),
            _ => return None,
        };
        let watch = self.watch(t)?;
        if is_participant {
            watch.ended.insert(node.id);
        }
        watch.decide(node.id, outcome)
    }

    /// A recovered vote counts once the sync at startup has made it durable.
    fn resume(&mut self, node: &PaxosCommit) {
        for t in node.manager.in_doubt() {
            if let Some(watch) = self.watch(t) {
                watch.prepared.insert(node.id);
                watch.ended.remove(node.id);
            }
        }
    }

    fn check_recovery(&self, node: &PaxosCommit) -> Option<Violation> {
        let (site, manager) = (node.id, &node.manager);
        let mut prepared =
            self.watches.iter().filter(|(_, watch)| watch.prepared.contains(site)).map(|(t, _)| *t);
        let lost = prepared.find(|t| !manager.branches.contains_key(t) && !manager.is_closed(*t));
        lost.map(|t| Violation::Durability { t, site })
    }
}

impl Monitor<PaxosCommit> for PaxosCommitMonitor {
    type Violation = Violation;

    fn new(_: u16, _: &PaxosCommitOptions) -> Self {
        Self::default()
    }

    fn observe(&mut self, step: &Observation<'_, PaxosCommit>) -> Option<Violation> {
        let node = step.subject()?;
        let (mut found, mut previous) = (None, None);
        for effect in step.effects {
            if previous.replace(effect.why) != Some(effect.why) {
                found = found.or(self.check(node, effect.why, step.options.quorum()));
            }
            self.count_cost(effect);
        }
        found.or_else(|| {
            let unlocked = node.manager.in_doubt().find(|t| node.manager.locks.held_by(*t) == 0);
            unlocked.map(|t| Violation::Isolation { t, site: node.id })
        })
    }
}
