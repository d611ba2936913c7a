//! Tests of `scene::inspect`.

use lamplight::protocol::NodeId;
use lamplight::scene::{Lang, Selection};
use lamplight::sim::Address;
use lamplight::sim::{Intervention, Unsynced};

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
fn of_a_crashed_node_the_tables_show_what_its_disk_holds() {
    let mut bench = lamplight::scene::open("raft/calm").ok().unwrap();
    bench.seek(600);
    let node = NodeId(2);
    let log_of = |bench: &dyn lamplight::scene::Workbench| {
        let logs = bench.tables(0, Lang::En).remove(0);
        let row = logs.rows.into_iter().find(|row| row.address == Some(Address::Node(node))).unwrap();
        (row.faint, row.cells.iter().flatten().count())
    };
    let (faint, entries) = log_of(bench.as_ref());
    assert!(!faint && entries > 0);
    bench.act(Intervention::Crash { node, unsynced: Unsynced::Kept, unsent: 0 }, Lang::En).unwrap();
    assert_eq!(log_of(bench.as_ref()), (true, entries));
    bench.act(Intervention::LoseDisk { node }, Lang::En).unwrap();
    assert_eq!(log_of(bench.as_ref()), (true, 0));
}

#[test]
fn causes_told_together_are_those_told_one_by_one() {
    let mut bench = lamplight::scene::open("raft/lossy").ok().unwrap();
    bench.seek(3_000);
    for cursor in [1, 40, 1_500, 2_900] {
        let chain = bench.causes(cursor, Lang::En);
        assert_eq!(chain.first().map(|first| first.sentence.step), Some(cursor));
        for cause in &chain {
            assert_eq!(bench.sentence(cause.sentence.step, Lang::En).as_ref(), Some(&cause.sentence));
        }
    }
    let told = bench.sentences(2_000, 2_100, Lang::Zh);
    let one_by_one: Vec<_> = (2_000..=2_100).filter_map(|step| bench.sentence(step, Lang::Zh)).collect();
    assert_eq!(told, one_by_one);
}

#[test]
fn heartbeats_are_one_cause_and_the_election_before_them_another() {
    let mut bench = lamplight::scene::open("raft/calm").ok().unwrap();
    bench.seek(400);
    let chain = bench.causes(400, Lang::En);
    let texts: Vec<&str> = chain.iter().map(|cause| cause.sentence.text.as_str()).collect();
    let heartbeats = texts.iter().filter(|text| text.contains("next heartbeat")).count();
    assert_eq!(heartbeats, 1, "{texts:?}");
    assert!(texts.iter().any(|text| text.contains("becomes leader")), "{texts:?}");
    assert!(chain.iter().any(|cause| cause.earlier > 3));
}

#[test]
fn causes_asked_for_a_step_at_a_time_are_those_asked_for_at_once() {
    let open = || lamplight::scene::open("raft/lossy").ok().unwrap();
    let (mut at_once, mut in_pieces) = (open(), open());
    for cursor in [1_500, 1_501, 40] {
        at_once.seek(1_500);
        in_pieces.seek(1_500);
        let all = at_once.causes(cursor, Lang::En);
        let pieces: Vec<_> =
            (0..all.len().max(1)).map(|_| in_pieces.causes_within(cursor, Lang::En, 1)).collect();
        assert_eq!(pieces.last(), Some(&Some(all)), "each piece is one more step of the chain");
        assert_eq!(in_pieces.source(cursor), at_once.source(cursor));
    }
    let other = in_pieces.causes(1_500, Lang::Zh);
    assert_ne!(other, at_once.causes(1_500, Lang::En), "what was told in one language is not the other's");
}

#[test]
fn traffic_is_the_messages_of_the_stage_without_their_descriptions() {
    let mut bench = lamplight::scene::open("raft/lossy").ok().unwrap();
    bench.seek(700);
    let mut messages = bench.stage(Lang::En).messages;
    assert!(!messages.is_empty() && messages.iter().all(|message| !message.description.is_empty()));
    messages.iter_mut().for_each(|message| message.description.clear());
    assert_eq!(bench.traffic(), messages);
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
