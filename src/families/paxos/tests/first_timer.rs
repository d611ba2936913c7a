//! A Multi-Paxos node starts no ballot while an fsync is pending, and every process starts with one.

use lamplight_paxos::PROTOCOLS;
use lamplight_paxos::protocol::multi::MultiPaxos;
use lamplight_scene::Lang;
use lamplight_scene::registry::run_script;
use lamplight_testkit::field::passes;

#[test]
fn a_script_fires_the_election_timer_once_the_node_has_started() {
    for seed in 0..20 {
        for start in ["", "crash n1\nrestart n1"] {
            passes::<MultiPaxos>(&format!(
                "protocol multi-paxos\nformat 2\nnodes 3\nseed {seed}\n{start}
                fire election timer of n1
                expect n1 leads within 100ms"
            ));
        }
    }
}

#[test]
fn a_timer_that_is_fired_at_a_given_step_keeps_that_step_and_says_why_nothing_starts() {
    let script = "protocol multi-paxos\nformat 2\nnodes 3\nat step 3: fire election timer of n1";
    let mut run = run_script(PROTOCOLS, script, None, Lang::En).run.unwrap();
    assert_eq!(run.cursor(), 4);
    let text = run.sentence(4, Lang::En).unwrap().text;
    assert!(text.contains("because an fsync is still pending"), "{text}");
}
