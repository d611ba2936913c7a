//! The checkers of the protocol's rules notice a doctored step, and accept whatever a user does to a correct run.

use std::sync::Arc;

use lamplight_check::{Checkable, FaultModel};
use lamplight_locks::Locks;
use lamplight_locks::protocol::{Reason, Timer};
use lamplight_protocol::{Effect, EffectBody, NodeId};
use lamplight_sim::random::Stream;
use lamplight_sim::step::Event;
use lamplight_sim::{Cluster, Doer, Intervention, Scratch, Scripted, Unsynced};
use lamplight_testkit::soak;
use lamplight_testkit::step_checkers::{Doctored, assert_found, doubles, first_finding, preset};
use lamplight_zab::protocol as zab;

#[test]
fn edited_timers_and_wild_clocks_raise_no_false_alarm() {
    for seed in 0..soak::count(60, 1_000) {
        let stream = &mut Stream::new(seed, 0);
        let mut setup = Locks::draw_setup(1 + (seed % 5) as u16, stream);
        setup.chaos = Some(FaultModel::asynchronous(setup.nodes).draw_chaos(setup.nodes, stream));
        assert_eq!(first_finding(setup, seed, |_| true, true), None, "seed {seed}");
    }
}

#[test]
fn each_checker_notices_a_missing_or_altered_effect() {
    assert_found::<Locks>(&[
        ("set-nx", |effect| doubles(effect, Timer::Validity), "validity timer"),
        ("set-nx", |effect| !matches!(effect.why, Reason::Durable(_)), "waits for no sync"),
        ("set-nx", |effect| !matches!(effect.body, EffectBody::Append { .. }), "but has written"),
        ("no-nx", |_| true, "instead of SET"),
        ("expiry", |effect| effect.why != Reason::ChecksExpiry, "no timer for an expiry"),
        ("failover-fenced", |effect| effect.why != Reason::Replicates, "to its replicas"),
        ("herd-queue", |effect| doubles(effect, Timer::KeepAlive), "keep-alive timer"),
        ("herd-queue", |effect| !matches!(effect.why, Reason::Notifies { .. }), "does not wake"),
        (
            "zookeeper",
            |effect| !matches!(effect.why, Reason::Zab(zab::Reason::Proposes(..))),
            "belongs to no znode",
        ),
    ]);
}

#[test]
fn a_session_that_expires_early_is_noticed() {
    let mut setup = preset::<Locks>("zookeeper");
    setup.options.ttl_us = 200_000;
    let doctor = |effect: &mut Effect<Locks>| {
        // The checkers see the session resume just before it expires.
        if let Reason::Zab(zab::Reason::ExpiresSession(session)) = effect.why {
            effect.why = Reason::Zab(zab::Reason::Revalidates(session));
        }
        true
    };
    let found = first_finding(setup, 1, doctor, false).unwrap();
    assert!(found.contains("after 0 µs of silence"), "{found}");
}

/// The server restarts and later stops, while copies of a segment from the first connection keep arriving.
#[test]
fn a_stale_segment_does_not_extend_a_zookeeper_lock() {
    let (mut setup, server) = (preset::<Locks>("zookeeper"), NodeId(3));
    (setup.nodes, setup.options.ttl_us, setup.options.work_us) = (4, 1_000_000, 10_000_000);
    setup.script.truncate(1);
    let crash = Intervention::Crash { node: server, unsynced: Unsynced::Kept, unsent: 0 };
    let acts = [
        (500, crash),
        (510, Intervention::Restart { node: server }),
        (2_000, Intervention::Pause { node: server }),
    ];
    setup.script.extend(acts.map(|(ms, act)| Scripted { at_us: ms * 1_000, from_leader: false, act }));
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), 1), Scratch::default());
    let mut observer = Doctored::new(&cluster, |_| true);
    let event = loop {
        cluster.step(&mut scratch, &mut observer).unwrap();
        let from_server =
            |event: &Event<Locks>| matches!(event, Event::Message(sent) if sent.from.node() == Some(server));
        if let Some(entry) = cluster.queue().iter().find(|entry| from_server(&entry.event)) {
            break entry.id;
        }
    };
    for copy in 20..60 {
        let act = Intervention::Duplicate { event, after_us: copy * 50_000 };
        cluster.intervene(&act, Doer::Person, &mut scratch, &mut observer).unwrap();
    }
    while cluster.now_us() < 2_000_000 || cluster.node(NodeId(0)).unwrap().believes() {
        cluster.step(&mut scratch, &mut observer).unwrap();
    }
    assert!((2_500_000..2_910_000).contains(&cluster.now_us()), "{}", cluster.now_us());
    assert_eq!(observer.findings.first(), None);
}

#[test]
fn the_storage_node_serves_only_durable_and_current_tokens() {
    for (rule, expected) in
        [("ignore_tokens", "has served another owner"), ("acknowledge_before_sync", "its disk has counter")]
    {
        let mut setup = preset::<Locks>("gc-pause-fenced");
        setup.options.break_rules = serde_json::from_value(serde_json::json!({ rule: true })).unwrap();
        let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), 1), Scratch::default());
        let mut observer = Doctored::new(&cluster, |_| true);
        while cluster.steps() < 1_000 && cluster.step(&mut scratch, &mut observer).is_ok() {}
        assert!(observer.findings.iter().any(|it| it.contains(expected)), "{:?}", observer.findings);
    }
}
