//! What the stage shows of each protocol.

use lamplight_scene::lang::Lang;

#[test]
fn every_protocol_that_ships_has_a_picture() {
    for protocol in lamplight::scene::registry::PROTOCOLS {
        let run = lamplight::scene::open(&protocol.scenarios(Lang::En)[0].id).ok().unwrap();
        assert!(run.frame(Lang::En).annotations.picture.is_some(), "{}", protocol.name);
    }
}
