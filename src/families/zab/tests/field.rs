//! Reported faults and departures from ZooKeeper.

use lamplight_check::run::{Plan, Subject, run};
use lamplight_protocol::NodeId;
use lamplight_sim::Intervention;
use lamplight_testkit::field::passes;
use lamplight_zab::Zab;
use lamplight_zab::protocol::{Reason, Request, Rule};

use crate::driver::{Driver, crash};

#[test]
fn a_follower_with_a_hung_disk_is_dropped() {
    passes::<Zab>(include_str!("field/hung-follower.lamp"));
}

#[test]
fn a_leader_that_cannot_commit_steps_down() {
    passes::<Zab>(include_str!("field/hung-quorum.lamp"));
}

#[test]
fn a_request_fails_without_a_quorum() {
    passes::<Zab>(include_str!("field/no-quorum.lamp"));
}

#[test]
fn fail_queued_requests_fails_a_request_after_one_attempt() {
    let script = include_str!("field/no-quorum.lamp")
        .replace("fail_queued_requests = false", "fail_queued_requests = true")
        .replace("within 10s", "within 700ms");
    passes::<Zab>(&script);
}

#[test]
fn snap_replaces_trunc_across_epochs() {
    passes::<Zab>(include_str!("field/snap-across-epochs.lamp"));
}

#[test]
fn one_leading_notification_is_not_a_quorum() {
    passes::<Zab>(include_str!("field/rejoin.lamp"));
}

#[test]
fn a_partly_reachable_winner_blocks_the_election() {
    passes::<Zab>(include_str!("field/bridge.lamp"));
}

#[test]
fn a_session_does_not_expire_early_if_its_timeout_is_not_a_multiple_of_the_tick() {
    let mut driver = Driver::established(|setup| setup.options.session_timeout_us = 249_000);
    let has = |driver: &Driver, is: fn(&Reason) -> bool| driver.seen.reasons.iter().any(|(_, why)| is(why));
    driver.act(Intervention::Operation { node: NodeId(3), operation: Request::Sync });
    driver.until(|driver| has(driver, |why| matches!(why, Reason::Proposes(..))));
    let created_us = driver.cluster.now_us();
    driver.act(crash(3));
    driver.until(|driver| has(driver, |why| matches!(why, Reason::ExpiresSession(_))));
    let silent_us = driver.cluster.now_us() - created_us;
    assert!((249_000..=300_000).contains(&silent_us), "{silent_us}");
}

#[test]
fn the_rules_that_need_a_rare_schedule_are_found_within_200_seeds() {
    for rule in [Rule::EpochBeforeHistory, Rule::SyncWithoutQuorum, Rule::ConnectWithoutZxidCheck] {
        let subject = Subject::<Zab>::Protocol { nodes: 5, adjust: |_| {}, broken: Some(rule.into()) };
        assert!((0..200).any(|seed| run(&subject, seed, Plan::of::<Zab>()).failure.is_some()), "{rule:?}");
    }
}
