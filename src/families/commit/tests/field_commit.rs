//! Inputs with which atomic commit once broke its promises, each with the outcome that is right, and with the rule
//! that makes the difference broken, so that it is seen that the input still gets there.

use crate::commit_run::{FIRST, Run, at};
use lamplight_check::run::{Plan, Subject};
use lamplight_commit::protocol::three_phase::{ThreePhase, ThreePhaseCommit};
use lamplight_commit::protocol::two_phase::TwoPhase;
use lamplight_commit::protocol::{
    Answer, BreakRules, Command, Operation, Outcome, Reason, Record, Refusal, Site, ThreePhaseOptions,
    TwoPhaseCommit, TwoPhaseOptions,
};
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::scenario::{Presets, Scenario, json};
use lamplight_testkit::rules::rerun;

/// A file of `tests/field/commit`.
fn scenario(name: &str) -> Scenario<TwoPhaseCommit> {
    scenario_of(name)
}

fn scenario_of<P: Presets>(name: &str) -> Scenario<P> {
    let path = format!("{}/tests/field/{name}.json", env!("CARGO_MANIFEST_DIR"));
    json::read(&std::fs::read_to_string(path).unwrap()).unwrap()
}

/// The run of a file up to a moment.
fn run(name: &str, until_us: u64, break_rules: BreakRules) -> Run<TwoPhase> {
    let scenario = scenario(name);
    let mut setup = (*scenario.setup).clone();
    setup.options.break_rules = break_rules;
    let mut run = Run::new(setup, scenario.seed);
    run.until_us(until_us);
    run
}

/// How the sites ended the first transaction, as far as they know.
fn outcomes(run: &Run<TwoPhase>) -> Vec<Option<Outcome>> {
    let sites = run.cluster.nodes().iter().flatten().filter_map(|node| node.site());
    sites.map(|site| site.ended(FIRST).and_then(|ended| ended.outcome())).collect()
}

fn answers_to_first_client(run: &Run<TwoPhase>) -> Vec<&Answer> {
    run.seen.answers.iter().filter(|(client, _)| *client == ClientId(0)).map(|(_, answer)| answer).collect()
}

/// A site that was asked by another one in doubt, while its own prepared record was on its way to the disk, aborted and
/// said so before the record of that was durable. A crash then left the prepared record alone. (The scenario
/// `two-phase-commit/abort-told-early` shows it with the rule broken.)
#[test]
fn an_abort_is_told_once_it_is_durable() {
    let kept = run("abort-told-before-durable", 1_500_000, BreakRules::default());
    kept.assert_no_violation();
    kept.assert_everyone_has_decided();
    let outcomes = outcomes(&kept);
    assert!(outcomes.iter().all(|outcome| *outcome == outcomes[0] && outcome.is_some()), "{outcomes:?}");
    let told = answers_to_first_client(&kept);
    assert_eq!(told.len(), 1, "{told:?}");
    assert_eq!(matches!(told[0], Answer::Committed { .. }), outcomes[0] == Some(Outcome::Commit));
}

/// The same under presumed commit, where the coordinator forgets an abort as soon as all have acknowledged it or voted
/// no.
#[test]
fn presumed_commit_survives_the_seed_that_once_broke_it() {
    let setup = Box::new((*scenario("presumed-commit-check-seed-3").setup).clone());
    let failure = rerun(&Subject::Setup(setup), 3, Plan::of::<TwoPhaseCommit>());
    assert_eq!(failure.map(|failure| failure.finding), None);
}

/// The only participant had committed and forgotten it when the coordinator, which had not heard of it, asked again.
/// (The input found was 142 KB long; with fewer outcomes kept it is short.)
#[test]
fn what_was_left_to_one_is_not_forgotten_before_the_coordinator_knows_it() {
    let kept = run("one-phase-forgotten", 12_000_000, BreakRules::default());
    kept.assert_no_violation();
    assert!(matches!(answers_to_first_client(&kept)[..], [Answer::Committed { .. }]));
    assert_eq!(kept.balance(1, "T1"), 7);

    let rules = BreakRules { forget_decision_left_to_one: true, ..BreakRules::default() };
    let broken = run("one-phase-forgotten", 12_000_000, rules);
    assert!(matches!(answers_to_first_client(&broken)[..], [Answer::Aborted { .. }]));
    assert_eq!(broken.balance(1, "T1"), 7);
    assert!(broken.seen.violation.is_some());
}

