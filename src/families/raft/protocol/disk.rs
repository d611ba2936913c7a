//! What must not be said before the disk has finished.
//!
//! Raft Figure 2: persistent state is "updated on stable storage before responding to RPCs". Each step that
//! writes ends with one sync, several syncs may be under way, and what depends on one is held back until it
//! has finished. A leader sends its entries in parallel with its own write (thesis §10.2.1) and counts itself
//! only for what its disk has confirmed.

use std::sync::Arc;

use lamplight_protocol::disk_clock::DiskClock;
use lamplight_protocol::{AfterSync, NodeId, SyncId};

use super::log::{Entry, Index, Term};
use super::message::{AppendResult, Response};
use super::state::RoleState;
use super::{ClusterId, Context, Group, Reason, Record, Rule, StateMachine};

/// The most answers that are held back. A disk that hangs must not fill the memory; an answer that is given up is as
/// good as lost on the way, and whoever waits for it asks again.
pub(crate) const HELD_MAX: usize = 1_024;
/// The most syncs that are under way at once. What is written while there are so many shares the next one.
pub(crate) const SYNCS_MAX: usize = 64;

/// The node's view of its disk.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Disk {
    next_sync: u64,
    /// Whether this step has written something.
    dirty: bool,
    /// The log is on disk up to here.
    durable_index: Index,
    /// The syncs that have not finished, each with the last index of the log that it makes durable.
    outstanding: AfterSync<Index>,
    /// The sync that makes the current term and vote durable, if they are not.
    hard_state_sync: Option<SyncId>,
    /// What is held back.
    held: AfterSync<Action>,
    /// The sync that makes the file durable that took the place of another one last.
    replaced: Option<SyncId>,
    clock: DiskClock,
}

#[derive(Clone, PartialEq, Debug)]
enum Action {
    Send { to: NodeId, response: Response, why: Reason },
    Campaign { term: Term, began_us: u64, leadership_transfer: bool },
}

impl Disk {
    /// A disk that holds nothing that this node answers for.
    pub(super) fn empty() -> Disk {
        Disk {
            next_sync: 0,
            dirty: false,
            durable_index: 0,
            outstanding: AfterSync::default(),
            hard_state_sync: None,
            held: AfterSync::default(),
            replaced: None,
            clock: DiskClock::default(),
        }
    }

    /// A disk as a process finds it that starts. What it reads may be in the page cache only: an earlier life of the
    /// process may have written it and died before its sync, and a power loss would then take it. So nothing is
    /// durable before the first sync of this life has finished.
    pub(super) fn just_read() -> Disk {
        let mut disk = Disk::empty();
        disk.sync_of_hard_state();
        disk
    }

    /// A disk of which everything is durable.
    pub(super) fn holding(last_index: Index) -> Disk {
        Disk { durable_index: last_index, ..Disk::empty() }
    }

    pub(super) fn durable_index(&self) -> Index {
        self.durable_index
    }

    pub(super) fn hard_state_is_durable(&self) -> bool {
        self.hard_state_sync.is_none()
    }

    pub(super) fn outstanding(&self) -> usize {
        self.outstanding.len()
    }

    /// The log was cut off after an index; what is on disk beyond it is no longer a part of it.
    fn forget_after(&mut self, last_index: Index) {
        self.durable_index = self.durable_index.min(last_index);
        for index in self.outstanding.iter_mut() {
            *index = (*index).min(last_index);
        }
    }

    /// The sync that what is written now will be durable with.
    pub(super) fn sync_of_this_step(&mut self) -> SyncId {
        self.dirty = true;
        SyncId(self.next_sync)
    }

    /// The same, for a new term or vote.
    pub(super) fn sync_of_hard_state(&mut self) -> SyncId {
        let sync = self.sync_of_this_step();
        self.hard_state_sync = Some(sync);
        sync
    }

    /// Takes everything for durable. Only for a rule that is broken on purpose.
    pub(super) fn pretend_durable(&mut self, last_index: Index) {
        self.durable_index = last_index;
        self.hard_state_sync = None;
    }

    /// A new file takes the place of the old one, so what waits for the old one waits for the new one.
    fn wait_for_new_file(&mut self) -> SyncId {
        let sync = self.sync_of_this_step();
        self.outstanding.clear();
        self.hard_state_sync = self.hard_state_sync.map(|_| sync);
        self.held.wait_for_new_log(sync);
        self.replaced = Some(sync);
        sync
    }

