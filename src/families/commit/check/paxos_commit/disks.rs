//! Checks that every vote, promise and acknowledgment that leaves a node is backed by a durable record, and every
//! proposal and decision by the records of a quorum.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_check::evidence;
use lamplight_check::evidence::Describe;
use lamplight_check::judge::{Judge, Replacement};
use lamplight_check::rule::{CheckedRule, RuleViolation};
use lamplight_protocol::{EffectBody, NodeId, NodeSet};
use lamplight_sim::{Cluster, ClusterSetup, Step};

use crate::check::rule_names as rule;
use crate::protocol::paxos_commit::message::client_of;
use crate::protocol::paxos_commit::{Accepted, Ballot, Message, PaxosCommit, Record, Txn, Vote};
use crate::protocol::{Outcome, TransactionId};

/// What each node's disk has ever held.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Disks {
    /// Each participant's first vote. Aborted counts from when it is sent, even without a record.
    votes: BTreeMap<(NodeId, TransactionId), Vote>,
    ended: BTreeSet<(NodeId, TransactionId)>,
    promised: BTreeMap<(NodeId, TransactionId), Ballot>,
    /// By acceptor, transaction and instance.
    accepted: BTreeMap<(NodeId, TransactionId, NodeId), Ballot>,
    /// By participant and client.
    closed: BTreeMap<(NodeId, u32), TransactionId>,
    /// By transaction and instance. Like the other maps, it is bounded by the simulator's limit on steps.
    ballots: BTreeMap<(TransactionId, NodeId), BTreeMap<Ballot, Tally>>,
    nodes: u16,
    quorum: usize,
    found: Option<RuleViolation>,
}

/// The acceptors of one ballot of one instance.
#[derive(Clone, PartialEq, Debug, Default)]
struct Tally {
    is_prepared: bool,
    /// A checkpoint with a later vote can replace a written record before that becomes durable.
    written: NodeSet,
    durable: NodeSet,
}

fn raise<K: Ord, V: Ord + Copy>(map: &mut BTreeMap<K, V>, key: K, value: V) {
    map.entry(key).and_modify(|known| *known = value.max(*known)).or_insert(value);
}

impl Disks {
    fn tally(&mut self, t: TransactionId, vote: &Accepted) -> &mut Tally {
        let tally = self.ballots.entry((t, vote.site)).or_default().entry(vote.ballot).or_default();
        tally.is_prepared = vote.vote.is_prepared();
        tally
    }

    /// The highest ballot comes first.
    fn tallies(&self, t: TransactionId, site: NodeId) -> impl Iterator<Item = (&Ballot, &Tally)> {
        self.ballots.get(&(t, site)).into_iter().flatten().rev()
    }

    fn is_chosen(&self, t: TransactionId, site: NodeId, is_prepared: bool) -> bool {
        self.tallies(t, site).any(|(ballot, tally)| {
            let holds = |node: &NodeId| self.accepted.get(&(*node, t, site)) >= Some(ballot);
            tally.is_prepared == is_prepared
                && tally.written.union(tally.durable).iter().filter(holds).count() >= self.quorum
        })
    }

    /// Such a participant never votes Prepared, so its instance can only choose Aborted and a leader need not wait.
    fn has_aborted_unprepared(&self, t: TransactionId, site: NodeId) -> bool {
        self.votes.get(&(site, t)).map_or_else(|| self.ended.contains(&(site, t)), |vote| !vote.is_prepared())
    }

    /// Whether a quorum has promised the ballot, and its highest earlier vote, if any, is this one.
    fn is_safe(&self, t: TransactionId, vote: &Accepted) -> bool {
        let earlier = self.tallies(t, vote.site).filter(|(ballot, _)| **ballot < vote.ballot);
        let rivals = earlier.take_while(|(_, tally)| tally.is_prepared != vote.vote.is_prepared());
        let free = rivals.fold(NodeSet::all(self.nodes), |free, (_, tally)| free.without(tally.durable));
        free.iter().filter(|node| self.promised.get(&(*node, t)) >= Some(&vote.ballot)).count() >= self.quorum
    }

    fn is_only_value(&self, t: TransactionId, vote: &Accepted) -> bool {
        self.tallies(t, vote.site)
            .all(|(ballot, tally)| *ballot != vote.ballot || tally.is_prepared == vote.vote.is_prepared())
    }

    /// The model rule whose record the message lacks. These records are our way to keep one value per ballot across a
    /// restart, but not the only way. Notes an Aborted vote, so that `backs` rejects a later Prepared.
    fn follow_proposal(&mut self, node: NodeId, message: &Message) -> Option<CheckedRule> {
        let (t, own) = match message {
            Message::BeginCommit { txn, vote } => (txn.id, vote),
            Message::Phase2a { txn, ballot: Ballot::ZERO, votes, .. } => (txn.id, votes.first()?),
            Message::Phase2a { txn, ballot, .. } => {
                return (self.promised.get(&(node, txn.id)) < Some(ballot)).then_some(rule::PAXOS_LEADER);
            }
            _ => return None,
        };
        if own.vote.is_prepared() || self.votes.get(&(node, t)) == Some(&own.vote) {
            return None;
        }
        self.votes.entry((node, t)).or_insert_with(|| own.vote.clone());
        Some(rule::PAXOS_PARTICIPANT)
    }

    fn has_quorum(&self, message: &Message) -> bool {
        match message {
            Message::Phase2a { txn, ballot, votes, .. } if *ballot > Ballot::ZERO => {
                votes.iter().all(|vote| self.is_safe(txn.id, vote) && self.is_only_value(txn.id, vote))
            }
            Message::Decision { txn, outcome: Outcome::Commit } => {
                txn.participants.iter().all(|site| self.is_chosen(txn.id, site, true))
            }
            Message::Decision { txn, outcome: Outcome::Abort } => txn
                .participants
                .iter()
                .any(|site| self.is_chosen(txn.id, site, false) || self.has_aborted_unprepared(txn.id, site)),
            _ => true,
        }
    }

