//! A check is worth what it finds: each rule that a protocol keeps is broken in turn, and the faults drawn from seeds
//! have to find that out. A rule that they do not find stands in a list with the reason why.

#![expect(clippy::disallowed_types, reason = "how long a check takes is the machine's time")]

use std::ops::Range;
use std::time::Instant;

use lamplight::check::Checkable;
use lamplight::check::range::{Report, check};
use lamplight::check::run::{Plan, Subject, run};
use lamplight::protocol::RuleName;
use lamplight::protocol::atomic_commit::{ThreePhaseCommit, TwoPhaseCommit};
use lamplight::protocol::consistent_hashing::store::Dynamo;
use lamplight::protocol::paxos::multi::MultiPaxos;
use lamplight::protocol::paxos::synod::Synod;
use lamplight::protocol::raft::Raft;

/// How many seeds may be needed, half of them with three nodes and half with five.
const SEEDS: u64 = 2_000;

/// Rules that few seeds find, each with the nodes and the first seed that do. They are tried first, so that a run of the
/// tests need not go through all seeds before them; where one finds nothing any more, the search goes through all.
/// `make check-rules` counts how many find each.
const RARELY_FOUND: &[(&str, &str, u16, u64)] = &[
    ("raft", "keep_log_behind_snapshot", 3, 115),
    ("paxos", "count_promise_of_older_ballot", 3, 168),
    ("multi-paxos", "count_acceptance_of_older_ballot", 3, 164),
    ("multi-paxos", "leave_gaps", 3, 106),
    ("two-phase-commit", "forget_decision_left_to_one", 5, 47),
    ("two-phase-commit", "call_old_request_aborted", 3, 135),
    ("two-phase-commit", "commit_work_done_anew", 3, 72),
    ("two-phase-commit", "count_votes_of_earlier_starts", 5, 56),
    ("three-phase-commit", "commit_work_done_anew", 3, 451),
    ("three-phase-commit", "forget_outcomes_asked_for", 3, 24),
    ("consistent-hashing", "read_of_too_few", 3, 18),
    ("consistent-hashing", "range_of_an_older_ring", 5, 58),
    ("consistent-hashing", "joining_owner_missed", 5, 117),
    ("consistent-hashing", "refilling_answers_reads", 3, 232),
];

/// The nodes and the first seed that find a broken rule.
fn first_found<P: Checkable>(rule: &RuleName) -> Option<(u16, u64)>
where
    Subject<P>: Sync,
    Report<P>: Send,
{
    let found_among = |nodes: u16, seeds: Range<u64>| {
        let subject = Subject::<P>::Protocol { nodes, adjust: |_| {}, broken: Some(rule.index) };
        let report = check(&subject, seeds, Plan::of::<P>(), 1);
        report.failures.first().map(|(seed, _)| (nodes, *seed))
    };
    let known = RARELY_FOUND.iter().find(|(protocol, name, ..)| (*protocol, *name) == (P::NAME, rule.name));
    assert!(
        known.is_none_or(|(.., seed)| *seed < SEEDS / 2),
        "{}: its seed is not among the first",
        rule.name
    );
    let found = known.and_then(|(.., nodes, seed)| found_among(*nodes, *seed..seed + 1));
    // Most rules are found within a few seeds with one of the two sizes, so they take turns.
    let mut slices = [0..20, 20..200, 200..SEEDS / 2].into_iter();
    found.or_else(|| {
        slices.find_map(|seeds| [3, 5].into_iter().find_map(|nodes| found_among(nodes, seeds.clone())))
    })
}

