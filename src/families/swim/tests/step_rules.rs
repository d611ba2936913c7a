//! Each set of step rules reports a step from which one effect was removed.

use std::sync::Arc;

use lamplight_protocol::{Effect, EffectBody};
use lamplight_sim::{Cluster, ClusterSetup, Doer, Intervention, LinkOptions, Scratch};
use lamplight_swim::Swim;
use lamplight_swim::protocol::{Kind, Message, Timer};
use lamplight_testkit::step_checkers::{Doctor, Doctored, expect_undecided, finding_without};
use serde_json::json;

type Choice = fn(&Effect<Swim>) -> bool;

macro_rules! sends {
    ($message:pat) => {
        |effect| matches!(&effect.body, EffectBody::Send { message: $message, .. })
    };
}

#[test]
fn every_mechanism_notices_a_missing_effect() {
    let cases: [(&str, Choice, &str); 11] = [
        ("lifeguard", |_| false, ""),
        ("phi", |_| false, ""),
        ("heartbeat", sends!(_), "a heartbeat to every peer"),
        (
            "phi",
            |effect| matches!(effect.body, EffectBody::SetTimer { timer: Timer::Silence(_), .. }),
            "did not set its silence (n",
        ),
        (
            "swim",
            |effect| matches!(effect.body, EffectBody::SetTimer { timer: Timer::Suspicion(_), .. }),
            "did not set its suspicion (n",
        ),
        ("swim", |effect| matches!(effect.body, EffectBody::Sync { .. }), "did not sync"),
        ("swim", |effect| matches!(effect.body, EffectBody::Rewrite { .. }), "did not write"),
        ("swim", sends!(Message { kind: Kind::Ack(_), .. }), "the Ack of a Ping"),
        ("swim", sends!(Message { kind: Kind::PingReq(..), .. }), "a PingReq"),
        ("swim", sends!(Message { kind: Kind::PushPull, .. }), "a PushPull"),
        ("lifeguard", sends!(Message { kind: Kind::Nack(_), .. }), "a Nack"),
    ];
    for (detector, is_removed, expected) in cases {
        let setup =
            json!({ "nodes": 5, "options": { "detector": detector }, "network": { "loss_ppm": 300_000 } });
        let finding = finding_without(serde_json::from_value(setup).unwrap(), is_removed);
        assert!(
            finding.contains(expected) && finding.is_empty() == expected.is_empty(),
            "{expected}: {finding}"
        );
    }
}

/// The checkers do not see the intervention that slows the network down.
#[test]
fn a_failed_probe_in_a_calm_run_is_reported() {
    let setup: ClusterSetup<Swim> = serde_json::from_value(json!({ "nodes": 3 })).unwrap();
    let options = LinkOptions { latency_us_min: 200_000, ..setup.network };
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), 1), Scratch::default());
    let mut observer = Doctored::new(&cluster, |_| true);
    while cluster.now_us() < 1_000_000 {
        cluster.step(&mut scratch, &mut observer).unwrap();
    }
    assert_eq!(observer.findings.first(), None);
    cluster.intervene(&Intervention::Network { options }, Doer::Script, &mut scratch, &mut ()).unwrap();
    while observer.findings.is_empty() && cluster.now_us() < 2_000_000 {
        cluster.step(&mut scratch, &mut observer).unwrap();
    }
    assert!(observer.findings.first().is_some_and(|finding| finding.contains("without a fault")));
}

#[test]
fn a_full_send_queue_leaves_the_run_undecided() {
    expect_undecided::<Swim>(
        r#"protocol swim
        nodes 5
        set options.detector = "heartbeat"
        wait 100ms
        n1 slow 10000 1
        wait 7s"#,
    );
}

#[test]
fn each_guarantee_notices_a_doctored_message() {
    fn alter(effect: &mut Effect<Swim>, change: fn(&mut Message)) -> bool {
        if let EffectBody::Send { message, .. } = &mut effect.body {
            change(message);
        }
        true
    }
    let cases: [(Doctor<Swim>, &str); 4] = [
        (
            |it| {
                alter(it, |message| {
                    if let Kind::Ping(sequence) = &mut message.kind {
                        *sequence += 1_000;
                    }
                })
            },
            "after a probe without an Ack",
        ),
        (|it| alter(it, |message| message.kind = Kind::Gossip), "failed probe or expired timeout"),
        (|it| alter(it, |message| message.kind = Kind::Ping(7)), "reuses sequence number 7"),
        (
            |it| alter(it, |message| message.updates.iter_mut().for_each(|it| it.belief.incarnation += 1)),
            "before that is durable",
        ),
    ];
    for (doctor, expected) in cases {
        let setup =
            serde_json::from_value(json!({ "nodes": 5, "network": { "loss_ppm": 300_000 } })).unwrap();
        let mut cluster = Cluster::new(Arc::new(setup), 1);
        let mut observer = Doctored::new(&cluster, doctor);
        while cluster.steps() < 2_000 {
            cluster.step(&mut Scratch::default(), &mut observer).unwrap();
        }
        assert!(observer.findings.iter().any(|it| it.contains(expected)), "{:#?}", observer.findings);
    }
}
