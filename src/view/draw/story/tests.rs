use super::sheet::Bounds;
use super::*;
use crate::Lang;
use crate::list::{Anchor, DisplayList, Item, Shape};
use crate::model::{Cell, Tone};
use crate::palette::Paint;
use crate::path::{Point, Segment};
use crate::protocol::{ClientId, NodeId};
use crate::sim::Address;
use crate::svg::Theme;

const CLIENT: Address = Address::Client(ClientId(0));

fn node(index: u16) -> Address {
    Address::Node(NodeId(index))
}

fn message(from: Address, to: Address, name: &str, gist: &str) -> StoryMessage {
    let (name, gist) = (name.into(), gist.into());
    StoryMessage {
        from,
        to,
        name,
        gist,
        is_response: false,
        is_lost: false,
        is_in_flight: false,
        note: String::new(),
        is_wrong: false,
    }
}

fn request(from: Address, to: Address, name: &str, gist: &str) -> Row {
    Row::Message(message(from, to, name, gist))
}

fn response(from: Address, to: Address, name: &str, gist: &str, is_wrong: bool) -> Row {
    Row::Message(StoryMessage { is_response: true, is_wrong, ..message(from, to, name, gist) })
}

fn event(party: Address, kind: EventKind, text: &str) -> Row {
    Row::Event { party: Some(party), kind, text: text.into() }
}

/// A log whose first `settled` entries are committed.
fn state(party: Address, texts: &[&str], settled: usize) -> Row {
    let cell = |(index, text): (usize, &&str)| Cell {
        text: (*text).into(),
        tone: Tone::Era(u64::from(*text == "no-op")),
        settled: index < settled,
        changed: false,
        hint: String::new(),
    };
    Row::State { party, cells: texts.iter().enumerate().map(cell).collect() }
}

fn passage(kind: PassageKind, label: &str, text: &str, rows: Vec<Row>) -> Passage {
    Passage { kind, label: label.into(), text: text.into(), step: 1, rows }
}

fn story(nodes: u16, name: &str, passages: Vec<Passage>) -> Story {
    let servers =
        (0..nodes).map(|index| Lane { address: node(index), name: format!("{name} {}", index + 1) });
    let lanes = [Lane { address: CLIENT, name: "client".into() }].into_iter().chain(servers).collect();
    Story { lanes, passages, ..Story::default() }
}

fn lost_write() -> Story {
    use PassageKind::{Failure, Plain, Rule};
    let [n1, n2, n3] = [0, 1, 2].map(node);
    let leader = EventKind::Role(Tone::Leader);
    let mut setup = vec![event(n1, leader, "leader, term 1")];
    setup.extend([n1, n2, n3].map(|party| state(party, &["coffee"], 1)));
    let write = vec![
        request(CLIENT, n1, "Put", "drink = tea"),
        request(n1, n2, "AppendEntries", "tea"),
        state(n2, &["coffee", "tea"], 1),
        Row::Message(StoryMessage { is_lost: true, ..message(n1, n3, "AppendEntries", "tea") }),
        response(n2, n1, "Stored", "tea", false),
        response(n1, CLIENT, "OK", "", false),
    ];
    let crash = vec![
        event(n1, EventKind::Crash, "crashes"),
        Row::Gap { text: "212 ms later".into() },
        event(n3, EventKind::Role(Tone::Contender), "candidate, term 2"),
        request(n3, n2, "RequestVote", "ends at coffee"),
    ];
    let vote = vec![
        event(n2, EventKind::Warning, "should have refused"),
        response(n2, n3, "Vote", "granted", true),
        event(n3, leader, "leader, term 2"),
    ];
    let read = vec![
        request(n3, n2, "AppendEntries", "no-op"),
        state(n2, &["coffee", "no-op"], 1),
        request(CLIENT, n3, "Get", "drink"),
        response(n3, CLIENT, "Result", "coffee, not tea", true),
    ];
    let passages = vec![
        passage(Plain, "Setup.", "Server 1 leads, and all agree that the drink is coffee.", setup),
        passage(
            Plain,
            "",
            "The client writes tea. The copy for server 3 is lost, but two servers store it.",
            write,
        ),
        passage(Plain, "", "Server 1 crashes. Server 3 times out first and asks for votes.", crash),
        passage(Rule, "The broken rule acts.", "Server 2 has the longer log, but votes for server 3.", vote),
        passage(Failure, "The harm.", "The client reads coffee, although tea was acknowledged.", read),
    ];
    Story {
        headline: "Without the log check on votes, an acknowledged write is lost.".into(),
        summary: "Three servers, one lost message and one crash.".into(),
        footer: "Violates Leader Completeness".into(),
        ..story(3, "server", passages)
    }
}

