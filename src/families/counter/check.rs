//! What `lamplight check counter` draws and verifies.

use std::collections::BTreeSet;

use lamplight_check::history::OperationOf;
use lamplight_check::{Checkable, FaultModel, Judgement, Tolerance, evidence};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Workload};

use crate::protocol::{Counter, Options, Reply};

impl Checkable for Counter {
    type Judge = ();

    const STEPS: u32 = 1_500;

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
