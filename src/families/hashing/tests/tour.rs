//! The tour, and the reader's moves in it.

use std::collections::BTreeSet;

use lamplight_hashing::PROTOCOLS;
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::commentary::{Press, State};
use lamplight_scene::control::{Adjustment, InputKind, Value};
use lamplight_scene::draw::{DisplayList, Shape, StageLayout, View};
use lamplight_scene::picture::key_ring::Buckets;
use lamplight_scene::picture::{Block, Part};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Action, Command, Lang, Player};
use lamplight_testkit::moves::{make, play_to_verdict};
use lamplight_testkit::pictures::defects;
use lamplight_testkit::questions::{crash, restart, send};
use lamplight_testkit::tours::{Script, place, play_out, said};

pub(crate) static TOUR: Script =
    Script { protocols: PROTOCOLS, text: include_str!("../tours/consistent-hashing.lamp") };
/// The stops that invite the first join, the first read and the slider, counted from 0.
pub(crate) const FIRST_JOIN: usize = 1;
pub(crate) const FIRST_READ: usize = 5;
const SLIDER: usize = 14;
/// The first stop with three replicas.
pub(crate) const REPLICAS: usize = 17;

pub(crate) fn operate(node: u16, operation: &str) -> Action {
    Action::Operation { node: NodeId(node), operation: operation.to_owned() }
}

pub(crate) fn drag(player: &mut Player, count: u32) -> String {
    let adjustment =
        Adjustment { setting: "virtual-nodes".to_owned(), value: Value::Number(count), is_final: true };
    player.adjust(adjustment, Lang::En).unwrap();
    play_to_verdict(player, "the slider").text()
}

pub(crate) fn picture(player: &Player) -> String {
    format!("{:?}", player.frame(Layouts::Picture, Lang::En).annotations.picture)
}

pub(crate) fn drawn(player: &Player, (width, height): (f64, f64), lang: Lang) -> DisplayList {
    let mut view = View::new(width, height, lang);
    (view.composed, view.has_controls) = (true, true);
    StageLayout::default().redraw(&player.frame(Layouts::Picture, lang), &view)
}

pub(crate) const LAPTOP: (f64, f64) = (1_352.0, 395.0);
pub(crate) const PHONE: (f64, f64) = (371.0, 378.0);

pub(crate) fn buckets(player: &Player) -> Buckets {
    fn find(block: &Block) -> Option<Buckets> {
        match &block.part {
            Part::Column(blocks) => blocks.iter().find_map(find),
            Part::Buckets(part) => Some((**part).clone()),
            _ => None,
        }
    }
    find(&player.frame(Layouts::Picture, Lang::En).annotations.picture.unwrap().root).unwrap()
}

#[test]
fn each_stop_is_translated_and_soon_reached() {
    TOUR.check_stops();
}

#[test]
fn no_button_covers_the_middle_of_a_member() {
    for stop in 0..place(&TOUR.player_at(0)).stops {
        let player = TOUR.player_at(stop);
        for stage in [LAPTOP, PHONE] {
            let list = drawn(&player, stage, Lang::En);
            let removers =
                Vec::from_iter(list.inputs.iter().filter(|it| it.input.label.starts_with("Remove n")));
            let machines = list.layers.iter().flat_map(|layer| &layer.items).filter(|it| it.target.is_some());
            let parts = machines.flat_map(|it| match &it.shape {
                Shape::Group { items } => items.as_slice(),
                _ => &[],
            });
            let discs = Vec::from_iter(parts.filter(|it| it.class == "body"));
            assert!(!discs.is_empty(), "stop {stop}");
            for (x, y) in discs.iter().map(|disc| disc.at) {
                let is_near = |from: f64, size: f64, at: f64| (from - 6.0..from + size + 6.0).contains(&at);
                let cover = removers
                    .iter()
                    .find(|it| is_near(it.at.0, it.size.0, x) && is_near(it.at.1, it.size.1, y));
                assert_eq!(cover, None, "stop {stop} at {stage:?}");
            }
        }
    }
}

#[test]
fn no_text_of_a_stop_is_cut_or_covered() {
    for stop in 0..place(&TOUR.player_at(0)).stops {
        let player = TOUR.player_at(stop);
        for (stage, lang) in [(LAPTOP, Lang::En), (PHONE, Lang::En), (PHONE, Lang::Zh)] {
            assert_eq!(defects(&drawn(&player, stage, lang)), [""; 0], "stop {stop} at {stage:?}");
        }
    }
}

#[test]
fn every_invitation_can_be_obeyed_with_any_key() {
    let others = ["get mango", "get user:42", "update melon 2", "update 你好 1"];
    assert_eq!(TOUR.check_invitations(&|_| others.map(str::to_owned).into()), 5);
}

