//! What `lamplight check queue` draws and verifies. Every mode gets every fault; the monitor knows what each promises.
//!
//! The step checkers derive from each process's inputs what it may and must do, and compare that with its effects.

mod brokers;
mod consumers;
mod controllers;
mod coverage;
mod disks;
mod elections;
mod groups;
mod guarantees;
mod leaders;
mod process;
mod producers;
mod replica;
mod rule_names;
mod setups;
mod uplinks;

use lamplight_check::audit::Audit;
use lamplight_check::history::OperationOf;
use lamplight_check::node_step::PerNode;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{Checkable, FaultModel, Judgement, Tolerance, evidence};
use lamplight_protocol::{ClientId, NodeId};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Workload};

use self::producers::partition_of;
use self::setups::{
    fence_joining_follower, lose_power_repeatedly, restart_joining_follower, seek_regularly,
    spare_the_script, widen,
};
use crate::protocol::broker::Replica;
use crate::protocol::message::COUNT_MAX;
use crate::protocol::options::IN_FLIGHT_MAX;
use crate::protocol::{
    Acks, Answer, Assignor, Command, Delivery, OffsetReset, Operation, Options, Queue, Role,
};

const LOG_INVARIANTS: &str = "log invariants across every election";
const CONSUMPTION: &str = "the group reads every partition to its end";

fn has_controller_quorum(setup: &ClusterSetup<Queue>) -> bool {
    setup.nodes >= setup.options.first_controller() + 3
}

/// Whether the partition's owner is at the end of the committed log, and has nothing left to commit. After a reset,
/// the group's committed offset does not show this.
fn owner_is_at_end(cluster: &Cluster<Queue>, partition: u8, end: u64, last_epoch: Option<u32>) -> bool {
    let generation = cluster.monitor().metadata.group.generation;
    cluster.nodes().iter().flatten().any(|node| {
        let Role::Consumer(consumer) = &node.0 else { return false };
        consumer.generation == Some(generation)
            && consumer.batch.is_none()
            && consumer.claims.iter().any(|claim| {
                (claim.partition, claim.position) == (partition, end)
                    && claim.epochs.is_some_and(|epochs| epochs.last_fetched == last_epoch)
            })
    })
}

/// Whether the partition's owner has stopped it. The consumers' checker verifies that it had to.
fn awaits_seek(cluster: &Cluster<Queue>, partition: u8) -> bool {
    let generation = cluster.monitor().metadata.group.generation;
    cluster.nodes().iter().flatten().any(|node| {
        matches!(&node.0, Role::Consumer(consumer) if consumer.generation == Some(generation)
            && consumer.claims.iter().any(|claim| claim.partition == partition && claim.stopped.is_some()))
    })
}

impl Checkable for Queue {
    type Judge = ();

    const STEPS: u32 = 2_000;

    fn step_checkers(setup: &ClusterSetup<Self>) -> Vec<Box<dyn StepChecker<Self>>> {
        vec![
            Box::new(disks::DiskChecker::new(setup)),
            PerNode::<Self, uplinks::UplinkChecker>::boxed(setup),
            PerNode::<Self, brokers::BrokerChecker>::boxed(setup),
            PerNode::<Self, controllers::ControllerChecker>::boxed(setup),
            PerNode::<Self, producers::ProducerChecker>::boxed(setup),
            PerNode::<Self, consumers::ConsumerChecker>::boxed(setup),
            PerNode::<Self, guarantees::Guarantees>::boxed(setup),
            Box::new(coverage::Coverage::default()),
        ]
    }

