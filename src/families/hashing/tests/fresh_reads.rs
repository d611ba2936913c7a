//! With strict quorums and R + W > N, a read sees every acknowledged write, also across membership changes.

use std::sync::Arc;

use lamplight_check::run::{Finding, Plan, Subject, run};
use lamplight_hashing::protocol::Algorithm;
use lamplight_hashing::protocol::store::{
    Answer, Command, Operation, Options, Place, Reason, Server, Status, key_name,
};
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::scenario::json;
use lamplight_sim::{
    Cluster, ClusterSetup, Digest, Doer, Happening, Intervention, InterventionOf, Recording, Scratch, Step,
    Unsynced, Watcher,
};

#[derive(Default)]
struct Seen {
    /// The values of each completed read.
    reads: Vec<String>,
    writes: usize,
    transfers: usize,
}

impl Watcher<Server> for Seen {
    fn step(&mut self, _: &Cluster<Server>, step: &Step<'_, Server>) {
        assert_eq!(step.violation, None);
        match step.happening {
            Happening::Answered { answer: Answer::Versions { siblings }, .. } => {
                self.reads.push(siblings.iter().map(|version| &*version.value).collect::<Vec<_>>().join(" "));
            }
            Happening::Answered { answer: Answer::Written { .. }, .. } => self.writes += 1,
            _ => {}
        }
        let begins = step.effects.iter().any(|effect| matches!(effect.why, Reason::TransferBegins { .. }));
        self.transfers += usize::from(begins);
    }
}

struct Run {
    cluster: Cluster<Server>,
    scratch: Scratch<Server>,
    seen: Seen,
}

impl Run {
    fn new(setup: ClusterSetup<Server>, seed: u64) -> Run {
        setup.check().unwrap();
        Run {
            cluster: Cluster::new(Arc::new(setup), seed),
            scratch: Scratch::default(),
            seen: Seen::default(),
        }
    }

    fn of_file(text: &str, seed_offset: u64, is_rule_broken: bool) -> Run {
        let scenario = json::read::<Server>(text).unwrap();
        let mut setup = (*scenario.setup).clone();
        setup.options.break_rules.former_owner_counts = is_rule_broken;
        Run::new(setup, scenario.seed + seed_offset)
    }

    /// Steps until the condition holds, which must take less than ten virtual seconds.
    #[track_caller]
    fn until(&mut self, holds: impl Fn(&Run) -> bool) {
        let deadline_us = self.cluster.now_us() + 10_000_000;
        while !holds(self) {
            assert!(self.cluster.now_us() < deadline_us, "{:?}", self.cluster.setup().options);
            self.cluster.step(&mut self.scratch, &mut self.seen).unwrap();
        }
    }

    fn until_us(&mut self, time_us: u64) {
        self.until(|run| run.cluster.now_us() >= time_us);
    }

    fn act(&mut self, act: InterventionOf<Server>) {
        self.cluster.intervene(&act, Doer::Person, &mut self.scratch, &mut self.seen).unwrap();
    }

    #[track_caller]
    fn complete(&mut self, client: u16, command: Command) {
        let done = self.seen.reads.len() + self.seen.writes;
        self.act(Intervention::Command { client: ClientId(client), command });
        self.until(|run| run.seen.reads.len() + run.seen.writes > done);
    }

    /// Whether every running node has these members and nothing left to fetch.
    fn has_settled_on(&self, members: usize) -> bool {
        let mut nodes = self.cluster.nodes().iter().flatten();
        nodes.all(|node| node.ring().members().len() == members && node.transfer().is_none())
    }
}

const STALE_READ: &str = include_str!("field/stale-read-after-join.json");
const MODULO_JOIN: &str = include_str!("field/modulo-join-reads-nothing.json");

