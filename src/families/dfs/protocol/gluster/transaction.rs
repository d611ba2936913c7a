//! Automatic File Replication (AFR), which runs in the mount or the self-heal daemon.
//!
//! A write or a heal has five phases: lock, pre-op, write, post-op and unlock. A brick that fails a phase takes no part in
//! the later ones. A read looks up the changelogs, and then reads from a source.

use std::cmp::Reverse;

use lamplight_protocol::{NodeId, NodeSet};

use super::changelog::sources;
use super::message::Header;
use super::{Content, Context, Error, FileCopy, Fop, Message, Reason, Rule, Timer};
use crate::protocol::Word;

/// A transaction fails after this many attempts, unless it is a write that is waiting for another transaction's lock.
const ATTEMPTS_MAX: u32 = 12;

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Goal {
    Read,
    Write(Word),
    /// With the brick that the operator has chosen as the source in a split brain.
    Heal(Option<NodeId>),
}

/// The contents that were read, or why the transaction failed.
pub(super) type Outcome = Result<Content, Error>;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Transaction {
    pub(crate) file: Word,
    pub(crate) goal: Goal,
    pub(crate) id: u32,
    attempts: u32,
    set: NodeSet,
    /// The current phase, the bricks that have yet to respond, and whether it has been repeated.
    pub(crate) fop: Fop,
    pub(crate) awaited: NodeSet,
    is_repeated: bool,
    /// The bricks that have not failed, with their latest copies. `grants` has their locks.
    view: Vec<(NodeId, FileCopy)>,
    grants: Vec<(NodeId, u32)>,
    sources: NodeSet,
    content: Content,
    /// With blocking locks, the bricks that are still to be asked in order, once a lock has been refused.
    unasked: NodeSet,
}

impl Transaction {
    pub(super) fn begin(file: Word, goal: Goal, cx: &mut Context) -> Transaction {
        let mut transaction = Transaction {
            file,
            goal,
            id: 0,
            attempts: 0,
            set: cx.options.set_of(file, cx.nodes),
            fop: Fop::Unlock,
            awaited: NodeSet::EMPTY,
            is_repeated: false,
            view: Vec::new(),
            grants: Vec::new(),
            sources: NodeSet::EMPTY,
            content: Content::default(),
            unasked: NodeSet::EMPTY,
        };
        transaction.attempt(cx);
        transaction
    }

    /// A new number keeps late responses and unlocks from applying to the next attempt.
    fn renumber(&mut self, cx: &mut Context) {
        self.id = cx.surroundings.random.next_u32().max(1);
        self.view.clear();
        self.grants.clear();
    }

    fn attempt(&mut self, cx: &mut Context) {
        self.renumber(cx);
        self.attempts = self.attempts.saturating_add(1);
        self.unasked = NodeSet::EMPTY;
        if self.goal == Goal::Read {
            self.start_phase(Fop::Lookup, self.set, Reason::LooksUp(self.file, self.set), cx);
        } else {
            self.start_phase(Fop::Lock, self.set, Reason::Locks(self.file, self.set), cx);
        }
    }

    #[track_caller]
    fn start_phase(&mut self, fop: Fop, bricks: NodeSet, why: Reason, cx: &mut Context) {
        (self.fop, self.awaited, self.is_repeated) = (fop, bricks, false);
        self.send(why, cx);
    }

    #[track_caller]
    fn send(&self, why: Reason, cx: &mut Context) {
        // A transaction that waits for a lock renews those that it has, which would otherwise be taken over.
        let renews = self.fop == Fop::BlockingLock && self.is_repeated;
        for brick in self.awaited.union(if renews { self.bricks() } else { NodeSet::EMPTY }).iter() {
            let grant = self.grants.iter().find(|(other, _)| *other == brick).map_or(0, |(_, grant)| *grant);
            cx.effects.send(
                brick,
                Message::Fop(Header { file: self.file, transaction: self.id, grant }, self.fop),
                why,
            );
        }
        if self.fop == Fop::Unlock {
            cx.effects.cancel_timer(Timer::Retry, why);
        } else {
            cx.effects.set_timer(Timer::Retry, cx.options.timeout_us, why);
        }
    }

    #[track_caller]
    fn unlock(&mut self, why: Reason, cx: &mut Context) {
        self.start_phase(
            Fop::Unlock,
            if self.goal == Goal::Read { NodeSet::EMPTY } else { self.set },
            why,
            cx,
        );
    }

