//! What a log means after a crash, and how it is kept short.
//!
//! A resource manager repeats what the log says, in its order: changes are done again, and a transaction that
//! was aborted is undone where its abort stands. In the end whoever has neither voted nor ended is undone; whoever
//! is prepared gets its locks back and is in doubt (Bernstein, Hadzilacos and Goodman §6.4 and §7.4).

use std::sync::Arc;

use lamplight_protocol::sorted::{SortedMap, SortedSet};
use lamplight_protocol::{NodeId, deliberate_bug};

use super::coordinator::{Coordination, Coordinator, Phase, count};
use super::locks::LockMode;
use super::log::{Entry, Write};
use super::message::{Checkpoint, Record};
use super::node::{Context, Duty, Node, Settings, Variant};
use super::options::{Presumption, Rule};
use super::reason::Reason;
use super::session::{Ending, Session};
use super::site::{Branch, BranchState, Ended, Heuristic, HeuristicState, Site};
use super::store::Version;
use super::transaction::{AbortCause, COORDINATOR, Origin, Outcome, TransactionId};

/// How many more outcomes than were left the last time a site remembers before it forgets the oldest.
const ENDED_UNTIL_FORGOTTEN: usize = 1_024;

/// What a log amounts to.
pub(super) struct Replayed {
    pub(super) incarnation: u32,
    pub(super) coordinator: Coordinator,
    pub(super) site: Site,
    /// Transactions that were undone because they had not voted.
    pub(super) losers: Vec<TransactionId>,
}

/// Reads a node's log.
pub(super) fn replay(
    id: NodeId,
    settings: Settings<'_>,
    records: &[Record],
    now_us: u64,
    breaks: &mut dyn FnMut(Rule) -> bool,
) -> Replayed {
    let mut replayed = Replayed {
        incarnation: 0,
        coordinator: Coordinator::default(),
        site: Site::opening(id, settings.resources),
        losers: Vec::new(),
    };
    for record in records {
        match record {
            Record::Started { incarnation } => replayed.incarnation = replayed.incarnation.max(*incarnation),
            Record::Checkpoint(checkpoint) => replayed.restore(id, checkpoint),
            _ if id == COORDINATOR => replayed.coordinator.replay(record),
            _ => replayed.site.replay(record, breaks),
        }
    }
    replayed.coordinator.finish_replay(settings, breaks);
    replayed.losers = replayed.site.finish_replay(now_us, breaks);
    // Whoever had heard of a later coordinator before the crash does no work for an earlier one after it.
    let heard = records.iter().filter_map(Record::transaction).map(|transaction| transaction.incarnation);
    let heard = heard.chain(replayed.site.ended.keys().map(|transaction| transaction.incarnation)).max();
    replayed.site.coordinator_incarnation = heard.unwrap_or(0);
    replayed
}

impl Replayed {
    fn restore(&mut self, id: NodeId, checkpoint: &Checkpoint) {
        self.incarnation = self.incarnation.max(checkpoint.incarnation);
        let sessions =
            if id == COORDINATOR { &mut self.coordinator.sessions } else { &mut self.site.sessions };
        for session in &checkpoint.sessions {
            sessions.remember(session.as_ref().clone());
        }
        self.site.forgotten = checkpoint.forgotten;
        for (key, version) in &checkpoint.versions {
            self.site.store.set(key, *version);
        }
        for (transaction, outcome) in &checkpoint.outcomes {
            self.site.end(*transaction, Ended::from(*outcome));
        }
    }
}

