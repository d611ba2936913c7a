//! Atomic commit judged by what the disks hold: a vote, an acknowledgement, a decision and an answer leave only when
//! the record that they rest on is durable, no two durable records contradict each other (AC1 to AC3), and a client
//! is told what they say. Besides, that no deadlock is left where one of the two ways to prevent it is in use.

use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;

use lamplight_check::evidence;
use lamplight_check::evidence::language;
use lamplight_check::judge::{Judge, Replacement};
use lamplight_check::rule::{CheckedRule, RuleKind, RuleViolation};
use lamplight_protocol::{ClientId, Effect, EffectBody, Input, NodeId, RequestId};
use lamplight_sim::{Cluster, ClusterSetup, Happening, Step};

use crate::check::rule_names as rule;
use crate::describe;
use crate::protocol::node::{Node, Variant};
use crate::protocol::session::{Ending, Session};
use crate::protocol::{
    Answer, BranchState, COORDINATOR, DeadlockHandling, Message, Outcome, Phase, Reason, Record,
    TransactionId, Vote,
};

/// A client's request.
type Request = (ClientId, RequestId);

/// What the disks were seen to hold. It forgets no transaction, so the simulator's limit on steps bounds it.
#[derive(Clone, PartialEq, Debug)]
pub struct Records<V: Variant> {
    nodes: u16,
    /// Who has ever had a durable prepared record of what.
    prepared: BTreeSet<(NodeId, TransactionId)>,
    /// Who has written one since it was last started, durable or not.
    preparing: BTreeSet<(NodeId, TransactionId)>,
    /// The decisions that have ever been durable, by node.
    decided: BTreeMap<(NodeId, TransactionId), Outcome>,
    /// The first of them for each transaction.
    first: BTreeMap<TransactionId, (NodeId, Outcome)>,
    /// Those whose first durable commit this step has brought.
    just_committed: Vec<TransactionId>,
    /// Transactions that change something.
    writers: BTreeSet<TransactionId>,
    /// The requests that durable records say were committed, and as what.
    committed: BTreeMap<Request, TransactionId>,
    /// The requests that durable records say were aborted, or begun and not committed.
    refused: BTreeSet<Request>,
    /// The requests whose clients were told that they were aborted.
    told_aborted: BTreeSet<Request>,
    /// Whether the coordinator's disk was harmed: then nothing more is known of clients.
    is_blind: bool,
    /// The outcome that a 2PC coordinator reports for a transaction that it has forgotten.
    presumed: Option<Outcome>,
    /// The transactions whose abort the coordinator has announced.
    announced_aborts: BTreeSet<TransactionId>,
    /// The pre-commits that each node has sent since it last started.
    pre_committed: BTreeSet<(NodeId, TransactionId)>,
    found: Option<RuleViolation>,
    variant: PhantomData<V>,
}

impl<V: Variant> Records<V> {
    fn found(&mut self, rule: CheckedRule, what: impl FnOnce() -> String) {
        if self.found.as_ref().is_none_or(|found| found.rule.kind == RuleKind::Model) {
            self.found = Some(rule.violated(what()));
        }
    }

    fn decided(&mut self, node: NodeId, transaction: TransactionId, outcome: Outcome) {
        if outcome == Outcome::Commit && !self.first.contains_key(&transaction) {
            self.just_committed.push(transaction);
        }
        // If it crashed now, a committable participant would commit.
        if self.pre_committed.remove(&(node, transaction))
            && outcome == Outcome::Abort
            && !self.first.contains_key(&transaction)
        {
            self.found(rule::NONBLOCKING, || {
                evidence!(
                    "{node} aborted {transaction} after it had sent a pre-commit",
                    "{node} 发出预提交之后又中止了 {transaction}"
                )
            });
        }
        let own = *self.decided.entry((node, transaction)).or_insert(outcome);
        let (first, decided) = *self.first.entry(transaction).or_insert((node, outcome));
        if own != outcome {
            self.found(rule::ATOMICITY, || {
                evidence!(
                    "AC2: {node} logged both commit and abort for {transaction}",
                    "AC2：{node} 对 {transaction} 既记录了提交，又记录了中止"
                )
            });
        } else if decided != outcome {
            self.found(rule::ATOMICITY, || {
                let (decided, outcome) = (
                    describe::outcome_text(decided, language()),
                    describe::outcome_text(outcome, language()),
                );
                evidence!(
                    "AC1: {transaction}: {first} logged {decided}, but {node} logged {outcome}",
                    "AC1：对于 {transaction}，{first} 记录了{decided}，而 {node} 记录了{outcome}"
                )
            });
        }
    }

