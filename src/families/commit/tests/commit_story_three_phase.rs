//! Three-phase commit on the virtual cluster: it goes on where two-phase commit blocks, and splits where its
//! assumptions fail (Skeen 1981; Bernstein, Hadzilacos and Goodman §7.5).

use crate::commit_run::{FIRST, Run, at};
use lamplight_commit::protocol::node::Variant;
use lamplight_commit::protocol::three_phase::ThreePhase;
use lamplight_commit::protocol::two_phase::TwoPhase;
use lamplight_commit::protocol::{
    Answer, BranchState, COORDINATOR, Command, CommitViolation, DeadlockHandling, Message, Operation,
    Outcome, Reason, ResourceOptions, ThreePhaseOptions, TransactionId, TwoPhaseOptions,
};
use lamplight_protocol::NodeId;
use lamplight_sim::step::{Body, Event};
use lamplight_sim::{ClusterSetup, DiskOptions, Intervention, LinkOptions};

/// Ten from each of alice and bob to carol: three participants.
fn collection() -> Command {
    let add = |site: u16, key: &str, amount: i64| Operation::Add { at: at(site, key), amount };
    Command::Transaction { operations: vec![add(1, "alice", -10), add(2, "bob", -10), add(3, "carol", 20)] }
}

fn balances<V: Variant>(run: &Run<V>) -> (i64, i64, i64) {
    (run.balance(1, "alice"), run.balance(2, "bob"), run.balance(3, "carol"))
}

fn all_in_doubt<V: Variant>(run: &Run<V>) -> bool {
    (1..=3).all(|site| run.branch(site, FIRST).is_some_and(|branch| branch.state.is_in_doubt()))
}

fn is_over<V: Variant>(run: &Run<V>) -> bool {
    (1..=3).all(|site| run.branch(site, FIRST).is_none())
}

fn started() -> Run<ThreePhase> {
    let mut run = Run::<ThreePhase>::ready(3, ThreePhaseOptions::default());
    run.command(0, collection());
    run
}

fn pre_commits(run: &Run<ThreePhase>) -> bool {
    run.has_reason(|reason| matches!(reason, Reason::PreCommits { .. }))
}

#[test]
fn a_calm_transaction_takes_three_phases() {
    let mut run = started();
    run.for_us(500_000);
    assert!(matches!(run.seen.answers[0].1, Answer::Committed { .. }));
    assert_eq!(balances(&run), (90, 90, 120));
    let from_coordinator = |kind: u8| {
        run.seen.messages.iter().filter(|(from, _, m)| *from == COORDINATOR && m.kind() == kind).count()
    };
    let (prepare, decision, pre_commit) = (5, 8, 12);
    let phases = [prepare, pre_commit, decision].map(from_coordinator);
    assert_eq!(phases, [3, 3, 3], "prepare, pre-commit and commit to each of the three");
    run.assert_no_violation();
    run.assert_everyone_has_decided();
}

#[test]
fn three_phase_commit_goes_on_where_two_phase_commit_blocks() {
    let mut two = Run::<TwoPhase>::ready(3, TwoPhaseOptions::default());
    two.command(0, collection());
    two.until("all are in doubt", all_in_doubt);
    two.crash(0);
    two.for_us(10_000_000);
    assert!(all_in_doubt(&two), "two-phase commit is blocked");

    let mut three = started();
    three.until("all are in doubt", all_in_doubt);
    three.crash(0);
    three.for_us(300_000);
    assert!(is_over(&three), "three-phase commit is not");
    assert_eq!(balances(&three), (100, 100, 100), "TR3: all were uncertain");
    assert!(three.has_reason(|reason| matches!(reason, Reason::AllUncertain { up: 3, .. })));
    three.restart(0);
    three.for_us(1_000_000);
    three.assert_no_violation();
    three.assert_everyone_has_decided();
}

