//! The pictures at the stops of tours, stories, questions and figures.

use lamplight_protocol::NodeId;
use lamplight_raft::PROTOCOLS;
use lamplight_scene::commentary::Press;
use lamplight_scene::draw::palette::Paint;
use lamplight_scene::picture::Subject;
use lamplight_scene::player::figure::{Reach, Setting};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Lang, Player};
use lamplight_testkit::stills::{self, Drawing};
use lamplight_testkit::tours::{Script, place, said};

static TOUR: Script = Script { protocols: PROTOCOLS, text: include_str!("../tours/raft.lamp") };

fn figure(text: &'static str, stop: usize) -> Player {
    Script { text, ..TOUR }.player_at(stop)
}

#[test]
fn every_stop_that_ships_is_drawn_without_a_defect() {
    assert!(stills::check_shipped(PROTOCOLS, env!("CARGO_MANIFEST_DIR")) > 100);
}

#[test]
fn a_crashed_node_with_long_entries_does_not_look_empty() {
    let script = r#"protocol raft
nodes 3
name n1 "east"
word put "put {1}" "ok" "{1}"
hide no-ops terms votes copies messages
fire election timer of n1
when n1 leads: c1 put order-0001 x
expect every node.commit_index = 2
crash n3
c1 put order-0002 x
c1 put order-0003 x
expect c1.answered = 3
say n3 "n3 still has order-0001 on its disk.""#;
    for drawing in Drawing::in_figures(&figure(script, 0), Lang::En) {
        assert_eq!(drawing.defects(), []);
        assert!(drawing.texts_on(NodeId(2)).contains(&"order-0001"), "{:?}", drawing.texts());
        let leader = drawing.texts_on(NodeId(0));
        assert!(leader.iter().any(|text| *text == "order-0001" || text.starts_with('+')), "{leader:?}");
    }
}

#[test]
fn a_phone_shows_the_write_that_the_tour_asks_about() {
    let player = TOUR.player_at(24);
    assert!(said(&player).text().contains("When did your first write become safe?"));
    assert!(Drawing::on_phone(&player, Lang::En).draws(Subject::Entry(2)));
}

#[test]
fn a_phone_has_one_wall_between_the_sides() {
    for stop in 18..22 {
        let drawing = Drawing::on_phone(&TOUR.player_at(stop), Lang::En);
        assert_eq!((drawing.shapes("is-cut").len(), drawing.defects()), (1, vec![]), "{stop}");
    }
}

#[test]
fn the_two_copies_that_the_script_drops_leave_a_mark() {
    let player = TOUR.player_at(6);
    assert!(said(&player).text().contains("It reaches only n1 and n2"));
    assert_eq!(Drawing::on_phone(&player, Lang::En).shapes("cross").len(), 3, "two, and one in the key");
}

#[test]
fn a_tally_does_not_keep_a_crashed_voter_green() {
    let script = r#"protocol raft
nodes 3
fire election timer of n1
expect n1 leads and every node.term = 1
wait 20ms
say "n1 leads."
crash n2
say "n2 has crashed.""#;
    let green = |stop| {
        let [.., drawing] = Drawing::in_figures(&figure(script, stop), Lang::En);
        let votes = drawing.shapes("vote");
        assert!(votes.len() >= 2);
        votes.iter().filter(|vote| vote.style.fill == Some(Paint::Good)).count()
    };
    assert_eq!(green(1) + 1, green(0));
}

#[test]
fn a_term_with_two_digits_is_drawn_at_every_width() {
    let script = r#"protocol raft
nodes 5
set options.pre_vote = off
crash n2 n3 n4 n5
expect n1.term = 12 within 20s
say n1 "n1 is alone in term 12.""#;
    let player = figure(script, 0);
    for lang in [Lang::En, Lang::Zh] {
        for drawing in
            Drawing::in_figures(&player, lang).into_iter().chain([Drawing::on_phone(&player, lang)])
        {
            assert!(
                drawing.texts_on(NodeId(0)).iter().any(|text| text.contains("12")),
                "{:?}",
                drawing.texts()
            );
        }
    }
}

#[test]
fn a_sentence_appears_when_its_stop_is_reached() {
    let mut player = TOUR.player_at(13);
    let (before, after) = (said(&player).text(), said(&TOUR.player_at(14)).text());
    player.press(Press::Next, Lang::En).unwrap();
    assert!(place(&player).is_ahead);
    while place(&player).is_ahead {
        assert_eq!(said(&player).text(), before);
        player.tick(20_000);
    }
    assert_eq!(said(&player).text(), after);
}

#[test]
fn a_figure_with_groups_and_five_nodes_keeps_its_command_box() {
    let script = r#"protocol raft
nodes 5
zone "east" n1 n2
zone "central" n3 n4
zone "west" n5
fire election timer of n1
when n1 leads: c1 put a 1
expect c1 was answered
say "Five servers in three zones.""#;
    assert!(Drawing::in_figures(&figure(script, 0), Lang::En).iter().all(Drawing::has_command_box));
}

/// Presses Next in a figure. Returns the screen time until the stop, and the labels of the nodes' messages on the way.
fn leg(hidden: &str) -> (u64, Vec<String>) {
    let text = format!(
        "protocol raft\nnodes 5\nset options.pre_vote = off\n{hidden}\nsay \"Start.\"\nfire election timer of n1\nexpect every node.term = 1\nsay \"Done.\""
    );
    let mut player = figure(text.leak(), 0);
    player.attend(
        Setting { reach: Reach::Paused, glides: true, loops: false, holds_moves: false },
        true,
        Lang::En,
    );
    player.press(Press::Next, Lang::En).unwrap();
    let (mut elapsed_us, mut labels) = (0, Vec::new());
    while player.is_moving() {
        let traffic = player.picture(None, Layouts::Picture, true, Lang::En).annotations.traffic;
        let between_nodes =
            traffic.tokens.iter().filter(|token| token.from.node().and(token.to.node()).is_some());
        labels.extend(between_nodes.filter_map(|token| Some(token.label.as_ref()?.text())));
        player.play_for(50_000);
        elapsed_us += 50_000;
    }
    (elapsed_us, labels)
}

#[test]
fn a_figure_reaches_its_next_stop_in_about_three_seconds() {
    let (elapsed_us, _) = leg("");
    assert!((2_000_000..4_200_000).contains(&elapsed_us), "{elapsed_us}");
}

#[test]
fn what_the_author_hides_stays_hidden_between_the_stops() {
    let has_term = |labels: &[String]| labels.iter().any(|label| label.contains("term"));
    let (_, labels) = leg("");
    assert!(has_term(&labels), "{labels:?}");
    let (_, labels) = leg("hide terms");
    assert!(!labels.is_empty() && !has_term(&labels), "{labels:?}");
    assert_eq!(leg("hide messages").1, [""; 0]);
}