    /// The reason that ends a transaction. It is also that of the response to the client.
    pub(super) fn reason(&self, outcome: Outcome) -> Reason {
        match (outcome, self.goal) {
            (Ok(content), Goal::Read) => Reason::Returns(self.file, content),
            (Ok(_), Goal::Write(_)) => Reason::Written { file: self.file, write: self.id, on: self.bricks() },
            (Ok(_), Goal::Heal(_)) => Reason::Healed(self.file),
            (Err(error), Goal::Heal(_)) if error != Error::SplitBrain => Reason::CannotHeal(self.file),
            (Err(error), _) => Reason::Fails(self.file, error),
        }
    }

    #[track_caller]
    fn end(&mut self, outcome: Outcome, cx: &mut Context) -> Option<Outcome> {
        self.unlock(self.reason(outcome), cx);
        Some(outcome)
    }

    fn retry_or_fail(&mut self, error: Error, cx: &mut Context) -> Option<Outcome> {
        if self.attempts >= ATTEMPTS_MAX { self.end(Err(error), cx) } else { self.back_off(cx) }
    }

    /// Releases its locks instead of waiting with them, so transactions cannot deadlock.
    fn back_off(&mut self, cx: &mut Context) -> Option<Outcome> {
        self.unlock(Reason::BacksOff, cx);
        let delay_us = cx.surroundings.random_between(cx.options.timeout_us / 4, 2 * cx.options.timeout_us);
        cx.effects.set_timer(Timer::Backoff, delay_us, Reason::BacksOff);
        None
    }

    fn bricks(&self) -> NodeSet {
        self.view.iter().map(|(brick, _)| *brick).collect()
    }

    pub(super) fn on_timer(&mut self, timer: Timer, cx: &mut Context) -> Option<Outcome> {
        if timer == Timer::Backoff {
            self.attempt(cx);
        } else if self.is_repeated {
            self.view.retain(|(brick, _)| !self.awaited.contains(*brick));
            return self.advance(cx);
        } else {
            self.is_repeated = true;
            self.send(Reason::Retries, cx);
        }
        None
    }

    pub(super) fn on_reply(
        &mut self,
        from: NodeId,
        header: Header,
        kind: u8,
        copy: Option<FileCopy>,
        cx: &mut Context,
    ) -> Option<Outcome> {
        if header.transaction != self.id || kind != self.fop.kind() || !self.awaited.contains(from) {
            return None;
        }
        if self.fop == Fop::BlockingLock && copy.is_none() && header.grant != 0 {
            self.is_repeated = false;
            cx.effects.note(Reason::WaitsForLock(self.file, from));
            return None;
        }
        self.awaited.remove(from);
        self.view.retain(|(brick, _)| *brick != from);
        self.view.extend(copy.map(|copy| (from, copy)));
        match (self.fop, copy) {
            (Fop::Read, Some(copy)) => return self.end(Ok(copy.content), cx),
            // Contention never fails a write in AFR, which falls back to blocking locks (`afr_post_nonblocking_lock_cbk`
            // in afr-transaction.c). The refusal names the holder's grant, unless the brick is full.
            (Fop::Lock, None) if header.grant != 0 && matches!(self.goal, Goal::Write(_)) => {
                if !cx.options.blocking_locks {
                    return self.back_off(cx);
                }
                self.unasked = self.set;
            }
            (Fop::Lock | Fop::BlockingLock, None) => return self.retry_or_fail(Error::Refused, cx),
            (Fop::Lock | Fop::BlockingLock, Some(_)) => self.grants.push((from, header.grant)),
            _ => {}
        }
        cx.effects.note(Reason::Counts(from));
        if self.awaited.is_empty() { self.advance(cx) } else { None }
    }

