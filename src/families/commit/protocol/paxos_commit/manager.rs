//! A resource manager: it executes its share of a transaction under strict two-phase locking, proposes its own vote in
//! ballot 0, and applies the outcome.
//!
//! A transaction visits its participants in node order and locks each one's keys in key order, so transactions cannot
//! deadlock unless a crash makes one start over. The last participant knows that all work is done, and prepares first.

use std::collections::VecDeque;
use std::sync::Arc;

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{NodeId, NodeSet};
use serde::Serialize;

use super::context::{Context, ContextExt, Then};
use super::message::{Accepted, Ballot, Message, Record, Timer, Txn, Vote, client_of, session_of};
use super::options::{PaxosCommitOptions, Rule};
use super::reason::Reason;
use crate::protocol::locks::{LockMode, LockRequest, LockTable};
use crate::protocol::store::{Store, Version};
use crate::protocol::transaction::{
    AbortCause, COORDINATOR, GaveUp, Key, NoVote, Operation, Outcome, Reading, TransactionId, VALUE_MAX,
};

/// The most transactions that a resource manager has open. It ignores more, and their leaders time out.
const BRANCHES_MAX: usize = 1_024;
/// The decision timeout doubles with each takeover request, up to this many times.
const DOUBLINGS_MAX: u32 = 3;

#[derive(Clone, PartialEq, Debug, Serialize)]
pub(crate) enum State {
    /// It waits for a lock. The operations are those of all participants.
    Waiting(Arc<[Operation]>),
    /// It holds its locks, and will vote like this when asked.
    Executed(Vote),
    /// The vote is in the log, but not yet durable.
    Forcing { vote: Vote, begins: bool },
    /// It has voted Prepared with these results, and is in doubt.
    Prepared(Arc<[Reading]>),
}

/// One transaction at one participant.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub(crate) struct Branch {
    pub(crate) txn: Txn,
    pub(crate) state: State,
    leader: NodeId,
    takeovers: u32,
}

impl Branch {
    fn vote(&self) -> Option<Vote> {
        match &self.state {
            State::Waiting(_) | State::Executed(_) => None,
            State::Forcing { vote, .. } => Some(vote.clone()),
            State::Prepared(readings) => Some(Vote::Prepared(Arc::clone(readings))),
        }
    }
}

#[derive(Clone, PartialEq, Debug, Serialize)]
pub(crate) struct Manager {
    /// Committed values only.
    pub(crate) store: Store,
    pub(crate) locks: LockTable,
    pub(crate) branches: SortedMap<TransactionId, Branch>,
    /// For each client, the transaction up to which no new branch is opened.
    closed: SortedMap<u32, TransactionId>,
    pub(crate) last_ended: Option<(TransactionId, Outcome)>,
    /// The leader that last announced an outcome. Clients are redirected there.
    pub(super) last_leader: NodeId,
    /// Transactions that have just been granted a lock.
    granted: VecDeque<TransactionId>,
}

impl Manager {
    pub(super) fn new(id: NodeId, options: &PaxosCommitOptions) -> Manager {
        Manager {
            store: Store::opening(id, &options.resources()),
            locks: LockTable::default(),
            branches: SortedMap::new(),
            closed: SortedMap::new(),
            last_ended: None,
            last_leader: COORDINATOR,
            granted: VecDeque::new(),
        }
    }

    pub(crate) fn in_doubt(&self) -> impl Iterator<Item = TransactionId> {
        self.branches.iter().filter(|(_, branch)| matches!(branch.state, State::Prepared(_))).map(|(t, _)| *t)
    }

    pub(super) fn is_closed(&self, t: TransactionId) -> bool {
        self.closed.get(&client_of(t)).is_some_and(|up_to| t <= *up_to)
    }

    fn close(&mut self, t: TransactionId) {
        let up_to = self.closed.entry(client_of(t)).or_insert(t);
        *up_to = t.max(*up_to);
    }

    /// Whether a transaction without a branch may get one.
    fn admits(&self, cx: &mut Context, t: TransactionId) -> bool {
        if self.is_closed(t) {
            cx.effects.note(Reason::IgnoresEnded { t });
        }
        !self.is_closed(t) && self.branches.len() < BRANCHES_MAX
    }

