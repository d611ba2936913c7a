//! The stage as a static picture that stands alone: no style sheet, no script, no font of its own.

use lamplight_draw::{KEYS_CLASS, circle_alone};

use super::Workbench;
use super::circle::Circle;
use super::draw::svg::{Theme, document, elements};
use super::draw::{self, Anchor, DisplayList, Font, Item, Layer, Paint, StageLayout, View};
use super::frame::{Annotations, Frame};
use super::model::Stage;
use super::stage::CIRCLE_RADIUS;
use crate::lang::{Lang, time};

/// The width and height of the space in which [`draw_circle`] draws, in units.
pub const SIDE: f32 = 760.0;

/// The width and height of the picture.
pub const SIZE: (f32, f32) = (860.0, 880.0);

/// The height of the headline and the margin around the stage, in pixels.
const HEAD: f64 = 100.0;
const MARGIN: f64 = 24.0;

/// Draws a run at its cursor, with the legend, the durable state of crashed nodes and any violation.
pub fn render(bench: &dyn Workbench, lang: Lang) -> String {
    let frame = bench.frame(lang);
    let list = StageLayout::default().redraw(&frame, bench.circle().as_deref(), &view(lang));
    page(list, &frame.stage)
}

/// Draws the stage, and the circle with its words in a language where keys are placed on one.
pub fn draw(stage: &Stage, circle: Option<(&Circle, Lang)>) -> String {
    page(without_legend(stage, circle), stage)
}

/// The same for a small picture: without keys, which nobody could see in it.
pub fn draw_small(stage: &Stage, circle: Option<(&Circle, Lang)>) -> String {
    let mut list = without_legend(stage, circle);
    for layer in &mut list.layers {
        layer.items.retain(|item| item.class != KEYS_CLASS);
    }
    page(list, stage)
}

/// The circle alone, as elements of a picture of [`SIDE`] units: for a figure that draws the rest by itself.
pub fn draw_circle(circle: &Circle, lang: Lang) -> String {
    let side = f64::from(SIDE);
    let items = circle_alone(circle, side, f64::from(CIRCLE_RADIUS) * side, lang);
    let mut list = DisplayList::new(side, side, "");
    list.layers.push(Layer::new("circle", items));
    elements(&list, Theme::Light)
}

/// [`draw_circle`] for a run at its cursor; empty if it has no circle.
pub fn render_circle(bench: &dyn Workbench, lang: Lang) -> String {
    bench.circle().map(|circle| draw_circle(&circle, lang)).unwrap_or_default()
}

/// A stage alone does not say which language it is in, so its picture has no legend.
fn without_legend(stage: &Stage, circle: Option<(&Circle, Lang)>) -> DisplayList {
    let (circle, lang) = circle.unzip();
    let mut view = view(lang.unwrap_or_default());
    view.legend = false;
    draw::stage(&Frame::new(stage.clone(), Annotations::default()), circle, &view)
}

fn view(lang: Lang) -> View {
    View::new(f64::from(SIZE.0) - 2.0 * MARGIN, f64::from(SIZE.1) - HEAD - MARGIN, lang)
}

/// The stage on an opaque background, below its headline and time.
fn page(mut list: DisplayList, stage: &Stage) -> String {
    let (width, height) = (f64::from(SIZE.0), f64::from(SIZE.1));
    let (left, top) = (MARGIN / list.scale, HEAD / list.scale);
    for layer in &mut list.layers {
        layer.items = vec![Item::group(std::mem::take(&mut layer.items)).at((left, top))];
    }
    let font = Font::regular(13.0);
    let lines = font.wrap(&stage.headline, list.width);
    (list.width, list.height) = (width / list.scale, height / list.scale);
    let mut head = vec![Item::rect((0.0, 0.0), list.width, list.height, 0.0).fill(Paint::Paper)];
    let mut baseline = 22.0;
    for line in lines.into_iter().take(3) {
        head.push(Item::text((left, baseline), line, font, Anchor::Start));
        baseline += 16.0;
    }
    let now = time(stage.now_us, Lang::default());
    head.push(Item::text((left, baseline), now, Font::regular(11.0), Anchor::Start).fill(Paint::Muted));
    list.layers.insert(0, Layer::new("head", head));
    list.label.clone_from(&stage.headline);
    document(&list, Theme::Light)
}
