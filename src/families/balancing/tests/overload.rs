//! The retry storm is metastable, and each remedy ends it.

use std::sync::Arc;

use lamplight_balancing::Balancing;
use lamplight_balancing::protocol::Metrics;
use lamplight_scene::scenario::{Presets, json};
use lamplight_sim::{Cluster, ClusterSetup, Scratch, Step, Watcher};

const SPIKE_STARTS_S: u64 = 3;
const SPIKE_ENDS_S: u64 = 5;
const SEEDS: std::ops::RangeInclusive<u64> = 1..=5;
/// Requests per second that the three servers can execute.
const CAPACITY: u32 = 30;

struct NoViolation;

impl Watcher<Balancing> for NoViolation {
    fn step(&mut self, _: &Cluster<Balancing>, step: &Step<'_, Balancing>) {
        assert_eq!(step.violation, None);
    }
}

fn preset(name: &str) -> ClusterSetup<Balancing> {
    (Balancing::preset(name).unwrap().setup)()
}

/// The metrics at each whole second, from 0.
fn seconds(setup: ClusterSetup<Balancing>, seed: u64, last: u64) -> Vec<Metrics> {
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), seed), Scratch::default());
    let at = |second: u64| {
        while cluster.now_us() < second * 1_000_000 {
            cluster.step(&mut scratch, &mut NoViolation).unwrap();
        }
        cluster.monitor().metrics().clone()
    };
    (0..=last).map(at).collect()
}

#[test]
fn the_storm_stays_overloaded_for_sixty_seconds_after_its_trigger() {
    for seed in SEEDS {
        let run = seconds(preset("retry-storm"), seed, SPIKE_ENDS_S + 62);
        assert_eq!(run[SPIKE_STARTS_S as usize].failed, 0, "seed {seed}");
        // A summary covers two seconds, so this is the first one without the spike.
        for (second, metrics) in run.iter().enumerate().skip(SPIKE_ENDS_S as usize + 2) {
            let recent = metrics.recent;
            let is_overloaded =
                recent.attempts > CAPACITY && recent.goodput == 0 && recent.is_mostly_wasted();
            assert!(is_overloaded, "seed {seed}, second {second}: {recent:?}");
        }
    }
}

#[test]
fn without_the_trigger_the_same_load_is_served() {
    for seed in SEEDS {
        let run = seconds(ClusterSetup { script: Vec::new(), ..preset("retry-storm") }, seed, 65);
        assert!(run[65].failed == 0 && run[65].succeeded > 1_000, "seed {seed}: {:?}", run[65].recent);
    }
}

#[test]
fn each_remedy_recovers_from_the_same_trigger_within_ten_seconds() {
    let mut limited = preset("retry-storm");
    limited.options.concurrency_max = 12;
    let remedies = ["retry-budget", "circuit-breaker", "load-shedding"].map(|name| (name, preset(name)));
    for (name, setup) in remedies.into_iter().chain([("concurrency limit", limited)]) {
        assert_eq!(setup.script, preset("retry-storm").script);
        for seed in SEEDS {
            let run = seconds(setup.clone(), seed, SPIKE_ENDS_S + 60);
            let (recovered, last) = (&run[SPIKE_ENDS_S as usize + 10], run.last().unwrap());
            let (failed, succeeded) = (last.failed - recovered.failed, last.succeeded - recovered.succeeded);
            assert!(recovered.failed + recovered.retries > 0, "{name}, seed {seed}: the spike was harmless");
            assert!(
                succeeded > 800 && failed * 100 < succeeded,
                "{name}, seed {seed}: {failed} failed, {succeeded} succeeded"
            );
        }
    }
}

#[test]
fn the_benchmark_holds_a_thousand_queued_requests_on_forty_servers() {
    let scenario =
        json::read::<Balancing>(include_str!("../../../../benches/scenarios/balancing-40.json")).unwrap();
    assert_eq!(scenario.setup.options.servers(scenario.setup.nodes).len(), 40);
    let (mut cluster, mut scratch) =
        (Cluster::new(scenario.setup.clone(), scenario.seed), Scratch::default());
    while cluster.steps() < scenario.cursor + 50_000 {
        cluster.step(&mut scratch, &mut NoViolation).unwrap();
        let (step, queued) = (cluster.steps(), cluster.monitor().metrics().queued);
        assert!(step < scenario.cursor || (1_000..=1_120).contains(&queued), "step {step}: {queued}");
    }
}

#[test]
fn the_metrics_tab_counts_the_requests_of_the_source() {
    let mut recording = lamplight_sim::Recording::new(Arc::new(preset("retry-storm")), 1);
    recording.record_until(u64::MAX, 600).unwrap();
    let totals = lamplight_scene::metrics::metrics(&recording, 400).totals;
    let at_cursor = recording.at(400);
    let expected = at_cursor.monitor().metrics();
    assert!(expected.succeeded > 0);
    assert_eq!(totals.commands, expected.succeeded);
    assert_eq!(totals.latency.unwrap().p99_us / 1_000, expected.worst_latency_ms);
}
