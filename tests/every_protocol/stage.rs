//! Tests of `scene::stage`.

use lamplight::scene::{catalogue, open};
use lamplight_scene::Lang;

/// The minimum distance, as a fraction of the width of a stage that is 0.7 times as high.
const CLIENT_TO_NODE: f32 = 0.085;

#[test]
fn no_client_lies_over_a_node() {
    for card in catalogue(Lang::En) {
        let stage = open(&card.id).ok().unwrap().stage(Lang::En);
        let (nodes, clients): (Vec<_>, Vec<_>) =
            stage.parties.iter().partition(|party| party.address.node().is_some());
        // More nodes than that touch each other.
        for node in nodes.iter().filter(|_| nodes.len() <= 12) {
            for client in &clients {
                let apart = (node.x - client.x).hypot((node.y - client.y) * 0.7);
                assert!(apart >= CLIENT_TO_NODE, "{}: {} over {}: {apart}", card.id, client.name, node.name);
            }
        }
    }
}
