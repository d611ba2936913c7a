//! How the store of consistent hashing is checked.
//!
//! It promises availability and not one copy, so a read may miss a write that was acknowledged (Dynamo §2.3), unless quorums are
//! strict and R + W > N; see `freshness`.
//! What a client is told must all the same have been written by somebody, no acknowledged write may be lost,
//! which the monitor sees, and all replicas must agree in the end. What the disks say of it is judged in `judge`.

mod commands;
mod freshness;
mod judge;
mod rule_names;
mod rules;
mod writes;

use std::collections::BTreeSet;

use lamplight_check::annotations::Annotations;
use lamplight_check::audit::Audit;
use lamplight_check::checkable::Tolerance;
use lamplight_check::draw::one_of;
use lamplight_check::evidence::language;
use lamplight_check::history::OperationOf;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{Checkable, FaultModel, Judgement, evidence};
use lamplight_protocol::{ClientId, NodeId};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Workload};

use crate::describe;
use crate::protocol::Algorithm;
use crate::protocol::store::{Answer, Command, Entry, Operation, Options, Place, Server, Siblings, Status};

/// The longest grace of tombstones for which a run waits until they are gone, in µs.
const GRACE_US_MAX: u64 = 10_000_000;

/// The stream that picks the variant of a run. With this number, it picks none of the seeds of the regression tests.
const VARIANT_STREAM: u64 = 452;

/// The algorithms that the store can be run with.
const ALGORITHMS: [Algorithm; 7] = [
    Algorithm::Ring,
    Algorithm::Ketama,
    Algorithm::KetamaLibmemcached,
    Algorithm::Rendezvous,
    Algorithm::Maglev,
    Algorithm::MultiProbe,
    Algorithm::Modulo,
];

/// Switches a setup to strict quorums with R + W > N, any placement algorithm, and room for membership changes.
fn require_fresh_reads(setup: &mut ClusterSetup<Server>, faults: &mut FaultModel, stream: &mut Stream) {
    let (nodes, options) = (setup.nodes, &mut setup.options);
    options.sloppy_quorum = false;
    if options.replicas == nodes && nodes > 2 && stream.chance(800_000) {
        options.replicas = (nodes - 1).min(3);
        options.initial_members = stream.between(options.replicas.into(), nodes.into()) as u16;
    }
    let replicas = options.replicas;
    // Majorities tolerate the most failures, so their runs complete the most operations under faults.
    let least = if stream.chance(700_000) { replicas / 2 + 1 } else { 1 };
    options.write_quorum = options.write_quorum.clamp(least, replicas);
    options.read_quorum = options.read_quorum.clamp(replicas + 1 - options.write_quorum, replicas);
    let algorithm = ALGORITHMS.get(stream.between(0, ALGORITHMS.len() as u64 - 1) as usize);
    options.algorithm = algorithm.copied().unwrap_or(Algorithm::Ring);
    if options.algorithm.has_weights() && stream.chance(500_000) {
        options.weights = (0..nodes).map(|_| stream.between(1, 4) as u32).collect();
    }
    if stream.chance(500_000) {
        expose_stale_replicas(setup, faults, stream);
    }
}

/// A stale read needs many completed reads soon after a change, and replicas that stay stale meanwhile. So this setup repairs
/// slowly, changes members often, and has fewer faults that only stall clients.
fn expose_stale_replicas(setup: &mut ClusterSetup<Server>, faults: &mut FaultModel, stream: &mut Stream) {
    let options = &mut setup.options;
    (options.read_repair, options.initial_keys) = (false, 40);
    (options.handoff_interval_us, options.anti_entropy_interval_us) = (300_000, 1_000_000);
    (options.gossip_interval_us, options.suspect_after_us) = (400_000, 2_000_000);
    if stream.chance(500_000) {
        // One stale replica is then a whole read quorum.
        options.replicas = options.replicas.min(2);
        (options.read_quorum, options.write_quorum) = (1, options.replicas);
    }
    let chaos = &mut faults.chaos;
    (chaos.crash, chaos.pause, chaos.slow_disk, faults.aimed_ppm) = (0, 0, 0, 0);
    (chaos.lose_disk, chaos.corrupt_tail) = (0, 0);
    if stream.chance(600_000) {
        // Random partitions would let the straggler hear of the change early.
        (chaos.partition, chaos.cut, faults.stragglers) = (0, 0, true);
    } else {
        faults.operators_ppm = 10_000;
    }
    let keys = if stream.chance(500_000) { 4 } else { 30 };
    setup.workload = Some(Workload { think_us_mean: 20_000, keys, ..Workload::default() });
}

