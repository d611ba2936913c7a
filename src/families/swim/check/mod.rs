//! What `lamplight check swim` draws and verifies.

mod accuracy;
mod detector;
mod guarantees;
mod heartbeats;
mod list;
mod member;
mod probes;
mod rule_names;
mod rumors;
mod turn;

use lamplight_check::audit::Audit;
use lamplight_check::evidence::language;
use lamplight_check::history::OperationOf;
use lamplight_check::node_step::PerNode;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{Checkable, FaultModel, Judgement, Tolerance, evidence};
use lamplight_protocol::{NodeId, Standing, Watched};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Intervention, LinkOptions, Scripted, Workload};

use crate::describe;
use crate::protocol::{Answer, Detector, Operation, Options, State, Swim};

/// Heavy loss makes suspicions and refutations cross. Then no message arrives, so gossip cannot hide a node's mistake.
fn flap_then_isolate(setup: &mut ClusterSetup<Swim>, stream: &mut Stream) {
    let options = &mut setup.options;
    (options.indirect_probes, options.gossip_fanout, options.confirmations) = (0, 0, 0);
    options.suspicion_periods = stream.between(4, 12) as u16;
    let isolated = stream.between(10, 30);
    let healed = isolated + u64::from(options.suspicion_periods) + 4;
    let phases = [(1, 500_000), (isolated, 1_000_000), (healed, setup.network.loss_ppm)];
    setup.script.extend(phases.map(|(periods, loss_ppm)| {
        let act = Intervention::Network { options: LinkOptions { loss_ppm, ..setup.network } };
        Scripted { at_us: periods * options.period_us, from_leader: false, act }
    }));
}

impl Checkable for Swim {
    type Judge = ();