impl Coordinator {
    fn replay(&mut self, record: &Record) {
        match record {
            Record::Initiation { transaction, participants, origin } => {
                let origin = Some(Arc::clone(origin));
                let coordination = Coordination::recovered(Phase::Asking, participants, origin);
                self.transactions.insert(*transaction, coordination);
            }
            Record::Commit { transaction, participants, origin } => {
                if let Some(origin) = origin {
                    self.sessions.remember(Session::committed(*transaction, origin));
                }
                let phase = Phase::Completing(Outcome::Commit);
                let coordination = Coordination::recovered(phase, participants, origin.clone());
                self.transactions.insert(*transaction, coordination);
            }
            Record::Abort { transaction, participants } => {
                let known = self.transactions.remove(transaction);
                let origin = known.and_then(|coordination| coordination.origin);
                self.remember_abort(*transaction, origin.as_deref());
                let phase = Phase::Completing(Outcome::Abort);
                let coordination = Coordination::recovered(phase, participants, origin);
                self.transactions.insert(*transaction, coordination);
            }
            Record::End { transaction } => {
                let ended = self.transactions.remove(transaction);
                // Under presumed commit an initiation without a commit record says that it was aborted.
                if let Some(aborted) = ended.filter(|coordination| coordination.phase == Phase::Asking) {
                    self.remember_abort(*transaction, aborted.origin.as_deref());
                }
            }
            Record::Refused(session) => {
                self.was_refused(session);
                self.sessions.remember(session.as_ref().clone());
            }
            Record::Started { .. }
            | Record::Update { .. }
            | Record::Prepared { .. }
            | Record::Heuristic { .. }
            | Record::Checkpoint(_) => {}
        }
    }

    /// Its client may be told that a transaction is aborted as soon as that is on record. It is written together with the
    /// decision, of which a torn write may leave only this: so it says that the decision was taken.
    fn was_refused(&mut self, session: &Session) {
        if let Ending::Aborted(cause) = session.ending
            && let Some(coordination) = self.transactions.get_mut(&session.transaction)
            && coordination.phase == Phase::Asking
        {
            (coordination.phase, coordination.cause) = (Phase::Completing(Outcome::Abort), Some(cause));
        }
    }

    fn remember_abort(&mut self, transaction: TransactionId, origin: Option<&Origin>) {
        let Some(origin) = origin else { return };
        let (client, request) = (origin.client, origin.request);
        let ending = Ending::Aborted(AbortCause::CoordinatorCrashed);
        self.sessions.remember(Session { client, request, transaction, ending });
    }

    fn finish_replay(&mut self, settings: Settings<'_>, breaks: &mut dyn FnMut(Rule) -> bool) {
        let is_undecided = |coordination: &Coordination| {
            coordination.phase == Phase::Asking && !coordination.participants.is_empty()
        };
        if settings.presumption == Presumption::Commit {
            deliberate_bug!(self.transactions.values().any(is_undecided) && breaks(Rule::ForgetInitiationAtRecovery)
                => self.transactions.retain(|_, coordination| !is_undecided(coordination)));
            // It is on record that votes were asked for and not that the transaction was committed: then it
            // was not. (Three-phase commit presumes nothing and asks instead.)
            let mut aborted = Vec::new();
            for (transaction, coordination) in &mut self.transactions {
                // Where everybody has only read, the client may have been told that it was committed: trying
                // it anew cannot contradict that.
                if is_undecided(coordination) {
                    coordination.phase = Phase::Completing(Outcome::Abort);
                    coordination.cause = Some(AbortCause::CoordinatorCrashed);
                    aborted.push((*transaction, coordination.origin.clone()));
                }
            }
            for (transaction, origin) in aborted {
                self.remember_abort(transaction, origin.as_deref());
            }
        }
        // Nobody has to be told: everybody has only read, or the presumption tells.
        self.transactions.retain(|_, coordination| match coordination.phase {
            Phase::Completing(outcome) => {
                settings.presumption.acknowledges(outcome) && !coordination.participants.is_empty()
            }
            _ => !coordination.participants.is_empty(),
        });
    }
}

