//! The picture at a scenario's point states what the scenario is about.

use lamplight_protocol::NodeId;
use lamplight_scene::names::Roles;
use lamplight_scene::scenario::Presets;
use lamplight_scene::{Lang, Portray, registry};
use lamplight_testkit::picture_when;
use lamplight_zab::protocol::{Options, Reason};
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
        &[r#"fill: Solid, tone: Bad, hint: "n3 kept uncommitted 1:2"#, "Deliberate bug: "],
    );
    assert!(!picture_at_point("zab/late-joiner").contains("kept uncommitted"));
}

#[test]
fn a_lost_commit_is_shown_only_where_it_happened() {
    assert_states("zab/early-ack-broken", &["lacks committed 1:2"]);
    assert!(!picture_at_point("zab/early-ack").contains("lacks committed"));
}

#[test]
fn an_application_is_named_by_its_role_and_a_server_by_its_address() {
    let (options, why) = (Options::default(), Reason::Responds(NodeId(3)));
    let names = Roles::<Zab>::new(&options, Lang::En);
    assert_eq!(Zab::reason_text(&why, NodeId(0), &names), "n1 sends the result to app 1.");
    assert_eq!(Zab::reason_text(&why, NodeId(0), &Lang::En), "n1 sends the result to n4.");
}

#[test]
fn a_watch_is_at_its_server_and_does_not_hide_the_result() {
    let picture = picture_when(PROTOCOLS, include_str!("../lessons/watches.lamp"), "n4.completed = 1");
    let card = |title: &str| {
        picture.split("title: Label { text: ").find(|card| card.starts_with(&format!("{title:?}"))).unwrap()
    };
    assert!(card("app 1").contains("/db=A") && card("app 1").contains("watch /db"), "{picture}");
    assert_eq!(["n1", "n2", "n3"].map(|id| card(id).contains("watched")), [true, false, false]);
}

#[test]
fn a_recreated_znode_is_reported_on_both_the_wide_and_the_narrow_card() {
    let picture = picture_when(PROTOCOLS, include_str!("../lessons/sessions.lamp"), "n5.completed = 3");
    assert!(picture.matches("create /owner →").count() == 4, "{picture}");
}

#[test]
fn a_proposal_commits_as_its_count_reaches_the_quorum() {
    let picture = picture_when(PROTOCOLS, include_str!("../lessons/watches.lamp"), "n3.delivered = 1");
    let (_, count) = picture.split_once("ACK 1:1").unwrap();
    let (count, _) = count.split_once("threshold: Some((2,").unwrap();
    assert_eq!(count.matches("Solid").count(), 2, "{count}");
}