    /// Whether a new file is on its way. Another one after it would only put off what waits for the first.
    pub(super) fn is_being_replaced(&self) -> bool {
        self.replaced.is_some_and(|sync| !self.has_finished(sync))
    }

    /// An input has come.
    pub(super) fn look_at_the_clock(&mut self, is_synced: bool, now_us: u64) {
        self.clock.look(is_synced, self.outstanding.is_empty(), now_us);
    }

    /// Whether it hangs.
    pub(super) fn hangs<M: StateMachine>(&self, cx: &Context<M>) -> bool {
        self.clock.hangs(cx.surroundings.now_us, cx.options.election_timeout_us_max)
    }

    /// The last sync asked for, this step's own included.
    fn latest_sync(&self) -> Option<SyncId> {
        if self.dirty { Some(SyncId(self.next_sync)) } else { self.outstanding.last_sync() }
    }

    /// Whether a sync has finished.
    pub(super) fn has_finished(&self, sync: SyncId) -> bool {
        sync.0 < self.next_sync && self.outstanding.first_sync().is_none_or(|first| first > sync)
    }

    /// How many answers are held back.
    pub(super) fn held(&self) -> usize {
        self.held.len()
    }

    /// What is held back, in the order in which it will be done: to whom, and what.
    #[cfg(feature = "scene")]
    pub(super) fn held_responses(&self) -> impl Iterator<Item = (NodeId, Response)> {
        self.held.iter().filter_map(|action| match action {
            Action::Send { to, response, .. } => Some((*to, *response)),
            Action::Campaign { .. } => None,
        })
    }

    /// Answers of an earlier term are of no use to anyone.
    pub(super) fn forget_held(&mut self) {
        self.held.clear();
    }
}

impl<M: StateMachine> Group<M> {
    /// Whether what changes is written down: always, except by a node that is kept out.
    pub(super) fn persists(&self) -> bool {
        !self.is_out() || self.is_returning()
    }

    #[track_caller]
    pub(super) fn persist_hard_state(&mut self, why: Reason, cx: &mut Context<M>) {
        if self.persists() {
            self.disk.sync_of_hard_state();
            cx.effects.append(Record::HardState { term: self.term, voted_for: self.voted_for }, why);
        }
    }

    /// Appends an entry to the log, and writes it.
    #[inline]
    #[track_caller]
    pub(super) fn append_entry(&mut self, entry: Arc<Entry<M>>, why: Reason, cx: &mut Context<M>) {
        let index = self.log.push(entry.clone());
        if self.persists() {
            cx.effects.append(Record::Entry { index, entry }, why);
            self.disk.sync_of_this_step();
        }
    }

    /// Writes the whole disk anew, which is how a log is compacted.
    #[track_caller]
    pub(super) fn rewrite_disk(&mut self, why: Reason, cx: &mut Context<M>) {
        if self.persists() {
            let sync = self.disk.wait_for_new_file();
            self.return_with(sync);
            let mut records = self.persistent().records(self.id, self.configurations.to_persist());
            if self.cluster != ClusterId::ORIGINAL {
                records.insert(1, Record::Cluster(self.cluster));
            }
            cx.effects.rewrite(records, why);
        }
    }

    /// Removes the entry at an index and all that follow. Whatever replaces them removes them on disk, too.
    pub(super) fn truncate_log(&mut self, index: Index, cx: &mut Context<M>) {
        self.log.truncate(index);
        self.revert_configurations(index, cx);
        self.disk.forget_after(index.saturating_sub(1));
    }

    /// Says at once what needs no write, and holds it back while the term and vote it speaks for are not on
    /// disk.
    #[track_caller]
    pub(super) fn respond(&mut self, to: NodeId, response: Response, why: Reason, cx: &mut Context<M>) {
        match self.disk.hard_state_sync {
            None => cx.effects.send(to, response.into_message(), why),
            Some(until) => self.hold_response(until, to, response, why, cx),
        }
    }

    /// Says something once everything written so far is on disk.
    #[inline(always)]
    #[track_caller]
    pub(super) fn respond_when_durable(
        &mut self,
        to: NodeId,
        response: Response,
        why: Reason,
        cx: &mut Context<M>,
    ) {
        match self.disk.latest_sync() {
            None => cx.effects.send(to, response.into_message(), why),
            Some(until) => self.hold_response(until, to, response, why, cx),
        }
    }

    /// Asks for votes once the candidate's term, its vote for itself and the log it stands with are on disk.
    pub(super) fn campaign_when_durable(&mut self, leadership_transfer: bool, cx: &mut Context<M>) {
        let until = self.disk.sync_of_this_step();
        let began_us = cx.surroundings.now_us;
        self.make_room_to_hold(cx);
        self.disk.held.hold(until, Action::Campaign { term: self.term, began_us, leadership_transfer });
    }

