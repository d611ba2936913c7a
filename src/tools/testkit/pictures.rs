//! Checks a protocol's own picture at every size, in its scenarios and after random interventions.

mod marks;

use std::collections::BTreeMap;

use lamplight_protocol::{ClientId, NODES_MAX, NodeId};
use lamplight_scene::draw::{Anchor, DisplayList, Item, Point, Shape, StageLayout, View};
use lamplight_scene::registry::{line, open_among};
use lamplight_scene::settings::{Setting, SettingValue, rebuild};
use lamplight_scene::{Action, Lang, Portray, Selection, Workbench};
use lamplight_sim::random::Stream;
use lamplight_sim::{Address, Unsynced};

/// The stage of the widget at three widths, and that of Watch on a phone, a laptop, a tablet and a projector.
const STAGES: [Point; 7] = [
    (340.0, 470.0),
    (704.0, 420.0),
    (900.0, 440.0),
    (335.0, 400.0),
    (1_340.0, 440.0),
    (520.0, 420.0),
    (1_890.0, 860.0),
];
const WIDGET_STAGES: usize = 3;
/// A scenario's point is checked on all stages. To save time, other moments take turns with this many.
const STAGES_PER_MOMENT: usize = 5;
/// Narrower stages may scroll.
const SCROLL_FREE_WIDTH: f64 = 1_000.0;
const INTERVENTIONS: u32 = 8;
const STEPS_MAX: u32 = 6_000;
/// The steps at which the largest cluster is checked.
const LARGEST_STEPS: [u32; 2] = [150, 600];

/// The defects of a protocol's picture, each with the first place where it appears.
pub fn defects_of<P: Portray>() -> Vec<String> {
    let (among, mut inspection) = ([line::<P>()], Inspection::default());
    let open = |id: &str| open_among(&among, id, None).map_err(|error| error.cause).unwrap();
    // A picture is optional. The root crate tests that each protocol that ships has one.
    if open(P::POINTS[0].0).frame(Lang::En).annotations.picture.is_none() {
        return Vec::new();
    }
    for (seed, (id, point)) in (0..).zip(P::POINTS) {
        inspection.scenario(&mut *open(id), id, point, seed);
    }
    // A protocol states its limit only by rejecting a setup.
    let file = open(P::POINTS[0].0).json();
    let with_nodes = |nodes: u16| {
        let change = Setting { path: "nodes".to_owned(), value: SettingValue::Figure(nodes.into()) };
        rebuild(&among, &file, &[change]).ok()
    };
    let mut largest = (1..=NODES_MAX).rev().find_map(with_nodes).expect("some number of nodes is valid");
    for (step, lang) in LARGEST_STEPS.into_iter().zip([Lang::Zh, Lang::En]) {
        largest.seek(step);
        let place = format!("{} with {} nodes", P::POINTS[0].0, largest.nodes());
        inspection.look(&*largest, lang, STAGES.len(), &place);
    }
    inspection.found.into_iter().map(|(defect, place)| format!("{defect} ({place})")).collect()
}

#[derive(Default)]
struct Inspection {
    /// Each defect with the first place where it appears.
    found: BTreeMap<String, String>,
    /// One for each stage, so that routes are reused.
    layouts: [StageLayout; STAGES.len()],
    next_stage: usize,
}

impl Inspection {
    fn scenario(&mut self, bench: &mut dyn Workbench, id: &str, point: &str, seed: u64) {
        let condition = bench.condition(point).unwrap();
        let point = bench.until(&condition, 1, STEPS_MAX).unwrap();
        for (step, stages) in [(0, STAGES_PER_MOMENT), (point / 2, STAGES_PER_MOMENT), (point, STAGES.len())]
        {
            bench.seek(step);
            [Lang::En, Lang::Zh].into_iter().for_each(|lang| self.look(bench, lang, stages, id));
        }
        let (stream, mut applied) = (&mut Stream::new(seed, 48), Vec::new());
        for round in 0..INTERVENTIONS {
            let action = random_action(bench, stream);
            // An action can be refused, such as the restart of a node that is up.
            applied.extend(bench.act(action.clone(), Lang::En).ok().map(|()| action));
            bench.seek(bench.cursor() + stream.between(1, 80) as u32);
            let lang = if round % 3 == 2 { Lang::Zh } else { Lang::En };
            self.look(bench, lang, STAGES_PER_MOMENT, &format!("{id} after {applied:?}"));
        }
    }

    /// Checks the moment at the cursor on this many stages.
    fn look(&mut self, bench: &dyn Workbench, lang: Lang, stages: usize, place: &str) {
        let frame = bench.frame(lang);
        let Some(picture) = &frame.annotations.picture else {
            self.found.entry("there is no picture".to_owned()).or_insert_with(|| place.to_owned());
            return;
        };
        let mut all = marks::of_family(picture);
        if frame.annotations.hazard().is_some() && !frame.annotations.shows_harm() {
            all.push("the headline omits a hazard".to_owned());
        }
        for _ in 0..stages {
            self.next_stage = (self.next_stage + 1) % STAGES.len();
            let (width, height) = STAGES[self.next_stage];
            let mut view = View::new(width, height, lang);
            view.composed = true;
            view.draws_headline = width < SCROLL_FREE_WIDTH;
            view.has_controls = self.next_stage >= WIDGET_STAGES;
            let list = self.layouts[self.next_stage].redraw(&frame, &view);
            all.extend(crate::playback::undrawn(&frame, &list));
            all.extend(stage_defects(&list, &view).into_iter().map(|defect| format!("{width} px: {defect}")));
        }
        for defect in all {
            self.found.entry(defect).or_insert_with(|| format!("step {} of {place}", bench.cursor()));
        }
    }
}

pub(crate) fn random_action(bench: &dyn Workbench, stream: &mut Stream) -> Action {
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

fn stage_defects(list: &DisplayList, view: &View) -> Vec<String> {
    let mut found = defects(list);
    found.extend(marks::of_layout(list));
    if view.width >= SCROLL_FREE_WIDTH && list.height * list.scale > view.height + 1.0 {
        found.push("the picture is higher than the stage".to_owned());
    }
    let targets: Vec<Selection> =
        list.items().filter_map(|item| Some(item.target.as_ref()?.selection)).collect();
    let repeated = targets.iter().enumerate().filter(|(at, target)| targets[..*at].contains(target));
    found.extend(repeated.map(|(_, target)| format!("{target:?} is drawn twice")));
    found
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
