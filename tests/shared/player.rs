//! The player with a real run of five nodes.

use lamplight_lang::Lang;
use lamplight_protocol::NodeId;
use lamplight_scene::facts::FactValue;
use lamplight_scene::playback::traffic::TokenState;
use lamplight_scene::player::*;
use lamplight_scene::workbench::{Ahead, Layouts, Selection};
use lamplight_sim::{Address, Problem};
use lamplight_sim::{Intervention, Unsynced};

use crate::support::open;

const FRAME_US: u64 = 16_667;
// The bounds that the player must keep: real time and steps per tick, and the longest seek done in one call.
const TICK_US_MAX: u64 = 100_000;
const STEPS_PER_TICK: u32 = 2_000;
const FAR_STEPS: u32 = 5_000;

fn player() -> Player {
    let mut player = Player::new(open("raft/leader-crash").ok().unwrap());
    player.set_glides(false);
    player.set_hurries(false);
    player
}

fn run(player: &mut Player, command: Command) -> Change {
    player.apply(command, Lang::En).unwrap()
}

/// The same, until what takes several frames is done.
fn run_to_its_end(player: &mut Player, command: Command) -> Change {
    let mut change = run(player, command);
    while player.is_moving() {
        change.merge(player.tick(0));
    }
    change
}

fn crash() -> Command {
    Command::Act(Intervention::Crash { node: NodeId(1), unsynced: Unsynced::Torn, unsent: 0 })
}

#[test]
fn playing_moves_virtual_time_by_real_time_over_the_slowdown() {
    let mut player = player();
    run(&mut player, Command::Slowdown(50));
    run(&mut player, Command::Play);
    for _ in 0..60 {
        player.tick(FRAME_US);
    }
    // 60 frames are one second of 1,000,020 µs; no remainder of a frame may get lost.
    assert_eq!(player.time_us(), 60 * FRAME_US / 50);
}

#[test]
fn the_cursor_is_always_the_last_step_at_or_before_the_shown_moment() {
    let mut player = player();
    run(&mut player, Command::Slowdown(1));
    run(&mut player, Command::Play);
    for _ in 0..30 {
        player.tick(FRAME_US);
        let bench = player.bench();
        assert!(bench.now_us() <= player.time_us());
        assert_eq!(bench.cursor(), bench.cursor_at(player.time_us()));
    }
    assert!(player.bench().cursor() > 50);
}

#[test]
fn what_a_person_does_while_a_run_plays_is_told_at_once_and_long_enough_to_be_read() {
    let mut player = player();
    run(&mut player, Command::Slowdown(1));
    run(&mut player, Command::Play);
    for _ in 0..30 {
        player.tick(FRAME_US);
    }
    run(&mut player, crash());
    let crash = player.bench().cursor();
    for _ in 0..30 {
        player.tick(FRAME_US);
        assert_eq!(player.told_step(), crash);
    }
    assert!(player.bench().cursor() > crash);
    run(&mut player, Command::Pause);
    assert_eq!(player.told_step(), player.bench().cursor());
}

#[test]
fn a_tab_that_slept_does_not_race_to_catch_up() {
    let mut player = player();
    run(&mut player, Command::Slowdown(1));
    run(&mut player, Command::Play);
    player.tick(3_600_000_000);
    assert_eq!(player.time_us(), TICK_US_MAX);
}

#[test]
fn any_command_that_seeks_pauses_first() {
    for command in
        [Command::Step(-1), Command::SeekTo(3), Command::First, Command::Milestone { forward: true }]
    {
        let mut player = player();
        run(&mut player, Command::Play);
        run(&mut player, command.clone());
        assert!(!player.is_moving(), "{command:?}");
    }
}

#[test]
fn a_step_forward_records_one_step_and_a_step_back_returns() {
    let mut player = player();
    run(&mut player, Command::Step(1));
    assert_eq!((player.bench().cursor(), player.bench().recorded()), (1, 1));
    run(&mut player, Command::Step(-1));
    assert_eq!((player.bench().cursor(), player.time_us()), (0, 0));
}

