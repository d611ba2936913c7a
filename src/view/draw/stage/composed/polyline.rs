//! Geometry of lines through several points.

use super::rect::Rect;
use crate::area::Area;
use crate::path::{Point, distance, lerp};

/// Whether a line passes through a box (Liang–Barsky clipping).
pub(super) fn intersects(rect: Rect, a: Point, b: Point) -> bool {
    let (mut enters, mut leaves) = (0.0, 1.0);
    for (start, delta, low, high) in
        [(a.0, b.0 - a.0, rect.x, rect.right()), (a.1, b.1 - a.1, rect.y, rect.bottom())]
    {
        if delta == 0.0 {
            if start <= low || start >= high {
                return false;
            }
            continue;
        }
        let (first, second) = ((low - start) / delta, (high - start) / delta);
        (enters, leaves) = (first.min(second).max(enters), first.max(second).min(leaves));
    }
    enters < leaves
}

/// Whether a line passes through an area. Only a circle keeps its round shape here.
pub(super) fn touches(line: &[Point], area: Area) -> bool {
    legs(line).any(|(a, b)| match area.is_circle() {
        true => distance_to_leg(area.centre, a, b) < area.corner,
        false => intersects(Rect::of(area), a, b),
    })
}

pub(super) fn distance_to_leg(point: Point, start: Point, end: Point) -> f64 {
    let along = dot(direction(start, end), (point.0 - start.0, point.1 - start.1));
    distance(point, point_at(&[start, end], along))
}

pub(super) fn legs(route: &[Point]) -> impl Iterator<Item = (Point, Point)> {
    route.iter().copied().zip(route.iter().copied().skip(1))
}

pub(super) fn length(route: &[Point]) -> f64 {
    legs(route).map(|(a, b)| distance(a, b)).sum()
}

/// The point at a fraction of a route's length.
pub(super) fn midway(route: &[Point], fraction: f64) -> Point {
    point_at(route, length(route) * fraction)
}

/// The point at a distance from the start of a route.
pub(super) fn point_at(route: &[Point], along: f64) -> Point {
    let mut left = along.max(0.0);
    for (a, b) in legs(route) {
        let leg = distance(a, b);
        if left <= leg && leg > 0.0 {
            return lerp(a, b, left / leg);
        }
        left -= leg;
    }
    route.last().copied().unwrap_or_default()
}

/// The unit vector from one point toward another.
pub(super) fn direction(from: Point, to: Point) -> Point {
    let length = distance(from, to).max(0.001);
    ((to.0 - from.0) / length, (to.1 - from.1) / length)
}

/// A quarter turn clockwise on the screen.
pub(super) fn right_of((x, y): Point) -> Point {
    (-y, x)
}

pub(super) fn moved(point: Point, direction: Point, by: f64) -> Point {
    (point.0 + direction.0 * by, point.1 + direction.1 * by)
}

pub(super) fn dot(a: Point, b: Point) -> f64 {
    a.0 * b.0 + a.1 * b.1
}

/// The direction of a route at a fraction of its length.
pub(super) fn heading(route: &[Point], fraction: f64) -> Point {
    direction(midway(route, fraction - 0.02), midway(route, fraction + 0.02))
}

/// The first part of a route, of this length.
pub(super) fn prefix(route: &[Point], length: f64) -> Vec<Point> {
    let mut left = length;
    let passed = legs(route).map_while(|(a, b)| {
        let start = (left > 0.0).then_some(a);
        left -= distance(a, b);
        start
    });
    passed.chain([point_at(route, length)]).collect()
}

/// The fraction of a route's length at which it first crosses a line.
pub(super) fn crossing(route: &[Point], [start, end]: [Point; 2]) -> Option<f64> {
    let side = |from: Point, to: Point, at: Point| {
        dot(right_of((to.0 - from.0, to.1 - from.1)), (at.0 - from.0, at.1 - from.1))
    };
    let mut passed = 0.0;
    for (a, b) in legs(route) {
        let before = side(start, end, a);
        let after = side(start, end, b);
        if (before < 0.0) != (after < 0.0) && side(a, b, start) * side(a, b, end) <= 0.0 {
            return Some((passed + distance(a, b) * before / (before - after)) / length(route));
        }
        passed += distance(a, b);
    }
    None
}