    pub(super) fn on_execute(
        &mut self,
        cx: &mut Context,
        txn: Txn,
        leader: NodeId,
        operations: Arc<[Operation]>,
    ) {
        let t = txn.id;
        if let Some(branch) = self.branches.get_mut(&t) {
            branch.leader = leader;
            if !matches!(branch.state, State::Waiting(_)) {
                self.pass_on(cx, txn, leader, operations);
            }
        } else if self.admits(cx, t) {
            self.branches.insert(t, Branch { txn, state: State::Waiting(operations), leader, takeovers: 0 });
            self.execute(cx, t);
            let why = match self.branches.get(&t).map(|branch| &branch.state) {
                Some(State::Executed(_)) => Reason::Executes { t },
                Some(State::Waiting(_)) => self.wait_reason(t),
                _ => return,
            };
            cx.effects.set_timer(Timer::Prepare(t), cx.options.prepare_timeout_us, why);
        }
    }

    fn wait_reason(&self, t: TransactionId) -> Reason {
        Reason::WaitsForLock { t, holder: self.locks.waits_for(t).first().copied().unwrap_or(t) }
    }

    /// Continues the transactions that were waiting for a lock.
    pub(super) fn resume_granted(&mut self, cx: &mut Context) {
        while let Some(t) = self.granted.pop_front() {
            self.execute(cx, t);
        }
    }

    fn execute(&mut self, cx: &mut Context, t: TransactionId) {
        let Some(branch) = self.branches.get_mut(&t) else { return };
        let State::Waiting(operations) = branch.state.clone() else { return };
        let own: Vec<&Operation> =
            operations.iter().filter(|operation| operation.at().site == cx.id).collect();
        if !lock(&mut self.locks, t, own.iter().map(|operation| (&operation.at().key, !operation.is_read())))
        {
            return cx.effects.note(self.wait_reason(t));
        }
        branch.state = State::Executed(evaluate(&self.store, t, cx.id, &own));
        let (txn, leader) = (branch.txn, branch.leader);
        cx.effects.note(Reason::Executes { t });
        self.pass_on(cx, txn, leader, operations);
    }

    fn pass_on(&mut self, cx: &mut Context, txn: Txn, leader: NodeId, operations: Arc<[Operation]>) {
        let own = cx.id;
        match txn.participants.iter().find(|site| *site > own) {
            Some(to) => {
                cx.send(to, Message::Execute { txn, leader, operations }, Reason::PassesOn { t: txn.id, to })
            }
            None => self.prepare(cx, txn.id, true),
        }
    }

    pub(super) fn on_prepare(&mut self, cx: &mut Context, txn: Txn, leader: NodeId) {
        if let Some(branch) = self.branches.get_mut(&txn.id) {
            branch.leader = leader;
        } else if self.admits(cx, txn.id) {
            // Prepare is sent only after every participant has executed, so a crash has erased the branch.
            let lost = Vote::Aborted(AbortCause::VotedNo { site: cx.id, why: NoVote::WorkLost });
            self.branches.insert(txn.id, Branch { txn, state: State::Executed(lost), leader, takeovers: 0 });
        }
        self.prepare(cx, txn.id, false);
    }

    fn prepare(&mut self, cx: &mut Context, t: TransactionId, begins: bool) {
        let Some(branch) = self.branches.get(&t) else { return };
        match branch.state.clone() {
            State::Executed(vote) => self.force_vote(cx, t, vote, begins),
            // The leader is still waiting, so one of the first F + 1 acceptors may be down.
            State::Prepared(readings) => {
                let all = cx.acceptors();
                propose(cx, branch, Vote::Prepared(readings), all, begins, Reason::VotesAgain { t });
            }
            State::Waiting(_) | State::Forcing { .. } => {}
        }
    }

    /// A participant that has not voted may abort by itself.
    pub(super) fn on_prepare_timeout(&mut self, cx: &mut Context, t: TransactionId) {
        if self.branches.get(&t).is_some_and(|branch| branch.vote().is_none()) {
            let cause = AbortCause::GaveUp { site: cx.id, why: GaveUp::NotAsked };
            self.force_vote(cx, t, Vote::Aborted(cause), false);
        }
    }

    /// Aborted is forced too: ballot 0 must have only one value, even across a crash.
    fn force_vote(&mut self, cx: &mut Context, t: TransactionId, vote: Vote, begins: bool) {
        let Some(branch) = self.branches.get_mut(&t) else { return };
        let against = if let Vote::Aborted(cause) = vote { Some(cause) } else { None };
        let why = Reason::ForcesVote { t, against };
        branch.state = State::Forcing { vote: vote.clone(), begins };
        cx.effects.cancel_timer(Timer::Prepare(t), why);
        cx.append(Record::Voted { txn: branch.txn, vote }, why);
        cx.force(Then::Vote(t), Rule::VoteBeforeDurable, why);
    }

