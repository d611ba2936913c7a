//! A leader: it asks for votes, learns what the instances chose, and announces the outcome.
//!
//! A leader has no durable state, and several may lead one transaction at once. None of them can abort by itself: it
//! must start a ballot, and may propose Aborted only in an instance for which phase 1 reports no vote.

use std::sync::Arc;

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{ClientId, NodeId, NodeSet, RequestId};
use serde::Serialize;

use super::acceptor::Acceptor;
use super::context::{Context, ContextExt, count};
use super::message::{Accepted, Ballot, Message, Timer, Txn, Vote, client_of};
use super::options::Rule;
use super::reason::Reason;
use crate::protocol::transaction::{AbortCause, Answer, Command, Operation, Outcome, Refusal, TransactionId};

/// The most transactions that a node leads at once.
const OPEN_MAX: usize = 512;
/// The backoff doubles with each round, up to this many times.
const DOUBLINGS_MAX: u32 = 5;

#[derive(Clone, PartialEq, Debug, Serialize)]
pub(crate) enum Phase {
    /// The participants execute these operations.
    Executing(Arc<[Operation]>),
    /// The participants vote in ballot 0.
    Voting,
    /// Phase 1, with the highest-ballot vote that was reported for each instance.
    Promising { promised_by: NodeSet, highest: Vec<Accepted> },
    /// Phase 2.
    Proposing(Arc<[Accepted]>),
    /// A higher ballot has preempted this leader's.
    BackingOff,
}

#[derive(Clone, PartialEq, Debug, Serialize)]
pub(crate) struct Lead {
    txn: Txn,
    pub(crate) phase: Phase,
    /// Its own ballot or, while it backs off, the one that preempted it.
    pub(crate) ballot: Ballot,
    /// For each instance, the highest-ballot vote in any Phase2b, and the acceptors that reported it.
    tallies: SortedMap<NodeId, (Accepted, NodeSet)>,
    /// The request to reply to, if the client asked this node.
    request: Option<(ClientId, RequestId)>,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize)]
pub(crate) struct Leader {
    pub(crate) open: SortedMap<TransactionId, Lead>,
    /// The latest decision for each client. This is only a cache: a new ballot would reach the same outcome.
    decided: SortedMap<u32, (TransactionId, Answer)>,
    pub(crate) last_decided: Option<(TransactionId, Outcome)>,
}

fn outcome_of(answer: &Answer) -> Outcome {
    if matches!(answer, Answer::Committed { .. }) { Outcome::Commit } else { Outcome::Abort }
}

impl Leader {
    fn decision(&self, t: TransactionId) -> Option<&Answer> {
        self.decided.get(&client_of(t)).filter(|(latest, _)| *latest == t).map(|(_, answer)| answer)
    }

    /// The entry of a transaction, created in `phase` if there is room.
    fn lead(&mut self, txn: Txn, phase: Phase) -> Option<&mut Lead> {
        if self.open.len() < OPEN_MAX {
            let lead = || Lead { txn, phase, ballot: Ballot::ZERO, tallies: SortedMap::new(), request: None };
            return Some(self.open.entry(txn.id).or_insert_with(lead));
        }
        self.open.get_mut(&txn.id)
    }

    pub(super) fn on_request(
        &mut self,
        cx: &mut Context,
        own: &Acceptor,
        client: ClientId,
        request: RequestId,
        command: &Command,
    ) {
        let id = |number| TransactionId { incarnation: u32::from(client.0) + 1, number };
        let fresh = u32::try_from(request.0).ok().map(id).filter(|t| !own.is_superseded(*t));
        let (t, operations) =
            match command.operations(cx.nodes).and_then(|all| Ok((fresh.ok_or(Refusal::Stale)?, all))) {
                Ok(valid) => valid,
                Err(why) => {
                    return cx.effects.reply(client, request, Answer::Refused { why }, Reason::Refuses(why));
                }
            };
        if let Some(answer) = self.decision(t) {
            return cx.effects.reply(client, request, answer.clone(), Reason::RepeatsOutcome { t });
        }
        if let Some(lead) = self.open.get_mut(&t) {
            lead.request = Some((client, request));
            return;
        }
        let txn =
            Txn { id: t, participants: operations.iter().map(|operation| operation.at().site).collect() };
        let known = own.transactions.get(&t);
        let has_room = known.is_some() || !own.is_backlogged(txn.participants, cx.acceptors());
        let Some(lead) = has_room.then(|| self.lead(txn, Phase::Executing(operations))).flatten() else {
            return cx.effects.reply(client, request, Answer::NotReady, Reason::Unavailable);
        };
        lead.request = Some((client, request));
        if known.is_some_and(|instances| instances.missing() == 0) {
            // This is a retry, and another leader may already have decided.
            return lead.start_ballot(cx, own);
        }
        let why = Reason::Begins { txn };
        lead.send(cx, NodeSet::default(), why);
        cx.effects.set_timer(Timer::Ballot(t), cx.options.vote_timeout_us, why);
    }

