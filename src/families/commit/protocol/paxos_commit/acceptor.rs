//! An acceptor of all instances, and the cleanup that bounds its state.
//!
//! The cleanup is Lamplight's own design. An acceptor discards a transaction once its client has sent a later one and
//! every participant has durably finished it. It keeps one watermark per client and participant, so it can always
//! tell a discarded transaction from one that it has never seen, and never votes in an instance that it has forgotten.

use std::sync::Arc;

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{NodeId, NodeSet};
use serde::Serialize;

use super::context::{Context, ContextExt, Then, count};
use super::message::{Accepted, Ballot, Message, Record, Timer, Txn, client_of, session_of};
use super::options::Rule;
use super::reason::Reason;
use crate::protocol::transaction::TransactionId;

/// With this many transactions stored, an acceptor ignores those that are newer than all of their client's.
const TRANSACTIONS_MAX: usize = 4_096;
/// A leader starts no transaction at a participant for which its acceptor already stores this many.
const BACKLOG_MAX: usize = 256;

/// The instances of one transaction. One promise covers all of them.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub(crate) struct Instances {
    pub(crate) txn: Txn,
    pub(crate) promised: Ballot,
    /// The latest vote of each instance, in participant order.
    pub(crate) votes: Arc<[Accepted]>,
    /// The instances whose latest vote has been reported or recovered. The others still wait for a forced write.
    pub(crate) settled: NodeSet,
    /// Whether the log lacks some of this state.
    is_dirty: bool,
}

impl Instances {
    pub(crate) fn vote_of(&self, site: NodeId) -> Option<&Accepted> {
        self.votes.iter().find(|accepted| accepted.site == site)
    }

    pub(super) fn missing(&self) -> u16 {
        self.txn.participants.len().saturating_sub(count(self.votes.len()))
    }

    fn record(&self) -> Record {
        Record::Instances { txn: self.txn, promised: self.promised, votes: Arc::clone(&self.votes) }
    }

    fn promise(&mut self, ballot: Ballot) {
        if ballot > self.promised {
            (self.promised, self.is_dirty) = (ballot, true);
        }
    }

    fn accept(&mut self, vote: &Accepted) {
        if self.vote_of(vote.site) != Some(vote) {
            let before = self.votes.iter().filter(|other| other.site < vote.site);
            let after = self.votes.iter().filter(|other| other.site > vote.site);
            self.votes = before.chain([vote]).chain(after).cloned().collect();
            self.settled.remove(vote.site);
            self.is_dirty = true;
        }
    }

    #[track_caller]
    fn write(&mut self, cx: &mut Context, why: Reason) {
        if std::mem::take(&mut self.is_dirty) {
            cx.append(self.record(), why);
        }
    }
}

#[derive(Clone, PartialEq, Debug, Default, Serialize)]
pub(crate) struct Acceptor {
    pub(crate) transactions: SortedMap<TransactionId, Instances>,
    /// For each participant and client, the transaction up to which the participant has durably finished.
    finished: SortedMap<(NodeId, u32), TransactionId>,
    is_cleanup_scheduled: bool,
}

impl Acceptor {
    /// Whether the client has sent a later transaction, and so has received its reply for this one.
    pub(crate) fn is_superseded(&self, t: TransactionId) -> bool {
        self.transactions.range(session_of(t)).next_back().is_some_and(|(latest, _)| *latest > t)
    }

    /// Whether this node must not start a transaction. Each of the `leaders` may fill only its share of an acceptor,
    /// because a full acceptor ignores votes and leaves their participants in doubt.
    pub(super) fn is_backlogged(&self, participants: NodeSet, leaders: NodeSet) -> bool {
        if self.transactions.len() * usize::from(leaders.len()) >= TRANSACTIONS_MAX {
            return true;
        }
        let backlog =
            |site| self.transactions.values().filter(|old| old.txn.participants.contains(site)).count();
        self.transactions.len() >= BACKLOG_MAX && participants.iter().any(|site| backlog(site) >= BACKLOG_MAX)
    }

    fn has_finished(&self, site: NodeId, t: TransactionId) -> bool {
        self.finished.get(&(site, client_of(t))).is_some_and(|up_to| t <= *up_to)
    }

    fn is_discarded(&self, cx: &mut Context, txn: Txn) -> bool {
        match count(txn.participants.iter().filter(|site| self.has_finished(*site, txn.id)).count()) {
            0 => false,
            finished => finished == txn.participants.len() || cx.breaks(Rule::DiscardBeforeAllFinished),
        }
    }

    /// The instances of a transaction, unless they are discarded or there is no room for them.
    fn open(&mut self, cx: &mut Context, txn: Txn, leader: NodeId) -> Option<&mut Instances> {
        let t = txn.id;
        if !self.transactions.contains_key(&t) {
            if self.is_discarded(cx, txn) {
                cx.send(leader, Message::Discarded { txn }, Reason::HasDiscarded { t });
                return None;
            }
            // An older transaction may be the one that holds up the cleanup.
            if self.transactions.len() >= TRANSACTIONS_MAX && !self.is_superseded(t) {
                return None;
            }
            let (promised, settled) = (Ballot::ZERO, NodeSet::default());
            self.transactions
                .insert(t, Instances { txn, promised, votes: [].into(), settled, is_dirty: false });
            self.schedule_cleanup(cx);
        }
        self.transactions.get_mut(&t)
    }

