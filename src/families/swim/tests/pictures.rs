//! The picture at a scenario's point states the facts that the scenario is about.

use lamplight_scene::Lang;
use lamplight_scene::scenario::Presets;
use lamplight_swim::Swim;
use lamplight_testkit::picture_when;

fn assert_shows(id: &str, facts: &[&str]) {
    let (_, point) = Swim::POINTS.iter().find(|(name, _)| *name == id).unwrap();
    let mut bench = lamplight_testkit::open::<Swim>(id);
    let condition = bench.condition(point).unwrap();
    let step = bench.until(&condition, 1, 6_000).unwrap();
    bench.seek(step);
    let picture = format!("{:?}", bench.frame(Lang::En).annotations.picture);
    for fact in facts {
        assert!(picture.contains(fact), "{id} does not show {fact:?}: {picture}");
    }
}

#[test]
fn a_detected_crash_is_shown_as_known_to_all() {
    assert_shows(
        "swim/crash",
        &["n4 has crashed, and every member knows", r#"value: "0", unit: Label { text: "false alarms""#],
    );
}

#[test]
fn a_false_alarm_is_shown_with_its_cause() {
    assert_shows(
        "swim/slow-node",
        &[
            "3 healthy nodes are wrongly marked dead",
            r#"short: Some("1"), shorter: [] }, role: Label { text: "slow""#,
            r#"tone: Bad, hint: "n1 lists n2 as dead"#,
            r#"tone: Bad, hint: "n1 lists n3 as dead"#,
            r#"tone: Bad, hint: "n1 lists n5 as dead"#,
        ],
    );
}

#[test]
fn an_isolated_node_is_shown_as_cut_off_from_all() {
    let picture =
        picture_when(lamplight_swim::PROTOCOLS, include_str!("../lessons/outage.lamp"), "cluster.split");
    assert!(picture.contains("isolates n3 from all"), "{picture}");
}

#[test]
fn a_cut_in_both_directions_is_not_described_as_one_way() {
    let picture =
        picture_when(lamplight_swim::PROTOCOLS, include_str!("../lessons/probes.lamp"), "time >= 151ms");
    assert!(picture.contains("n1 – n2 link is cut both ways"), "{picture}");
}