impl Site {
    fn replay(&mut self, record: &Record, breaks: &mut dyn FnMut(Rule) -> bool) {
        match record {
            Record::Update { transaction, key, before, after } => {
                let branch =
                    self.branches.entry(*transaction).or_insert_with(|| Branch::new(None, [].into()));
                branch.undo.push((key.clone(), *before));
                let after = Version { value: *after, written_by: Some(*transaction) };
                if self.store.get(key) != after && !breaks(Rule::SkipRedoAtRecovery) {
                    self.store.set(key, after);
                }
            }
            Record::Prepared { transaction, participants, reads } => {
                let branch =
                    self.branches.entry(*transaction).or_insert_with(|| Branch::new(None, [].into()));
                branch.state = BranchState::Prepared;
                branch.recovered = true;
                branch.participants = Arc::clone(participants);
                for key in reads.iter() {
                    self.locks.request(*transaction, key, LockMode::Shared);
                }
            }
            Record::Commit { transaction, origin, .. } => {
                self.replay_outcome(*transaction, Outcome::Commit);
                self.end(*transaction, Ended::Committed);
                if let Some(origin) = origin {
                    self.sessions.remember(Session::committed(*transaction, origin));
                }
            }
            Record::Abort { transaction, .. } => {
                self.replay_outcome(*transaction, Outcome::Abort);
                self.end(*transaction, Ended::Aborted);
            }
            Record::Heuristic { transaction, guessed } => {
                self.replay_outcome(*transaction, *guessed);
                let heuristic = Heuristic { guessed: *guessed, state: HeuristicState::Applied };
                self.heuristics.insert(*transaction, heuristic);
            }
            Record::Started { .. }
            | Record::Initiation { .. }
            | Record::End { .. }
            | Record::Refused(_)
            | Record::Checkpoint(_) => {}
        }
    }

    /// Closes the transaction's branch. A decision that follows a guess finds none, so it changes no value.
    fn replay_outcome(&mut self, transaction: TransactionId, outcome: Outcome) {
        if let Some(branch) = self.branches.remove(&transaction)
            && outcome == Outcome::Abort
        {
            self.store.undo(&branch.undo);
        }
        self.locks.release(transaction);
        self.heuristics.remove(&transaction);
    }

    /// Undoes whoever has not voted, and gives the others the locks on what they changed.
    fn finish_replay(&mut self, now_us: u64, breaks: &mut dyn FnMut(Rule) -> bool) -> Vec<TransactionId> {
        let (in_doubt, losers): (SortedMap<_, _>, SortedMap<_, _>) = std::mem::take(&mut self.branches)
            .into_iter()
            .partition(|(_, branch)| branch.state.is_in_doubt());
        for (transaction, branch) in &losers {
            // Each key was locked by one of them at most, so their order makes no difference.
            let undo = branch.undo.as_slice();
            deliberate_bug!(!undo.is_empty() && breaks(Rule::SkipUndoAtRecovery) => let undo = &[]);
            self.store.undo(undo);
            self.end(*transaction, Ended::Aborted);
        }
        self.branches = in_doubt;
        for (transaction, branch) in &mut self.branches {
            branch.in_doubt_since_us = Some(now_us);
            deliberate_bug!(!branch.undo.is_empty() && breaks(Rule::RecoverWithoutLocks) => continue);
            for (key, _) in &branch.undo {
                self.locks.request(*transaction, key, LockMode::Exclusive);
            }
        }
        losers.into_keys().collect()
    }
}

impl<V: Variant> Node<V> {
    pub(super) fn checkpoint_if_long(&mut self, cx: &mut Context<'_, V>) {
        let limit = cx.settings.resources.checkpoint_records as usize;
        if limit > 0 && self.log.len().saturating_sub(self.compacted_to) >= limit {
            self.checkpoint(cx);
        }
        // A site that is only read from writes nothing, and remembers each transaction all the same.
        if self.site.ended.len().saturating_sub(self.site.ended_kept) >= ENDED_UNTIL_FORGOTTEN {
            self.forget_outcomes(cx);
        }
    }

