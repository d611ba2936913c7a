//! What the picture in Watch states.

use lamplight_monitoring::Monitoring;
use lamplight_scene::Lang;
use lamplight_scene::draw::Frame;
use lamplight_testkit::open;

/// The frame at the first step at which the condition holds.
fn frame(scenario: &str, condition: &str) -> Frame {
    let mut bench = open::<Monitoring>(scenario);
    let condition = bench.condition(condition).unwrap();
    let step = bench.until(&condition, 0, 10_000).unwrap();
    bench.seek(step);
    bench.frame(Lang::En)
}

#[test]
fn a_crashed_prometheus_is_not_shown_at_work() {
    let frame = frame("monitoring/watchdog", "cluster.pages = 1");
    let picture = format!("{:?}", frame.annotations.picture);
    for fact in [
        "Prometheus down",
        "3 servers slow",
        r#""HighLatency", short: Some("alert"), shorter: [] }), content: Empty"#,
        "Prometheus is silent, so the watchdog paged",
    ] {
        assert!(picture.contains(fact), "{fact}");
    }
    assert!(!format!("{frame:?}").contains("\"no alert\""));
}

#[test]
fn lost_log_lines_are_shown_with_their_cause() {
    let picture =
        format!("{:?}", frame("monitoring/logs-lost", "cluster.logs_lost >= 1").annotations.picture);
    for fact in ["lines got lost before reaching the index", "in memory", "log index down", "server 1 down"] {
        assert!(picture.contains(fact), "{fact}");
    }
}

#[test]
fn a_lost_buffer_is_reported_before_its_server_restarts() {
    let picture = format!("{:?}", frame("monitoring/logs-lost", "step >= 488").annotations.picture);
    assert!(picture.contains("A crash wiped 21 unindexed lines"), "{picture}");
    assert!(!picture.contains("has not lost"));
}

#[test]
fn the_pagers_name_in_saved_scripts_is_accepted() {
    let bench = open::<Monitoring>("monitoring/watchdog");
    for name in ["pager", "通知器", "寻呼器"] {
        assert!(bench.condition(&format!("{name} is up")).is_ok(), "{name}");
    }
}

#[test]
fn a_choice_of_parts_hides_duplicates_only_while_there_are_none() {
    let mut bench = open::<Monitoring>("monitoring/logs-duplicated");
    for (condition, is_shown) in [("time >= 1s", false), ("cluster.logs_duplicated >= 1", true)] {
        let condition = bench.condition(condition).unwrap();
        let step = bench.until(&condition, 0, 10_000).unwrap();
        bench.seek(step);
        let picture = format!("{:?}", bench.frame_with(&Default::default(), Lang::En).annotations.picture);
        assert_eq!(picture.contains(r#""duplicates""#), is_shown);
    }
}
