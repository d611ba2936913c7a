//! Tests of `scene::inspect`.

use lamplight_protocol::NodeId;
use lamplight_scene::{Lang, Selection};
use lamplight_sim::Address;

#[test]
fn each_field_of_a_node_has_a_key_of_its_own_that_no_language_changes() {
    for card in lamplight::scene::catalogue(Lang::En) {
        let mut bench = lamplight::scene::open(&card.id).ok().unwrap();
        for cursor in [20, 90, 250, 600, 1_100] {
            bench.seek(cursor);
            for node in (0..bench.nodes()).map(|node| Selection::Party(Address::Node(NodeId(node)))) {
                let [keys, in_chinese] = Lang::ALL.map(|lang| {
                    let fields = bench.inspect(node, lang).unwrap().fields;
                    fields.into_iter().map(|field| field.key).collect::<Vec<_>>()
                });
                let at = format!("{} {cursor} {node:?}: {keys:?}", card.id);
                assert_eq!(keys, in_chinese, "{at}");
                assert!(keys.iter().all(|key| !key.is_empty()), "{at}");
                assert!(keys.iter().enumerate().all(|(at, key)| !keys[..at].contains(key)), "{at}");
            }
        }
    }
}

#[test]
fn readers_get_one_row_for_the_timers_of_a_kind_and_scripts_get_each() {
    let mut bench = lamplight::scene::open("swim/heartbeats").ok().unwrap();
    bench.seek(60);
    let node = Selection::Party(Address::Node(NodeId(0)));
    let [each, folded] = [bench.inspect(node, Lang::En), bench.inspect_folded(node, Lang::En)].map(|it| {
        let fields = it.unwrap().fields.into_iter().filter(|field| field.key.starts_with("timer silence"));
        fields.map(|field| format!("{}: {} {}", field.key, field.name, field.value)).collect::<Vec<_>>()
    });
    assert_eq!((each.len(), &*each[2]), (3, "timer silence 3: silence (n4) timer in 68.4 ms"));
    assert_eq!(folded, ["timer silence 1: silence (n4) timer in 68.4 ms, the next of 3"]);
}