    fn request_committed(&mut self, request: Request, transaction: TransactionId) {
        let known = *self.committed.entry(request).or_insert(transaction);
        if known != transaction && self.writers.contains(&transaction) {
            self.found(rule::ATOMICITY, || {
                evidence!(
                    "{} was committed as {known} and again as {transaction}",
                    "{} 先作为 {known} 提交，又作为 {transaction} 再次提交",
                    request_text(request)
                )
            });
        }
        if self.told_aborted.contains(&request) && self.writers.contains(&transaction) {
            self.found(rule::ATOMICITY, || {
                evidence!(
                    "{} was committed as {transaction}, but its client was told that it aborted",
                    "{} 已作为 {transaction} 提交，客户端却被告知它已中止",
                    request_text(request)
                )
            });
        }
    }

    fn session(&mut self, session: &Session) {
        let request = (session.client, session.request);
        match session.ending {
            Ending::Committed(_) => self.request_committed(request, session.transaction),
            Ending::Aborted(_) => drop(self.refused.insert(request)),
        }
    }

    fn is_committed(&self, transaction: TransactionId) -> bool {
        self.first.get(&transaction).is_some_and(|(_, outcome)| *outcome == Outcome::Commit)
    }

    /// Forgetting the presumed outcome too early is harmless, so it breaks only the `model` rule.
    fn rule_for_forgetting(&self, transaction: TransactionId, model: CheckedRule) -> CheckedRule {
        let outcome = if self.is_committed(transaction) { Outcome::Commit } else { Outcome::Abort };
        if self.presumed == Some(outcome) { model } else { rule::WRITE_AHEAD }
    }

    fn sent(&mut self, node: NodeId, to: NodeId, message: &Message, why: Reason) {
        let t = message.transaction();
        let is_durable = |judge: &Self, outcome| judge.decided.get(&(node, t)) == Some(&outcome);
        // What stands behind a prepared record that a crash could leave alone.
        let may_be_found = self.preparing.contains(&(node, t)) || self.prepared.contains(&(node, t));
        let must_be_durable = node != COORDINATOR && may_be_found;
        // A participant needs no record of its own to pass on the coordinator's decision.
        let abort_rule =
            if self.announced_aborts.contains(&t) { rule::PARTICIPANT } else { rule::WRITE_AHEAD };
        match message {
            Message::PreCommit { .. } => {
                self.pre_committed.insert((node, t));
            }
            Message::Decision { outcome: Outcome::Abort, .. } if node == COORDINATOR => {
                self.announced_aborts.insert(t);
            }
            Message::Work { operations, .. } if operations.iter().any(|operation| !operation.is_read()) => {
                self.writers.insert(t);
            }
            Message::Vote { vote: Vote::Yes, .. } if !self.prepared.contains(&(node, t)) => {
                self.found(rule::WRITE_AHEAD, || {
                    evidence!(
                        "{node} voted yes on {t} before its prepared record was durable",
                        "{node} 在准备记录持久化之前就对 {t} 投了赞成票"
                    )
                });
            }
            Message::Vote { vote: Vote::No(_), .. } | Message::GaveUp { .. }
                if must_be_durable && !is_durable(self, Outcome::Abort) =>
            {
                self.found(abort_rule, || {
                    evidence!(
                        "{node} announced that it aborted {t} without a durable abort record",
                        "{node} 在没有持久化的中止记录时就宣布中止了 {t}"
                    )
                });
            }
            Message::Decision { outcome: Outcome::Abort, .. }
                if must_be_durable && !is_durable(self, Outcome::Abort) =>
            {
                self.found(abort_rule, || {
                    evidence!(
                        "{node} told {to} that {t} aborted without a durable abort record",
                        "{node} 在没有持久化的中止记录时就告知 {to}：{t} 已中止"
                    )
                });
            }
            Message::Decision { outcome: Outcome::Commit, .. }
                if !matches!(why, Reason::Presumes { .. }) && !self.is_committed(t) =>
            {
                self.found(rule::WRITE_AHEAD, || {
                    evidence!(
                        "{node} told {to} that {t} committed before any commit record was durable",
                        "{node} 在任何提交记录持久化之前就告知 {to}：{t} 已提交"
                    )
                });
            }
            Message::Acknowledge { .. } if must_be_durable && !self.decided.contains_key(&(node, t)) => {
                self.found(self.rule_for_forgetting(t, rule::PARTICIPANT), || {
                    evidence!(
                        "{node} acknowledged the decision on {t} before it was durable",
                        "{node} 在 {t} 的决定持久化之前就确认了它"
                    )
                });
            }
            _ => {}
        }
    }

