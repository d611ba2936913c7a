//! What `lamplight check locks` draws and verifies.
//!
//! With fencing, no update may be lost under any fault. Without it, a lock promises that only while its timing assumptions
//! hold, so those runs have crashes, partitions and message loss, but no pauses, delays, clock jumps or failovers.
//! Any of those faults can expire a ZooKeeper session unnoticed, so an unfenced ZooKeeper lock gets only slow disks, and the
//! crashes of the liveness phase.

mod etcd_client;
mod etcd_history;
mod etcd_server;
mod fencing;
mod journal;
mod redis_client;
mod redis_server;
mod rule_names;
mod rules;
mod storage;
mod turn;
mod worker;
mod zookeeper_client;
mod zookeeper_server;

use lamplight_check::audit::Audit;
use lamplight_check::draw::one_of_or;
use lamplight_check::history::OperationOf;
use lamplight_check::node_step::PerNode;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{Checkable, FaultModel, Judgement, Tolerance, evidence, evidence_word};
use lamplight_protocol::NodeId;
use lamplight_sim::random::Stream;
use lamplight_sim::{Chaos, Cluster, ClusterSetup, Intervention, Scripted, Unsynced, Workload};

use crate::protocol::worker::Phase;
use crate::protocol::{Answer, Command, Locks, Operation, Options, Persistence, Service};

const WORKERS: u16 = 3;
const MUTUAL_EXCLUSION: &str = "mutual exclusion";

fn servers(setup: &ClusterSetup<Locks>) -> u16 {
    setup.options.servers(setup.nodes).len() as u16
}

/// Makes the workers' clocks slow and the servers' clocks fast, within what the last tenth of the TTL allows for. Without
/// fencing, that tenth must also cover a write in flight. Setting a Redis server's clock would move its expiry times.
fn drift_apart(setup: &mut ClusterSetup<Locks>) {
    let options = &setup.options;
    let ppm = if options.fencing { 40_000 } else { 20_000 };
    let workers = (0..options.workers).map(|node| (node, -ppm));
    let servers = options.servers(setup.nodes).filter(|_| !options.uses_redis()).map(|node| (node, ppm));
    for (node, drift_ppm) in workers.chain(servers) {
        let act = Intervention::Clock { node: NodeId(node), skew_us: 0, drift_ppm };
        setup.script.push(Scripted { at_us: 0, from_leader: false, act });
    }
}

fn cut_power_repeatedly(setup: &mut ClusterSetup<Locks>, stream: &mut Stream) {
    if setup.options.fencing {
        setup.options.persistence = one_of_or(Persistence::Off, &[Persistence::Everysec], stream);
    }
    setup.options.work_us = setup.options.ttl_us / 3;
    let mut at_us = 0;
    for _ in 0..6 {
        at_us += stream.between(200_000, 700_000);
        for node in setup.options.servers(setup.nodes).map(NodeId) {
            let crash = Intervention::Crash { node, unsynced: Unsynced::Lost, unsent: 0 };
            let acts = [crash, Intervention::Restart { node }];
            setup.script.extend(acts.map(|act| Scripted { at_us, from_leader: false, act }));
        }
    }
}

impl Checkable for Locks {
    type Judge = ();

