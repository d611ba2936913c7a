//! Pictures that could mislead: what a label, a tally, a card or a wall seems to say.

use lamplight_scene::Lang;
use lamplight_scene::draw::{DisplayList, Item, Point, Shape, StageLayout, View};
use lamplight_scene::player::{Place, Player, ScriptSource};
use lamplight_scene::workbench::Layouts;

use crate::support::PROTOCOLS;

const WIDTHS: [f64; 3] = [343.0, 688.0, 1_340.0];

/// The picture at a stop, counted from 0.
fn drawn(script: &str, stop: usize, width: f64) -> DisplayList {
    let source = ScriptSource::new(PROTOCOLS, script, None);
    let report = source.run(Lang::En);
    assert_eq!(report.error, None);
    let mut player = Player::of_script(source, report).unwrap();
    player.set_beats(Some(Lang::En));
    player.open_place(Place::at_stop(stop)).unwrap();
    let mut view = View::new(width, 400.0, Lang::En);
    view.composed = true;
    StageLayout::default().redraw(&player.frame(Layouts::Picture, Lang::En), &view)
}

fn flattened(list: &DisplayList) -> Vec<&Item> {
    let mut items = Vec::from_iter(list.items());
    let mut next = 0;
    while let Some(item) = items.get(next).copied() {
        items.extend(item.children());
        next += 1;
    }
    items
}

fn texts(list: &DisplayList) -> Vec<&str> {
    let texts = flattened(list).into_iter().filter_map(|item| match &item.shape {
        Shape::Text { text, .. } => Some(text.as_str()),
        _ => None,
    });
    texts.collect()
}

#[test]
fn the_commit_line_does_not_label_the_entries_after_it() {
    let script = |committed: u8| {
        format!(
            "protocol raft\nnodes 3\nfire election timer of n1\nexpect n1 leads and n1.commit_index = {committed}\nsay \"Now.\""
        )
    };
    let labels = |committed, width| {
        let list = drawn(&script(committed), 0, width);
        let label = |item: &Item| match &item.shape {
            Shape::Text { text, anchor, .. }
                if text.contains("up to here") || text.contains("commit line") =>
            {
                Some(text.starts_with('←') || *anchor == lamplight_scene::draw::Anchor::End)
            }
            _ => None,
        };
        Vec::from_iter(flattened(&list).into_iter().filter_map(label))
    };
    for width in [688.0, 1_340.0] {
        assert_eq!(labels(0, width), [false; 0], "nothing is committed");
        assert_eq!(labels(1, width), [true]);
    }
}

#[test]
fn a_tally_does_not_count_a_hidden_no_op() {
    let list = drawn(include_str!("../field/figures/gateway.lamp"), 1, 688.0);
    assert_eq!(texts(&list).iter().filter(|text| **text == "Node 2").count(), 1, "only its card names it");
    assert!(!texts(&list).contains(&"copies"), "an empty tally would deny that the no-op has copies");
}

#[test]
fn a_card_counts_the_keys_that_the_ring_does_not_follow() {
    let list = drawn(include_str!("../field/figures/real-tokens.lamp"), 3, 688.0);
    assert_eq!(texts(&list).iter().filter(|text| ["1 other key", "+1"].contains(text)).count(), 3);
}

#[test]
fn idle_proposers_do_not_displace_an_acceptor() {
    for width in WIDTHS {
        let list = drawn(include_str!("../field/figures/five-acceptors.lamp"), 0, width);
        for acceptor in ["n1", "n2", "n3", "n4", "n5"] {
            assert!(list.items().any(|item| item.key == acceptor), "{acceptor} at {width}");
        }
    }
}

#[test]
fn a_wall_does_not_cut_the_outline_of_a_quorum() {
    let script = "protocol paxos\nnodes 7\nset options.proposers = [n1, n2]\nset options.acceptors = [n3, n4, n5, n6, n7]\n\
                  n1 proposes tea\nexpect n7 accepted tea\npartition n1 n3 n4 | n2 n5 n6 n7\nsay \"Split.\"";
    // A narrower picture has no room for a wall, and labels the sides instead.
    for width in [1_000.0, 1_340.0] {
        let list = drawn(script, 0, width);
        let items = flattened(&list);
        let wall = items.iter().find(|item| item.class == "wall").and_then(|item| item.outline(0)).unwrap();
        let corners = wall.segments().iter().filter_map(|segment| match *segment {
            lamplight_scene::draw::Segment::Move(point) | lamplight_scene::draw::Segment::Line(point) => {
                Some(point)
            }
            _ => None,
        });
        let corners: Vec<Point> = corners.collect();
        let points = corners.windows(2).flat_map(|leg| {
            (0..20)
                .map(|at| f64::from(at) / 20.0)
                .map(|at| (leg[0].0 + (leg[1].0 - leg[0].0) * at, leg[0].1 + (leg[1].1 - leg[0].1) * at))
        });
        let outlines = Vec::from_iter(items.iter().filter(|item| item.class == "region"));
        assert!(!outlines.is_empty());
        for (x, y) in points {
            let is_inside = |item: &&Item| {
                matches!(item.shape, Shape::Rect { width, height, .. }
                    if (item.at.0..item.at.0 + width).contains(&x) && (item.at.1..item.at.1 + height).contains(&y))
            };
            assert!(!outlines.iter().any(|it| is_inside(it)), "({x}, {y}) at {width}");
        }
    }
}
