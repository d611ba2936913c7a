//! What the scenarios start from.
//!
//! Except in `bank`, every message takes 4 ms and every fsync 1 ms, and the seed elects the first replica of each group.
//! A transfer then takes these steps, in ms after its command, and the faults are timed between them:
//!
//! | start timestamp | prewrites sent | locked | Commit sent | primary committed | gateway knows | secondary committed |
//! |---|---|---|---|---|---|---|
//! | 21 | 37 | 50 | 71 | 84 | 88 | 101 |

use lamplight_protocol::{ClientId, NodeId};
use lamplight_sim::{
    Address, ClusterSetup, DiskOptions, Intervention, InterventionOf, LinkOptions, Scripted, Unsynced,
    Workload,
};

use crate::protocol::{Command, Isolation, Key, Operation, Options, ShardId, Transactions};

type Setup = ClusterSetup<Transactions>;
type Action = InterventionOf<Transactions>;

const REPLICAS: u16 = 3;
/// By this time every group has elected a leader and applied its initial state.
const READY_US: u64 = 400_000;

const C1: ClientId = ClientId(0);
const C2: ClientId = ClientId(1);
const GATEWAY_1: NodeId = NodeId(0);
const GATEWAY_2: NodeId = NodeId(1);
const SHARD_1A: NodeId = NodeId(5);

/// The accounts that exist by default. With two shards, alice and carol are on the first.
struct Accounts {
    alice: Key,
    bob: Key,
    carol: Key,
    dave: Key,
}

fn options() -> Options {
    Options { lock_ttl_us: 300_000, ..Options::default() }
}

fn steady_link(latency_us: u64) -> LinkOptions {
    LinkOptions { latency_us_min: latency_us, jitter_us_mean: 0, ..LinkOptions::default() }
}

/// The times of the script are in ms after [`READY_US`].
fn cluster(options: Options, script: impl FnOnce(&Accounts) -> Vec<(u64, Action)>) -> Setup {
    let actions = match *Vec::from_iter(options.account_keys()) {
        [alice, bob, carol, dave, ..] => script(&Accounts { alice, bob, carol, dave }),
        _ => Vec::new(),
    };
    let timed = |(ms, act): (u64, Action)| Scripted { at_us: READY_US + ms * 1_000, from_leader: false, act };
    let mut setup = Setup {
        nodes: options.nodes(REPLICAS),
        clients: 2,
        options,
        network: steady_link(4_000),
        disk: DiskOptions { sync_us_min: 1_000, sync_us_max: 1_000 },
        script: actions.into_iter().map(timed).collect(),
        ..Setup::default()
    };
    // Long enough to wait for a lock to expire, and for an election.
    setup.client.timeout_us = 2_000_000;
    setup
}

fn ask(client: ClientId, command: Command) -> Action {
    Intervention::Command { client, command }
}

fn pay_bob(accounts: &Accounts) -> Action {
    ask(C1, Command::Transfer { from: accounts.alice, to: accounts.bob, amount: 30 })
}

fn read(keys: &[Key]) -> Action {
    ask(C2, Command::Read { keys: keys.to_vec() })
}

fn crash(node: NodeId) -> Action {
    Intervention::Crash { node, unsynced: Unsynced::Lost, unsent: 0 }
}

pub(super) fn transfer() -> Setup {
    cluster(options(), |it| vec![(0, pay_bob(it)), (150, read(&[it.alice, it.bob]))])
}

pub(super) fn gateway_crash(after_ms: u64) -> Setup {
    cluster(options(), |it| {
        vec![(0, pay_bob(it)), (after_ms, crash(GATEWAY_1)), (after_ms + 10, read(&[it.alice, it.bob]))]
    })
}

/// The followers have the primary key's commit record on disk, and the leader does not know it yet.
pub(super) fn leader_crash() -> Setup {
    cluster(options(), |it| vec![(0, pay_bob(it)), (82, crash(SHARD_1A))])
}

/// The link is slow only while the prewrite of the primary key is sent. No retry overtakes it.
pub(super) fn late_prewrite() -> Setup {
    let link =
        |options| Intervention::Link { from: Address::Node(GATEWAY_1), to: Address::Node(SHARD_1A), options };
    cluster(Options { lock_ttl_us: 100_000, rpc_timeout_us: 500_000, ..options() }, |it| {
        vec![
            (0, pay_bob(it)),
            (36, link(Some(steady_link(300_000)))),
            (38, link(None)),
            (150, read(&[it.bob])),
        ]
    })
}

pub(super) fn write_conflict() -> Setup {
    cluster(options(), |it| {
        vec![(0, pay_bob(it)), (10, ask(C2, Command::Transfer { from: it.alice, to: it.dave, amount: 80 }))]
    })
}

pub(super) fn withdrawals(isolation: Isolation) -> Setup {
    let withdraw = |client, from, backed_by| ask(client, Command::Withdraw { from, backed_by, amount: 150 });
    cluster(Options { isolation, ..options() }, |it| {
        vec![(0, withdraw(C1, it.alice, it.bob)), (10, withdraw(C2, it.bob, it.alice))]
    })
}

/// The freeze takes effect 52 ms after the operation, between the prewrite and the commit.
pub(super) fn move_slot() -> Setup {
    cluster(options(), |it| {
        let operation = Operation::Move { key: it.alice, shard: ShardId(1) };
        vec![(0, pay_bob(it)), (28, Intervention::Operation { node: GATEWAY_2, operation })]
    })
}

pub(super) fn rebalance() -> Setup {
    cluster(Options { shards: 3, spare_shards: 1, ..options() }, |it| {
        let operation = Operation::Rebalance { shards: 3 };
        vec![(0, Intervention::Operation { node: GATEWAY_1, operation }), (200, read(&[it.carol, it.dave]))]
    })
}

/// The safe point passes an open transaction, which `hold_safe_point` would prevent.
pub(super) fn garbage_collection() -> Setup {
    cluster(Options { gc_lifetime_us: 400_000, hold_safe_point: false, ..options() }, |it| {
        vec![(0, ask(C2, Command::Begin)), (10, pay_bob(it)), (800, ask(C2, Command::Get { key: it.alice }))]
    })
}

pub(super) fn bank() -> Setup {
    Setup {
        network: LinkOptions::default(),
        disk: DiskOptions::default(),
        workload: Some(Workload { begins_at_us: READY_US, ..Workload::default() }),
        ..cluster(Options { shards: 3, gc_lifetime_us: 1_000_000, ..options() }, |_| Vec::new())
    }
}
