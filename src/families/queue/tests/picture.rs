//! What the picture states at a scenario's point.

use lamplight_queue::Queue;
use lamplight_scene::Lang;
use lamplight_scene::scenario::Presets;
use lamplight_testkit::open;

fn picture_at_point(id: &str) -> String {
    let (_, point) = Queue::POINTS.iter().find(|(name, _)| *name == id).unwrap();
    let mut bench = open::<Queue>(id);
    let condition = bench.condition(point).unwrap();
    let step = bench.until(&condition, 1, 1_000).unwrap();
    bench.seek(step);
    format!("{:?}", bench.frame(Lang::En).annotations.picture.unwrap().root)
}

#[test]
fn a_failure_is_named_and_its_fix_is_free_of_it() {
    for (shows, lacks, note) in [
        ("acks-1", "acks-all", "lost: “A”"),
        ("retry-duplicates", "retry-deduplicated", "duplicate: “A”"),
        ("commit-first", "commit-last", "“B” skipped"),
        ("kip-279", "kip-279-fixed", "diverges from the leader"),
    ] {
        assert!(picture_at_point(&format!("queue/{shows}")).contains(note), "{shows} lacks “{note}”");
        assert!(!picture_at_point(&format!("queue/{lacks}")).contains(note), "{lacks} has “{note}”");
    }
}
