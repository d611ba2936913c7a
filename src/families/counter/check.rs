//! What `lamplight check counter` draws and verifies.

use std::collections::BTreeSet;

use lamplight_check::history::OperationOf;
use lamplight_check::node_step::{NodeModel, NodeStep, PerNode, Stop};
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{Checkable, FaultModel, Judgement, Tolerance, evidence, require};
use lamplight_protocol::NodeSet;
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Workload};

use crate::protocol::{Counter, GossipTimer, Options, Reply};

/// A node sends its vector to every peer in each round.
struct GossipModel;

impl NodeModel<Counter> for GossipModel {
    type Shared = ();
    // A counter that gossips to one random peer would also converge, so this is not a guarantee.
    const RULE: CheckedRule = CheckedRule::model("counter/gossip");
    const CHECKS_DISKS: bool = false;

    fn start(_: &mut NodeStep<'_, Counter>, _: Option<Self>, _: &mut ()) -> Result<Option<Self>, Stop> {
        Ok(Some(GossipModel))
    }

    fn step(&mut self, step: &mut NodeStep<'_, Counter>, _: &mut ()) -> Result<(), Stop> {
        if step.fired(GossipTimer) {
            let peers = NodeSet::all(step.nodes).without(NodeSet::of(step.id));
            require!(
                step.receivers(|_| true) == peers,
                "does not gossip to every peer",
                "没有向所有其他节点发送 gossip"
            );
        }
        Ok(step.must_run(GossipTimer)?)
    }
}

impl Checkable for Counter {
    type Judge = ();

    const STEPS: u32 = 1_500;

    fn step_checkers(setup: &ClusterSetup<Self>) -> Vec<Box<dyn StepChecker<Self>>> {
        vec![PerNode::<Self, GossipModel>::boxed(setup)]
    }

    fn draw_setup(nodes: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        let options = Options { gossip_us: stream.between(20_000, 200_000), ..Options::default() };
        let workload = Workload { think_us_mean: stream.between(1_000, 40_000), ..Workload::default() };
        ClusterSetup { nodes, clients: 3, options, workload: Some(workload), ..ClusterSetup::default() }
    }

    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        FaultModel::asynchronous(setup.nodes)
    }

    fn tolerance(setup: &ClusterSetup<Self>) -> Tolerance {
        Tolerance { down: setup.nodes.saturating_sub(1), ..Tolerance::default() }
    }

    /// Two increments that share a node and a count would merge into one.
    fn judge(_: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        let mut seen = BTreeSet::new();
        for operation in history {
            if let Some((_, Reply::Added(node, own))) = operation.answered
                && !seen.insert((node, own))
            {
                return Judgement::Broken(evidence!(
                    "{node} acknowledged two increments as number {own}",
                    "{node} 用同一个计数 {own} 确认了两次加一操作"
                ));
            }
        }
        Judgement::Kept
    }

    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        let sums = || cluster.nodes().iter().flatten().map(Counter::sum);
        let (min, max) = (sums().min()?, sums().max()?);
        (min < max).then(|| {
            evidence!(
                "the replicas have not converged: they read {min} to {max}",
                "各副本尚未收敛，读到的值从 {min} 到 {max} 不等"
            )
        })
    }
}
