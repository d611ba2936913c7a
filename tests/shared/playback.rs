//! What becomes of the messages of a still picture once playback starts.

use lamplight_lang::Lang;
use lamplight_scene::playback::traffic::{TokenState, Traffic};
use lamplight_scene::playback::{Advance, Goal, Manner, Playback};
use lamplight_scene::registry::run_script;

use crate::support::PROTOCOLS;

/// The still picture at the end of a script, and every shot of the next steps.
fn play_on(script: &str, steps: u32) -> (Traffic, Vec<Traffic>) {
    let report = run_script(PROTOCOLS, script, None, Lang::En);
    assert!(report.error.is_none(), "{:?}", report.error);
    let mut bench = report.run.unwrap();
    let still = Traffic::clone(&bench.frame(Lang::En).annotations.traffic);
    let from = bench.cursor();
    let mut playback = Playback::default();
    // As the widget starts.
    playback.interrupt(Manner { goal: Some(Goal::Stop { from, to: from + steps }), ..Manner::default() });
    let mut shots = Vec::new();
    loop {
        let wait_us = playback.next_shot_us().saturating_sub(playback.screen_us());
        if playback.advance(&mut *bench, wait_us) == Advance::Over {
            return (still, shots);
        }
        let mut frame = bench.frame(Lang::En);
        playback.animate(&mut frame, bench.cursor());
        shots.push(Traffic::clone(&frame.annotations.traffic));
    }
}

#[test]
fn only_a_loss_that_the_reader_has_seen_is_shown_in_advance() {
    let (still, shots) = play_on("protocol raft\nnodes 3\ncrash n3\nwait until sends RequestVote", 8);
    let crossed = Vec::from_iter(still.tokens.iter().filter(|it| it.is_crossed()).map(|it| it.id));
    let flying = shots.iter().flat_map(|shot| &shot.tokens).filter(|it| it.state == TokenState::Flying);
    let (seen, others): (Vec<_>, Vec<_>) = flying.partition(|it| crossed.contains(&it.id));
    assert!(!seen.is_empty() && seen.iter().all(|it| it.is_crossed()));
    assert!(!others.is_empty() && others.iter().all(|it| !it.is_crossed()));
}

#[test]
fn a_slow_message_stays_one_token_during_a_fast_forward() {
    let script =
        "protocol raft\nnodes 3\ndelay next RequestVote by 30s\nwait until any node leads\nwait 100ms";
    let (still, shots) = play_on(script, 200);
    let slow = &still.tokens[0];
    assert_eq!(slow.label.as_ref().unwrap().name, "RequestVote");
    assert!(shots.iter().any(|shot| !shot.streams.is_empty()));
    assert!(shots.iter().all(|shot| shot.tokens.iter().any(|token| token.id == slow.id)));
}
