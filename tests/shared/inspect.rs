//! Tests of `scene::inspect`.

use lamplight_protocol::NodeId;
use lamplight_scene::Lang;
use lamplight_sim::Address;
use lamplight_sim::{Intervention, Unsynced};

use crate::support::open;

#[test]
fn of_a_crashed_node_the_tables_show_what_its_disk_holds() {
    let mut bench = open("raft/calm").ok().unwrap();
    bench.seek(600);
    let node = NodeId(2);
    let log_of = |bench: &dyn lamplight_scene::Workbench| {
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
    let mut bench = open("raft/lossy").ok().unwrap();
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
    let mut bench = open("raft/calm").ok().unwrap();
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
    let lossy = || open("raft/lossy").ok().unwrap();
    let (mut at_once, mut in_pieces) = (lossy(), lossy());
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
    let mut bench = open("raft/lossy").ok().unwrap();
    bench.seek(700);
    let mut messages = bench.stage(Lang::En).messages;
    assert!(!messages.is_empty() && messages.iter().all(|message| !message.description.is_empty()));
    messages.iter_mut().for_each(|message| message.description.clear());
    assert_eq!(bench.traffic(), messages);
}