#[test]
fn a_glide_ends_after_its_time_or_when_the_next_command_comes() {
    let mut player = player();
    // From here on every step is some time after the one before it.
    run(&mut player, Command::SeekTo(20));
    run(&mut player, Command::SeekTo(9));
    let (from_us, to_us) = (player.time_us(), player.bench().time_at(10));
    player.set_glides(true);
    run(&mut player, Command::Step(1));
    assert!(player.is_moving() && player.bench().cursor() == 9);
    player.tick(GLIDE_US / 2);
    let half_us = from_us + (to_us - from_us) / 2;
    assert!(player.time_us().abs_diff(half_us) <= 1, "half of the way");
    player.tick(GLIDE_US);
    assert_eq!((player.bench().cursor(), player.is_moving()), (10, false));

    run(&mut player, Command::Step(1));
    run(&mut player, Command::Step(1));
    run(&mut player, Command::Pause);
    assert_eq!(player.bench().cursor(), 12);
}

#[test]
fn a_far_seek_is_spread_over_frames_and_arrives() {
    let mut player = player();
    run(&mut player, Command::SeekTime(40_000_000));
    assert!(player.is_moving() && player.bench().cursor() == 0);
    player.tick(FRAME_US);
    assert!(player.bench().recorded() <= STEPS_PER_TICK);
    let mut frames = 1;
    while player.is_moving() {
        player.tick(FRAME_US);
        frames += 1;
    }
    assert_eq!(player.time_us(), 40_000_000);
    assert!(frames > 3);
}

#[test]
fn acting_where_the_run_ends_opens_no_branch_and_acting_in_the_past_does() {
    let mut player = player();
    run(&mut player, Command::SeekTo(100));
    assert_eq!(run(&mut player, crash()).notice, None);
    for _ in 0..3 {
        run(&mut player, Command::Step(1));
    }
    run(&mut player, Command::Step(-2));
    let pause = Command::Act(Intervention::Pause { node: NodeId(2) });
    assert_eq!(run(&mut player, pause).notice, Some(Notice::Branched { left: 0 }));
}

#[test]
fn marks_are_visited_in_order_and_milestones_are_not_marks() {
    let mut player = player();
    run(&mut player, Command::SeekTo(100));
    run(&mut player, crash());
    let mark = player.bench().cursor();
    run(&mut player, Command::First);
    run(&mut player, Command::Mark { forward: true });
    assert_eq!(player.bench().cursor(), mark);
    assert_eq!(run(&mut player, Command::Mark { forward: true }).notice, Some(Notice::NothingThere));
}

#[test]
fn a_refused_action_changes_nothing() {
    let mut player = player();
    run(&mut player, Command::Step(1));
    let empty = Intervention::Command { client: lamplight_protocol::ClientId(0), command: String::new() };
    assert!(player.apply(Command::Act(empty), Lang::En).is_err());
    assert_eq!(player.bench().recorded(), 1);
}

#[test]
fn speeds_stop_at_both_ends() {
    let mut player = player();
    for _ in 0..20 {
        run(&mut player, Command::Faster);
    }
    assert_eq!(player.slowdown(), 1);
    for _ in 0..20 {
        run(&mut player, Command::Slower);
    }
    assert_eq!(player.slowdown(), 1000);
}

#[test]
fn tenths_of_the_tape_are_exact() {
    let mut player = player();
    run(&mut player, Command::SeekTime(100_000));
    while player.is_moving() {
        player.tick(FRAME_US);
    }
    let end = player.bench().recorded_us();
    run(&mut player, Command::SeekThousandth(500));
    assert_eq!(player.time_us(), end / 2);
}

#[test]
fn a_run_that_has_come_to_rest_stops_and_says_so() {
    let idle = r#"{"format":1,"protocol":"raft","setup":{"nodes":1,"clients":0}}"#;
    let mut player = Player::new(open(idle).ok().unwrap());
    let crash = Command::Act(Intervention::Crash { node: NodeId(0), unsynced: Unsynced::Torn, unsent: 0 });
    run(&mut player, Command::Step(1));
    run(&mut player, crash);
    let notice = Some(Notice::Stopped(Problem::AtRest));
    assert_eq!(run(&mut player, Command::Step(1)).notice, notice);
    run(&mut player, Command::SeekTime(90_000_000));
    assert_eq!(player.tick(FRAME_US).notice, notice);
    assert!(!player.is_moving());
}

