//! Checks that every scenario of a protocol is legible on a phone, in an article and on a desktop.

use lamplight_scene::draw::{self, Anchor, DisplayList, Frame, Item, Paint, Point, Shape, View};
use lamplight_scene::model::Fate;
use lamplight_scene::{Lang, Portray, Selection, registry};

const VIEWPORTS: [Point; 4] = [(340.0, 250.0), (340.0, 313.0), (700.0, 500.0), (1280.0, 720.0)];
const STEPS: [u32; 6] = [0, 12, 25, 50, 120, 400];
const TEXT_PIXELS_MIN: f64 = 11.0;

/// Draws every scenario at several steps and sizes, in both languages.
///
/// # Panics
/// With a list of the layout defects.
pub fn check<P: Portray>() {
    let mut failures = Vec::new();
    for preset in P::presets() {
        let id = format!("{}/{}", P::NAME, preset.name);
        let mut bench =
            registry::open_among(&[registry::line::<P>()], &id, None).ok().expect("a preset opens");
        for (step, lang) in STEPS.into_iter().flat_map(|step| [(step, Lang::En), (step, Lang::Zh)]) {
            bench.seek(step);
            let frame = bench.frame(lang);
            for (width, height) in VIEWPORTS {
                let list = draw::stage(&frame, &View::new(width, height, lang));
                let found = defects(&list, &frame).into_iter();
                failures.extend(found.map(|defect| format!("{id}, step {step}, {width}x{height}: {defect}")));
            }
        }
    }
    assert!(failures.is_empty(), "{} layout defects:\n{}", failures.len(), failures.join("\n"));
}

/// Describes what is wrong with the picture of a frame.
pub fn defects(list: &DisplayList, frame: &Frame) -> Vec<String> {
    let mut defects = Vec::new();
    let mut still = Vec::new();
    for layer in &list.layers {
        let mut labels = Vec::new();
        collect_labels(&layer.items, (0.0, 0.0), list.now_us, &mut labels);
        defects.extend(labels.iter().filter_map(|label| label.defect(list)));
        if !layer.animated {
            still.extend(labels);
        }
    }
    for (at, a) in still.iter().enumerate() {
        let overlapping = still[at + 1..].iter().filter(|b| a.bounds.overlaps(b.bounds));
        defects.extend(overlapping.map(|b| format!("{:?} overlaps {:?}", a.text, b.text)));
    }
    check_messages(list, frame, &still, &mut defects);
    check_colours(list, frame, &mut defects);
    defects
}

/// A rectangle, widened in every direction by a radius.
#[derive(Clone, Copy)]
struct Bounds {
    min: Point,
    max: Point,
    radius: f64,
}

impl Bounds {
    fn of(item: &Item, parent: Point) -> Bounds {
        let (x, y) = (parent.0 + item.at.0, parent.1 + item.at.1);
        match item.shape {
            Shape::Circle { radius } => Bounds { min: (x, y), max: (x, y), radius },
            Shape::Rect { width, height, radius } => Bounds {
                min: (x + radius, y + radius),
                max: (x + width - radius, y + height - radius),
                radius,
            },
            Shape::Text { ref text, font, anchor } => {
                let width = font.width(text);
                let left = match anchor {
                    Anchor::Start => x,
                    Anchor::Middle => x - width / 2.0,
                    Anchor::End => x - width,
                };
                Bounds {
                    min: (left, y - 0.75 * font.size),
                    max: (left + width, y + 0.05 * font.size),
                    radius: 0.0,
                }
            }
            _ => panic!("{item:?} has no bounds"),
        }
    }

    fn distance(self, (x, y): Point) -> f64 {
        let outside = |at: f64, min: f64, max: f64| (min - at).max(at - max).max(0.0);
        outside(x, self.min.0, self.max.0).hypot(outside(y, self.min.1, self.max.1)) - self.radius
    }

    fn contains(self, Bounds { min, max, .. }: Bounds) -> bool {
        // Coordinates are rounded to a tenth.
        [min, max, (min.0, max.1), (max.0, min.1)].into_iter().all(|corner| self.distance(corner) <= 0.1)
    }

    fn overlaps(self, other: Bounds) -> bool {
        self.min.0 < other.max.0
            && other.min.0 < self.max.0
            && self.min.1 < other.max.1
            && other.min.1 < self.max.1
    }
}

struct Label<'a> {
    text: &'a str,
    class: &'a str,
    size: f64,
    bounds: Bounds,
    /// The shape that it is written on.
    container: Option<Bounds>,
}

