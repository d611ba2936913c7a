//! The store of consistent hashing under random faults: nothing breaks, and what is broken on purpose is found.

use std::ops::Range;

use lamplight_check::Checkable;
use lamplight_check::faults::{SEVERAL_OPERATORS, STRAGGLER};
use lamplight_check::range::{Report, check};
use lamplight_check::run::{Finding, Plan, Subject};
use lamplight_hashing::protocol::store::{Server, Violation};
use lamplight_sim::ClusterSetup;
use lamplight_sim::random::Stream;
use lamplight_testkit::rules::rerun;

use crate::topology::without_racks;

fn protocol(nodes: u16, adjust: fn(&mut ClusterSetup<Server>)) -> Subject<Server> {
    Subject::Protocol { nodes, adjust, broken: None }
}

fn expect_all_well(nodes: u16, seeds: Range<u64>) {
    let report = check(&protocol(nodes, |_| {}), seeds, Plan::of::<Server>(), 1);
    if let Some((seed, failure)) = report.failures.first() {
        panic!("seed {seed}, {nodes} nodes, step {}: {:?}", failure.steps, failure.finding);
    }
    let model = Server::fault_model(&Server::draw_setup(nodes, &mut Stream::new(0, 0)));
    let kinds = model.kinds().into_iter().chain(Server::OPERATION_KINDS.iter().copied());
    // Only some of the runs with five nodes have it.
    let kinds = kinds.chain([SEVERAL_OPERATORS, STRAGGLER].into_iter().filter(|_| nodes == 5));
    let unused: Vec<_> = kinds.filter(|kind| report.faults.of(kind) == 0).collect();
    assert!(unused.is_empty(), "these faults never happened: {unused:?}");
    assert!(report.acknowledged > report.runs * 50, "{} commands only", report.acknowledged);
    eprintln!(
        "{} runs, {} steps, {} acknowledged, {:?}",
        report.runs, report.steps, report.acknowledged, report.faults
    );
}

#[test]
fn five_nodes_survive_every_kind_of_fault_with_joins_and_leaves() {
    expect_all_well(5, 0..100);
}

#[test]
fn seven_nodes_survive_every_kind_of_fault_with_joins_and_leaves() {
    expect_all_well(7, 0..50);
}

/// Members that refill their lost disks do not wait for each other, or nobody would ever begin. So one may be done before it has
/// what another one has saved, and comes to have it when the two compare what they hold (§4.7).
#[test]
fn members_that_refill_at_the_same_time_need_not_have_what_another_one_saved() {
    let plan = Plan { steps: 2_000, ..Plan::of::<Server>() };
    for seed in [4_922_344, 4_925_931] {
        assert_eq!(
            rerun(&protocol(7, without_racks), seed, plan).map(|failure| failure.finding),
            None,
            "seed {seed}"
        );
    }
}

/// All three members lose their disks, never more than two at a time. n1 hears from n2 that it has nothing; n2 gets everything from
/// n3; n3 loses it and tells n1 the same. Every key was on some disk all along, so n1 must not go on without them (§4.9).
#[test]
fn sources_that_lost_their_disks_one_after_the_other_are_asked_again() {
    let failure = rerun(&protocol(4, without_racks), 4_984_182, Plan::of::<Server>());
    assert_eq!(failure.map(|failure| failure.finding), None);
}

/// Breaks a rule and expects that some seed shows it by the violation of an invariant, or by what a disk does not hold.
fn expect_found(seeds: u64, adjust: fn(&mut ClusterSetup<Server>), is_it: fn(&Violation) -> bool) {
    let report: Report<Server> = check(&protocol(5, adjust), 0..seeds, Plan::of::<Server>(), 5);
    let shows_it = |finding: &Finding<Server>| match finding {
        Finding::Invariant(found) => is_it(found),
        finding => matches!(finding, Finding::Disk(_)),
    };
    let found = report.failures.iter().find(|(_, failure)| shows_it(&failure.finding));
    let (seed, failure) = found.unwrap_or_else(|| panic!("not in {seeds} seeds: {:?}", report.failures));
    eprintln!("found by seed {seed} at step {}: {:?}", failure.steps, failure.finding);
}

/// Dynamo §4.3: "the preference list for a key is constructed by skipping positions in the ring to ensure that
/// the list contains only distinct physical nodes".
#[test]
fn two_replicas_on_one_node_are_found() {
    expect_found(
        50,
        |setup| setup.options.break_rules.two_replicas_on_one_node = true,
        |found| matches!(found, Violation::ReplicasOnDistinctNodes { .. }),
    );
}

/// Dynamo §4.6: hinted replicas are kept "in a separate local database", and the write was acknowledged.
#[test]
fn hints_that_are_dropped_at_a_crash_are_found() {
    expect_found(
        100,
        |setup| {
            setup.options.break_rules.hints_dropped_at_a_crash = true;
            setup.options.sloppy_quorum = true;
        },
        |found| {
            matches!(found, Violation::AcknowledgementKept { .. } | Violation::AcknowledgedWriteLost { .. })
        },
    );
}

/// Dynamo §4.9: the "confirmation round between the source and the destination".
#[test]
fn a_range_that_is_handed_over_before_it_arrived_is_found() {
    expect_found(
        50,
        |setup| {
            setup.options.break_rules.range_handed_over_before_it_arrived = true;
            setup.options.initial_members = 4;
            setup.options.initial_keys = 40;
        },
        |found| matches!(found, Violation::KeyAlwaysOwned { .. } | Violation::AcknowledgedWriteLost { .. }),
    );
}
