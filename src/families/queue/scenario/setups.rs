//! What the scenarios start from. n1 is the first leader of partition 0, and the last node is the only controller.

use lamplight_protocol::{ClientId, NodeId};
use lamplight_sim::{Address, ClusterSetup, Intervention, InterventionOf, Scripted, Unsynced};

use crate::protocol::{Acks, Command, Delivery, OffsetReset, Operation, Options, Queue};

type Setup = ClusterSetup<Queue>;
type Entry = Scripted<InterventionOf<Queue>>;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const N4: NodeId = NodeId(3);
const N5: NodeId = NodeId(4);

fn at(ms: u64, act: InterventionOf<Queue>) -> Entry {
    Scripted { at_us: ms * 1_000, from_leader: false, act }
}

/// With two partitions, key 2 belongs to p0 and key 1 to p1.
fn send(ms: u64, client: u16, key: u16, count: u8) -> Entry {
    at(ms, Intervention::Command { client: ClientId(client), command: Command::Send { key, count } })
}

fn send_one(ms: u64) -> Entry {
    send(ms, 0, 1, 1)
}

fn crash(ms: u64, node: NodeId) -> Entry {
    at(ms, Intervention::Crash { node, unsynced: Unsynced::Lost, unsent: 0 })
}

fn restart(ms: u64, node: NodeId) -> Entry {
    at(ms, Intervention::Restart { node })
}

/// Messages in this direction are lost.
fn cut(ms: u64, from: NodeId, to: NodeId) -> Entry {
    at(ms, Intervention::Cut { from: Address::Node(from), to: Address::Node(to), both_ways: false })
}

fn isolate(ms: u64, node: NodeId) -> Entry {
    at(ms, Intervention::Partition { groups: vec![vec![node]] })
}

fn heal(ms: u64) -> Entry {
    at(ms, Intervention::Heal)
}

fn cluster(options: Options, script: Vec<Entry>) -> Setup {
    let mut setup = Setup { nodes: options.first_controller() + 1, options, script, ..Setup::default() };
    // As on a TCP connection.
    setup.network.reordering = false;
    // Only the producer retries.
    setup.client.timeout_us = 30_000_000;
    setup
}

fn brokers(brokers: u16, min_insync_replicas: u16) -> Options {
    Options { brokers, replication_factor: brokers, min_insync_replicas, consumers: 0, ..Options::default() }
}

/// Adds consumers that also read the records from before their group's first offset commit. With `latest`, they would
/// skip those.
fn with_consumers(consumers: u16, options: Options) -> Options {
    Options { consumers, auto_offset_reset: Some(OffsetReset::Earliest), ..options }
}

fn with_acks(acks: Acks, options: Options) -> Options {
    Options { acks, idempotent: acks == Acks::All, ..options }
}

pub(super) fn replication() -> Setup {
    cluster(with_consumers(1, brokers(3, 2)), vec![send_one(5), send(450, 0, 1, 2)])
}

pub(super) fn leader_crashes(acks: Acks) -> Setup {
    cluster(with_acks(acks, brokers(3, 2)), vec![cut(1, N1, N2), cut(1, N1, N3), send_one(5), crash(40, N1)])
}

pub(super) fn last_replica(min_insync_replicas: u16) -> Setup {
    let script = vec![isolate(1, N2), send_one(700), crash(740, N1), heal(760), restart(760, N1)];
    cluster(brokers(2, min_insync_replicas), script)
}

pub(super) fn no_replica_in_sync(unclean_election: bool) -> Setup {
    let options = Options { unclean_election, flush_us: 20_000, ..brokers(2, 1) };
    cluster(options, vec![cut(1, N1, N2), send_one(5), crash(550, N1), restart(1_100, N1), heal(1_100)])
}

/// The followers have A, but n1 crashes before it tells them the high watermark.
pub(super) fn kip_101(is_broken: bool) -> Setup {
    let mut options = brokers(3, 2);
    options.break_rules.truncate_to_high_watermark = is_broken;
    cluster(options, vec![cut(1, N2, N3), send_one(5), crash(50, N1), crash(650, N2)])
}

/// n1 has A of epoch 0 and n2 has B of epoch 1, both at offset 0. Then n1 leads epoch 2.
pub(super) fn kip_279(is_broken: bool) -> Setup {
    let mut options = with_acks(Acks::One, brokers(2, 2));
    options.break_rules.ignore_epoch_gaps = is_broken;
    let script = vec![
        cut(1, N1, N2),
        send_one(5),
        isolate(40, N1),
        send_one(550),
        heal(800),
        isolate(800, N2),
        heal(1_300),
    ];
    cluster(options, script)
}