/// n3 misses a join and coordinates a read with n2. The write is on n1 and the new member.
#[test]
fn a_coordinator_that_missed_a_join_does_not_read_an_old_value() {
    for seed in 0..10 {
        let mut run = Run::of_file(STALE_READ, seed, false);
        run.until_us(2_100_000);
        assert_eq!(run.seen.writes, 2, "seed offset {seed}");
        assert!(run.seen.reads.iter().all(|value| value == "new"), "{:?}", run.seen.reads);
        run.act(Intervention::Heal);
        run.until(|run| !run.seen.reads.is_empty());
        assert_eq!(run.seen.reads, ["new"]);
    }
}

#[test]
fn a_read_during_a_modulo_join_finds_the_key() {
    let mut run = Run::of_file(MODULO_JOIN, 0, false);
    run.until(|run| !run.seen.reads.is_empty());
    assert_eq!(run.seen.reads, ["initial"]);
}

#[test]
fn both_reads_are_stale_with_the_rule_broken() {
    for (text, stale) in [(STALE_READ, "old"), (MODULO_JOIN, "")] {
        let mut run = Run::of_file(text, 0, true);
        run.until(|run| !run.seen.reads.is_empty());
        assert_eq!(run.seen.reads, [stale]);
    }
}

#[test]
fn a_weighted_ketama_join_moves_keys_between_other_nodes_without_a_violation() {
    let mut run = Run::of_file(include_str!("field/ketama-weights-join.json"), 0, false);
    let primaries = |run: &Run| -> Vec<NodeId> {
        let ring = run.cluster.monitor().ring();
        (0..40).map(|key| ring.walk(&Place::of(&key_name(key)), 1)[0]).collect()
    };
    let before = primaries(&run);
    run.until(|run| run.cluster.monitor().ring().members().len() == 4);
    assert!(primaries(&run).iter().zip(before).any(|(now, before)| *now != before && *now != NodeId(3)));
}

const KEYS: u32 = 8;

/// Six members and one spare node, with N = 3 and R = W = 2.
fn strict(algorithm: Algorithm, weights: &[u32]) -> ClusterSetup<Server> {
    let options = Options {
        algorithm,
        weights: weights.to_vec(),
        sloppy_quorum: false,
        initial_members: 6,
        initial_keys: KEYS,
        read_repair: false,
        anti_entropy_interval_us: 0,
        ..Options::default()
    };
    ClusterSetup { nodes: 7, clients: 3, options, ..ClusterSetup::default() }
}

#[test]
fn reads_are_fresh_and_complete_through_a_join_a_leave_and_a_removal_with_every_placement() {
    let unweighted = Algorithm::ALL.map(|algorithm| strict(algorithm, &[]));
    let weighted = Algorithm::ALL.map(|algorithm| strict(algorithm, &[1, 4, 1, 2, 1, 3, 4]));
    let valid: Vec<_> =
        unweighted.into_iter().chain(weighted).filter(|setup| setup.check().is_ok()).collect();
    assert_eq!(valid.len(), 13);
    for setup in valid {
        let mut run = Run::new(setup, 1);
        run.until_us(50_000);
        let mut values = vec!["initial".to_owned(); KEYS as usize];
        let remove = Operation::Remove { node: NodeId(4) };
        for (node, operation, members) in [(6, Operation::Join, 7), (5, Operation::Leave, 6), (0, remove, 5)]
        {
            if operation == remove {
                run.act(Intervention::Crash { node: NodeId(4), unsynced: Unsynced::Lost, unsent: 0 });
                let options = run.cluster.setup().options.clone();
                run.until(|run| run.cluster.node(NodeId(0)).unwrap().suspects(&options).contains(&NodeId(4)));
            }
            run.act(Intervention::Operation { node: NodeId(node), operation });
            for round in 0.. {
                let is_last = run.has_settled_on(members);
                for (key, value) in (0..).map(key_name).zip(&mut values) {
                    run.complete(round % 3, Command::Get { key: key.clone() });
                    assert_eq!(run.seen.reads.last(), Some(&*value), "{:?}", run.cluster.setup().options);
                    *value = format!("{members}.{round}");
                    run.complete((round + 1) % 3, Command::Update { key, value: value.as_str().into() });
                }
                if is_last {
                    break;
                }
                assert!(round < 20, "{operation:?} does not finish");
            }
        }
    }
}

