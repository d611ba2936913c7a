//! When a leader may and must start a ballot, propose, decide and back off, and what it proposes.

use std::collections::BTreeMap;

use lamplight_check::evidence::{Describe, language, list};
use lamplight_check::node_step::Verdict;
use lamplight_check::{evidence, require};
use lamplight_protocol::{ClientId, Input, NodeId, NodeSet, RequestId};

use super::log::Log;
use super::{Step, StepExt};
use crate::describe;
use crate::describe::paxos_commit::timer_name;
use crate::protocol::paxos_commit::leader::Phase;
use crate::protocol::paxos_commit::{Accepted, Ballot, Message, PaxosCommit, Reason, Timer, Txn};
use crate::protocol::{Answer, Outcome, TransactionId};

/// The backoff doubles with each round, up to this many times.
const DOUBLINGS_MAX: u32 = 5;

struct Lead {
    /// The ballot after the previous step, and whether the leader was in phase 1 or waited for execution.
    ballot: Ballot,
    is_promising: bool,
    is_executing: bool,
    txn: Option<Txn>,
    client: Option<(ClientId, RequestId)>,
    promises: NodeSet,
    /// For each instance, the highest vote in those promises.
    reported: BTreeMap<NodeId, Accepted>,
    /// The other acceptors that have reported each vote, by instance, ballot and whether it is Prepared.
    tallies: BTreeMap<(NodeId, Ballot, bool), NodeSet>,
    /// Whether its own acceptor has reported that every participant voted Prepared in ballot 0.
    has_own_report: bool,
    /// The highest promise of its own acceptor, whose report replaces those of lower ballots. The log forgets it when the
    /// acceptor discards the transaction.
    own_promise: Ballot,
    /// Whether the node may have dropped a report because its disk was behind.
    is_incomplete: bool,
}

#[derive(Default)]
pub(super) struct Leader(BTreeMap<TransactionId, Lead>);

impl Leader {
    /// With `is_busy`, the node may have dropped the message.
    pub(super) fn step(&mut self, step: &Step<'_>, is_busy: bool, log: &Log) -> Verdict {
        check_timers(step)?;
        let open = &step.node.leader.open;
        let mut subject = step.subject();
        match step.input {
            Some(Input::Request { client, request, .. }) => {
                let t = TransactionId { incarnation: u32::from(client.0) + 1, number: request.0 as u32 };
                require!(
                    open.contains_key(&t)
                        || step.reply(*client, *request).is_some()
                        || step.options.faults == 0,
                    "ignored a request from {client}",
                    "忽略了 {client} 的请求"
                );
                subject = Some(t);
            }
            Some(Input::Message { from, message: Message::TakeOver { txn } })
                if !is_busy && open.len() < super::BACKLOG =>
            {
                let is_answered =
                    step.receivers(|sent| matches!(sent, Message::Decision { .. })).contains(*from);
                let leads = open.get(&txn.id).is_some_and(|lead| lead.ballot != Ballot::ZERO);
                require!(
                    is_answered || leads || log.is_finished(*txn),
                    "did not lead {} when {from} asked it to",
                    "在 {from} 提出请求后没有担任 {} 的领导者",
                    txn.id
                );
            }
            _ => {}
        }
        for t in open.keys() {
            self.0.entry(*t).or_insert_with(|| Lead {
                ballot: Ballot::ZERO,
                is_promising: false,
                is_executing: false,
                txn: None,
                client: None,
                promises: NodeSet::EMPTY,
                reported: BTreeMap::new(),
                tallies: BTreeMap::new(),
                has_own_report: false,
                own_promise: Ballot::ZERO,
                is_incomplete: false,
            });
        }
        for (t, lead) in &mut self.0 {
            let is_subject = subject == Some(*t);
            if is_subject {
                lead.listen(step);
            }
            match open.get(t) {
                Some(held) if is_subject || step.message().is_none() => {
                    lead.check(step, log, *t, (held.ballot, &held.phase), is_subject && !is_busy)?
                }
                Some(_) => {}
                None => lead.check_end(step, log, *t)?,
            }
        }
        self.0.retain(|t, _| open.contains_key(t));
        Ok(())
    }
}