    const STEPS: u32 = 2_500;
    const OPERATION_KINDS: &'static [&'static str] = &["failover"];

    fn step_checkers(setup: &ClusterSetup<Self>) -> Vec<Box<dyn StepChecker<Self>>> {
        vec![
            PerNode::<Self, rules::Process>::boxed(setup),
            PerNode::<Self, fencing::Fencing>::boxed(setup),
            PerNode::<Self, zookeeper_server::ZookeeperServer>::boxed(setup),
        ]
    }

    /// `servers` counts the lock servers. The workers and the storage node are added.
    fn draw_setup(servers: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        let service =
            one_of_or(Service::Redis, &[Service::Redlock, Service::Etcd, Service::Zookeeper], stream);
        let fencing = stream.chance(if service == Service::Zookeeper { 800_000 } else { 500_000 });
        let persistence = match service {
            // A single primary that forgets a lock breaks mutual exclusion even in a timely network.
            Service::Redis if !fencing => Persistence::Always,
            _ => one_of_or(Persistence::Off, &[Persistence::Everysec, Persistence::Always], stream),
        };
        let mut options = Options {
            service,
            workers: one_of_or(WORKERS, &[1, 2, WORKERS, WORKERS, WORKERS, 5, 16], stream),
            fencing,
            persistence,
            ttl_us: stream.between(250_000, 450_000),
            work_us: stream.between(2_000, 100_000),
            retry_us: stream.between(60_000, 90_000),
            watch_all: stream.chance(250_000),
            ..Options::default()
        };
        match (options.uses_redis(), fencing && stream.chance(250_000)) {
            (true, true) => {
                (options.ttl_us, options.work_us) = (options.ttl_us / 5, options.work_us / 10 + 1_000)
            }
            (true, false) => {}
            // The holder must renew its lease or session during the critical section.
            (false, true) => options.work_us = options.ttl_us,
            (false, false) => options.ttl_us *= 2,
        }
        let workload = Workload { think_us_mean: stream.between(1_000, 80_000), ..Workload::default() };
        let nodes = servers.saturating_add(options.workers + 1);
        ClusterSetup { nodes, clients: 3, options, workload: Some(workload), ..ClusterSetup::default() }
    }

    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        let mut model = FaultModel::asynchronous(setup.nodes);
        model.chaos.disks_lost_max = u16::from(servers(setup) >= 3 && setup.options.fencing);
        if !setup.options.fencing {
            model.chaos = Chaos { pause: 0, delay: 0, duplicate: 0, hold: 0, clock: 0, ..model.chaos };
            model.networks.clear();
            model.asynchronous = false;
            if setup.options.service == Service::Zookeeper {
                model.chaos = Chaos { crash: 0, partition: 0, cut: 0, drop: 0, loss_ppm: 0, ..model.chaos };
            }
        }
        model
    }

    /// In some runs, all Redis servers lose power together several times while long critical sections are contended.
    /// Random crashes rarely make a majority forget the same lock. In others, the clocks drift apart.
    fn harden(setup: &mut ClusterSetup<Self>, _: &mut FaultModel, stream: &mut Stream) {
        if stream.chance(300_000) {
            drift_apart(setup);
        }
        if setup.options.uses_redis() && stream.chance(600_000) {
            cut_power_repeatedly(setup, stream);
        }
        // A lock that ends too early does harm only if its holder is still working. A crowd would make the run too long.
        let options = &mut setup.options;
        if options.fencing && options.workers <= WORKERS && stream.chance(300_000) {
            options.work_us =
                options.ttl_us * if options.uses_redis() { 3 } else { stream.between(4, 12) } / 4;
        }
    }

    fn draw_operation(&self, setup: &ClusterSetup<Self>, _: &mut Stream) -> Option<Operation> {
        (setup.options.fencing && !self.redis()?.is_primary).then_some(Operation::Promote)
    }

    fn operation_kind(_: &Operation) -> &'static str {
        "failover"
    }

    fn tolerance(setup: &ClusterSetup<Self>) -> Tolerance {
        // Redis has no automatic failover here.
        let down =
            if setup.options.service == Service::Redis { 0 } else { servers(setup).saturating_sub(1) / 2 };
        Tolerance { down, ..Tolerance::default() }
    }

    fn may_impair(node: NodeId, setup: &ClusterSetup<Self>) -> bool {
        setup.options.servers(setup.nodes).contains(&node.0)
    }

    /// The lock must outlast the critical section, and a worker must wait long enough for a response.
    fn promises_progress(setup: &ClusterSetup<Self>) -> bool {
        let round_trip_us = lamplight_check::expectations::round_trip_us(setup);
        let work_us = if setup.options.uses_redis() { setup.options.work_us } else { 0 };
        // Redlock contenders whose attempts overlap split the servers, so a crowd needs a longer backoff.
        let crowd = if setup.options.service == Service::Redlock {
            setup.options.workers.saturating_sub(WORKERS)
        } else {
            0
        };
        let servers = setup.options.servers(setup.nodes).len() as u16;
        let can_elect = setup.options.service != Service::Etcd
            || lamplight_raft::protocol::group::Options::default().can_elect(servers, round_trip_us);
        can_elect
            && round_trip_us * u64::from(crowd.max(1)) < setup.options.retry_us
            && work_us + 4 * round_trip_us < setup.options.validity_us()
    }

    /// Every worker can hold a copy of every client's command, and runs it in a critical section of its own.
    fn patience_us(setup: &ClusterSetup<Self>) -> u64 {
        let sections = 6 * u64::from(setup.clients) * u64::from(setup.options.workers);
        (40 * setup.client.timeout_us).max(30_000_000).max(sections * setup.options.work_us)
    }

    /// Redis keeps no queue, so a worker can lose every race.
    fn may_pass_over(setup: &ClusterSetup<Self>) -> bool {
        setup.options.uses_redis()
    }

    fn is_crippled(cluster: &Cluster<Self>) -> bool {
        cluster.node(cluster.setup().options.storage()).is_some_and(|storage| storage.register().is_none())
    }

    /// The counter is linearizable, except that a retried increment can count more than once.
    fn judge(_: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        let answered = history.iter().filter_map(|operation| match operation.answered {
            Some((step, Answer::Value(value))) => Some((operation, step, value)),
            _ => None,
        });
        let answered: Vec<_> = answered.collect();
        for (index, &(first, ended, earlier)) in answered.iter().enumerate() {
            for &(second, _, later) in answered.iter().skip(index + 1) {
                let (a, b, increments) = (first.client, second.client, second.command == Command::Increment);
                if increments && first.command == Command::Increment && earlier == later {
                    return Judgement::Broken(evidence!(
                        "the increments of {a} and {b} both returned {later}",
                        "{a} 和 {b} 的加一都返回了 {later}"
                    ));
                }
                if ended < second.asked && later < earlier + u64::from(increments) {
                    let command = if increments {
                        evidence_word!("increment", "加一")
                    } else {
                        evidence_word!("read", "读取")
                    };
                    return Judgement::Broken(evidence!(
                        "{a} saw {earlier}, and then {b}'s {command} returned {later}",
                        "{a} 已看到 {earlier}，之后 {b} 的{command}却返回了 {later}"
                    ));
                }
            }
        }
        Judgement::Kept
    }

    /// Deadlock freedom: once the clients stop, every worker finishes, and no server lists an owner or a waiter.
    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        if Self::is_crippled(cluster) {
            return None;
        }
        (0..).map(NodeId).zip(cluster.nodes()).find_map(|(id, node)| {
            let node = node.as_ref().filter(|node| !node.is_out())?;
            if node.worker().is_some_and(|worker| worker.phase != Phase::Idle) {
                return Some(evidence!("{id} has not finished its commands", "{id} 尚未执行完它的命令"));
            }
            node.queue().first().map(|owner| {
                evidence!(
                    "{id} still lists {owner} as the owner of the lock",
                    "{id} 仍把 {owner} 列为锁的持有者"
                )
            })
        })
    }

    fn audit(cluster: &Cluster<Self>, _: &(), _: &[OperationOf<Self>], audit: &mut Audit) {
        let (monitor, options) = (cluster.monitor(), &cluster.setup().options);
        if monitor.exclusion.excused == 0 {
            audit.checked(MUTUAL_EXCLUSION);
        } else {
            audit.skipped(MUTUAL_EXCLUSION, "a fault or an expired session excused at least one overlap");
        }
        audit.hazard("two workers believe they hold the lock", monitor.hazards);
        audit.count("accesses rejected by a fencing token", monitor.rejections);
        audit.count("waiters woken by a watch", monitor.wakeups);
        audit.count("runs without fencing", u64::from(!options.fencing));
        for (service, name) in [
            (Service::Redis, "runs on Redis"),
            (Service::Redlock, "runs on Redlock"),
            (Service::Etcd, "runs on etcd"),
            (Service::Zookeeper, "runs on ZooKeeper"),
        ] {
            audit.count(name, u64::from(options.service == service));
        }
    }
}
