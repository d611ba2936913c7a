//! Tests of `scene::open_run`.

use lamplight_scene::{Lang, Selection};
use lamplight_sim::Address;

use crate::support::open;

#[test]
fn the_last_step_of_a_seek_is_told_as_if_it_were_found_from_a_keyframe() {
    let mut bench = open("raft/lossy").ok().unwrap();
    bench.seek(2_500);
    // Forwards by one and by many, back across a keyframe, and beyond what is recorded.
    for cursor in [2_501, 2_530, 1_900, 1_899, 3_000] {
        bench.seek(cursor);
        let told = bench.sentence(cursor, Lang::En);
        let party = told
            .as_ref()
            .and_then(|sentence| sentence.address)
            .unwrap_or(Address::Client(lamplight_protocol::ClientId(0)));
        let seen = bench.inspect(Selection::Party(party), Lang::En);
        // Another page, which has been elsewhere in between.
        let mut again = open(&bench.link()).ok().unwrap();
        again.seek(0);
        again.seek(cursor);
        assert_eq!(told, bench.sentences(cursor, cursor, Lang::En).pop(), "step {cursor}");
        assert_eq!(told, again.sentence(cursor, Lang::En), "step {cursor}");
        assert_eq!(seen, again.inspect(Selection::Party(party), Lang::En), "step {cursor}");
    }
}

#[test]
fn promises_that_reached_a_paused_proposer_survive_a_partition() {
    let file = include_str!("../field/paused-inbox-partition.json");
    let mut run = open(file).map_err(|error| error.cause).unwrap();
    let step = run.until(&run.condition("n1 proposes").unwrap(), 0, 200).unwrap();
    assert_eq!(run.time_at(step), 70_000, "at the moment it resumes");
}
