//! The pictures at the stops of tours, stories, questions and figures.

use lamplight_paxos::PROTOCOLS;
use lamplight_scene::Lang;
use lamplight_testkit::stills::{self, Drawing};
use lamplight_testkit::tours::{Script, place};

static TOUR: Script = Script { protocols: PROTOCOLS, text: include_str!("../tours/paxos.lamp") };

fn stops(lang: Lang) -> impl Iterator<Item = Drawing> {
    (0..place(&TOUR.player_at(0)).stops).map(move |stop| Drawing::on_phone(&TOUR.player_at(stop), lang))
}

#[test]
fn every_stop_that_ships_is_drawn_without_a_defect() {
    assert!(stills::check_shipped(PROTOCOLS, env!("CARGO_MANIFEST_DIR")) > 40);
}

#[test]
fn a_value_has_one_color_throughout_the_tour() {
    let colors = |value: &str| {
        let mut colors = Vec::new();
        for drawing in stops(Lang::En) {
            let tiles = drawing.shapes("tile").into_iter().filter(|tile| tile.tooltip.contains(value));
            colors.extend(tiles.filter_map(|tile| tile.style.stroke.or(tile.style.fill)));
        }
        colors.dedup();
        colors
    };
    let (tea, coffee) = (colors("tea"), colors("coffee"));
    assert!(
        !tea.is_empty() && !coffee.is_empty() && coffee.iter().all(|it| !tea.contains(it)),
        "{tea:?} {coffee:?}"
    );
}

#[test]
fn in_both_never_marks_every_acceptor() {
    let counts = Vec::from_iter(
        stops(Lang::En).map(|it| it.texts().iter().filter(|text| **text == "in both").count()),
    );
    assert_eq!(counts.iter().max(), Some(&1), "{counts:?}");
}

#[test]
fn empty_boxes_say_in_chinese_what_they_will_hold() {
    let says = |text| stops(Lang::Zh).any(|drawing| drawing.says(text));
    assert!(says("接受的值") && says("承诺的编号"));
}

#[test]
fn the_promises_without_a_value_do_not_speak_for_the_one_with_tea() {
    let drawing = Drawing::on_phone(&TOUR.player_at(10), Lang::En);
    assert!(!drawing.texts().iter().any(|text| text.contains("no value")), "{:?}", drawing.texts());
}