    pub(super) fn on_begin_commit(&mut self, cx: &mut Context, first: NodeId, txn: Txn) {
        if self.repeat_decision(cx, first, txn) {
            return;
        }
        if let Some(lead) =
            self.open.get_mut(&txn.id).filter(|lead| matches!(lead.phase, Phase::Executing(_)))
        {
            lead.phase = Phase::Voting;
            let why = Reason::AsksForVotes { t: txn.id, first };
            lead.send(cx, NodeSet::of(first), why);
            cx.effects.set_timer(Timer::Ballot(txn.id), cx.options.vote_timeout_us, why);
        }
    }

    fn repeat_decision(&self, cx: &mut Context, to: NodeId, txn: Txn) -> bool {
        let Some(outcome) = self.decision(txn.id).map(outcome_of) else { return false };
        cx.send(to, Message::Decision { txn, outcome }, Reason::RepeatsOutcome { t: txn.id });
        true
    }

    pub(super) fn on_take_over(&mut self, cx: &mut Context, own: &Acceptor, from: NodeId, txn: Txn) {
        if !self.repeat_decision(cx, from, txn)
            && let Some(lead) = self.lead(txn, Phase::Voting)
            && lead.ballot == Ballot::ZERO
        {
            lead.start_ballot(cx, own);
        }
    }

    pub(super) fn on_ballot_timeout(&mut self, cx: &mut Context, own: &Acceptor, t: TransactionId) {
        let Some(lead) = self.open.get_mut(&t) else { return };
        if lead.ballot == Ballot::ZERO && cx.breaks(Rule::AbortWithoutBallot) {
            let why = AbortCause::VoteTimeout { missing: lead.txn.participants.len() };
            return self.decide(
                cx,
                t,
                Answer::Aborted { transaction: t, why },
                Reason::AbortsWithoutBallot { t },
            );
        }
        lead.start_ballot(cx, own);
    }

    pub(super) fn on_retransmit(&mut self, cx: &mut Context, t: TransactionId) {
        if let Some(lead) = self.open.get(&t) {
            lead.send(cx, NodeSet::default(), Reason::Retransmits { t });
        }
    }

    /// `Phase2a`.
    pub(super) fn on_phase_1b(
        &mut self,
        cx: &mut Context,
        from: NodeId,
        t: TransactionId,
        ballot: Ballot,
        votes: &[Accepted],
    ) {
        let Some(lead) = self.open.get_mut(&t).filter(|lead| lead.ballot == ballot) else { return };
        let Phase::Promising { promised_by, highest } = &mut lead.phase else { return };
        promised_by.insert(from);
        for vote in votes {
            match highest.iter_mut().find(|known| known.site == vote.site) {
                Some(known) if known.ballot < vote.ballot => *known = vote.clone(),
                Some(_) => {}
                None => highest.push(vote.clone()),
            }
        }
        // Its own acceptor's durable promise keeps this node from proposing twice in one ballot after a crash.
        if promised_by.len() < cx.options.quorum() || !promised_by.contains(cx.id) {
            return cx.effects.note(Reason::CountsPromise { t, promises: promised_by.len() });
        }
        let missing = lead.txn.participants.len().saturating_sub(count(highest.len()));
        let mut proposal = |site| match highest.iter().find(|known| known.site == site) {
            Some(known) if !cx.breaks(Rule::IgnoreAcceptedVotes) => known.vote.clone(),
            None if cx.breaks(Rule::PresumePrepared) => Vote::Prepared([].into()),
            _ => Vote::Aborted(AbortCause::VoteTimeout { missing }),
        };
        let votes: Arc<[Accepted]> = lead
            .txn
            .participants
            .iter()
            .map(|site| Accepted { site, ballot, vote: proposal(site) })
            .collect();
        let prepared = count(votes.iter().filter(|accepted| accepted.vote.is_prepared()).count());
        let why = Reason::Proposes { t, ballot, prepared, aborted: count(votes.len()) - prepared };
        lead.phase = Phase::Proposing(votes);
        lead.send(cx, NodeSet::default(), why);
    }