#[test]
fn another_spare_or_the_slider_gets_its_verdict_and_the_tour_goes_on() {
    let mut joined = TOUR.player_at(FIRST_JOIN);
    assert_eq!(
        make(&mut joined, operate(4, "join")).text(),
        "n5 has joined, and 9 of 12 keys changed servers, because the divisor went from 3 to 4. Nothing is lost."
    );
    let mut dragged = TOUR.player_at(SLIDER);
    let verdict = drag(&mut dragged, 200);
    assert!(
        verdict.starts_with(
            "With 200 virtual nodes per server, the fullest has 1.03 times the mean, against 1.86 with 1."
        ),
        "{verdict}"
    );
    for (mut player, stop) in [(joined, FIRST_JOIN), (dragged, SLIDER)] {
        assert!(place(&player).is_own_run);
        player.press(Press::Next, Lang::En).unwrap();
        play_out(&mut player);
        assert!(place(&player).is_on_script() && place(&player).stop == stop + 1, "{stop}");
    }
}

#[test]
fn each_key_is_in_the_bucket_of_its_remainder() {
    let first = buckets(&TOUR.player_at(0));
    assert_eq!(first.rule.text, "melon → hash 197 → 197 mod 3 = 2");
    let after = buckets(&TOUR.player_at(FIRST_JOIN + 2));
    assert_eq!(after.rule.text, "melon → hash 197 → 197 mod 4 = 1");
    let mut moved = 0;
    for (remainder, bucket) in first.buckets.iter().enumerate() {
        for key in &bucket.keys {
            let hash: usize = key.note.short.as_ref().unwrap().parse().unwrap();
            let now = after.buckets[hash % 4].keys.iter().find(|it| it.name == key.name).unwrap();
            let note =
                if hash % 4 == remainder { "stays".to_owned() } else { format!("from {}", bucket.node) };
            assert_eq!((hash % 3, &now.note.text), (remainder, &note), "{}", key.name);
            moved += usize::from(hash % 4 != remainder);
        }
    }
    assert_eq!(moved, 9);
}

#[test]
fn a_phone_shows_the_hash_of_every_key() {
    let list = format!("{:?}", drawn(&TOUR.player_at(0), PHONE, Lang::En));
    assert_eq!(list.matches("\"hash ").count(), 12);
}

#[test]
fn each_moved_key_travels_from_its_old_bucket_to_its_new_one() {
    let mut player = TOUR.player_at(FIRST_JOIN);
    player.apply(Command::Act(operate(3, "join")), Lang::En).ok().unwrap();
    let mut travelled = BTreeSet::new();
    while player.is_moving() || place(&player).stop == FIRST_JOIN + 1 {
        if !player.is_moving() {
            player.press(Press::Next, Lang::En).unwrap();
        }
        player.tick(50_000);
        assert_eq!(buckets(&player).buckets.iter().map(|it| it.keys.len()).sum::<usize>(), 12);
        let list = drawn(&player, LAPTOP, Lang::En);
        let moving = list.items().filter(|item| item.class == "bucket-key" && item.motion.is_some());
        let shot = player.frame(Layouts::Picture, Lang::En).annotations.traffic.shot.clone();
        let is_slow = shot.is_some_and(|shot| !shot.is_fast_forward);
        travelled.extend(moving.filter(|_| is_slow).map(|item| item.key.to_string()));
    }
    assert_eq!(travelled.len(), 9, "{travelled:?}");
}

#[test]
fn the_buttons_on_the_stage_add_servers_up_to_eight() {
    for (stop, stage) in [(0, PHONE), (FIRST_READ, PHONE), (FIRST_READ, LAPTOP)] {
        let mut player = TOUR.player_at(stop);
        for node in 3..8 {
            let list = drawn(&player, stage, Lang::En);
            let join = InputKind::Operation { node: NodeId(node), operation: "join".to_owned() };
            assert!(list.inputs.iter().any(|it| it.input.kind == join), "n{} at stop {stop}", node + 1);
            player.apply(Command::Act(operate(node, "join")), Lang::En).unwrap();
            play_out(&mut player);
            // At the first stop, adding n4 is the tour's own next step.
            let has_verdict = said(&player).text().starts_with(&format!("n{} has joined", node + 1));
            assert_eq!(has_verdict, (stop, node) != (0, 3), "{}", said(&player).text());
            assert_eq!(defects(&drawn(&player, stage, Lang::En)), [""; 0]);
        }
    }
}

