//! Commits per second beside TiKV's `raft` crate.
//!
//! One driver runs both on one thread, with an in-memory network and log and no encoding, so it measures the CPU time of
//! the protocol logic alone. In each wave a node handles all its messages and then syncs once. Both compact their logs
//! every 1,000 entries. The `raft` crate merges the proposals of a wave into one message, and so does `Group::propose_all`.
//! The last columns show Lamplight with one step, sync request and message for each proposal instead. The runs are interleaved,
//! because machines are noisy: compare within one run.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, missing_docs)]

use cpu_time::ThreadTime;
use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{ClientId, NodeId, RequestId, Setup, Surroundings, SyncId};
use lamplight_raft::protocol::group::{
    Answer, Group, Host, Input, Message, Options, Reason, Record, StateMachine, Timer,
};
use raft::storage::MemStorage;
use raft::{Config, RawNode};
use rand::SeedableRng;
use rand_pcg::Pcg64Mcg;
use serde::{Deserialize, Serialize};

const RUNS: usize = 5;
const COMMITS: u64 = 64_000;
const COMMAND: [u8; 16] = [7; 16];
const WINDOW: u32 = 256;
const SNAPSHOT_EVERY: u64 = 1_000;

/// A message with its sender and receiver.
type Envelope<M> = (u16, u16, M);

trait Node {
    type Message;

    fn new(id: u16, nodes: u16) -> Self;
    fn campaign(&mut self);
    fn propose(&mut self, client: u16, request: u64);
    fn receive(&mut self, from: u16, message: Self::Message);
    /// Syncs the log, applies what is committed and collects what there is to send.
    fn flush(&mut self, sent: &mut Vec<Envelope<Self::Message>>);
    fn applied_bytes(&self) -> u64;
}

/// The state machine of both: it counts the bytes of its commands.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
struct Bytes(u64);

impl StateMachine for Bytes {
    type Command = Vec<u8>;
    type Query = ();
    type Output = u64;

    fn apply(&mut self, _: u64, _: Option<(ClientId, RequestId)>, command: &Vec<u8>) -> u64 {
        self.0 += command.len() as u64;
        self.0
    }

    fn query(&self, (): &()) -> u64 {
        self.0
    }
}

#[derive(Default)]
struct Memory {
    sent: Vec<(NodeId, Message<Bytes>)>,
    log: Vec<Record<Bytes>>,
    sync: Option<SyncId>,
}

impl Host<Bytes> for Memory {
    fn send(&mut self, to: NodeId, message: Message<Bytes>, _: Reason) {
        self.sent.push((to, message));
    }
    fn set_timer(&mut self, _: Timer, _: u64, _: Reason) {}
    fn cancel_timer(&mut self, _: Timer, _: Reason) {}
    fn append(&mut self, record: Record<Bytes>, _: Reason) {
        self.log.push(record);
    }
    fn rewrite(&mut self, records: Vec<Record<Bytes>>, _: Reason) {
        self.log = records;
    }
    fn sync(&mut self, sync: SyncId, _: Reason) {
        self.sync = Some(sync);
    }
    fn reply(&mut self, _: ClientId, _: RequestId, _: Answer<u64>, _: Reason) {}
}

struct Ours<const BATCHES: bool> {
    group: Group<Bytes>,
    nodes: u16,
    options: Options,
    random: Pcg64Mcg,
    host: Memory,
    waiting: Vec<(ClientId, RequestId, Vec<u8>)>,
}

impl<const BATCHES: bool> Ours<BATCHES> {
    fn step(&mut self, input: Input<Bytes>) {
        let setup = Setup { id: self.group.id(), nodes: self.nodes, options: &self.options };
        self.group.step(
            setup,
            input,
            &mut Surroundings { now_us: 0, random: &mut self.random },
            &mut self.host,
        );
    }
}

impl<const BATCHES: bool> Node for Ours<BATCHES> {
    type Message = Message<Bytes>;

    fn new(id: u16, nodes: u16) -> Self {
        let options = Options {
            messages_in_flight_max: WINDOW,
            snapshot_every_entries: SNAPSHOT_EVERY as u32,
            ..Options::default()
        };
        let (mut random, mut host) = (Pcg64Mcg::seed_from_u64(id.into()), Memory::default());
        let setup = Setup { id: NodeId(id), nodes, options: &options };
        let disk = Recovered { records: Group::initial_records(setup.clone()), tail: Tail::Clean };
        let group = Group::open(setup, disk, &mut Surroundings { now_us: 0, random: &mut random }, &mut host);
        Ours { group, nodes, options, random, host, waiting: Vec::new() }
    }

    fn campaign(&mut self) {
        self.step(Input::Timer(Timer::Election));
    }

    fn propose(&mut self, client: u16, request: u64) {
        let (client, request, command) = (ClientId(client), RequestId(request), COMMAND.to_vec());
        if BATCHES {
            self.waiting.push((client, request, command));
        } else {
            self.step(Input::Propose { client, request, command });
        }
    }

    fn receive(&mut self, from: u16, message: Self::Message) {
        self.step(Input::Message { from: NodeId(from), message });
    }