    fn answered(&mut self, request: Request, answer: &Answer) {
        match answer {
            Answer::Committed { transaction, .. } => {
                if self.writers.contains(transaction) && !self.is_committed(*transaction) {
                    self.found(rule::WRITE_AHEAD, || {
                        evidence!(
                            "a client was told that {transaction} committed before the commit was durable",
                            "客户端在提交持久化之前就被告知 {transaction} 已提交"
                        )
                    });
                }
            }
            Answer::Aborted { transaction, .. } => {
                self.told_aborted.insert(request);
                let committed = self.committed.get(&request).copied();
                if let Some(other) = committed.filter(|other| self.writers.contains(other)) {
                    self.found(rule::ATOMICITY, || {
                        evidence!(
                            "a client was told that {} aborted, but it committed as {other}",
                            "客户端被告知 {} 已中止，而它已作为 {other} 提交",
                            request_text(request)
                        )
                    });
                } else if !self.refused.contains(&request) {
                    self.found(rule::WRITE_AHEAD, || {
                        evidence!(
                            "a client was told that {} aborted as {transaction} before the abort was durable",
                            "客户端在中止持久化之前就被告知 {} 已中止（{transaction}）",
                            request_text(request)
                        )
                    });
                }
            }
            Answer::Refused { .. } | Answer::Redirected { .. } | Answer::NotReady => {}
        }
    }

    fn effect(&mut self, node: NodeId, effect: &Effect<Node<V>>) {
        match &effect.body {
            EffectBody::Append { record: Record::Prepared { transaction, .. } } => {
                self.preparing.insert((node, *transaction));
            }
            EffectBody::Send { to, message } => self.sent(node, *to, message, effect.why),
            EffectBody::Reply { client, request, answer } if !self.is_blind => {
                self.answered((*client, *request), answer);
            }
            _ => {}
        }
    }

    /// Three-phase commit is not blocking because nobody commits while anybody that is up, and was since its vote, is
    /// uncertain (Skeen 1981).
    fn nobody_is_uncertain(&mut self, cluster: &Cluster<Node<V>>) {
        let is_three_phase = V::settings(&cluster.setup().options).asks_outcomes;
        for transaction in std::mem::take(&mut self.just_committed) {
            for site in cluster.nodes().iter().flatten().filter(|_| is_three_phase) {
                let mut branches = site.site().into_iter().flat_map(|site| site.branches());
                if branches.any(|(other, branch)| {
                    other == transaction && branch.state == BranchState::Prepared && !branch.recovered
                }) {
                    let id = site.id();
                    self.found(rule::NONBLOCKING, || {
                        evidence!(
                            "{transaction} committed while {id} was operational and uncertain",
                            "{transaction} 提交时，{id} 正常运行且仍不确定"
                        )
                    });
                }
            }
        }
    }

    /// Under wait-die nobody waits for an older transaction; with a graph no circle is left once it is seen.
    fn deadlocks(&mut self, node: &Node<V>, options: &V::Options, step: &Step<'_, Node<V>>) {
        let handling = V::settings(options).resources.deadlock;
        if let (DeadlockHandling::WaitDie, Some(site)) = (handling, node.site()) {
            for waiter in site.locks().waiting() {
                if let Some(holder) =
                    site.locks().waits_for(waiter).first().filter(|holder| **holder < waiter)
                {
                    self.found(rule::LOCKS, || {
                        evidence!(
                            "wait-die: {waiter} waits at {} for {holder}, which is older",
                            "wait-die：{waiter} 在 {} 上等待比它更早的 {holder}",
                            node.id()
                        )
                    });
                }
            }
        }
        if let (DeadlockHandling::WaitForGraph, Some(coordinator)) = (handling, node.coordinator())
            && let Happening::Input { input: Some(Input::Message { message, .. }), .. } = step.happening
            && let Message::Waiting { transaction, .. } = message
        {
            let circle = coordinator.wait_for_graph().circle(*transaction);
            let works = |t: TransactionId| {
                coordinator.transactions().any(|(other, book)| other == t && book.phase == Phase::Working)
            };
            if circle.iter().any(|t| works(*t)) {
                self.found(rule::LOCKS, || {
                    evidence!(
                        "a deadlock of {} transactions was reported but not broken",
                        "{} 个事务的死锁已被报告，却没有被解除",
                        circle.len()
                    )
                });
            }
        }
    }
}

