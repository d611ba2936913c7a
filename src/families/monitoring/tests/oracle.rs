//! Compares the exports of two runs, and the results of random queries, with the files that promtool accepted when `oracle/record` ran.

use std::fs;
use std::path::PathBuf;
use std::sync::Arc;

use lamplight_monitoring::Monitoring;
use lamplight_monitoring::protocol::{PROMETHEUS, PromtoolTest};
use lamplight_scene::{Lang, Portray};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Recording};
use serde_json::Value;

use crate::queries::random_query;

const RUNS: [&str; 2] = ["faults", "outage"];
/// The random queries of each run whose results are kept in `accepted/`, and those that promtool only tests.
const KEPT_QUERIES: usize = 200;
const FURTHER_QUERIES: usize = 1_500;

fn oracle(file: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("oracle").join(file)
}

fn record(run: &str) -> Recording<Monitoring> {
    record_with(run, &[])
}

fn record_with(run: &str, options: &[(&str, Value)]) -> Recording<Monitoring> {
    let read = |file| serde_json::from_str::<Value>(&fs::read_to_string(oracle(file)).unwrap()).unwrap();
    let mut setup = read("runs.json")[run].take();
    setup["options"]["alerts"] = read("alerts.json");
    // The recorded promtool is version 2.
    setup["options"]["prometheus_3"] = false.into();
    for (name, value) in options {
        setup["options"][name] = value.clone();
    }
    let setup: ClusterSetup<Monitoring> = serde_json::from_value(setup).unwrap();
    setup.check().unwrap();
    let mut recording = Recording::new(Arc::new(setup), 1);
    recording.record_until(15_300_000, 20_000).unwrap();
    recording
}

fn export(cluster: &Cluster<Monitoring>) -> PromtoolTest {
    cluster.node(PROMETHEUS).unwrap().promtool_test(&cluster.setup().options).unwrap()
}

fn final_export(run: &str) -> PromtoolTest {
    let recording = record(run);
    export(&recording.at(recording.steps()))
}

/// One promtool test of random queries over the samples of a run. Each is evaluated at two random times.
fn random_queries(run: &str, seed: u64, count: usize) -> String {
    const EXPRESSIONS: &str = "  promql_expr_test:\n";
    let recording = record(run);
    let cluster = recording.at(recording.steps());
    let mut options = cluster.setup().options.clone();
    options.alerts.clear();
    options.latency_query = "absent(up)".to_owned();
    // The samples without the label `job` and with it, each followed by the queries that see them that way.
    let mut groups = [String::new(), String::new()];
    let mut stream = Stream::new(seed, run.as_bytes()[0].into());
    for _ in 0..count {
        options.traffic_query = random_query(&mut stream, 500);
        let command = format!("query {}", options.traffic_query);
        Monitoring::parse_command(&command, Lang::En).unwrap_or_else(|error| panic!("{command}: {error}"));
        let test = cluster.node(PROMETHEUS).unwrap().promtool_test(&options).unwrap().test;
        let (samples, results) = test[test.rfind("- interval").unwrap()..].split_once(EXPRESSIONS).unwrap();
        let has_job = samples.contains("job=");
        let group = &mut groups[usize::from(has_job)];
        if group.is_empty() {
            *group = format!("{samples}{EXPRESSIONS}");
        }
        let results: Vec<_> = results.split_inclusive('\n').step_by(if has_job { 1 } else { 2 }).collect();
        for _ in 0..2 {
            *group += results[stream.between(0, results.len() as u64 - 1) as usize];
        }
    }
    format!("evaluation_interval: 500ms\ntests:\n{}", groups.concat())
}

#[test]
fn random_queries_have_the_results_that_promtool_accepted() {
    for run in RUNS {
        let accepted = fs::read_to_string(oracle(&format!("accepted/{run}-queries.yml"))).unwrap();
        let current = random_queries(run, 1, KEPT_QUERIES);
        accepted.lines().zip(current.lines()).for_each(|(accepted, current)| assert_eq!(current, accepted));
        assert_eq!(current.len(), accepted.len());
        assert!(accepted.matches("exp_samples: [{").count() > KEPT_QUERIES, "most results are empty");
    }
}

#[test]
#[ignore = "a step of oracle/record"]
fn write_exports() {
    let folder = PathBuf::from(std::env::var("LAMPLIGHT_EXPORTS").unwrap());
    for run in RUNS {
        let files = final_export(run);
        fs::write(folder.join("rules.yml"), files.rules).unwrap();
        fs::write(folder.join(format!("{run}.yml")), files.test).unwrap();
        fs::write(folder.join(format!("{run}-queries.yml")), random_queries(run, 1, KEPT_QUERIES)).unwrap();
        fs::write(folder.join(format!("{run}-further.yml")), random_queries(run, 2, FURTHER_QUERIES))
            .unwrap();
    }
}