/// A client was told that its request was aborted. After a crash of the coordinator a late copy of the request was
/// carried out.
#[test]
fn a_request_that_was_aborted_is_never_committed() {
    let kept = run("aborted-yet-committed", 4_000_000, BreakRules::default());
    kept.assert_no_violation();
    assert!(matches!(answers_to_first_client(&kept)[..], [Answer::Aborted { .. }]));
    assert_eq!((kept.balance(1, "alice"), kept.balance(2, "bob")), (100, 100));
    let coordinator = kept.cluster.node(NodeId(0)).unwrap();
    assert_eq!(coordinator.incarnation(), 2, "the late copy reaches a coordinator that was started anew");

    let rules = BreakRules { tell_abort_before_it_is_remembered: true, ..BreakRules::default() };
    let broken = run("aborted-yet-committed", 4_000_000, rules);
    assert_eq!((broken.balance(1, "alice"), broken.balance(2, "bob")), (90, 110));
    assert!(broken.seen.violation.is_some_and(|(_, violation)| violation.name() == "one outcome"));
}

/// A client's first request was committed by the only site that it concerned, and so was its second. A copy of the first
/// one then came to a coordinator that had been started anew. The site knows that the client has gone on, and not how the
/// first request ended; the copy was called aborted for that. (Found by seed 91000035 of three nodes.)
#[test]
fn an_old_request_that_was_committed_is_not_called_aborted() {
    let kept = run("old-request-called-aborted", 3_000_000, BreakRules::default());
    kept.assert_no_violation();
    let reasons = &kept.seen.reasons;
    assert!(reasons.contains(&(NodeId(1), Reason::IgnoresOldRequest { request_of: ClientId(0) })));
    assert!(reasons.contains(&(NodeId(0), Reason::RefusesCommand { why: Refusal::Stale })));
    assert_eq!(kept.balance(1, "alice"), 6);

    let rules = BreakRules { call_old_request_aborted: true, ..BreakRules::default() };
    let broken = run("old-request-called-aborted", 3_000_000, rules);
    assert!(broken.seen.violation.is_some_and(|(_, violation)| violation.name() == "one outcome"));
}

/// The record that a client is refused and that of the decision are written together, and a torn write may leave only the
/// first. Whoever finds it has decided to abort: it tells the client so, and must not ask others what was decided. (Found
/// by a seed of five nodes and one of three.)
#[test]
fn a_refusal_without_its_decision_says_that_the_decision_was_taken() {
    for (nodes, seed) in [(5, 95_500_416), (3, 95_303_517)] {
        let subject: Subject<ThreePhaseCommit> = Subject::Protocol { nodes, adjust: |_| {}, broken: None };
        let failure = rerun(&subject, seed, Plan::of::<ThreePhaseCommit>());
        assert_eq!(failure.map(|failure| failure.finding), None);
    }
}

/// Under load some record is always on its way to the disk. A log that waited until none was would grow for ever.
#[test]
fn a_log_is_compacted_although_the_disk_is_never_idle() {
    let scenario = scenario("starve-default");
    let limit = scenario.setup.options.resources.checkpoint_records as usize;
    let mut run = Run::new((*scenario.setup).clone(), scenario.seed);
    let mut longest = 0;
    for until_us in (0..2_000_000).step_by(10_000) {
        run.until_us(until_us);
        let lengths = run.cluster.nodes().iter().flatten().map(|node| node.log().entries().count());
        longest = lengths.fold(longest, usize::max);
    }
    assert!((limit..3 * limit).contains(&longest), "{longest} records, and {limit} are the limit");
    run.assert_no_violation();
}

/// A site crashes that is prepared, so the coordinator has to remember the decision until it is back. That is decided all the
/// same: the others need not remember all that comes after it.
#[test]
fn one_site_that_is_down_does_not_make_the_others_remember_everything() {
    let scenario = scenario_of::<ThreePhaseCommit>("settled-stuck");
    let mut run = Run::new((*scenario.setup).clone(), scenario.seed);
    run.until_us(3_500_000);
    let ended = |site: &Site| site.latest_ended(usize::MAX).count();
    let most = run.cluster.nodes().iter().flatten().filter_map(|node| node.site()).map(ended).max();
    assert!(most.is_some_and(|most| most < 100), "{most:?} outcomes");
    run.assert_no_violation();
}