/// A wrong refill shows only if a read trusts that replica alone. So refills are frequent and slow, and R is 1.
fn expose_refills(setup: &mut ClusterSetup<Server>, faults: &mut FaultModel) {
    let options = &mut setup.options;
    (options.read_quorum, options.write_quorum) = (1, options.replicas);
    (options.initial_keys, options.chunk_keys) = (40, 1);
    *faults = Server::fault_model(setup);
    faults.lose_disks_again_and_again(1);
    // A node that is out of reach gets removed, which ends the guarantee.
    let chaos = &mut faults.chaos;
    (chaos.partition, chaos.cut, chaos.pause, chaos.lose_disk) = (0, 0, 0, 8);
    chaos.restart *= 4;
}

/// Sets one option to a value that [`Checkable::draw_setup`] never draws.
fn draw_unusual_option(setup: &mut ClusterSetup<Server>, stream: &mut Stream) {
    let (nodes, options) = (setup.nodes, &mut setup.options);
    match stream.between(0, 7) {
        0 | 1 => options.hinted_keys_max = stream.between(1, 3) as u32,
        2 => options.anti_entropy_interval_us = 0,
        3 => (options.virtual_nodes, options.chunk_keys, options.vector_entries_max) = (0, 1_024, 1),
        4 if options.algorithm.has_weights() => {
            options.weights = (0..nodes).map(|_| stream.between(1, 8) as u32).collect();
        }
        5 => options.read_load_factor_thousandths = 1_001,
        6 => (options.replicas, options.read_quorum, options.write_quorum) = (1, 1, 1),
        _ => options.compact_every_records = 1,
    }
}

impl Checkable for Server {
    type Judge = judge::StoreJudge;

