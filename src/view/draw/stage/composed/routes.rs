//! The path between two machines: straight if nothing is in the way, and otherwise one curve.
//!
//! A path depends only on its ends and the layout, never on other messages. Each direction keeps to its right.

use std::cell::RefCell;

use super::polyline::{direction, heading, legs, length, midway, moved, right_of};
use super::rect::{Rect, within};
use crate::area::Area;
use crate::path::{Point, distance, lerp};

/// How far each direction is from the middle of its link.
const LANE: f64 = 4.5;
/// The distance between a machine and the end of a path, and between a path and the edge of the stage.
const CLEARANCE: f64 = 4.0;
/// A path meets a card this far from its corners.
const CORNER_GAP: f64 = 22.0;
/// On a shorter path, a message hardly moves.
const LENGTH_MIN: f64 = 44.0;
/// The shortest straight path between two cards.
const HOP_MIN: f64 = 18.0;
/// What each missing or hidden unit costs, in units of length.
const SHORT_COST: f64 = 9.0;
const HIDDEN_COST: f64 = 8.0;
/// What each unit costs by which a curve is flatter than usual. Curves of the usual depth nest, and so stay apart.
const FLAT_COST: f64 = 2.5;
/// Between cards, a curve that leaves both on the same side is easier to follow.
const BOW_COST: f64 = 120.0;
const LABEL_WIDTH_MAX: f64 = 170.0;
/// The room for the name of a party that the picture leaves out.
pub(super) const NAME_SIZE: Point = (30.0, 18.0);
const CURVE_LEGS: u8 = 16;
/// With more obstacles than this, paths are straight.
const OBSTACLES_MAX: usize = 48;
const KNOWN_MAX: usize = 256;
pub(super) const SIDES: [Point; 4] = [(-1.0, 0.0), (0.0, -1.0), (1.0, 0.0), (0.0, 1.0)];

/// Waypoints at equal distances, from the edge of one machine to the edge of the other.
pub(super) type Route = Vec<Point>;

#[derive(Clone, Copy, PartialEq, Debug)]
struct Link {
    from: Area,
    to: Area,
}

#[derive(Clone, Debug)]
pub(super) struct Routes {
    room: Point,
    obstacles: Vec<Area>,
    known: RefCell<Vec<(Link, Route)>>,
}

impl Routes {
    /// Keeps the routes of the previous frame if nothing has moved.
    pub(super) fn new(room: Point, mut obstacles: Vec<Area>, previous: Option<Routes>) -> Routes {
        // Labels come and go, and must not move a path.
        obstacles.retain(|area| area.corner > 0.0 || 2.0 * area.half.0 > LABEL_WIDTH_MAX);
        let same = previous.filter(|old| old.room == room && old.obstacles == obstacles);
        same.unwrap_or(Routes { room, obstacles, known: RefCell::default() })
    }

    pub(super) fn obstacles(&self) -> &[Area] {
        &self.obstacles
    }

    pub(super) fn room(&self) -> Point {
        self.room
    }

    pub(super) fn between(&self, from: Area, to: Area) -> Route {
        if from == to {
            // Several machines share this card.
            let reach = (from.half.0 - 4.0).min(40.0);
            let top = (from.centre.0, Rect::of(from).y);
            return vec![(top.0 - reach, top.1), (top.0 + reach, top.1)];
        }
        // Both directions follow the same line.
        if from.centre < to.centre {
            return in_lane(&self.middle_line(Link { from, to }));
        }
        let mut line = self.middle_line(Link { from: to, to: from });
        line.reverse();
        in_lane(&line)
    }

    /// A short path between a machine and a party that the picture leaves out.
    pub(super) fn offstage(&self, machine: Area, is_outgoing: bool) -> Route {
        let mut line = self.remembered(Link { from: machine, to: machine }, || self.stub(machine));
        if !is_outgoing {
            line.reverse();
        }
        in_lane(&line)
    }

    /// A line from a machine into free space, with room for a name at its end.
    fn stub(&self, machine: Area) -> Route {
        let middle = (self.room.0 / 2.0, self.room.1 / 2.0);
        let mut candidates = Vec::new();
        for side in SIDES {
            let depth = side.0.abs() * NAME_SIZE.0 + side.1.abs() * NAME_SIZE.1;
            for toward in [machine.centre, (0.0, 0.0), self.room] {
                let start = side_port(machine, side, toward);
                for times in [0.6, 1.0, 1.5, 2.5] {
                    let far = self.inside(moved(start, side, times * LENGTH_MIN + depth));
                    let end = self.inside(moved(start, side, (distance(start, far) - depth).max(CLEARANCE)));
                    let name = Area::rect(moved(far, side, -depth / 2.0), NAME_SIZE.0, NAME_SIZE.1);
                    let covered = self.obstacles.iter().filter(|other| other.gap(name) <= 0.0).count() as f64;
                    let cost = HIDDEN_COST * (self.hidden(&[start, end]) + covered * LENGTH_MIN);
                    // Other messages use the middle of the stage.
                    candidates
                        .push((cost - distance(start, end) - distance(end, middle) / 4.0, vec![start, end]));
                }
            }
        }
        cheapest(candidates)
    }