    /// `Decide`: commit if every instance chose Prepared, and abort if any chose Aborted.
    pub(super) fn on_phase_2b(
        &mut self,
        cx: &mut Context,
        from: NodeId,
        t: TransactionId,
        votes: &[Accepted],
    ) {
        let Some(lead) = self.open.get_mut(&t) else { return };
        for vote in votes {
            let (known, by) =
                lead.tallies.entry(vote.site).or_insert_with(|| (vote.clone(), NodeSet::default()));
            if vote.ballot > known.ballot {
                (*known, *by) = (vote.clone(), NodeSet::default());
            }
            if vote.ballot == known.ballot {
                by.insert(from);
            }
        }
        let quorum = cx.options.quorum();
        let (mut readings, mut chosen) = (Vec::new(), 0);
        for (accepted, by) in lead.tallies.values() {
            if by.len() < quorum && !cx.breaks(Rule::ChooseWithoutMajority) {
                continue;
            }
            match accepted.vote {
                Vote::Prepared(ref own) => readings.extend_from_slice(own),
                Vote::Aborted(why) => {
                    let reason = Reason::Decides { t, outcome: Outcome::Abort };
                    return self.decide(cx, t, Answer::Aborted { transaction: t, why }, reason);
                }
            }
            chosen += 1;
        }
        let instances = lead.txn.participants.len();
        if chosen < instances {
            return cx.effects.note(Reason::CountsVotes { t, chosen, instances });
        }
        let answer = Answer::Committed { transaction: t, readings: readings.into() };
        self.decide(cx, t, answer, Reason::Decides { t, outcome: Outcome::Commit });
    }

    /// A random backoff lets the other leader finish.
    pub(super) fn on_preempted(&mut self, cx: &mut Context, t: TransactionId, promised: Ballot) {
        let Some(lead) = self.open.get_mut(&t).filter(|lead| lead.ballot < promised) else { return };
        (lead.phase, lead.ballot) = (Phase::BackingOff, promised);
        let least_us = cx.options.retransmit_us << promised.round.min(DOUBLINGS_MAX);
        let after_us = cx.surroundings.random_between(least_us / 2, least_us);
        let why = Reason::BacksOff { t, promised };
        cx.effects.cancel_timer(Timer::Retransmit(t), why);
        cx.effects.set_timer(Timer::Ballot(t), after_us, why);
    }

    #[track_caller]
    pub(super) fn stop(&mut self, cx: &mut Context, t: TransactionId, why: Reason) -> Option<Lead> {
        let lead = self.open.remove(&t)?;
        cx.effects.cancel_timer(Timer::Ballot(t), why);
        cx.effects.cancel_timer(Timer::Retransmit(t), why);
        Some(lead)
    }

    #[track_caller]
    fn decide(&mut self, cx: &mut Context, t: TransactionId, answer: Answer, why: Reason) {
        let Some(Lead { txn, request, .. }) = self.stop(cx, t, why) else { return };
        let outcome = outcome_of(&answer);
        cx.send_all(txn.participants, &Message::Decision { txn, outcome }, why);
        if let Some((client, request)) = request {
            cx.effects.reply(client, request, answer.clone(), why);
        }
        self.last_decided = Some((t, outcome));
        if self.decided.get(&client_of(t)).is_none_or(|(latest, _)| *latest < t) {
            self.decided.insert(client_of(t), (t, answer));
        }
    }
}

impl Lead {
    /// `Phase1a`, for all instances at once.
    fn start_ballot(&mut self, cx: &mut Context, own: &Acceptor) {
        let t = self.txn.id;
        let promised = own.transactions.get(&t).map_or(Ballot::ZERO, |instances| instances.promised);
        let Some(round) = promised.max(self.ballot).round.checked_add(1) else { return };
        self.ballot = Ballot { round, leader: cx.id };
        self.phase = Phase::Promising { promised_by: NodeSet::default(), highest: Vec::new() };
        let why = Reason::StartsBallot { t, ballot: self.ballot };
        cx.effects.cancel_timer(Timer::Ballot(t), why);
        self.send(cx, NodeSet::default(), why);
    }

    /// Sends the request of the current phase to the nodes that have not replied to it, except `skip`.
    #[track_caller]
    fn send(&self, cx: &mut Context, skip: NodeSet, why: Reason) {
        let (txn, ballot, leader) = (self.txn, self.ballot, cx.id);
        let (to, message) = match &self.phase {
            Phase::Executing(operations) => (
                txn.participants.iter().take(1).collect(),
                Message::Execute { txn, leader, operations: Arc::clone(operations) },
            ),
            Phase::Voting => (txn.participants, Message::Prepare { txn }),
            Phase::Promising { promised_by, .. } => {
                (cx.acceptors().without(*promised_by), Message::Phase1a { txn, ballot })
            }
            Phase::Proposing(votes) => {
                (cx.acceptors(), Message::Phase2a { txn, leader, ballot, votes: Arc::clone(votes) })
            }
            Phase::BackingOff => return,
        };
        cx.send_all(to.without(skip), &message, why);
        cx.effects.set_timer(Timer::Retransmit(txn.id), cx.options.retransmit_us, why);
    }
}
