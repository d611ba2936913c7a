//! The picture at a scenario's point states what the scenario is about.

use lamplight_raft::{PROTOCOLS, Server};
use lamplight_scene::scenario::Presets;
use lamplight_scene::{Lang, registry};

fn picture_at_point(id: &str) -> String {
    let (_, point) = Server::POINTS.iter().find(|(name, _)| *name == id).unwrap();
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
fn an_entry_of_an_earlier_term_is_shown_as_lost_only_if_it_was_committed() {
    assert_states("raft/figure-8", &["Entry 2 is on a majority, but of term 2"]);
    assert_states(
        "raft/figure-8-broken",
        &["Entry 2 of term 2 was committed, but the leader n5 does not have it"],
    );
}

#[test]
fn joint_consensus_shows_both_majorities() {
    assert_states("raft/joint-consensus", &["old voters", "new voters", "majority: 2 of 3"]);
}

#[test]
fn a_stale_read_is_shown_with_its_cause() {
    assert_states(
        "raft/stale-read-broken",
        &["a = “old”", "“new” in entry 4", "Deliberate bug: reads skip the leader check"],
    );
}

#[test]
fn a_replaced_leader_is_not_red_while_every_rule_holds() {
    assert_states("raft/figure-10", &["old leader", "1×"]);
    assert!(!picture_at_point("raft/figure-10").contains("tone: Bad"));
}

#[test]
fn a_blocked_change_of_voters_names_the_majority_that_it_lacks() {
    assert_states("raft/figure-10", &["It needs 2 old voters (n1 n2 n3), and reaches 1"]);
}