    fn middle_line(&self, link: Link) -> Route {
        if self.obstacles.len() > OBSTACLES_MAX {
            return straight(link.from, link.to);
        }
        self.remembered(link, || self.search(link))
    }

    fn remembered(&self, link: Link, search: impl FnOnce() -> Route) -> Route {
        let mut known = self.known.take();
        let found = known.iter().find(|(other, _)| *other == link).map(|(_, route)| route.clone());
        let route = found.unwrap_or_else(|| {
            let route = search();
            if known.len() < KNOWN_MAX {
                known.push((link, route.clone()));
            }
            route
        });
        self.known.replace(known);
        route
    }

    fn search(&self, Link { from, to }: Link) -> Route {
        let penalty = |route: &[Point]| {
            SHORT_COST * (LENGTH_MIN - length(route)).max(0.0) + HIDDEN_COST * self.hidden(route)
        };
        let direct = straight(from, to);
        if self.ends_at_neighbor(&direct, from, to) {
            let centered = vec![edge(from, from.centre, to.centre), edge(to, to.centre, from.centre)];
            if penalty(&centered) == 0.0 && !self.ends_at_neighbor(&centered, from, to) {
                return centered;
            }
        }
        // Between two cards that face each other, a short line is clearer than a detour along the stage's edge.
        let is_short_hop =
            !from.is_circle() && !to.is_circle() && length(&direct) >= HOP_MIN && self.hidden(&direct) == 0.0;
        if is_short_hop || penalty(&direct) == 0.0 {
            return direct;
        }
        // A line behind a card would hide its messages and its wall, so even a very flat curve is better.
        let is_hidden = self.hidden(&direct) > 0.9 * length(&direct);
        let divisors: &[f64] = if is_hidden { &[1.0, 2.0, 4.0] } else { &[1.0, 2.0] };
        let mut candidates = vec![(length(&direct) + penalty(&direct), direct)];
        let mut add = |controls: [Point; 4], extra: f64| {
            let route: Route = curve(controls).map(|point| self.inside(point)).collect();
            candidates.push((length(&route) + penalty(&route) + extra, route));
        };
        let apart = distance(from.centre, to.centre);
        for side in SIDES {
            let start = side_port(from, side, to.centre);
            let end = side_port(to, side, from.centre);
            // A curve reaches three quarters of the way to its control points.
            let free = distance(start, self.inside(moved(start, side, 110.0))) / 0.75;
            let usual = (20.0 + 0.4 * distance(start, end)).min(110.0);
            let depth = usual.min(free * (0.35 + apart / 450.0).min(1.0));
            for depth in divisors.iter().map(|divisor| depth / divisor) {
                add(
                    [start, moved(start, side, depth), moved(end, side, depth), end],
                    FLAT_COST * (usual - depth),
                );
            }
        }
        let across = right_of(direction(from.centre, to.centre));
        for bow in [50.0, -50.0, 110.0, -110.0, 190.0, -190.0, 290.0, -290.0] {
            let [first, second] = [0.25, 0.75].map(|at| moved(lerp(from.centre, to.centre, at), across, bow));
            let apex = moved(lerp(from.centre, to.centre, 0.5), across, 0.8 * bow);
            let is_clear = |machine: Area, control| machine.gap(Area::circle(control, CORNER_GAP)) > 0.0;
            if self.inside(apex) == apex && is_clear(from, first) && is_clear(to, second) {
                add(
                    [port(from, first), first, second, port(to, second)],
                    if from.is_circle() || to.is_circle() { 0.0 } else { BOW_COST },
                );
            }
        }
        let best = cheapest(candidates);
        if best.len() > 2 { evenly(&best) } else { best }
    }

    /// Whether a straight line ends so close to a third machine that it seems to lead there.
    fn ends_at_neighbor(&self, ends: &[Point], from: Area, to: Area) -> bool {
        let mut others = self.obstacles.iter().filter(|area| area.gap(from) > 0.0 && area.gap(to) > 0.0);
        others.any(|area| ends.iter().any(|end| area.gap(Area::circle(*end, LANE)) < CLEARANCE))
    }

    /// How much of a route is behind parts of the picture.
    fn hidden(&self, route: &[Point]) -> f64 {
        let is_hidden = |(a, b): &(Point, Point)| {
            self.obstacles.iter().any(|area| {
                let reach = Area::circle(lerp(*a, *b, 0.5), distance(*a, *b) / 2.0);
                let touches = |at: f64| area.gap(Area::circle(lerp(*a, *b, at), 0.0)) < CLEARANCE - 1.0;
                area.gap(reach) < CLEARANCE && [0.15, 0.5, 0.85].into_iter().any(touches)
            })
        };
        let samples = if route.len() > 2 { route.to_vec() } else { evenly(route) };
        legs(&samples).filter(is_hidden).map(|(a, b)| distance(a, b)).sum()
    }