    fn flush(&mut self, sent: &mut Vec<Envelope<Self::Message>>) {
        if !self.waiting.is_empty() {
            let setup = Setup { id: self.group.id(), nodes: self.nodes, options: &self.options };
            let surroundings = &mut Surroundings { now_us: 0, random: &mut self.random };
            self.group.propose_all(setup, self.waiting.drain(..), surroundings, &mut self.host);
        }
        while let Some(sync) = self.host.sync.take() {
            self.step(Input::Synced(sync));
        }
        sent.extend(self.host.sent.drain(..).map(|(to, message)| (self.group.id().0, to.0, message)));
    }

    fn applied_bytes(&self) -> u64 {
        self.group.state().0
    }
}

struct Theirs {
    node: RawNode<MemStorage>,
    state: Bytes,
    compacted: u64,
}

impl Node for Theirs {
    type Message = raft::eraftpb::Message;

    fn new(id: u16, nodes: u16) -> Theirs {
        let config = Config {
            id: u64::from(id) + 1,
            pre_vote: true,
            check_quorum: true,
            max_inflight_msgs: WINDOW as usize,
            max_size_per_msg: u64::MAX,
            // Its fastest settings. Followers learn of commits with the next message, as ours do.
            skip_bcast_commit: true,
            batch_append: true,
            ..Config::default()
        };
        let storage = MemStorage::new_with_conf_state(((1..=u64::from(nodes)).collect::<Vec<_>>(), vec![]));
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        Theirs { node: RawNode::new(&config, storage, &logger).unwrap(), state: Bytes(0), compacted: 0 }
    }

    fn campaign(&mut self) {
        self.node.campaign().unwrap();
    }

    fn propose(&mut self, _: u16, _: u64) {
        self.node.propose(Vec::new(), COMMAND.to_vec()).unwrap();
    }

    fn receive(&mut self, _: u16, message: Self::Message) {
        self.node.step(message).unwrap();
    }

    fn flush(&mut self, sent: &mut Vec<Envelope<Self::Message>>) {
        let mut send = |messages: Vec<Self::Message>| {
            sent.extend(
                messages.into_iter().map(|message| (message.from as u16 - 1, message.to as u16 - 1, message)),
            );
        };
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            send(ready.take_messages());
            self.node.store().wl().append(ready.entries()).unwrap();
            if let Some(hard_state) = ready.hs() {
                self.node.store().wl().set_hardstate(hard_state.clone());
            }
            send(ready.take_persisted_messages());
            let committed = ready.take_committed_entries();
            let mut rest = self.node.advance(ready);
            send(rest.take_messages());
            self.state.0 += committed
                .iter()
                .chain(rest.committed_entries())
                .map(|entry| entry.data.len() as u64)
                .sum::<u64>();
            self.node.advance_apply();
        }
        let applied = self.node.raft.raft_log.applied;
        if applied >= self.compacted + SNAPSHOT_EVERY {
            self.node.store().wl().compact(applied - 200).unwrap();
            self.compacted = applied;
        }
    }

    fn applied_bytes(&self) -> u64 {
        self.state.0
    }
}

/// Delivers messages in waves until none is left.
fn settle<N: Node>(cluster: &mut [N], wave: &mut Vec<Envelope<N::Message>>) {
    loop {
        cluster.iter_mut().for_each(|node| node.flush(wave));
        if wave.is_empty() {
            return;
        }
        for (from, to, message) in wave.drain(..) {
            cluster[usize::from(to)].receive(from, message);
        }
    }
}

/// Each client proposes one command, and the next one when all are committed.
fn commits_per_second<N: Node>(nodes: u16, clients: u16) -> f64 {
    let (mut cluster, mut wave): (Vec<N>, _) = ((0..nodes).map(|id| N::new(id, nodes)).collect(), Vec::new());
    cluster[0].campaign();
    settle(&mut cluster, &mut wave);
    let started = ThreadTime::now();
    for request in 0..COMMITS / u64::from(clients) {
        (0..clients).for_each(|client| cluster[0].propose(client, request));
        settle(&mut cluster, &mut wave);
    }
    let seconds = started.elapsed().as_secs_f64();
    assert_eq!(cluster[0].applied_bytes(), COMMITS * COMMAND.len() as u64, "every command is applied once");
    COMMITS as f64 / seconds
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

fn main() {
    println!("\nRaft, commits per CPU second on one thread (medians of {RUNS} runs; target 1.0x)");
    println!("nodes  clients     raft 0.7    Lamplight   ratio    unbatched   ratio");
    for (nodes, clients) in [(3, 1), (3, 8), (3, 64), (5, 1), (5, 8), (5, 64)] {
        let sides = [
            commits_per_second::<Theirs>,
            commits_per_second::<Ours<true>>,
            commits_per_second::<Ours<false>>,
        ];
        let runs: Vec<_> = (0..RUNS).map(|_| sides.map(|side| side(nodes, clients))).collect();
        let [theirs, ours, unbatched] =
            [0, 1, 2].map(|side| median(runs.iter().map(|run| run[side]).collect()));
        let (ratio, unbatched_ratio) = (ours / theirs, unbatched / theirs);
        println!(
            "{nodes:>5} {clients:>8} {theirs:>12.0} {ours:>12.0} {ratio:>6.2}x {unbatched:>12.0} {unbatched_ratio:>6.2}x"
        );
    }
}