    const STEPS: u32 = 1_500;
    const OPERATION_KINDS: &'static [&'static str] = &["leave", "join", "slow"];

    fn step_checkers(setup: &ClusterSetup<Self>) -> Vec<Box<dyn StepChecker<Self>>> {
        vec![
            PerNode::<Self, detector::Process>::boxed(setup),
            PerNode::<Self, guarantees::Guarantees>::boxed(setup),
        ]
    }

    fn draw_setup(nodes: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        let detector = match stream.between(0, 5) {
            0 if nodes <= 32 => Detector::Heartbeat,
            1 if nodes <= 32 => Detector::Phi,
            2 | 3 => Detector::Swim,
            _ => Detector::Lifeguard,
        };
        let period_us = stream.between(60_000, 120_000);
        let mut options = Options {
            detector,
            period_us,
            timeout_us: stream.between(2 * period_us, 4 * period_us),
            phi_threshold: stream.between(2, 12) as u16,
            phi_window: stream.between(2, 30) as u16,
            phi_pause_us: stream.between(0, 1) * period_us,
            ack_timeout_us: period_us / 3,
            indirect_probes: stream.between(0, 3) as u16,
            suspicion_periods: stream.between(0, 4) as u16,
            confirmations: stream.between(0, 3) as u16,
            gossip_fanout: stream.between(0, 2) as u16,
            push_pull_periods: stream.between(2, 12) as u16,
            ..Options::default()
        };
        options.fixed_ack_timeout = stream.chance(500_000);
        if stream.chance(300_000) {
            options.ack_timeout_us = stream.between(period_us / 10, period_us - 1);
        }
        let workload = Workload { think_us_mean: 300_000, ..Workload::default() };
        ClusterSetup { nodes, options, workload: Some(workload), ..ClusterSetup::default() }
    }

    /// No quorum is involved, so any number of disks can be lost.
    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        let mut faults = FaultModel::asynchronous(setup.nodes);
        faults.chaos.disks_lost_max = setup.nodes;
        faults.chaos.victims_max = setup.nodes.saturating_sub(1);
        faults
    }

    /// Most random faults are repaired before a detector notices them. In some runs they last. Others have options at their limits.
    fn harden(setup: &mut ClusterSetup<Self>, faults: &mut FaultModel, stream: &mut Stream) {
        let chaos = &mut faults.chaos;
        match stream.between(0, 3) {
            0 => chaos.restart = 0,
            1 => (chaos.heal, chaos.crash, chaos.lose_disk, chaos.corrupt_tail) = (0, 0, 0, 0),
            _ => {}
        }
        let options = &mut setup.options;
        for _ in 0..stream.between(0, 2) {
            match stream.between(0, 7) {
                0 => options.phi_deviation_us_min = stream.between(1_000, 2 * options.period_us),
                1 => (options.phi_threshold, options.phi_window) = (100, 1_000),
                2 => options.indirect_probes = 100,
                3 => options.gossip_fanout = 100,
                4 => options.push_pull_periods = 1,
                5 => options.confirmations = 100,
                6 => options.suspicion_periods = stream.between(5, 12) as u16,
                _ => options.timeout_us = options.period_us * 3 / 2,
            }
        }
        // The defaults, which are memberlist's and Akka's.
        if stream.chance(100_000) {
            (options.fixed_ack_timeout, options.phi_pause_us) = (true, 300_000);
        }
        if options.detector.probes() && stream.chance(150_000) {
            flap_then_isolate(setup, stream);
        }
    }

    fn draw_operation(&self, _: &ClusterSetup<Self>, stream: &mut Stream) -> Option<Operation> {
        Some(match stream.between(0, 3) {
            0 => Operation::Leave,
            1 => Operation::Join,
            _ if stream.chance(150_000) => Operation::Slow { ms: 0, stalls: 0 },
            _ => Operation::Slow { ms: stream.between(20, 800) as u16, stalls: stream.between(1, 4) as u16 },
        })
    }

    fn operation_kind(operation: &Operation) -> &'static str {
        match operation {
            Operation::Leave => "leave",
            Operation::Join => "join",
            Operation::Slow { .. } => "slow",
        }
    }

    fn remedy(&self) -> Option<Operation> {
        (self.lane().standing == Standing::Out).then_some(Operation::Join)
    }

    fn tolerance(setup: &ClusterSetup<Self>) -> Tolerance {
        Tolerance::of_any(setup.nodes.saturating_sub(1))
    }

    /// Accuracy is eventual only if the repaired cluster is timely, and the checker does not repair a slow node.
    fn promises_agreement(setup: &ClusterSetup<Self>) -> bool {
        let stays_slow = setup.script.iter().any(|scripted| {
            matches!(
                scripted.act,
                Intervention::Operation { operation: Operation::Slow { ms: 1.., stalls: 0 }, .. }
            )
        });
        let round_trip_us = 2 * (setup.network.latency_us_min + setup.network.jitter_us_mean);
        !stays_slow && round_trip_us < setup.options.period_us
    }

    /// A restarted or unhealthy member can need a whole round of push-pull exchanges, at up to eight times the period.
    fn patience_us(setup: &ClusterSetup<Self>) -> u64 {
        let Options { period_us, push_pull_periods, .. } = setup.options;
        let round_us = period_us * u64::from(push_pull_periods) * u64::from(setup.nodes);
        (16 * round_us).max(40 * setup.client.timeout_us)
    }

    fn judge(_: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        let without_itself = history.iter().find_map(|operation| match operation.answered {
            Some((_, Answer::Members(node, members))) if !members.contains(node) => Some(node),
            _ => None,
        });
        without_itself.map_or(Judgement::Kept, |node| {
            Judgement::Broken(evidence!(
                "{node} returned a list without itself",
                "{node} 返回的列表不含它自己"
            ))
        })
    }

    fn audit(cluster: &Cluster<Self>, _: &(), _: &[OperationOf<Self>], audit: &mut Audit) {
        let quality = &cluster.monitor().quality;
        audit.count("crashes detected by every healthy node", quality.detections);
        audit.count("indirect acks", quality.indirect_acks);
        audit.count("refutations", quality.refutations);
        audit.hazard("false positives", quality.false_positives);
    }

    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        let mut nodes = (0..).map(NodeId).zip(cluster.nodes());
        let (id, _) = nodes.find(|(_, node)| !node.as_ref().is_some_and(Swim::is_active))?;
        Some(evidence!("{id} has not rejoined", "{id} 还没有重新加入"))
    }

    /// Every node must list every node as alive, in that node's current incarnation.
    fn differing(cluster: &Cluster<Self>) -> Option<String> {
        let nodes =
            || (0..).map(NodeId).zip(cluster.nodes()).filter_map(|(id, node)| Some((id, node.as_ref()?)));
        nodes().find_map(|(id, node)| {
            let own = node.own().unwrap_or_default();
            nodes().find_map(|(observer, other)| {
                let belief = *other.view().get(id.index())?;
                (belief != own || belief.state != State::Alive).then(|| {
                    evidence!(
                        "{observer} lists {id} as {}, but it is running in incarnation {}",
                        "{observer} 将 {id} 记为{}，但它正以 incarnation {} 运行",
                        describe::belief(belief, language()),
                        own.incarnation
                    )
                })
            })
        })
    }
}