fn finish(player: &mut Player) -> Option<Notice> {
    let mut notice = None;
    while player.is_moving() {
        notice = player.tick(FRAME_US).notice.or(notice);
    }
    notice
}

#[test]
fn a_search_goes_on_over_frames_and_stops_at_what_says_all_of_the_words() {
    let mut player = player();
    run(&mut player, Command::SeekTo(4_000));
    run(&mut player, Command::First);
    let find = |query: &str, forward| Command::Find { query: query.to_owned(), forward };
    run(&mut player, find("CRASHES scenario", true));
    assert_eq!(finish(&mut player), None);
    let crash = player.bench().cursor();
    let said = |player: &mut Player| {
        let cursor = player.bench().cursor();
        player.bench_mut().sentence(cursor, Lang::En).unwrap().text
    };
    assert!(said(&mut player).contains("crashes"), "{}", said(&mut player));
    run(&mut player, find("RequestVote", true));
    finish(&mut player);
    assert!(player.bench().cursor() > crash, "an election follows");
    run(&mut player, find("crashes", false));
    finish(&mut player);
    assert_eq!(player.bench().cursor(), crash);
    run(&mut player, find("no step says this", true));
    assert_eq!(finish(&mut player), Some(Notice::NotFound));
    assert_eq!(player.bench().cursor(), crash, "nothing moved");
    assert_eq!(player.bench().recorded(), 4_000, "what is not found is not recorded");
}

#[test]
fn a_search_looks_at_what_was_before_and_then_at_what_is_not_recorded_yet() {
    let mut player = player();
    let find = |query: &str| Command::Find { query: query.to_owned(), forward: true };
    run(&mut player, find("crashes"));
    assert_eq!(finish(&mut player), None);
    let crash = player.bench().cursor();
    assert_eq!(player.bench().recorded(), crash, "it is recorded as far as that");
    run(&mut player, Command::SeekTo(crash + 200));
    run(&mut player, find("crashes scenario"));
    assert_eq!(finish(&mut player), None);
    assert_eq!((player.bench().cursor(), player.bench().recorded()), (crash, crash + 200));
}

#[test]
fn another_command_ends_a_search() {
    let mut player = player();
    run(&mut player, Command::SeekTo(4_000));
    run(&mut player, Command::First);
    run(&mut player, Command::Find { query: "no step says this".to_owned(), forward: true });
    player.tick(FRAME_US);
    run(&mut player, Command::Pause);
    assert!(!player.is_moving());
}

#[test]
fn the_last_change_of_a_field_is_the_step_that_gave_it_its_value() {
    let mut player = player();
    run(&mut player, Command::SeekTo(500));
    let term_of = |player: &mut Player| {
        let node = Selection::Party(lamplight_sim::Address::Node(NodeId(3)));
        let inspection = player.bench_mut().inspect(node, Lang::En).unwrap();
        inspection.fields.into_iter().find(|field| field.key == "term").unwrap().value
    };
    let now = term_of(&mut player);
    run(&mut player, Command::LastChange { node: NodeId(3), key: "term".into() });
    assert_eq!(term_of(&mut player), now);
    run(&mut player, Command::Step(-1));
    assert_ne!(term_of(&mut player), now);
}

#[test]
fn what_was_done_can_be_taken_out_and_what_came_later_is_done_again() {
    let mut player = player();
    run(&mut player, Command::SeekTo(200));
    run(&mut player, crash());
    let deed = player.bench().cursor();
    run(&mut player, Command::SeekTo(400));
    run(&mut player, Command::Act(Intervention::Pause { node: NodeId(2) }));
    run(&mut player, Command::SeekTo(500));
    run(&mut player, Command::Act(Intervention::Restart { node: NodeId(1) }));
    let change = run(&mut player, Command::Undo(deed));
    // Nothing crashed, so nothing can be restarted; the pause can be had again.
    assert_eq!(change.notice, Some(Notice::Undone { not_repeated: 1 }));
    assert_eq!((player.bench().cursor(), player.bench().branches().len()), (deed - 1, 2));
    let deeds = player.bench().deeds(Lang::En);
    assert_eq!(deeds.iter().map(|deed| deed.text.as_str()).collect::<Vec<_>>(), ["n3 is paused."]);
}