/// Breaks each rule, prints what finds it, and wants all to be found but those in the list, which have a reason.
fn every_broken_rule_is_found<P: Checkable>(excused: &[(&str, &str)])
where
    Subject<P>: Sync,
    Report<P>: Send,
{
    let mut survivors = Vec::new();
    for rule in P::RULES {
        if let Some((_, why)) = excused.iter().find(|(name, _)| *name == rule.name) {
            println!("{:20} {:45} not looked for: {why}", P::NAME, rule.name);
            continue;
        }
        let started = Instant::now();
        let found = first_found::<P>(rule);
        let ms = started.elapsed().as_millis();
        match found {
            Some((nodes, seed)) => {
                println!("{:20} {:45} {nodes} nodes, seed {seed}, {ms} ms", P::NAME, rule.name)
            }
            None => survivors.push(rule.name),
        }
    }
    assert!(survivors.is_empty(), "{}: no seed finds that these are broken: {survivors:?}", P::NAME);
    for (name, _) in excused {
        assert!(P::RULES.iter().any(|rule| rule.name == *name), "{}: there is no rule {name}", P::NAME);
    }
}

/// The guard of each rule decides something in some run: otherwise the faults do not reach what the rule is for.
fn every_guard_is_reached<P: Checkable>(seeds: u64, unreached: &[&str])
where
    Subject<P>: Sync,
    Report<P>: Send,
{
    let mut rules = lamplight::check::run::RuleCounts::default();
    let mut faults = lamplight::check::faults::Faults::default();
    let mut kinds = Vec::new();
    for nodes in [3, 5] {
        let subject = Subject::<P>::Protocol { nodes, adjust: |_| {}, broken: None };
        let report = check(&subject, 0..seeds / 2, Plan::of::<P>(), 1);
        assert!(report.failures.is_empty(), "{nodes} nodes: {:?}", report.failures);
        rules.add(&report.rules);
        faults.add(&report.faults);
        let setup = P::draw_setup(nodes, &mut lamplight::sim::random::Stream::new(0, 0));
        kinds = P::fault_model(&setup).kinds();
    }
    let missed: Vec<_> =
        P::RULES.iter().filter(|rule| rules.of(rule.index) == 0).map(|rule| rule.name).collect();
    assert_eq!(missed, unreached, "{}: guards that no run reaches", P::NAME);
    let unused: Vec<_> = kinds.into_iter().filter(|kind| faults.of(kind) == 0).collect();
    assert!(unused.is_empty(), "{}: faults that no run draws: {unused:?}", P::NAME);
}

macro_rules! protocol {
    ($module:ident, $protocol:ty, excused: $excused:expr, unreached: $unreached:expr) => {
        mod $module {
            use super::*;

            #[test]
            fn every_broken_rule_is_found() {
                super::every_broken_rule_is_found::<$protocol>(&$excused);
            }

            #[test]
            fn every_guard_is_reached() {
                super::every_guard_is_reached::<$protocol>(400, &$unreached);
            }
        }
    };
}

protocol!(raft, Raft, excused: [], unreached: []);
protocol!(synod, Synod, excused: [], unreached: []);
protocol!(multi_paxos, MultiPaxos, excused: [], unreached: []);
protocol!(two_phase_commit, TwoPhaseCommit, excused: [], unreached: []);
protocol!(
    three_phase_commit,
    ThreePhaseCommit,
    excused: [
        (
            "ignore_decision_as_backup",
            "where somebody has committed nobody that is up is uncertain, and where somebody has aborted nobody is \
             committable: so going by the states alone (TR3, TR4) comes to the decision that was not listened to"
        ),
    ],
    unreached: []
);
protocol!(
    store,
    Dynamo,
    excused: [
        (
            "former_owner_counts",
            "made good by another rule: whoever knows that it does not own the key knows who does and tells it, and for each \
             of those that were not written to a write needs one disk more (joining_owner_missed)"
        ),
    ],
    unreached: []
);

/// With three nodes, more disks are lost in some runs than there are nodes: one after the other, each once the last is made good.
#[test]
fn disks_are_lost_again_and_again_where_a_protocol_can_get_them_back() {
    fn is_drawn<P: Checkable>() -> bool {
        let subject = Subject::<P>::Protocol { nodes: 3, adjust: |_| {}, broken: None };
        let mut runs = (0..100).map(|seed| run(&subject, seed, Plan::of::<P>()));
        runs.any(|run| run.faults.of("lose disk") + run.faults.of("corrupt tail") > 3)
    }
    assert!(is_drawn::<Raft>() && is_drawn::<Dynamo>());
}
