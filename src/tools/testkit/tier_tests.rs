//! The tier layout and the charts, drawn from hand-built frames and checked by the rules of [`crate::layout`].

use std::rc::Rc;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::chart::{Chart, Series};
use lamplight_scene::draw::{self, Annotations, DisplayList, Frame, Item, Segment, Shape, StageLayout, View};
use lamplight_scene::model::{Cut, Fate, Message, Outline, Party, Stage, Tone};
use lamplight_scene::tiers::{Queue, Tier};
use lamplight_scene::{Lang, Selection, say, word};
use lamplight_sim::{Address, EventId};

use crate::layout::defects;

/// A tier's headings in both languages, its number of nodes, and their slots and queue capacity.
type Plan = ([&'static str; 2], u16, Option<(u16, u32)>);

const SOURCE: Plan = (["Source", "请求源"], 1, None);
const BALANCERS: Plan = (["Balancers", "负载均衡器"], 2, None);
const SMALL: &[Plan] = &[SOURCE, BALANCERS, (["Servers", "服务器"], 3, Some((2, 20)))];
const DEEP: &[Plan] = &[
    SOURCE,
    (["Apps", "应用"], 4, None),
    (["Caches", "缓存"], 6, Some((4, 60))),
    (["Database", "数据库"], 1, Some((8, 500))),
    (["Monitoring", "监控"], 2, None),
];
const LARGE: &[Plan] = &[SOURCE, BALANCERS, (["Servers", "服务器"], 40, Some((2, 50)))];

fn node(index: u16) -> Address {
    Address::Node(NodeId(index))
}

fn party(address: Address, tone: Tone, role: &str, figure: String) -> Party {
    Party {
        address,
        name: address.to_string(),
        x: 0.5,
        y: 0.5,
        outline: Outline::Disc,
        tone,
        role: role.to_owned(),
        figure,
        up: true,
        paused: false,
        timer: None,
        tail: Vec::new(),
        badge: None,
        is_locked: false,
        unsynced: false,
        description: address.to_string(),
    }
}

fn message(id: usize, from: Address, to: Address) -> Message {
    let answer = id % 2 == 1;
    Message {
        id: EventId(id as _),
        from,
        to,
        kind: if answer { "Response" } else { "Request" }.into(),
        letter: 'R',
        tone: if answer { Tone::Good } else { Tone::Member },
        answer,
        sent_us: 0,
        due_us: 1_000 + 900 * id as u64,
        fate: Fate::Flying,
        description: String::new(),
    }
}

fn charts(lang: Lang) -> Vec<Chart> {
    let series = |label: &str, tone, value: fn(i64) -> Option<i64>| {
        Series::new(label, tone, (0..50).map(|at| (at as u64 * 500_000, value(at))))
    };
    let rates = vec![
        series(word!(lang, "offered", "到达"), Tone::Member, |at| Some(40 + at * 7 % 9)).dashed(),
        series(word!(lang, "goodput", "有效吞吐"), Tone::Good, |at| {
            Some((80 - at * 3 / 2).min(38) + at % 4)
        }),
        series(word!(lang, "errors", "错误"), Tone::Bad, |at| Some((at - 26).max(0) * 3 / 2)),
    ];
    let mut rates = Chart::new(word!(lang, "requests/s", "请求/秒"), 25_000_000, 25_000_000, rates);
    rates.threshold = Some(55);
    rates.periods.push((10_000_000, 14_000_000, Tone::Leader, "n4 is slow".to_owned()));
    let latency = series("p99", Tone::Contender, |at| (!(20..26).contains(&at)).then_some(at * at * 5));
    let mut latency =
        Chart::new(word!(lang, "latency, s", "延迟（秒）"), 25_000_000, 30_000_000, vec![latency]);
    latency.decimals = 3;
    vec![rates, latency, Chart::new(word!(lang, "queued", "排队数"), 0, 30_000_000, Vec::new())]
}

/// The queues of a tier are half full on average; the first is empty and the last is full.
fn frame(plans: &[Plan], clients: u16, lang: Lang) -> Frame {
    let (mut stage, mut tiers) = (Stage { now_us: 600, ..Stage::default() }, Vec::new());
    for ([english, chinese], count, station) in plans {
        let mut nodes = Vec::new();
        for at in 0..*count {
            let id = NodeId(stage.parties.len() as u16);
            let (tone, role) = match station {
                Some(_) => (Tone::Member, word!(lang, "healthy", "健康")),
                None => (Tone::Leader, word!(lang, "round robin", "轮询")),
            };
            stage.parties.push(party(Address::Node(id), tone, role, say!(lang, "weight {at}", "权重 {at}")));
            let queue = station.map(|(slots, capacity)| {
                let waiting =
                    (capacity * u32::from(at)).checked_div(u32::from(count - 1)).unwrap_or(capacity / 2);
                let mut queue = Queue::idle(slots, capacity);
                queue.slots.iter_mut().take(1 + waiting as usize).for_each(|slot| *slot = Some(Tone::Good));
                queue.waiting = vec![(Tone::Bad, waiting / 3), (Tone::Member, waiting - waiting / 3)];
                queue
            });
            nodes.push((id, queue));
        }
        tiers.push(Tier::new(if lang == Lang::En { english } else { chinese }, nodes));
    }
    let last = stage.parties.len() as u16 - 1;
    let idle =
        |at| party(Address::Client(ClientId(at)), Tone::Plain, word!(lang, "idle", "空闲"), String::new());
    stage.parties.extend((0..clients).map(idle));
    let routes = [(0, 1), (4, 2), (1, 5), (last, 1), (1, 2), (last, last)].into_iter().enumerate();
    stage.messages = routes.map(|(id, (from, to))| message(id, node(from), node(to))).collect();
    // Only an open run creates annotations, so they are built in their serialized form.
    let mut annotations = serde_json::to_value(Annotations::default()).unwrap();
    annotations["load"] = serde_json::json!({ "tiers": tiers, "charts": charts(lang) });
    Frame::new(stage, serde_json::from_value(annotations).unwrap())
}

fn picture(frame: &Frame, width: f64, height: f64) -> DisplayList {
    draw::stage(frame, None, &View::new(width, height, Lang::En))
}

fn find<'a>(items: impl IntoIterator<Item = &'a Item>, class: &str) -> Vec<&'a Item> {
    let within = |item: &'a Item| {
        let own = Some(item).filter(|item| item.class == class);
        own.into_iter().chain(find(item.children(), class))
    };
    items.into_iter().flat_map(within).collect()
}