    /// `RMPrepare` and `RMChooseToAbort`: the vote is the phase 2a message of ballot 0.
    pub(super) fn vote(&mut self, cx: &mut Context, t: TransactionId) {
        let Some(branch) = self.branches.get_mut(&t) else { return };
        let State::Forcing { vote, begins } = branch.state.clone() else { return };
        let (leader, prepared) = (branch.leader, vote.is_prepared());
        let begins = begins && prepared;
        let why = if begins { Reason::BeginsCommit { t, leader } } else { Reason::Votes { t, prepared } };
        let quorum = cx.options.first_quorum(leader, cx.nodes);
        propose(cx, branch, vote.clone(), quorum, begins, why);
        match vote {
            Vote::Prepared(readings) => {
                branch.state = State::Prepared(readings);
                cx.effects.set_timer(Timer::Decision(t), cx.options.decision_timeout_us, why);
            }
            Vote::Aborted(_) => self.end(t, Outcome::Abort),
        }
    }

    /// Asks the acceptors in turn to lead. Safety does not depend on there being only one leader.
    pub(super) fn on_decision_timeout(&mut self, cx: &mut Context, t: TransactionId) {
        let Some(branch) = self.branches.get_mut(&t) else { return };
        if cx.breaks(Rule::AbortAloneWhileInDoubt) {
            cx.append(Record::Ended { id: t, outcome: Outcome::Abort }, Reason::AbortsAlone { t });
            return self.end(t, Outcome::Abort);
        }
        branch.takeovers = branch.takeovers.saturating_add(1);
        let turn = branch.takeovers % u32::from(cx.acceptors().len());
        let acceptor =
            cx.options.acceptors_from(branch.leader, cx.nodes).nth(turn as usize).unwrap_or(COORDINATOR);
        let why = Reason::AsksToTakeOver { t, acceptor };
        cx.send(acceptor, Message::TakeOver { txn: branch.txn }, why);
        let after_us = cx.options.decision_timeout_us << branch.takeovers.min(DOUBLINGS_MAX);
        cx.effects.set_timer(Timer::Decision(t), after_us, why);
    }

    /// The outcome is not forced. If a crash loses it, the participant is in doubt again and asks the acceptors.
    pub(super) fn on_decision(
        &mut self,
        cx: &mut Context,
        leader: NodeId,
        t: TransactionId,
        outcome: Outcome,
    ) {
        self.last_leader = leader;
        let why = Reason::Learns { t, outcome };
        match self.branches.get(&t).map(|branch| &branch.state) {
            None if self.is_closed(t) => return cx.effects.note(Reason::IgnoresEnded { t }),
            Some(State::Prepared(_)) => cx.effects.cancel_timer(Timer::Decision(t), why),
            Some(State::Waiting(_) | State::Executed(_)) => cx.effects.cancel_timer(Timer::Prepare(t), why),
            Some(State::Forcing { .. }) | None => {}
        }
        cx.append(Record::Ended { id: t, outcome }, why);
        self.end(t, outcome);
    }

    fn end(&mut self, t: TransactionId, outcome: Outcome) {
        let vote = self.branches.remove(&t).and_then(|branch| branch.vote());
        if let (Some(Vote::Prepared(readings)), Outcome::Commit) = (vote, outcome) {
            for reading in readings.iter().filter(|reading| reading.written_by == Some(t)) {
                self.store.set(&reading.at.key, Version { value: reading.value, written_by: Some(t) });
            }
        }
        self.granted.extend(self.locks.release(t));
        self.close(t);
        self.last_ended = Some((t, outcome));
    }

    /// Replies Finished for each client with no open branch up to the given transaction, and opens no such branch afterwards.
    pub(super) fn on_cleanup(&mut self, cx: &mut Context, to: NodeId, asked: &[TransactionId]) {
        let is_finished =
            |t: &TransactionId| self.branches.range(*session_of(*t).start()..=*t).next().is_none();
        let up_to: Arc<[TransactionId]> = asked.iter().copied().filter(is_finished).collect();
        let why = Reason::ReportsFinished { to };
        for t in up_to.iter() {
            if !self.is_closed(*t) {
                self.close(*t);
                cx.append(Record::Closed { up_to: *t }, why);
            }
        }
        if !up_to.is_empty() {
            cx.force(Then::ReportFinished { to, up_to }, Rule::FinishBeforeDurable, why);
        }
    }