impl Label<'_> {
    fn defect(&self, list: &DisplayList) -> Option<String> {
        let viewport = Bounds { min: (0.0, 0.0), max: (list.width, list.height), radius: 0.0 };
        let problem = match () {
            () if self.size * list.scale < TEXT_PIXELS_MIN => "is too small",
            () if !viewport.contains(self.bounds) => "is outside the viewport",
            () if self.container.is_some_and(|shape| !shape.contains(self.bounds)) => "is outside its box",
            () if matches!(self.class, "name" | "title") && self.text.ends_with('…') => {
                "is a truncated name"
            }
            () => return None,
        };
        Some(format!("{:?} {problem}", self.text))
    }
}

fn collect_labels<'a>(items: &'a [Item], parent: Point, time_us: u64, labels: &mut Vec<Label<'a>>) {
    let container = items
        .iter()
        .find(|item| ["body", "box"].contains(&&*item.class))
        .map(|item| Bounds::of(item, parent));
    for item in items {
        let (x, y) = item.origin(time_us);
        collect_labels(item.children(), (parent.0 + x, parent.1 + y), time_us, labels);
        if let Shape::Text { text, font, .. } = &item.shape
            && !text.is_empty()
        {
            let container = container.filter(|_| item.class != "figure caption");
            labels.push(Label {
                text,
                class: &item.class,
                size: font.size,
                bounds: Bounds::of(item, parent),
                container,
            });
        }
    }
}

fn target(list: &DisplayList, selection: Selection) -> &Item {
    let found =
        list.items().find(|item| item.target.as_ref().is_some_and(|target| target.selection == selection));
    found.unwrap_or_else(|| panic!("{selection:?} is not drawn"))
}

fn part<'a>(item: &'a Item, class: &str) -> Option<&'a Item> {
    item.children().iter().find(|child| child.class == class)
}

/// A message is named in its tooltip, stops early if it is lost, and never covers a label.
fn check_messages(list: &DisplayList, frame: &Frame, labels: &[Label<'_>], defects: &mut Vec<String>) {
    let mut behind = Vec::new();
    for layer in list.layers.iter().take_while(|layer| layer.key != "messages") {
        collect_labels(&layer.items, (0.0, 0.0), list.now_us, &mut behind);
    }
    defects.extend(behind.iter().map(|label| format!("{:?} is behind the messages", label.text)));
    for message in &frame.stage.messages {
        let item = target(list, Selection::Message(message.id));
        let name = format!("{} from {} to {}", message.kind, message.from, message.to);
        if !item.tooltip.to_lowercase().contains(&message.kind.to_lowercase()) {
            defects.push(format!("the tooltip of {name} does not name it"));
        }
        let disc = part(item, "disc").unwrap_or(item);
        let motion = disc.motion.as_ref().expect("a message moves");
        if message.fate == Fate::Lost && motion.to_us > message.sent_us.midpoint(message.due_us) {
            defects.push(format!("{name} is lost, but flies more than halfway"));
        }
        // Where there is room, a message with a letter does not even pass behind text that has no box.
        if let Some(Shape::Circle { radius: radius @ 8.0.. }) = part(disc, "body").map(|body| &body.shape)
            && list.width > 500.0
        {
            let route: Vec<Point> = (0..=16)
                .map(|at| motion.position(motion.from_us + (motion.to_us - motion.from_us) * at / 16))
                .collect();
            let bare = labels.iter().filter(|label| label.container.is_none());
            let crossed =
                bare.filter(|label| route.iter().any(|point| label.bounds.distance(*point) < *radius));
            defects.extend(crossed.map(|label| format!("{name} crosses {:?}", label.text)));
        }
    }
}

/// A node's outline and timer have one colour.
fn check_colours(list: &DisplayList, frame: &Frame, defects: &mut Vec<String>) {
    // The outline of an amber node is a darker shade of the same colour.
    let colour = |item: &Item| {
        item.style.stroke.map(|paint| if paint == Paint::Amber { Paint::Leader } else { paint })
    };
    for party in frame.stage.parties.iter().filter(|party| party.up && !party.paused) {
        let own = part(target(list, Selection::Party(party.address)), "body").and_then(colour);
        let timer = list.items().find(|item| item.key == format!("t{}", party.address));
        let others = timer.into_iter().filter(|item| colour(item) != own);
        defects.extend(others.map(|item| format!("{} and its {} differ in colour", party.name, item.class)));
    }
}
