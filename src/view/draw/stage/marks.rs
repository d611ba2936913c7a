//! Marks that the network layout and a system's own picture share.

use crate::area::Area;
use crate::kit::timeline::{BarKind, BarStyle};
use crate::list::Item;
use crate::model::Message;
use crate::palette::Paint;
use crate::path::{Path, Point, Segment};
use crate::turn;

pub(super) fn partition_line((from, to): (Point, Point)) -> Item {
    Item::line(from, to).key("partition").class("knife").stroke(Paint::Bad, 2.0).dash(7.0, 5.0)
}

pub(super) fn tooltip(message: &Message) -> String {
    let Message { kind, description, .. } = message;
    match description.get(..kind.len()) {
        _ if description.is_empty() => kind.to_string(),
        Some(start) if start.eq_ignore_ascii_case(kind) => description.clone(),
        _ => [kind, ": ", description].concat(),
    }
}

/// The outline of an area, clockwise from the top.
pub(super) fn perimeter(area: Area) -> Path {
    let Area { centre: (x, y), half, corner: radius } = area;
    let mut path = Path::through([(x, y - half.1)]);
    if area.is_circle() {
        path.push(Segment::Arc { centre: (x, y), radius, from: 0.0, to: 1.0 });
        return path;
    }
    for (right, down, from) in [(1.0, -1.0, 0.0), (1.0, 1.0, 0.25), (-1.0, 1.0, 0.5), (-1.0, -1.0, 0.75)] {
        let centre = (x + right * (half.0 - radius), y + down * (half.1 - radius));
        path.push(Segment::Line(turn::at(centre, radius, from)));
        path.push(Segment::Arc { centre, radius, from, to: from + 0.25 });
    }
    path.push(Segment::Line((x, y - half.1)));
    path
}

/// A bar that starts at `left` and is centered on `y`.
pub(super) fn bar(kind: &BarKind, (left, y): Point, width: f64, height: f64) -> Item {
    let (line, width, top) = (Paint::line(kind.tone), width.max(1.5), y - height / 2.0);
    match kind.style {
        BarStyle::Dashed => Item::line((left, y), (left + width, y)).stroke(line, 1.6).dash(3.0, 2.5),
        BarStyle::Outlined => {
            Item::rect((left, top), width, height, 2.0).fill(Paint::soft(kind.tone)).stroke(line, 1.2)
        }
        BarStyle::Solid => Item::rect((left, y - height * 0.2), width, height * 0.4, 0.0).fill(line),
        BarStyle::Hatched => {
            let mut strokes = Path::default();
            for start in (0..(width / 6.0).ceil() as u32).map(|step| left + 6.0 * f64::from(step)) {
                strokes.polyline([(start, top + height + 1.0), ((start + 4.0).min(left + width), top - 1.0)]);
            }
            Item::path(strokes).stroke(line, 1.2)
        }
    }
}
