//! Log replication, the leader's side (Raft §5.3).

use std::sync::Arc;

use lamplight_protocol::NodeId;

use super::log::{Entry, Index, Term};
use super::message::{AppendEntries, AppendResult, Entries, Timer};
use super::progress::ProgressState;
use super::state::RoleState;
use super::{Context, Group, Message, Payload, ReadPolicy, Reason, Rule, StateMachine};

/// A batch that was made for one follower and fits the next one that stands at the same place.
struct Batch<M: StateMachine> {
    next_index: Index,
    entries: Entries<M>,
}

impl<M: StateMachine> Group<M> {
    /// Appends an entry of its own to a leader's log. It counts as the leader's copy once it is on disk.
    #[inline(always)]
    #[track_caller]
    pub(super) fn append_as_leader(&mut self, payload: Payload<M>, why: Reason, cx: &mut Context<M>) {
        self.append_entry(Arc::new(Entry { term: self.term, payload }), why, cx);
    }

    /// Sends each follower what it lacks, as far as its window allows.
    pub(super) fn replicate_to_all(&mut self, cx: &mut Context<M>) {
        let mut batch = None;
        for to in self.recipients().iter() {
            self.replicate(to, &mut batch, cx);
        }
    }

    #[inline]
    pub(super) fn replicate_to(&mut self, to: NodeId, cx: &mut Context<M>) {
        if self.may_send_entries(to, cx) && self.recipients().contains(to) {
            self.replicate(to, &mut None, cx);
        }
    }

    /// Whether an AppendEntries is due for this follower, and its window has room.
    #[inline]
    fn may_send_entries(&self, to: NodeId, cx: &Context<M>) -> bool {
        let RoleState::Leader(leadership) = &self.role else { return false };
        leadership.progress.get(to.index()).is_some_and(|progress| match &progress.state {
            ProgressState::Probe { waiting } => !waiting,
            ProgressState::Pipeline { in_flight } => {
                progress.next_index <= self.log.last_index()
                    && in_flight.len() < cx.options.messages_in_flight_max as usize
            }
            ProgressState::Snapshot(_) => false,
        })
    }

    fn replicate(&mut self, to: NodeId, batch: &mut Option<Batch<M>>, cx: &mut Context<M>) {
        let last_index = self.log.last_index();
        while self.may_send_entries(to, cx) {
            let RoleState::Leader(leadership) = &mut self.role else { return };
            let (round, leader_commit) = (leadership.round, self.commit);
            let Some(progress) = leadership.progress.get_mut(to.index()) else { return };
            let next_index = progress.next_index;
            let previous_log_index = next_index - 1;
            let Some(previous_log_term) = self.log.term(previous_log_index) else {
                self.begin_snapshot(to, cx);
                return;
            };
            let count =
                (last_index + 1).saturating_sub(next_index).min(cx.options.entries_per_message_max.into());
            let why = match &mut progress.state {
                ProgressState::Pipeline { in_flight } => {
                    progress.next_index += count;
                    in_flight.push_back(previous_log_index + count);
                    Reason::Replicates { to, first_index: next_index, count: count as u32 }
                }
                ProgressState::Probe { waiting } => {
                    *waiting = true;
                    Reason::Probes { to, previous_log_index, count: count as u32 }
                }
                ProgressState::Snapshot(_) => return,
            };
            let entries = match count {
                0 => Entries::NONE,
                1 => Entries::at_most_one(self.log.get(next_index).cloned()),
                _ => self.batch_from(next_index, count, batch),
            };
            let message = AppendEntries {
                term: self.term,
                previous_log_index,
                previous_log_term,
                entries,
                leader_commit,
                round,
            };
            cx.effects.send(to, Message::AppendEntries(message), why);
        }
    }

    /// The `count` entries from `next_index` on. Consecutive followers at the same index share them through `batch`.
    fn batch_from(&self, next_index: Index, count: u64, batch: &mut Option<Batch<M>>) -> Entries<M> {
        let made = batch.take().filter(|made| made.next_index == next_index).unwrap_or_else(|| {
            let wanted = self.log.iter_from(next_index).take(count as usize).map(|(_, entry)| entry.clone());
            Batch { next_index, entries: Entries::of(wanted.collect()) }
        });
        batch.insert(made).entries.clone()
    }

    pub(super) fn on_heartbeat_due(&mut self, cx: &mut Context<M>) {
        let RoleState::Leader(leadership) = &mut self.role else { return };
        for progress in &mut leadership.progress {
            progress.abandoned = 0;
        }
        let why = Reason::HeartbeatDue { term: self.term };
        cx.effects.set_timer(Timer::Heartbeat, cx.options.heartbeat_interval_us, why);
        self.forget_removed_servers(cx);
        self.send_heartbeats(cx);
    }

    /// Begins a round of heartbeats and returns its number.
    pub(super) fn send_heartbeats(&mut self, cx: &mut Context<M>) -> u64 {
        let RoleState::Leader(leadership) = &mut self.role else { return 0 };
        leadership.round += 1;
        let round = leadership.round;
        if cx.options.reads == ReadPolicy::Lease {
            leadership.lease.begin_round(round, cx.surroundings.now_us);
        }
        for to in self.recipients().iter() {
            self.send_heartbeat(to, round, cx);
        }
        self.renew_lease(cx);
        round
    }

