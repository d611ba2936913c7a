//! The invariants that no scenario violates. Where no broken rule leads to one, the monitor is shown a forged step.

use std::sync::Arc;

use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{Effects, Monitor, NodeId, Observation, Participant, Setup, Surroundings};
use lamplight_sim::random::Stream;
use lamplight_sim::{ClusterSetup, Intervention};
use lamplight_zab::Zab;
use lamplight_zab::protocol::{
    Change, Invariants, Options, Reason, Record, Request, Server, Timer, Tree, Txn, Violation, Zxid,
};

use crate::driver::{Driver, crash};

const N1: NodeId = NodeId(0);
const N3: NodeId = NodeId(2);
const N4: NodeId = NodeId(3);

fn zxid(epoch: u32, counter: u32) -> Zxid {
    Zxid { epoch, counter }
}

/// A cluster in which n3 leads epoch 2, and all servers have delivered 1:1 to 1:3.
struct Forgery {
    monitor: Invariants,
    nodes: Vec<Option<Zab>>,
    options: Options,
}

impl Forgery {
    fn new() -> Forgery {
        let cluster = Driver::established(|setup| setup.options.initial_logs = vec![3; 3]).cluster;
        let options = cluster.setup().options.clone();
        Forgery { monitor: cluster.monitor().clone(), nodes: cluster.nodes().to_vec(), options }
    }

    fn step(&mut self, node: NodeId, emit: impl FnOnce(&mut Effects<Zab>)) -> Option<Violation> {
        let mut effects = Effects::default();
        emit(&mut effects);
        let (nodes, options) = (&self.nodes, &self.options);
        self.monitor.observe(&Observation { node, nodes, effects: effects.as_slice(), options })
    }

    fn crash(&mut self, node: NodeId) {
        self.nodes[node.index()] = None;
        assert_eq!(self.step(node, |_| {}), None);
    }

    /// Restarts n1 from these records.
    fn restart(&mut self, records: Vec<Record>) -> Option<Violation> {
        self.crash(N1);
        let setup = Setup { id: N1, nodes: 6, options: &self.options };
        let mut stream = Stream::new(1, 0);
        let surroundings = &mut Surroundings { now_us: 0, random: stream.source() };
        let disk = Recovered { records, tail: Tail::Clean };
        self.nodes[0] = Some(Zab::start(setup, disk, surroundings, &mut Effects::default()));
        self.step(N1, |_| {})
    }

    fn deliver(&mut self, zxid: Zxid, position: u64) -> Option<Violation> {
        self.step(N1, |effects| {
            effects.note(Reason::Delivers { zxid, position, change: (&Change::Sync).into() })
        })
    }

    /// The transactions 1:1 to 1:3.
    fn txns(&self) -> Vec<Txn> {
        let txn = |record| if let Record::Txn(txn) = record { Some(Arc::unwrap_or_clone(txn)) } else { None };
        Server::format(N1, &self.options).into_iter().filter_map(txn).collect()
    }
}

fn log(txns: &[Txn]) -> Vec<Record> {
    txns.iter().cloned().map(Arc::new).map(Record::Txn).collect()
}

fn snapshot(txns: &[Txn]) -> Vec<Record> {
    let mut tree = Tree::default();
    txns.iter().for_each(|txn| drop(tree.apply(txn)));
    vec![Record::Snapshot(tree)]
}

#[test]
fn a_second_leader_of_an_epoch_violates_leadership() {
    let adopt =
        |forgery: &mut Forgery, epoch| forgery.step(N1, |effects| effects.note(Reason::AdoptsEpoch(epoch)));
    let forgery = &mut Forgery::new();
    assert_eq!(adopt(forgery, 2), Some(Violation::Leadership1 { epoch: 2, first: N3, second: N1 }));
    forgery.crash(N3);
    assert_eq!(adopt(forgery, 2), Some(Violation::Leadership2 { epoch: 2, first: N3, second: N1 }));
    assert_eq!(adopt(forgery, 3), None);
}

#[test]
fn an_invented_or_altered_transaction_violates_integrity() {
    let mut forgery = Forgery::new();
    assert_eq!(forgery.deliver(zxid(2, 1), 4), Some(Violation::Integrity { node: N1, zxid: zxid(2, 1) }));
    let mut txns = forgery.txns();
    txns[1].change = Change::Sync;
    assert_eq!((forgery.restart(log(&txns)), forgery.deliver(zxid(1, 1), 1)), (None, None));
    assert_eq!(forgery.deliver(zxid(1, 2), 2), Some(Violation::Integrity { node: N1, zxid: zxid(1, 2) }));
}

