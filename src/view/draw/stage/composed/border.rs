//! The line that is equally far from two sets of areas. A wall follows it where no straight line separates them.

use super::polyline::{crossing, direction, legs, moved, right_of};
use super::rect::Rect;
use super::routes::Route;
use crate::area::Area;
use crate::path::{Point, distance, lerp};
use crate::turn;

/// The length of one leg of the line.
const STEP: f64 = 8.0;
const STEPS_MAX: usize = 400;
/// How far the line may turn at one point, in turns.
const BEND_MAX: f64 = 0.35;

/// Follows the border from the narrowest gap between the sides, until it closes or leaves `bounds` at both ends.
/// Returns `None` if that one line does not separate the sides.
pub(super) fn between(near: &[Area], far: &[Area], bounds: Rect) -> Option<Route> {
    let gap = |side: &[Area], point| {
        side.iter().map(|area| area.gap(Area::circle(point, 0.0))).fold(f64::MAX, f64::min)
    };
    let is_near = |point: Point| gap(near, point) < gap(far, point);
    let pairs = near.iter().flat_map(|a| far.iter().map(move |b| (a, b)));
    let (a, b) = pairs.min_by(|(a, b), (c, d)| a.gap(**b).total_cmp(&c.gap(**d)))?;
    let start = change_along(|at| lerp(a.centre, b.centre, at), is_near)?;
    let along = right_of(direction(a.centre, b.centre));

    let mut line = walk(start, along, bounds, is_near)?;
    if line.last() != Some(&start) {
        let back = walk(start, (-along.0, -along.1), bounds, is_near)?;
        line = back.into_iter().skip(1).rev().chain(line).collect();
    }
    // A line from the center itself would pass through `start`, and so cross two legs.
    let origin = (a.centre.0 + 0.37, a.centre.1 + 0.21);
    let is_across = |area: &Area| {
        legs(&line).filter(|(from, to)| crossing(&[origin, area.centre], [*from, *to]).is_some()).count() % 2
            == 1
    };
    (!near.iter().any(is_across) && far.iter().all(is_across)).then_some(line)
}

fn walk(start: Point, mut heading: Point, bounds: Rect, is_near: impl Fn(Point) -> bool) -> Option<Route> {
    let mut line = vec![start];
    let mut here = start;
    while line.len() < STEPS_MAX {
        let ahead = |at: f64| {
            let (right, back) = turn::at((0.0, 0.0), STEP, BEND_MAX * (2.0 * at - 1.0));
            moved(moved(here, heading, -back), right_of(heading), right)
        };
        let next = change_along(ahead, &is_near)?;
        if line.len() > 3 && distance(next, start) < STEP {
            line.push(start);
            return Some(line);
        }
        line.push(next);
        if !bounds.contains(Rect::around(next, 0.0, 0.0)) {
            return Some(line);
        }
        heading = direction(here, next);
        here = next;
    }
    None
}

/// Where a path from 0 to 1 changes sides, by bisection.
fn change_along(path: impl Fn(f64) -> Point, is_near: impl Fn(Point) -> bool) -> Option<Point> {
    let first = is_near(path(0.0));
    if first == is_near(path(1.0)) {
        return None;
    }
    let (mut low, mut high) = (0.0, 1.0);
    for _ in 0..9 {
        let middle = f64::midpoint(low, high);
        if is_near(path(middle)) == first { low = middle } else { high = middle }
    }
    Some(path(high))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn discs(places: &[Point]) -> Vec<Area> {
        places.iter().map(|place| Area::circle(*place, 20.0)).collect()
    }

    #[test]
    fn a_border_encloses_a_surrounded_node() {
        let around = discs(&[(50.0, 150.0), (150.0, 50.0), (250.0, 150.0), (150.0, 250.0)]);
        let line = between(&discs(&[(150.0, 150.0)]), &around, Rect::new(0.0, 0.0, 300.0, 300.0)).unwrap();
        assert_eq!(line.first(), line.last());
        assert!(line.iter().all(|point| (45.0..75.0).contains(&distance(*point, (150.0, 150.0)))));
    }

    #[test]
    fn alternating_nodes_have_no_single_border() {
        let near = discs(&[(50.0, 50.0), (250.0, 50.0)]);
        let far = discs(&[(150.0, 50.0), (350.0, 50.0)]);
        assert_eq!(between(&near, &far, Rect::new(0.0, 0.0, 400.0, 100.0)), None);
    }
}