    fn backs(&self, node: NodeId, message: &Message) -> bool {
        let has_voted = |t, own: &Accepted| {
            self.votes
                .get(&(node, t))
                .is_some_and(|first| *first == own.vote || !(first.is_prepared() || own.vote.is_prepared()))
        };
        let has_accepted =
            |t, vote: &Accepted| self.accepted.get(&(node, t, vote.site)) >= Some(&vote.ballot);
        match message {
            Message::BeginCommit { txn, vote } => has_voted(txn.id, vote),
            Message::Phase2a { txn, ballot: Ballot::ZERO, votes, .. } => {
                votes.iter().all(|vote| has_voted(txn.id, vote))
            }
            Message::Phase1b { txn, ballot, votes } => {
                let is_reported = |site| {
                    let earlier = self.accepted.get(&(node, txn.id, site)).filter(|held| *held < ballot);
                    votes.iter().find(|vote| vote.site == site).map(|vote| &vote.ballot) >= earlier
                };
                self.promised.get(&(node, txn.id)) >= Some(ballot) && txn.participants.iter().all(is_reported)
            }
            Message::Phase2b { txn, votes } => votes.iter().all(|vote| has_accepted(txn.id, vote)),
            Message::Finished { up_to } => {
                up_to.iter().all(|t| self.closed.get(&(node, client_of(*t))) >= Some(t))
            }
            _ => true,
        }
    }
}

impl Judge<PaxosCommit> for Disks {
    fn new(setup: &ClusterSetup<PaxosCommit>) -> Self {
        Disks { nodes: setup.nodes, quorum: usize::from(setup.options.faults) + 1, ..Disks::default() }
    }

    fn durable(&mut self, node: NodeId, record: Record) {
        if let Record::Ended { id, .. } | Record::Voted { txn: Txn { id, .. }, vote: Vote::Aborted(_) } =
            record
        {
            self.ended.insert((node, id));
        }
        match record {
            Record::Voted { txn, vote } => {
                if !vote.is_prepared() {
                    raise(&mut self.closed, (node, client_of(txn.id)), txn.id);
                }
                self.votes.entry((node, txn.id)).or_insert(vote);
            }
            Record::Ended { id: t, .. } | Record::Closed { up_to: t } => {
                raise(&mut self.closed, (node, client_of(t)), t)
            }
            Record::Instances { txn, promised, votes } => {
                let before = self.promised.get(&(node, txn.id)).copied().unwrap_or(Ballot::ZERO);
                raise(&mut self.promised, (node, txn.id), promised);
                for vote in votes.iter() {
                    if self.tally(txn.id, vote).durable.insert(node) && vote.ballot < before {
                        self.found = Some(rule::PAXOS_DURABLE_STATE.violated(evidence!(
                            "{node} accepted {} after it had promised {before}",
                            "{node} 承诺 {before} 之后，又接受了 {}",
                            PaxosCommit::quote(vote)
                        )));
                    }
                    raise(&mut self.accepted, (node, txn.id, vote.site), vote.ballot);
                }
            }
            Record::Header | Record::Value { .. } | Record::Finished { .. } => {}
        }
    }

    fn replaced(&mut self, _: NodeId, _: Replacement) {}

    fn step(&mut self, cluster: &Cluster<PaxosCommit>, step: &Step<'_, PaxosCommit>) -> Option<String> {
        self.violation(cluster, step).map(|found| found.evidence)
    }

    fn violation(&mut self, _: &Cluster<PaxosCommit>, step: &Step<'_, PaxosCommit>) -> Option<RuleViolation> {
        let node = step.party?.node()?;
        let (mut found, mut departure) = (self.found.take(), None);
        let unbacked = |message| {
            evidence!(
                "{node} sent a message that its disk does not back: {}",
                "{node} 发送了没有持久化记录支持的消息：{}",
                PaxosCommit::quote_message(message)
            )
        };
        for effect in step.effects {
            if let EffectBody::Send { message, .. } = &effect.body
                && let Some(rule) = self.follow_proposal(node, message)
            {
                departure.get_or_insert(rule.violated(unbacked(message)));
            }
            match &effect.body {
                EffectBody::Append { record: Record::Voted { txn, vote: Vote::Prepared(_) } }
                    if self.ended.contains(&(node, txn.id)) =>
                {
                    found.get_or_insert(rule::PAXOS_DURABLE_STATE.violated(evidence!(
                        "{node} prepared {} after it had ended it",
                        "{node} 在 {} 结束之后又对它投了 Prepared",
                        txn.id
                    )));
                }
                EffectBody::Append { record: Record::Instances { txn, votes, .. } } => {
                    for vote in votes.iter() {
                        self.tally(txn.id, vote).written.insert(node);
                    }
                }
                EffectBody::Send { message, .. } if !self.backs(node, message) => {
                    found.get_or_insert(rule::PAXOS_DURABLE_STATE.violated(unbacked(message)));
                }
                EffectBody::Send { message, .. } if !self.has_quorum(message) => {
                    found.get_or_insert(rule::PAXOS_QUORUMS.violated(evidence!(
                        "{node} sent a message that no quorum of acceptors backs: {}",
                        "{node} 发送了没有法定人数的接受者支持的消息：{}",
                        PaxosCommit::quote_message(message)
                    )));
                }
                _ => {}
            }
        }
        found.or(departure)
    }
}
