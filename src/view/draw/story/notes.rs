//! What is written beside a lane or across all lanes: events, states and idle time.

use super::arrows::cross;
use super::columns::Columns;
use super::model::EventKind;
use super::sheet::{BOLD, Bounds, Figure, LINE_HEIGHT, MARGIN, TEXT, line};
use crate::kit::picture::Fill;
use crate::list::{Anchor, Font, Item};
use crate::model::{Cell, Tone};
use crate::palette::Paint;
use crate::path::{Path, Point};
use crate::stage::{alert, painted};

/// The distance from a lane to its label.
const OFFSET: f64 = 12.0;
const ALERT_WIDTH: f64 = 21.0;
const LINES_MAX: usize = 4;
const CELL_HEIGHT: f64 = 20.0;
const CELL_TEXT_WIDTH_MAX: f64 = 170.0;
const CELL_PADDING: f64 = 12.0;
const CELL_GAP: f64 = 2.0;
const ELLIPSIS_WIDTH: f64 = 16.0;

/// The space on one side of a lane.
#[derive(Clone, Copy)]
struct Side {
    x: f64,
    /// 1 for the right side and -1 for the left.
    direction: f64,
    room: f64,
}

impl Side {
    /// The sides where something fits before the next lane, or else before the edge, or else the wider side.
    fn choose(columns: &Columns<'_>, lane: usize, width: f64) -> Vec<Side> {
        let x = columns.x(lane);
        let sides = |(low, high): (f64, f64)| {
            [(1.0, high - x), (-1.0, x - low)].map(|(direction, room)| Side {
                x,
                direction,
                room: room - OFFSET - MARGIN,
            })
        };
        let (near, far) = (sides(columns.around(lane, columns.pitch)), sides((0.0, columns.width)));
        let [right, left] = far;
        [near, far]
            .into_iter()
            .map(|sides| sides.into_iter().filter(|side| width <= side.room).collect::<Vec<_>>())
            .find(|sides| !sides.is_empty())
            .unwrap_or_else(|| vec![if right.room >= left.room { right } else { left }])
    }

    /// The x at this distance from the start of the label.
    fn at(self, distance: f64) -> f64 {
        self.x + self.direction * (OFFSET + distance)
    }

    fn bounds(self, width: f64, top: f64, height: f64) -> Bounds {
        Bounds::new(self.at(0.0).min(self.at(width)) - 3.0, width + 6.0, top, height)
    }

    /// Ties a label to its lane.
    fn tick(self, paint: Paint) -> Item {
        Item::line((self.x, 0.0), (self.at(-4.0), 0.0)).stroke(paint, 1.2)
    }
}

fn style(kind: EventKind) -> (Font, Paint) {
    match kind {
        EventKind::Crash | EventKind::Warning => (BOLD, Paint::Bad),
        EventKind::Restart => (BOLD, Paint::Good),
        EventKind::Intervention => (BOLD, Paint::Ink),
        EventKind::Role(Tone::Member | Tone::Plain) => (BOLD, Paint::Muted),
        EventKind::Role(tone) => (BOLD, Paint::text(tone)),
        EventKind::Note => (TEXT, Paint::Muted),
    }
}

/// The symbol on the lane, for the kinds that have one.
pub(super) fn symbol(kind: EventKind, x: f64) -> Option<Item> {
    let polygon = |points: &[Point]| Item::path(Path::through(points.iter().copied())).at((x, 0.0));
    match kind {
        EventKind::Crash => Some(cross((x, 0.0), 5.5)),
        EventKind::Restart => Some(polygon(&[(0.0, -6.0), (6.0, 5.0), (-6.0, 5.0)]).fill(Paint::Good)),
        EventKind::Intervention => {
            Some(polygon(&[(0.0, -6.0), (6.0, 0.0), (0.0, 6.0), (-6.0, 0.0)]).fill(Paint::Ink))
        }
        EventKind::Role(_) | EventKind::Note | EventKind::Warning => None,
    }
}

/// The lines of a text and the width of the longest.
fn wrapped(text: &str, font: Font, room: f64) -> (Vec<String>, f64) {
    // The tolerance keeps a text that was measured to fit exactly on one line.
    let all = font.wrap(text, room + 0.01);
    let mut lines: Vec<String> = all.iter().take(LINES_MAX).map(|line| (*line).to_owned()).collect();
    if let Some(last) = lines.last_mut().filter(|_| all.len() > LINES_MAX) {
        *last = font.fit(&format!("{last}…"), room);
    }
    let width = lines.iter().map(|line| font.width(line)).fold(0.0, f64::max);
    (lines, width)
}

fn paragraph(lines: Vec<String>, x: f64, anchor: Anchor, kind: EventKind, whole: &str) -> Vec<Item> {
    let (font, paint) = style(kind);
    let item = |(index, text)| line((x, LINE_HEIGHT * index as f64), text, font, anchor);
    lines.into_iter().enumerate().map(|line| item(line).class("event").fill(paint).tooltip(whole)).collect()
}

pub(super) fn event(columns: &Columns<'_>, lane: usize, kind: EventKind, text: &str) -> Vec<Figure> {
    let (font, paint) = style(kind);
    let indent = if kind == EventKind::Warning { ALERT_WIDTH } else { 0.0 };
    let figure = |side: Side| {
        let (lines, width) = wrapped(text, font, side.room - indent);
        let height = LINE_HEIGHT * lines.len().max(1) as f64;
        let anchor = if side.direction > 0.0 { Anchor::Start } else { Anchor::End };
        let mut items = paragraph(lines, side.at(indent), anchor, kind, text);
        let symbol = symbol(kind, side.x);
        let marks = symbol.iter().map(|_| Bounds::new(side.x - 7.0, 14.0, -7.0, 14.0)).collect();
        items.push(symbol.unwrap_or_else(|| side.tick(paint)));
        if kind == EventKind::Warning {
            items.push(alert(Paint::Bad, Paint::OnBad).at((side.at(8.0), 0.0)));
        }
        Figure { items, labels: vec![side.bounds(indent + width, -LINE_HEIGHT / 2.0, height)], marks }
    };
    Side::choose(columns, lane, indent + font.width(text)).into_iter().map(figure).collect()
}

