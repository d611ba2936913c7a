//! When an AFR transaction may enter its next phase, and when it must, given the responses that it has received.

use lamplight_check::{evidence, evidence_word, require};
use lamplight_protocol::{Input, NodeId, NodeSet};

use super::volume::{is_clean, is_quorum, set_of, sources, stores_data};
use crate::check::roles::{TimerChange, Turn, Verdict};
use crate::protocol::Word;
use crate::protocol::gluster::message::Header;
use crate::protocol::gluster::transaction::Goal;
use crate::protocol::gluster::{Content, Error, FileCopy, Fop, Gluster, Message, Timer};

const ATTEMPTS_MAX: u32 = 12;

/// What a transaction must do in a step.
enum Duty {
    Wait,
    Repeat,
    Enter(Fop, NodeSet),
    BackOff,
    End(Result<Word, Error>),
}

/// The messages that a step must send, and the rule that says so.
pub(super) struct Due {
    pub(super) messages: Vec<(NodeId, Message)>,
    pub(super) rule: &'static str,
    /// Whether a request is sent, which starts the retry timer.
    pub(super) awaits: bool,
}

pub(super) struct Progress {
    pub(super) file: Word,
    goal: Goal,
    set: NodeSet,
    attempts: u32,
    id: u32,
    /// `Unlock` while it backs off.
    phase: Fop,
    silent: NodeSet,
    timeouts: u32,
    /// The latest copy of each brick that has succeeded in every phase.
    view: Vec<(NodeId, FileCopy)>,
    grants: Vec<(NodeId, u32)>,
    sources: NodeSet,
    /// The bricks whose blocking locks are still to be requested.
    unasked: NodeSet,
}

impl Progress {
    pub(super) fn begin(
        file: Word,
        goal: Goal,
        due: &mut Due,
        turn: &Turn<'_, Gluster>,
    ) -> Verdict<Progress> {
        let (set, none) = (set_of(file, turn.nodes, turn.options), NodeSet::EMPTY);
        let mut progress = Progress {
            file,
            goal,
            set,
            attempts: 0,
            id: 0,
            phase: Fop::Unlock,
            silent: none,
            timeouts: 0,
            view: Vec::new(),
            grants: Vec::new(),
            sources: none,
            unasked: none,
        };
        let first = progress.attempt(turn)?;
        progress.perform(first, due, turn)?;
        Ok(progress)
    }

    fn attempt(&mut self, turn: &Turn<'_, Gluster>) -> Verdict<Duty> {
        self.renumber(turn)?;
        (self.attempts, self.unasked) = (self.attempts.saturating_add(1), NodeSet::EMPTY);
        Ok(Duty::Enter(if self.goal == Goal::Read { Fop::Lookup } else { Fop::Lock }, self.set))
    }

    fn renumber(&mut self, turn: &Turn<'_, Gluster>) -> Verdict {
        let new = turn.sent.iter().find_map(|(_, message)| match message {
            Message::Fop(header, Fop::Lookup | Fop::Lock | Fop::BlockingLock) => Some(header.transaction),
            _ => None,
        });
        let Some(id) = new.filter(|id| *id != self.id) else {
            return Err(evidence!(
                "does not begin an attempt on {} under a new transaction number",
                "没有用新的事务编号开始对 {} 的尝试",
                self.file
            ));
        };
        (self.id, self.view, self.grants) = (id, Vec::new(), Vec::new());
        Ok(())
    }

    fn bricks(&self) -> NodeSet {
        self.view.iter().map(|(brick, _)| *brick).collect()
    }

    fn address(&self, fop: Fop, bricks: NodeSet, due: &mut Due) {
        due.awaits = fop != Fop::Unlock;
        due.messages.extend(bricks.iter().map(|brick| {
            let grant = self.grants.iter().find(|(other, _)| *other == brick).map_or(0, |(_, grant)| *grant);
            (brick, Message::Fop(Header { file: self.file, transaction: self.id, grant }, fop))
        }));
    }

    /// Returns the outcome if the transaction ends.
    pub(super) fn step(
        &mut self,
        input: &Input<Gluster>,
        due: &mut Due,
        turn: &Turn<'_, Gluster>,
    ) -> Verdict<Option<Result<Word, Error>>> {
        let duty = match *input {
            Input::Timer(Timer::Backoff) => {
                require!(
                    self.phase == Fop::Unlock,
                    "has left its backoff timer running during an attempt",
                    "在尝试期间仍让退避定时器运行"
                );
                self.attempt(turn)?
            }
            Input::Timer(Timer::Retry) if self.timeouts == 0 => Duty::Repeat,
            Input::Timer(Timer::Retry) => {
                self.view.retain(|(brick, _)| !self.silent.contains(*brick));
                self.conclude(due, turn)?
            }
            Input::Message { from, message: Message::Reply(header, kind, copy) }
                if (header.transaction, kind) == (self.id, self.phase.kind())
                    && self.silent.contains(from) =>
            {
                self.on_reply(from, header.grant, copy, due, turn)?
            }
            _ => Duty::Wait,
        };
        self.perform(duty, due, turn)
    }

