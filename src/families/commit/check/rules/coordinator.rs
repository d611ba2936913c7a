//! The messages and records that each input calls for at the coordinator, under each presumption and optimization.
//!
//! A step must produce exactly these, so an abort without a cause (AC4) or a needless forced write is a finding too.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_check::evidence::{Describe, Verb, in_any_order, in_order};
use lamplight_check::node_step::{Obligations, Verdict};
use lamplight_check::{agree, evidence, require};
use lamplight_protocol::{Input, NodeId, NodeSet};
use serde::Serialize;

use super::coordinator_log::{self, Request, Sessions};
use super::{Config, Step, appended, set_of, subject};
use crate::check::commands::specified_operations;
use crate::check::records::request_text;
use crate::protocol::node::Node;
use crate::protocol::{
    Answer, Command, GaveUp, Message, NoVote, Operation, Outcome, Phase, Presumption, ProcessState, Record,
    Timer, TransactionId, Variant, Vote,
};

/// The coordinator accepts this many open transactions.
const OPEN_MAX: usize = 512;

/// A record of the commit protocol, without its payload.
#[derive(Clone, Copy, PartialEq, Serialize)]
enum Entry {
    Initiation { sites: NodeSet },
    Decision { outcome: Outcome, sites: NodeSet, is_forced: bool },
    End,
}

#[derive(Default)]
struct Transaction {
    /// `None` once it is forgotten.
    phase: Option<Phase>,
    request: Option<Request>,
    /// Whether the client has asked this incarnation.
    is_awaited: bool,
    operations: Vec<Operation>,
    sites: NodeSet,
    /// The sites that do not drop out with a read-only vote.
    voters: NodeSet,
    /// The incarnation in which each site executed its operations.
    worked: BTreeMap<NodeId, u32>,
    /// The sites that voted no or read-only, which need no decision.
    finished: NodeSet,
    /// The sites that have not responded in this phase.
    silent: NodeSet,
    is_heard: bool,
    waits: BTreeMap<NodeId, Vec<TransactionId>>,
}

/// What one step owes.
struct Due<'a> {
    config: Config<'a>,
    incarnation: u32,
    t: TransactionId,
    sends: Vec<(NodeId, Message)>,
    work: NodeSet,
    entries: Vec<(TransactionId, Entry)>,
    /// The requests that must get a reply once the log is durable.
    replies: Vec<Request>,
    committed: Vec<Request>,
}

impl Due<'_> {
    fn send(&mut self, to: NodeSet, message: &Message) {
        self.sends.extend(to.iter().map(|site| (site, message.clone())));
    }

    fn send_decision(&mut self, to: NodeSet, outcome: Outcome, acknowledge: bool) {
        self.send(to, &Message::Decision { transaction: self.t, outcome, acknowledge });
    }
}

impl Transaction {
    fn enter(&mut self, due: &mut Due<'_>, phase: Phase) {
        (self.phase, self.silent) = (Some(phase), self.sites.without(self.finished));
        self.waits.clear();
        self.ask(due);
    }

    /// Sends the current phase's request to the sites that have not responded.
    fn ask(&self, due: &mut Due<'_>) {
        let transaction = due.t;
        let worked = self.worked.iter().filter(|(site, _)| self.silent.contains(**site));
        match self.phase {
            Some(Phase::Working) => due.work = self.silent,
            Some(Phase::Voting) => due.sends.extend(worked.map(|(site, &incarnation)| {
                (
                    *site,
                    Message::Prepare { transaction, incarnation, participants: self.voters.iter().collect() },
                )
            })),
            Some(Phase::OnePhase) => {
                due.sends.extend(worked.map(|(site, &incarnation)| {
                    (*site, Message::CommitOnePhase { transaction, incarnation })
                }))
            }
            Some(Phase::PreCommitting) => due.send(self.silent, &Message::PreCommit { transaction }),
            Some(Phase::Completing(outcome)) => {
                due.send_decision(self.silent, outcome, due.config.acknowledges(outcome))
            }
            Some(Phase::Asking) => due.send(self.sites, &Message::Inquire { transaction }),
            Some(Phase::Initiating | Phase::Deciding(_)) | None => {}
        }
    }

