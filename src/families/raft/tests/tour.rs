//! The tour, and the player that follows it.

use lamplight_protocol::{ClientId, NodeId};
use lamplight_raft::PROTOCOLS;
use lamplight_scene::draw::{StageLayout, View};
use lamplight_scene::playback::Tour;
use lamplight_scene::tour::{TRACK_END, TourView};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Command, Lang, Player, registry};
use lamplight_sim::Intervention;

const SCRIPT: &str = include_str!("../tours/raft.lamp");
const FRAME_US: u64 = 20_000;
/// The stop at which the reader is asked to write, counted from 0.
const FIRST_TURN: usize = 4;

fn player_at(stop: usize) -> Player {
    let report = registry::run_script(PROTOCOLS, SCRIPT, None, Lang::En);
    assert!(report.expectations.iter().all(|it| it.holds), "{:?}", report.expectations);
    let mut player = Player::new(report.run.unwrap());
    player.set_beats(Some(Lang::En));
    player.set_glides(true);
    player.begin_tour(Tour::new(&report.guide).unwrap(), stop, None);
    player
}

fn place(player: &Player) -> TourView {
    player.frame(Layouts::Picture, Lang::En).annotations.tour.unwrap()
}

/// Returns the screen time until the player stands still.
fn play_out(player: &mut Player) -> u64 {
    let mut elapsed_us = 0;
    while player.is_moving() && elapsed_us < 600_000_000 {
        player.tick(FRAME_US);
        elapsed_us += FRAME_US;
    }
    elapsed_us
}

fn send(player: &mut Player, command: &str) {
    let action = Intervention::Command { client: ClientId(0), command: command.to_owned() };
    player.apply(Command::Act(action), Lang::En).ok().unwrap();
}

#[test]
fn each_stop_is_translated_and_offers_the_command_box() {
    let guide = registry::run_script(PROTOCOLS, SCRIPT, None, Lang::En).guide;
    assert!(guide.chapters.iter().all(|it| it.title_in(Lang::En) != it.title_in(Lang::Zh)));
    for (index, stop) in guide.stops.iter().enumerate() {
        assert!(stop.chinese.is_some(), "{}", stop.text);
        let frame = player_at(index).frame(Layouts::Picture, Lang::En);
        for (width, height) in [(1_340.0, 430.0), (360.0, 400.0)] {
            let mut view = View::new(width, height, Lang::En);
            (view.composed, view.has_controls) = (true, true);
            let list = StageLayout::default().redraw(&frame, None, &view);
            assert_eq!(list.controls.len(), 1, "{}", stop.text);
        }
    }
}

#[test]
fn next_reaches_each_stop_in_about_five_seconds() {
    let mut player = player_at(0);
    for stop in 1..place(&player).stops {
        player.step_beat(true);
        let elapsed_us = play_out(&mut player);
        assert!(elapsed_us <= 6_000_000, "stop {stop} takes {elapsed_us} µs");
        assert_eq!((place(&player).stop, place(&player).is_ahead), (stop, false));
    }
    assert!(place(&player).is_at_end());
}

#[test]
fn play_shows_the_whole_tour_within_five_minutes() {
    let mut player = player_at(0);
    player.apply(Command::Play, Lang::En).ok().unwrap();
    assert!((120_000_000..300_000_000).contains(&play_out(&mut player)));
    assert!(place(&player).is_at_end());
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
        send(&mut player, " put  x hello");
        play_out(&mut player);
        assert_eq!(place(&player), place(&player_at(FIRST_TURN + 1)));
    }
}

#[test]
fn the_readers_value_survives_their_crash_of_the_leader() {
    let mut player = player_at(FIRST_TURN);
    let position = place(&player).position;
    send(&mut player, "put drink tea");
    play_out(&mut player);
    let crash = Intervention::Crash { node: NodeId(2), unsynced: Default::default(), unsent: 0 };
    player.apply(Command::Act(crash), Lang::En).ok().unwrap();
    send(&mut player, "get drink");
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
