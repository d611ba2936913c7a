//! The picture at a scenario's point states the facts that the scenario is about.

use lamplight_paxos::{MultiPaxos, Synod};
use lamplight_scene::{Lang, Portray};

fn assert_shows<P: Portray>(id: &str, facts: &[&str]) {
    let (_, point) = P::POINTS.iter().find(|(name, _)| *name == id).unwrap();
    let mut bench = lamplight_testkit::open::<P>(id);
    let condition = bench.condition(point).unwrap();
    let step = bench.until(&condition, 1, 6_000).unwrap();
    bench.seek(step);
    let picture = format!("{:?}", bench.frame(Lang::En).annotations.picture);
    for fact in facts {
        assert!(picture.contains(fact), "{id} does not show {fact:?}: {picture}");
    }
}

#[test]
fn a_proposer_is_shown_to_adopt_a_reported_value() {
    assert_shows::<Synod>(
        "paxos/survivor",
        &["Paxos chose “tea”", "had: tea", "n2 proposed “tea” again, as in 1.n1"],
    );
}

#[test]
fn a_violation_is_shown_with_its_cause() {
    assert_shows::<Synod>(
        "paxos/forgotten",
        &[
            "n3 no longer refuses ballots below 1.n2",
            "forgot its promise for 1.n2",
            "Deliberate bug: A restarted",
        ],
    );
    assert_shows::<MultiPaxos>("multi-paxos/flexible-broken", &["missed chosen slots", "need not overlap"]);
}

#[test]
fn a_new_leader_is_shown_to_fill_a_gap_and_keep_a_reported_value() {
    let facts = [
        "Slot 3: no promise reported a value",
        "Slot 4: a promise reported d=4",
        "in place of c=3",
        "saving to disk",
    ];
    assert_shows::<MultiPaxos>("multi-paxos/gap", &facts);
}