    const OPERATION_KINDS: &'static [&'static str] = &["join", "leave", "remove"];

    fn step_checkers(setup: &ClusterSetup<Server>) -> Vec<Box<dyn StepChecker<Server>>> {
        vec![rules::checker(setup)]
    }

    fn draw_setup(nodes: u16, stream: &mut Stream) -> ClusterSetup<Server> {
        let mut one_of = |choices: &[u32]| one_of(choices, stream);
        let replicas = nodes.min(one_of(&[2, 3, 3, 3, 5]) as u16);
        let algorithm = one_of(&[0, 0, 0, 0, 1, 2, 3, 4, 5, 6]);
        let options = Options {
            replicas,
            write_quorum: one_of(&[1, 2, 2, 2, 3]).min(u32::from(replicas)) as u16,
            read_quorum: one_of(&[1, 2, 2, 3]).min(u32::from(replicas)) as u16,
            algorithm: ALGORITHMS.get(algorithm as usize).copied().unwrap_or(Algorithm::Ring),
            virtual_nodes: one_of(&[1, 8, 32]),
            // The others join when an operator tells them.
            initial_members: nodes.saturating_sub(one_of(&[0, 1, 1]) as u16).max(replicas),
            initial_keys: one_of(&[0, 12, 40]),
            sloppy_quorum: one_of(&[0, 1]) == 1,
            read_repair: one_of(&[0, 1]) == 1,
            read_load_factor_thousandths: one_of(&[0, 1_250]),
            chunk_keys: one_of(&[1, 5, 64]),
            compact_every_records: one_of(&[0, 20, 2_000]),
            vector_entries_max: one_of(&[0, 2, 10]),
            tombstone_grace_us: u64::from(one_of(&[0, 300_000, 2_000_000])),
            gossip_interval_us: u64::from(one_of(&[30_000, 100_000, 400_000])),
            suspect_after_us: u64::from(one_of(&[200_000, 600_000, 2_000_000])),
            replica_timeout_us: u64::from(one_of(&[15_000, 50_000, 200_000])),
            anti_entropy_interval_us: u64::from(one_of(&[150_000, 400_000, 1_000_000])),
            handoff_interval_us: u64::from(one_of(&[20_000, 60_000, 300_000])),
            ..Options::default()
        };
        let workload = Workload {
            think_us_mean: u64::from(one_of(&[5_000, 20_000, 60_000])),
            keys: one_of(&[1, 4, 30]) as u16,
            ..Workload::default()
        };
        ClusterSetup { nodes, clients: 3, options, workload: Some(workload), ..ClusterSetup::default() }
    }

    /// R and W of N nodes have to answer. Another node can stand in for one that is down, but in a read it counts only
    /// if it has something.
    fn tolerance(setup: &ClusterSetup<Server>) -> Tolerance {
        let Options { replicas, read_quorum, write_quorum, .. } = setup.options;
        Tolerance::of_any(replicas.min(setup.nodes).saturating_sub(read_quorum.max(write_quorum)))
    }

    /// Each pair of nodes has to compare its trees a few times, and tombstones have to grow old, be offered, and stay for as
    /// long again.
    fn patience_us(setup: &ClusterSetup<Server>) -> u64 {
        let options = &setup.options;
        let rounds = 12 * u64::from(setup.nodes);
        let tombstones_us =
            4 * options.tombstone_grace_us.min(GRACE_US_MAX) + rounds * options.handoff_interval_us;
        (rounds * options.anti_entropy_interval_us).max(30_000_000).saturating_add(tombstones_us)
    }

    /// An update is a read, a write to the coordinator's own disk and one to the others'. Where a coordinator gives it up
    /// before all of that can be over, a client may ask for ever.
    fn promises_progress(setup: &ClusterSetup<Server>) -> bool {
        let Options { replicas, read_quorum, write_quorum, .. } = setup.options;
        let network = &setup.network;
        let round_trip_us =
            2 * network.latency_us_min.saturating_add(network.jitter_us_mean.saturating_mul(2));
        let takes_us = round_trip_us.saturating_add(setup.disk.sync_us_max).saturating_mul(2);
        // So many have to answer, and there are fewer.
        let are_enough = replicas.min(setup.nodes) >= read_quorum.max(write_quorum);
        are_enough && setup.options.gives_up_after_us() >= takes_us
    }

    /// Gossip and hints find their way without a client. That an owner missed a write without anybody standing in for it
    /// is found out only by comparing trees (§4.7), or by a read of that very key, and at rest nobody reads.
    fn promises_agreement(setup: &ClusterSetup<Server>) -> bool {
        setup.options.anti_entropy_interval_us > 0
    }

    fn fault_model(setup: &ClusterSetup<Server>) -> FaultModel {
        FaultModel::asynchronous(setup.nodes)
    }

    /// In some runs several nodes join, leave and are removed at once, and one of them may hear nothing of another. What that one
    /// misses makes most of a difference where each write is on all N disks: then all but one of them may be out of reach.
    /// Other runs have stragglers, or lose any number of disks, fewer than W at a time. Half of all runs are then switched to
    /// quorums that guarantee fresh reads, and a few to timers that make tombstone collection hard. Some get an unusual option,
    /// or racks.
    fn harden(setup: &mut ClusterSetup<Server>, faults: &mut FaultModel, stream: &mut Stream) {
        let mut variant = Stream::new(stream.clone().bits().into(), VARIANT_STREAM);
        let replicas = setup.options.replicas;
        if stream.chance(250_000) && setup.nodes >= replicas + 2 {
            (setup.options.initial_members, faults.operators_ppm) = (replicas, 10_000);
            if stream.chance(500_000) {
                setup.options.write_quorum = replicas;
            }
        } else if stream.chance(100_000) && setup.nodes >= 4 {
            // The fewer own a key, the sooner those that a straggler knows of have all given it up.
            let options = &mut setup.options;
            (options.replicas, options.write_quorum, options.initial_members) = (2, 2, 2);
            options.read_quorum = options.read_quorum.min(2);
            faults.stragglers = true;
            // W members know of a join. If all of them forget it at once, nobody contradicts what a straggler tells them.
            faults.lose_disks_again_and_again(options.write_quorum - 1);
        } else if stream.between(0, 7) == 7 && setup.options.write_quorum > 1 {
            faults.lose_disks_again_and_again(setup.options.write_quorum - 1);
        }
        let is_fresh = variant.chance(500_000);
        if is_fresh {
            require_fresh_reads(setup, faults, &mut variant);
        } else if variant.chance(100_000) {
            // Replicas age a tombstone at different times, and compare their trees often in between.
            let options = &mut setup.options;
            (options.gossip_interval_us, options.anti_entropy_interval_us) = (1_000_000, 30_000);
            (options.tombstone_grace_us, options.handoff_interval_us) = (300_000, 20_000);
            setup.workload = setup.workload.map(|workload| Workload { keys: 30, ..workload });
        }
        if variant.chance(300_000) {
            draw_unusual_option(setup, &mut variant);
        }
        if is_fresh && setup.options.replicas > 1 && !faults.stragglers && variant.chance(250_000) {
            expose_refills(setup, faults);
        }
        if variant.chance(150_000) {
            setup.options.racks =
                (0..setup.nodes).map(|_| format!("rack{}", variant.between(1, 3)).into()).collect();
        }
    }

    fn draw_command(
        cluster: &Cluster<Server>,
        client: ClientId,
        history: &[OperationOf<Server>],
        stream: &mut Stream,
    ) -> Option<Command> {
        Some(commands::draw((cluster.seed(), cluster.setup().options.initial_keys), client, history, stream))
    }

    fn audit(_: &Cluster<Server>, judge: &Self::Judge, history: &[OperationOf<Server>], audit: &mut Audit) {
        judge.freshness.audit(audit);
        commands::count_shapes(history, audit);
    }

    /// Spare nodes join. A member leaves or is removed only if its number is beyond those that always stay, because
    /// an operator who removes nodes from every side at once removes them all. Some joins and leaves are taken back.
    fn draw_operation(&self, setup: &ClusterSetup<Server>, stream: &mut Stream) -> Option<Operation> {
        let options = &setup.options;
        let suspects = self.suspects(&setup.options);
        let dead = suspects.into_iter().find(|node| {
            node.0 >= setup.options.replicas && self.membership().get(*node).status != Status::Outside
        });
        // Whoever removes the only node that holds a key has lost it.
        let is_held_twice = options.replicas > 1;
        if let Some(node) = dead.filter(|_| is_held_twice && self.entry().owns() && stream.chance(500_000)) {
            return Some(Operation::Remove { node });
        }
        match self.entry().status {
            Status::Outside => Some(Operation::Join),
            Status::Member if self.id().0 >= setup.options.replicas => Some(Operation::Leave),
            Status::Leaving if stream.chance(300_000) => Some(Operation::Join),
            Status::Joining if stream.chance(200_000) => Some(Operation::Leave),
            _ => None,
        }
    }

    /// A member that fetches what it gained when another one was removed, or what it lost, counts in no read before it
    /// has that. Of several that leave, whoever goes last has to fetch what it gains from those who go first.
    fn is_out(&self) -> bool {
        let leaving = self.membership().nodes_with(|entry| entry.status == Status::Leaving);
        let fetches = self.entry().owns() && self.transfer().is_some();
        self.entry().refilling || fetches || leaving.len() > 1 && leaving.contains(&self.id())
    }

    fn operation_kind(operation: &Operation) -> &'static str {
        match operation {
            Operation::Join => "join",
            Operation::Leave => "leave",
            Operation::Remove { .. } => "remove",
        }
    }

    fn serves(answer: &Answer) -> bool {
        !matches!(answer, Answer::TooManySiblings)
    }

    fn judge(_: &ClusterSetup<Server>, history: &[OperationOf<Server>]) -> Judgement {
        for read in history {
            let (Command::Get { key }, Some((at, Answer::Versions { siblings }))) =
                (&read.command, &read.answered.as_ref().map(|(at, answer)| (at, answer.clone())))
            else {
                continue;
            };
            for version in siblings.iter().filter(|version| !version.dot.is_initial()) {
                let wrote = |operation: &OperationOf<Server>| match &operation.command {
                    Command::Put { key: other, value, .. } | Command::Update { key: other, value } => {
                        other == key
                            && !version.is_deleted
                            && *value == version.value
                            && operation.asked < **at
                    }
                    Command::Delete { key: other } => {
                        other == key && version.is_deleted && operation.asked < **at
                    }
                    Command::Get { .. } => false,
                };
                if !history.iter().any(wrote) {
                    let (client, value) = (read.client, judge::version_text(version));
                    return Judgement::Broken(evidence!(
                        "{client} read {value} from {key}, but no client had written it",
                        "{client} 从 {key} 读到了{value}，而此前没有客户端写入过它"
                    ));
                }
            }
        }
        Judgement::Kept
    }

    fn annotate(_: &ClusterSetup<Self>, judge: &Self::Judge, history: &[OperationOf<Self>]) -> Annotations {
        Annotations::default().with_stale_reads(history, |read, (_, written)| match (read, written) {
            ((Command::Get { key }, Answer::Versions { siblings }), Answer::Written { place, dot })
                if place.key == *key =>
            {
                judge.has_missed(siblings, place, dot).then(|| !judge.freshness.guarantees(dot))
            }
            _ => None,
        })
    }

    fn unsettled(cluster: &Cluster<Server>) -> Option<String> {
        let options = &cluster.setup().options;
        let mut nodes: Vec<&Server> = Vec::new();
        for (id, node) in (0..).map(NodeId).zip(cluster.nodes()) {
            let Some(node) = node else { return Some(evidence!("{id} is down", "{id} 已宕机")) };
            let entry = node.entry();
            if entry.refilling || !node.knows_the_ring() {
                return Some(evidence!(
                    "{id} has not refilled its lost disk",
                    "{id} 尚未补齐丢失磁盘上的数据"
                ));
            }
            if entry.owns() && node.transfer().is_some() {
                return Some(evidence!(
                    "{id} has not fetched its new ranges ({})",
                    "{id} 尚未拉取完新的区间（{}）",
                    transfer_text(node)
                ));
            }
            if matches!(entry.status, Status::Joining | Status::Leaving) {
                return Some(evidence!(
                    "{id} is still {} ({})",
                    "{id} 仍处于“{}”状态（{}）",
                    describe::status_text(entry.status, language()),
                    transfer_text(node)
                ));
            }
            nodes.push(node);
        }
        let first = nodes.first()?;
        for node in &nodes {
            if node.membership() != first.membership() {
                return Some(evidence!(
                    "{} and {} disagree on the membership",
                    "{} 与 {} 的成员视图不一致",
                    first.id(),
                    node.id()
                ));
            }
            for (place, held) in node.data() {
                if !node.keeps(place, options) || !held.hints.is_empty() {
                    return Some(evidence!(
                        "{} has not handed off {}",
                        "{} 尚未移交 {}",
                        node.id(),
                        place.key
                    ));
                }
                let goes_soon = (1..=GRACE_US_MAX).contains(&options.tombstone_grace_us);
                if goes_soon && held.siblings.are_deleted() {
                    return Some(evidence!(
                        "{} still has the tombstone of {}",
                        "{} 仍保留着 {} 的墓碑",
                        node.id(),
                        place.key
                    ));
                }
            }
        }
        if first.membership().nodes_with(Entry::owns) != cluster.monitor().ring().members() {
            return Some(evidence!(
                "the nodes agree on a membership that differs from the actual one",
                "各节点一致认可的成员视图与实际不符"
            ));
        }
        None
    }

    fn differing(cluster: &Cluster<Server>) -> Option<String> {
        let options = &cluster.setup().options;
        let nodes = || cluster.nodes().iter().flatten();
        let ring = nodes().next()?.ring();
        let places: BTreeSet<&Place> = nodes().flat_map(|node| node.data().map(|(place, _)| place)).collect();
        for place in places {
            let mut held: Option<(NodeId, Siblings)> = None;
            for owner in ring.owners(place, options) {
                let siblings = cluster.node(owner).map(|node| node.siblings_of(place)).unwrap_or_default();
                // Whether a tombstone has gone yet makes no difference.
                let siblings = if siblings.are_deleted() { Siblings::default() } else { siblings };
                match &held {
                    Some((other, same)) if *same != siblings => {
                        return Some(evidence!(
                            "replicas {other} and {owner} have not converged on {}",
                            "副本 {other} 与 {owner} 在 {} 上尚未收敛",
                            place.key
                        ));
                    }
                    _ => held = Some((owner, siblings)),
                }
            }
        }
        None
    }
}

/// How far a node's range transfer is.
fn transfer_text(node: &Server) -> String {
    match node.transfer().map(|transfer| transfer.progress()) {
        Some((_, done, sources)) => {
            evidence!(
                "sources that have sent all their keys: {done} of {sources}",
                "{sources} 个数据源中有 {done} 个已发完"
            )
        }
        None => evidence!("no transfer is in progress", "没有进行中的传输"),
    }
}
