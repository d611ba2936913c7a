//! Reported faults and departures from ZooKeeper.

use lamplight_check::run::{Plan, Subject, run};
use lamplight_testkit::field::passes;
use lamplight_zab::Zab;
use lamplight_zab::protocol::Rule;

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
        .replace("nodes 4", "nodes 4\nset options.fail_queued_requests = true")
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
fn the_rules_that_need_a_rare_schedule_are_found_within_200_seeds() {
    for rule in [Rule::EpochBeforeHistory, Rule::SyncWithoutQuorum, Rule::ConnectWithoutZxidCheck] {
        let subject = Subject::<Zab>::Protocol { nodes: 5, adjust: |_| {}, broken: Some(rule.into()) };
        assert!((0..200).any(|seed| run(&subject, seed, Plan::of::<Zab>()).failure.is_some()), "{rule:?}");
    }
}