#[test]
fn a_backup_coordinator_commits_if_anybody_is_committable() {
    let mut run = started();
    run.until("the coordinator pre-commits", pre_commits);
    run.crash(0);
    run.for_us(300_000);
    assert_eq!(balances(&run), (90, 90, 120), "TR4");
    let backup = |(node, reason): &(NodeId, Reason)| {
        *node == NodeId(1) && matches!(reason, Reason::SomeCommittable { .. })
    };
    assert!(run.seen.reasons.iter().any(backup), "the lowest participant leads");
    run.restart(0);
    run.for_us(2_000_000);
    assert!(
        matches!(run.seen.answers[..], [(_, Answer::Committed { transaction: FIRST, .. })]),
        "the coordinator has asked, and tells the client: {:?}",
        run.seen.answers
    );
    run.assert_no_violation();
    run.assert_everyone_has_decided();
}

#[test]
fn when_the_backup_crashes_as_well_the_next_one_takes_over() {
    let mut run = started();
    run.until("all are in doubt", all_in_doubt);
    run.crash(0);
    run.until("a backup takes over", |run| run.has_reason(|r| matches!(r, Reason::TakesOver { .. })));
    run.crash(1);
    run.for_us(500_000);
    assert!(run.branch(2, FIRST).is_none() && run.branch(3, FIRST).is_none());
    let second = |(node, reason): &(NodeId, Reason)| {
        *node == NodeId(2) && matches!(reason, Reason::AllUncertain { up: 2, .. })
    };
    assert!(run.seen.reasons.iter().any(second));
    run.restart(1);
    run.restart(0);
    run.for_us(1_000_000);
    run.assert_no_violation();
    run.assert_everyone_has_decided();
}

#[test]
fn one_that_crashed_after_its_vote_may_not_judge_and_asks() {
    let mut run = started();
    run.until("all are in doubt", all_in_doubt);
    run.crash(1);
    run.restart(1);
    run.crash(0);
    run.for_us(500_000);
    let led =
        |node| move |(n, r): &(NodeId, Reason)| *n == NodeId(node) && matches!(r, Reason::TakesOver { .. });
    assert!(!run.seen.reasons.iter().any(led(1)), "the lowest has crashed in between");
    assert!(run.seen.reasons.iter().any(led(2)));
    assert!(is_over(&run));
    run.restart(0);
    run.for_us(1_000_000);
    run.assert_no_violation();
    run.assert_everyone_has_decided();
}

#[test]
fn after_a_total_failure_everybody_has_to_be_back_before_anybody_decides() {
    let mut run = started();
    run.until("the coordinator pre-commits", pre_commits);
    for node in 0..4 {
        run.crash(node);
    }
    for node in 0..3 {
        run.restart(node);
    }
    run.for_us(5_000_000);
    assert!(run.branch(1, FIRST).is_some() && run.branch(2, FIRST).is_some(), "the last one might know more");
    run.restart(3);
    run.for_us(1_000_000);
    assert!(run.has_reason(|reason| matches!(reason, Reason::TotalFailure { processes: 4, .. })));
    assert!(is_over(&run));
    run.assert_no_violation();
    run.assert_everyone_has_decided();
}

/// The known limit: a partition is not a crash, and to each side the other one looks like one.
#[test]
fn a_partition_makes_two_sides_decide_differently_and_both_are_named() {
    let mut run = started();
    run.until("the coordinator pre-commits", pre_commits);
    run.act(Intervention::Partition { groups: vec![vec![NodeId(0), NodeId(1)], vec![NodeId(2), NodeId(3)]] });
    run.for_us(1_000_000);
    let Some((_, CommitViolation::SplitDecision { first, decided, second, .. })) = run.seen.violation else {
        panic!("no split decision: {:?}", run.seen.violation)
    };
    let side = |node: NodeId| node.0 < 2;
    assert_ne!(side(first), side(second), "one of each side: {first} and {second}");
    let on_coordinators_side = if side(first) { decided } else { opposite(decided) };
    assert_eq!(on_coordinators_side, Outcome::Commit);
    assert_eq!(balances(&run), (90, 100, 100), "ten are gone");
}