impl Lead {
    fn count_promise(&mut self, from: NodeId, votes: &[Accepted]) {
        self.promises.insert(from);
        for vote in votes {
            if self.reported.get(&vote.site).is_none_or(|known| known.ballot < vote.ballot) {
                self.reported.insert(vote.site, vote.clone());
            }
        }
    }

    fn listen(&mut self, step: &Step<'_>) {
        let messages = step.message().into_iter().chain(step.sends());
        self.txn = self.txn.or_else(|| {
            messages
                .filter_map(|(_, message)| message.txn())
                .find(|txn| step.subject().is_none_or(|t| t == txn.id))
        });
        match step.input {
            Some(Input::Request { client, request, .. }) if step.reply(*client, *request).is_none() => {
                self.client = Some((*client, *request))
            }
            Some(Input::Message { from, message: Message::Phase1b { ballot, votes, .. } })
                if self.is_promising && *ballot == self.ballot =>
            {
                self.count_promise(*from, votes);
            }
            Some(Input::Message { from, message: Message::Phase2b { votes, .. } }) => {
                for vote in votes.iter() {
                    self.tallies
                        .entry((vote.site, vote.ballot, vote.vote.is_prepared()))
                        .or_default()
                        .insert(*from);
                }
            }
            _ => {}
        }
    }

    /// `is_handled` is whether the step's input is about this transaction and cannot have been dropped.
    fn check(
        &mut self,
        step: &Step<'_>,
        log: &Log,
        t: TransactionId,
        (ballot, phase): (Ballot, &Phase),
        is_handled: bool,
    ) -> Verdict {
        self.is_incomplete |= step.node.backlog() >= super::BACKLOG;
        let is_backing_off = *phase == Phase::BackingOff;
        let message = step.message().filter(|_| is_handled);
        if let Some((_, Message::Preempted { promised, .. })) = message {
            require!(
                ballot >= *promised && (is_backing_off || self.ballot >= *promised),
                "did not back off from {t} when ballot {promised} preempted it",
                "在 {t} 上被提案 {promised} 抢占后没有退避"
            );
        }
        if let Some((from, Message::BeginCommit { txn, .. })) = message.filter(|_| self.is_executing)
            && step.receivers(|sent| matches!(sent, Message::Decision { .. })).is_empty()
        {
            step.must_send(txn.participants.without(NodeSet::of(from)), &Message::Prepare { txn: *txn })?;
        }
        require!(
            ballot >= self.ballot && (ballot > self.ballot || !step.fired(Timer::Ballot(t))),
            "did not move to a ballot above {} for {t}",
            "没有为 {t} 改用高于 {} 的提案",
            self.ballot
        );
        if ballot > self.ballot && !is_backing_off {
            let is_due = step.fired(Timer::Ballot(t)) || self.ballot == Ballot::ZERO;
            require!(
                is_due && ballot.leader == step.id,
                "started ballot {ballot} for {t}, which was not due or is not its own",
                "为 {t} 发起了提案 {ballot}，而它时机未到或不属于该节点"
            );
            (self.promises, self.is_promising) = (NodeSet::EMPTY, true);
            // Its own acceptor promises in this step, and reports these votes once the promise is durable.
            let own = log.instances.get(&t).into_iter().flat_map(|instances| instances.votes.iter());
            self.reported = own.map(|vote| (vote.site, vote.clone())).collect();
        }
        let is_new = std::mem::replace(&mut self.ballot, ballot) != ballot;
        if self.is_promising && !is_backing_off {
            if step.notes().any(|why| matches!(why, Reason::Promises { t: of, ballot: promised, .. } if (of, promised) == (t, ballot))) {
                self.promises.insert(step.id);
            }
            self.check_phase_1(step, t, phase)?;
        }
        self.check_undecided(step, log, t)?;
        let (resends, is_proposed) = (step.fired(Timer::Retransmit(t)), self.is_promising);
        if let Some(txn) = self.txn {
            match phase {
                Phase::Voting if resends => step.must_send(txn.participants, &Message::Prepare { txn })?,
                Phase::Promising { .. } if resends || is_new => step
                    .must_send(step.acceptors().without(self.promises), &Message::Phase1a { txn, ballot })?,
                Phase::Proposing(votes) if resends || is_proposed => {
                    step.must_send(
                        step.acceptors(),
                        &Message::Phase2a { txn, leader: step.id, ballot, votes: votes.clone() },
                    )?;
                }
                Phase::Executing(operations) if resends => {
                    let first = txn.participants.iter().take(1).collect();
                    step.must_send(
                        first,
                        &Message::Execute { txn, leader: step.id, operations: operations.clone() },
                    )?;
                }
                _ => {}
            }
        }
        (self.is_promising, self.is_executing) =
            (matches!(phase, Phase::Promising { .. }), matches!(phase, Phase::Executing(_)));
        if is_handled && (is_backing_off || ballot == Ballot::ZERO) {
            step.must_run(Timer::Ballot(t))?;
        }
        if is_handled && !is_backing_off { step.must_run(Timer::Retransmit(t)) } else { Ok(()) }
    }

