//! The picture at a scenario's point states what the scenario is about.

use lamplight_commit::{PROTOCOLS, PaxosCommit, ThreePhaseCommit, TwoPhaseCommit};
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::field::passes;
use lamplight_testkit::{open, picture_when};

fn picture_at_point<P: Portray>(id: &str) -> String {
    let (_, point) = P::POINTS.iter().find(|(name, _)| *name == id).unwrap();
    let mut bench = open::<P>(id);
    let condition = bench.condition(point).unwrap();
    let step = bench.until(&condition, 1, 2_000).unwrap();
    bench.seek(step);
    format!("{:?}", bench.frame(Lang::En).annotations.picture)
}

#[track_caller]
fn assert_states<P: Portray>(id: &str, facts: &[&str]) {
    let picture = picture_at_point::<P>(id);
    for fact in facts {
        assert!(picture.contains(fact), "{id} does not state “{fact}”: {picture}");
    }
    assert!(!picture.contains("t1.") && !picture.contains("@n"), "{id} shows a generated ID: {picture}");
}

#[test]
fn two_phase_commit_shows_why_it_blocks_or_aborts() {
    assert_states::<TwoPhaseCommit>(
        "two-phase-commit/everyone-in-doubt",
        &["Transaction 1 is blocked", "transaction 2 waits for transaction 1", "Lock(Bad"],
    );
    assert_states::<TwoPhaseCommit>(
        "two-phase-commit/no-vote",
        &["Transaction 1 aborts", "bank A voted no because", "text: \"no\""],
    );
    assert_states::<TwoPhaseCommit>(
        "two-phase-commit/abort-told-early",
        &["both committed and aborted", "forgot its abort", "Deliberate bug"],
    );
}

#[test]
fn three_phase_commit_shows_what_each_side_of_a_partition_decides() {
    assert_states::<ThreePhaseCommit>(
        "three-phase-commit/partition",
        &[
            "both committed and aborted",
            "Partition.",
            "reached bank B in time, so it took over as backup coordinator and aborted",
            "The coordinator took silence for a crash and committed",
            "in doubt",
        ],
    );
}

#[test]
fn paxos_commit_shows_the_takeover_and_the_instance_that_aborts() {
    assert_states::<PaxosCommit>(
        "paxos-commit/where-two-phase-blocks",
        &["Transaction 1 commits", "acceptor 2 took over"],
    );
    assert_states::<PaxosCommit>(
        "paxos-commit/missing-vote",
        &["Transaction 1 aborts", "found no vote from bank B"],
    );
}

#[test]
fn a_leader_that_is_cut_off_has_its_own_card() {
    let mut bench = open::<PaxosCommit>("paxos-commit/leader-aborts-alone");
    let condition = bench.condition("cluster.split").unwrap();
    let step = bench.until(&condition, 1, 2_000).unwrap();
    bench.seek(step);
    let picture = format!("{:?}", bench.frame(Lang::En).annotations.picture);
    // The layout tags a card that is cut off.
    let card = r#"title: Label { text: "acceptor 1", short: None, shorter: [] }, status: Some(Label { text: "leader""#;
    assert!(picture.contains(card), "{picture}");
}

#[test]
fn blocked_paxos_commit_keeps_its_locks_and_pending_changes() {
    assert_states::<PaxosCommit>(
        "paxos-commit/one-acceptor-blocks",
        &["Transaction 1 is blocked", "Lock(Bad", "−10", "+20"],
    );
}

#[test]
fn a_recovering_coordinator_does_not_seem_to_have_finished() {
    let mut bench = open::<TwoPhaseCommit>(include_str!("field/recovery.lamp"));
    bench.seek(81);
    let sentences = format!("{:?}", bench.sentences(1, 81, Lang::En));
    assert!(sentences.contains("resumes any unfinished") && !sentences.contains("no transactions in doubt"));
}

#[test]
fn a_received_vote_stays_after_the_timeout() {
    let mut bench = open::<TwoPhaseCommit>("two-phase-commit/vote-timeout");
    let condition = bench.condition("n2 aborted").unwrap();
    let step = bench.until(&condition, 1, 2_000).unwrap();
    bench.seek(step);
    let picture = format!("{:?}", bench.frame(Lang::En).annotations.picture);
    assert!(picture.contains("text: \"yes\""), "{picture}");
}

/// Under presumed abort, the participant never forces the record of its abort.
#[test]
fn an_unforced_abort_contradicts_a_commit() {
    let bench = passes::<TwoPhaseCommit>(
        "protocol two-phase-commit
        nodes 3
        set options.presumption = abort
        break abort_alone_while_in_doubt
        wait 20ms
        c1 transfer 30 from alice to bob
        wait until n1.yes_votes = 2
        partition n3
        expect n2 committed and n3 aborted",
    );
    let picture = format!("{:?}", bench.frame(Lang::En).annotations.picture);
    assert!(picture.contains("both committed and aborted"), "{picture}");
}

#[test]
fn the_pre_commit_phase_is_done_once_the_coordinator_has_decided() {
    let is_done = |condition| {
        picture_when(PROTOCOLS, "scenario three-phase-commit/commit", condition).contains(r#"text: "done""#)
    };
    assert!(!is_done("any node is pre-committed"));
    assert!(is_done("sends decision"));
}

#[test]
fn the_coordinator_forgot_its_commit_only_if_it_restarted_without_the_record() {
    let has_forgotten = |rest: &str| {
        let script = format!(
            "scenario two-phase-commit/commit\nset script = []\nbreak tell_commit_before_durable\n{rest}\nwait 10ms\nrestart n1\nwait 2s"
        );
        picture_when(PROTOCOLS, &script, "n1.starts = 2 and n3 aborted").contains("forgot its commit")
    };
    let pay =
        "wait 20ms\nc1 transfer 30 from alice to bob\nwait until n1.log_length = 3\ndrop decision to n3";
    assert!(has_forgotten(&format!("{pay}\ncrash n1 unsynced=lost\nallow decision to n3")));
    // The record is durable here, and another bug makes bank B abort.
    let split = "partition n3\nwait until n3 aborted\ncrash n1";
    assert!(!has_forgotten(&format!("break abort_alone_while_in_doubt\n{pay}\n{split}")));
}
