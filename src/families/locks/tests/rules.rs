//! What the scenarios promise, and how invalid options are refused.

use lamplight_locks::{Locks, PROTOCOLS};
use lamplight_scene::picture::{Block, Part};
use lamplight_scene::registry::open_among;
use lamplight_scene::timeline::Timeline;
use lamplight_scene::{Lang, Workbench};
use lamplight_testkit::open;

fn reaches(source: &str, condition: &str) -> bool {
    let mut bench = open::<Locks>(source);
    let condition = bench.condition(condition).unwrap();
    bench.until(&condition, 1, 2_000).is_some()
}

#[test]
fn each_fix_counts_both_increments_where_its_failure_loses_one() {
    for (failure, fix, has_hazard) in [
        ("released-early", "set-nx", false),
        ("check-then-set", "set-nx", false),
        ("no-nx", "set-nx", false),
        ("restart", "restart-always", false),
        ("gc-pause", "gc-pause-fenced", true),
        ("failover", "failover-fenced", true),
        ("redlock-clock-jump", "redlock-fenced", true),
    ] {
        assert!(
            reaches(
                &format!("locks/{failure}"),
                "violated and cluster.hazards >= 1 and answers = 2 and n3.counter = 1"
            ),
            "{failure}"
        );
        let fix = format!("locks/{fix}");
        assert!(reaches(&fix, "answers = 2 and n3.counter = 2 and not violated"), "{fix}");
        assert_eq!(reaches(&fix, "cluster.hazard"), has_hazard, "{fix}");
    }
}

#[test]
fn only_a_ttl_frees_the_lock_of_a_crashed_worker() {
    assert!(!reaches("locks/no-expiry", "n2 believes"));
    assert!(reaches("locks/expiry", "c2 was answered"));
    assert!(reaches("locks/zookeeper", "c2 was answered and cluster.hazards = 0"));
}

#[test]
fn a_lease_is_renewed_through_a_leader_crash() {
    let finished =
        "answers = 2 and n3.counter = 2 and n3.token = 3 and cluster.hazards = 0 and cluster.running = 5";
    assert!(reaches("locks/etcd-failover", finished));
}

#[test]
fn watching_the_predecessor_wakes_one_waiter_per_release() {
    for (scenario, wakeups) in [("locks/herd", 10), ("locks/herd-queue", 4)] {
        let finished = format!("answers = 5 and cluster.wakeups = {wakeups}");
        assert!(reaches(scenario, &finished), "{scenario}");
        let on_zookeeper = open::<Locks>(scenario).json().replace("\"etcd\"", "\"zookeeper\"");
        assert!(
            on_zookeeper.contains("zookeeper") && reaches(&on_zookeeper, &finished),
            "{scenario} on ZooKeeper"
        );
    }
}