    fn advance(&mut self, cx: &mut Context) -> Option<Outcome> {
        // AFR waits for all responses, releases its locks, and then takes blocking locks one brick after the other
        // (`afr_nb_internal_lock_cbk` and `afr_lock_blocking` in afr-lk-common.c). The common order prevents deadlock.
        if let Some(next) = self.unasked.first() {
            let why = Reason::LocksInOrder(self.file, next);
            if self.fop == Fop::Lock {
                self.unlock(why, cx);
                self.renumber(cx);
            }
            self.unasked.remove(next);
            self.start_phase(Fop::BlockingLock, NodeSet::of(next), why, cx);
            return None;
        }
        if self.fop == Fop::BlockingLock {
            self.fop = Fop::Lock;
        }
        let bricks = self.bricks();
        if self.fop == Fop::Read {
            return self.retry_or_fail(Error::NoSource, cx);
        }
        if !cx.options.is_quorum(bricks) {
            return self.end(Err(Error::NoQuorum), cx);
        }
        // A successful pre-op proves that the locks were all held at once, so the sources are chosen again after it.
        if matches!(self.fop, Fop::Lookup | Fop::Lock | Fop::PreOp) {
            self.sources = self.choose_sources(bricks, cx);
        }
        let Some(source) = self.sources.iter().find(|source| bricks.contains(*source)) else {
            let is_split = bricks == self.set && self.sources.is_empty();
            return self.end(Err(if is_split { Error::SplitBrain } else { Error::NoSource }), cx);
        };
        match (self.fop, self.goal) {
            (Fop::Lookup, _) => {
                self.start_phase(Fop::Read, NodeSet::of(source), Reason::Reads(self.file, source), cx)
            }
            (Fop::Lock, Goal::Heal(_)) if !self.can_heal(bricks) => {
                return self.end(Err(Error::NoSource), cx);
            }
            (Fop::Lock, _) => self.start_phase(Fop::PreOp, bricks, Reason::SendsPreOp, cx),
            (Fop::PreOp, Goal::Write(text)) => {
                self.content = Content { text, write: self.id };
                let why = Reason::Writes { file: self.file, write: self.id, to: bricks };
                self.start_phase(Fop::Write(self.content), bricks, why, cx);
            }
            // Every sink has failed the pre-op.
            (Fop::PreOp, _) if bricks == NodeSet::of(source) => return self.end(Err(Error::NoSource), cx),
            (Fop::PreOp, _) => {
                let (source, content) = self.largest_source()?;
                self.content = content;
                let sinks = bricks.without(NodeSet::of(source));
                self.start_phase(
                    Fop::Write(self.content),
                    sinks,
                    Reason::Heals { file: self.file, source, sinks },
                    cx,
                );
            }
            (Fop::Write(_), goal) => {
                let (mut blame, mut healed) = (NodeSet::EMPTY, NodeSet::EMPTY);
                if matches!(goal, Goal::Heal(_)) {
                    healed = bricks;
                } else if bricks != self.set && !cx.breaks(Rule::SkipBlame) {
                    blame = self.set.without(bricks);
                }
                self.start_phase(Fop::PostOp { blame, healed }, bricks, Reason::SendsPostOp { blame }, cx);
            }
            // If only some bricks recorded the post-op, a quorum of them still blames each brick that missed the write.
            _ => return self.end(Ok(self.content), cx),
        }
        None
    }

    fn choose_sources(&self, bricks: NodeSet, cx: &mut Context) -> NodeSet {
        let sources = sources(&self.view, cx.options);
        let with_data = bricks.iter().filter(|brick| !cx.options.is_arbiter(*brick)).collect();
        match self.goal {
            Goal::Read if sources != with_data && cx.breaks(Rule::ReadBlamedBrick) => self
                .view
                .iter()
                .map(|(brick, _)| *brick)
                .filter(|brick| with_data.contains(*brick))
                .take(1)
                .collect(),
            Goal::Write(_) if sources.is_empty() && cx.breaks(Rule::WriteWithoutSource) => with_data,
            Goal::Heal(Some(chosen))
                if sources.is_empty() && bricks == self.set && with_data.contains(chosen) =>
            {
                NodeSet::of(chosen)
            }
            _ => sources,
        }
    }

    /// An interrupted write can leave sources that differ. AFR heals from the largest (`afr_mark_largest_file_as_source`
    /// in afr-self-heal-data.c). Here the first brick wins a tie.
    fn largest_source(&self) -> Option<(NodeId, Content)> {
        let sources = self.view.iter().filter(|(brick, _)| self.sources.contains(*brick));
        let contents = sources.map(|(brick, copy)| (*brick, copy.content));
        contents.min_by_key(|(brick, content)| (Reverse(content.text.bytes().len()), *brick))
    }

    /// AFR heals data only with every brick of the set locked (`__afr_selfheal_data` in afr-self-heal-data.c).
    fn can_heal(&self, bricks: NodeSet) -> bool {
        bricks == self.set && self.view.iter().any(|(_, copy)| copy.needs_heal())
    }
}