impl<V: Variant> Judge<Node<V>> for Records<V> {
    fn new(setup: &ClusterSetup<Node<V>>) -> Self {
        let settings = V::settings(&setup.options);
        Records {
            nodes: setup.nodes,
            prepared: BTreeSet::new(),
            preparing: BTreeSet::new(),
            decided: BTreeMap::new(),
            first: BTreeMap::new(),
            just_committed: Vec::new(),
            writers: BTreeSet::new(),
            committed: BTreeMap::new(),
            refused: BTreeSet::new(),
            told_aborted: BTreeSet::new(),
            is_blind: false,
            presumed: (!settings.asks_outcomes).then(|| settings.presumption.outcome()),
            announced_aborts: BTreeSet::new(),
            pre_committed: BTreeSet::new(),
            found: None,
            variant: PhantomData,
        }
    }

    fn durable(&mut self, node: NodeId, record: Record) {
        match record {
            Record::Prepared { transaction, .. } => drop(self.prepared.insert((node, transaction))),
            Record::Initiation { origin, .. } => drop(self.refused.insert((origin.client, origin.request))),
            Record::Commit { transaction, participants, origin } => {
                self.decided(node, transaction, Outcome::Commit);
                if let Some(origin) = origin {
                    self.request_committed((origin.client, origin.request), transaction);
                }
                // AC3: whoever has to be told has promised to follow.
                let unprepared =
                    participants.iter().find(|site| !self.prepared.contains(&(**site, transaction)));
                if let Some(site) = unprepared.copied() {
                    self.found(rule::ATOMICITY, || {
                        evidence!(
                            "AC3: {transaction} committed, but {site} had no durable prepared record",
                            "AC3：{transaction} 已提交，而 {site} 没有持久化的准备记录"
                        )
                    });
                }
            }
            Record::Abort { transaction, .. } => self.decided(node, transaction, Outcome::Abort),
            Record::Refused(session) => self.session(&session),
            Record::Checkpoint(checkpoint) => {
                for (transaction, outcome) in checkpoint.outcomes {
                    self.decided(node, transaction, outcome);
                }
                for session in checkpoint.sessions {
                    self.session(&session);
                }
            }
            Record::End { transaction } => {
                // Nobody that is prepared may be left who does not know the outcome.
                let is_uncertain = |site: &NodeId| {
                    let branch = (*site, transaction);
                    self.prepared.contains(&branch) && !self.decided.contains_key(&branch)
                };
                if let Some(site) = (0..self.nodes).map(NodeId).find(is_uncertain) {
                    self.found(self.rule_for_forgetting(transaction, rule::COORDINATOR), || evidence!("{transaction} was forgotten while {site} had a prepared record and no durable decision", "{transaction} 被遗忘时，{site} 有准备记录，却没有持久化的决定"));
                }
            }
            Record::Started { .. } | Record::Update { .. } | Record::Heuristic { .. } => {}
        }
    }

    fn replaced(&mut self, node: NodeId, cause: Replacement) {
        if cause == Replacement::Harmed && node == COORDINATOR {
            self.is_blind = true;
        }
    }

    fn step(&mut self, cluster: &Cluster<Node<V>>, step: &Step<'_, Node<V>>) -> Option<String> {
        self.violation(cluster, step).map(|found| found.evidence)
    }

    fn violation(&mut self, cluster: &Cluster<Node<V>>, step: &Step<'_, Node<V>>) -> Option<RuleViolation> {
        if !self.just_committed.is_empty() {
            self.nobody_is_uncertain(cluster);
        }
        if let Some(id) = step.party.and_then(|party| party.node()) {
            for effect in step.effects {
                self.effect(id, effect);
            }
            match cluster.node(id) {
                Some(node) => self.deadlocks(node, &cluster.setup().options, step),
                // What it had written and was not durable may be gone with it.
                None => {
                    self.preparing.retain(|(node, _)| *node != id);
                    self.pre_committed.retain(|(node, _)| *node != id);
                }
            }
        }
        self.found.take()
    }
}

pub(super) fn request_text((client, RequestId(number)): Request) -> String {
    evidence!("{client}'s request {number}", "{client} 的请求 {number}")
}