    fn check_phase_1(&self, step: &Step<'_>, t: TransactionId, phase: &Phase) -> Verdict {
        let (ballot, has_quorum) =
            (self.ballot, self.promises.len() >= step.quorum() && self.promises.contains(step.id));
        let Phase::Proposing(votes) = phase else {
            require!(
                !has_quorum || self.is_incomplete,
                "did not propose for {t} after a quorum promised ballot {ballot}",
                "在法定人数承诺提案 {ballot} 之后没有为 {t} 提议"
            );
            return Ok(());
        };
        require!(
            has_quorum,
            "proposed for {t} in ballot {ballot} without a quorum that includes itself (promises: {})",
            "没有得到包含自己的法定人数，就在提案 {ballot} 中为 {t} 提议（承诺者：{}）",
            list(self.promises.iter())
        );
        for proposed in votes.iter() {
            let is_right = match self.reported.get(&proposed.site) {
                Some(reported) => reported.vote == proposed.vote,
                None => !proposed.vote.is_prepared(),
            };
            require!(
                is_right || self.is_incomplete,
                "proposed {0} for {1} on {t}, but phase 1 reported {2}",
                "在 {t} 中为 {1} 提议了 {0}，而阶段 1 的报告是：{2}",
                PaxosCommit::quote(&proposed.vote),
                proposed.site,
                PaxosCommit::quote(&self.reported.get(&proposed.site))
            );
        }
        Ok(())
    }

    /// A leader that is still open must not have heard a quorum for an outcome.
    fn check_undecided(&mut self, step: &Step<'_>, log: &Log, t: TransactionId) -> Verdict {
        self.own_promise = self.own_promise.max(log.promised(t));
        let Some(txn) = self.txn else { return Ok(()) };
        if step.notes().any(|why| why == Reason::Accepts { t, leader: step.id }) {
            let own = log.instances.get(&t).into_iter().flat_map(|instances| instances.votes.iter());
            self.has_own_report |=
                own.filter(|it| it.ballot == Ballot::ZERO && it.vote.is_prepared()).count()
                    == usize::from(txn.participants.len());
        } else if !matches!(step.message(), Some((_, Message::Phase2b { .. }))) {
            return Ok(());
        }
        let chosen = |site: NodeId| {
            let ((_, ballot, is_prepared), by) = self.tallies.iter().rfind(|((of, ..), _)| *of == site)?;
            let count = by.len() + u16::from(self.has_own_report && *ballot == Ballot::ZERO);
            (count >= step.quorum() && *ballot >= self.own_promise && !self.is_incomplete)
                .then_some(*is_prepared)
        };
        let votes = || txn.participants.iter().map(chosen);
        let is_decided = votes().any(|vote| vote == Some(false)) || votes().all(|vote| vote == Some(true));
        require!(
            !is_decided,
            "did not decide {t} although a quorum has reported its outcome",
            "在法定人数已报告结果后仍没有对 {t} 作出决定"
        );
        Ok(())
    }

