//! The checkers of the protocol's rules notice a doctored step, and accept whatever a user does to a correct run.

use lamplight_check::{Checkable, FaultModel};
use lamplight_sim::random::Stream;
use lamplight_testkit::soak;
use lamplight_testkit::step_checkers::{assert_found, doubles, expect_undecided, first_finding};
use lamplight_zab::Zab;
use lamplight_zab::protocol::{Options, Reason, Timer};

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
        ("calm", |effect| effect.why != Reason::Replies, "the replies that are due"),
        ("watch", |effect| !matches!(effect.why, Reason::FiresWatch { .. }), "NodeDataChanged"),
        ("late-joiner-broken", |_| true, "instead of TRUNC"),
        ("committed-log-broken", |_| true, "jumps from 1:1 to 2:1"),
        ("stale-sync-broken", |_| true, "does not propose “sync”"),
        ("accepted-epoch-broken", |_| true, "acceptedEpoch 1 in memory"),
    ]);
}

#[test]
fn json_lists_the_later_rule_under_break_rules() {
    let json = r#"{"break_rules":{"elect_by_id":true,"forget_accepted_epoch":true}}"#;
    let options: Options = serde_json::from_str(json).unwrap();
    assert!(options.break_rules.elect_by_id);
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
