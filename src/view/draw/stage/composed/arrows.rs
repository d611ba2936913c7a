//! Arrows, which messages, the ring and the key share.

use super::polyline::{length, point_at, prefix};
use crate::list::Item;
use crate::palette::Paint;
use crate::path::{Path, Point, distance};
use crate::stage::glyphs;

const HEAD_LENGTH: f64 = 9.0;

pub(super) fn plain_arrow(route: &[Point], paint: Paint) -> Vec<Item> {
    let shaft =
        Item::path(Path::through(prefix(route, length(route) - HEAD_LENGTH + 2.0))).stroke(paint, 1.4);
    std::iter::once(shaft).chain(arrowhead(route, paint)).collect()
}

/// It ends in a cross.
pub(super) fn lost_arrow(route: &[Point]) -> Vec<Item> {
    let end = length(route) - 6.0;
    let shaft = Item::path(Path::through(prefix(route, end))).stroke(Paint::Bad, 1.2).dash(4.0, 3.0);
    vec![shaft, glyphs::cross(5.0).at(point_at(route, end))]
}

pub(super) fn arrowhead(route: &[Point], paint: Paint) -> Option<Item> {
    let [.., from, tip] = *route else { return None };
    let length = distance(from, tip).max(0.1);
    let (x, y) = ((tip.0 - from.0) / length, (tip.1 - from.1) / length);
    let corner = |side: f64| (tip.0 - HEAD_LENGTH * x - side * y, tip.1 - HEAD_LENGTH * y + side * x);
    Some(Item::path(Path::through([corner(4.5), tip, corner(-4.5)])).class("head").fill(paint))
}
