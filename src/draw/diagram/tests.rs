use super::*;
use crate::Shape;
use crate::model::{Arrow, LaneView, Mark};
use crate::protocol::NodeId;

fn node(index: u16) -> Address {
    Address::Node(NodeId(index))
}

fn cluster(nodes: u16) -> SpaceTime {
    let lane = |index| LaneView { address: node(index), name: NodeId(index).to_string(), spans: Vec::new() };
    SpaceTime { lanes: (0..nodes).map(lane).collect(), ..SpaceTime::default() }
}

fn arrow(sent_us: u64, end_us: u64) -> Arrow {
    let (from, to, tone) = (node(0), node(1), Tone::Member);
    Arrow { sent_step: 1, received_step: Some(2), from, to, sent_us, end_us, kind: 0, tone, lost: false }
}

/// The outer lanes are at x = 34 and x = 234, and a time of t µs is at y = 26 + t.
fn diagram(data: &SpaceTime, now_us: u64) -> Diagram<'_> {
    Diagram::new(data, Axes::new(&data.lanes, (280.0, 426.0), 0.0, 400.0), now_us, Lang::En)
}

fn paths(items: &[Item], class: &str) -> Vec<String> {
    items
        .iter()
        .filter(|item| item.class == class)
        .filter_map(|item| Some(item.outline(0)?.to_string()))
        .collect()
}

/// Each text with its x position.
fn texts(items: &[Item]) -> Vec<(&str, f64)> {
    items
        .iter()
        .filter_map(|item| match &item.shape {
            Shape::Text { text, .. } => Some((text.as_str(), item.at.0)),
            _ => None,
        })
        .collect()
}

#[test]
fn only_a_delivered_message_reaches_the_receiver() {
    let mut data = cluster(2);
    let in_flight = Arrow { received_step: None, ..arrow(100, 200) };
    data.arrows = vec![arrow(0, 100), in_flight, Arrow { lost: true, received_step: None, ..arrow(0, 100) }];
    let body = diagram(&data, 150).body();
    assert_eq!(paths(&body, "arrows"), ["M34 26L234 126M34 126L134 176"]);
    assert_eq!(paths(&body, "lost"), ["M34 26L144 81"]);
}

#[test]
fn arrows_are_batched_and_culled() {
    let mut data = cluster(2);
    data.arrows = (0..1_500).map(|sent_us| arrow(sent_us, sent_us + 10)).collect();
    let batches = paths(&diagram(&data, 199).body(), "arrows");
    let past_and_future: Vec<usize> = batches.iter().map(|path| path.matches('M').count()).collect();
    assert_eq!(past_and_future, [200, 211]);
}

#[test]
fn the_cursor_is_drawn_while_it_is_in_the_window() {
    let data = cluster(2);
    assert_eq!(paths(diagram(&data, 100).cursor().unwrap().children(), ""), ["M0 126.5L280 126.5"]);
    assert!(diagram(&data, 500).cursor().is_none());
    let export = Axes::new(&data.lanes, (280.0, 426.0), 0.0, 400.0).labelled();
    assert!(Diagram::new(&data, export, 400, Lang::En).cursor().is_some());
}

#[test]
fn lane_names_do_not_overlap_and_include_the_selected_party() {
    for nodes in [1, 5, 30, 100] {
        let data = cluster(nodes);
        let header = Diagram { selected_party: Some(node(nodes / 2)), ..diagram(&data, 0) }.header();
        let names = texts(&header);
        assert!(names.iter().any(|(name, _)| *name == NodeId(nodes / 2).to_string()));
        for ((left, left_x), (right, right_x)) in names.iter().zip(names.iter().skip(1)) {
            assert!(right_x - left_x > (FONT.width(left) + FONT.width(right)) / 2.0, "{left} and {right}");
        }
    }
}

#[test]
fn a_label_on_the_last_lane_stays_inside_the_picture() {
    let mut data = cluster(2);
    data.marks = vec![Mark { step: 1, time_us: 50, address: Some(node(1)), kind: MarkKind::Violation }];
    let body = diagram(&data, 0).body();
    let (text, x) = texts(&body)[0];
    assert_eq!(text, "violation");
    assert!(x + FONT.width(text) <= 280.0);
}
