//! The picture at a scenario's point states what the scenario is about.

use lamplight_raft::{PROTOCOLS, Server};
use lamplight_scene::draw::{StageLayout, View};
use lamplight_scene::parts::Parts;
use lamplight_scene::scenario::Presets;
use lamplight_scene::{Lang, registry};
use lamplight_testkit::picture_when;

/// A row of the table of logs that has no bar beneath it.
const LOG_NOT_ON_DISK: &str = "on_disk: 0, pointers";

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
    assert_states("raft/figure-8", &["Entry 2 is on a majority, but from term 2"]);
    assert_states(
        "raft/figure-8-broken",
        &["Entry 2 of term 2 was committed, but the leader n5 does not have it"],
    );
}

#[test]
fn joint_consensus_shows_both_majorities() {
    assert_states(
        "raft/joint-consensus",
        &["old voters", "new voters", "threshold: Some((2, Label { text: \"majority\""],
    );
}

#[test]
fn a_stale_read_is_shown_with_its_cause() {
    let picture = picture_when(PROTOCOLS, "scenario raft/stale-read-broken", "violated");
    for fact in ["a = “old”", "“new” in entry 4", "Deliberate bug: read without round"] {
        assert!(picture.contains(fact), "{fact}: {picture}");
    }
}

#[test]
fn a_replaced_leader_is_not_red_while_every_rule_holds() {
    assert_states("raft/figure-10", &["old leader", "1!"]);
    assert!(!picture_at_point("raft/figure-10").contains("tone: Bad"));
}

#[test]
fn a_blocked_change_of_voters_names_the_majority_that_it_lacks() {
    assert_states("raft/figure-10", &["It needs 2 old voters (n1 n2 n3), and reaches 1"]);
}

#[test]
fn all_candidates_of_a_split_vote_are_counted() {
    let picture = picture_when(
        PROTOCOLS,
        "scenario raft/first-election\nset options.election_timeout_us_max = 152000",
        "every node.role = candidate",
    );
    assert!(picture.contains("3 candidates compete"), "{picture}");
}

#[test]
fn a_wiped_copy_is_not_called_stored() {
    let picture = picture_when(PROTOCOLS, "scenario raft/lost-disk", "n4 is down and n1.commit_index = 3");
    assert!(picture.contains("since lost"), "{picture}");
}

#[test]
fn a_restarted_node_has_its_log_on_disk() {
    let picture = picture_when(
        PROTOCOLS,
        "scenario raft/first-election\nat 1000ms: crash n1\nat 1010ms: restart n1\nwait 10ms",
        "n1 is up and time >= 1010ms",
    );
    assert!(!picture.contains(LOG_NOT_ON_DISK), "{picture}");
}

#[test]
fn the_compaction_point_is_not_called_the_end_of_the_snapshot() {
    let picture = picture_when(PROTOCOLS, "scenario raft/snapshot", "n1.snapshot_index >= 20");
    assert!(picture.contains("S: compacted") && !picture.contains("S: in a snapshot"), "{picture}");
}

#[test]
fn a_quarantined_node_has_nothing_on_disk() {
    let condition = "n4 is kept out and n4.commit_index >= 5";
    let picture = picture_when(PROTOCOLS, "scenario raft/lost-disk", condition);
    assert!(picture.contains("lost disk: cannot vote") && picture.contains(LOG_NOT_ON_DISK), "{picture}");
}

#[test]
fn a_won_pre_vote_stays_until_a_node_votes() {
    let won = picture_when(PROTOCOLS, "scenario raft/calm", "any node.term >= 1");
    assert!(won.contains(": pre-votes\"") && won.contains('✓'), "{won}");
    let voting = picture_when(PROTOCOLS, "scenario raft/calm", "every node.term >= 1");
    assert!(!voting.contains("pre-votes"), "{voting}");
}

#[test]
fn playback_tells_the_read_at_the_deposed_leader() {
    let captions = lamplight_testkit::playback::captions::<Server>("raft/stale-read");
    let (_, partitioned) = captions.split_once("A partition").unwrap();
    assert!(partitioned.contains("c2 sends “get a” to n1"), "{captions}");
}

#[test]
fn a_lesson_without_logs_counts_the_votes_of_every_candidate() {
    let mut bench = registry::open_among(PROTOCOLS, "raft/figure-16", None).ok().unwrap();
    let condition = bench.condition("n1 is down and 4 nodes are candidate").ok().unwrap();
    let step = bench.until(&condition, 1, 6_000).unwrap();
    bench.seek(step);
    let parts: Parts = serde_json::from_str(r#"{"shown": ["votes"]}"#).unwrap();
    let picture = format!("{:?}", bench.frame_with(&parts, Lang::En).annotations.picture);
    assert!((2..=5).all(|node| picture.contains(&format!("n{node}: votes"))), "{picture}");
    assert!(!picture.contains("committed, by term"), "{picture}");
}

#[test]
fn a_deposed_leader_counts_the_acknowledgments_of_its_read() {
    let mut bench = registry::open_among(PROTOCOLS, "raft/stale-read", None).ok().unwrap();
    let condition = bench.condition("c1.answered = 2 and c2.waiting and sends Heartbeat from n1").unwrap();
    let step = bench.until(&condition, 1, 6_000).unwrap();
    bench.seek(step);
    let parts: Parts = serde_json::from_str(r#"{"shown": ["reads", "log"]}"#).unwrap();
    let picture = format!("{:?}", bench.frame_with(&parts, Lang::En).annotations.picture);
    assert!(picture.contains("n1: still leader?"), "{picture}");
}

#[test]
fn a_client_shows_the_value_that_it_read() {
    let picture = picture_when(PROTOCOLS, "scenario raft/stale-read", "c2.answered = 1");
    assert!(picture.contains("“old”"), "{picture}");
}

#[test]
fn the_tally_of_three_voters_labels_its_majority() {
    let mut bench = registry::open_among(PROTOCOLS, "raft/first-election", None).ok().unwrap();
    let step = bench.until(&bench.condition("any node is candidate").unwrap(), 1, 6_000).unwrap();
    bench.seek(step);
    for width in [360.0, 1_340.0] {
        let mut view = View::new(width, 430.0, Lang::En);
        view.composed = true;
        let drawn = format!("{:?}", StageLayout::default().redraw(&bench.frame(Lang::En), &view));
        let has_text = |text: &str| drawn.contains(&format!("text: {text:?}"));
        assert!(has_text("majority") || has_text("← majority"), "{width}: {drawn}");
    }
}

#[test]
fn a_lesson_with_logs_has_lanes_on_a_phone_unless_it_needs_the_ring() {
    for (id, has_lanes) in [("raft/calm", true), ("raft/add-server", false), ("raft/lost-answer", false)] {
        let mut bench = registry::open_among(PROTOCOLS, id, None).ok().unwrap();
        let step = bench.until(&bench.condition("any node leads").unwrap(), 1, 6_000).unwrap();
        bench.seek(step);
        let parts: Parts = serde_json::from_str(r#"{"shown": ["log", "clients"]}"#).unwrap();
        let mut view = View::new(375.0, 330.0, Lang::En);
        view.composed = true;
        let frame = bench.frame_with(&parts, Lang::En);
        let drawn = format!("{:?}", StageLayout::default().redraw(&frame, &view));
        assert_eq!(drawn.contains("\"crown\"") && drawn.contains("\"lane\""), has_lanes, "{id}");
    }
}
