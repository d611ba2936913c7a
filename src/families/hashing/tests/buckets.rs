//! The tour's first scene stays true after the reader's own moves.

use lamplight_protocol::NodeId;
use lamplight_scene::commentary::Press;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::Fill;
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Action, Command, Lang, Player};
use lamplight_testkit::moves::make;
use lamplight_testkit::pictures::defects;
use lamplight_testkit::questions::{crash, send};
use lamplight_testkit::tours::said;

use crate::tour::{FIRST_JOIN, FIRST_READ, LAPTOP, PHONE, TOUR, buckets, drawn, operate};

/// The reader has written a thirteenth key, and has added n4.
fn grown(key: &str) -> Player {
    let mut player = TOUR.player_at(0);
    make(&mut player, send(&format!("update {key} 1")));
    make(&mut player, operate(3, "join"));
    player
}

fn headline(player: &Player) -> String {
    let picture = player.frame(Layouts::Picture, Lang::En).annotations.picture.unwrap();
    picture.headline.clone().unwrap().label.text
}

/// Makes a move, and calls `check` for each frame up to its verdict.
fn watch(player: &mut Player, action: Action, mut check: impl FnMut(&Player)) {
    player.apply(Command::Act(action), Lang::En).unwrap();
    while player.commentary(Lang::En).is_none_or(|it| it.verdict.is_none()) {
        assert!(player.is_moving());
        player.tick(100_000);
        check(player);
    }
}

fn places(player: &Player) -> Vec<(NodeId, String)> {
    let all = buckets(player).buckets.into_iter();
    let mut places =
        Vec::from_iter(all.flat_map(|it| it.keys.into_iter().map(move |key| (it.node, key.name))));
    places.sort();
    places
}

fn red_keys(player: &Player) -> usize {
    buckets(player).buckets.iter().flat_map(|it| &it.keys).filter(|key| key.tone == Tone::Bad).count()
}

#[test]
fn a_join_is_over_when_the_old_servers_have_deleted_their_copies() {
    let mut player = grown("banana");
    let done =
        player.bench().condition("n1.keys = 3 and n2.keys = 3 and n3.keys = 4 and n4.keys = 3").unwrap();
    let cursor = player.bench().cursor();
    assert!(player.bench_mut().holds_at(&done, cursor));
}

#[test]
fn a_crash_after_a_join_moves_no_key_and_its_count_stays() {
    for node in 1..=4 {
        // At that stop, the old servers have yet to delete their copies.
        for mut player in [grown("西瓜"), TOUR.player_at(FIRST_JOIN + 2)] {
            let before = places(&player);
            let own = before.iter().filter(|(id, _)| id.0 + 1 == node).count();
            watch(&mut player, crash(node), |player| {
                assert_eq!(places(player), before);
                let is_down = !player.bench().stage(Lang::En).parties[usize::from(node) - 1].up;
                assert_eq!(red_keys(player), if is_down { own } else { 0 }, "n{node}");
            });
            assert!(said(&player).text().starts_with(&format!("{own} of ")), "{}", said(&player).text());
        }
    }
}

#[test]
fn a_leave_during_an_outage_gets_its_own_verdict_and_a_true_picture() {
    for (key, down, verdict, rule) in [
        ("banana", 1, "n4 has left", "banana → hash 20 → 20 mod 3 = 2"),
        ("西瓜", 2, "n4 cannot finish leaving: it waits for n2", "mod 4 = 1, soon mod 3 = 2"),
    ] {
        let mut player = grown(key);
        make(&mut player, crash(down));
        make(&mut player, send(&format!("get {key}")));
        let text = make(&mut player, operate(3, "leave")).text();
        assert!(text.starts_with("Your read gets no answer, because") && text.contains(verdict), "{text}");
        let part = buckets(&player);
        assert!(part.rule.text.starts_with(key) && part.rule.text.ends_with(rule), "{}", part.rule.text);
        assert_eq!(places(&player).len(), 13);
        for tile in &part.buckets[usize::from(down) - 1].keys {
            assert!(tile.tone == Tone::Bad && !tile.note.text.starts_with("from"), "{tile:?}");
            assert_eq!(tile.fill == Fill::Filled, tile.note.text == "stays");
        }
        assert!(headline(&player).contains(&format!(" {} of the 13 keys", red_keys(&player))));
        let list = drawn(&player, PHONE, Lang::Zh);
        let texts = format!("{list:?}");
        // Each name is in its tile's tooltip, and on the tile.
        assert!(places(&player).iter().all(|(_, name)| texts.matches(&format!("\"{name}\"")).count() >= 2));
        assert_eq!(defects(&list), [""; 0]);
    }
}

