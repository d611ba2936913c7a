//! An entry is applied only after a majority of its group has made it durable. Every response comes from applied entries.

use std::collections::BTreeMap;

use lamplight_check::evidence;
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_sim::{Cluster, ClusterSetup, Step};

use crate::check::rule_names::DURABLE_MAJORITY;
use crate::protocol::{GroupId, Options, Record, Transactions};

pub(super) struct Durability {
    options: Options,
    nodes: u16,
    groups: BTreeMap<GroupId, Copies>,
}

#[derive(Default)]
struct Copies {
    /// The highest index that any replica has applied.
    applied: u64,
    /// The nodes on whose disks each later entry has been durable, by index and term.
    holders: BTreeMap<(u64, u64), NodeSet>,
}

impl Durability {
    pub(super) fn new(setup: &ClusterSetup<Transactions>) -> Durability {
        Durability { options: setup.options.clone(), nodes: setup.nodes, groups: BTreeMap::new() }
    }

    fn copies(&mut self, node: NodeId) -> Option<&mut Copies> {
        Some(self.groups.entry(self.options.group_of(node, self.nodes)?).or_default())
    }
}

impl StepChecker<Transactions> for Durability {
    fn rule(&self) -> CheckedRule {
        DURABLE_MAJORITY
    }

    fn checks_disks(&self) -> bool {
        true
    }

    fn durable(&mut self, node: NodeId, record: &Record) {
        if let Record::Entry { index, entry } = record
            && let Some(copies) = self.copies(node).filter(|copies| *index > copies.applied)
        {
            copies.holders.entry((*index, entry.term)).or_default().insert(node);
        }
    }

    fn step(&mut self, cluster: &Cluster<Transactions>, step: &Step<'_, Transactions>) -> Option<String> {
        let (node, replicas) = (step.party?.node()?, self.options.replicas(self.nodes));
        let raft = cluster.node(node)?.raft()?;
        let index = raft.applied_index();
        let copies = self.copies(node).filter(|copies| index > copies.applied)?;
        let holders = raft.log().term(index).and_then(|term| copies.holders.get(&(index, term)));
        let durable = holders.map_or(0, |holders| holders.len());
        (copies.applied, copies.holders) = (index, copies.holders.split_off(&(index + 1, 0)));
        (2 * durable <= replicas).then(|| {
            evidence!(
                "{node} applies entry {index}, which is durable on only {durable} of {replicas} replicas",
                "{node} 应用了条目 {index}，但 {replicas} 个副本中只有 {durable} 个已将它持久化"
            )
        })
    }
}
