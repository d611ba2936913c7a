//! The tour, with its four runs and its strip.

use lamplight_paxos::PROTOCOLS;
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::commentary::Press;
use lamplight_scene::draw::{StageLayout, View};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Action, Command, Lang, Player};
use lamplight_testkit::moves::{make, play_to_verdict};
use lamplight_testkit::questions::{crash, restart};
use lamplight_testkit::stills::Drawing;
use lamplight_testkit::tours::{Script, place, play_out, said, send};

static TOUR: Script = Script { protocols: PROTOCOLS, text: include_str!("../tours/paxos.lamp") };
/// The stops at which two values are chosen, and at which the reader is asked to try for coffee.
const TWO_VALUES: usize = 2;
const RIVAL: usize = 8;
/// The last stop of the duel with backoff. The goals follow it.
const DUEL_OVER: usize = 17;
const PAT: u16 = 0;
const QUINN: u16 = 1;

fn propose(proposer: u16, value: &str) -> Action {
    Action::Command { client: ClientId(proposer), command: format!("propose {value}") }
}

fn press(player: &mut Player, press: Press) {
    player.press(press, Lang::En).unwrap();
}

fn picture(player: &Player) -> String {
    format!("{:?}", player.frame(Layouts::Picture, Lang::En).annotations.picture)
}

fn headline(player: &Player) -> String {
    let frame = player.frame(Layouts::Picture, Lang::En);
    frame.annotations.headline(&frame.stage).to_owned()
}

#[test]
fn each_stop_is_translated_and_soon_reached() {
    TOUR.check_stops();
}

#[test]
fn coffee_has_a_chance_until_a_majority_has_accepted_tea() {
    TOUR.check_strip(&["coffee wins", "either can win", "tea wins"]);
}

#[test]
fn the_track_leads_into_another_run_and_back() {
    let mut player = TOUR.player_at(TWO_VALUES);
    let broken = "Both “tea” and “coffee” are chosen.";
    assert_eq!(headline(&player), broken);
    let position = place(&player).position;
    player.step_beat(true);
    assert_eq!(headline(&player), "No value is chosen yet.");
    press(&mut player, Press::Stop(DUEL_OVER));
    assert_eq!(headline(&player), "“coffee” is chosen.");
    player.apply(Command::SeekThousandth(position.into()), Lang::En).ok().unwrap();
    assert_eq!((place(&player).stop, headline(&player).as_str()), (TWO_VALUES, broken));
}

#[test]
fn every_invitation_can_be_obeyed_with_any_value() {
    let others =
        ["tea", "coffee", "cocoa", "none", "乌龙茶", "Pat", "a\"b", "extraordinarily-long-name-of-tea"];
    assert_eq!(TOUR.check_invitations(&|_| others.map(|value| format!("propose {value}")).to_vec()), 4);
}

#[test]
fn the_readers_values_go_through_the_rest_of_the_tour() {
    let mut player = TOUR.player_at(0);
    send(&mut player, PAT, "propose beer");
    play_out(&mut player);
    send(&mut player, QUINN, "propose wine");
    let mut captions = String::new();
    while !place(&player).is_at_end {
        play_out(&mut player);
        assert!(place(&player).is_on_script());
        captions += &(said(&player).text() + &headline(&player));
        press(&mut player, Press::Next);
    }
    assert!(captions.contains("Quinn must give up wine and propose beer"), "{captions}");
    assert!(!captions.contains("tea") && !captions.contains("coffee"), "{captions}");
}

#[test]
fn the_rivals_value_gets_a_verdict_because_the_story_needs_two() {
    let mut player = TOUR.player_at(RIVAL);
    assert_eq!(
        make(&mut player, propose(QUINN, "tea")).text(),
        "“tea” stays chosen: a majority (Ada, Ben and Cal) had already accepted it."
    );
    assert!(place(&player).is_own_run);
}

#[test]
fn next_continues_the_tour_after_either_button_at_any_stop() {
    for (stop, proposer) in (0..=DUEL_OVER).flat_map(|stop| [(stop, PAT), (stop, QUINN)]) {
        let mut player = TOUR.player_at(stop);
        send(&mut player, proposer, ["propose tea", "propose coffee"][usize::from(proposer)]);
        play_out(&mut player);
        if place(&player).is_own_run {
            assert!(said(&player).verdict.is_some(), "{proposer} at {stop}");
            press(&mut player, Press::Next);
            play_out(&mut player);
        }
        assert!(place(&player).is_on_script() && place(&player).stop >= stop, "{proposer} at {stop}");
    }
}

