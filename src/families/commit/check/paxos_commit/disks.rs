//! Checks that every vote, promise and acknowledgment that leaves a node is backed by a durable record.

use std::collections::BTreeMap;

use lamplight_check::evidence;
use lamplight_check::judge::{Judge, Replacement};
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_sim::{Cluster, ClusterSetup, Step};

use super::words;
use crate::protocol::TransactionId;
use crate::protocol::paxos_commit::message::client_of;
use crate::protocol::paxos_commit::{Accepted, Ballot, Message, PaxosCommit, Record, Vote};

/// What each node's disk has ever held.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Disks {
    votes: BTreeMap<(NodeId, TransactionId), Vote>,
    promised: BTreeMap<(NodeId, TransactionId), Ballot>,
    /// By acceptor, transaction and instance.
    accepted: BTreeMap<(NodeId, TransactionId, NodeId), Ballot>,
    /// By participant and client.
    closed: BTreeMap<(NodeId, u32), TransactionId>,
}

fn raise<K: Ord, V: Ord + Copy>(map: &mut BTreeMap<K, V>, key: K, value: V) {
    map.entry(key).and_modify(|known| *known = value.max(*known)).or_insert(value);
}

impl Disks {
    fn backs(&self, node: NodeId, message: &Message) -> bool {
        let has_voted = |t, own: &Accepted| self.votes.get(&(node, t)) == Some(&own.vote);
        let has_accepted =
            |t, vote: &Accepted| self.accepted.get(&(node, t, vote.site)) >= Some(&vote.ballot);
        match message {
            Message::BeginCommit { txn, vote } => has_voted(txn.id, vote),
            Message::Phase2a { txn, ballot: Ballot::ZERO, votes, .. } => {
                votes.iter().all(|vote| has_voted(txn.id, vote))
            }
            // A leader proposes only in a ballot that its own acceptor has durably promised.
            Message::Phase1b { txn, ballot, .. } | Message::Phase2a { txn, ballot, .. } => {
                self.promised.get(&(node, txn.id)) >= Some(ballot)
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
    fn new(_: &ClusterSetup<PaxosCommit>) -> Self {
        Disks::default()
    }

    fn durable(&mut self, node: NodeId, record: Record) {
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
                raise(&mut self.promised, (node, txn.id), promised);
                for vote in votes.iter() {
                    raise(&mut self.accepted, (node, txn.id, vote.site), vote.ballot);
                }
            }
            Record::Header | Record::Value { .. } | Record::Finished { .. } => {}
        }
    }

    fn replaced(&mut self, _: NodeId, _: Replacement) {}

    fn step(&mut self, _: &Cluster<PaxosCommit>, step: &Step<'_, PaxosCommit>) -> Option<String> {
        let node = step.party?.node()?;
        step.effects.iter().find_map(|effect| match &effect.body {
            EffectBody::Send { message, .. } if !self.backs(node, message) => Some(evidence!(
                "{node} sent a message that its disk does not back: {}",
                "{node} 发送了没有持久化记录支持的消息：{}",
                words::message(message)
            )),
            _ => None,
        })
    }
}
