//! The built-in scenarios of atomic commit. All are about money: alice keeps her account at `n2`, bob his at `n3`,
//! carol hers at `n4`, and each begins with 100.
//!
//! Times are fixed, so that what a script does falls between the same steps whatever the seed. A message takes
//! 4 ms and a sync 1 ms; a transaction that is asked for at 20 ms then goes like this:
//!
//! | at | what |
//! |---|---|
//! | 24 ms | the coordinator hands the work out |
//! | 28 ms | the sites lock and do it |
//! | 32 ms | the coordinator asks for votes |
//! | 36 ms | the participants force their prepared records |
//! | 37 ms | they vote |
//! | 41 ms | the coordinator has all votes; two-phase commit forces the decision, three-phase commit pre-commits |
//! | 42 ms | the decision is durable and is told |
//! | 46 ms | the participants learn it |

mod paxos_commit;
mod three_phase;
mod two_phase;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::names::Noun;
use lamplight_scene::scenario::{FieldKind, Preset, Presets};
use lamplight_sim::{
    Address, ClientOptions, ClusterSetup, DiskOptions, Intervention, LinkOptions, Scripted, Unsynced,
};

use crate::protocol::node::{Node, Variant};
use crate::protocol::{Balance, Command, Operation, OperatorRequest, Place, ResourceOptions};

/// What distinguishes the two protocols here: their scenarios.
pub trait Staged: Variant {
    /// See [`Presets::POINTS`].
    const POINTS: &'static [(&'static str, &'static str)] = &[];

    /// The scenarios, the calmest first.
    fn presets() -> Vec<Preset<Node<Self>>>;
}

pub(crate) const BANK: Noun = Noun { singular: "bank", plural: "banks", chinese: "银行" };
pub(crate) const ACCOUNT: Noun = Noun { singular: "account", plural: "accounts", chinese: "账户" };
pub(crate) const MONEY: Noun = Noun { singular: "money", plural: "money", chinese: "钱" };

impl<V: Staged> Presets for Node<V> {
    const FIELD_KINDS: &'static [(&'static str, FieldKind)] =
        &[("presumption", FieldKind::Choice), ("deadlock", FieldKind::Choice), ("site", FieldKind::Nodes)];

    const NOUNS: &'static [Noun] = &[BANK, ACCOUNT, MONEY];

    const POINTS: &'static [(&'static str, &'static str)] = V::POINTS;

    fn presets() -> Vec<Preset<Node<V>>> {
        V::presets()
    }
}

/// What is done in a scenario of a protocol whose operator's commands are `O`.
type Act<O = OperatorRequest> = Intervention<Command, O>;

/// How long a message takes.
const LATENCY_US: u64 = 4_000;
/// How long a sync takes.
const SYNC_US: u64 = 1_000;
/// When the first client asks.
const FIRST_US: u64 = 20_000;
/// Where the accounts are.
pub(crate) const ACCOUNTS: [(&str, u16); 3] = [("alice", 1), ("bob", 2), ("carol", 3)];

/// The account of a person.
pub(crate) fn account(name: &str) -> Place {
    let site = ACCOUNTS.iter().find(|(other, _)| *other == name).map_or(1, |(_, site)| *site);
    Place::new(NodeId(site), name)
}

/// Balances for the sites of a cluster.
fn resources(nodes: u16) -> ResourceOptions {
    let here = ACCOUNTS.iter().filter(|(_, site)| *site < nodes);
    ResourceOptions {
        balances: here.map(|(name, _)| Balance { at: account(name), balance: 100 }).collect(),
        ..ResourceOptions::default()
    }
}

/// A cluster of fixed times and patient clients.
fn steady<V: Variant>(
    nodes: u16,
    options: V::Options,
    script: Vec<Scripted<Act<V::Operation>>>,
) -> ClusterSetup<Node<V>> {
    ClusterSetup {
        nodes,
        clients: 2,
        options,
        network: LinkOptions { latency_us_min: LATENCY_US, jitter_us_mean: 0, ..LinkOptions::default() },
        disk: DiskOptions { sync_us_min: SYNC_US, sync_us_max: SYNC_US },
        client: ClientOptions { timeout_us: 30_000_000, ..ClientOptions::default() },
        script,
        ..ClusterSetup::default()
    }
}

fn at<O>(at_us: u64, act: Act<O>) -> Scripted<Act<O>> {
    Scripted { at_us, from_leader: false, act }
}

/// The first client asks for a transaction; `c1` asks the coordinator first.
fn ask<O>(at_us: u64, command: Command) -> Scripted<Act<O>> {
    at(at_us, Act::Command { client: ClientId(0), command })
}

/// The second client asks. It asks `n2` first, which sends it on to the coordinator: that takes 8 ms more.
fn second_asks<O>(at_us: u64, command: Command) -> Scripted<Act<O>> {
    at(at_us, Act::Command { client: ClientId(1), command })
}

fn transfer(amount: i64, from: &str, to: &str) -> Command {
    Command::Transfer { from: account(from), to: account(to), amount }
}

/// Ten from each of alice and bob to carol: three participants.
fn collection() -> Command {
    let add = |name: &str, amount: i64| Operation::Add { at: account(name), amount };
    Command::Transaction { operations: vec![add("alice", -10), add("bob", -10), add("carol", 20)] }
}

fn read(name: &str) -> Operation {
    Operation::Read { at: account(name) }
}

fn crash<O>(at_us: u64, node: u16, unsynced: Unsynced) -> Scripted<Act<O>> {
    at(at_us, Act::Crash { node: NodeId(node), unsynced, unsent: 0 })
}

fn restart<O>(at_us: u64, node: u16) -> Scripted<Act<O>> {
    at(at_us, Act::Restart { node: NodeId(node) })
}

fn cut<O>(at_us: u64, from: u16, to: u16) -> Scripted<Act<O>> {
    let (from, to) = (Address::Node(NodeId(from)), Address::Node(NodeId(to)));
    at(at_us, Act::Cut { from, to, both_ways: true })
}

/// Messages from one node to another take so long from now on.
fn slow<O>(at_us: u64, from: u16, to: u16, latency_us_min: u64) -> Scripted<Act<O>> {
    let (from, to) = (Address::Node(NodeId(from)), Address::Node(NodeId(to)));
    let options = LinkOptions { latency_us_min, jitter_us_mean: 0, ..LinkOptions::default() };
    at(at_us, Act::Link { from, to, options: Some(options) })
}
