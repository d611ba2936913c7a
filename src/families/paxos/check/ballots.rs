//! P2c ("Paxos Made Simple" §2.2), computed from the promises and votes that have ever been durable.
//!
//! The monitors notice an unsafe proposal only if another value is chosen, which takes several more faults.

use std::collections::BTreeMap;

use lamplight_check::evidence;
use lamplight_check::rule::RuleViolation;
use lamplight_protocol::{NodeId, NodeSet};

use super::rule_names as rule;
use crate::protocol::Ballot;
use crate::protocol::multi::Slot;

/// The lowest slots and ballots are forgotten first, which cannot make a safe proposal look unsafe.
const PROPOSALS_MAX: usize = 4_096;

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Ballots<V> {
    phase_1_quorum: u16,
    promises: BTreeMap<NodeId, Option<Ballot>>,
    /// Each value with the acceptors that voted for it. Single-decree Paxos uses slot 0.
    proposals: BTreeMap<(Slot, Ballot), (V, NodeSet)>,
}

impl<V: Clone + PartialEq> Ballots<V> {
    pub(super) fn new(acceptors: NodeSet, phase_1_quorum: u16) -> Self {
        let promises = acceptors.iter().map(|node| (node, None)).collect();
        Ballots { phase_1_quorum, promises, proposals: BTreeMap::new() }
    }

    pub(super) fn promise(&mut self, node: NodeId, ballot: Option<Ballot>) {
        self.promises.entry(node).and_modify(|promise| *promise = ballot.max(*promise));
    }

    /// Returns the value that was first accepted in this ballot.
    pub(super) fn accept(&mut self, node: NodeId, slot: Slot, ballot: Ballot, value: &V) -> &V {
        let (first, voters) = self.entry(slot, ballot, value);
        if voters.is_empty() {
            first.clone_from(value);
        }
        voters.insert(node);
        first
    }

    fn entry(&mut self, slot: Slot, ballot: Ballot, value: &V) -> &mut (V, NodeSet) {
        if self.proposals.len() > PROPOSALS_MAX {
            self.proposals.pop_first();
        }
        self.proposals.entry((slot, ballot)).or_insert_with(|| (value.clone(), NodeSet::EMPTY))
    }

    /// A phase 1 quorum must have promised the ballot, and cast no vote since the last ballot that proposed this value.
    pub(super) fn propose(&mut self, slot: Slot, ballot: Ballot, value: &V) -> Option<RuleViolation> {
        self.entry(slot, ballot, value);
        let earlier = self.proposals.range(..(slot, ballot)).rev();
        let rivals = earlier.take_while(|((at, _), (other, _))| *at == slot && other != value);
        let opposed = rivals.fold(NodeSet::EMPTY, |all, (_, (_, voters))| all.union(*voters));
        let support = self
            .promises
            .iter()
            .filter(|(node, promise)| **promise >= Some(ballot) && !opposed.contains(**node));
        (support.count() < self.phase_1_quorum.into()).then(|| {
            rule::SAFE_PROPOSAL.violated(evidence!(
                "{} proposed a value in ballot {ballot} that no quorum of promises allows",
                "{} 以提案编号 {ballot} 提议了一个值，但没有法定人数的承诺允许该值",
                ballot.node
            ))
        })
    }
}
