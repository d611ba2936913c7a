//! The values with which release d06d5f3 reported a crossed bound. Programs match on them.

use lamplight::protocol::raft::Raft;
use lamplight::protocol::{Invalid, Problem};
use lamplight::scenario::json::{self, JsonError};
use lamplight::sim::{self, ClusterSetup, OutOfBounds};
use serde_json::json;

#[test]
fn a_setup_names_the_group_of_a_field_and_its_maximum() {
    const MINUTE_US: u64 = 60_000_000;
    for (part, field, value, what, most) in [
        ("client", "timeout_us", 0, "timeout_us", MINUTE_US),
        ("client", "backoff_us", MINUTE_US + 1, "backoff_us", MINUTE_US),
        ("network", "latency_us_min", MINUTE_US + 1, "latency_us", MINUTE_US),
        ("network", "jitter_us_mean", MINUTE_US + 1, "latency_us", MINUTE_US),
        ("network", "duplication_ppm", 1_000_001, "ppm", 1_000_000),
        ("disk", "sync_us_min", 1_000_000, "sync_us", sim::disk::SYNC_US_MAX),
        ("workload", "keys", 0, "keys", 10_000),
        ("workload", "think_us_mean", MINUTE_US + 1, "think_us_mean", MINUTE_US),
        ("chaos", "beat_us_mean", 999, "beat_us_mean", MINUTE_US),
        ("chaos", "delay_us_max", 5, "delay_us_max", MINUTE_US),
        ("chaos", "release_ppm", 1_000_001, "ppm", 1_000_000),
        ("chaos", "crash", 1_000_001, "weight", 1_000_000),
    ] {
        let given = json!({ part: { field: value } });
        let expected = vec![Invalid::new(part, Problem::PartOutOfBounds { what, most })];
        let setup: ClusterSetup<Raft> = serde_json::from_value(given.clone()).unwrap();
        assert_eq!(setup.validate(), Err(expected.clone()), "{given}");
        let file = json!({ "format": 1, "protocol": "raft", "setup": given }).to_string();
        assert_eq!(json::read::<Raft>(&file), Err(JsonError::Invalid(expected)), "{given}");
    }
}

#[test]
fn options_and_interventions_do_the_same() {
    let workload = sim::Workload { keys: 0, ..Default::default() };
    assert_eq!(workload.validate(), Err(OutOfBounds { what: "keys", limit: 10_000 }));
    let mut recording = sim::Recording::<Raft>::new(Default::default(), 1);
    let refused = recording.intervene(sim::Intervention::Workload { workload: Some(workload) });
    assert_eq!(refused, Err(sim::Problem::OutOfBounds { what: "keys".into(), limit: 10_000 }));
}