#[test]
fn a_full_bucket_on_a_phone_keeps_its_names_and_counts_the_rest() {
    let mut player = grown("banana");
    // These all leave the remainder 1.
    let keys = (0..).map(|number| format!("k{number}"));
    for key in keys.filter(|key| lamplight_hashing::protocol::key_hash(key.as_bytes()) % 4 == 1).take(5) {
        make(&mut player, send(&format!("update {key} 1")));
    }
    let texts = format!("{:?}", drawn(&player, (PHONE.0, 330.0), Lang::En));
    assert!(
        texts.matches("\"lemon\"").count() >= 2 && (2..6).any(|rest| texts.contains(&format!("\"+{rest}\"")))
    );
}

#[test]
fn the_spare_keeps_its_bucket_when_the_reader_takes_over() {
    let mut player = TOUR.player_at(0);
    make(&mut player, send("update banana 1"));
    assert!(buckets(&player).buckets[3].button.is_some());
}

#[test]
fn a_partition_replaces_the_headline_of_an_earlier_join() {
    let mut player = grown("banana");
    make(&mut player, Action::Partition { groups: vec![vec![NodeId(3)]] });
    assert_eq!(headline(&player), "A partition separates the servers.");
}

#[test]
fn no_sentence_about_buckets_mentions_a_ring() {
    let mut player = TOUR.player_at(0);
    make(&mut player, send("update banana 1"));
    let check = |player: &Player| {
        let text = player.commentary(Lang::En).unwrap_or_default().text();
        assert!(!text.contains(" ring") && !text.contains("range"), "{text}");
    };
    for action in [operate(3, "join"), crash(1), operate(3, "leave"), operate(1, "remove n1")] {
        watch(&mut player, action, check);
        player.press(Press::Why(true), Lang::En).unwrap();
        check(&player);
        player.press(Press::Why(false), Lang::En).unwrap();
    }
}

#[test]
fn gossip_to_an_idle_spare_puts_no_name_on_the_stage() {
    for stop in [0, FIRST_READ] {
        let mut player = TOUR.player_at(stop);
        let mut was_told = false;
        watch(&mut player, operate(2, "leave"), |player| {
            let traffic = player.frame(Layouts::Picture, Lang::En).annotations.traffic.clone();
            let mut receivers =
                traffic.tokens.iter().map(|it| it.to).chain(traffic.streams.iter().map(|it| it.to));
            was_told |= receivers.any(|it| it == NodeId(7).into());
            let list = format!("{:?}", drawn(player, LAPTOP, Lang::En));
            assert!(!list.contains("\"offstage\""));
        });
        assert!(was_told);
    }
}

#[test]
fn a_waiting_read_is_stale_if_its_keys_only_server_is_removed() {
    let mut player = grown("苹果");
    make(&mut player, crash(4));
    make(&mut player, send("get 苹果"));
    let stale = make(&mut player, operate(0, "remove n4"));
    let verdict = stale.text();
    assert_eq!(stale.offers[0].label, "Restart n4");
    assert!(
        verdict.contains("” is stale") && verdict.contains("That write is only on n4, which is down."),
        "{verdict}"
    );
}