/// The disk of one site hangs. It can vote about nothing, so it begins no more work, and the coordinator does not come to the
/// end of what it can remember: the others go on.
#[test]
fn one_disk_that_hangs_does_not_stop_the_transactions_of_the_others() {
    let scenario = scenario("one-disk-hangs");
    let mut run = Run::new((*scenario.setup).clone(), scenario.seed);
    run.until_us(60_000_000);
    let coordinator = run.cluster.node(NodeId(0)).and_then(|node| node.coordinator());
    let open = coordinator.map(|coordinator| coordinator.transactions().count());
    assert!(open.is_some_and(|open| open < 250), "{open:?} transactions");
    run.assert_no_violation();
}

/// Who only reads changes nothing, and a site writes nothing down of it. It remembers the last of them and not all, also
/// behind an abort that waits for the next sync.
#[test]
fn a_site_that_is_only_read_from_does_not_remember_all_reads() {
    let mut run = Run::<TwoPhase>::ready(1, TwoPhaseOptions::default());
    let overdraws = vec![Operation::Add { at: at(1, "a"), amount: -1 }];
    run.command(0, Command::Transaction { operations: overdraws });
    run.until("it is aborted", |run| run.cluster.clients()[0].done >= 1);
    let operations = vec![Operation::Read { at: at(1, "a") }];
    for done in 2..=2_500 {
        run.command(0, Command::Transaction { operations: operations.clone() });
        run.until("the read is done", |run| run.cluster.clients()[0].done >= done);
    }
    let site = run.cluster.node(NodeId(1)).and_then(|node| node.site()).unwrap();
    let ended = site.latest_ended(usize::MAX).count();
    assert!((256..1_500).contains(&ended), "{ended} outcomes");
}

/// All processes of a transaction crash before it is decided, and one stays down: the others wait for it (Bernstein, Hadzilacos
/// and Goodman §7.5). Meanwhile they need not remember all that comes after, and it is decided when the last one is back.
#[test]
fn one_transaction_that_stays_undecided_does_not_make_sites_remember_all_later_ones() {
    let mut options = ThreePhaseOptions::default();
    (options.resources.checkpoint_records, options.resources.outcomes_kept) = (24, 4);
    let mut run = Run::<ThreePhase>::ready(3, options);
    let writes = |sites: [u16; 2], key| Command::Transaction {
        operations: sites.map(|site| Operation::Write { at: at(site, key), value: 1 }).into(),
    };
    let is_in_doubt = |run: &Run<_>, site| run.branch(site, FIRST).is_some_and(|b| b.state.is_in_doubt());
    run.command(0, writes([1, 2], "a"));
    run.until("both have voted", |run| is_in_doubt(run, 1) && is_in_doubt(run, 2));
    (0..3).for_each(|node| run.crash(node));
    (0..2).for_each(|node| run.restart(node));
    for done in 1..=200 {
        run.command(1, writes([1, 3], "b"));
        run.until("it is done", |run| run.cluster.clients()[1].done >= done);
    }
    assert!(is_in_doubt(&run, 1));
    for site in run.cluster.nodes().iter().flatten().filter_map(|node| node.site()) {
        let ended = site.latest_ended(usize::MAX).count();
        assert!(ended < 30, "{ended} outcomes");
    }
    run.restart(2);
    run.for_us(2_000_000);
    run.assert_everyone_has_decided();
    run.assert_no_violation();
}

/// A log with a record above [`PAYLOAD_BYTES_MAX`](lamplight_protocol::wal::PAYLOAD_BYTES_MAX) cannot be read again, so no
/// record grows with the data.
#[test]
fn a_large_checkpoint_is_several_records_and_all_of_it_is_recovered() {
    let mut run = Run::<TwoPhase>::ready(1, TwoPhaseOptions::default());
    for done in 1..=50 {
        let write = |n| Operation::Write { at: at(1, &format!("{done}.{n}")), value: n };
        run.command(0, Command::Transaction { operations: (0..50).map(write).collect() });
        run.until("it is done", |run| run.cluster.clients()[0].done >= done);
    }
    run.for_us(100_000);
    let before = run.cluster.node(NodeId(1)).unwrap().clone();
    let parts = before.log().entries().filter_map(|entry| match &entry.record {
        Record::Checkpoint(part) => Some(part.versions.len()),
        _ => None,
    });
    let parts: Vec<usize> = parts.collect();
    assert!(matches!(parts[..], [1_024, 1_024, 1..1_024]), "{parts:?}");
    run.crash(1);
    run.restart(1);
    let (before, after) = (before.site().unwrap(), run.cluster.node(NodeId(1)).unwrap().site().unwrap());
    assert_eq!(after.store(), before.store());
    assert_eq!(after.latest_ended(usize::MAX).count(), 50);
    run.assert_no_violation();
}