/// An event of the whole cluster, on a dashed line across all lanes.
pub(super) fn banner(columns: &Columns<'_>, kind: EventKind, text: &str) -> Figure {
    let (font, paint) = style(kind);
    let (lines, width) = wrapped(text, font, columns.width - 48.0);
    let (middle, height) = (columns.width / 2.0, LINE_HEIGHT * lines.len().max(1) as f64 + 4.0);
    let label = Bounds::new(middle - width / 2.0 - 6.0, width + 12.0, -10.0, height);
    let mut rule = Path::through([(MARGIN, 0.0), (label.left, 0.0)]);
    rule.polyline([(label.right, 0.0), (columns.width - MARGIN, 0.0)]);
    let mut items = paragraph(lines, middle, Anchor::Middle, kind, text);
    items.push(Item::path(rule).stroke(paint, 1.0).dash(2.0, 4.0));
    Figure { items, labels: vec![label], marks: vec![Bounds::new(0.0, columns.width, -10.0, height)] }
}

/// Idle time: a break in every lane, and its length after the last lane or else in the middle.
pub(super) fn gap(columns: &Columns<'_>, text: &str) -> Figure {
    let shown = TEXT.fit(text, columns.width - 2.0 * MARGIN);
    let (width, after) = (TEXT.width(&shown), columns.x(columns.lanes.len().saturating_sub(1)) + OFFSET);
    let left = if after + width <= columns.width - MARGIN { after } else { (columns.width - width) / 2.0 };
    let label = Bounds::new(left - 3.0, width + 6.0, -LINE_HEIGHT / 2.0, LINE_HEIGHT);
    let (mut strokes, mut labels) = (Path::default(), vec![label]);
    for x in (0..columns.lanes.len()).map(|lane| columns.x(lane)) {
        let opening = Bounds::new(x - 7.0, 14.0, -3.0, 6.0);
        if !opening.overlaps(label) {
            strokes.polyline([(x - 6.0, -1.0), (x + 6.0, -5.0)]);
            strokes.polyline([(x - 6.0, 5.0), (x + 6.0, 1.0)]);
            labels.push(opening);
        }
    }
    let items = vec![
        Item::path(strokes).stroke(Paint::Muted, 1.2),
        line((left, 0.0), shown, TEXT, Anchor::Start).class("gap").fill(Paint::Muted).tooltip(text),
    ];
    Figure { items, labels, marks: vec![Bounds::new(0.0, columns.width, -9.0, 18.0)] }
}

pub(super) fn tile(corner: Point, width: f64, height: f64, is_settled: bool, tone: Tone) -> Item {
    let fill = if is_settled { Fill::Filled } else { Fill::Outlined };
    painted(Item::rect(corner, width, height, 4.0).class("tile"), fill, tone)
}

/// A row of cells. If it is too long, an ellipsis replaces the oldest.
pub(super) fn state(columns: &Columns<'_>, lane: usize, cells: &[Cell]) -> Vec<Figure> {
    let pitch = |text: &str| TEXT.width(text) + CELL_PADDING + CELL_GAP;
    let whole: f64 = cells.iter().map(|cell| pitch(&TEXT.fit(&cell.text, CELL_TEXT_WIDTH_MAX))).sum();
    let figure = |side: Side| {
        let is_cut = whole > side.room;
        let room = if is_cut { side.room - ELLIPSIS_WIDTH } else { f64::INFINITY };
        let text_room = CELL_TEXT_WIDTH_MAX.min(room - CELL_PADDING - CELL_GAP - 1.0);
        let (mut shown, mut width) = (Vec::new(), 0.0);
        for cell in cells.iter().rev() {
            let text = TEXT.fit(&cell.text, text_room);
            if width + pitch(&text) > room {
                break;
            }
            width += pitch(&text);
            shown.push((cell, text));
        }
        let indent = if shown.len() < cells.len() { ELLIPSIS_WIDTH } else { 0.0 };
        let left = side.at(0.0).min(side.at(indent + width));
        let mut items = vec![side.tick(Paint::Muted)];
        if indent > 0.0 {
            items.push(line((left, 0.0), "…", TEXT, Anchor::Start).fill(Paint::Muted));
        }
        let mut x = left + indent;
        for (cell, text) in shown.into_iter().rev() {
            let (width, tooltip) =
                (pitch(&text) - CELL_GAP, if cell.hint.is_empty() { &cell.text } else { &cell.hint });
            let ink = if cell.tone == Tone::Bad { Paint::Bad } else { Paint::Ink };
            items.push(
                tile((x, -CELL_HEIGHT / 2.0), width, CELL_HEIGHT, cell.settled, cell.tone).tooltip(tooltip),
            );
            items.push(
                line((x + width / 2.0, 0.0), text, TEXT, Anchor::Middle)
                    .class("value")
                    .fill(ink)
                    .tooltip(tooltip),
            );
            x += width + CELL_GAP;
        }
        let labels = vec![side.bounds(indent + width, -CELL_HEIGHT / 2.0 - 1.0, CELL_HEIGHT + 2.0)];
        Figure { items, labels, marks: Vec::new() }
    };
    Side::choose(columns, lane, whole).into_iter().map(figure).collect()
}