#[test]
fn a_deleted_branch_comes_back_and_the_last_one_stays() {
    let mut player = player();
    assert_eq!(run(&mut player, Command::Delete(0)).notice, Some(Notice::NothingThere));
    run(&mut player, Command::SeekTo(300));
    run(&mut player, Command::Step(-100));
    run(&mut player, crash());
    run(&mut player, Command::Rename(1, "mine".to_owned()));
    let deleted = run(&mut player, Command::Delete(1));
    assert_eq!(deleted.notice, Some(Notice::Deleted { branch: 1, name: "mine".to_owned() }));
    let shown = |player: &Player| {
        let branches = player.bench().branches();
        branches.iter().map(|branch| (branch.id, branch.current)).collect::<Vec<_>>()
    };
    assert_eq!(shown(&player), [(0, true)]);
    run(&mut player, Command::Switch(1));
    assert_eq!(shown(&player), [(0, true)], "what is deleted cannot be shown");
    run(&mut player, Command::Restore(1));
    assert_eq!(shown(&player), [(0, true), (1, false)]);
}

#[test]
fn two_branches_are_compared_at_the_moment_of_the_cursor() {
    let mut player = player();
    run(&mut player, Command::SeekTo(1_200));
    run(&mut player, Command::SeekTo(600));
    run(&mut player, crash());
    run(&mut player, Command::SeekTo(900));
    let compared = player.bench_mut().compare(0, Lang::En).unwrap();
    assert_eq!(compared.common_steps, 600);
    let first = compared.first.map(|sentence| sentence.unwrap());
    assert_eq!((first[0].step, first[0].text.as_str()), (601, "n2 crashes."));
    assert_ne!(first[1].text, first[0].text);
    let role = compared.differences.iter().find(|one| one.party == "n2" && one.field == "role").unwrap();
    assert_eq!(role.values[0], "crashed");
    // What tells most comes first: what the nodes are, and only then what they know.
    let is_role = |one: &lamplight_scene::compare::Difference| one.field == "role";
    let roles = compared.differences.iter().filter(|one| is_role(one)).count();
    assert!(compared.differences.len() > roles && compared.differences.iter().take(roles).all(is_role));
    let other = player.bench().branch_frame(0, None, Lang::En).unwrap();
    let up = [&player.bench().stage(Lang::En), &other.stage].map(|stage| stage.parties[1].up);
    assert_eq!(up, [false, true]);
}

#[test]
fn the_cone_of_a_step_is_what_led_to_it_and_what_came_of_it() {
    let mut player = player();
    run(&mut player, Command::SeekTo(2_000));
    let cone = player.bench().cone(900);
    assert_eq!((cone.past.last(), cone.future.first()), (Some(&900), Some(&900)));
    for led in &cone.past {
        assert!(player.bench().cone(*led).future.contains(&900), "step {led}");
    }
    for came in &cone.future {
        assert!(player.bench().cone(*came).past.contains(&900), "step {came}");
    }
}

/// Three nodes that elect a leader and are asked for nothing: after that there are heartbeats, for ever.
fn idle_player() -> Player {
    let idle = r#"{"format":1,"protocol":"raft","setup":{"nodes":3,"clients":0}}"#;
    let mut player = Player::new(open(idle).ok().unwrap());
    player.set_glides(false);
    player
}

#[test]
fn where_no_milestone_lies_ahead_it_is_said_and_nothing_is_recorded() {
    let mut player = idle_player();
    let notices = (0..100).map(|_| run_to_its_end(&mut player, Command::Milestone { forward: true }).notice);
    assert_eq!(notices.flatten().next(), Some(Notice::NoMilestone));
    let (cursor, recorded) = (player.bench().cursor(), player.bench().recorded());
    assert!(cursor > 0);
    assert_eq!(cursor, recorded, "as far as the last milestone, and no further");
    let again = run_to_its_end(&mut player, Command::Milestone { forward: true });
    assert_eq!((again.notice, again.recorded), (Some(Notice::NoMilestone), false));
    assert_eq!((player.bench().cursor(), player.bench().recorded()), (cursor, recorded));
}

