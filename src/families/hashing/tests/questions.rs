//! Each question's *Try it yourself* ends in the verdict that it promises.

use lamplight_hashing::PROTOCOLS;
use lamplight_scene::Player;
use lamplight_testkit::questions::{Task, check};
use lamplight_testkit::tours::Script;

use crate::tour::drag;

/// Dragging the slider is not an action, so each of these tasks has its own test below.
fn task_of(text: &str) -> Option<Task> {
    let dragging = [
        "Drag the slider to 10, 100 and 200. The positions are random, so more is better only on average: on this ring, 100 is worse than 10.",
        "At the first stop, drag the slider from 1 to 10. The names are the same, but user:42 moves to another server.",
    ];
    dragging.contains(&text).then(Task::default)
}

fn player_at(page: &'static str, stop: usize) -> Player {
    let (text, _) = page.split_once("```lamplight\n").unwrap().1.split_once("```").unwrap();
    Script { protocols: PROTOCOLS, text }.player_at(stop)
}

#[test]
fn each_task_has_a_test() {
    assert_eq!(check(PROTOCOLS, concat!(env!("CARGO_MANIFEST_DIR"), "/tours"), task_of), 2);
}

#[test]
fn more_virtual_nodes_are_better_only_on_average() {
    let mut player = player_at(include_str!("../../../../static/questions/25-how-many-virtual-nodes.md"), 3);
    let [ten, hundred, two_hundred] = [10, 100, 200].map(|count| {
        let verdict = drag(&mut player, count);
        let ratio = verdict.split_once("the fullest has ").unwrap().1.split(' ').next().unwrap();
        ratio.parse::<f64>().unwrap()
    });
    assert!(hundred > ten && ten > two_hundred, "{ten} {hundred} {two_hundred}");
}

#[test]
fn another_number_of_virtual_nodes_moves_the_key() {
    let mut player = player_at(include_str!("../../../../static/questions/26-clients-disagree.md"), 0);
    let verdict = drag(&mut player, 10);
    assert!(verdict.contains("“user:42” moves from cache-1 to cache-"), "{verdict}");
}
