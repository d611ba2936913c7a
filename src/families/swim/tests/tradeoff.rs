//! Detection time against false positives. `tradeoff/plan.json` lists the experiments, `tradeoff/results.tsv` holds their
//! results, and the plots in `lessons/` are drawn from those.

use std::fs::read_to_string;
use std::ops::Range;

use lamplight_scene::Lang;
use lamplight_testkit::generated::assert_current;
use serde_json::{Value, json};

use crate::plot::{self, Point};
use crate::runs::{Run, crash};

const RESULTS: &str = "tests/tradeoff/results.tsv";
const HEADER: &str = "condition\tdetector\tvalue\tfalse_positives\tdetection_us\tseed_0_false_positives\tseed_0_detection_us\n";
const RUNS: u64 = 100;
/// False positives are counted in this period. Then the last node crashes.
const COUNTED_US: Range<u64> = 2_000_000..12_000_000;

/// Each experiment's first three columns and its setup.
fn experiments() -> Vec<(String, Value)> {
    let plan: Value = serde_json::from_str(&read_to_string("tests/tradeoff/plan.json").unwrap()).unwrap();
    let mut all = Vec::new();
    for (condition, setup) in plan["conditions"].as_object().unwrap() {
        for sweep in plan["sweeps"].as_array().unwrap() {
            let (detector, option) = (sweep["detector"].as_str().unwrap(), sweep["option"].as_str().unwrap());
            let name = sweep["name"].as_str().unwrap_or(detector);
            for value in sweep["values"].as_array().unwrap() {
                let mut setup = setup.clone();
                setup["options"] = sweep["options"].clone();
                setup["options"]["detector"] = json!(detector);
                setup["options"][option] = value.clone();
                all.push((format!("{condition}\t{name}\t{value}"), setup));
            }
        }
    }
    all
}

/// The false positives and the detection time of one run.
fn measure(setup: &Value, seed: u64) -> (u64, u64) {
    let mut run = Run::of(setup, seed);
    let before = run.until_us(COUNTED_US.start).false_positives;
    let false_positives = run.until_us(COUNTED_US.end).false_positives - before;
    // The crashes are spread over a second, so that they are not in phase with a stall.
    run.until_us(COUNTED_US.end + seed * 1_000_000 / RUNS);
    run.act(crash(run.cluster.setup().nodes - 1));
    run.until(&|cluster| cluster.monitor().quality.detection_us.is_some());
    (false_positives, run.cluster.monitor().quality.detection_us.unwrap())
}

#[test]
#[ignore = "takes half a minute; with LAMPLIGHT_WRITE=1 it rewrites the results"]
fn all_results_are_current() {
    let line = |(name, setup): (String, Value)| {
        let runs: Vec<_> = (0..RUNS).map(|seed| measure(&setup, seed)).collect();
        let sums = runs.iter().fold((0, 0), |sums, run| (sums.0 + run.0, sums.1 + run.1));
        format!("{name}\t{}\t{}\t{}\t{}\n", sums.0, sums.1 / RUNS, runs[0].0, runs[0].1)
    };
    assert_current(RESULTS, &(HEADER.to_owned() + &experiments().into_iter().map(line).collect::<String>()));
}

#[test]
fn the_first_run_of_each_result_is_current() {
    let (results, experiments) = (read_to_string(RESULTS).unwrap(), experiments());
    assert_eq!(results.lines().count(), experiments.len() + 1);
    for (line, (name, setup)) in results.lines().skip(1).zip(experiments) {
        let (false_positives, detection_us) = measure(&setup, 0);
        let is_current =
            line.starts_with(&name) && line.ends_with(&format!("\t{false_positives}\t{detection_us}"));
        assert!(
            is_current,
            "{name} has changed. Run the ignored test all_results_are_current with LAMPLIGHT_WRITE=1."
        );
    }
}

fn curve(condition: &str, detector: &str) -> Vec<Point> {
    let minutes = (RUNS * (COUNTED_US.end - COUNTED_US.start)) as f64 / 60e6;
    let results = read_to_string(RESULTS).unwrap();
    let rows = results.lines().map(|line| line.split('\t').collect::<Vec<_>>());
    rows.filter(|row| row[..2] == [condition, detector])
        .map(|row| Point {
            seconds: row[4].parse::<f64>().unwrap() / 1e6,
            per_minute: row[3].parse::<f64>().unwrap() / minutes,
        })
        .collect()
}

#[test]
fn the_plots_are_current() {
    for (condition, titles) in
        [("lossy", ["10% message loss", "10% 的消息丢失"]), ("slow", ["One slow node", "一个慢节点"])]
    {
        let curves = plot::DETECTORS.map(|detector| curve(condition, detector));
        for ((lang, tag), title) in [(Lang::En, "en"), (Lang::Zh, "zh")].into_iter().zip(titles) {
            assert_current(
                &format!("lessons/tradeoff-{condition}.{tag}.svg"),
                &plot::svg(title, &curves, lang),
            );
        }
    }
}

#[test]
fn every_detector_trades_detection_time_for_false_positives() {
    for detector in plot::DETECTORS {
        let curve = curve("lossy", detector);
        let (first, last) = (curve[0], curve[curve.len() - 1]);
        assert!(first.seconds < last.seconds && first.per_minute > 10.0 * last.per_minute, "{detector}");
    }
}

#[test]
fn with_a_slow_node_lifeguard_has_a_tenth_of_swims_false_positives_at_the_same_detection_time() {
    let (swim, lifeguard) = (curve("slow", "swim"), curve("slow", "lifeguard"));
    // The fourth point has the default suspicion timeout.
    let default = swim[3];
    assert!(
        lifeguard
            .iter()
            .any(|point| point.seconds <= default.seconds && point.per_minute * 10.0 <= default.per_minute)
    );
}