    fn perform(
        &mut self,
        duty: Duty,
        due: &mut Due,
        turn: &Turn<'_, Gluster>,
    ) -> Verdict<Option<Result<Word, Error>>> {
        let locked = if self.goal == Goal::Read { NodeSet::EMPTY } else { self.set };
        match duty {
            Duty::Wait => {}
            Duty::Repeat => {
                let renewed = if self.phase == Fop::BlockingLock { self.bricks() } else { NodeSet::EMPTY };
                self.timeouts += 1;
                self.address(self.phase, self.silent.union(renewed), due);
                due.rule = evidence_word!(
                    "a request is repeated once to the bricks that have not responded",
                    "请求应向尚未响应的 brick 重发一次"
                );
            }
            Duty::Enter(fop, bricks) => {
                (self.phase, self.silent, self.timeouts) = (fop, bricks, 0);
                self.address(fop, bricks, due);
                due.rule = match (fop, self.goal) {
                    (Fop::Read, _) => evidence_word!(
                        "a read goes to the first source among a quorum",
                        "读取应发往法定人数中的第一个源"
                    ),
                    (Fop::PreOp, _) => evidence_word!(
                        "the pre-op goes to the locked bricks, given a quorum with a source",
                        "达到法定人数且其中有源时，pre-op 应发往已加锁的 brick"
                    ),
                    (Fop::Write(_), Goal::Heal(_)) => evidence_word!(
                        "a heal copies the largest source to the other bricks",
                        "修复应把最大的源复制到其他 brick"
                    ),
                    (Fop::Write(_), _) => evidence_word!(
                        "the write goes to the bricks that succeeded in the pre-op",
                        "写入应发往 pre-op 成功的 brick"
                    ),
                    (Fop::PostOp { .. }, _) => evidence_word!(
                        "the post-op records exactly which bricks have the write",
                        "post-op 应准确记录哪些 brick 有这次写入"
                    ),
                    (Fop::BlockingLock, _) => evidence_word!(
                        "blocking locks are taken one brick at a time, in order",
                        "阻塞锁应按顺序逐个 brick 获取"
                    ),
                    _ => evidence_word!(
                        "an attempt begins at every brick of the file's set",
                        "尝试应从该文件副本集的每个 brick 开始"
                    ),
                };
            }
            Duty::BackOff => {
                self.phase = Fop::Unlock;
                self.address(Fop::Unlock, locked, due);
                due.rule = evidence_word!(
                    "an attempt that cannot continue releases its locks",
                    "无法继续的尝试应释放它的锁"
                );
                let delays_us = turn.options.timeout_us / 4..=2 * turn.options.timeout_us;
                require!(
                    matches!(turn.timer(Timer::Backoff), TimerChange::Set(us) if delays_us.contains(&us)),
                    "does not back off for {} to {} µs, although its attempt on {} cannot continue",
                    "没有退避 {} 到 {} µs，然而它对 {} 的尝试已无法继续",
                    delays_us.start(),
                    delays_us.end(),
                    self.file
                );
                require!(
                    turn.timer(Timer::Retry) == TimerChange::Canceled,
                    "backs off with its retry timer running",
                    "在退避时仍让重试定时器运行"
                );
            }
            Duty::End(outcome) => {
                self.address(Fop::Unlock, locked, due);
                due.rule = match outcome {
                    Ok(_) => evidence_word!("the transaction has finished", "该事务已完成"),
                    Err(Error::NoQuorum) => {
                        evidence_word!("the transaction has no quorum", "该事务没有达到法定人数")
                    }
                    Err(Error::Refused) => {
                        evidence_word!("the transaction has used up its attempts", "该事务的尝试次数已用完")
                    }
                    Err(_) => evidence_word!(
                        "the transaction has no source, or nothing that it can heal",
                        "该事务没有源，或没有可修复的内容"
                    ),
                };
                require!(
                    turn.timer(Timer::Retry) != TimerChange::Unchanged,
                    "does not end its transaction on {}, although {}",
                    "没有结束对 {} 的事务，然而{}",
                    self.file,
                    due.rule
                );
                return Ok(Some(outcome));
            }
        }
        Ok(None)
    }