/// Every kind of row on every lane.
fn crowded(nodes: u16, text: &str) -> Story {
    let parties: Vec<Address> = [CLIENT].into_iter().chain((0..nodes).map(node)).collect();
    let rows = |&party: &Address| {
        let mut rows = vec![
            request(party, node(0), "AppendEntries", text),
            event(node(0), EventKind::Warning, text),
            state(party, &[text, "a", "no-op", text], 2),
            Row::Message(StoryMessage { is_lost: true, ..message(node(nodes - 1), party, text, text) }),
            event(party, EventKind::Crash, text),
            Row::Gap { text: text.into() },
            event(party, EventKind::Restart, "restarts"),
            Row::Event { party: None, kind: EventKind::Intervention, text: text.into() },
            request(party, node(99), "ToNoLane", text),
            state(party, &[], 0),
        ];
        rows.extend(parties.iter().map(|other| state(*other, &["x = 1"], 1)));
        passage(PassageKind::Plain, text, text, rows)
    };
    story(nodes, "participant", parties.iter().map(rows).collect())
}

fn texts(list: &DisplayList) -> Vec<(String, Bounds)> {
    fn collect(item: &Item, (x, y): Point, found: &mut Vec<(String, Bounds)>) {
        let (x, y) = (x + item.at.0, y + item.at.1);
        if let Shape::Text { text, font, anchor } = &item.shape {
            assert!(font.size >= 12.0, "{text} is too small");
            let width = font.width(text);
            let left = match anchor {
                Anchor::Start => x,
                Anchor::Middle => x - width / 2.0,
                Anchor::End => x - width,
            };
            found.push((
                text.clone(),
                Bounds::new(left + 0.1, width - 0.2, y - 0.85 * font.size, 1.1 * font.size),
            ));
        }
        item.children().iter().for_each(|child| collect(child, (x, y), found));
    }
    let mut found = Vec::new();
    list.items().for_each(|item| collect(item, (0.0, 0.0), &mut found));
    found
}

fn assert_legible(list: &DisplayList) {
    let texts = texts(list);
    for (index, (text, at)) in texts.iter().enumerate() {
        let is_inside = at.left >= 0.0 && at.right <= list.width && at.top >= 0.0 && at.bottom <= list.height;
        assert!(is_inside, "{text} is clipped at width {}: {at:?}", list.width);
        for (other, bounds) in &texts[..index] {
            assert!(!at.overlaps(*bounds), "{text} overlaps {other} at width {}", list.width);
        }
    }
    for lane in list.items().filter(|item| item.class.starts_with("lane") && item.outline(0).is_some()) {
        for piece in lane.outline(0).unwrap().segments().chunks(2) {
            let [Segment::Move((x, top)), Segment::Line((_, bottom))] = *piece else { panic!("{piece:?}") };
            let line = Bounds::new(x - 1.0, 2.0, top, bottom - top);
            assert!(texts.iter().all(|(_, at)| !at.overlaps(line)), "a lane crosses text at {x}, {top}");
        }
    }
}

