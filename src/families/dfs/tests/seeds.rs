//! The long seed runs. The conformance suite has a sample of them.

use lamplight_check::Checkable;
use lamplight_check::audit::LIVENESS_UNDER_FAILURES;
use lamplight_check::range::{Report, check_audited};
use lamplight_check::run::{Plan, Scope, Subject};
use lamplight_dfs::{Gluster, Hdfs};

fn sweep<P: Checkable>()
where
    Subject<P>: Sync,
    Report<P>: Send,
{
    for nodes in [3, 5] {
        let subject = Subject::<P>::Protocol { nodes, adjust: |_| {}, broken: None };
        let (report, audit) =
            check_audited(&subject, 0..5_000, Plan::of::<P>(), Scope::default(), 5, &|| true);
        let counts: Vec<_> = audit.hazards().chain(audit.counters()).collect();
        println!("{}, size {nodes}: {} runs, {} steps, {counts:?}", P::NAME, report.runs, report.steps);
        let found = report.failures.iter().map(|(seed, failure)| (seed, &failure.finding));
        assert!(report.failures.is_empty(), "size {nodes}: {:?}", found.collect::<Vec<_>>());
    }
}

#[test]
fn gluster_serves_with_a_brick_down_and_counts_each_waived_heal_as_skipped() {
    let subject = Subject::<Gluster>::Protocol { nodes: 5, adjust: |_| {}, broken: None };
    let (report, audit) =
        check_audited(&subject, 100..160, Plan::of::<Gluster>(), Scope::default(), 1, &|| true);
    let found = Vec::from_iter(report.failures.iter().map(|(seed, failure)| (seed, &failure.finding)));
    assert!(found.is_empty(), "{found:?}");
    assert!(audit.property(LIVENESS_UNDER_FAILURES).unwrap().checked >= 20, "{audit:?}");
    let healing = audit.property("healing of every file").unwrap();
    assert!(healing.checked >= 30, "{healing:?}");
    assert!(healing.skipped.keys().any(|reason| reason.contains("lost its disk")), "{healing:?}");
}

#[test]
#[ignore = "takes a minute"]
fn five_thousand_seeds_are_clean_with_three_and_five_data_nodes() {
    sweep::<Hdfs>();
}

#[test]
#[ignore = "takes a minute"]
fn five_thousand_seeds_are_clean_with_one_and_two_replica_sets() {
    sweep::<Gluster>();
}