#[test]
fn one_button_reads_a_key_and_the_other_replaces_its_value() {
    let mut player = TOUR.player_at(FIRST_READ);
    let mut press = |is_second: bool| {
        let control = drawn(&player, PHONE, Lang::En).controls.remove(0);
        make(&mut player, send(&control.buttons[usize::from(is_second)].command(&control.suggestion))).text()
    };
    assert_eq!(press(true), "Your write is stored, because “melon” belongs to n3, which has it on disk.");
    assert_eq!(press(false), "Your read returns “2”, because “melon” belongs to n3, which has it on disk.");
}

#[test]
fn a_read_of_an_unavailable_key_asks_only_members_and_says_why_it_waits() {
    let mut player = TOUR.player_at(FIRST_READ);
    assert_eq!(
        make(&mut player, crash(3)).text(),
        "4 of 12 keys are unavailable, because they belong to n3, which is down. Nothing is lost."
    );
    let stuck = make(&mut player, send("get mango"));
    assert_eq!(
        stuck.text(),
        "Your read gets no answer, because “mango” belongs to n3, which is down. 4 of 12 keys are unavailable."
    );
    assert!(picture(&player).contains("waiting: unavailable") && !picture(&player).contains("waiting…"));
    assert!(format!("{:?}", drawn(&player, PHONE, Lang::En)).contains("\"unavailable\""));
    let mut later = player.bench().copy().unwrap();
    later.record(later.now_us() + 5_000_000, u32::MAX).unwrap();
    let mut asked = BTreeSet::new();
    for step in 0..later.recorded() {
        later.seek(step);
        let requests = later.stage(Lang::En).messages.into_iter().filter(|it| it.from.node().is_none());
        asked.extend(requests.map(|it| it.to.to_string()));
    }
    assert_eq!(Vec::from_iter(asked), ["n1", "n2", "n3"]);
    assert_eq!(stuck.offers[0].label, "Restart n3");
    player.press(Press::Repair(0), Lang::En).unwrap();
    assert!(play_to_verdict(&mut player, "").text().starts_with("Your read returns “1”"));
}

#[test]
fn after_a_workload_a_repair_answers_the_readers_request() {
    let mut player =
        Script { text: include_str!("../tours/consistent-hashing/leave.lamp"), ..TOUR }.player_at(0);
    assert!(player.bench().conditions().workload.is_some());
    for node in 1..=player.bench().nodes() {
        make(&mut player, crash(node));
    }
    // The first client still waits for one of the workload's requests.
    let read = Action::Command { client: ClientId(1), command: "get cart".to_owned() };
    assert_eq!(make(&mut player, read).verdict, Some(State::Stuck));
    player.press(Press::Repair(0), Lang::En).unwrap();
    let verdict = play_to_verdict(&mut player, "the repair").text();
    assert!(verdict.starts_with("Your read finds no value"), "{verdict}");
}

#[test]
fn a_wiped_disk_loses_the_only_copies_and_later_verdicts_remember_it() {
    let mut player = TOUR.player_at(FIRST_READ);
    let wiped = make(&mut player, Action::LoseDisk { node: NodeId(2) });
    assert_eq!(wiped.text(), "4 keys are lost, because their only copy was on the disk of n3.");
    assert!(
        wiped.verdict == Some(State::Harmed) && picture(&player).contains("4 keys were lost with a disk.")
    );
    assert!(make(&mut player, restart(3)).text().ends_with("4 keys remain lost."));
    assert_eq!(
        make(&mut player, send("get mango")).text(),
        "Your read finds no value, because a write of “mango” was lost with a disk. 4 keys remain lost."
    );
}

#[test]
fn a_fresh_value_is_not_blamed_on_a_lost_disk() {
    let mut player = TOUR.player_at(FIRST_READ);
    let wipe = Action::LoseDisk { node: NodeId(1) };
    for action in [send("update kiwi 1"), wipe, restart(2), send("update kiwi 1"), send("update kiwi 2")] {
        make(&mut player, action);
    }
    assert_eq!(
        make(&mut player, send("get kiwi")).text(),
        "Your read returns “2”, because “kiwi” belongs to n2, which has it on disk. 7 keys remain lost."
    );
}

#[test]
fn the_headline_and_the_picture_count_the_unavailable_keys_of_the_verdict() {
    let mut player = TOUR.player_at(REPLICAS + 3);
    make(&mut player, crash(3));
    let verdict = make(&mut player, crash(2)).text();
    assert!(verdict.starts_with("9 of 12 keys are unavailable"), "{verdict}");
    let picture = picture(&player);
    assert!(picture.contains("Reads fail for 9 of the 12 keys."), "{picture}");
    assert_eq!(picture.matches("state: Unavailable").count(), 9);
}

