//! The pictures at the stops of tours, stories, questions and figures.

use lamplight_commit::PROTOCOLS;
use lamplight_protocol::NodeId;
use lamplight_scene::Lang;
use lamplight_testkit::stills::{self, Drawing};
use lamplight_testkit::tours::Script;

static TOUR: Script = Script { protocols: PROTOCOLS, text: include_str!("../tours/two-phase-commit.lamp") };

#[test]
fn every_stop_that_ships_is_drawn_without_a_defect() {
    assert!(stills::check_shipped(PROTOCOLS, env!("CARGO_MANIFEST_DIR")) > 40);
}

#[test]
fn an_abort_shows_both_votes_and_no_commit() {
    for drawing in Drawing::in_figures(&TOUR.player_at(11), Lang::En) {
        let texts = drawing.texts_on(NodeId(0));
        assert!(["no", "yes"].iter().all(|vote| texts.iter().any(|text| text.ends_with(vote))), "{texts:?}");
        assert!(texts.iter().any(|text| text.starts_with("abort")), "{texts:?}");
        assert!(!texts.iter().any(|text| text.starts_with("commit")), "{texts:?}");
    }
}

#[test]
fn a_decision_that_the_script_drops_leaves_a_mark() {
    let text = r#"protocol two-phase-commit
nodes 3
c1 transfer 30 from alice@n2 to bob@n3
expect 2 nodes are in doubt
say "Both have prepared."
drop decision to n3
expect n2 committed
say "Only bank A receives the decision.""#;
    for (stop, is_marked) in [(0, false), (1, true)] {
        for drawing in Drawing::in_figures(&Script { text, ..TOUR }.player_at(stop), Lang::En) {
            assert_eq!(!drawing.shapes("cross").is_empty(), is_marked, "{stop}");
        }
    }
}

#[test]
fn a_phone_shows_whole_amounts() {
    let drawing = Drawing::on_phone(&TOUR.player_at(3), Lang::Zh);
    assert!(drawing.says("−30") && drawing.says("+30"), "{:?}", drawing.texts());
}
