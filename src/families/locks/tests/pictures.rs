//! The picture at a scenario's point states what the scenario is about.

use lamplight_locks::Locks;
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::{open, picture_when};

fn picture_at_point<P: Portray>(id: &str) -> String {
    let (_, point) = P::POINTS.iter().find(|(name, _)| *name == id).unwrap();
    let mut bench = open::<P>(id);
    let condition = bench.condition(point).unwrap();
    let step = bench.until(&condition, 1, 2_000).unwrap();
    bench.seek(step);
    let frame = bench.frame(Lang::En);
    format!("{} {:?}", frame.stage.headline, frame.annotations.picture)
}

#[track_caller]
fn assert_states<P: Portray>(id: &str, facts: &[&str]) {
    let picture = picture_at_point::<P>(id);
    for fact in facts {
        assert!(picture.contains(fact), "{id} does not state “{fact}”: {picture}");
    }
}

#[test]
fn a_pause_loses_an_update_unless_the_storage_checks_tokens() {
    assert_states::<Locks>(
        "locks/gc-pause",
        &[
            "The counter has lost 1 update.",
            "worker 1's increment wrote 1",
            "overwrote",
            "counter = 1, should be 2",
            "no checks",
            "expired",
        ],
    );
    assert_states::<Locks>(
        "locks/gc-pause-fenced",
        &["Fencing stopped worker 1: token 1 is older than 2", "The fencing token of this grant"],
    );
    assert!(!picture_at_point::<Locks>("locks/gc-pause-fenced").contains("overwrote"));
}

#[test]
fn the_worker_whose_key_was_overwritten_is_shown_as_the_victim() {
    assert_states::<Locks>(
        "locks/check-then-set",
        &[
            "worker 1's increment wrote 1",
            "overwrote",
            "2 workers believe they hold the lock.",
            "unaware that worker 1 stole its lock",
            "holds a stolen lock",
        ],
    );
}

#[test]
fn a_lease_that_ends_during_a_pause_is_shown_as_expired() {
    let picture =
        picture_when(lamplight_locks::PROTOCOLS, include_str!("../lessons/etcd.lamp"), "n2.phase = working");
    assert!(picture.contains("its lock has expired") && !picture.contains("lock lost"), "{picture}");
}

#[test]
fn a_key_that_a_clock_jump_expires_is_not_held() {
    let picture =
        picture_when(lamplight_locks::PROTOCOLS, include_str!("../lessons/redlock.lamp"), "step >= 36");
    assert!(
        picture.contains("key expired") && picture.contains("Worker 1 is unaware that its lock has expired"),
        "{picture}"
    );
}
