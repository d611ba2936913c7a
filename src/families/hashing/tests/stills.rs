//! The pictures at the stops of tours, stories, questions and figures.

use lamplight_hashing::PROTOCOLS;
use lamplight_scene::Lang;
use lamplight_scene::control::{Adjustment, Value};
use lamplight_scene::picture::{Block, Part};
use lamplight_scene::workbench::Layouts;
use lamplight_testkit::moves::play_to_verdict;
use lamplight_testkit::stills::{self, Drawing};
use lamplight_testkit::tours::Script;

use crate::tour::TOUR;

#[test]
fn every_stop_that_ships_is_drawn_without_a_defect() {
    assert!(stills::check_shipped(PROTOCOLS, env!("CARGO_MANIFEST_DIR")) > 40);
}

/// The heights of the bars in the chart with this title.
fn bars(block: &Block, title: &str) -> Option<Vec<u32>> {
    match &block.part {
        Part::Row(blocks) | Part::Column(blocks) | Part::Wrap { blocks, .. } => {
            blocks.iter().find_map(|it| bars(it, title))
        }
        Part::Bars(chart) if chart.title.text.starts_with(title) => {
            Some(chart.bars.iter().map(|bar| bar.kept + bar.moved).collect())
        }
        _ => None,
    }
}

#[test]
fn the_comparison_has_the_numbers_of_the_ring_that_it_compares_with() {
    let text = r#"protocol consistent-hashing
nodes 3
set options.initial_keys = 120
set options.replicas = 1
set options.read_quorum = 1
set options.write_quorum = 1
set options.virtual_nodes = 16
set options.algorithm = modulo
say "Modulo."
---
set options.algorithm = ring
say "Ring.""#;
    let [compared, own] = [0, 1].map(|stop| {
        let frame = Script { text, ..TOUR }.player_at(stop).frame(Layouts::Picture, Lang::En);
        bars(&frame.annotations.picture.unwrap().root, "Hash ring").unwrap()
    });
    assert_eq!((own.iter().sum::<u32>(), &compared), (120, &own));
}

#[test]
fn more_replicas_after_a_crash_say_that_the_run_has_started_again() {
    let mut player = TOUR.player_at(12);
    let adjustment = Adjustment { setting: "replicas".to_owned(), value: Value::Number(3), is_final: true };
    player.adjust(adjustment, Lang::En).unwrap();
    let text = play_to_verdict(&mut player, "").text();
    assert!(text.contains("started again with 3 copies of each key, and then lost n4"), "{text}");
}

#[test]
fn a_phone_shows_the_position_that_the_walk_skips() {
    let drawing = Drawing::on_phone(&TOUR.player_at(18), Lang::En);
    assert_eq!(drawing.shapes("virtual-node").iter().filter(|disc| disc.style.dash.is_some()).count(), 1);
}

#[test]
fn a_join_is_not_labeled_with_an_empty_transfer() {
    for lang in [Lang::En, Lang::Zh] {
        let drawing = Drawing::on_phone(&TOUR.player_at(8), lang);
        let texts = drawing.texts();
        assert!(!texts.iter().any(|text| text.starts_with("0 ")), "{texts:?}");
        assert!(lang == Lang::En || !texts.contains(&"Range"), "{texts:?}");
    }
}