    /// `brokers` counts the brokers. Producers, consumers and controllers are added.
    fn draw_setup(brokers: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        let acks = match stream.between(0, 9) {
            0 => Acks::Zero,
            1..=3 => Acks::One,
            _ => Acks::All,
        };
        let replication_factor = stream.between(brokers.min(3).into(), brokers.into()) as u16;
        let majority = replication_factor / 2 + 1;
        let heartbeat_us = stream.between(40_000, 100_000);
        let options = Options {
            brokers,
            producers: stream.between(1, 2) as u16,
            consumers: stream.between(1, 2) as u16,
            partitions: stream.between(1, 2) as u8,
            replication_factor,
            min_insync_replicas: if stream.chance(200_000) { 1 } else { majority },
            unclean_election: stream.chance(100_000),
            acks,
            idempotent: acks == Acks::All && stream.chance(650_000),
            max_in_flight: if stream.chance(300_000) { 1 } else { stream.between(2, 5) as u8 },
            delivery: if stream.chance(400_000) { Delivery::AtMostOnce } else { Delivery::AtLeastOnce },
            assignor: if stream.chance(500_000) { Assignor::Range } else { Assignor::RoundRobin },
            heartbeat_us,
            session_us: heartbeat_us * stream.between(2, 4),
            replica_lag_us: heartbeat_us * stream.between(2, 4),
            flush_us: stream.between(5_000, 400_000),
            retry_us: stream.between(40_000, 150_000),
            work_us: stream.between(1_000, 8_000),
            auto_offset_reset: match stream.between(0, 9) {
                0..=2 => None,
                3..=4 => Some(OffsetReset::Latest),
                5..=6 => Some(OffsetReset::Manual),
                _ => Some(OffsetReset::Earliest),
            },
            elect_last_known_leader: stream.chance(300_000),
            compare_offsets_only: stream.chance(300_000),
            ..Options::default()
        };
        let workload =
            Workload { think_us_mean: stream.between(20_000, 250_000), keys: 8, ..Workload::default() };
        let nodes = options.first_controller().saturating_add(if stream.chance(300_000) { 3 } else { 1 });
        let mut setup =
            ClusterSetup { nodes, clients: 2, options, workload: Some(workload), ..ClusterSetup::default() };
        if stream.chance(300_000) {
            widen(&mut setup, stream);
        }
        setup
    }

    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        let mut model = FaultModel::asynchronous(setup.nodes);
        // A single controller cannot recover from the loss of its disk.
        model.chaos.disks_lost_max = u16::from(has_controller_quorum(setup));
        model
    }

    fn harden(setup: &mut ClusterSetup<Self>, faults: &mut FaultModel, stream: &mut Stream) {
        let options = &mut setup.options;
        // Consumers rewind only if records that they have read are lost, which the safer options make rare.
        if options.auto_offset_reset.is_some() && stream.chance(200_000) {
            (options.min_insync_replicas, options.unclean_election, options.flush_us) = (1, true, 400_000);
            lose_power_repeatedly(setup, stream);
        } else if options.replication_factor > 1 && !has_controller_quorum(setup) && stream.chance(200_000) {
            spare_the_script(faults);
            if stream.chance(600_000) {
                restart_joining_follower(setup)
            } else {
                fence_joining_follower(setup)
            }
        } else if stream.chance(250_000) {
            lose_power_repeatedly(setup, stream);
        }
        if setup.options.auto_offset_reset == Some(OffsetReset::Manual) {
            seek_regularly(setup);
        }
        // A full window reaches the edge of what a leader deduplicates.
        if setup.options.idempotent && stream.chance(200_000) {
            setup.options.max_in_flight = IN_FLIGHT_MAX;
        }
    }

    fn draw_operation(&self, _: &ClusterSetup<Self>, _: &mut Stream) -> Option<Operation> {
        matches!(self.0, Role::Consumer(_)).then_some(Operation::Seek)
    }

    fn draw_command(
        cluster: &Cluster<Self>,
        _: ClientId,
        _: &[OperationOf<Self>],
        stream: &mut Stream,
    ) -> Option<Command> {
        let (key, count) =
            (stream.between(0, u16::MAX.into()) as u16, stream.between(0, u64::from(COUNT_MAX) + 1));
        // So many clients can fill a producer's buffer.
        if cluster.setup().clients > 4 && stream.chance(500_000) {
            return Some(Command::Send { key, count: COUNT_MAX });
        }
        stream.chance(200_000).then_some(Command::Send { key, count: count as u8 })
    }

    /// A broker counts as impaired until it is in all its ISRs, and so does a leader that is changing one. A broker's
    /// view can be stale, so the active controller counts as impaired until every partition has a spare replica. If
    /// there is only one spare, neither of the two may be close to being fenced, so their heartbeats must be answered.
    fn is_out(&self) -> bool {
        match &self.0 {
            Role::Broker(broker) => {
                let is_at_risk =
                    |replica: &Replica| broker.uplink.is_unanswered && replica.state.isr.len() <= 2;
                broker.replicas.iter().any(|it| !it.is_in_sync || it.is_changing_isr() || is_at_risk(it))
            }
            Role::Controller(controller) => {
                let is_degraded = match controller.draft() {
                    Some(draft) => {
                        draft.partitions != controller.committed.partitions
                            || draft.partitions.iter().any(|partition| partition.isr.len() < 2)
                    }
                    None => controller.raft.is_leader() || controller.raft.leader().is_none(),
                };
                controller.raft.is_out() || is_degraded
            }
            _ => false,
        }
    }

    fn remedy(&self) -> Option<Operation> {
        matches!(self.0, Role::Controller(_)).then_some(Operation::Readmit)
    }

    fn tolerance(setup: &ClusterSetup<Self>) -> Tolerance {
        let Options { replication_factor, min_insync_replicas, .. } = setup.options;
        Tolerance { down: u16::from(replication_factor > min_insync_replicas), ..Tolerance::default() }
    }

    fn may_impair(node: NodeId, setup: &ClusterSetup<Self>) -> bool {
        node.0 < setup.options.brokers
            || (node.0 >= setup.options.first_controller() && has_controller_quorum(setup))
    }

    /// A heartbeat must be answered before the next is due, and the controllers must be able to elect a leader.
    fn promises_progress(setup: &ClusterSetup<Self>) -> bool {
        let round_trip_us = lamplight_check::expectations::round_trip_us(setup);
        let controllers = setup.nodes.saturating_sub(setup.options.first_controller());
        round_trip_us < setup.options.heartbeat_us
            && lamplight_raft::protocol::group::Options::default().can_elect(controllers, round_trip_us)
    }

    /// The consumers may have thousands of records left to process when the clients stop.
    fn patience_us(setup: &ClusterSetup<Self>) -> u64 {
        (40 * setup.client.timeout_us).max(30_000_000) + 5_000 * setup.options.work_us
    }

    fn serves(answer: &Answer) -> bool {
        *answer != Answer::InvalidCount
    }

    fn is_crippled(cluster: &Cluster<Self>) -> bool {
        let controllers = cluster.setup().options.first_controller()..cluster.setup().nodes;
        let is_quarantined = |node: &Queue| matches!(&node.0, Role::Controller(it) if it.raft.is_out());
        let out = controllers.clone().filter(|node| cluster.node(NodeId(*node)).is_some_and(is_quarantined));
        2 * out.count() >= controllers.len()
    }

    /// A record goes to its key's partition, and the offsets that one leader acknowledges respect real-time order.
    fn judge(setup: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        let stored = history.iter().filter_map(|operation| match operation.answered {
            Some((step, Answer::Stored(receipt))) => Some((operation, step, receipt)),
            _ => None,
        });
        let stored: Vec<_> = stored.collect();
        for (index, &(first, ended, earlier)) in stored.iter().enumerate() {
            let (a, Command::Send { key, .. }) = (first.client, first.command);
            if earlier.partition != partition_of(key, setup.options.partitions) {
                return Judgement::Broken(evidence!(
                    "{a}'s key {key} went to partition {}",
                    "{a} 的键 {key} 进入了分区 {}",
                    earlier.partition
                ));
            }
            for &(second, _, later) in stored.iter().skip(index + 1) {
                if (earlier.partition, earlier.leader_epoch) == (later.partition, later.leader_epoch)
                    && (later.offset == earlier.offset
                        || (ended < second.asked && later.offset < earlier.offset))
                {
                    let (b, before, after) = (second.client, earlier.offset, later.offset);
                    return Judgement::Broken(evidence!(
                        "one leader gave {a} offset {before}, and {b} offset {after}",
                        "同一个领导者给了 {a} 位移 {before}，给了 {b} 位移 {after}"
                    ));
                }
            }
        }
        Judgement::Kept
    }

    /// Once the clients stop, every replica is in sync and has the whole log, and the group commits all of it.
    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        if Self::is_crippled(cluster) {
            return None;
        }
        let (options, monitor) = (&cluster.setup().options, cluster.monitor());
        for id in options.producer_nodes().map(NodeId) {
            if matches!(cluster.node(id), Some(Queue(Role::Producer(producer))) if producer.buffered() > 0) {
                return Some(evidence!("{id} has unacknowledged records", "{id} 还有未确认的记录"));
            }
        }
        for (partition, (ledger, deliveries)) in (0..).zip(&monitor.partitions) {
            let committed = &ledger.committed;
            for id in options.replicas(partition) {
                let replica =
                    cluster.node(id).and_then(Queue::broker).and_then(|broker| broker.replica(partition));
                if !replica.is_some_and(|replica| {
                    monitor.metadata.partition(partition).isr.contains(id)
                        && replica.is_in_sync
                        && replica.high_watermark == committed.end()
                        && replica.log.iter_from(0).eq(committed.iter_from(0))
                }) {
                    return Some(evidence!(
                        "{id} is not in sync with partition {partition}",
                        "{id} 没有与分区 {partition} 同步"
                    ));
                }
            }
            let end = committed.end();
            let is_consumed = if options.auto_offset_reset.is_some() {
                owner_is_at_end(cluster, partition, end, committed.last().map(|entry| entry.epoch))
                    && (deliveries.complete == end || !options.delivers_every_record())
            } else {
                monitor.metadata.group.offset(partition) >= end
            };
            if options.consumers > 0 && !is_consumed && !awaits_seek(cluster, partition) {
                return Some(evidence!(
                    "the group has not consumed all of partition {partition}",
                    "消费者组还没有消费完分区 {partition}"
                ));
            }
        }
        None
    }

    fn audit(cluster: &Cluster<Self>, _: &(), _: &[OperationOf<Self>], audit: &mut Audit) {
        let (monitor, anomalies) = (cluster.monitor(), cluster.monitor().anomalies());
        if monitor.partitions.iter().all(|(ledger, _)| ledger.baseline == 0) {
            audit.checked(LOG_INVARIANTS);
        } else {
            audit.skipped(LOG_INVARIANTS, "an election was unclean, or all its candidates had lost records");
        }
        let options = &cluster.setup().options;
        if options.consumers == 0 {
            audit.skipped(CONSUMPTION, "there are no consumers");
        } else if (0..options.partitions).any(|partition| awaits_seek(cluster, partition)) {
            audit.skipped(CONSUMPTION, "with auto_offset_reset = manual, a consumer waits for a seek");
        } else {
            audit.checked(CONSUMPTION);
        }
        audit.count("partitions stopped for a seek", monitor.stops);
        audit.hazard("records lost", anomalies.lost);
        audit.hazard("records duplicated", anomalies.duplicated);
        audit.hazard("records reordered", anomalies.reordered);
        audit.hazard("records skipped by the group", anomalies.skipped);
        audit.hazard("records processed again", anomalies.reprocessed);
        audit.count("log truncations", monitor.truncations);
        audit.count("retries recognized as duplicates", monitor.deduplications);
        audit.count("offset commits fenced", monitor.fenced_commits);
        audit.count("truncations detected by consumers", monitor.rewinds);
    }
}