    pub(super) fn replay(&mut self, record: &Record) {
        match record {
            Record::Voted { txn, vote: Vote::Prepared(readings) } => {
                let state = State::Prepared(Arc::clone(readings));
                self.branches.insert(txn.id, Branch { txn: *txn, state, leader: COORDINATOR, takeovers: 0 });
            }
            Record::Voted { txn, vote: Vote::Aborted(_) } => self.end(txn.id, Outcome::Abort),
            Record::Ended { id, outcome } => self.end(*id, *outcome),
            Record::Closed { up_to } => self.close(*up_to),
            Record::Value { key, version } => self.store.set(key, *version),
            Record::Header | Record::Instances { .. } | Record::Finished { .. } => {}
        }
    }

    /// Reacquires the locks of in-doubt transactions after a replay.
    pub(super) fn relock(&mut self, cx: &mut Context) {
        for (t, branch) in self.branches.iter() {
            if let State::Prepared(readings) = &branch.state
                && !cx.breaks(Rule::RecoverWithoutLocks)
            {
                let keys = readings.iter().map(|reading| (&reading.at.key, reading.written_by == Some(*t)));
                lock(&mut self.locks, *t, keys);
            }
        }
    }

    pub(super) fn checkpoint(&self, records: &mut Vec<Record>) {
        records.extend(
            self.store.iter().map(|(key, version)| Record::Value { key: key.clone(), version: *version }),
        );
        records.extend(self.closed.values().map(|up_to| Record::Closed { up_to: *up_to }));
        records.extend(self.last_ended.map(|(id, outcome)| Record::Ended { id, outcome }));
        let voted = |branch: &Branch| Some(Record::Voted { txn: branch.txn, vote: branch.vote()? });
        records.extend(self.branches.values().filter_map(voted));
    }
}

/// Requests each key in order, exclusively if it is written. Returns whether all locks are held.
fn lock<'a>(locks: &mut LockTable, t: TransactionId, keys: impl Iterator<Item = (&'a Key, bool)>) -> bool {
    let mut modes: SortedMap<Key, LockMode> = SortedMap::new();
    for (key, is_written) in keys {
        let mode = modes.entry(key.clone()).or_insert(LockMode::Shared);
        if is_written {
            *mode = LockMode::Exclusive;
        }
    }
    modes.iter().all(|(key, mode)| locks.request(t, key, *mode) == LockRequest::Granted)
}

/// Runs the operations without changing the store, and returns the vote that their results call for.
fn evaluate(store: &Store, t: TransactionId, site: NodeId, operations: &[&Operation]) -> Vote {
    let current = |readings: &[Reading], key: &Key| {
        let own = readings.iter().rfind(|reading| reading.at.key == *key);
        own.map_or_else(|| store.get(key), |own| Version { value: own.value, written_by: own.written_by })
    };
    let mut readings = Vec::new();
    for operation in operations {
        let before = current(&readings, &operation.at().key);
        let (value, written_by) = match operation {
            Operation::Read { .. } => (before.value, before.written_by),
            Operation::Write { value, .. } => (*value, Some(t)),
            Operation::Add { amount, .. } => (before.value.saturating_add(*amount), Some(t)),
        };
        readings.push(Reading { at: operation.at().clone(), value, written_by });
    }
    for operation in operations.iter().filter(|operation| matches!(operation, Operation::Add { .. })) {
        let why = match current(&readings, &operation.at().key).value {
            ..0 => NoVote::Overdrawn,
            0..=VALUE_MAX => continue,
            _ => NoVote::ValueOutOfRange,
        };
        return Vote::Aborted(AbortCause::VotedNo { site, why });
    }
    Vote::Prepared(readings.into())
}

/// Sends a vote in ballot 0. With `begins`, the copy for the leader's node is the BeginCommit message.
#[track_caller]
fn propose(cx: &mut Context, branch: &Branch, vote: Vote, mut to: NodeSet, begins: bool, why: Reason) {
    let Branch { txn, leader, .. } = *branch;
    let vote = Accepted { site: cx.id, ballot: Ballot::ZERO, vote };
    if begins {
        to.remove(leader);
        cx.send(leader, Message::BeginCommit { txn, vote: vote.clone() }, why);
    }
    cx.send_all(to, &Message::Phase2a { txn, leader, ballot: Ballot::ZERO, votes: [vote].into() }, why);
}
