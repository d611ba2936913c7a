//! Tests of `scene::settings`.

use lamplight::scene::open;
use lamplight::scene::registry::PROTOCOLS;
use lamplight_scene::settings::{rebuild, settings};
use serde_json::Value;

use super::common::figure;

#[test]
fn every_scenario_of_every_protocol_has_a_form_and_starts_again_from_it() {
    for card in lamplight::scene::catalogue(lamplight_scene::lang::Lang::En) {
        let file = open(&card.id).ok().unwrap().json();
        let form = settings(&file);
        assert!(form.contains(&figure("clients", file_clients(&file))), "{}", card.id);
        let mut again = rebuild(PROTOCOLS, &file, &form).ok().unwrap();
        let mut same = open(&card.id).ok().unwrap();
        assert_eq!((again.seek(200), again.digest()), (same.seek(200), same.digest()), "{}", card.id);
    }
}

fn file_clients(file: &str) -> u64 {
    let file: Value = serde_json::from_str(file).unwrap();
    file["setup"]["clients"].as_u64().unwrap()
}