#[test]
fn a_read_during_a_handoff_names_who_has_the_missed_write() {
    // n2 answers from its disk, before and while it receives the hint.
    for moment in ["5ms", "until sends Handoff from n1 to n2\nwait 2ms"] {
        let text = format!(
            "scenario consistent-hashing/replica-down\nclients 2\nset options.read_quorum = 1\n\
             wait until n1.hints = 1\nwait until n2 is up\nwait 3ms\nwait {moment}\nsay \"Go.\""
        );
        let mut player = Script { text: text.leak(), ..TOUR }.player_at(0);
        let read = Action::Command { client: ClientId(1), command: "get cart".to_owned() };
        let verdict = make(&mut player, read).text();
        assert!(verdict.contains("is stale") && verdict.ends_with("has reached n2 since."), "{verdict}");
    }
}

#[test]
fn why_marks_the_keys_that_move() {
    for stop in [FIRST_JOIN + 2, FIRST_READ + 4] {
        let mut player = TOUR.player_at(stop);
        let plain = picture(&player);
        player.press(Press::Why(true), Lang::En).unwrap();
        let marked = picture(&player);
        assert_eq!(marked.matches("is_evidence: true").count(), if stop < FIRST_READ { 9 } else { 3 });
        assert_eq!(marked.replace("is_evidence: true", "is_evidence: false"), plain);
    }
}

#[test]
fn each_stop_has_its_own_explanation() {
    TOUR.check_explanations("tests/transcripts/consistent-hashing-why.txt");
}

#[test]
fn the_first_page_answers_a_key_of_the_readers_own() {
    let text = include_str!("../../../../static/first-page/consistent-hashing.lamp");
    let mut player = Script { text, ..TOUR }.player_at(2);
    assert!(make(&mut player, send("update tea 1")).text().starts_with("Your write is stored"));
}

#[test]
fn a_removed_server_returns_its_keys_before_every_key_is_called_readable() {
    let mut player = TOUR.player_at(FIRST_READ + 2);
    for action in
        [operate(2, "leave"), crash(2), send("get melon"), operate(2, "join"), operate(0, "remove n2")]
    {
        make(&mut player, action);
    }
    let verdict = make(&mut player, restart(2)).text();
    assert!(verdict.starts_with("Every key can be read"), "{verdict}");
    assert!(make(&mut player, send("get lemon")).text().starts_with("Your read returns"));
}

#[test]
fn each_goal_can_be_reached() {
    TOUR.check_goals([
        vec![operate(4, "join"), operate(5, "join")],
        vec![crash(2), crash(3), send("get melon"), restart(3)],
        vec![Action::LoseDisk { node: NodeId(0) }, restart(1)],
    ]);
}

#[test]
fn the_slider_counts_only_copies_that_change_servers() {
    let mut player = TOUR.player_at(REPLICAS);
    let verdict = drag(&mut player, 200);
    assert!(verdict.ends_with(" of 36 copies."), "{verdict}");
    make(&mut player, operate(2, "leave"));
    assert_eq!(
        drag(&mut player, 10),
        "With 10 virtual nodes per server, nothing moves, because every server has every key."
    );
}

#[test]
fn a_pasted_list_has_the_whole_box_and_enter_says_what_it_does() {
    let mut player = TOUR.player_at(FIRST_READ);
    assert!(!picture(&player).contains("paste servers"));
    let value = Value::Text("cache-a, cache-b".to_owned());
    player.adjust(Adjustment { setting: "key".to_owned(), value, is_final: false }, Lang::En).unwrap();
    for stage in [PHONE, LAPTOP] {
        let list = drawn(&player, stage, Lang::En);
        assert!(list.controls[0].is_stacked && list.controls[0].buttons[0].label == "Use as keys");
        assert_eq!(defects(&list), [""; 0]);
    }
}

#[test]
fn the_picture_and_the_verdict_count_overlapping_joins_alike() {
    let mut player = TOUR.player_at(FIRST_JOIN);
    // The tour takes this one as its own.
    player.apply(Command::Act(operate(3, "join")), Lang::En).unwrap();
    play_out(&mut player);
    for node in [4, 5] {
        player.apply(Command::Act(operate(node, "join")), Lang::En).unwrap();
    }
    let verdict = make(&mut player, operate(6, "join")).text();
    let (count, _) = verdict.split_once("and ").unwrap().1.split_once(" changed servers").expect(&verdict);
    assert!(
        verdict.contains("from 4 to 7") && picture(&player).contains(&format!("{count} moved")),
        "{verdict}"
    );
}

#[test]
fn a_link_opens_what_its_sender_saw() {
    TOUR.check_links();
}
