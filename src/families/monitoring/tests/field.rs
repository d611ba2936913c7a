//! Reported faults, with the right results.

use std::sync::Arc;

use lamplight_monitoring::Monitoring;
use lamplight_monitoring::protocol::ROUNDS_READ;
use lamplight_sim::{ClusterSetup, Recording};
use lamplight_testkit::field::passes;
use serde_json::Value;

#[test]
fn duplicates_past_retention_are_counted_and_are_not_a_violation() {
    let mut run = passes::<Monitoring>(&format!(
        "{}expect now n3.documents > 3986 and not violated\n",
        include_str!("field/duplicates-past-retention.lamp")
    ));
    let facts = run.cluster_facts();
    let copies = facts.iter().find(|fact| fact.key == "logs_duplicated").unwrap().value.to_string();
    let documents = 3_986 + copies.parse::<u64>().unwrap();
    let (is_exact, cursor) = (run.condition(&format!("n3.documents = {documents}")).unwrap(), run.cursor());
    assert!(run.holds_at(&is_exact, cursor), "{copies} copies");
}

#[test]
fn a_long_range_yields_the_true_rate_also_after_a_restart() {
    let script = include_str!("field/long-range.lamp");
    passes::<Monitoring>(&format!(
        "{script}crash n2\nrestart n2\nwait 1s\nexpect now cluster.seen_rate >= 17\n"
    ));
}

#[test]
fn a_range_of_one_interval_has_a_rate_only_in_prometheus_2() {
    let script = include_str!("field/rate-range.lamp");
    passes::<Monitoring>(script);
    passes::<Monitoring>(&script.replace("= true", "= false").replace("now cluster", "now not cluster"));
}

#[test]
fn a_whole_bound_matches_with_and_without_a_decimal_point() {
    let script = include_str!("field/le-float.lamp");
    passes::<Monitoring>(script);
    passes::<Monitoring>(&script.replace("1.0", "1"));
}

#[test]
fn the_cost_of_a_rule_does_not_grow_with_the_samples_in_its_range() {
    let mut file: Value = serde_json::from_str(include_str!("field/quantile-rules.json")).unwrap();
    let setup: Arc<ClusterSetup<Monitoring>> =
        Arc::new(serde_json::from_value(file["setup"].take()).unwrap());
    let [short, long] = [3_000, 30_000].map(|steps| {
        ROUNDS_READ.set(0);
        Recording::new(setup.clone(), 1).record_until(u64::MAX, steps).unwrap();
        ROUNDS_READ.get()
    });
    assert!(8 * short < long && long < 13 * short, "{short} and {long} rounds read");
}
