//! The tour, and the player that follows it.

use lamplight_protocol::NodeId;
use lamplight_raft::PROTOCOLS;
use lamplight_scene::draw::{StageLayout, View};
use lamplight_scene::tour::TRACK_END;
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Command, Lang, Player, registry};
use lamplight_sim::Intervention;
use lamplight_testkit::tours::{Script, place, play_out, send};

static TOUR: Script = Script { protocols: PROTOCOLS, text: include_str!("../tours/raft.lamp") };
const FRAME_US: u64 = 20_000;
/// The stop at which the reader is asked to write, counted from 0.
const FIRST_TURN: usize = 4;

fn player_at(stop: usize) -> Player {
    TOUR.player_at(stop)
}

#[test]
fn each_stop_is_translated_and_soon_reached() {
    TOUR.check_stops();
}

#[test]
fn each_stop_offers_the_command_box() {
    for stop in 0..place(&player_at(0)).stops {
        let frame = player_at(stop).frame(Layouts::Picture, Lang::En);
        for (width, height) in [(1_340.0, 430.0), (360.0, 400.0)] {
            let mut view = View::new(width, height, Lang::En);
            (view.composed, view.has_controls) = (true, true);
            assert_eq!(StageLayout::default().redraw(&frame, None, &view).controls.len(), 1, "stop {stop}");
        }
    }
}

#[test]
fn a_write_is_safe_once_a_majority_has_it() {
    TOUR.check_strip(&["the write is lost", "may survive", "survives"]);
}

#[test]
fn a_second_press_of_next_skips_to_the_stop() {
    let mut player = player_at(1);
    player.step_beat(true);
    player.tick(FRAME_US);
    assert!(place(&player).is_ahead);
    player.step_beat(true);
    assert_eq!(place(&player), place(&player_at(2)));
    assert!(!player.is_moving());
}

#[test]
fn dragging_the_track_moves_forward_only_and_never_rescales_it() {
    let mut player = player_at(0);
    let chapters = place(&player).chapters;
    let mut last = (0, 0);
    for position in (0..=TRACK_END).step_by(5) {
        player.apply(Command::SeekThousandth(position.into()), Lang::En).ok().unwrap();
        let (view, cursor) = (place(&player), player.bench().cursor());
        assert!(view.stop >= last.0 && cursor >= last.1 && view.fork.is_none(), "at {position}");
        assert_eq!(view.chapters, chapters);
        last = (view.stop, cursor);
    }
    assert!(place(&player).is_at_end());
}

#[test]
fn the_offered_command_stays_on_the_tour() {
    for stop in [FIRST_TURN - 1, FIRST_TURN] {
        let mut player = player_at(stop);
        send(&mut player, 0, " put  x hello");
        play_out(&mut player);
        assert_eq!(place(&player), place(&player_at(FIRST_TURN + 1)));
    }
}

#[test]
fn the_readers_value_survives_their_crash_of_the_leader() {
    let mut player = player_at(FIRST_TURN);
    let position = place(&player).position;
    send(&mut player, 0, "put drink tea");
    play_out(&mut player);
    let crash = Intervention::Crash { node: NodeId(2), unsynced: Default::default(), unsent: 0 };
    player.apply(Command::Act(crash), Lang::En).ok().unwrap();
    send(&mut player, 0, "get drink");
    play_out(&mut player);
    let view = place(&player);
    let marks: Vec<String> = view.fork.unwrap().marks.into_iter().map(|mark| mark.text).collect();
    assert_eq!(marks, ["put drink tea", "n3 crashes.", "get drink"]);
    assert_eq!((view.stop, view.position), (FIRST_TURN, position));
    let caption = player.frame(Layouts::Picture, Lang::En).annotations.traffic.shot.clone().unwrap().caption;
    assert!(caption.action.contains("returns “tea” to c1"), "{caption:?}");
    let picture = format!("{:?}", player.frame(Layouts::Picture, Lang::En).annotations.picture);
    assert!(picture.contains(r#"command: "get drink", response: "✓ tea""#), "{picture}");
}

#[test]
fn the_fork_names_a_message_that_the_reader_drops() {
    let mut player = player_at(1);
    let event = player.bench().stage(Lang::En).messages[0].id;
    player.apply(Command::Act(Intervention::Drop { event }), Lang::En).ok().unwrap();
    let marks = place(&player).fork.unwrap().marks;
    assert!(marks[0].text.starts_with("The RequestVote from n3 to n"), "{marks:?}");
}

#[test]
fn the_readers_read_is_told_with_its_retry_and_the_round_that_confirms_it() {
    let mut player = player_at(FIRST_TURN + 4);
    let crash = Intervention::Crash { node: NodeId(2), unsynced: Default::default(), unsent: 0 };
    player.apply(Command::Act(crash), Lang::En).ok().unwrap();
    send(&mut player, 0, "get x");
    let mut told: Vec<String> = Vec::new();
    while player.is_moving() {
        let shot = player.frame(Layouts::Picture, Lang::En).annotations.traffic.shot.clone();
        told.extend(
            shot.map(|shot| format!("{} {}", shot.caption.action, shot.caption.outcome).trim().to_owned()),
        );
        player.tick(100_000);
    }
    told.dedup();
    let last_request = told.iter().rposition(|text| text.contains("sends “get x”")).unwrap();
    assert!(told[last_request..].iter().any(|text| text.contains("heartbeat")), "{told:#?}");
    assert!(told.iter().any(|text| text.contains("no response")), "{told:#?}");
}

#[test]
fn a_misplaced_translation_or_an_empty_chapter_is_an_error() {
    for (lines, cause) in [
        ("zh \"你好\"", "nothing to translate"),
        ("say \"Hello.\"\nzh \"你好\"\nzh \"再见\"", "nothing to translate"),
        ("chapter \"One\"\nchapter \"Two\"\nsay \"Hello.\"", "has no `say`"),
    ] {
        let report = registry::run_script(PROTOCOLS, &format!("protocol raft\n{lines}"), None, Lang::En);
        assert!(format!("{:?}", report.error).contains(cause), "{lines}: {:?}", report.error);
    }
}

#[test]
fn an_asterisk_is_text_outside_a_tour() {
    let caption = |lines: &str| {
        let report = registry::run_script(PROTOCOLS, &format!("protocol raft\n{lines}"), None, Lang::En);
        report.guide.in_language(Lang::En).stops[0].text.clone()
    };
    assert_eq!(caption("say \"2 * 3 * 4\""), "2 * 3 * 4");
    assert_eq!(caption("chapter \"One\"\nsay \"It *holds*.\""), "It holds.");
}
