//! Each set of step rules reports a step from which one effect was removed.

use lamplight_hashing::protocol::store::{
    DiskLoss, Message, Operation, Options, Reason, Record, Server, Timer,
};
use lamplight_protocol::NodeId;
use lamplight_protocol::{Effect, EffectBody};
use lamplight_sim::{Cluster, ClusterSetup, Intervention, Scratch, Scripted, Workload};
use lamplight_testkit::step_checkers::{Doctor, Doctored, expect_undecided, finding_without};

type Choice = fn(&Effect<Server>) -> bool;

macro_rules! sends {
    ($message:pat) => {
        |effect| matches!(&effect.body, EffectBody::Send { message: $message, .. })
    };
}

#[test]
fn every_mechanism_notices_a_missing_effect() {
    let cases: [(Choice, &str); 12] = [
        (|_| false, ""),
        (|effect| matches!(effect.body, EffectBody::Sync { .. }), "without syncing"),
        (
            |effect| matches!(effect.body, EffectBody::SetTimer { timer: Timer::Gossip, .. }),
            "stopped gossiping",
        ),
        (
            |effect| matches!(effect.body, EffectBody::Append { record: Record::Heard { .. } }),
            "differs from its log",
        ),
        (sends!(Message::Forward { .. }), "for a response"),
        (sends!(Message::Read { .. }), "did not send its request"),
        (sends!(Message::ReadAnswer { .. }), "did not respond"),
        (sends!(Message::WriteAnswer { .. }), "did not acknowledge"),
        (sends!(Message::OfferAnswer { .. }), "offer"),
        (sends!(Message::Offer { .. }), "offers nothing"),
        (sends!(Message::Range { .. }), "did not send n5 the range"),
        (sends!(Message::Tree { .. }), "anti-entropy"),
    ];
    for (is_removed, expected) in cases {
        let options = Options { initial_members: 4, initial_keys: 20, ..Options::default() };
        let act = Intervention::Operation { node: NodeId(4), operation: Operation::Join };
        let script = vec![Scripted { at_us: 100_000, from_leader: false, act }];
        let workload = Some(Workload::default());
        let setup =
            ClusterSetup { nodes: 5, clients: 3, options, script, workload, ..ClusterSetup::default() };
        let finding = finding_without(setup, is_removed);
        assert!(
            finding.contains(expected) && finding.is_empty() == expected.is_empty(),
            "{expected}: {finding}"
        );
    }
}

#[test]
fn an_overloaded_node_leaves_the_run_undecided() {
    expect_undecided::<Server>(
        r#"protocol consistent-hashing
        nodes 3
        clients 4
        set workload = {"keys": 100, "think_us_mean": "1ms"}
        wait 100ms
        disk n3 sync_us_min=30s sync_us_max=30s
        wait 5s"#,
    );
}

/// The run goes on after the model's own findings.
fn expect_violation(text: &str, options: Options, doctor: Doctor<Server>) {
    let workload = Some(Workload { keys: 1, think_us_mean: 1_000, ..Workload::default() });
    let mut setup = ClusterSetup { nodes: 3, clients: 3, options, workload, ..ClusterSetup::default() };
    setup.network.loss_ppm = 200_000;
    // Otherwise the clients mostly wait for lost messages, while anti-entropy repairs the replicas.
    setup.client.timeout_us = 20_000;
    let mut cluster = Cluster::new(setup.into(), 0);
    let mut watcher = Doctored::new(&cluster, doctor);
    (0..6_000).for_each(|_| drop(cluster.step(&mut Scratch::default(), &mut watcher)));
    assert!(watcher.findings.iter().any(|found| found.contains(text)), "{:?}", watcher.findings);
}

#[test]
fn an_acknowledged_write_needs_a_version() {
    expect_violation("no node stored it", Options::default(), |effect| {
        !matches!(effect.body, EffectBody::Append { .. })
    });
}

#[test]
fn a_node_cannot_claim_to_have_lost_an_intact_disk() {
    expect_violation("discarded its intact disk", Options::default(), |effect| {
        if matches!(effect.why, Reason::Started { .. }) {
            effect.why = Reason::DiskLost { loss: DiskLoss::Empty };
        }
        true
    });
}

#[test]
fn an_update_replaces_earlier_writes_where_reads_are_fresh() {
    let mut options = Options { sloppy_quorum: false, read_repair: false, ..Options::default() };
    options.break_rules.read_of_too_few = true;
    expect_violation("an update or delete of", options, |_| true);
}