#[test]
fn each_stop_has_its_own_explanation() {
    TOUR.check_explanations("tests/transcripts/paxos-why.txt");
}

#[test]
fn why_marks_the_reported_value_and_shows_a_second_value_without_the_rule() {
    let mut player = TOUR.player_at(RIVAL + 3);
    let marks = |player: &Player| picture(player).contains("is_evidence: true");
    assert!(!marks(&player));
    press(&mut player, Press::Why(true));
    assert!(marks(&player));
    press(&mut player, Press::WithoutRule);
    assert_eq!(
        play_to_verdict(&mut player, "").text(),
        "Both “tea” and “coffee” are chosen, because Quinn ignored that Cal had accepted “tea”."
    );
}

#[test]
fn each_goal_can_be_reached() {
    let rival = || propose(QUINN, "coffee");
    TOUR.check_goals([
        vec![rival()],
        vec![rival(), crash(1)],
        vec![crash(3), crash(4), crash(5), rival(), restart(4)],
    ]);
}

#[test]
fn the_verdict_and_the_card_name_the_livelock() {
    let mut player = TOUR.player_at(DUEL_OVER + 1);
    assert_eq!(
        make(&mut player, propose(QUINN, "cocoa")).text(),
        "Nothing is chosen, because Pat and Quinn keep preempting each other. This duel is a livelock."
    );
    assert!(picture(&player).contains("waiting: livelock"));
    assert!(
        picture(&player).contains("slow disk") && !picture(&TOUR.player_at(DUEL_OVER)).contains("slow disk")
    );
    assert_eq!(said(&player).offers[0].label, "Make Cal's disk normal");
}

/// The verdict once both proposers are stuck on their sides of a partition, and the crashed acceptor restarts.
fn after_restart_beside(pats_side: &[u16], crashed: u16) -> Player {
    let mut player = TOUR.player_at(TWO_VALUES + 1);
    let (pats, quinns) = (0..7).map(NodeId).partition(|id| pats_side.contains(&id.0));
    let partition = Action::Partition { groups: vec![pats, quinns] };
    for action in [partition, crash(crashed), propose(PAT, "red"), propose(QUINN, "blue"), restart(crashed)] {
        make(&mut player, action);
    }
    player
}

#[test]
fn the_move_that_chooses_a_value_says_so_although_the_rival_stays_stuck() {
    let player = after_restart_beside(&[0, 2, 3, 4], 3);
    let (verdict, label) = (said(&player).text(), format!("{:?}", place(&player).chapters.last()));
    assert!(verdict.starts_with("“red” is chosen"), "{verdict}");
    assert!(verdict.contains("because a majority (Ada, Ben and Cal) accepted it."), "{verdict}");
    assert!(!label.contains("too few"), "{label}");
}

#[test]
fn a_proposer_that_is_only_cut_off_is_stuck_and_not_preempted() {
    let verdict = said(&after_restart_beside(&[0, 2, 3], 7)).text();
    assert!(
        verdict.starts_with("“blue” is chosen") && verdict.contains("Pat is still stuck: it reaches 2 of 5"),
        "{verdict}"
    );
}

#[test]
fn the_verdict_names_a_rival_that_the_acceptors_have_refused() {
    let verdict = make(&mut TOUR.player_at(TWO_VALUES + 2), propose(QUINN, "cocoa")).text();
    assert!(verdict.ends_with("A higher ballot preempted Pat."), "{verdict}");
}

#[test]
fn the_bug_does_not_change_why_a_chosen_value_is_chosen() {
    let verdict = make(&mut TOUR.player_at(TWO_VALUES - 1), propose(QUINN, "tea")).text();
    assert_eq!(verdict, "“tea” stays chosen: a majority (Ada, Ben and Cal) had already accepted it.");
}

