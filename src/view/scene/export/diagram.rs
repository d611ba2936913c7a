//! The space-time diagram as a static picture that stands alone, in the colours of the light theme.

use crate::scene::Lang;
use crate::scene::draw::diagram::{Axes, Diagram, Extent, Filter, FlowQuery, initial_rows};
use crate::scene::draw::svg::{Theme, document};
use crate::scene::draw::{Item, Layer, Paint};
use crate::scene::names::name_lanes;
use crate::scene::workbench::Workbench;

/// The distance between two lanes.
const LANE: f64 = 84.0;
/// The width of both margins together.
const MARGINS: f64 = 128.0;
/// The height of the picture.
const HEIGHT: f64 = 980.0;
/// The most arrows that are drawn.
const ARROWS_MAX: u32 = 4_000;

/// A picture with its size.
#[derive(Clone, PartialEq, Debug)]
pub struct Picture {
    /// The SVG.
    pub svg: String,
    /// Its width in pixels.
    pub width: f64,
    /// Its height in pixels.
    pub height: f64,
}

/// Draws what lies between two moments, with the cursor where it is.
pub fn draw(bench: &dyn Workbench, from_us: u64, to_us: u64, lang: Lang) -> Picture {
    draw_filtered(bench, from_us, to_us, Filter::default(), lang)
}

/// The same with the reader's choice of messages.
pub fn draw_filtered(bench: &dyn Workbench, from_us: u64, to_us: u64, filter: Filter, lang: Lang) -> Picture {
    // Beyond what is recorded there is nothing to draw, however far the window reaches.
    let end_us = bench.recorded_us();
    let from_us = from_us.min(end_us);
    let to_us = to_us.min(end_us).max(from_us + 1);
    let extent = Extent::Between { from_us, to_us, rows: initial_rows(HEIGHT) };
    let mut flow = bench.flow(&FlowQuery { extent, filter, now_us: bench.now_us(), arrows_max: ARROWS_MAX });
    name_lanes(&mut flow.data, &bench.stage(lang), &bench.naming(), lang);
    let width = MARGINS + LANE * flow.data.lanes.len().saturating_sub(1) as f64;
    let [top_us, bottom_us] = [from_us, to_us].map(|time_us| flow.scale.fold(time_us));
    let axes = Axes::new(&flow.data.lanes, (width, HEIGHT), top_us, bottom_us - top_us);
    let mut list = Diagram::of_flow(&flow, axes.folded(&flow.scale).labelled(), bench.now_us(), lang).list();
    let background = Item::rect((0.0, 0.0), width, HEIGHT, 0.0).fill(Paint::Paper);
    list.layers.insert(0, Layer::new("background", vec![background]));
    Picture { svg: document(&list, Theme::Light), width, height: HEIGHT }
}
