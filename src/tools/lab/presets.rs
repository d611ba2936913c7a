//! The sample run of each lab. A preset has no program: the page adds the learner's.

use lamplight_protocol::ClientId;
use lamplight_scene::lang::Caption;
use lamplight_scene::scenario::{Preset, Presets};
use lamplight_scene::word;
use lamplight_sim::{ClientOptions, ClusterSetup, Intervention, LinkOptions, Scripted};

use crate::body::Body;
use crate::node::Foreign;
use crate::options::{Options, Workload};

const CLIENT_TIMEOUT_US: u64 = 1_000_000;

/// Three nodes with a client each.
pub(crate) fn base(options: Options) -> ClusterSetup<Foreign> {
    ClusterSetup {
        nodes: 3,
        clients: 3,
        client: ClientOptions { timeout_us: CLIENT_TIMEOUT_US, ..ClientOptions::default() },
        // Chandy and Lamport (1985) assume FIFO channels.
        network: LinkOptions { reordering: options.workload != Workload::Snapshot, ..LinkOptions::default() },
        options,
        ..ClusterSetup::default()
    }
}

/// A few requests and no faults.
pub(crate) fn sample(options: Options) -> ClusterSetup<Foreign> {
    // The time in ms, the client's number and its command.
    let commands: &[(u64, u16, &str)] = match options.workload {
        Workload::None => &[],
        Workload::Echo => &[(5, 1, "echo echo=hello"), (30, 2, "echo echo=hi"), (60, 3, "echo echo=hey")],
        Workload::UniqueIds => &[(5, 1, "generate"), (25, 2, "generate"), (45, 1, "generate")],
        Workload::Broadcast | Workload::Causal => &[
            (5, 1, "broadcast message=1"),
            (40, 2, "read"),
            (60, 2, "broadcast message=2"),
            (1_100, 3, "read"),
        ],
        Workload::Crdt => {
            &[(5, 1, "add delta=3"), (25, 2, "insert element=a"), (45, 3, "add delta=-1"), (1_100, 3, "read")]
        }
        Workload::Snapshot => {
            &[(5, 1, "transfer to=n2 amount=10"), (30, 1, "snapshot"), (31, 3, "transfer to=n1 amount=5")]
        }
        Workload::Register => &[(5, 1, "write key=x value=1"), (60, 2, "read key=x")],
        Workload::Commit => {
            &[(5, 1, "txn id=1"), (60, 2, "status id=1"), (80, 3, "cancel id=2"), (100, 1, "txn id=2")]
        }
        Workload::Paxos => &[(5, 1, "propose value=tea"), (60, 2, "propose value=coffee")],
        Workload::Election => &[(500, 1, "status"), (520, 2, "status"), (540, 3, "status")],
        Workload::Replication => &[
            (500, 1, "write key=x value=1"),
            (540, 2, "write key=x value=2"),
            (580, 3, "write key=x value=3"),
        ],
        Workload::Kv => &[
            (500, 1, "increment key=x id=1"),
            (520, 2, "increment key=x id=1"),
            (540, 3, "increment key=x id=1"),
            (600, 1, "increment key=x id=1"),
            (620, 2, "increment key=x id=1"),
            (640, 3, "increment key=x id=1"),
        ],
        Workload::Gossip => &[
            (5, 2, "broadcast message=1"),
            (25, 2, "broadcast message=2"),
            (45, 1, "broadcast message=3"),
            (260, 3, "read"),
        ],
        Workload::Saga => &[
            (5, 1, "order id=1 amount=10"),
            (80, 1, "order id=2 amount=150"),
            (160, 2, "read"),
            (180, 3, "read"),
        ],
    };
    let scripted = |(at_ms, client, text): &(u64, u16, &str)| {
        let act = Intervention::Command { client: ClientId(client - 1), command: Body::parse(text)? };
        Some(Scripted { at_us: at_ms * 1_000, from_leader: false, act })
    };
    ClusterSetup { script: commands.iter().filter_map(scripted).collect(), ..base(options) }
}

macro_rules! presets {
    ($($name:literal => $workload:ident),*) => {
        vec![$(Preset {
            name: $name,
            title: Caption::new(|lang| word!(lang, "Lab", "实验")),
            look_for: |lang| word!(lang, "Your program runs on every node.", "每个节点都运行你的程序。"),
            seed: 1,
            setup: || sample(Options { workload: Workload::$workload, playground: $name == "playground", ..Options::default() }),
        }),*]
    };
}

impl Presets for Foreign {
    fn presets() -> Vec<Preset<Foreign>> {
        presets!(
            "echo" => Echo, "unique-ids" => UniqueIds, "broadcast" => Broadcast, "causal" => Causal, "crdt" => Crdt,
            "snapshot" => Snapshot, "register" => Register, "commit" => Commit, "paxos" => Paxos, "election" => Election,
            "replication" => Replication, "kv" => Kv, "gossip" => Gossip, "saga" => Saga, "playground" => None
        )
    }
}