#[test]
fn labels_are_never_clipped_overlapped_or_crossed_by_a_lane() {
    let (english, chinese) = ("a long value that goes on ".repeat(12), "一个很长的值".repeat(30));
    for (text, lang) in [("tea", Lang::En), (english.as_str(), Lang::En), (chinese.as_str(), Lang::Zh)] {
        for nodes in [1, 2, 4, 7, 11] {
            let story = crowded(nodes, text);
            for width in [340.0, 520.0, 830.0, 1_400.0] {
                let layout = layout(&story, width, lang);
                assert_eq!(layout.header.width, width);
                assert!(layout.key.width <= width);
                layout.strips.iter().chain([&layout.header, &layout.key]).for_each(assert_legible);
            }
        }
        assert_legible(&document::picture(&crowded(2, text), lang));
    }
}

#[test]
fn roles_and_crashes_continue_in_later_passages() {
    let layout = layout(&lost_write(), 830.0, Lang::En);
    let lanes = |strip: usize| -> Vec<_> {
        layout.strips[strip].layers[0].items.iter().map(|lane| lane.style.stroke.unwrap()).collect()
    };
    assert_eq!(lanes(1), [Paint::Edge, Paint::Amber, Paint::Edge, Paint::Edge]);
    assert_eq!(lanes(4), [Paint::Edge, Paint::Absent, Paint::Edge, Paint::Amber]);
}

#[test]
fn states_share_a_line_if_there_is_room() {
    let lines = |width| {
        let mut tops: Vec<f64> =
            texts(&layout(&lost_write(), width, Lang::En).strips[0]).iter().map(|(_, at)| at.top).collect();
        tops.dedup_by(|a, b| (*a - *b).abs() < 4.0);
        tops.len()
    };
    assert_eq!(lines(830.0), 1);
    assert!(lines(340.0) > 1);
}

#[test]
fn a_gist_is_shortened_before_its_name() {
    let rows = vec![request(CLIENT, node(0), "InstallSnapshot", &"long ".repeat(40))];
    let story = story(1, "server", vec![passage(PassageKind::Plain, "", "", rows)]);
    let texts = texts(&layout(&story, 340.0, Lang::En).strips[0]);
    assert_eq!(texts[0].0, "InstallSnapshot");
    assert!(texts[1].0.ends_with('…'));
}

#[test]
fn the_key_has_the_marks_in_use_and_the_names_that_do_not_fit() {
    let key = |story: &Story, width| layout(story, width, Lang::En).key.label;
    assert!(
        key(&lost_write(), 830.0).ends_with(
            "request, response, lost, violates the property, down, Arrows are in order of arrival"
        )
    );
    assert_eq!(key(&story(11, "participant", Vec::new()), 1_400.0), "Key: ");
    assert!(key(&story(11, "participant", Vec::new()), 340.0).contains("n2 = participant 2"));
}

#[test]
fn a_strip_is_described_for_screen_readers() {
    let strips = layout(&lost_write(), 830.0, Lang::En).strips;
    assert!(strips[1].label.starts_with("client to server 1: Put drink = tea; "));
    assert!(strips[1].label.contains("state of server 2: coffee, tea (not final); "));
    assert!(strips[1].label.contains("server 1 to server 3: AppendEntries tea (lost)"));
}

#[test]
fn any_width_and_an_empty_story_are_laid_out() {
    for width in [f64::NAN, -1.0, 0.0, f64::INFINITY] {
        assert!(layout(&lost_write(), width, Lang::En).strips.iter().all(|strip| strip.height.is_finite()));
    }
    assert!(svg(&Story::default(), Theme::Light, Lang::En).ends_with("</svg>\n"));
}

#[test]
fn the_document_has_all_text_and_no_markup_of_the_user() {
    let story = Story { summary: "<script>".into(), ..lost_write() };
    assert_legible(&document::picture(&story, Lang::En));
    let svg = svg(&story, Theme::Light, Lang::En);
    for text in [story.headline.as_str(), &story.footer, "The harm.", "server 3", "&lt;script&gt;"] {
        assert!(svg.contains(text), "{text}");
    }
}