#[test]
fn a_skipped_proposal_violates_local_primary_order() {
    let mut forgery = Forgery::new();
    assert_eq!((forgery.restart(log(&forgery.txns())), forgery.deliver(zxid(1, 1), 1)), (None, None));
    let skipped = Violation::LocalPrimaryOrder { node: N1, zxid: zxid(1, 3), previous: zxid(1, 1) };
    assert_eq!(forgery.deliver(zxid(1, 3), 2), Some(skipped));
}

#[test]
fn a_snapshot_with_another_zxid_or_other_contents_violates_prefix_consistency() {
    let mut forgery = Forgery::new();
    let mut txns = forgery.txns();
    assert_eq!(forgery.restart(snapshot(&txns[..2])), None);
    let shifted =
        Violation::PrefixConsistency { node: N1, zxid: zxid(1, 3), other: N3, expected: zxid(1, 2) };
    assert_eq!(forgery.restart(snapshot(&txns[1..])), Some(shifted));
    txns[0].change = Change::Create { path: "/a".into(), data: "other".into(), owner: None };
    assert_eq!(
        forgery.restart(snapshot(&txns)),
        Some(Violation::SnapshotContents { node: N1, zxid: zxid(1, 3) })
    );
}

#[test]
fn snapshots_are_still_compared_after_the_oldest_transactions_are_forgotten() {
    let mut forgery = Forgery::new();
    let mut txns = forgery.txns();
    for counter in 1..=5_000 {
        let mut txn = txns[0].clone();
        (txn.zxid, txn.change) = (zxid(2, counter), Change::Sync);
        let why = Reason::Proposes(txn.zxid, (&txn.change).into());
        let proposed = forgery.step(N3, |effects| effects.append(Record::Txn(Arc::new(txn.clone())), why));
        assert_eq!((proposed, forgery.deliver(txn.zxid, 3 + u64::from(counter))), (None, None));
        txns.push(txn);
    }
    assert_eq!(forgery.restart(snapshot(&txns)), None);
    txns[0].change = Change::Sync;
    assert_eq!(
        forgery.restart(snapshot(&txns)),
        Some(Violation::SnapshotContents { node: N1, zxid: zxid(2, 5_000) })
    );
}

#[test]
fn an_older_result_violates_session_order() {
    let mut forgery = Forgery::new();
    let mut read = |zxid| {
        let request = (&Request::Exists { path: "/a".into(), watch: false }).into();
        let why = Reason::Completes { request, is_read: true, zxid, error: None };
        forgery.step(N4, |effects| effects.set_timer(Timer::Session, 1, why))
    };
    assert_eq!((read(zxid(1, 3)), read(zxid(1, 3))), (None, None));
    assert_eq!(
        read(zxid(1, 2)),
        Some(Violation::SessionOrder { node: N4, zxid: zxid(1, 2), seen: zxid(1, 3) })
    );
}

/// Only n3 has 1:2. The others commit in epoch 2 without it, and then n3 is elected for its ID.
#[test]
fn a_revived_transaction_of_an_earlier_epoch_violates_global_primary_order() {
    for elect_by_id in [false, true] {
        let mut setup = ClusterSetup::<Zab> { nodes: 4, clients: 0, ..ClusterSetup::default() };
        (setup.options.initial_logs, setup.options.break_rules.elect_by_id) = (vec![1, 1, 2], elect_by_id);
        // The write waits in the session's queue until there is a leader.
        setup.options.fail_queued_requests = false;
        let mut driver = Driver::new(setup, 1);
        driver.until(|driver| driver.cluster.nodes().iter().all(Option::is_some));
        driver.act(Intervention::Partition { groups: vec![vec![N3]] });
        driver.act(crash(2));
        driver.run(3, "create /x").result.unwrap();
        [crash(0), crash(1), Intervention::Heal].into_iter().for_each(|act| driver.act(act));
        (0..3).for_each(|node| driver.act(Intervention::Restart { node: NodeId(node) }));
        driver.until(|driver| driver.server(0).phase() == Some(lamplight_zab::protocol::Phase::Broadcast));
        driver.act(crash(0));
        driver.act(Intervention::Restart { node: N1 });
        driver.until(|driver| driver.server(0).tree().unwrap().applied() >= 2);
        let violations = &driver.seen.violations;
        assert_eq!(
            violations.last().map(String::as_str),
            elect_by_id.then_some("GlobalPrimaryOrder"),
            "{violations:?}"
        );
    }
}