    /// A heartbeat is an AppendEntries without entries (Raft §5.2).
    fn send_heartbeat(&mut self, to: NodeId, round: u64, cx: &mut Context<M>) {
        let RoleState::Leader(leadership) = &mut self.role else { return };
        let Some(progress) = leadership.progress.get_mut(to.index()) else { return };
        let (asks_about, is_needed) = progress.heartbeat_asks_about();
        // What was compacted cannot be asked about; index 0 matches in every log, and shows nothing.
        let known = self.log.term(asks_about);
        let (previous_log_index, previous_log_term) = known.map_or((0, 0), |term| (asks_about, term));
        let message = AppendEntries {
            term: self.term,
            previous_log_index,
            previous_log_term,
            entries: Entries::NONE,
            leader_commit: self.commit,
            round,
        };
        cx.effects.send(
            to,
            Message::AppendEntries(message),
            Reason::KeepsAuthority { to, term: self.term, round },
        );
        if known.is_none() && is_needed {
            // Whether the follower has that entry cannot be found out any more.
            self.begin_snapshot(to, cx);
        }
    }

    pub(super) fn on_append_entries_response(
        &mut self,
        from: NodeId,
        term: Term,
        round: u64,
        result: AppendResult,
        counts: bool,
        cx: &mut Context<M>,
    ) {
        if term > self.term {
            self.become_follower(term, None, Reason::HigherTerm { from, term, old_term: self.term }, cx);
            return;
        }
        if term < self.term || !self.is_leader() {
            cx.effects.note(Reason::LateAnswer { from, term });
            return;
        }
        if !self.hear_follower(from, counts, cx) {
            return;
        }
        let RoleState::Leader(leadership) = &mut self.role else { return };
        let Some(progress) = leadership.progress.get_mut(from.index()) else { return };
        // A round that was not begun yet cannot have been answered.
        let was_begun = round <= leadership.round || cx.breaks(Rule::CountOldRounds);
        if was_begun && (counts || (round > 0 && cx.breaks(Rule::CountKeptOut))) {
            progress.acknowledged_round = progress.acknowledged_round.max(round);
        }
        match result {
            AppendResult::OldTerm => {
                // It answers a message from another term of this leader, so it tells nothing of the logs.
                cx.effects.note(Reason::LateAnswer { from, term });
                self.confirm_reads(cx);
                return;
            }
            AppendResult::Matched { match_index } if match_index > self.log.last_index() => {
                cx.effects.note(Reason::ImpossibleMessage { from, term });
                return;
            }
            AppendResult::Matched { match_index } => {
                if progress.matched(match_index, counts) {
                    cx.effects.note(Reason::MatchAdvanced { node: from, match_index });
                } else {
                    cx.effects.note(Reason::HeartbeatAnswered { node: from, round });
                }
                self.advance_commit(cx);
            }
            AppendResult::Rejected { previous_log_index, hint_index, hint_term } => {
                progress.note_rejection(previous_log_index);
                self.backtrack(from, previous_log_index, hint_index, hint_term, cx);
            }
        }
        self.renew_lease(cx);
        self.resend_snapshot_chunk(from, round, cx);
        self.replicate_to(from, cx);
        self.confirm_reads(cx);
        self.continue_transfer(from, cx);
    }

    /// Takes note of a sign of life. Returns whether there is a leadership to go on with.
    pub(super) fn hear_follower(&mut self, from: NodeId, counts: bool, cx: &mut Context<M>) -> bool {
        let RoleState::Leader(leadership) = &mut self.role else { return false };
        if counts {
            leadership.heard(from);
        }
        let Some(progress) = leadership.progress.get_mut(from.index()) else { return false };
        if progress.counts && !counts {
            progress.stop_counting();
            cx.effects.note(Reason::DoesNotCount { node: from });
        } else if counts && !progress.counts {
            progress.count_again();
        }
        progress.counts = counts;
        true
    }

    /// After a failed consistency check, the leader lowers nextIndex, and its caller retries (Raft Figure 2). A variant of
    /// the optimization at the end of §5.3 skips whole terms: the follower names the last entry of its log that may still
    /// match, as `hint_index` and `hint_term`.
    fn backtrack(
        &mut self,
        from: NodeId,
        previous_log_index: Index,
        hint_index: Index,
        hint_term: Term,
        cx: &mut Context<M>,
    ) {
        let RoleState::Leader(leadership) = &mut self.role else { return };
        let Some(progress) = leadership.progress.get_mut(from.index()) else { return };
        // A late or repeated rejection must not lower nextIndex again.
        if !progress.is_current_rejection(previous_log_index) {
            cx.effects.note(Reason::LateAnswer { from, term: self.term });
            return;
        }
        // The logs can match only below the rejected index, at or below the hint, and in no term above the hint's.
        let highest = hint_index.min(previous_log_index.saturating_sub(1));
        // The search does not go below this server's snapshot, which may end above `highest`.
        let may_match = self.log.last_index_of_term_at_most(highest, hint_term).min(highest);
        let before = progress.next_index;
        // The next AppendEntries starts after that entry, but never at or below matchIndex.
        progress.probe_from(may_match + 1);
        let next_index = progress.next_index;
        if next_index >= before {
            // Beyond the paper: the follower has lost an entry that it had acknowledged. A retry
            // at once would repeat forever at the speed of the network, so the next heartbeat retries.
            progress.state = ProgressState::Probe { waiting: true };
        }
        cx.effects.note(Reason::Backtracks { node: from, rejected_index: previous_log_index, next_index });
    }
}
