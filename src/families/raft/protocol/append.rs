//! Log replication, the follower's side (Raft §5.3, Figure 2 "AppendEntries RPC: Receiver implementation").

use lamplight_protocol::{NodeId, deliberate_bug};

use super::log::{Index, Term};
use super::message::{AppendEntries, AppendResult, Entries, Response};
use super::{Context, Group, Reason, Rule, StateMachine};

impl<M: StateMachine> Group<M> {
    /// The receiver of AppendEntries. The numbers are those of Raft Figure 2.
    pub(super) fn on_append_entries(&mut self, from: NodeId, append: AppendEntries<M>, cx: &mut Context<M>) {
        let AppendEntries { term, previous_log_index, previous_log_term, .. } = append;
        // 1. Refuse a leader of an old term, and follow any other (§5.1).
        if !self.follow(from, term, cx) {
            deliberate_bug!(cx.breaks(Rule::CountOldRounds)
                => return self.refuse_old_leader(from, term, Some(append.round), cx));
            return self.refuse_old_leader(from, term, None, cx);
        }
        // 2. Refuse unless this log has the entry that precedes the new ones.
        let is_consistent = self.agrees_at(previous_log_index, previous_log_term);
        deliberate_bug!(!is_consistent && previous_log_index <= self.log.last_index() && cx.breaks(Rule::SkipConsistencyCheck)
            => let is_consistent = true);
        if !is_consistent {
            return self.refuse_entries(from, &append, cx);
        }
        // 3 and 4. Delete the entries that conflict, and append those that are new.
        let last_new_index = previous_log_index + append.entries.len();
        let had_entries = !append.entries.is_empty();
        let appended = self.take_entries(from, previous_log_index, append.entries, cx);
        if appended.is_err() {
            // A committed entry conflicts. No correct leader causes that (§5.4.3), so there is no reply.
            return;
        }
        // 5. Commit what the leader has committed, as far as the logs are known to match.
        let commit = append.leader_commit.min(last_new_index);
        deliberate_bug!(append.leader_commit.min(self.log.last_index()) > commit && cx.breaks(Rule::CommitBeyondVerified)
            => let commit = append.leader_commit.min(self.log.last_index()));
        deliberate_bug!(matches!(appended, Ok(true)) && self.log.last_index() > commit && cx.breaks(Rule::ApplyUncommitted)
            => let commit = self.log.last_index());
        if commit > self.commit {
            cx.effects.note(Reason::CommitLearned { leader: from, commit });
            self.commit_to(commit, cx);
        }
        // Reply true. The reply repeats the leader's heartbeat round, with which it confirms reads (§8).
        self.acknowledge(from, append.round, last_new_index, had_entries, cx);
    }

    /// Tells a leader that its term has passed. The response must have no heartbeat `round`: if that leader were elected again, it
    /// would count the round in its new term, and serve a stale read.
    #[track_caller]
    pub(super) fn refuse_old_leader(
        &mut self,
        leader: NodeId,
        term: Term,
        round: Option<u64>,
        cx: &mut Context<M>,
    ) {
        let round = round.unwrap_or(0);
        let result = AppendResult::OldTerm;
        let message = Response::AppendEntries { term: self.term, round, result, counts: !self.is_out() };
        self.respond(leader, message, Reason::RefusedOldLeader { leader, term, own_term: self.term }, cx);
        deliberate_bug!(self.has_election_timer() && cx.breaks(Rule::ResetTimerOnEveryRequest)
            => self.reset_timer_against_rule(leader, cx));
    }

    /// The refusal has a hint, with which the leader skips whole terms (Raft §5.3).
    #[track_caller]
    fn refuse_entries(&mut self, leader: NodeId, append: &AppendEntries<M>, cx: &mut Context<M>) {
        let AppendEntries { term, previous_log_index, previous_log_term, round, .. } = *append;
        let hint_index = self.log.last_index_of_term_at_most(previous_log_index, previous_log_term);
        let hint_term = self.log.term(hint_index).unwrap_or(0);
        let result = AppendResult::Rejected { previous_log_index, hint_index, hint_term };
        let why = Reason::RefusedNoSuchEntry { previous_log_index, previous_log_term, hint_index };
        let message = Response::AppendEntries { term, round, result, counts: !self.is_out() };
        self.respond(leader, message, why, cx);
    }