    fn reply(&self, due: &mut Due<'_>, outcome: Outcome) {
        due.replies.extend(self.request.filter(|_| self.is_awaited));
        due.committed.extend(self.request.filter(|_| outcome == Outcome::Commit));
    }

    /// An abort before the vote needs no record and no acknowledgment.
    fn cancel(&mut self, due: &mut Due<'_>) {
        due.send_decision(self.sites, Outcome::Abort, false);
        self.reply(due, Outcome::Abort);
        self.phase = None;
    }

    fn decide(&mut self, due: &mut Due<'_>, outcome: Outcome) {
        if outcome == Outcome::Abort && due.config.presumption != Presumption::Nothing {
            return self.announce(due, outcome);
        }
        due.entries.push((
            due.t,
            Entry::Decision { outcome, sites: self.sites.without(self.finished), is_forced: true },
        ));
        self.phase = Some(Phase::Deciding(outcome));
    }

    fn announce(&mut self, due: &mut Due<'_>, outcome: Outcome) {
        self.enter(due, Phase::Completing(outcome));
        self.reply(due, outcome);
        match due.config.acknowledges(outcome) {
            true => self.forget_if_acknowledged(due),
            false => self.phase = None,
        }
    }

    fn forget_if_acknowledged(&mut self, due: &mut Due<'_>) {
        if self.silent.is_empty() {
            due.entries.push((due.t, Entry::End));
            self.phase = None;
        }
    }

    fn count_vote(&mut self, due: &mut Due<'_>, site: NodeId, vote: Vote) {
        if !self.silent.contains(site) {
            return;
        }
        self.silent.remove(site);
        if vote != Vote::Yes {
            self.finished.insert(site);
        }
        match vote {
            Vote::No(_) => self.decide(due, Outcome::Abort),
            _ if !self.silent.is_empty() => {}
            _ if self.finished == self.sites => {
                let lazy =
                    Entry::Decision { outcome: Outcome::Commit, sites: NodeSet::EMPTY, is_forced: false };
                due.entries.extend(due.config.logs_initiation().then_some((due.t, lazy)));
                self.conclude(due, Outcome::Commit);
            }
            _ if due.config.is_three_phase => self.enter(due, Phase::PreCommitting),
            _ => self.decide(due, Outcome::Commit),
        }
    }

    /// Ends a transaction that needs no second phase.
    fn conclude(&mut self, due: &mut Due<'_>, outcome: Outcome) {
        self.reply(due, outcome);
        self.phase = None;
    }

    fn on_worked(&mut self, due: &mut Due<'_>, site: NodeId, incarnation: u32) {
        self.waits.remove(&site);
        self.silent.remove(site);
        if *self.worked.entry(site).or_insert(incarnation) != incarnation {
            self.cancel(due);
        } else if self.silent.is_empty() {
            self.start_commit(due);
        }
    }

    fn start_commit(&mut self, due: &mut Due<'_>) {
        if due.config.one_phase && self.sites.len() == 1 {
            self.enter(due, Phase::OnePhase);
        } else if due.config.logs_initiation() {
            due.entries.push((due.t, Entry::Initiation { sites: self.voters }));
            self.enter(due, Phase::Initiating);
        } else {
            self.enter(due, Phase::Voting);
        }
    }