pub(super) fn lost_acknowledgment(idempotent: bool) -> Setup {
    cluster(Options { idempotent, ..brokers(2, 2) }, vec![cut(1, N1, N3), send_one(5), heal(80)])
}

pub(super) fn lost_request(idempotent: bool) -> Setup {
    let script = vec![cut(1, N3, N1), send_one(5), heal(40), send(40, 1, 1, 1)];
    Setup { clients: 2, ..cluster(Options { idempotent, ..brokers(2, 2) }, script) }
}

/// n1 is the only broker, n2 produces, and n3 and n4 consume.
fn group(delivery: Delivery) -> Options {
    Options { delivery, work_us: 60_000, ..with_consumers(2, brokers(1, 1)) }
}

pub(super) fn consumer_crashes(delivery: Delivery) -> Setup {
    cluster(group(delivery), vec![send(5, 0, 1, 2), crash(490, N3), send_one(490)])
}

pub(super) fn zombie(is_fenced: bool) -> Setup {
    let mut options = group(Delivery::AtLeastOnce);
    options.break_rules.ignore_generation = !is_fenced;
    let (pause, resume) = (Intervention::Pause { node: N3 }, Intervention::Resume { node: N3 });
    cluster(options, vec![send_one(5), at(420, pause), send_one(420), at(1_000, resume)])
}

pub(super) fn rebalance() -> Setup {
    let options = Options { partitions: 2, ..with_consumers(2, brokers(2, 1)) };
    cluster(options, vec![send(5, 0, 2, 1), send(5, 0, 1, 1), crash(450, N5), send(450, 0, 1, 1)])
}

/// Both brokers lose power, and only n1 has flushed A. n2 returns first, and puts B at the same offset.
pub(super) fn diverging_logs(is_broken: bool) -> Setup {
    let mut options = Options { unclean_election: true, compare_offsets_only: is_broken, ..brokers(2, 1) };
    options.break_rules.truncate_to_high_watermark = is_broken;
    let script =
        vec![send_one(5), crash(150, N2), crash(280, N1), restart(320, N2), send_one(500), restart(900, N1)];
    cluster(options, script)
}

/// n1 is the only broker, and loses A after n3 has processed it. B then takes its offset.
pub(super) fn consumed_record_is_lost(auto_offset_reset: Option<OffsetReset>) -> Setup {
    let options = Options { consumers: 1, flush_us: 2_000_000, auto_offset_reset, ..brokers(1, 1) };
    cluster(options, vec![send_one(5), crash(500, N1), restart(510, N1), send_one(650)])
}

/// A is committed before the group has its first generation, and B afterward.
pub(super) fn new_group(reset: OffsetReset) -> Setup {
    let options = Options { consumers: 1, auto_offset_reset: Some(reset), ..brokers(2, 1) };
    let mut script = vec![send_one(5), send_one(550)];
    if reset == OffsetReset::Manual {
        script.push(at(700, Intervention::Operation { node: N4, operation: Operation::Seek }));
    }
    cluster(options, script)
}

/// n1 loses A in a power failure. n2 keeps it, but restarts too, so neither is eligible.
pub(super) fn every_replica_restarts(elect_last_known_leader: bool) -> Setup {
    let options = Options { elect_last_known_leader, flush_us: 2_000_000, ..brokers(2, 2) };
    let kill = Intervention::Crash { node: N2, unsynced: Unsynced::Kept, unsent: 0 };
    cluster(options, vec![send_one(5), at(350, kill), crash(350, N1), restart(360, N2), restart(450, N1)])
}

/// Only n1 has D and E when its process dies. It returns after n2 has put other records at their offsets.
pub(super) fn failover() -> Setup {
    let kill = Intervention::Crash { node: N1, unsynced: Unsynced::Kept, unsent: 0 };
    let script = vec![
        send(5, 0, 1, 3),
        cut(90, N1, N2),
        cut(90, N1, N3),
        send(90, 0, 1, 2),
        at(130, kill),
        heal(130),
        send(130, 0, 1, 3),
        restart(615, N1),
    ];
    cluster(with_acks(Acks::One, with_consumers(1, brokers(3, 2))), script)
}