    /// A leader stops only once the outcome is chosen or the transaction is discarded, and tells everyone the outcome.
    fn check_end(&self, step: &Step<'_>, log: &Log, t: TransactionId) -> Verdict {
        let is_told = matches!(step.message(), Some((_, Message::Discarded { txn })) if txn.id == t);
        let Some(txn) = self.txn.filter(|txn| !is_told && !log.is_finished(*txn)) else { return Ok(()) };
        let outcome = step.effects.iter().find_map(|effect| match effect.why {
            Reason::Decides { t: decided, outcome } if decided == t => Some(outcome),
            _ => None,
        });
        let Some(outcome) = outcome else {
            return Err(evidence!(
                "stopped leading {t} without deciding its outcome",
                "没有决定结果就不再担任 {t} 的领导者"
            ));
        };
        step.must_send(txn.participants, &Message::Decision { txn, outcome })?;
        // Its own acceptor's report does not use the network, so it counts for any ballot that this node has logged.
        let is_chosen = |site: NodeId, is_prepared: bool| {
            let own = log
                .instances
                .get(&t)
                .and_then(|instances| instances.votes.iter().find(|vote| vote.site == site));
            let mut tallies =
                self.tallies.iter().filter(|((of, _, prepared), _)| (*of, *prepared) == (site, is_prepared));
            step.options.faults == 0
                || tallies.any(|((_, ballot, _), by)| {
                    by.len() + u16::from(own.is_some_and(|own| own.ballot >= *ballot)) >= step.quorum()
                })
        };
        let is_justified = match outcome {
            Outcome::Commit => txn.participants.iter().all(|site| is_chosen(site, true)),
            Outcome::Abort => txn.participants.iter().any(|site| is_chosen(site, false)),
        };
        require!(
            is_justified,
            "decided to {} {t} before F + 1 acceptors had reported the votes for it in one ballot",
            "在 F + 1 个接受者于同一提案中报告相应投票之前，就决定{} {t}",
            describe::outcome_text(outcome, language())
        );
        if let Some((client, request)) = self.client {
            let is_answered = match step.reply(client, request) {
                Some(Answer::Committed { .. }) => outcome == Outcome::Commit,
                reply => matches!(reply, Some(Answer::Aborted { .. })) && outcome == Outcome::Abort,
            };
            require!(
                is_answered,
                "did not tell {client} the outcome of {t}",
                "没有把 {t} 的结果告知 {client}"
            );
        }
        Ok(())
    }
}

fn check_timers(step: &Step<'_>) -> Verdict {
    let options = step.options;
    for (timer, after_us) in step.timers_set() {
        let is_right = match timer {
            Timer::Ballot(t) => match step.node.leader.open.get(&t) {
                Some(lead) if lead.phase == Phase::BackingOff => {
                    let longest_us = options.retransmit_us << lead.ballot.round.min(DOUBLINGS_MAX);
                    (longest_us / 2..=longest_us).contains(&after_us)
                }
                Some(_) => after_us == options.vote_timeout_us,
                None => true,
            },
            Timer::Prepare(_) => after_us == options.prepare_timeout_us,
            Timer::Retransmit(_) => after_us == options.retransmit_us,
            Timer::Cleanup => after_us == options.cleanup_us,
            Timer::Decision(_) => true,
        };
        require!(
            is_right,
            "set its “{}” timer to {after_us} µs, which the options do not allow",
            "把“{}”定时器设为 {after_us} µs，而选项不允许这个值",
            timer_name(timer, language())
        );
    }
    Ok(())
}
