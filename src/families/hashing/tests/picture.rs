//! What the picture states at a scenario's point.

use lamplight_hashing::protocol::store::Server;
use lamplight_scene::Lang;
use lamplight_scene::scenario::Presets;
use lamplight_testkit::{open, picture_when};

fn picture_at_point(id: &str) -> String {
    let (_, point) = Server::POINTS.iter().find(|(name, _)| *name == id).unwrap();
    let mut bench = open::<Server>(id);
    let condition = bench.condition(point).unwrap();
    let step = bench.until(&condition, 1, 1_000).unwrap();
    bench.seek(step);
    format!("{:?}", bench.frame(Lang::En).annotations.picture.unwrap())
}

#[test]
fn a_note_appears_only_in_the_scenario_that_it_describes() {
    for (shows, lacks, note) in [
        ("hinted-handoff", "siblings", "fallback: hint for n5"),
        ("missed-write", "no-missed-write", "1 of 3 replicas"),
        ("missed-write", "no-missed-write", "n2 answered a read with stale “milk”"),
        ("missed-write", "hinted-handoff", "stale: “milk” [n1: 1]"),
        ("broken-handover", "join", "still lacks"),
        ("hot-key", "hot-key-bounded", "is a hot spot"),
        ("modulo", "ring", "Mod N moved 95 of 120 keys."),
        ("ring", "modulo", "The ring moved 17 of 120 keys. Mod N would move 95."),
        ("join", "ring", "The ring moved 77 of 360 copies."),
        ("siblings", "replica-down", "or milk"),
        ("weights", "one-point", "With weight 4, n1 has "),
    ] {
        assert!(
            picture_at_point(&format!("consistent-hashing/{shows}")).contains(note),
            "{shows} lacks “{note}”"
        );
        assert!(
            !picture_at_point(&format!("consistent-hashing/{lacks}")).contains(note),
            "{lacks} has “{note}”"
        );
    }
}

#[test]
fn siblings_with_one_coordinator_show_what_each_write_saw() {
    let mut bench = open::<Server>(
        "scenario consistent-hashing/replica-down\nclients 5\nset script = []\n\
         at 100ms: c4 put cart eggs\nat 100ms: c5 put cart tea\nat 100ms: c3 put cart jam\n\
         at 100ms: c2 put cart rice\nat 100ms: c1 put cart milk\nwait 200ms",
    );
    let condition = bench.condition("time >= 250ms").unwrap();
    let step = bench.until(&condition, 1, 2_000).unwrap();
    bench.seek(step);
    let picture = format!("{:?}", bench.frame(Lang::En).annotations.picture);
    assert!(picture.contains(": 2), saw []"), "{picture}");
}

#[test]
fn keys_that_a_join_moves_are_not_blamed_on_a_crash() {
    let mut bench = open::<Server>("scenario consistent-hashing/join\nat 2s: crash n2\nwait 100ms");
    let condition = bench.condition("time >= 2s and n2 is down").unwrap();
    let step = bench.until(&condition, 1, 20_000).unwrap();
    bench.seek(step);
    let picture = format!("{:?}", bench.frame(Lang::En).annotations.picture);
    assert!(picture.contains("n2 is down, but its keys have live copies."), "{picture}");
}

#[test]
fn a_crash_does_not_undo_a_finished_leave() {
    let script = include_str!("field/departures.lamp");
    let report = lamplight_scene::registry::run_script(lamplight_hashing::PROTOCOLS, script, None, Lang::En);
    let mut bench = report.run.unwrap();
    bench.seek(209);
    let circle = bench.circle().unwrap();
    assert_eq!(circle.moved_and_arrived(), circle.placed.moved);
}

#[test]
fn a_write_counts_its_responses_toward_the_quorum() {
    let script = "scenario consistent-hashing/replica-down";
    let picture = picture_when(lamplight_hashing::PROTOCOLS, script, "n5.keys >= 1");
    assert!(picture.contains("n4 writes cart") && picture.contains("threshold: Some((2,"), "{picture}");
    assert!(picture.contains("✓ n4") && !picture.contains("✓ n5"), "n5's response is yet to arrive");
}

#[test]
fn concurrent_writes_are_not_stale_and_a_reached_quorum_stays_visible() {
    let mut bench = open::<Server>("consistent-hashing/siblings");
    let condition = bench.condition("c3 was answered").unwrap();
    bench.until(&condition, 1, 1_000).unwrap();
    for (step, text) in [(37, "2 versions"), (47, "n2 wrote cart"), (98, "read complete")] {
        bench.seek(step);
        let picture = format!("{:?}", bench.frame(Lang::En).annotations.picture);
        assert!(picture.contains(text) && !picture.contains(": stale"), "{picture}");
    }
}
