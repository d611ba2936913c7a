//! Each set of step rules reports a step from which one effect was removed.

use lamplight_hashing::protocol::store::{Dynamo, Message, Operation, Options, Record, Timer};
use lamplight_protocol::NodeId;
use lamplight_protocol::{Effect, EffectBody};
use lamplight_sim::{ClusterSetup, Intervention, Scripted, Workload};
use lamplight_testkit::step_checkers::{expect_undecided, finding_without};

type Choice = fn(&Effect<Dynamo>) -> bool;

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
    expect_undecided::<Dynamo>(
        r#"protocol consistent-hashing
        nodes 3
        clients 4
        set workload = {"keys": 100, "think_us_mean": "1ms"}
        wait 100ms
        disk n3 sync_us_min=30s sync_us_max=30s
        wait 5s"#,
    );
}