#[test]
fn a_stuck_proposer_says_why_and_offers_each_restart() {
    let mut player = TOUR.player_at(RIVAL);
    (3..=5).for_each(|node| drop(make(&mut player, crash(node))));
    let stuck = make(&mut player, propose(QUINN, "cocoa"));
    assert!(
        stuck.text().starts_with("Quinn is stuck, because it reaches 2 of 5 acceptors, but needs 3."),
        "{}",
        stuck.text()
    );
    let offers = Vec::from_iter(stuck.offers.iter().map(|offer| offer.label.as_str()));
    assert_eq!(offers[..3], ["Restart Ada", "Restart Ben", "Restart Cal"]);
    press(&mut player, Press::Repair(0));
    assert_eq!(
        play_to_verdict(&mut player, "").text(),
        "Quinn gave up “cocoa” and proposed “tea”, because Ada had accepted it. “tea” is chosen."
    );
}

/// Everything that Watch shows now: the stage as it is drawn, the sentences, and the track.
fn shown(player: &mut Player, height: f64) -> String {
    let mut view = View::new(1_352.0, height, Lang::En);
    (view.composed, view.has_controls) = (true, true);
    let frame = player.frame(Layouts::Picture, Lang::En);
    let drawn = format!("{:?}", StageLayout::default().redraw(&frame, &view));
    let texts = Vec::from_iter(drawn.split("text: \"").skip(1).filter_map(|rest| rest.split('"').next()));
    let beat = player.shot().map(|shot| [shot.caption.action.clone(), shot.caption.outcome.clone()]);
    let step = said(player).why.and_then(|why| player.bench_mut().caption(why.step?, Lang::En));
    assert!(texts.contains(&"Quinn"), "{texts:?}");
    format!(
        "{texts:?} {} {:?} {beat:?} {step:?} {:?}",
        headline(player),
        said(player),
        place(player).chapters
    )
}

fn assert_no_address(player: &mut Player, height: f64) {
    let text = shown(player, height);
    let is_address =
        |word: &&str| ["c1", "c2", "c3", "c4", "n1", "n2", "n3", "n4", "n5", "P1a", "P2c"].contains(word);
    assert_eq!(text.split(|it: char| !it.is_alphanumeric()).find(is_address), None, "{text}");
}

#[test]
fn the_stories_that_watch_lists_have_the_tours_cast() {
    for text in [
        include_str!("../tours/paxos/one-proposer.lamp"),
        include_str!("../tours/paxos/second-proposer.lamp"),
        include_str!("../tours/paxos/livelock.lamp"),
        include_str!("../tours/paxos/lost-promise.lamp"),
        include_str!("../tours/paxos/disjoint-quorums.lamp"),
        include_str!("../tours/multi-paxos/calm.lamp"),
        include_str!("../tours/multi-paxos/gap.lamp"),
        include_str!("../tours/multi-paxos/leader-crash.lamp"),
        include_str!("../tours/multi-paxos/minority.lamp"),
    ] {
        let story = Script { text, ..TOUR };
        for stop in 0..place(&story.player_at(0)).stops {
            let mut player = story.player_at(stop);
            assert_no_address(&mut player, 440.0);
            for action in [crash(3), crash(5), restart(3)] {
                make(&mut player, action);
                assert_no_address(&mut player, 440.0);
            }
        }
    }
}

#[test]
fn the_reader_meets_no_address_and_no_label_from_the_paper() {
    let check = |player: &mut Player| assert_no_address(player, 395.0);
    for stop in 0..=DUEL_OVER + 1 {
        let mut player = TOUR.player_at(stop);
        press(&mut player, Press::Why(true));
        check(&mut player);
    }
    for stop in [RIVAL + 3, DUEL_OVER - 2] {
        let mut player = TOUR.player_at(stop);
        press(&mut player, Press::Why(true));
        press(&mut player, Press::WithoutRule);
        play_to_verdict(&mut player, "");
        check(&mut player);
    }
    for stop in [1, TWO_VALUES, RIVAL - 2, DUEL_OVER + 1] {
        let mut player = TOUR.player_at(stop);
        for action in [crash(1), propose(PAT, "beer"), propose(QUINN, "wine")] {
            make(&mut player, action);
            check(&mut player);
            press(&mut player, Press::StepThrough);
            for _ in 0..12 {
                if said(&player).verdict.is_none() {
                    press(&mut player, Press::Next);
                    play_out(&mut player);
                    check(&mut player);
                }
            }
            press(&mut player, Press::Seek(1_000));
        }
    }
}

