//! What the picture and the headline say at the scenarios' points.

use lamplight_cache::Cache;
use lamplight_cache::protocol::Reason;
use lamplight_protocol::NodeId;
use lamplight_scene::scenario::Presets;
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::open;

fn assert_says(scenario: &str, present: &[&str], absent: &str) {
    let mut bench = open::<Cache>(scenario);
    let (_, point) = Cache::POINTS.iter().find(|(id, _)| *id == scenario).unwrap();
    let point = bench.condition(point).unwrap();
    let step = bench.until(&point, 1, 3_000).unwrap();
    bench.seek(step);
    let frame = bench.frame(Lang::En);
    let shown = format!("{} {:?}", frame.stage.headline, frame.annotations.picture);
    for text in present {
        assert!(shown.contains(text), "{scenario} lacks {text}: {shown}");
    }
    assert!(!shown.contains(absent), "{scenario} says {absent}");
}

#[test]
fn a_stale_entry_is_marked_beside_the_databases_row() {
    assert_says(
        "cache/stale-set",
        &["0 (v1) stale", "42 (v2)", "set v1", "A slow reader"],
        "nothing is stale",
    );
    assert_says("cache/stale-set-leases", &["nothing is stale", "refuses v1"], "0 (v1) stale");
}

#[test]
fn a_stampede_counts_the_reads_that_the_database_has_not_served_yet() {
    let present = ["Database reads: 15 received, 0 served.", "12 queries wait for the same key", "expired"];
    assert_says("cache/stampede", &present, "up to date");
}

#[test]
fn leases_are_named_beside_jitter() {
    assert_says("cache/ttl-jitter", &["TTL jitter · leases"], "overflowed");
}

#[test]
fn a_start_is_not_called_a_recovery() {
    assert!(!Cache::reason_text(&Reason::Recovers, NodeId(0), &Lang::En).contains("recovers"));
}

#[test]
fn playback_tells_the_delayed_response() {
    let captions = lamplight_testkit::playback::captions::<lamplight_cache::Cache>("cache/stale-set");
    assert!(captions.contains("Earlier, the database sent"), "{captions}");
}