    fn on_message(&mut self, due: &mut Due<'_>, from: NodeId, message: &Message) {
        let Some(phase) = self.phase else { return };
        let worked = self.worked.get(&from).copied();
        self.is_heard |=
            matches!(message, Message::Worked { .. } | Message::Waiting { .. } | Message::GaveUp { .. });
        match (phase, message) {
            (Phase::Working, Message::Worked { incarnation, .. }) => self.on_worked(due, from, *incarnation),
            (Phase::Working, Message::Waiting { holders, .. }) if worked.is_none() => {
                drop(self.waits.insert(from, holders.clone()))
            }
            (Phase::Working, Message::GaveUp { .. }) => self.cancel(due),
            (Phase::Working, Message::CommittedEarlier { .. }) if self.sites == NodeSet::of(from) => {
                self.conclude(due, Outcome::Commit)
            }
            (Phase::Voting, Message::GaveUp { incarnation, .. }) if worked <= Some(*incarnation) => {
                self.count_vote(due, from, Vote::No(NoVote::AlreadyAborted));
            }
            (Phase::Voting, Message::Vote { incarnation, vote, .. }) if worked == Some(*incarnation) => {
                self.count_vote(due, from, *vote)
            }
            (Phase::OnePhase, Message::Vote { incarnation, vote, .. }) if worked == Some(*incarnation) => {
                match vote {
                    Vote::No(_) => self.conclude(due, Outcome::Abort),
                    Vote::ReadOnly => self.conclude(due, Outcome::Commit),
                    Vote::Yes => {}
                }
            }
            (Phase::OnePhase, Message::Decision { outcome, .. }) => self.conclude(due, *outcome),
            (Phase::Asking, Message::Decision { outcome, .. }) => self.decide(due, *outcome),
            (Phase::PreCommitting, Message::PreCommitted { .. })
            | (Phase::Asking, Message::State { state: ProcessState::Recovered, .. }) => {
                self.silent.remove(from);
                if self.silent.is_empty() {
                    self.decide(due, if phase == Phase::Asking { Outcome::Abort } else { Outcome::Commit });
                }
            }
            (Phase::Completing(_), Message::Acknowledge { .. }) => {
                self.silent.remove(from);
                self.forget_if_acknowledged(due);
            }
            (Phase::Completing(outcome), Message::Inquire { .. }) => {
                due.send_decision(NodeSet::of(from), outcome, true)
            }
            (Phase::Asking, Message::Inquire { transaction }) => {
                due.send(
                    NodeSet::of(from),
                    &Message::State { transaction: *transaction, state: ProcessState::Recovered },
                );
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, due: &mut Due<'_>, timer: Timer) {
        match (self.phase, timer) {
            (Some(Phase::Working), Timer::Work(_)) => self.cancel(due),
            (Some(Phase::Voting), Timer::Answers(_)) => self.decide(due, Outcome::Abort),
            (Some(Phase::PreCommitting), Timer::Answers(_)) => self.decide(due, Outcome::Commit),
            (
                Some(Phase::Working | Phase::OnePhase | Phase::Voting | Phase::Completing(_)),
                Timer::Retransmit(_),
            )
            | (Some(Phase::Asking), Timer::Decision(_)) => self.ask(due),
            _ => {}
        }
    }

    fn timers(&self) -> &'static [fn(TransactionId) -> Timer] {
        match self.phase {
            Some(Phase::Working) => &[Timer::Work, Timer::Retransmit],
            Some(Phase::Voting) => &[Timer::Answers, Timer::Retransmit],
            Some(Phase::OnePhase | Phase::Completing(_)) => &[Timer::Retransmit],
            Some(Phase::PreCommitting) => &[Timer::Answers],
            Some(Phase::Asking) => &[Timer::Decision],
            Some(Phase::Initiating | Phase::Deciding(_)) | None => &[],
        }
    }
}

pub(super) struct Coordinator {
    incarnation: u32,
    begun: u32,
    open: BTreeMap<TransactionId, Transaction>,
    sessions: Sessions,
    /// The transaction that waits for each forced write.
    forced: BTreeMap<u64, TransactionId>,
    replies: Obligations<Request>,
}

impl Coordinator {
    pub(super) fn new(records: &[Record], config: Config<'_>, incarnation: u32) -> Coordinator {
        let (logged, sessions) = coordinator_log::read(records, config);
        let open = logged.into_iter().map(|(t, coordinator_log::Logged { outcome, sites, request })| {
            let phase = Some(outcome.map_or(Phase::Asking, Phase::Completing));
            (t, Transaction { phase, request, sites, voters: sites, silent: sites, ..Transaction::default() })
        });
        Coordinator {
            incarnation,
            begun: 0,
            open: open.collect(),
            sessions,
            forced: BTreeMap::new(),
            replies: Obligations::default(),
        }
    }

