//! The tour, and the script lines that make its strip.

use lamplight_commit::PROTOCOLS;
use lamplight_protocol::NodeId;
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Action, Command, Lang, Player, registry};
use lamplight_testkit::tours::{Script, place, play_out, send};

static TOUR: Script = Script { protocols: PROTOCOLS, text: include_str!("../tours/two-phase-commit.lamp") };
/// The stops at which the money is gone, at which the reader pays, and at which only bank A has committed.
const GONE: usize = 2;
const FIRST_TURN: usize = 3;
const HALF_DONE: usize = 9;

fn picture(player: &Player) -> String {
    format!("{:?}", player.frame(Layouts::Picture, Lang::En).annotations.picture)
}

#[test]
fn each_stop_is_translated_and_soon_reached() {
    TOUR.check_stops();
}

#[test]
fn the_banks_block_between_their_votes_and_the_first_decision() {
    let blocked = ["blocked until it returns, then aborts", "blocked until it returns, then commits"];
    TOUR.check_strip(&["aborts", blocked[0], blocked[1], "commits"]);
}

#[test]
fn the_total_counts_what_is_due_and_misses_what_is_gone() {
    for (stop, total, share) in [(GONE, 170, "gone"), (HALF_DONE, 200, "due")] {
        let picture = picture(&TOUR.player_at(stop));
        assert!(
            picture.contains(&format!("Figure {{ value: \"{total}\"")) && picture.contains(share),
            "{picture}"
        );
    }
}

#[test]
fn the_readers_amount_forks_the_tour_unless_it_is_the_scripts() {
    for (amount, forks) in [(30, false), (45, true)] {
        let mut player = TOUR.player_at(FIRST_TURN);
        send(&mut player, 0, &format!("transfer {amount} from alice to bob"));
        play_out(&mut player);
        assert_eq!(place(&player).is_own_run, forks);
        assert_eq!(picture(&player).contains("✓ committed"), forks);
    }
}

#[test]
fn an_intervention_turns_the_markers_fork_into_the_readers_own() {
    let mut player = TOUR.player_in_cell(0);
    assert_eq!(place(&player).strip.unwrap().marker, Some(0));
    player.apply(Command::Act(Action::Pause { node: NodeId(1) }), Lang::En).ok().unwrap();
    assert_eq!(place(&player).strip.unwrap().marker, None);
    assert!(place(&player).is_own_run);
}

#[test]
fn no_caption_on_a_fork_of_the_strip_shows_a_transactions_id() {
    let mut captions = std::collections::BTreeSet::new();
    for (_, cell) in TOUR.results() {
        let mut player = TOUR.player_in_cell(cell);
        while player.is_moving() {
            player.tick(100_000);
            let frame = player.frame(lamplight_scene::workbench::Layouts::Picture, Lang::En);
            let shot = frame.annotations.traffic.shot.as_ref();
            captions.extend(shot.map(|it| format!("{} {}", it.caption.action, it.caption.outcome)));
        }
    }
    assert!(captions.iter().any(|caption| caption.contains("in doubt")), "{captions:#?}");
    assert!(captions.iter().all(|caption| !caption.contains("t1.")), "{captions:#?}");
}

#[test]
fn the_strip_follows_the_protocol_and_not_its_labels() {
    let text = TOUR.text.replace("set script = []", "set script = []\nbreak abort_when_all_are_in_doubt");
    let results = Script { text: text.leak(), ..TOUR }.results();
    assert_eq!(Vec::from_iter(results.iter().map(|(label, _)| label)), ["aborts", "commits"]);
}

#[test]
fn a_wrong_block_or_run_is_an_error_with_its_line() {
    let stops = "say \"Start.\"\nc1 add alice@n2 1\nwait 5ms\nsay \"Go.\"";
    let block = |lines: &str| format!("{stops}\nwhatif \"What?\"\n{lines}");
    let valid = "crash n1\noutcome \"up\" n2 is up\nend";
    for (lines, line, cause) in [
        (format!("whatif \"What?\"\n{valid}"), 2, "No `say` precedes"),
        (block("crash n1"), 6, "has no `end`"),
        (block("crash n1\nend"), 8, "expected `outcome`"),
        (block("or crash n1"), 7, "at most one `either`"),
        (block("crash n1\nsay \"Why?\""), 8, "an `outcome` to explain"),
        (block("since \"Vote\""), 7, "no earlier chapter `Vote`"),
        (block("outcome \"up\" n2 iz up"), 7, "Invalid condition"),
        (block(&format!("{valid}\nwhatif \"And?\"\n{valid}")), 10, "at most one `whatif`"),
        (format!("say \"Start.\"\nwhatif \"What?\"\n{valid}"), 3, "covers 0 steps"),
        (format!("{stops}\n---\nnodes 9\nsay \"More.\""), 7, "other numbers of nodes"),
        ("---\nwait 1ms\n".repeat(9), 19, "at most 8 runs"),
    ] {
        let script = format!("protocol two-phase-commit\n{lines}");
        let error = registry::run_script(PROTOCOLS, &script, None, Lang::En).error.expect(&script);
        assert!(error.line == line && error.message.contains(cause), "{script}\n{error}");
    }
}

#[test]
fn a_failed_expectation_of_a_later_run_is_a_notice_of_the_first() {
    let script = "protocol two-phase-commit\nwait 1ms\n---\nexpect now n1 is down";
    let report = registry::run_script(PROTOCOLS, script, None, Lang::En);
    assert!(
        report.run.unwrap().notices(Lang::En).concat().starts_with("Line 4: `expect now n1 is down` fails")
    );
}
