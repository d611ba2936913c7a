//! The picture at a scenario's point states the facts that the scenario is about.

use lamplight_paxos::{MultiPaxos, Synod};
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::picture_when;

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
        &[
            "“tea” is chosen.",
            "learned tea",
            "n2 proposed “tea” again, as in 1.n1",
            "highest ballot reported",
        ],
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
    assert_shows::<MultiPaxos>(
        "multi-paxos/flexible-broken",
        &["n5 leads, unaware that slot 7 is chosen.", "need not overlap"],
    );
}

#[test]
fn a_new_leader_is_shown_to_fill_a_gap_and_keep_a_reported_value() {
    let facts = [
        "Slot 3: no promise reported a value",
        "Slot 4: a promise reported d=4",
        "in place of c=3",
        "No promise reports a command for slot 3, so n2 fills it with a no-op.",
        "learned",
    ];
    assert_shows::<MultiPaxos>("multi-paxos/gap", &facts);
}

#[test]
fn a_request_from_before_a_restart_is_attributed_to_its_client() {
    let picture = picture_when(
        lamplight_paxos::PROTOCOLS,
        include_str!("../lessons/fresh-ballot.lamp"),
        "c5 was answered",
    );
    assert!(
        picture.split("Card {").any(|card| card.contains("client c1") && card.contains("“tea”")),
        "{picture}"
    );
}

#[test]
fn a_value_is_shown_as_chosen_before_any_node_knows_it() {
    let picture =
        picture_when(lamplight_paxos::PROTOCOLS, "scenario paxos/survivor", "n1 is down and time >= 50ms");
    assert!(picture.contains("no running node knows it") && !picture.contains("learned"), "{picture}");
}

#[test]
fn a_node_that_hears_the_leader_is_not_called_cut_off() {
    let picture =
        picture_when(lamplight_paxos::PROTOCOLS, include_str!("../lessons/ragged-logs.lamp"), "step >= 63");
    assert!(
        picture.contains("n1 leads, but cannot hear from a quorum.") && !picture.contains("cannot reach"),
        "{picture}"
    );
}

#[test]
fn a_new_leader_keeps_its_promises_and_does_not_count_a_vote_that_it_is_saving() {
    let picture = picture_when(lamplight_paxos::PROTOCOLS, "scenario multi-paxos/gap", "n2 leads");
    assert!(picture.contains("accepted in ballot 1.n2"), "{picture}");
    let names = |title| voters(picture.split_once(title).unwrap().1);
    assert_eq!(["n2: promises", "slot 3: votes"].map(names), ["n2 n3 n4", ""]);
}

/// The texts of the tiles of the tally that a piece of a picture starts with.
fn voters(rest: &str) -> String {
    let tiles = rest.split_once("threshold").unwrap().0.split("Tile { text: Label { text: \"").skip(1);
    Vec::from_iter(tiles.map(|tile| tile.split_once('"').unwrap().0)).join(" ")
}

#[test]
fn the_winning_promises_and_their_report_stay_in_every_layout() {
    let picture = picture_when(lamplight_paxos::PROTOCOLS, "scenario paxos/survivor", "step >= 51");
    let tallies = picture.split("\"promises\"").skip(1).map(voters).filter(|names| !names.is_empty());
    assert_eq!(Vec::from_iter(tallies), ["tea tea n4", "n2: tea n3: tea n4"].repeat(2));
}

#[test]
fn playback_tells_a_decisive_loss_and_no_redirect() {
    let captions = lamplight_testkit::playback::captions::<MultiPaxos>("multi-paxos/gap");
    assert!(
        captions.contains("Cut links stop 4 messages") && !captions.contains("rejects the request"),
        "{captions}"
    );
}
