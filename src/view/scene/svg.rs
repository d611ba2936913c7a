//! The stage as a static picture that stands alone: no style sheet, no script, no font of its own.

use super::Workbench;
use super::draw::svg::{Theme, document, elements};
use super::draw::{self, Anchor, DisplayList, Font, Item, Layer, Paint, View};
use super::frame::Frame;
use super::model::Stage;
use super::workbench::Layouts;
use crate::lang::{Lang, time};
use crate::say;

/// The width and height of the space in which [`render_circle`] draws, in units.
pub const SIDE: f64 = 760.0;

/// The width and height of a drawing of the network. A system's own picture has the size that its root element states.
pub const SIZE: (f32, f32) = (860.0, 880.0);

/// The height of the headline and the margin around the stage, in pixels.
const HEAD: f64 = 100.0;
const MARGIN: f64 = 24.0;

/// The stage of an export and of a widget's poster, in pixels. A picture that needs more height gets it.
const EXPORT_STAGE: (f64, f64) = (1_340.0, 520.0);
const POSTER_STAGE: (f64, f64) = (734.0, 470.0);

/// Draws a run at its cursor: the system's own picture, or its network if it has none. The headline, the time, the
/// legend and any violation are included.
pub fn render(bench: &dyn Workbench, lang: Lang) -> String {
    render_on(EXPORT_STAGE, Font::bold(20.0), bench, lang)
}

/// Like [`render`], at the width of a widget.
pub fn render_poster(bench: &dyn Workbench, lang: Lang) -> String {
    render_on(POSTER_STAGE, Font::bold(15.0), bench, lang)
}

/// The width and height, in pixels, of a document that this module has written.
pub fn size_of(document: &str) -> (f64, f64) {
    let length = |attribute: &str| document.split_once(attribute)?.1.split_once('"')?.0.parse().ok();
    length(" width=\"").zip(length(" height=\"")).unwrap_or((SIZE.0.into(), SIZE.1.into()))
}

/// A frame as an element for a page, whose colors it takes. The headline is its accessible name.
pub fn inline(frame: &Frame, view: &View) -> String {
    let mut list = draw::stage(frame, view);
    list.label.clone_from(&frame.stage.headline);
    document(&list, Theme::Themed)
}

fn render_on((width, height): (f64, f64), font: Font, bench: &dyn Workbench, lang: Lang) -> String {
    let (frame, step) = (bench.frame_for(Layouts::Picture, lang), bench.cursor());
    if frame.annotations.picture.is_none() {
        return page(draw::stage(&frame, &view(lang)), &frame.stage);
    }
    let mut view = View::new(width, height, lang);
    view.composed = true;
    view.acting = bench.sentences(step, step, lang).first().and_then(|sentence| sentence.address);
    let mut list = draw::stage(&frame, &view);

    let left = 1.1 * font.size;
    let ink = if frame.annotations.shows_harm() { Paint::Bad } else { Paint::Ink };
    let (mut head, mut baseline) = (Vec::new(), 0.5 * font.size);
    for line in font.wrap(frame.annotations.headline(&frame.stage), list.width - 2.0 * left) {
        baseline += 1.3 * font.size;
        head.push(Item::text((left, baseline), line, font, Anchor::Start).fill(ink));
    }
    baseline += 20.0;
    let now = time(frame.stage.now_us, lang);
    let now = say!(lang, "Step {step}, at {now}", "第 {step} 步，{now}");
    head.push(Item::text((left, baseline), now, Font::regular(13.0), Anchor::Start).fill(Paint::Muted));

    let top = baseline + 6.0;
    shift(&mut list, (0.0, top));
    list.height = (top + list.height + 0.6 * font.size).ceil();
    with_head(list, head, &frame.stage)
}

fn shift(list: &mut DisplayList, by: (f64, f64)) {
    for layer in &mut list.layers {
        layer.items = vec![Item::group(std::mem::take(&mut layer.items)).at(by)];
    }
}

/// The document, with an opaque background and these lines of text behind the stage.
fn with_head(mut list: DisplayList, mut head: Vec<Item>, stage: &Stage) -> String {
    head.insert(0, Item::rect((0.0, 0.0), list.width, list.height, 0.0).fill(Paint::Paper));
    list.layers.insert(0, Layer::new("head", head));
    list.label.clone_from(&stage.headline);
    document(&list, Theme::Light)
}

/// The picture of a run that places keys, as SVG elements in a square of [`SIDE`] units; empty for any other run.
pub fn render_circle(bench: &dyn Workbench, lang: Lang) -> String {
    let mut view = View::new(SIDE, SIDE, lang);
    view.composed = true;
    let draw = |_| elements(&draw::stage(&bench.frame_for(Layouts::Picture, lang), &view), Theme::Light);
    bench.circle().map(draw).unwrap_or_default()
}

fn view(lang: Lang) -> View {
    View::new(f64::from(SIZE.0) - 2.0 * MARGIN, f64::from(SIZE.1) - HEAD - MARGIN, lang)
}

/// The stage on an opaque background, below its headline and time.
fn page(mut list: DisplayList, stage: &Stage) -> String {
    let (width, height) = (f64::from(SIZE.0), f64::from(SIZE.1));
    let (left, top) = (MARGIN / list.scale, HEAD / list.scale);
    shift(&mut list, (left, top));
    let font = Font::regular(13.0);
    let lines = font.wrap(&stage.headline, list.width);
    (list.width, list.height) = (width / list.scale, height / list.scale);
    let mut head = Vec::new();
    let mut baseline = 22.0;
    for line in lines.into_iter().take(3) {
        head.push(Item::text((left, baseline), line, font, Anchor::Start));
        baseline += 16.0;
    }
    let now = time(stage.now_us, Lang::default());
    head.push(Item::text((left, baseline), now, Font::regular(11.0), Anchor::Start).fill(Paint::Muted));
    with_head(list, head, stage)
}