fn card<'a>(list: &'a DisplayList, key: &str) -> &'a Item {
    list.items().find(|item| item.key == key).unwrap()
}

fn text(item: &Item) -> &str {
    if let Shape::Text { text, .. } = &item.shape { text } else { "" }
}

/// The number of dots that the dashed lines of this class make.
fn dots(card: &Item, class: &str) -> usize {
    let count = |item: &Item| {
        let (dash, gap) = item.style.dash.unwrap();
        let in_row = |row: &[Segment]| match row {
            [Segment::Move(from), Segment::Line(to)] => ((from.0 - to.0) / (dash + gap)).ceil() as usize,
            _ => panic!("{row:?} is not a row of dots"),
        };
        item.outline(0).unwrap().segments().chunks(2).map(in_row).sum::<usize>()
    };
    find([card], class).into_iter().map(count).sum()
}

#[test]
fn tiers_are_legible_at_every_size_in_both_languages() {
    let viewports =
        [(340.0, 180.0), (340.0, 250.0), (340.0, 313.0), (510.0, 340.0), (700.0, 500.0), (1280.0, 720.0)];
    let mut failures = Vec::new();
    for (plans, clients) in [(SMALL, 0), (SMALL, 5), (DEEP, 2), (LARGE, 1)] {
        for lang in [Lang::En, Lang::Zh] {
            let frame = frame(plans, clients, lang);
            for (width, height) in viewports {
                let list = draw::stage(&frame, None, &View::new(width, height, lang));
                let nodes = frame.stage.parties.len();
                let found = defects(&list, &frame, None).into_iter();
                failures.extend(found.map(|defect| format!("{nodes} parties, {width}x{height}: {defect}")));
                if plans != LARGE && height >= 250.0 {
                    assert_eq!(find(list.items(), "name").len(), nodes, "{width}x{height}");
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_queue_has_one_dot_per_job_a_count_and_a_description() {
    let list = picture(&frame(SMALL, 0, Lang::En), 700.0, 500.0);
    for (key, busy, waiting) in [("n4", 1, 0), ("n5", 2, 10), ("n6", 2, 20)] {
        let card = card(&list, key);
        assert_eq!((dots(card, "in-service"), dots(card, "queued")), (busy, waiting));
        assert_eq!(dots(card, "free"), 22 - busy - waiting);
        assert_eq!(text(find([card], "count")[0]), format!("{waiting}/20"));
        let (description, visible) = card.target.as_ref().unwrap().label.rsplit_once("; ").unwrap();
        assert_eq!(description, format!("{key}; in service: {busy}/2; queued: {waiting}/20"));
        assert!(visible.starts_with(&format!("{key};{waiting}/20;")), "{visible}");
    }
}

#[test]
fn a_thousand_queued_jobs_take_a_few_segments_per_server() {
    let list = picture(&frame(LARGE, 0, Lang::En), 1280.0, 720.0);
    let paths = find(list.items(), "queued");
    let segments: usize = paths.iter().map(|path| path.outline(0).unwrap().segments().len()).sum();
    assert!(
        (40..=80).contains(&paths.len()) && segments <= 40 * 16,
        "{} paths, {segments} segments",
        paths.len()
    );
}

#[test]
fn cards_links_and_the_partition_line_can_be_hit() {
    let (mut frame, view) = (frame(SMALL, 1, Lang::En), View::new(700.0, 500.0, Lang::En));
    Rc::make_mut(&mut frame.stage).messages.clear();
    let mut layout = StageLayout::default();
    layout.update_for(&frame, false, &view);
    let list = layout.draw(&frame, None, &view);
    for Party { address, name, .. } in &frame.stage.parties {
        let (hit, _) = list.hit(card(&list, name).at, 0.0, 0).unwrap();
        assert_eq!(hit.target.as_ref().unwrap().selection, Selection::Party(*address));
    }
    let [source, balancer, server] = ["n1", "n2", "n4"].map(|key| card(&list, key).at);
    assert!(source.0 < balancer.0 && balancer.0 < server.0);
    let x = source.0.midpoint(balancer.0);
    assert_eq!(layout.minority(((x, 0.0), (x, 500.0))), [node(0)]);

    let on_wire = (x, source.1.midpoint(balancer.1));
    assert_eq!(
        layout.link_at(&frame.stage, on_wire),
        Some(Cut { from: node(0), to: node(1), both_ways: false })
    );
    assert_eq!(layout.link_at(&frame.stage, (x, 5.0)), None);
    let cuts = [(1, 0), (3, 4)].map(|(from, to)| Cut { from: node(from), to: node(to), both_ways: false });
    Rc::make_mut(&mut frame.stage).cuts = cuts.into();
    assert_eq!(layout.link_at(&frame.stage, on_wire), Some(cuts[0]));
    assert_eq!(
        find(picture(&frame, 700.0, 500.0).items(), "link is-cut").len(),
        2,
        "with and without a wire"
    );
}

#[test]
fn a_narrow_stage_shows_fewer_charts() {
    let frame = frame(SMALL, 0, Lang::En);
    let counts =
        [340.0, 510.0, 760.0].map(|width| find(picture(&frame, width, 400.0).items(), "line-chart").len());
    assert_eq!(counts, [1, 2, 3]);
}

#[test]
fn a_chart_shows_last_values_gaps_a_threshold_and_periods() {
    let list = picture(&frame(SMALL, 0, Lang::En), 1280.0, 720.0);
    let [rates, latency] = ["chart0", "chart1"].map(|key| card(&list, key));
    assert_eq!(rates.tooltip, "requests/s; offered: 41; goodput: 8; errors: 34");
    assert_eq!((find([rates], "threshold").len(), &*find([rates], "period")[0].tooltip), (1, "n4 is slow"));
    assert!(
        latency.children().iter().any(|it| matches!(&it.shape, Shape::Text { text, .. } if text == "p99 12"))
    );
    assert_eq!(
        find([latency], "tick").into_iter().map(text).collect::<Vec<_>>()[..4],
        ["16", "8", "0", "0 s"]
    );
    let line = find([latency], "series")[0].outline(0).unwrap();
    assert_eq!(line.segments().iter().filter(|segment| matches!(segment, Segment::Move(_))).count(), 2);
}

#[test]
fn any_viewport_gives_finite_coordinates() {
    let sides = [f64::NAN, 0.0, 90.0, 200.0, f64::INFINITY];
    for frame in [frame(DEEP, 2, Lang::En), frame(LARGE, 9, Lang::En)] {
        for (width, height) in sides.into_iter().flat_map(|width| sides.map(|height| (width, height))) {
            let list = format!("{:?}", picture(&frame, width, height));
            let is_valid = ["NaN", "inf", "width: -", "height: -"].iter().all(|word| !list.contains(word));
            assert!(is_valid, "{width}x{height}");
        }
    }
}