    /// `Phase1b`.
    pub(super) fn on_phase_1a(&mut self, cx: &mut Context, txn: Txn, ballot: Ballot) {
        let Some(instances) = self.open(cx, txn, ballot.leader) else { return };
        let (t, promised) = (txn.id, instances.promised);
        if ballot < promised {
            let why = Reason::Rejects { t, ballot, promised };
            return cx.send(ballot.leader, Message::Preempted { txn, promised }, why);
        }
        instances.promise(ballot);
        let why = Reason::ForcesPromise { t, ballot };
        instances.write(cx, why);
        cx.force(
            Then::Promise { txn, ballot, votes: Arc::clone(&instances.votes) },
            Rule::PromiseBeforeDurable,
            why,
        );
    }

    /// `Phase2b`. Prepared votes wait for each other, so that one forced write and one message cover all instances.
    pub(super) fn on_phase_2a(
        &mut self,
        cx: &mut Context,
        txn: Txn,
        leader: NodeId,
        ballot: Ballot,
        votes: &[Accepted],
    ) {
        let Some(instances) = self.open(cx, txn, leader) else { return };
        let (t, promised) = (txn.id, instances.promised);
        if ballot < promised && !cx.breaks(Rule::AcceptBelowPromise) {
            let why = Reason::Rejects { t, ballot, promised };
            return match ballot {
                Ballot::ZERO => cx.effects.note(why),
                _ => cx.send(leader, Message::Preempted { txn, promised }, why),
            };
        }
        instances.promise(ballot);
        votes.iter().for_each(|vote| instances.accept(vote));
        let missing = instances.missing();
        if missing > 0 && instances.votes.iter().all(|accepted| accepted.vote.is_prepared()) {
            return cx.effects.note(Reason::HoldsVote { t, missing });
        }
        let why = Reason::ForcesAccepted { t, ballot };
        instances.write(cx, why);
        cx.force(
            Then::Accept { txn, leader, votes: Arc::clone(&instances.votes) },
            Rule::AcceptBeforeDurable,
            why,
        );
    }

    pub(super) fn promise(&mut self, cx: &mut Context, txn: Txn, ballot: Ballot, votes: Arc<[Accepted]>) {
        if self.settle(txn.id, &votes) {
            let why = Reason::Promises { t: txn.id, ballot, votes: count(votes.len()) };
            cx.send(ballot.leader, Message::Phase1b { txn, ballot, votes }, why);
        }
    }

    pub(super) fn accept(&mut self, cx: &mut Context, txn: Txn, leader: NodeId, votes: Arc<[Accepted]>) {
        if self.settle(txn.id, &votes) {
            cx.send(leader, Message::Phase2b { txn, votes }, Reason::Accepts { t: txn.id, leader });
        }
    }

    /// Marks votes as reported. Returns false if the transaction was discarded during the write.
    fn settle(&mut self, t: TransactionId, votes: &[Accepted]) -> bool {
        let Some(instances) = self.transactions.get_mut(&t) else { return false };
        for vote in votes {
            if instances.vote_of(vote.site) == Some(vote) {
                instances.settled.insert(vote.site);
            }
        }
        true
    }

    pub(super) fn schedule_cleanup(&mut self, cx: &mut Context) {
        if !self.is_cleanup_scheduled && self.transactions.keys().any(|t| self.is_superseded(*t)) {
            self.is_cleanup_scheduled = true;
            cx.effects.set_timer(Timer::Cleanup, cx.options.cleanup_us, Reason::SchedulesCleanup);
        }
    }

    /// Sends each participant one question for all superseded transactions.
    pub(super) fn on_cleanup_timer(&mut self, cx: &mut Context) {
        self.is_cleanup_scheduled = false;
        for site in (0..cx.nodes).map(NodeId) {
            let mut latest: SortedMap<u32, TransactionId> = SortedMap::new();
            for (t, instances) in self.transactions.iter() {
                if instances.txn.participants.contains(site)
                    && !self.has_finished(site, *t)
                    && self.is_superseded(*t)
                {
                    latest.insert(client_of(*t), *t);
                }
            }
            if !latest.is_empty() {
                let up_to = latest.values().copied().collect();
                cx.send(site, Message::Cleanup { up_to }, Reason::AsksWhatIsFinished);
            }
        }
        self.schedule_cleanup(cx);
    }

    pub(super) fn on_finished(&mut self, cx: &mut Context, site: NodeId, up_to: &[TransactionId]) {
        let news: Vec<TransactionId> =
            up_to.iter().copied().filter(|t| !self.has_finished(site, *t)).collect();
        for t in &news {
            self.finished.insert((site, client_of(*t)), *t);
        }
        let why = Reason::NotesFinished { site, discarded: self.discard(cx) };
        for up_to in news {
            cx.append(Record::Finished { site, up_to }, why);
        }
    }

    /// Discards the transactions that every participant has finished, and returns their number.
    pub(super) fn discard(&mut self, cx: &mut Context) -> u16 {
        let mut transactions = std::mem::take(&mut self.transactions);
        let before = transactions.len();
        transactions.retain(|_, instances| !self.is_discarded(cx, instances.txn));
        self.transactions = transactions;
        count(before - self.transactions.len())
    }

    pub(super) fn replay(&mut self, record: Record) {
        match record {
            Record::Instances { txn, promised, votes } => {
                let settled = votes.iter().map(|accepted| accepted.site).collect();
                self.transactions
                    .insert(txn.id, Instances { txn, promised, votes, settled, is_dirty: false });
            }
            Record::Finished { site, up_to } => {
                self.finished.insert((site, client_of(up_to)), up_to);
            }
            _ => {}
        }
    }

    pub(super) fn checkpoint(&self, records: &mut Vec<Record>) {
        records.extend(self.transactions.values().map(Instances::record));
        records.extend(
            self.finished.iter().map(|((site, _), up_to)| Record::Finished { site: *site, up_to: *up_to }),
        );
    }
}