#[test]
fn a_step_that_is_far_ahead_is_reached_some_steps_at_a_time_and_is_the_same_one() {
    let mut player = player();
    let change = run(&mut player, Command::SeekTo(40_000));
    assert!(change.mode && player.is_moving() && player.bench().cursor() == 0);
    let mut last = 0;
    while player.is_moving() {
        player.tick(FRAME_US);
        let cursor = player.bench().cursor();
        assert!(cursor > last && cursor - last <= FAR_STEPS);
        last = cursor;
    }
    let mut whole = open("raft/leader-crash").ok().unwrap();
    assert_eq!((last, whole.seek(40_000)), (40_000, 40_000));
    assert_eq!(player.bench_mut().digest(), whole.digest());

    // Whoever presses another key on the way goes on from there.
    run(&mut player, Command::SeekTo(80_000));
    player.tick(FRAME_US);
    run(&mut player, Command::Step(-1));
    assert_eq!((player.is_moving(), player.bench().cursor()), (false, 40_000 + FAR_STEPS - 1));
}

/// Plays for so many frames, or until something is said.
fn play(player: &mut Player, frames: u32) -> Option<Notice> {
    run(player, Command::Play);
    (0..frames).find_map(|_| player.tick(FRAME_US).notice)
}

#[test]
fn playing_stops_where_nothing_more_comes_and_goes_on_if_somebody_wants_that() {
    let mut player = idle_player();
    run(&mut player, Command::Slowdown(2));
    assert_eq!(play(&mut player, 1_200), Some(Notice::NothingMore));
    assert!(!player.is_playing());
    assert_eq!(player.bench_mut().event_ahead(), Ahead::NotYet);
    let mut looks = (0..100).map(|_| player.bench_mut().event_ahead());
    assert_eq!(looks.find(|ahead| *ahead != Ahead::NotYet), Some(Ahead::Nothing));
    let last = player.bench().cursor();

    assert_eq!(play(&mut player, 600), None);
    assert!(player.is_playing() && player.bench().cursor() > last);

    // From the start it is a run like the first time.
    run(&mut player, Command::First);
    assert_eq!(play(&mut player, 1_200), Some(Notice::NothingMore));
}

#[test]
fn playing_goes_on_through_a_quiet_stretch_before_something_comes() {
    let late = r#"{"format":1,"protocol":"raft","setup":{"nodes":3,"clients":0,
        "script":[{"at_us":9000000,"act":{"lose_disk":{"node":2}}}]}}"#;
    let Ok(bench) = open(late) else { panic!("a scenario with a script") };
    let mut player = Player::new(bench);
    player.set_hurries(false);
    run(&mut player, Command::Slowdown(2));
    assert_eq!(play(&mut player, 1_080), None);
    assert!(player.bench().now_us() > 8_900_000);
}

/// The real time until a condition holds, in frames.
fn frames_until(player: &mut Player, holds: impl Fn(&Player) -> bool) -> u32 {
    run(player, Command::Play);
    let mut frames = 0;
    while !holds(player) {
        player.tick(FRAME_US);
        frames += 1;
        assert!(frames < 10_000);
    }
    frames
}

#[test]
fn a_lull_passes_quickly_and_messages_take_their_time() {
    let led = |player: &Player| {
        player
            .bench()
            .cluster_facts()
            .iter()
            .any(|fact| fact.key == "leader" && fact.value != FactValue::None)
    };
    let (mut quick, mut even) = (idle_player(), idle_player());
    even.set_hurries(false);
    let (quickly, evenly) = (frames_until(&mut quick, led), frames_until(&mut even, led));
    // Some 160 ms without a message, at 1:50, are eight seconds.
    assert!(evenly > 400 && quickly < 120, "{quickly} and {evenly} frames");
}

#[test]
fn nothing_is_hurried_while_somebody_waits_for_an_answer() {
    let lonely = r#"{"format":1,"protocol":"raft","setup":{"nodes":3,"clients":1}}"#;
    let ask = Command::Act(Intervention::Command {
        client: lamplight_protocol::ClientId(0),
        command: "put a 1".into(),
    });
    let answered = |player: &Player| {
        let facts =
            player.bench().facts().into_iter().filter(|(party, _)| matches!(party, Address::Client(_)));
        facts
            .flat_map(|(_, facts)| facts)
            .any(|fact| fact.key == "answered" && matches!(fact.value, FactValue::Number(1..)))
    };
    let mut player = Player::new(open(lonely).ok().unwrap());
    run(&mut player, ask);
    let real_us = u64::from(frames_until(&mut player, answered)) * FRAME_US;
    let shown_us = player.time_us() * u64::from(player.slowdown());
    assert!(real_us.abs_diff(shown_us) < 2 * FRAME_US, "{real_us} and {shown_us}");
}