    pub(super) fn step<V: Variant>(
        &mut self,
        step: &Step<'_, V>,
        config: Config<'_>,
        resumes: bool,
    ) -> Verdict {
        self.replies.follow(step);
        let (incarnation, t) = (self.incarnation, subject(step).unwrap_or_default());
        let (sends, entries, replies, committed) = Default::default();
        let due =
            &mut Due { config, incarnation, t, sends, work: NodeSet::EMPTY, entries, replies, committed };
        match step.input {
            _ if resumes => {
                for (t, transaction) in &self.open {
                    due.t = *t;
                    transaction.ask(due);
                    transaction.timers().iter().try_for_each(|timer| step.must_run(timer(*t)))?;
                }
            }
            Some(Input::Request { client, request, command }) => {
                self.on_request(step, due, (*client, *request), command)?
            }
            Some(Input::Message { from, message }) => match self.open.get_mut(&t) {
                Some(transaction) => transaction.on_message(due, *from, message),
                None if matches!(message, Message::Inquire { .. }) && !config.is_three_phase => {
                    let presumed = if config.presumption == Presumption::Commit {
                        Outcome::Commit
                    } else {
                        Outcome::Abort
                    };
                    due.send_decision(NodeSet::of(*from), presumed, false);
                }
                None => {}
            },
            Some(Input::Timer(timer)) => {
                self.open.get_mut(&t).into_iter().for_each(|it| it.on_timer(due, *timer))
            }
            Some(Input::Synced(sync)) => {
                due.t = self.forced.remove(&sync.0).unwrap_or_default();
                if let Some(transaction) = self.open.get_mut(&due.t) {
                    match transaction.phase {
                        Some(Phase::Deciding(outcome)) => transaction.announce(due, outcome),
                        _ => transaction.enter(due, Phase::Voting),
                    }
                }
            }
            Some(Input::Operation(_)) | None => {}
        }
        self.check_early_abort(step, due)?;
        if matches!(step.message(), Some((_, Message::Waiting { .. }))) {
            self.break_deadlocks(step, due)?;
        }
        if let Some(transaction) = self.open.get(&due.t) {
            self.check_work(step, due, transaction)?;
        }
        self.open.retain(|_, transaction| transaction.phase.is_some());
        self.compare(step, due)?;
        if let Some(transaction) = self.open.get(&due.t) {
            transaction.timers().iter().try_for_each(|timer| step.must_run(timer(due.t)))?;
        }
        self.check_replies(step, due)?;
        step.new_logs().last().map_or(Ok(()), |records| self.check_checkpoint(records, config))
    }

    fn on_request<V: Variant>(
        &mut self,
        step: &Step<'_, V>,
        due: &mut Due<'_>,
        request: Request,
        command: &Command,
    ) -> Verdict {
        if self.sessions.has_ended(request) {
            due.replies.push(request);
        } else if let Some(transaction) = self.open.values_mut().find(|open| open.request == Some(request)) {
            transaction.is_awaited = true;
        } else if let Some(operations) =
            specified_operations(command, step.nodes).filter(|_| self.open.len() < OPEN_MAX)
        {
            self.begun += 1;
            due.t = TransactionId { incarnation: self.incarnation, number: self.begun };
            let sites = operations.iter().map(|operation| operation.at().site).collect();
            let voting =
                operations.iter().filter(|operation| !operation.is_read() || !due.config.read_only_vote);
            let voters = voting.map(|operation| operation.at().site).collect();
            let new = Transaction {
                request: Some(request),
                is_awaited: true,
                operations,
                sites,
                voters,
                ..Transaction::default()
            };
            self.open.entry(due.t).or_insert(new).enter(due, Phase::Working);
        } else {
            require!(
                step.reply(request.0, request.1).is_some(),
                "did not reject a request from {} that it cannot run",
                "没有拒绝来自 {} 的无法执行的请求",
                request.0
            );
        }
        Ok(())
    }

    /// A request may be reported as aborted only if no earlier incarnation can have left it to its only participant.
    fn check_early_abort<V: Variant>(&self, step: &Step<'_, V>, due: &Due<'_>) -> Verdict {
        let Some(transaction) = self.open.get(&due.t).filter(|it| it.phase.is_none()) else { return Ok(()) };
        let is_unsure = due.config.one_phase
            && transaction.sites.len() == 1
            && due.incarnation > 1
            && !transaction.is_heard;
        let is_stale = matches!(step.message(), Some((_, Message::GaveUp { why: GaveUp::OldRequest, .. })));
        let is_cancelled = step.fired(Timer::Work(due.t)) && is_unsure
            || is_stale && transaction.worked.len() < usize::from(transaction.sites.len());
        require!(
            !is_cancelled || !appended(step).any(|(record, _)| matches!(record, Record::Refused(_))),
            "recorded {} as aborted although its only participant may have committed the request",
            "把 {} 记录为已中止，而唯一的参与者可能已提交该请求",
            due.t
        );
        Ok(())
    }