    fn retry(&self, error: Error) -> Duty {
        if self.attempts < ATTEMPTS_MAX { Duty::BackOff } else { Duty::End(Err(error)) }
    }

    fn on_reply(
        &mut self,
        from: NodeId,
        grant: u32,
        copy: Option<FileCopy>,
        due: &mut Due,
        turn: &Turn<'_, Gluster>,
    ) -> Verdict<Duty> {
        let is_contended = grant != 0 && matches!(self.goal, Goal::Write(_));
        match (self.phase, copy) {
            (Fop::Read, Some(copy)) => return Ok(Duty::End(Ok(copy.content.text))),
            (Fop::BlockingLock, None) if is_contended => {
                self.timeouts = 0;
                return Ok(Duty::Wait);
            }
            (Fop::Lock, None) if is_contended && turn.options.blocking_locks => self.unasked = self.set,
            (Fop::Lock, None) if is_contended => return Ok(Duty::BackOff),
            (Fop::Lock | Fop::BlockingLock, None) => return Ok(self.retry(Error::Refused)),
            (Fop::Lock | Fop::BlockingLock, Some(_)) => self.grants.push((from, grant)),
            _ => {}
        }
        self.silent.remove(from);
        self.view.retain(|(brick, _)| *brick != from);
        self.view.extend(copy.map(|copy| (from, copy)));
        if self.silent.is_empty() { self.conclude(due, turn) } else { Ok(Duty::Wait) }
    }

    /// What follows a phase in which every brick has responded or timed out.
    fn conclude(&mut self, due: &mut Due, turn: &Turn<'_, Gluster>) -> Verdict<Duty> {
        if let Some(next) = self.unasked.first() {
            if self.phase == Fop::Lock {
                self.address(Fop::Unlock, self.set, due);
                self.renumber(turn)?;
            }
            self.unasked.remove(next);
            return Ok(Duty::Enter(Fop::BlockingLock, NodeSet::of(next)));
        }
        let (bricks, is_heal) = (self.bricks(), matches!(self.goal, Goal::Heal(_)));
        let is_whole = bricks == self.set;
        if !matches!(self.phase, Fop::Write(_) | Fop::PostOp { .. }) {
            self.sources = match (sources(&self.view, turn.options), self.goal) {
                (found, Goal::Heal(Some(chosen))) if found.is_empty() && is_whole => bricks
                    .iter()
                    .filter(|brick| *brick == chosen && stores_data(chosen, turn.options))
                    .collect(),
                (found, _) => found,
            };
        }
        let present = || self.view.iter().filter(|(brick, _)| self.sources.contains(*brick));
        let first = present().map(|(brick, _)| *brick).min();
        let largest =
            present().max_by_key(|(brick, copy)| (copy.content.text.bytes().len(), u16::MAX - brick.0));
        let needs_heal = self.view.iter().any(|(_, copy)| !is_clean(copy));
        Ok(match (self.phase, self.goal, first.zip(largest)) {
            (Fop::Read, ..) => self.retry(Error::NoSource),
            _ if !is_quorum(bricks, turn.options) => Duty::End(Err(Error::NoQuorum)),
            (.., None) => Duty::End(Err(if is_whole { Error::SplitBrain } else { Error::NoSource })),
            (Fop::Lookup, _, Some((first, _))) => Duty::Enter(Fop::Read, NodeSet::of(first)),
            (Fop::Lock, ..) if is_heal && !(is_whole && needs_heal) => Duty::End(Err(Error::NoSource)),
            (Fop::Lock | Fop::BlockingLock, ..) => Duty::Enter(Fop::PreOp, bricks),
            (Fop::PreOp, Goal::Write(text), _) => {
                Duty::Enter(Fop::Write(Content { text, write: self.id }), bricks)
            }
            (Fop::PreOp, ..) if bricks.len() == 1 => Duty::End(Err(Error::NoSource)),
            (Fop::PreOp, _, Some((_, (source, copy)))) => {
                Duty::Enter(Fop::Write(copy.content), bricks.without(NodeSet::of(*source)))
            }
            (Fop::Write(_), ..) if is_heal => {
                Duty::Enter(Fop::PostOp { blame: NodeSet::EMPTY, healed: bricks }, bricks)
            }
            (Fop::Write(_), ..) => {
                Duty::Enter(Fop::PostOp { blame: self.set.without(bricks), healed: NodeSet::EMPTY }, bricks)
            }
            _ => Duty::End(Ok(Word::default())),
        })
    }
}
