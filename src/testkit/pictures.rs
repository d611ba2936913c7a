//! Checks a protocol's own picture at every size, in its scenarios and after random interventions.

use std::collections::BTreeMap;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::draw::{self, Anchor, DisplayList, Item, Point, Shape, View};
use lamplight_scene::{Action, Lang, Selection, Workbench};
use lamplight_sim::random::Stream;
use lamplight_sim::{Address, Unsynced};

/// The stage of Watch on a phone, two tablets, a laptop and a projector.
const STAGES: [Point; 5] =
    [(340.0, 470.0), (700.0, 440.0), (900.0, 440.0), (1_340.0, 440.0), (1_890.0, 860.0)];
/// Narrower stages may scroll.
const SCROLL_FREE_WIDTH: f64 = 1_000.0;
const INTERVENTIONS: u32 = 8;
const STEPS_MAX: u32 = 6_000;

/// The defects of these scenarios, each with the first place where it appears. `points` is `Presets::POINTS`.
pub fn defects_in(points: &[(&str, &str)], open: fn(&str) -> Box<dyn Workbench>) -> Vec<String> {
    let mut found: BTreeMap<String, String> = BTreeMap::new();
    for (seed, (id, point)) in (0..).zip(points) {
        let mut bench = open(id);
        let mut look = |bench: &mut dyn Workbench, lang: Lang, after: &[Action]| {
            for defect in defects_at_cursor(bench, lang) {
                found
                    .entry(defect)
                    .or_insert_with(|| format!("{id}, step {}, after {after:?}", bench.cursor()));
            }
        };
        let condition = bench.condition(point).unwrap();
        let point = bench.until(&condition, 1, STEPS_MAX).unwrap();
        for step in [0, point / 2, point] {
            bench.seek(step);
            [Lang::En, Lang::Zh].into_iter().for_each(|lang| look(&mut *bench, lang, &[]));
        }
        let (stream, mut applied) = (&mut Stream::new(seed, 48), Vec::new());
        for round in 0..INTERVENTIONS {
            let action = random_action(&*bench, stream);
            // An action can be refused, such as the restart of a node that is up.
            applied.extend(bench.act(action.clone(), Lang::En).ok().map(|()| action));
            bench.seek(bench.cursor() + stream.between(1, 80) as u32);
            look(&mut *bench, if round % 3 == 2 { Lang::Zh } else { Lang::En }, &applied);
        }
    }
    found.into_iter().map(|(defect, place)| format!("{defect} ({place})")).collect()
}

fn random_action(bench: &dyn Workbench, stream: &mut Stream) -> Action {
    let nodes = || (0..bench.nodes()).map(NodeId);
    let mut any = || NodeId(stream.between(0, u64::from(bench.nodes()) - 1) as u16);
    let (node, other) = (any(), any());
    let down =
        bench.stage(Lang::En).parties.iter().filter(|party| !party.up).find_map(|party| party.address.node());
    let commands = bench.commands(Lang::En);
    match stream.between(0, 9) {
        0 | 1 => Action::Crash { node, unsynced: Unsynced::Torn, unsent: 0 },
        2 | 3 => Action::Restart { node: down.unwrap_or(node) },
        4 => Action::Pause { node },
        5 => {
            let (first, second) = nodes().partition(|at| *at == node || *at == other);
            Action::Partition { groups: vec![first, second] }
        }
        6 => Action::Cut { from: Address::Node(node), to: Address::Node(other), both_ways: false },
        7 => Action::LoseDisk { node: down.unwrap_or(node) },
        8 if !commands.is_empty() => {
            let command = commands[stream.between(0, commands.len() as u64 - 1) as usize].example.clone();
            Action::Command { client: ClientId(0), command }
        }
        _ => Action::Heal,
    }
}

fn defects_at_cursor(bench: &mut dyn Workbench, lang: Lang) -> Vec<String> {
    let (frame, circle) = (bench.frame(lang), bench.circle());
    let mut all = Vec::new();
    for (width, height) in STAGES.into_iter().filter(|_| frame.annotations.picture.is_some()) {
        let mut view = View::new(width, height, lang);
        view.composed = true;
        let list = draw::stage(&frame, circle.as_deref(), &view);
        let mut found = defects(&list);
        if width >= SCROLL_FREE_WIDTH && list.height * list.scale > height + 1.0 {
            found.push("the picture is higher than the stage".to_owned());
        }
        let targets: Vec<Selection> =
            list.items().filter_map(|item| Some(item.target.as_ref()?.selection)).collect();
        let repeated = targets.iter().enumerate().filter(|(at, target)| targets[..*at].contains(target));
        found.extend(repeated.map(|(_, target)| format!("{target:?} is drawn twice")));
        all.extend(found.into_iter().map(|defect| format!("{width} px: {defect}")));
    }
    all
}

/// The text of a picture that is cut, outside the stage, or on top of other text.
pub fn defects(list: &DisplayList) -> Vec<String> {
    let mut texts = Vec::new();
    list.items().for_each(|item| collect(item, (0.0, 0.0), &mut texts));
    let mut defects = Vec::new();
    for (at, a) in texts.iter().enumerate() {
        if a.text.ends_with('…') && !a.is_value {
            defects.push(format!("{:?} is cut", a.text));
        }
        if a.left < -0.5 || a.top < -0.5 || a.right > list.width + 0.5 || a.bottom > list.height + 0.5 {
            defects.push(format!("{:?} is outside the stage", a.text));
        }
        let overlaps = |b: &&Text| {
            a.left + 0.5 < b.right && b.left + 0.5 < a.right && a.top < b.bottom && b.top < a.bottom
        };
        let others = texts[at + 1..].iter().filter(overlaps);
        defects.extend(others.map(|b| format!("{:?} overlaps {:?}", a.text, b.text)));
    }
    defects
}

struct Text<'a> {
    text: &'a str,
    /// Whether it may be a user's text, which can have any length.
    is_value: bool,
    left: f64,
    right: f64,
    top: f64,
    bottom: f64,
}

fn collect<'a>(item: &'a Item, parent: Point, texts: &mut Vec<Text<'a>>) {
    let (x, y) = (parent.0 + item.at.0, parent.1 + item.at.1);
    item.children().iter().for_each(|child| collect(child, (x, y), texts));
    if let Shape::Text { text, font, anchor } = &item.shape
        && !text.is_empty()
    {
        let width = font.width(text);
        let left = match anchor {
            Anchor::Start => x,
            Anchor::Middle => x - width / 2.0,
            Anchor::End => x - width,
        };
        let (top, bottom) = (y - 0.75 * font.size, y + 0.05 * font.size);
        texts.push(Text { text, is_value: item.class == "value", left, right: left + width, top, bottom });
    }
}