#[test]
fn invalid_options_are_refused_with_the_field_and_the_reason() {
    for (setup, problem) in [
        (
            r#"{"nodes": 3}"#,
            "nodes: must be from 4 to 12: the workers, a storage node and 1 to 9 lock servers",
        ),
        (
            r#"{"options": {"work_us": 270000}}"#,
            "options.work_us: must be less than 90% of ttl_us: workers do not extend a Redis lock",
        ),
    ] {
        let file = format!(r#"{{"format": 1, "protocol": "locks", "setup": {setup}}}"#);
        assert_eq!(open_among(PROTOCOLS, &file, None).err().unwrap().cause.to_string(), problem);
    }
}

fn file(setup: &str, script: &[(u64, &str)]) -> String {
    let script: Vec<_> =
        script.iter().map(|(us, act)| format!(r#"{{"at_us": {us}, "act": {act}}}"#)).collect();
    format!(r#"{{"format": 1, "protocol": "locks", "setup": {{{setup}, "script": [{}]}}}}"#, script.join(","))
}

const INCREMENT: &str = r#"{"command": {"client": 0, "command": "increment"}}"#;

#[test]
fn a_write_that_is_in_flight_when_validity_ends_counts_once_and_keeps_the_lock() {
    // The write leaves 268 ms after the request, validity ends at 270 ms, and the write is stored at 273 ms.
    let setup = r#""nodes": 4, "options": {"work_us": 248000, "fencing": false},
        "network": {"latency_us_min": 5000, "jitter_us_mean": 0}"#;
    let run = file(setup, &[(5_000, INCREMENT)]);
    assert!(reaches(&run, "n1.phase = unconfirmed and n3.counter = 1 and n4.owner = n1"));
    assert!(!reaches(&run, "n1.phase = unconfirmed and sends DelIfEqual"));
    assert!(reaches(&run, "c1 was answered") && !reaches(&run, "n3.counter = 2"));
}

#[test]
fn a_primary_that_forgets_its_promotion_is_reminded_by_its_replica() {
    let script = [
        (10_000, r#"{"operation": {"node": 4, "operation": "promote"}}"#),
        (10_001, r#"{"crash": {"node": 4, "unsynced": "lost"}}"#),
        (30_000, r#"{"restart": {"node": 4}}"#),
        (40_000, INCREMENT),
    ];
    let run = file(r#""nodes": 5"#, &script);
    assert!(reaches(&run, "n4.role = replica and n5.role = replica"));
    assert!(reaches(&run, "n5.role = primary and c1 was answered"));
}

#[test]
fn a_durable_lock_is_held_while_its_server_is_down() {
    assert!(reaches("locks/restart-always", "n1 believes and n4 is down"));
    assert!(!reaches("locks/restart-always", "n1 believes and cluster.holder != n1"));
}

/// The kinds of bar.
const BELIEVES: u8 = 1;
const HOLDS: u8 = 2;

/// Moves on to the first step at which the condition holds.
fn timeline_at(bench: &mut dyn Workbench, condition: &str) -> Timeline {
    let condition = bench.condition(condition).unwrap();
    let step = bench.until(&condition, bench.cursor() + 1, 2_000).unwrap();
    bench.seek(step);
    let picture = bench.frame(Lang::En).annotations.picture.unwrap();
    find_timeline(&picture.root).unwrap()
}

fn find_timeline(block: &Block) -> Option<Timeline> {
    match &block.part {
        Part::Timeline(_, timeline) => Some(timeline.clone()),
        Part::Row(blocks) | Part::Column(blocks) => blocks.iter().find_map(find_timeline),
        _ => None,
    }
}

/// Where n1's first bar of this kind starts and ends.
fn bar(timeline: &Timeline, kind: u8) -> (u64, u64) {
    timeline.rows[0].bars.iter().find(|bar| bar.0 == kind).map(|bar| (bar.1, bar.2)).unwrap()
}

#[test]
fn a_key_expires_on_time_while_its_server_is_paused() {
    for skew_us in [0, 1_000_000, -1_000_000] {
        let clock = format!(r#"{{"clock": {{"node": 3, "skew_us": {skew_us}, "drift_ppm": 0}}}}"#);
        let script = [
            (1_000, clock.as_str()),
            (5_000, INCREMENT),
            (20_000, r#"{"pause": {"node": 0}}"#),
            (25_000, r#"{"pause": {"node": 3}}"#),
            (400_000, r#"{"pause": {"node": 1}}"#),
            (450_000, r#"{"resume": {"node": 3}}"#),
        ];
        let run = file(r#""nodes": 4, "client": {"timeout_us": 30000000}"#, &script);
        let timeline = timeline_at(&mut *open::<Locks>(&run), "n4 is paused and cluster.holder = none");
        let (from_us, to_us) = bar(&timeline, HOLDS);
        assert_eq!(to_us - from_us, 300_000, "{skew_us}");
        assert!(!reaches(&run, "time >= 400ms and cluster.holder = n1"), "{skew_us}");
    }
}

#[test]
fn a_durable_key_stays_held_when_a_server_with_a_slow_clock_restarts() {
    let script = [
        (1_000, r#"{"clock": {"node": 3, "skew_us": -1000000, "drift_ppm": 0}}"#),
        (5_000, INCREMENT),
        (20_000, r#"{"pause": {"node": 0}}"#),
        (40_000, r#"{"crash": {"node": 3}}"#),
        (60_000, r#"{"restart": {"node": 3}}"#),
    ];
    let setup = r#""nodes": 4, "options": {"persistence": "always"}, "client": {"timeout_us": 30000000}"#;
    let run = file(setup, &script);
    assert!(reaches(&run, "time >= 60ms and n4 is up and cluster.holder = n1"));
    assert!(!reaches(&run, "time >= 40ms and time < 300ms and cluster.holder = none"));
}

#[test]
fn the_fencing_lesson_stops_where_the_bars_that_it_describes_are_visible() {
    let lesson = include_str!("../lessons/2-fencing-tokens.en.md");
    let mut bench = open::<Locks>(include_str!("../lessons/gc-pause.lamp"));
    bench.seek(0);
    let stops = lesson.lines().filter_map(|line| line.strip_prefix("@at until "));
    let timelines: Vec<_> = stops.take(4).map(|condition| timeline_at(&mut *bench, condition)).collect();
    // At least 4% of the axis.
    let is_visible = |timeline: &Timeline, (from_us, to_us): (u64, u64)| {
        25 * (to_us - from_us) >= timeline.to_us - timeline.from_us
    };
    let [_, _, expired, hazard] = &timelines[..] else { panic!("the lesson has too few steps") };
    assert!(is_visible(expired, (bar(expired, HOLDS).1, bar(expired, BELIEVES).1)), "{expired:?}");
    assert!(is_visible(hazard, hazard.hazards[0]), "{hazard:?}");
}

#[test]
fn a_holder_with_an_older_token_violates_token_order() {
    // Without NX, n2 overwrites n1's key and finishes before n1 gets its response.
    let slow = r#"{"link": {"from": {"node": 3}, "to": {"node": 0}, "options": {"latency_us_min": 150000}}}"#;
    let read = r#"{"command": {"client": 1, "command": "read"}}"#;
    let setup = r#""nodes": 4, "clients": 2,
        "options": {"retry_us": 300000, "break_rules": {"set_without_nx": true}}"#;
    let run = file(setup, &[(1_000, slow), (5_000, INCREMENT), (50_000, read)]);
    assert!(reaches(&run, "violated and n1.token = 1 and n3.token = 2 and cluster.hazards = 0"));
}

#[test]
fn a_zookeeper_worker_finds_its_znode_after_a_lost_response() {
    let cut = r#"{"cut": {"from": {"node": 3}, "to": {"node": 0}, "both_ways": false}}"#;
    let setup = r#""nodes": 6, "options": {"service": "zookeeper", "ttl_us": 3000000},
        "client": {"timeout_us": 30000000}"#;
    let run = file(setup, &[(300_000, INCREMENT), (600_000, cut), (610_000, INCREMENT)]);
    assert!(reaches(&run, "time >= 1s and cluster.holder = n1 and n1.phase = acquiring"));
    assert!(reaches(&run, "answers = 2 and n3.counter = 2 and time < 3s"));
    assert!(!reaches(&run, "n6.queue = 2"));
}
