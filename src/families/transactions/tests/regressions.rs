//! Reported faults, each with its right result.

use lamplight_check::audit::{Audit, LIVENESS_AFTER_REPAIR};
use lamplight_check::run::{Plan, Scope, Subject, run_audited};
use lamplight_scene::{Lang, Portray};
use lamplight_sim::{ClusterSetup, Workload};
use lamplight_transactions::Transactions;

fn passes(script: &str) {
    let run = lamplight_testkit::field::passes::<Transactions>(script);
    assert_eq!(run.verdicts(run.cursor(), Lang::En), []);
}

/// The audit of one clean run.
fn audit(change: fn(&mut ClusterSetup<Transactions>)) -> Audit {
    let mut setup =
        ClusterSetup { clients: 3, workload: Some(Workload::default()), ..ClusterSetup::default() };
    change(&mut setup);
    let (run, audit) = run_audited(
        &Subject::Setup(Box::new(setup)),
        0,
        Plan::of::<Transactions>(),
        Scope::default().workload_only(),
    );
    assert!(run.failure.is_none(), "{:?}", run.failure.map(|failure| failure.finding));
    audit
}

#[test]
fn a_new_leader_of_pd_does_not_prolong_a_lock() {
    passes(
        "scenario transactions/transfer
         set script = []
         set options.gc_lifetime_us = 10min
         at 400ms: c1 begin
         at 20s: crash PD 1
         at 21s: c1 put alice 5
         c1 commit
         when cluster.locked has alice: crash gateway 1
         wait 10s
         c2 read alice
         expect c2.result = 100 within 3s",
    );
}

#[test]
fn a_restart_of_all_of_pd_does_not_prolong_a_lock() {
    passes(
        "scenario transactions/transfer
         set script = []
         set options.gc_lifetime_us = 10min
         at 400ms: c1 begin
         at 20s: crash n3 n4 n5
         restart n3 n4 n5
         at 21s: c1 put alice 5
         c1 commit
         when cluster.locked has alice: crash gateway 1
         wait 10s
         c2 read alice
         expect c2.result = 100 within 3s",
    );
}

#[test]
fn a_dead_destination_freezes_nothing() {
    passes(
        "scenario transactions/rebalance
         set script = []
         set options.probe_destination = true
         at 500ms: crash n12 n13 n14
         gateway 1: move alice 3
         wait 1s
         gateway 1: move alice 1
         wait 10s
         c1 read alice
         expect c1.result = 100",
    );
}

#[test]
fn a_move_waits_for_its_destination_without_delaying_others() {
    passes(
        "scenario transactions/rebalance
         set script = []
         set options.probe_destination = true
         at 500ms: crash n12 n13 n14
         gateway 1: move alice 3
         gateway 1: move bob 1
         expect cluster.bob_shard = 1
         expect never cluster.alice_shard = 0 within 2s
         restart n12 n13 n14
         expect cluster.alice_shard = 3",
    );
}

#[test]
fn a_dead_spare_shard_does_not_stop_collection() {
    passes(
        "scenario transactions/rebalance
         set script = []
         set options.gc_lifetime_us = 400ms
         at 500ms: crash n12 n13 n14
         c1 transfer alice bob 30
         expect shard 1a.alice_versions = 2
         expect shard 1a.alice_versions = 1 within 10s
         c1 transfer alice bob 30
         expect shard 1a.alice_versions = 2
         expect shard 1a.alice_versions = 1 within 10s",
    );
}

#[test]
fn a_repeated_commit_is_not_told_that_it_aborted() {
    passes(
        "protocol transactions
         set client.timeout_us = 400ms
         at 1s: c1 begin
         c1 put alice 5
         when c1.answered = 2: c1 commit
         drop next Answer
         when c1.result = unknown: c1 commit
         expect cluster.alice = 5
         expect never c1.result = aborted within 1s
         expect now c1.result = refused",
    );
}

#[test]
fn write_skew_among_three_transactions_is_counted_once() {
    passes(
        "scenario transactions/transfer
         set script = []
         clients 3
         at 1s: c1 withdraw alice bob 150
         c2 withdraw bob carol 150
         c3 withdraw carol alice 150
         expect every client.result = committed
         expect cluster.alice = -50
         expect cluster.write_skews = 1",
    );
}

#[test]
fn a_chain_of_dependencies_is_not_write_skew() {
    passes(
        "scenario transactions/transfer
         set script = []
         clients 3
         at 1s: c1 withdraw alice bob 150
         c2 withdraw bob carol 150
         c3 withdraw carol dave 150
         expect every client.result = committed
         expect cluster.alice = -50
         expect cluster.write_skews = 0",
    );
}

#[test]
fn an_open_transaction_holds_the_safe_point_until_it_ends() {
    passes(
        "protocol transactions
         set options.hold_safe_point = true
         nodes 11
         at 1s: c1 begin
         at 11s: c1 get alice
         expect c1.result = 100
         c1 commit
         expect cluster.safe_point = 1 within 15s",
    );
}

#[test]
fn a_hold_outlasts_the_leader_of_pd_but_not_its_gateway() {
    passes(
        "scenario transactions/garbage-collection
         set options.hold_safe_point = true
         expect c2.result = 100
         crash PD 1
         expect never cluster.safe_point >= 1 within 3s
         crash gateway 2
         expect shard 1a.alice_versions = 1 within 2s",
    );
}

#[test]
fn replicated_groups_and_a_patient_client_survive_a_crash() {
    passes(
        "protocol transactions
         nodes 11
         set client.timeout_us = 10s
         set options.hold_safe_point = true
         set options.probe_destination = true
         when any node leads: c1 transfer alice bob 30
         when c1 was answered: crash leader
         c2 read alice bob
         expect c2.result = \"70 130\"",
    );
}

#[test]
fn reads_alone_do_not_show_that_writes_are_live() {
    let writes = |change| audit(change).property("liveness of writes").unwrap().clone();
    assert_eq!(writes(|_| {}).checked, 1);
    let declined = writes(|setup| setup.options.balance = 0);
    assert!(declined.checked == 0 && declined.skipped.keys().any(|reason| reason.starts_with("no write")));
}

#[test]
fn liveness_is_skipped_on_a_network_too_slow_for_elections() {
    let audit = audit(|setup| {
        (setup.nodes, setup.network.latency_us_min, setup.client.timeout_us) = (11, 150_000, 10_000_000);
    });
    assert_eq!(audit.property(LIVENESS_AFTER_REPAIR).unwrap().checked, 0);
}

#[test]
fn every_cluster_fact_but_the_routes_needs_traffic() {
    for key in Transactions::CLUSTER_FACTS.iter().map(|fact| fact.name.key) {
        assert_eq!(Transactions::counts_requests(key), key != "epoch" && !key.ends_with("_shard"), "{key}");
    }
}
