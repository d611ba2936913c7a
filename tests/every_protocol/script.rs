//! The scripts of the manual, and the printer's round trip for each protocol.

use lamplight_scene::Portray;
use lamplight_scene::scenario::Scenario;
use lamplight_scene::script::print;

use super::common::{assert_round_trip, passed};
use crate::families::each_protocol;

#[test]
fn every_script_of_the_manual_passes() {
    let blocks = include_str!("../../docs/reference/SCRIPTS.md").split("```lamp\n").skip(1);
    assert!(blocks.clone().count() >= 2);
    for block in blocks {
        passed(block.split_once("```").unwrap().0);
    }
}

#[test]
fn presets_are_printed_and_read_back() {
    fn of<P: Portray>() -> fn() {
        || {
            for preset in P::presets() {
                let mut scenario = Scenario::of_setup((preset.setup)(), preset.seed);
                scenario.cursor = u32::from(scenario.setup.nodes);
                assert!(assert_round_trip(&scenario).starts_with("protocol "));
                (scenario.preset, scenario.cursor) = (Some(preset.name), 0);
                assert_eq!(print(&scenario), format!("scenario {}/{}\n", P::NAME, preset.name));
            }
        }
    }
    each_protocol!(of).iter().for_each(|test| test());
}
