//! A message as a labeled arrow.

use super::columns::Columns;
use super::model::StoryMessage;
use super::sheet::{BOLD, Bounds, Figure, LINE_HEIGHT, MARGIN, TEXT, centered, line};
use crate::Lang;
use crate::list::{Anchor, Item};
use crate::palette::Paint;
use crate::path::{Path, Point};

/// How far an arrow descends.
pub(super) const DROP: f64 = 6.0;
/// A label may be this wide even if its arrow is shorter.
const LABEL_WIDTH: f64 = 340.0;
const WORD_SPACE: f64 = 5.0;

/// The start of an arrow: filled for a request, and hollow for a response.
pub(super) fn dot(at: Point, is_response: bool, paint: Paint) -> Item {
    Item::circle(at, 3.3).fill(if is_response { Paint::Raised } else { paint }).stroke(paint, 1.4)
}

pub(super) fn cross(at: Point, arm: f64) -> Item {
    Item::path(Path::cross(at, arm)).class("cross").stroke(Paint::Bad, 2.0).round()
}

fn head((x, y): Point, direction: f64, paint: Paint) -> Item {
    let base = x - 8.0 * direction;
    Item::path(Path::through([(x, y), (base, y - 4.0), (base, y + 3.6)])).fill(paint)
}

fn paint(message: &StoryMessage) -> Paint {
    if message.is_wrong || message.is_lost {
        Paint::Bad
    } else if message.from.node().and(message.to.node()).is_some() {
        Paint::Member
    } else {
        Paint::Ink
    }
}

pub(super) fn arrow(
    columns: &Columns<'_>,
    message: &StoryMessage,
    from: usize,
    to: usize,
    lang: Lang,
) -> Figure {
    let (start, lane, paint) = (columns.x(from), columns.x(to), paint(message));
    let direction = if to > from { 1.0 } else { -1.0 };
    let shortfall = if (message.is_lost || message.is_in_flight) && from != to {
        (columns.pitch * 0.2).max(9.0)
    } else {
        3.0
    };
    let (path, end, span) = if from == to {
        let (turn, end) = (start + 13.0, (start + shortfall, DROP + 2.0));
        (Path::through([(start, 0.0), (turn, 0.0), (turn, end.1), end]), end, (start, turn))
    } else {
        let end = (lane - shortfall * direction, DROP);
        let path = Path::through([(start, 0.0), (end.0 - 3.0 * direction, DROP)]);
        (path, end, (start.min(lane) + 8.0, start.max(lane) - 8.0))
    };
    let shaft = Item::path(path).class("arrow").stroke(paint, 1.5);
    let mut figure = label(columns, message, from, to, lang);
    figure.items.extend(if message.is_lost {
        [shaft.dash(4.0, 3.0), cross(end, 4.5)]
    } else if message.is_in_flight {
        [shaft.dash(4.0, 3.0), head(end, direction, paint)]
    } else {
        [shaft, head(end, direction, paint)]
    });
    figure.items.push(dot((start, 0.0), message.is_response, paint));
    figure.marks.push(Bounds::new(span.0, span.1 - span.0, -2.0, DROP + 6.0));
    figure.marks.push(Bounds::new(start - 4.0, 8.0, -4.0, 8.0));
    figure
}

/// The name and gist above the arrow: next to the sender if no lane crosses them there, and otherwise in the middle.
fn label(columns: &Columns<'_>, message: &StoryMessage, from: usize, to: usize, lang: Lang) -> Figure {
    let (start, end) = (columns.x(from), columns.x(to));
    let room = ((end - start).abs() - 16.0).max(LABEL_WIDTH).min(columns.width - 2.0 * MARGIN);
    let fate = &message.fate(lang);
    let room = room - TEXT.width(fate) - WORD_SPACE;
    let name = BOLD.fit(&message.name, room);
    let gist = TEXT.fit(&message.gist, room - BOLD.width(&name)) + fate;
    let gist = gist.trim_start();
    let name_width = BOLD.width(&name);
    let width = name_width + if gist.is_empty() { 0.0 } else { WORD_SPACE + TEXT.width(gist) };
    let is_in_first_gap = from != to && width <= columns.pitch - 12.0;
    let center = if is_in_first_gap {
        start + (columns.pitch / 2.0).copysign(end - start)
    } else {
        (start + end) / 2.0
    };
    let left = centered(center, width, MARGIN, columns.width - MARGIN);
    let (y, tooltip) = (-2.0 - LINE_HEIGHT / 2.0, message.label(lang));
    // The two parts meet at their anchors, so a narrower font opens no gap between them.
    let name = if gist.is_empty() {
        line((left + width / 2.0, y), name, BOLD, Anchor::Middle)
    } else {
        line((left + name_width, y), name, BOLD, Anchor::End)
    };
    let mut items = vec![name.class("name").fill(paint(message)).tooltip(&tooltip)];
    if !gist.is_empty() {
        let ink = if message.is_lost { Paint::Bad } else { Paint::Ink };
        let at = (left + name_width + WORD_SPACE, y);
        items.push(line(at, gist, TEXT, Anchor::Start).class("gist").fill(ink).tooltip(tooltip));
    }
    let labels = vec![Bounds::new(left - 2.0, width + 4.0, y - LINE_HEIGHT / 2.0, LINE_HEIGHT)];
    Figure { items, labels, marks: Vec::new() }
}