    /// Takes a leader for what it says it is, unless its term has passed (Raft §5.1, §5.2).
    pub(super) fn follow(&mut self, from: NodeId, term: Term, cx: &mut Context<M>) -> bool {
        let is_old_term = term < self.term;
        deliberate_bug!(is_old_term && cx.breaks(Rule::FollowOldLeader) => let is_old_term = false);
        // Only a broken rule gives a term two leaders (Election Safety, §5.2). Neither then follows the other.
        if is_old_term || (term == self.term && self.is_leader()) {
            return false;
        }
        let why = match self.may_campaign() {
            true => Reason::HeardFromLeader { leader: from, term },
            false => Reason::NonVoterHeardFromLeader { leader: from, term },
        };
        if term > self.term || self.leader != Some(from) || !self.is_follower() {
            self.become_follower(term, Some(from), why, cx);
        }
        self.leader_heard_at_us = cx.surroundings.now_us;
        self.elections = 0;
        self.reset_election_timer(why, cx);
        true
    }

    fn is_follower(&self) -> bool {
        matches!(self.role, super::state::RoleState::Follower)
    }

    /// Whether this log holds the entry before the new ones. What compaction removed was committed, and every
    /// later leader has it (Leader Completeness, Raft §5.4.3).
    fn agrees_at(&self, index: Index, term: Term) -> bool {
        index < self.log.base_index() || self.log.term(index) == Some(term)
    }

    /// Removes what conflicts with the leader's entries and appends what is missing. An entry that is already
    /// there stays, with all that follows: the message may be an old one. Returns whether it appended.
    fn take_entries(
        &mut self,
        leader: NodeId,
        previous_log_index: Index,
        entries: Entries<M>,
        cx: &mut Context<M>,
    ) -> Result<bool, Conflict> {
        let mut has_appended = false;
        let behind = previous_log_index + entries.len() + 1;
        for (index, entry) in (previous_log_index + 1..).zip(entries.into_entries()) {
            if index <= self.log.base_index() {
                continue;
            }
            match self.log.term(index) {
                Some(term) if term == entry.term => continue,
                Some(term) if index <= self.commit => {
                    // No correct leader asks for it (State Machine Safety, Raft §5.4.3).
                    cx.effects.note(Reason::RefusedToOverwriteCommitted {
                        index,
                        term,
                        leader_term: entry.term,
                    });
                    return Err(Conflict);
                }
                Some(term) => {
                    deliberate_bug!(cx.breaks(Rule::KeepConflicts) => continue);
                    let count = self.log.last_index() + 1 - index;
                    cx.effects.note(Reason::RemovedConflict {
                        index,
                        term,
                        leader_term: entry.term,
                        count: count as u32,
                    });
                    self.truncate_log(index, cx);
                }
                None => {}
            }
            let why = Reason::Appended { leader, index, term: entry.term };
            let configuration = entry.payload.configuration();
            self.append_entry(entry, why, cx);
            if let Some(configuration) = configuration {
                self.adopt_configuration((index, configuration), cx);
            }
            has_appended = true;
        }
        deliberate_bug!(behind.max(self.commit + 1) <= self.log.last_index() && cx.breaks(Rule::TruncateOnStale)
            => self.truncate_log(behind.max(self.commit + 1), cx));
        Ok(has_appended)
    }

    /// Tells the leader up to where this log is the leader's and durable. What is not yet on disk is
    /// acknowledged when it is; a heartbeat is answered at once with what is. One whose disk hangs answers nothing: it
    /// would keep a leader in office that has nothing committed.
    fn acknowledge(
        &mut self,
        leader: NodeId,
        round: u64,
        index: Index,
        had_entries: bool,
        cx: &mut Context<M>,
    ) {
        let counts = !self.is_out();
        let durable_index = self.disk.durable_index();
        let response = |term, match_index| {
            let result = AppendResult::Matched { match_index };
            Response::AppendEntries { term, round, result, counts }
        };
        if !counts {
            // It is not on disk, and does not count; the leader only needs to know what to send next.
            let why = Reason::ReceivedWithoutCounting { match_index: index };
            return cx.effects.send(leader, response(self.term, index).into_message(), why);
        }
        let must_wait = self.disk.hangs(cx)
            || index > durable_index && (had_entries || !self.disk.hard_state_is_durable());
        deliberate_bug!(must_wait && cx.breaks(Rule::AcknowledgeBeforeSync) => let must_wait = false);
        if must_wait {
            let why = Reason::Acknowledges { match_index: index };
            return self.respond_when_durable(leader, response(self.term, index), why, cx);
        }
        let match_index = index.min(durable_index);
        deliberate_bug!(cx.options.break_rules.acknowledge_before_sync => let match_index = index);
        self.respond(leader, response(self.term, match_index), Reason::Acknowledges { match_index }, cx);
    }
}

/// A leader wants a committed entry overwritten.
struct Conflict;
