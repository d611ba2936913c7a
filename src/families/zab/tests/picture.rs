//! The picture at a scenario's point states what the scenario is about.

use lamplight_scene::scenario::Presets;
use lamplight_scene::{Lang, registry};
use lamplight_zab::{PROTOCOLS, Zab};

fn picture_at_point(id: &str) -> String {
    let (_, point) = Zab::POINTS.iter().find(|(name, _)| *name == id).unwrap();
    let mut bench = registry::open_among(PROTOCOLS, id, None).ok().unwrap();
    let condition = bench.condition(point).ok().unwrap();
    let step = bench.until(&condition, 1, 6_000).unwrap();
    bench.seek(step);
    format!("{:?}", bench.frame(Lang::En).annotations.picture)
}

#[track_caller]
fn assert_states(id: &str, facts: &[&str]) {
    let picture = picture_at_point(id);
    for fact in facts {
        assert!(picture.contains(fact), "{id} does not state “{fact}”: {picture}");
    }
}

#[test]
fn a_skipped_truncation_is_shown_only_where_it_happened() {
    assert_states(
        "zab/late-joiner-broken",
        &["1:2 was not truncated", "Deliberate bug: the leader does not truncate"],
    );
    assert!(!picture_at_point("zab/late-joiner").contains("was not truncated"));
}

#[test]
fn a_lost_commit_is_shown_only_where_it_happened() {
    assert_states("zab/early-ack-broken", &["lacks committed 1:2"]);
    assert!(!picture_at_point("zab/early-ack").contains("lacks committed"));
}
