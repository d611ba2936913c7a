//! The checkers of the protocol's rules notice a doctored step, and accept whatever a user does to a correct run.

use std::sync::Arc;

use lamplight_check::rule::RuleViolation;
use lamplight_check::{Checkable, FaultModel, Judge};
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, Intervention, Scratch, Scripted, Step, Unsynced, Watcher, Workload};
use lamplight_testkit::soak;
use lamplight_testkit::step_checkers::{assert_found, doubles, expect_undecided, first_finding, preset};
use lamplight_zab::Zab;
use lamplight_zab::protocol::{Change, Options, Reason, Record, SessionId, Timer, Zxid};

#[test]
fn edited_timers_and_wild_clocks_raise_no_false_alarm() {
    for seed in 0..soak::count(60, 1_000) {
        let stream = &mut Stream::new(seed, 0);
        let mut setup = Zab::draw_setup(1 + (seed % 5) as u16, stream);
        setup.chaos = Some(FaultModel::asynchronous(setup.nodes).draw_chaos(setup.nodes, stream));
        assert_eq!(first_finding(setup, seed, |_| true, true), None, "seed {seed}");
    }
}

#[test]
fn each_checker_notices_a_missing_or_altered_effect() {
    assert_found::<Zab>(&[
        ("calm", |effect| !matches!(effect.why, Reason::ChangesVote { .. }), "its vote for"),
        ("calm", |effect| !matches!(effect.why, Reason::AcceptsEpoch { .. }), "in its log file"),
        ("calm", |effect| !matches!(effect.why, Reason::AcksEpoch { .. }), "waits for no fsync"),
        ("calm", |effect| !matches!(effect.why, Reason::Commits(_)), "is committed"),
        ("calm", |effect| !matches!(effect.why, Reason::Pings), "does not ping"),
        ("calm", |effect| doubles(effect, Timer::Timeout), "timeout timer"),
        ("calm", |effect| !matches!(effect.why, Reason::Issues(..)), "its next request"),
        ("calm", |effect| effect.why != Reason::Replies, "does not respond with"),
        ("watch", |effect| !matches!(effect.why, Reason::FiresWatch { .. }), "NodeDataChanged"),
        ("late-joiner-broken", |_| true, "instead of Trunc"),
        ("committed-log-broken", |_| true, "jumps from 1:1 to 2:1"),
        ("stale-sync-broken", |_| true, "does not propose “sync”"),
        ("accepted-epoch-broken", |_| true, "has forgotten its promise"),
        ("early-ack-broken", |_| true, "before the state behind it is durable"),
    ]);
}

#[test]
fn json_lists_broken_rules_only_under_break_rules() {
    let json = r#"{"break_rules":{"elect_by_id":true,"forget_accepted_epoch":true}}"#;
    let options: Options = serde_json::from_str(json).unwrap();
    assert!(options.break_rules.elect_by_id && options.break_rules.forget_accepted_epoch);
    assert!(serde_json::to_string(&options).unwrap().ends_with(&json[1..]));
    assert!(serde_json::from_str::<Options>(r#"{"forget_accepted_epoch":true}"#).is_err());
}

#[test]
fn a_leader_with_too_many_calls_leaves_the_run_undecided() {
    expect_undecided::<Zab>(
        "protocol zab
        nodes 9
        clients 8
        set options.servers = 1
        set options.sync_limit = 100
        set options.session_timeout_us = 200000
        wait until n1 leads
        wait 100ms
        disk n1 sync_us_min=30s sync_us_max=30s
        workload keys=4
        wait 5s",
    );
}

#[test]
fn a_session_gets_a_whole_timeout() {
    assert_found::<Zab>(&[(
        "calm",
        |effect| {
            if let EffectBody::Append { record: Record::Txn(txn) } = &mut effect.body
                && matches!(txn.change, Change::Create { .. })
            {
                let txn = Arc::make_mut(txn);
                txn.connection = None;
                txn.change = Change::CloseSession(SessionId(Zxid { counter: 1, ..txn.zxid }));
            }
            true
        },
        "but the timeout is",
    )]);
}

/// Shows the judge no watch event, attributes each transaction to the first connection, and alters its change.
struct Misled {
    alter: fn(&mut Change),
    judge: <Zab as Checkable>::Judge,
    first: Option<u32>,
    found: Vec<RuleViolation>,
}

impl Watcher<Zab> for Misled {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Zab>, step: &Step<'_, Zab>) {
        let mut effects = step.effects.to_vec();
        effects.retain(|effect| !matches!(effect.why, Reason::Notified(..)));
        for effect in &effects {
            let EffectBody::Append { mut record } = effect.body.clone() else { continue };
            if let Record::Txn(txn) = &mut record {
                self.first = self.first.or(txn.connection);
                Arc::make_mut(txn).connection = self.first;
                (self.alter)(&mut Arc::make_mut(txn).change);
            }
            self.judge.durable(step.party.unwrap().node().unwrap(), record);
        }
        let found = self.judge.violation(cluster, &Step { effects: &effects, ..*step });
        self.found.extend(found);
    }
}

fn mislead(steps: u32, alter: fn(&mut Change)) -> Vec<RuleViolation> {
    let mut setup = preset::<Zab>("calm");
    setup.options = Options::default();
    (setup.options.snapshot_every, setup.options.committed_log) = (10_000, 10_000);
    setup.workload = Some(Workload { keys: 1, think_us_mean: 10_000, ..Workload::default() });
    for node in (0..3).map(NodeId) {
        let acts = [
            Intervention::Crash { node, unsynced: Unsynced::Kept, unsent: 0 },
            Intervention::Restart { node },
        ];
        setup.script.extend(acts.map(|act| Scripted { at_us: 600_000, from_leader: false, act }));
    }
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), 1), Scratch::default());
    let mut watcher = Misled { alter, judge: Judge::new(cluster.setup()), first: None, found: Vec::new() };
    while cluster.steps() < steps && cluster.step(&mut scratch, &mut watcher).is_ok() {}
    watcher.found
}

#[test]
fn trees_and_responses_must_follow_from_the_log() {
    let results = |alter| {
        let found = mislead(600, alter).into_iter().filter(|it| it.rule.name == "zab/results");
        found.map(|it| it.evidence + "\n").collect::<String>()
    };
    assert_eq!(results(|_| {}), "");
    let found = results(|change| {
        if let Change::Create { data, .. } | Change::SetData { data, .. } = change {
            *data = "forged".into();
        }
    });
    for expected in ["tree differs from the replay", "which is not the expected", "but the result at"] {
        assert!(found.contains(expected), "{expected}: {found}");
    }
}

#[test]
fn a_lost_event_and_a_write_from_an_old_connection_violate_guarantees() {
    let found = mislead(3_000, |_| {});
    for rule in ["zab/watches", "zab/client-order"] {
        assert!(found.iter().any(|it| it.rule.name == rule), "{rule}: {found:?}");
    }
}