#[test]
fn the_two_majorities_share_the_acceptor_that_reports_tea() {
    let player = TOUR.player_at(RIVAL + 3);
    assert_eq!(headline(&player), "Quinn wanted “coffee”, but must propose “tea”.");
    let picture = player.frame(Layouts::Picture, Lang::En).annotations.picture.unwrap();
    let regions = picture.regions.iter().map(|it| {
        format!("{}: {}", it.label.text, Vec::from_iter(it.members.iter().map(ToString::to_string)).join(" "))
    });
    assert_eq!(Vec::from_iter(regions), ["accepted 1.1: n3 n4 n5", "promised 1.2: n5 n6 n7"]);
    assert!(format!("{picture:?}").contains("Cal: tea"));
}

#[test]
fn the_inspector_has_the_names_for_a_reader_and_the_addresses_for_a_program() {
    let mut player = TOUR.player_at(RIVAL - 1);
    let bench = player.bench_mut();
    let step = bench.until(&bench.condition("Pat.accepted_by has Ada").unwrap(), 0, 200).unwrap();
    bench.seek(step);
    let pat = lamplight_scene::Selection::Party(NodeId(0).into());
    let voters = [bench.inspect_folded(pat, Lang::En), bench.inspect(pat, Lang::En)]
        .map(|it| it.unwrap().fields.into_iter().find(|field| field.key == "accepted_by").unwrap().value);
    assert_eq!(voters, ["Ada", "n3"]);
}

fn on_phone(player: &Player) -> Vec<String> {
    Drawing::on_phone(player, Lang::En).texts().into_iter().map(str::to_owned).collect()
}

fn isolate_pat() -> Action {
    Action::Partition { groups: vec![[0, 2, 3].map(NodeId).to_vec(), [1, 4, 5, 6].map(NodeId).to_vec()] }
}

#[test]
fn each_verdict_on_a_stuck_proposer_says_what_the_move_changed() {
    let mut player = TOUR.player_at(RIVAL);
    make(&mut player, crash(5));
    let moves = [
        (isolate_pat(), "Without Ada and Ben, Quinn cannot finish a ballot, because it reaches 2 of 5"),
        (
            propose(QUINN, "cocoa"),
            "but needs 3. The request timed out and went to Pat, which answered “tea”.",
        ),
        (Action::LoseDisk { node: NodeId(4) }, "but needs 3. Cal stays out of every ballot."),
        (restart(5), "whose data is lost. Cal is back but may not vote."),
        (
            crash(3),
            "Quinn is still stuck, because it needs 3 acceptors, and reaches only 2 besides Cal, whose",
        ),
        (propose(QUINN, "beer"), "The request went to Pat, which answered the last one."),
    ];
    for (action, expected) in moves {
        let verdict = make(&mut player, action).text();
        assert!(verdict.contains(expected), "{verdict}");
    }
    let texts = on_phone(&player);
    assert!(
        texts.iter().any(|text| text.ends_with("lost") && text != "lost" || text == "lost data"),
        "{texts:?}"
    );
}

#[test]
fn a_chinese_verdict_has_no_space_after_a_pronoun() {
    let mut player = TOUR.player_at(RIVAL);
    make(&mut player, crash(5));
    make(&mut player, isolate_pat());
    player.set_beats(Some(Lang::Zh));
    let verdict = player.commentary(Lang::Zh).unwrap().text();
    assert!(verdict.starts_with("少了 Ada 和 Ben，Quinn 将无法完成提案，因为它需要 3 个"), "{verdict}");
}