    /// Forgets how the oldest transactions ended, but for those that the coordinator or a site in doubt may still ask about, and
    /// those whose records are on their way to the disk: somebody may wait to be told of them. Lazy ones are on no way where
    /// nothing is waited for, and may stay so for long.
    fn forget_outcomes(&mut self, cx: &mut Context<'_, V>) {
        let kept = cx.settings.resources.outcomes_kept as usize;
        let forgets = self.site.ended.len().saturating_sub(kept);
        let is_any_awaited = self.log.held().next().is_some();
        let is_on_its_way = |entry: &&Entry| entry.write != Write::Lazy || is_any_awaited;
        let on_their_way = self.log.entries_from(self.log.durable()).filter(is_on_its_way);
        let first = on_their_way.filter_map(|entry| entry.record.transaction()).min();
        let is_done = |transaction: &&TransactionId| first.is_none_or(|first| **transaction < first);
        let oldest = || self.site.ended.keys().take(forgets).take_while(is_done);
        let is_settled = |transaction: &&TransactionId| **transaction < self.site.settled;
        let may_ask = cx.settings.asks_outcomes && !oldest().all(|transaction| is_settled(&transaction));
        let last = if may_ask && !cx.breaks(Rule::ForgetOutcomesAskedFor) {
            oldest().take_while(is_settled).last()
        } else {
            oldest().last()
        };
        if let Some(last) = last.copied() {
            let ended = Arc::make_mut(&mut self.site.ended);
            let unacknowledged = &self.site.unacknowledged;
            ended.retain(|transaction, _| *transaction > last || unacknowledged.contains(transaction));
            self.site.forgotten = self.site.forgotten.max(last);
        }
        self.site.ended_kept = self.site.ended.len();
    }

    /// Replaces the log by what it amounts to, followed by the records of open transactions.
    ///
    /// Records may be on their way to the disk meanwhile; under load there are always some. Whoever waits for one can rely on it
    /// whichever of the two logs a crash leaves: the sync of the old one makes it durable there, and the new one holds it, too.
    pub(super) fn checkpoint(&mut self, cx: &mut Context<'_, V>) {
        if self.duty != Duty::TakesPart || self.log.is_being_replaced() {
            return;
        }
        self.forget_outcomes(cx);
        // A checkpoint says what the log said. That a site has let go of work by which nothing was changed is only
        // remembered: for a late copy of work that was read for long ago it would be no outcome of the transaction.
        let mut on_record = SortedSet::new();
        for entry in self.log.entries() {
            match &entry.record {
                Record::Checkpoint(earlier) => on_record.extend(earlier.outcomes.iter().map(|(t, _)| *t)),
                other => on_record.extend(other.transaction()),
            }
        }
        let mut checkpoint = if self.id == COORDINATOR {
            Checkpoint {
                incarnation: self.incarnation,
                sessions: self.coordinator.sessions.all(),
                ..Checkpoint::default()
            }
        } else {
            Checkpoint {
                incarnation: self.incarnation,
                versions: self.site.store.iter().map(|(key, version)| (key.clone(), *version)).collect(),
                outcomes: self
                    .site
                    .ended
                    .iter()
                    .filter(|(transaction, _)| on_record.contains(transaction))
                    .filter_map(|(t, ended)| Some((*t, ended.outcome()?)))
                    .collect(),
                forgotten: self.site.forgotten,
                sessions: self.site.sessions.all(),
            }
        };
        if !checkpoint.sessions.is_empty() && cx.breaks(Rule::DropSessionsAtCheckpoint) {
            checkpoint.sessions.clear();
        }
        let is_open = |transaction: TransactionId| {
            self.coordinator.transactions.contains_key(&transaction)
                || self.site.branches.contains_key(&transaction)
        };
        let mut entries: Vec<Entry> =
            checkpoint.into_records().map(|record| Entry { record, write: Write::Forced }).collect();
        let parts = entries.len();
        // Of a decision that a torn write has left no record of, the refusal is the record.
        let presumes_nothing = cx.settings.presumption == Presumption::Nothing;
        let stays = |entry: &&Entry| match &entry.record {
            Record::Refused(session) => presumes_nothing && is_open(session.transaction),
            Record::Heuristic { transaction, .. } => self.site.heuristics.contains_key(transaction),
            record => record.transaction().is_some_and(is_open),
        };
        let open: Vec<Entry> = self.log.entries().filter(stays).cloned().collect();
        if open.is_empty() || !cx.breaks(Rule::DropOpenTransactionsAtCheckpoint) {
            entries.extend(open);
        }
        let dropped = (self.log.len() + parts).saturating_sub(entries.len());
        self.compacted_to = entries.len();
        self.log.replace(entries, Reason::Checkpoints { dropped: u32::from(count(dropped)) }, cx.effects);
    }
}
