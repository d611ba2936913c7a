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
fn an_overdue_message_stops_short_of_its_receiver_at_the_cursor() {
    let mut data = cluster(2);
    data.arrows = vec![Arrow { received_step: None, ..arrow(0, 100) }];
    assert_eq!(paths(&diagram(&data, 150).body(), "arrows"), ["M34 26L194 176"]);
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

/// Bursts of messages every 100 ms, at 1 ms a row.
fn bursts() -> Flow {
    let mut data = cluster(5);
    for (step, index) in (1..).zip(0..60_u16) {
        let sent_us = u64::from(index / 12) * 100_000 + u64::from(index % 12) * 400;
        let (from, to, kind) = (node(index % 5), node((index + 2) % 5), (index % 3) as u8);
        let (sent_step, received_step) = (step, Some(step + 100));
        data.arrows.push(Arrow {
            from,
            to,
            kind,
            sent_step,
            received_step,
            ..arrow(sent_us, sent_us + 2_000)
        });
    }
    let flights = data.arrows.iter().map(|arrow| Activity { from_us: arrow.sent_us, to_us: arrow.end_us });
    let scale = TimeScale::new(1_000, flights.collect());
    let names = ["Ping", "AppendEntries", "AppendEntriesResponse"].map(String::from).to_vec();
    Flow { data, scale, names, to_us: 500_000, ..Flow::default() }
}

fn window(flow: Flow) -> Window {
    let mut window = Window::default();
    window.take(flow, 426.0);
    window
}

fn flow_body(window: &Window, width: f64) -> Vec<Item> {
    Diagram::of_flow(window.flow(), window.axes((width, 426.0)), 0, Lang::En).body()
}

#[test]
fn message_names_stay_apart_and_inside_the_picture() {
    for width in [340.0, 700.0] {
        let body = flow_body(&window(bursts()), width);
        let pills: Vec<_> = body
            .iter()
            .filter(|item| item.class == "message-name")
            .map(|item| match &item.children()[0] {
                Item { at, shape: Shape::Rect { width, height, .. }, .. } => {
                    (*at, (at.0 + width, at.1 + height))
                }
                other => panic!("{other:?}"),
            })
            .collect();
        assert!(pills.len() >= 10, "{}", pills.len());
        for (index, (start, end)) in pills.iter().enumerate() {
            assert!(start.0 >= 0.0 && start.1 >= HEADER_HEIGHT && end.0 <= width && end.1 <= 426.0);
            for (from, to) in &pills[..index] {
                assert!(end.0 <= from.0 || to.0 <= start.0 || end.1 <= from.1 || to.1 <= start.1);
            }
        }
    }
}

#[test]
fn a_break_tells_its_length_and_when_time_resumes() {
    let body = flow_body(&window(bursts()), 700.0);
    let texts: Vec<_> = texts(&body).into_iter().map(|(text, _)| text).collect();
    for text in ["92.6 ms skipped", "99.5 ms", "199.5 ms"] {
        assert!(texts.contains(&text), "{text} in {texts:?}");
    }
}

#[test]
fn a_scrolled_window_keeps_its_time_when_other_breaks_become_known() {
    let mut window = window(bursts());
    window.view.scroll(0.4);
    let (from_us, _) = window.range_us();
    assert!(from_us > 100_000);
    window.take(Flow { scale: TimeScale::new(1_000, Vec::new()), ..bursts() }, 426.0);
    assert_eq!(window.range_us(), (from_us, from_us + 25_000));
}

#[test]
fn only_the_followed_request_is_emphasized_and_named() {
    let (steps, answered_us) = (vec![14, 114], Some(102_400));
    let request =
        RequestPath { client: node(3), steps, sent_us: 100_400, answered_us, previous: None, next: None };
    let mut window = window(Flow { request: Some(request), ..bursts() });
    window.view.scroll(2.0);
    assert!(window.show_request());
    assert!((6_000..100_400).contains(&window.range_us().0));
    let body = flow_body(&window, 700.0);
    assert_eq!(paths(&body, "request").concat().matches('M').count(), 1);
    assert_eq!(body.iter().filter(|item| item.class == "message-name").count(), 1);
    assert!(body.iter().filter(|item| item.class == "arrows").all(|item| item.style.opacity.unwrap() < 0.2));
}