    fn inside(&self, (x, y): Point) -> Point {
        let margin = CLEARANCE + LANE;
        (within(x, margin, self.room.0 - margin), within(y, margin, self.room.1 - margin))
    }
}

fn cheapest(candidates: Vec<(f64, Route)>) -> Route {
    candidates.into_iter().min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, route)| route).unwrap_or_default()
}

fn fractions() -> impl Iterator<Item = f64> {
    (0..=CURVE_LEGS).map(|at| f64::from(at) / f64::from(CURVE_LEGS))
}

fn evenly(route: &[Point]) -> Route {
    fractions().map(|at| midway(route, at)).collect()
}

/// A cubic Bézier curve, by de Casteljau's algorithm.
fn curve([a, b, c, d]: [Point; 4]) -> impl Iterator<Item = Point> {
    fractions().map(move |at| {
        let middle = lerp(b, c, at);
        lerp(lerp(lerp(a, b, at), middle, at), lerp(middle, lerp(c, d, at), at), at)
    })
}

fn in_lane(line: &[Point]) -> Route {
    let last = line.len().saturating_sub(1).max(1) as f64;
    let shifted =
        |(at, point): (usize, &Point)| moved(*point, right_of(heading(line, at as f64 / last)), LANE);
    line.iter().enumerate().map(shifted).collect()
}

fn straight(from: Area, to: Area) -> Route {
    // Aiming from the middle spreads the paths of a broadcast along the sender's edge.
    let start = core_point(from, lerp(from.centre, to.centre, 0.5));
    let end = core_point(to, lerp(to.centre, from.centre, 0.5));
    vec![edge(from, start, end), edge(to, end, start)]
}

/// The nearest point of a machine that is well inside its corners.
fn core_point(machine: Area, (x, y): Point) -> Point {
    let gap = CORNER_GAP.max(2.0 * machine.corner);
    let core = Rect::of(machine).inset(gap.min(machine.half.0), gap.min(machine.half.1));
    (within(x, core.x, core.right()), within(y, core.y, core.bottom()))
}

fn port(machine: Area, toward: Point) -> Point {
    edge(machine, core_point(machine, toward), toward)
}

fn side_port(machine: Area, side: Point, toward: Point) -> Point {
    let start = core_point(machine, toward);
    edge(machine, start, moved(start, side, 2.0 * (machine.half.0 + machine.half.1 + CLEARANCE)))
}

/// Where a line from inside an area leaves it, by bisection.
fn edge(area: Area, inside: Point, outside: Point) -> Point {
    let (mut low, mut high) = (0.0, 1.0);
    for _ in 0..11 {
        let middle = f64::midpoint(low, high);
        if area.gap(Area::circle(lerp(inside, outside, middle), 0.0)) < CLEARANCE {
            low = middle
        } else {
            high = middle
        }
    }
    lerp(inside, outside, high)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_to_an_omitted_party_leaves_room_for_its_name() {
        let machines = [10.0, 160.0].map(|y| Rect::new(12.0, y, 311.0, 60.0).area(9.0));
        let route = Routes::new((335.0, 230.0), machines.to_vec(), None).offstage(machines[0], true);
        assert!(machines.iter().all(|it| it.gap(Area::circle(route[1], 0.0)) > NAME_SIZE.1));
    }

    #[test]
    fn a_slanted_path_ends_clear_of_its_receivers_neighbor() {
        let sender = Rect::new(15.0, 10.0, 164.0, 102.0).area(9.0);
        let [neighbor, receiver] = [15.0, 398.0].map(|x| Rect::new(x, 258.0, 377.0, 86.0).area(9.0));
        let routes = Routes::new((790.0, 360.0), vec![sender, neighbor, receiver], None);
        let tip = Area::circle(midway(&routes.between(sender, receiver), 1.0), 0.0);
        assert!(receiver.gap(tip) < 10.0 && neighbor.gap(tip) > CORNER_GAP);
    }

    #[test]
    fn a_path_joins_its_ends_and_avoids_the_machines_between_them() {
        let stacked = [10.0, 74.0, 138.0].map(|y| Rect::new(31.0, y, 290.0, 56.0).area(9.0));
        let side_by_side = [10.0, 120.0, 230.0].map(|x| Rect::new(x, 90.0, 90.0, 70.0).area(9.0));
        for machines @ [first, between, last] in [stacked, side_by_side] {
            let routes = Routes::new((335.0, 250.0), machines.to_vec(), None);
            let there = routes.between(first, last);
            let back = routes.between(last, first);
            let gap = |machine: Area, point: Point| machine.gap(Area::circle(point, 0.0));
            assert!(gap(first, there[0]) < 10.0 && gap(last, back[0]) < 10.0);
            assert!(there.iter().chain(&back).all(|point| gap(between, *point) > 0.0));
            assert!(distance(midway(&there, 0.5), midway(&back, 0.5)) > LANE);
        }
    }
}
