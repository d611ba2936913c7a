//! The stops of a figure as images for other tools: without motion, cropped alike, and with their captions.

use crate::list::{Anchor, DisplayList, Font, Item, Layer, Shape};
use crate::palette::Paint;
use crate::path::{Point, Segment};
use crate::svg::{self, Theme};

const FONT: Font = Font::regular(16.0);
const LINE_HEIGHT: f64 = 22.0;
const MARGIN: f64 = 12.0;
const BOLD_MIN: u16 = 550;
/// A narrow picture leaves its caption this much room.
const CAPTION_WIDTH_MIN: f64 = 300.0;

/// The top left and the bottom right corner.
type Bounds = (Point, Point);

/// One image for each picture and caption. All have the same size, so that nothing jumps between two slides.
pub fn slides(stops: &[(DisplayList, Option<&str>)]) -> Vec<DisplayList> {
    let whole = stops.iter().fold((0.0, 0.0), |(x, y), (list, _)| (list.width.max(x), list.height.max(y)));
    let part = |is_legend: bool| {
        let of_stop = |list: &DisplayList| {
            let layers = list.layers.iter().filter(|layer| (layer.key == "legend") == is_legend);
            Item::group(layers.flat_map(|layer| &layer.items).map(|it| frozen(it, list.now_us)).collect())
        };
        Vec::from_iter(stops.iter().map(|(list, _)| of_stop(list)))
    };
    let (drawings, legends) = (part(false), part(true));
    // The stage keeps room above its legend for messages that no stop may have.
    let gap = bounds(&legends, whole)
        .zip(bounds(&drawings, whole))
        .map(|(legend, drawing)| legend.0.1 - drawing.1.1);
    let lift = (gap.unwrap_or(0.0) - MARGIN).max(0.0);
    let joined = |(drawing, legend): (Item, Item)| Item::group(vec![drawing, legend.at((0.0, -lift))]);
    let pictures = Vec::from_iter(drawings.into_iter().zip(legends).map(joined));
    let ((left, top), (right, bottom)) = bounds(&pictures, whole).unwrap_or(((0.0, 0.0), whole));
    let has_captions = stops.iter().any(|(_, caption)| caption.is_some());
    let inner = (right - left).max(if has_captions { CAPTION_WIDTH_MIN } else { 0.0 });
    let captions = Vec::from_iter(
        stops.iter().map(|(_, caption)| caption.map(|it| FONT.wrap(it, inner)).unwrap_or_default()),
    );
    let lines = captions.iter().map(Vec::len).max().unwrap_or(0);
    let caption_top = bottom - top + 2.0 * MARGIN;
    let band = if lines == 0 { 0.0 } else { LINE_HEIGHT * lines as f64 + MARGIN };
    let (width, height) = ((inner + 2.0 * MARGIN).ceil(), (caption_top + band).ceil());
    let slide = |(index, picture): (usize, Item)| {
        let (own, caption) = stops.get(index)?;
        let line = |(number, text): (u16, &str)| {
            let baseline = caption_top + FONT.size + LINE_HEIGHT * f64::from(number);
            Item::text((MARGIN, baseline), text, FONT, Anchor::Start).fill(Paint::Ink)
        };
        let mut list = DisplayList::new(width, height, caption.unwrap_or(&own.label));
        list.layers = vec![
            Layer::new("paper", vec![Item::rect((0.0, 0.0), width, height, 0.0).fill(Paint::Paper)]),
            Layer::new("picture", vec![picture.at((MARGIN - left, MARGIN - top))]),
            Layer::new("caption", (0..).zip(captions.get(index)?.iter().copied()).map(line).collect()),
        ];
        Some(list)
    };
    pictures.into_iter().enumerate().filter_map(slide).collect()
}

/// A slide as SVG, in fonts that tools other than browsers know.
pub fn document(slide: &DisplayList) -> String {
    let is_chinese = |item: &Item| matches!(&item.shape, Shape::Text { text, .. } if text.chars().any(|it| it >= '\u{2e80}'));
    let mut items = Vec::from_iter(slide.items());
    let mut has_chinese = false;
    while let Some(item) = items.pop() {
        has_chinese |= is_chinese(item);
        items.extend(item.children());
    }
    svg::document_in(
        slide,
        Theme::Light,
        if has_chinese { svg::CHINESE_FONTS } else { "Helvetica, Arial, sans-serif" },
    )
}

/// The item as it is at this time.
fn frozen(item: &Item, time_us: u64) -> Item {
    let shape = match (&item.shape, item.outline(time_us)) {
        (Shape::Group { items }, _) => {
            Shape::Group { items: items.iter().map(|it| frozen(it, time_us)).collect() }
        }
        // resvg ignores a weight that is no multiple of 100.
        (Shape::Text { text, font, anchor }, _) => {
            let font = Font { weight: if font.weight >= BOLD_MIN { 700 } else { 400 }, ..*font };
            Shape::Text { text: text.clone(), font, anchor: *anchor }
        }
        (_, Some(outline)) => Shape::Path { d: outline.into_owned() },
        (shape, None) => shape.clone(),
    };
    Item { shape, at: item.origin(time_us), style: item.style, ..Item::group(Vec::new()) }
}

/// Points whose bounds contain all that an item paints.
fn corners(item: &Item, parent: Point, points: &mut Vec<Point>) {
    let (x, y) = (parent.0 + item.at.0, parent.1 + item.at.1);
    item.children().iter().for_each(|child| corners(child, (x, y), points));
    if item.style.fill.or(item.style.stroke).is_none() {
        return;
    }
    let mut around = |(dx, dy): Point, reach: f64| {
        points.extend([(x + dx - reach, y + dy - reach), (x + dx + reach, y + dy + reach)])
    };
    match &item.shape {
        Shape::Rect { width, height, .. } => {
            [(0.0, 0.0), (*width, *height)].into_iter().for_each(|it| around(it, 0.0))
        }
        Shape::Circle { radius } => around((0.0, 0.0), *radius),
        Shape::Path { d } => d.segments().iter().for_each(|segment| match *segment {
            Segment::Move(point) | Segment::Line(point) => around(point, 0.0),
            Segment::Arc { centre: point, radius: reach, .. } | Segment::Square(point, reach) => {
                around(point, reach)
            }
        }),
        Shape::Text { text, font, anchor } => {
            let width = font.width(text);
            let start = match anchor {
                Anchor::Start => 0.0,
                Anchor::Middle => -width / 2.0,
                Anchor::End => -width,
            };
            [(start, -font.size), (start + width, 0.25 * font.size)]
                .into_iter()
                .for_each(|it| around(it, 0.0));
        }
        Shape::Group { .. } => {}
    }
}

/// The bounds of what the items paint within a picture of this size.
fn bounds(items: &[Item], (width, height): Point) -> Option<Bounds> {
    let mut points = Vec::new();
    items.iter().for_each(|item| corners(item, (0.0, 0.0), &mut points));
    let grown = |((left, top), (right, bottom)): Bounds, (x, y): Point| {
        ((x.min(left), y.min(top)), (x.max(right), y.max(bottom)))
    };
    let mut inside = points.iter().map(|(x, y)| (x.clamp(0.0, width), y.clamp(0.0, height)));
    inside.next().map(|first| inside.fold((first, first), grown))
}
