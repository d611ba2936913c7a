//! The tour, with its three runs and its strip.

use lamplight_paxos::PROTOCOLS;
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Command, Lang, Player};
use lamplight_testkit::tours::{Script, place, play_out, send};

static TOUR: Script = Script { protocols: PROTOCOLS, text: include_str!("../tours/paxos.lamp") };
/// The stops at which two values are chosen, and at which the reader is asked to try for coffee.
const TWO_VALUES: usize = 2;
const RIVAL: usize = 8;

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
    player.apply(Command::Last, Lang::En).ok().unwrap();
    assert_eq!(headline(&player), "“coffee” is chosen.");
    player.apply(Command::SeekThousandth(position.into()), Lang::En).ok().unwrap();
    assert_eq!((place(&player).stop, headline(&player).as_str()), (TWO_VALUES, broken));
}

#[test]
fn the_second_proposer_continues_the_tour_or_forks_it_with_another_value() {
    for (value, forks) in [("coffee", false), ("cocoa", true)] {
        let mut player = TOUR.player_at(RIVAL);
        send(&mut player, 1, &format!("propose {value}"));
        play_out(&mut player);
        assert_eq!((place(&player).is_own_run, headline(&player).as_str()), (forks, "“tea” is chosen."));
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
    let pat = lamplight_scene::Selection::Party(lamplight_protocol::NodeId(0).into());
    let voters = [bench.inspect_folded(pat, Lang::En), bench.inspect(pat, Lang::En)]
        .map(|it| it.unwrap().fields.into_iter().find(|field| field.key == "accepted_by").unwrap().value);
    assert_eq!(voters, ["Ada", "n3"]);
}