/// Otherwise a restarted node would count in no quorum until enough other members were up.
#[test]
fn a_catch_up_survives_a_restart_and_log_compaction() {
    for compact_every_records in [0, 1] {
        let mut setup = strict(Algorithm::Modulo, &[]);
        setup.options.compact_every_records = compact_every_records;
        let mut run = Run::new(setup, 1);
        run.until_us(50_000);
        run.act(Intervention::Operation { node: NodeId(6), operation: Operation::Join });
        run.until(|run| run.has_settled_on(7));
        for key in (0..4 * KEYS).map(|key| key_name(key % KEYS)) {
            run.complete(0, Command::Update { key, value: "new".into() });
        }
        let transfers = run.seen.transfers;
        for node in (0..7).map(NodeId) {
            run.act(Intervention::Crash { node, unsynced: Unsynced::Lost, unsent: 0 });
            run.act(Intervention::Restart { node });
        }
        run.complete(0, Command::Get { key: key_name(0) });
        assert_eq!((run.seen.reads.as_slice(), run.seen.transfers), (&["new".to_owned()][..], transfers));
    }
}

#[test]
fn members_of_a_hash_ring_fetch_nothing_when_another_node_joins() {
    let mut run = Run::new(strict(Algorithm::Ring, &[]), 1);
    run.until_us(50_000);
    run.act(Intervention::Operation { node: NodeId(6), operation: Operation::Join });
    run.until(|run| {
        assert!((0..6).all(|node| run.cluster.node(NodeId(node)).unwrap().transfer().is_none()));
        run.has_settled_on(7)
    });
    let joined = run.cluster.node(NodeId(6)).unwrap();
    assert_eq!(joined.entry().status, Status::Member);
    assert_eq!(
        joined.membership().era(),
        7 + 2,
        "the ring's number counts decisions, as with sloppy quorums"
    );
}

/// Saved runs depend on this. The digests were recorded without fencing, and each run loses a disk.
#[test]
fn fencing_changes_no_run_without_a_membership_change() {
    let scenario = json::read::<Server>(include_str!("field/strict-quorums-fixed-ring.json")).unwrap();
    for (seed, unfenced) in
        [(1, 0x199a_0119_c54a_2099), (2, 0x729e_cdc1_ab23_099f), (3, 0xa364_2305_cabf_015c)]
    {
        let mut recording = Recording::new(scenario.setup.clone(), seed);
        recording.record_until(u64::MAX, 3_000).unwrap();
        let mut digest = Digest::default();
        recording.run_on(&mut recording.at(0), 3_000, &mut digest);
        assert_eq!(digest.finish(), unfenced, "seed {seed}");
    }
}

/// With modulo, any change is enough for a stale read. With a hash ring, that needs a coordinator that missed the change, and
/// a write that counts a former replica is reported long before.
#[test]
fn check_finds_stale_reads_with_the_rule_broken() {
    fn broken(setup: &mut ClusterSetup<Server>, algorithm: Algorithm) {
        (setup.options.algorithm, setup.options.weights) = (algorithm, Vec::new());
        setup.options.break_rules.former_owner_counts = true;
    }
    let ring: fn(&mut ClusterSetup<Server>) = |setup| broken(setup, Algorithm::Ring);
    let modulo: fn(&mut ClusterSetup<Server>) = |setup| broken(setup, Algorithm::Modulo);
    for (adjust, first_seed, expected) in
        [(ring, 0, "eligible replicas"), (modulo, 13, "acknowledged before it began")]
    {
        let subject = Subject::Protocol { nodes: 5, adjust, broken: None };
        let is_found = |seed: &u64| {
            let finding = run(&subject, *seed, Plan::of::<Server>()).failure.map(|failure| failure.finding);
            matches!(finding, Some(Finding::Disk(why)) if why.contains(expected))
        };
        let seed = (first_seed..first_seed + 400).find(is_found).expect(expected);
        eprintln!("found by seed {seed}");
    }
}