fn opposite(outcome: Outcome) -> Outcome {
    match outcome {
        Outcome::Commit => Outcome::Abort,
        Outcome::Abort => Outcome::Commit,
    }
}

/// The second transaction dies at n2, where the first one holds the lock (wait-die). Before the coordinator hears of that, n2
/// crashes, comes back without any memory of it, does the work anew and is prepared: all of it within the time that one
/// message may take. Returns the run at the moment at which the old news has arrived.
fn old_news_arrives_while_votes_are_collected(is_broken: bool) -> Run<ThreePhase> {
    let resources = ResourceOptions {
        deadlock: DeadlockHandling::WaitDie,
        retransmit_us: 2_000,
        ..ResourceOptions::default()
    };
    let mut options = ThreePhaseOptions { resources, ..ThreePhaseOptions::default() };
    options.break_rules.count_votes_of_earlier_starts = is_broken;
    let longest_us = options.latency_us_max;
    let network = LinkOptions { latency_us_min: 200, jitter_us_mean: 0, ..LinkOptions::default() };
    let disk = DiskOptions { sync_us_min: 50, sync_us_max: 50 };
    let setup = ClusterSetup { nodes: 3, clients: 2, options, network, disk, ..ClusterSetup::default() };
    let mut run = Run::<ThreePhase>::new(setup, 1);
    run.until_us(20_000);

    let add = |site: u16, key: &str, amount: i64| Operation::Add { at: at(site, key), amount };
    run.crash(2);
    run.command(0, Command::Transaction { operations: vec![add(1, "alice", -10), add(2, "bob", 10)] });
    run.until("the first one holds the lock", |run| run.branch(1, FIRST).is_some());
    run.command(1, Command::Transaction { operations: vec![add(1, "alice", 5)] });
    run.until("the second one dies", |run| run.has_reason(|reason| matches!(reason, Reason::Dies { .. })));
    let mut pending = run.cluster.queue().in_order().into_iter();
    let gave_up = pending.find_map(|entry| match &entry.event {
        Event::Message(sent) if matches!(sent.body, Body::Peer(Message::GaveUp { .. })) => {
            Some((entry.id, sent.sent_us))
        }
        _ => None,
    });
    let (event, sent_us) = gave_up.unwrap();
    run.act(Intervention::Delay { event, by_us: longest_us - 200 });
    run.crash(1);
    run.restart(1);
    run.until("n2 has done the work anew and is prepared", |run| {
        run.branch(1, SECOND).is_some_and(|branch| branch.state == BranchState::Prepared)
    });
    run.act(Intervention::DeliverNow { event });
    assert!(run.cluster.now_us() - sent_us < longest_us, "no message takes longer than the protocol is told");
    run
}

const SECOND: TransactionId = TransactionId { incarnation: 1, number: 2 };

/// What a site gave up before a crash says nothing of the work that it has done since. A coordinator that takes it for a vote
/// aborts, and tells everybody but that site, which is prepared. It can decide alone as long as it is up; after one more
/// crash it has to ask, and the coordinator has forgotten the transaction.
#[test]
fn what_a_site_gave_up_before_a_crash_is_no_vote_about_the_work_that_it_has_done_since() {
    for is_broken in [false, true] {
        let mut run = old_news_arrives_while_votes_are_collected(is_broken);
        let aborts = |reason: &Reason| matches!(reason, Reason::DecidesAbort { transaction: SECOND, .. });
        assert_eq!(run.has_reason(aborts), is_broken);
        run.crash(1);
        run.restart(1);
        run.restart(2);
        run.for_us(30_000_000);
        let undecided = run.cluster.monitor().undecided(run.cluster.nodes());
        let in_doubt: Vec<_> = undecided.iter().map(|entry| (entry.node, entry.transaction)).collect();
        let expected: &[_] = if is_broken { &[(NodeId(1), SECOND)] } else { &[] };
        assert_eq!(in_doubt, expected, "AC5");
    }
}