fn watcher(scenario: &str) -> Player {
    let mut player = Player::new(open(scenario).ok().unwrap());
    player.set_beats(Some(Lang::En));
    player
}

fn caption(player: &Player) -> Option<String> {
    let shot = player.frame(Layouts::Picture, Lang::En).annotations.traffic.shot.clone()?;
    Some(format!("{} {}", shot.caption.action, shot.caption.outcome).trim().to_owned())
}

fn play_beat(player: &mut Player) {
    player.step_beat(true);
    while player.is_moving() {
        player.tick(FRAME_US);
    }
}

#[test]
fn beats_are_the_same_in_both_directions_with_and_without_motion() {
    let mut player = watcher("raft/leader-crash");
    let mut stops = Vec::new();
    for _ in 0..20 {
        play_beat(&mut player);
        stops.push((player.bench().cursor(), caption(&player)));
    }
    assert!(player.bench().cursor() > 60, "most steps are routine: {stops:?}");
    for stop in stops.iter().rev().skip(1) {
        player.step_beat(false);
        assert_eq!((player.bench().cursor(), caption(&player)), *stop);
    }
    player.set_glides(false);
    run(&mut player, Command::First);
    for stop in &stops {
        player.step_beat(true);
        assert!(!player.is_moving());
        assert_eq!((player.bench().cursor(), caption(&player)), *stop);
    }
}

#[test]
fn an_outcome_is_shown_only_once_it_is_true() {
    let mut player = watcher("raft/first-election");
    let leads = player.bench().condition("any node leads").unwrap();
    let elected = player.bench_mut().until(&leads, 1, 1_000).unwrap();
    run(&mut player, Command::First);
    run(&mut player, Command::Play);
    while player.bench().cursor() < elected {
        assert!(!caption(&player).unwrap_or_default().contains("wins"));
        player.tick(FRAME_US);
    }
    assert!(caption(&player).unwrap().ends_with("n1 has a majority, so it wins term 1."));
}

#[test]
fn an_intervention_plays_at_once_and_a_seek_shows_its_step_alone() {
    let mut player = watcher("raft/leader-crash");
    run(&mut player, Command::SeekTo(60));
    run(&mut player, crash());
    assert!(player.is_playing() && caption(&player).unwrap().contains("crashes"));
    run(&mut player, Command::Pause);
    assert!(caption(&player).is_some());
    assert!(run(&mut player, Command::SeekTo(61)).cursor);
    assert_eq!(caption(&player), None);
}

#[test]
fn beats_end_when_only_heartbeats_are_left() {
    let mut player = watcher("raft/first-election");
    run(&mut player, Command::Play);
    let notice = (0..2_000).find_map(|_| player.tick(TICK_US_MAX).notice);
    assert_eq!((notice, player.is_playing()), (Some(Notice::NothingMore), false));
}

#[test]
fn a_restart_does_not_revive_a_message_that_was_shown_to_die() {
    let mut player = player();
    player.set_glides(true);
    player.set_beats(Some(Lang::En));
    run_to_its_end(&mut player, Command::SeekTo(60));
    run(&mut player, crash());
    let lost = (0..2_000).find_map(|_| {
        player.tick(FRAME_US);
        let traffic = player.frame(Layouts::Both, Lang::En).annotations.traffic;
        let pending = player.bench().traffic();
        let mut dead =
            traffic.tokens.iter().filter(|token| token.state == TokenState::Lost).map(|token| token.id);
        dead.find(|id| pending.iter().any(|message| message.id == *id))
    });
    let lost = lost.unwrap();
    run(&mut player, Command::Act(Intervention::Restart { node: NodeId(1) }));
    assert!(player.bench().traffic().iter().all(|message| message.id != lost));
}