    fn check_work<V: Variant>(
        &self,
        step: &Step<'_, V>,
        due: &Due<'_>,
        transaction: &Transaction,
    ) -> Verdict {
        for (site, message) in step.sends() {
            let Message::Work { transaction: t, client, request, settled, unacknowledged, operations } =
                message
            else {
                continue;
            };
            let share = transaction.operations.iter().filter(|operation| operation.at().site == site);
            require!(
                (*t, Some((*client, *request))) == (due.t, transaction.request)
                    && site != crate::protocol::COORDINATOR
                    && share.eq(operations.iter()),
                "sent {site} other work than its share of {}",
                "发给 {site} 的操作不是它在 {} 中的那部分",
                due.t
            );
            for (other, open) in
                self.open.iter().filter(|(other, open)| *other < settled && open.sites.contains(site))
            {
                let has_voted = match open.phase {
                    Some(Phase::Asking) => !open.silent.contains(site),
                    phase => matches!(phase, Some(Phase::Completing(_))),
                };
                require!(
                    !due.config.is_three_phase || has_voted && unacknowledged.contains(other),
                    "let {site} forget {other}, which a node may still ask about",
                    "允许 {site} 遗忘 {other}，而仍可能有节点询问它"
                );
            }
        }
        Ok(())
    }

    /// Whether a transaction waits for itself through transactions that are at most as young as `youngest`.
    fn is_in_cycle(&self, t: TransactionId, youngest: Option<TransactionId>) -> bool {
        let (mut seen, mut next) = (BTreeSet::new(), vec![t]);
        while let Some(waiter) = next.pop() {
            let waiter = self.open.get(&waiter).filter(|waiter| waiter.phase == Some(Phase::Working));
            let holders = waiter.into_iter().flat_map(|waiter| waiter.waits.values().flatten());
            next.extend(
                holders
                    .filter(|holder| youngest.is_none_or(|limit| **holder <= limit) && seen.insert(**holder)),
            );
        }
        seen.contains(&t)
    }

    fn break_deadlocks<V: Variant>(&mut self, step: &Step<'_, V>, due: &mut Due<'_>) -> Verdict {
        let waiter = due.t;
        for (_, message) in step.sends() {
            due.t = message.transaction();
            if self.open.get(&due.t).is_some_and(|victim| victim.phase.is_some()) {
                require!(
                    self.is_in_cycle(due.t, Some(due.t)),
                    "aborted {}, which is not the youngest in a deadlock",
                    "中止了 {}，而它不是某个死锁中最晚开始的事务",
                    due.t
                );
                self.open.get_mut(&due.t).into_iter().for_each(|victim| victim.cancel(due));
            }
        }
        due.t = waiter;
        let is_new = step
            .message()
            .is_some_and(|(from, _)| self.open.get(&waiter).is_some_and(|it| it.waits.contains_key(&from)));
        require!(
            !is_new || !self.is_in_cycle(waiter, None),
            "did not break the reported deadlock of {waiter}",
            "没有解除已报告的 {waiter} 的死锁"
        );
        Ok(())
    }