#[test]
fn the_exports_are_those_that_promtool_accepted() {
    let accepted = |file: &str| fs::read_to_string(oracle(&format!("accepted/{file}"))).unwrap();
    assert_eq!(accepted("promtool.txt").matches("SUCCESS").count(), 3 * RUNS.len());
    for run in RUNS {
        let files = final_export(run);
        assert!(
            files.rules == accepted("rules.yml") && files.test == accepted(&format!("{run}.yml")),
            "{run} differs"
        );
    }
}

/// The export computes its expected alerts again from the samples. This ties them to what the running node did.
#[test]
fn the_running_prometheus_fired_the_exported_alerts_and_each_rule_both_fired_and_did_not() {
    let recording = record("faults");
    let test = export(&recording.at(recording.steps())).test;
    let rules = recording.at(0).setup().options.alerts.clone();
    let mut times_firing = vec![0; rules.len()];
    for eval_ms in (0..15_000).step_by(500) {
        let firing =
            recording.at(recording.steps_at((eval_ms + 400) * 1_000)).node(PROMETHEUS).unwrap().firing();
        for (rule, times) in rules.iter().zip(&mut times_firing) {
            let is_firing = firing.iter().any(|name| name.to_string() == rule.alert);
            let start = if is_firing { '{' } else { ']' };
            let line = format!("eval_time: {eval_ms}ms, alertname: '{}', exp_alerts: [{start}", rule.alert);
            assert!(test.contains(&line), "{line}");
            *times += u32::from(is_firing);
        }
    }
    assert!(
        rules.len() >= 10 && times_firing.iter().all(|times| (1..30).contains(times)),
        "{times_firing:?}"
    );
}

/// Prometheus 3's `increase`, read from every sample. Times are in seconds.
fn increase_in_version_3(samples: &[(f64, f64)], at: f64, range: f64) -> Option<f64> {
    let inside: Vec<_> = samples.iter().filter(|(time, _)| at - range < *time && *time <= at).collect();
    let [(start, first), .., (end, _)] = inside[..] else { return None };
    let growth: f64 = inside
        .windows(2)
        .map(|pair| if pair[1].1 < pair[0].1 { pair[1].1 } else { pair[1].1 - pair[0].1 })
        .sum();
    let gap = (end - start) / (inside.len() - 1) as f64;
    let [mut lead, tail] = [start - (at - range), at - end]
        .map(|distance| if distance >= 1.1 * gap { gap / 2.0 } else { distance });
    if growth > 0.0 {
        lead = lead.min((end - start) * first / growth);
    }
    Some(growth * (end - start + lead + tail) / (end - start))
}

/// The recorded promtool is version 2, so this mode is compared with the definition instead.
#[test]
fn prometheus_3_excludes_the_start_of_a_range_and_limits_extrapolation() {
    let selector = r#"http_requests_total{instance="n6",code="200"}"#;
    let query = format!("increase({selector}[2s])");
    for run in RUNS {
        let recording =
            record_with(run, &[("prometheus_3", true.into()), ("traffic_query", query.as_str().into())]);
        let test = export(&recording.at(recording.steps())).test;
        let values =
            test.split_once(&format!("'{selector}', values: '")).unwrap().1.split_once('\'').unwrap().0;
        let times = || (0..).map(|round| f64::from(round) / 2.0);
        let samples: Vec<_> = times()
            .zip(values.split(' '))
            .filter_map(|(time, value)| Some((time, value.parse().ok()?)))
            .collect();
        let results: Vec<_> = test.lines().filter(|line| line.contains(&query)).collect();
        assert!(results.len() >= 30);
        for (at, line) in times().zip(results) {
            let found = line
                .split_once("value: ")
                .map(|(_, rest)| rest.trim_end_matches(['}', ']']).parse::<i64>().unwrap());
            let expected = increase_in_version_3(&samples, at, 2.0).map(|value| (value * 1e6).round() as i64);
            assert_eq!(found, expected, "{run}: {line}");
        }
    }
}

#[test]
fn an_export_spells_a_whole_bound_as_its_series_do() {
    let query = r#"http_request_duration_seconds_bucket{le="5.0"}"#;
    let recording = record_with("faults", &[("traffic_query", query.into())]);
    let test = export(&recording.at(recording.steps())).test;
    assert!(test.contains(&query.replace("5.0", "5")) && !test.contains(query));
}