#[test]
fn the_verdict_on_a_dropped_accept_tells_of_the_resend_and_names_the_counted_votes() {
    let mut player = TOUR.player_at(RIVAL - 2);
    let messages = player.bench().stage(Lang::En).messages;
    let event = messages.iter().find(|it| it.to == NodeId(4).into()).unwrap().id;
    let verdict = make(&mut player, Action::Drop { event }).text();
    let expected = "“tea” is chosen, because a majority (Ada, Ben and Cal) accepted it. Pat sent Cal another";
    assert!(verdict.starts_with(expected), "{verdict}");
    let verdict = make(&mut player, propose(QUINN, "pizza")).text();
    assert!(verdict.contains("because Ada, Ben and Cal had accepted it"), "{verdict}");
    let picture = picture(&player);
    assert!(["Ada", "Ben", "Cal"].iter().all(|name| picture.contains(&format!("corner: \"{name}\""))));
    assert!(picture.contains("Ben: tea") && !picture.contains("Ad: tea"), "{picture}");
}

#[test]
fn a_value_that_was_chosen_before_a_crash_is_not_credited_to_later_votes() {
    let mut player = TOUR.player_at(RIVAL - 1);
    let pat = player.bench().stage(Lang::En).parties.into_iter().find(|it| it.address == NodeId(0).into());
    assert_eq!(pat.unwrap().role, "phase 2");
    assert_eq!(
        make(&mut player, crash(1)).text(),
        "“tea” stays chosen: a majority (Ada, Ben and Cal) had already accepted it. \
         Pat gave no result, so the request went to Quinn automatically."
    );
    // Quinn's ballot has replaced every vote, so there is no second quorum to compare.
    assert!(!Drawing::on_phone(&player, Lang::En).says("in both"));
}

#[test]
fn the_broken_run_plays_on_until_two_values_are_chosen() {
    let mut player = TOUR.player_at(TWO_VALUES - 1);
    make(&mut player, crash(5));
    let verdict = make(&mut player, propose(QUINN, "sushi")).text();
    assert!(verdict.starts_with("Both “tea” and “sushi” are chosen, because Quinn ignored"), "{verdict}");
    assert!(picture(&player).contains("learned sushi") && !picture(&player).contains("waiting:"));
}

#[test]
fn the_first_invitation_asks_for_one_word_and_the_clients_names_need_no_translation() {
    let player = TOUR.player_at(0);
    assert!(said(&player).text().ends_with("with any one word."));
    let naming = player.bench().naming();
    let names = [0, 1].map(|client| naming.brief(ClientId(client).into(), 7));
    assert_eq!(names, [Some("App 1"), Some("App 2")]);
}

#[test]
fn the_boxes_keep_the_readers_values_on_their_own_run() {
    let mut player = TOUR.player_at(0);
    for (proposer, value) in [(PAT, "pizza"), (QUINN, "sushi")] {
        send(&mut player, proposer, &format!("propose {value}"));
        play_out(&mut player);
    }
    press(&mut player, Press::Stop(TWO_VALUES + 1));
    make(&mut player, crash(3));
    let mut view = View::new(1_340.0, 420.0, Lang::En);
    (view.composed, view.has_controls) = (true, true);
    let list = StageLayout::default().redraw(&player.frame(Layouts::Picture, Lang::En), &view);
    assert_eq!(Vec::from_iter(list.controls.iter().map(|it| &*it.suggestion)), ["pizza", "sushi"]);
}

#[test]
fn the_tour_resumes_where_the_reader_left_it_for_the_strip() {
    let mut player = TOUR.player_at(TWO_VALUES + 2);
    [0, 3].into_iter().for_each(|cell| press(&mut player, Press::WhatIf(cell)));
    play_out(&mut player);
    make(&mut player, crash(3));
    // The strip's own faults are not the reader's moves.
    assert_eq!(
        Vec::from_iter(place(&player).chapters.into_iter().map(|(title, _)| title)),
        ["Tour", "crash Ada"]
    );
    let back = place(&player).swap.unwrap().press.unwrap();
    press(&mut player, back);
    assert_eq!(place(&player).stop, TWO_VALUES + 2);
}

#[test]
fn a_link_opens_what_its_sender_saw() {
    assert!(TOUR.check_links() > 0);
}

#[test]
fn pat_may_take_quinns_value_and_quinn_then_wants_pats() {
    let mut player = TOUR.player_at(0);
    send(&mut player, PAT, "propose coffee");
    play_out(&mut player);
    assert!(place(&player).is_on_script() && place(&player).stop == 1);
    press(&mut player, Press::Stop(0));
    assert!(said(&player).text().starts_with("Pat wants coffee and Quinn wants tea"));
}
