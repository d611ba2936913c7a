//! The step checkers fire when a rule that they guard is broken, and only then.

use lamplight_check::run::{Plan, Subject, run};
use lamplight_commit::{PaxosCommit, ThreePhaseCommit, TwoPhaseCommit};
use lamplight_testkit::step_checkers::{expect_finding, expect_no_false_alarm};

#[test]
fn the_coordinator_sends_and_logs_what_its_inputs_call_for() {
    expect_finding::<TwoPhaseCommit>("presume_the_opposite", "but should send Decision (outcome ");
    expect_finding::<TwoPhaseCommit>("drop_sessions_at_checkpoint", "in a checkpoint");
    expect_finding::<TwoPhaseCommit>("reuse_incarnation", "a record of its incarnation");
}

#[test]
fn a_participant_matches_its_log_and_its_locks() {
    expect_finding::<TwoPhaseCommit>("skip_undo_of_abort", "but its log says");
    expect_finding::<TwoPhaseCommit>("read_without_lock", "lock");
    expect_finding::<TwoPhaseCommit>("vote_yes_when_overdrawn", "abort record that");
}

#[test]
fn a_backup_coordinator_follows_the_termination_rules() {
    expect_finding::<ThreePhaseCommit>("commit_though_all_are_uncertain", "forced abort record");
}

#[test]
fn the_roles_of_paxos_commit_are_checked_in_each_step() {
    expect_finding::<PaxosCommit>("choose_without_majority", "no quorum of acceptors backs: “Decision");
    expect_finding::<PaxosCommit>("ignore_accepted_votes", "no quorum of acceptors backs: “Phase2a");
    expect_finding::<PaxosCommit>("accept_below_promise", "ballot");
    expect_finding::<PaxosCommit>(
        "discard_before_all_finished",
        "which a participant has not reported as finished",
    );
}

#[test]
fn manual_delivery_raises_no_false_alarm() {
    expect_no_false_alarm::<TwoPhaseCommit>();
    expect_no_false_alarm::<ThreePhaseCommit>();
    expect_no_false_alarm::<PaxosCommit>();
}

/// In this run, a repeated Execute makes the leader's own participant vote again, and the vote completes a quorum.
#[test]
fn a_transaction_that_ends_within_the_step_was_not_ignored() {
    let subject = Subject::<PaxosCommit>::Protocol { nodes: 3, adjust: |_| {}, broken: None };
    let failure = run(&subject, 9_102_834, Plan::of::<PaxosCommit>()).failure;
    assert_eq!(failure.map(|failure| failure.finding), None);
}