    /// Whether a new log file waits for its sync.
    #[cfg(feature = "scene")]
    pub(crate) fn is_replacing_log_file(&self) -> bool {
        self.disk.is_being_replaced()
    }

    /// Whether an election that is not a leadership transfer waits for the disk.
    #[cfg(feature = "scene")]
    pub(crate) fn holds_ordinary_campaign(&self) -> bool {
        let is_it = |action: &Action| matches!(action, Action::Campaign { term, leadership_transfer: false, .. } if *term == self.term);
        self.disk.held.iter().any(is_it)
    }

    // Inlined, so that the response is built in the queue instead of being copied there.
    #[inline(always)]
    fn hold_response(
        &mut self,
        until: SyncId,
        to: NodeId,
        response: Response,
        why: Reason,
        cx: &mut Context<M>,
    ) {
        // A repeated message asks for the same answer; one of them is enough.
        if self.disk.held.last_sync() == Some(until)
            && let Some(last) = self.disk.held.iter_mut().next_back()
            && last.is_superseded_by(to, response)
        {
            *last = Action::Send { to, response, why };
            return;
        }
        self.make_room_to_hold(cx);
        self.disk.held.hold(until, Action::Send { to, response, why });
    }

    fn make_room_to_hold(&mut self, cx: &mut Context<M>) {
        let is_answer = |action: &Action| matches!(action, Action::Send { .. });
        if self.disk.held.len() >= HELD_MAX
            && let Some(Action::Send { to, .. }) = self.disk.held.give_up_first(is_answer)
        {
            cx.effects.note(Reason::GaveUpHeldAnswer { to, held: HELD_MAX as u32 });
        }
    }

    /// Ends a step: what it wrote is to be made durable.
    #[inline]
    pub(super) fn finish(&mut self, cx: &mut Context<M>) {
        if self.disk.dirty {
            self.request_sync(cx);
        }
    }

    fn request_sync(&mut self, cx: &mut Context<M>) {
        while self.disk.dirty && self.disk.outstanding.len() < SYNCS_MAX {
            self.disk.dirty = false;
            let sync = SyncId(self.disk.next_sync);
            self.disk.next_sync += 1;
            self.disk.outstanding.hold(sync, self.log.last_index());
            cx.effects.sync(
                sync,
                Reason::SyncBeforeAnswering { term: self.term, last_index: self.log.last_index() },
            );
            if cx.breaks(Rule::AnswerBeforeSync) {
                self.made_durable(sync, cx);
            }
        }
    }

    pub(super) fn on_synced(&mut self, sync: SyncId, cx: &mut Context<M>) {
        self.made_durable(sync, cx);
    }

    fn made_durable(&mut self, sync: SyncId, cx: &mut Context<M>) {
        while let Some(last_index) = self.disk.outstanding.release(sync) {
            self.disk.durable_index = self.disk.durable_index.max(last_index);
        }
        if self.disk.hard_state_sync.is_some_and(|needed| needed <= sync) {
            self.disk.hard_state_sync = None;
        }
        cx.effects.note(Reason::Durable { last_index: self.disk.durable_index });
        self.return_if_durable(cx);
        while self.disk.held.first_sync().is_some_and(|until| until <= sync) {
            // An action is large, so it is read where it lies instead of being moved out.
            let Some(action) = self.disk.held.iter().next() else { break };
            match *action {
                Action::Send { to, response, why } => {
                    cx.effects.send(to, response.into_message(), why);
                    self.disk.held.release(sync);
                }
                Action::Campaign { term, began_us, leadership_transfer } => {
                    self.disk.held.release(sync);
                    self.can_ask_for_votes((term, began_us), leadership_transfer, cx);
                }
            }
        }
        if matches!(self.role, RoleState::Leader(_)) {
            self.advance_commit(cx);
        }
    }
}

impl Action {
    fn is_superseded_by(&self, later_to: NodeId, later: Response) -> bool {
        let Action::Send { to, response, .. } = self else { return false };
        *to == later_to
            && match (*response, later) {
                (
                    Response::AppendEntries { result: AppendResult::Matched { match_index }, .. },
                    Response::AppendEntries {
                        result: AppendResult::Matched { match_index: later_index },
                        ..
                    },
                ) => match_index <= later_index,
                _ => *response == later,
            }
    }
}