    fn compare<V: Variant>(&mut self, step: &Step<'_, V>, due: &Due<'_>) -> Verdict {
        let is_work = |message: &Message| matches!(message, Message::Work { .. });
        let sent = || step.sends().filter(|(_, message)| !is_work(message));
        if sent().count() != due.sends.len()
            || !due.sends.iter().all(|(to, message)| sent().any(|it| it == (*to, message)))
        {
            in_any_order(
                &Vec::from_iter(sent()),
                &Vec::from_iter(due.sends.iter().map(|(to, message)| (*to, message))),
                |it| Node::<V>::sending(*it),
            )?;
        }

        agree!(step.receivers(is_work), due.work, "the receivers of its operations", "操作的接收方")?;
        let mut entries = Vec::new();
        for (record, sync) in appended(step) {
            let decision = |outcome, sites: &[NodeId]| Entry::Decision {
                outcome,
                sites: set_of(sites),
                is_forced: sync.is_some(),
            };
            let (t, entry) = match record {
                Record::Initiation { transaction, participants, .. } if sync.is_some() => {
                    (transaction, Entry::Initiation { sites: set_of(participants) })
                }
                Record::Commit { transaction, participants, .. } => {
                    (transaction, decision(Outcome::Commit, participants))
                }
                Record::Abort { transaction, participants } => {
                    (transaction, decision(Outcome::Abort, participants))
                }
                Record::End { transaction } => (transaction, Entry::End),
                Record::Refused(session) => {
                    self.sessions.end((session.client, session.request));
                    continue;
                }
                _ => continue,
            };
            // A sync that follows a lazy record belongs to the reply to the client.
            let is_lazy = !self.open.contains_key(t);
            entries.push((
                *t,
                match entry {
                    Entry::Decision { outcome, sites, .. } if is_lazy => {
                        Entry::Decision { outcome, sites, is_forced: false }
                    }
                    _ => entry,
                },
            ));
            self.forced.extend(sync.filter(|_| !is_lazy).map(|sync| (sync, *t)));
        }
        in_order(&entries, &due.entries, |(t, entry)| Node::<V>::action(Verb::Append, &(entry, t)))?;
        let books = step.node.coordinator().into_iter().flat_map(|it| it.transactions());
        let held = books.map(|(t, book)| (t, Some(book.phase)));

        let expected = self.open.iter().map(|(t, transaction)| (*t, transaction.phase));
        let holding =
            |open| Node::<V>::action(Verb::Hold(evidence!("an open transaction", "未结束的事务")), &open);
        Ok(in_order(held, expected, holding)?)
    }

    fn check_replies<V: Variant>(&mut self, step: &Step<'_, V>, due: &Due<'_>) -> Verdict {
        due.committed.iter().for_each(|request| self.sessions.end(*request));
        due.replies.iter().for_each(|request| self.replies.owe(*request));
        for (client, request, answer) in step.replies() {
            let is_final = matches!(answer, Answer::Committed { .. } | Answer::Aborted { .. });
            require!(
                !is_final || self.sessions.has_ended((client, request)),
                "reported an outcome of {} before the request had ended",
                "在 {} 结束之前就报告了它的结果",
                request_text((client, request))
            );
            self.replies.release(|owed| *owed == (client, request));
        }
        // A client that has moved on needs no reply.
        self.replies.release(|(client, request)| {
            let outstanding =
                step.cluster.clients().get(client.index()).and_then(|client| client.outstanding.as_ref());
            outstanding.is_none_or(|outstanding| outstanding.request != *request)
        });
        self.replies.check().map_err(|_| {
            evidence!(
                "has not replied to a request that has ended, although its log is durable",
                "的日志已持久化，却没有响应已结束的请求"
            )
        })
    }

    fn check_checkpoint(&self, records: &[Record], config: Config<'_>) -> Verdict {
        let (logged, sessions) = coordinator_log::read(records, config);
        for (client, request) in &self.sessions.0 {
            require!(
                sessions.has_ended((*client, *request)),
                "lost the session of {client} in a checkpoint",
                "在检查点中丢失了 {client} 的会话"
            );
        }
        for (t, transaction) in self.open.iter().filter(|(_, transaction)| !transaction.voters.is_empty()) {
            let is_kept = match transaction.phase {
                Some(Phase::Completing(outcome)) => {
                    logged.get(t).is_some_and(|logged| logged.outcome == Some(outcome))
                }
                Some(Phase::Deciding(_)) => records.iter().any(|record| record.transaction() == Some(*t)),
                Some(Phase::Working | Phase::OnePhase) => true,
                _ => !config.logs_initiation() || logged.contains_key(t),
            };
            require!(
                is_kept,
                "lost the records of the open transaction {t} in a checkpoint",
                "在检查点中丢失了未结束的事务 {t} 的记录"
            );
        }
        Ok(())
    }
}
