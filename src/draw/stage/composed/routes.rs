//! Finds a line between two machines that goes around everything else.

use std::cell::RefCell;

use super::rect::{Rect, within};
use crate::area::Area;
use crate::path::{Point, distance, lerp};

/// The distance between a route and a box that it follows.
const CLEARANCE: f64 = 7.0;
/// What a bend and a crossed box cost, in units of length.
const BEND_COST: f64 = 30.0;
const CROSSING_COST: f64 = 400.0;
/// With more obstacles than this, routes are straight.
const OBSTACLES_MAX: usize = 48;
const KNOWN_MAX: usize = 256;

#[derive(Clone, Debug)]
struct Known {
    ends: (Area, Area),
    route: Vec<Point>,
}

#[derive(Clone, Debug)]
pub(super) struct Routes {
    room: Point,
    obstacles: Vec<Area>,
    known: RefCell<Vec<Known>>,
}

impl Routes {
    /// Keeps the routes of the previous frame if nothing has moved.
    pub(super) fn new(room: Point, obstacles: Vec<Area>, previous: Option<Routes>) -> Routes {
        let same = previous.filter(|previous| previous.room == room && previous.obstacles == obstacles);
        same.unwrap_or(Routes { room, obstacles, known: RefCell::default() })
    }

    pub(super) fn obstacles(&self) -> &[Area] {
        &self.obstacles
    }

    pub(super) fn room(&self) -> Point {
        self.room
    }

    /// The corners of the route, from the edge of one machine to the edge of the other.
    pub(super) fn between(&self, from: Area, to: Area) -> Vec<Point> {
        if self.obstacles.len() > OBSTACLES_MAX {
            return straight(from, to).to_vec();
        }
        let mut known = self.known.take();
        let found = known.iter().find(|known| known.ends == (from, to)).map(|known| known.route.clone());
        let route = found.unwrap_or_else(|| {
            let route = self.search(from, to);
            if known.len() < KNOWN_MAX {
                known.push(Known { ends: (from, to), route: route.clone() });
            }
            route
        });
        self.known.replace(known);
        route
    }

    fn search(&self, from: Area, to: Area) -> Vec<Point> {
        let (a, b) = (Rect::of(from), Rect::of(to));
        let mut direct: Vec<Vec<Point>> = Vec::new();
        // Round machines are peers on a ring, where lines point at the centers.
        match [from, to].map(|area| area.corner > 12.0 || area.is_circle()) {
            [true, true] => return straight(from, to).to_vec(),
            [false, false] => direct.extend(both_ways(a, b, facing)),
            _ => {}
        }
        direct.push(straight(from, to).to_vec());
        if let Some(free) = direct.iter().find(|route| self.crossings(route, from, to) == 0) {
            return free.clone();
        }
        let boxes: Vec<Rect> = self.obstacles.iter().map(|area| Rect::of(*area)).collect();
        let xs = channels(boxes.iter().copied(), self.room.0);
        let ys = channels(boxes.iter().copied().map(transpose), self.room.1);
        let sideways = detours(a, b, &xs);
        let upright = detours(transpose(a), transpose(b), &ys).into_iter().map(flip);
        let cost = |route: &[Point]| {
            length(route)
                + BEND_COST * route.len() as f64
                + CROSSING_COST * self.crossings(route, from, to) as f64
        };
        let costed = direct.into_iter().chain(sideways).chain(upright).map(|route| (cost(&route), route));
        costed.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, route)| route).unwrap_or_default()
    }

    fn crossings(&self, route: &[Point], from: Area, to: Area) -> usize {
        let crosses = |area: &&Area| {
            let is_end = **area == from || **area == to;
            let margin = 0.3 * area.corner + if is_end { 1.0 } else { -2.0 };
            let rect = Rect::of(**area).inset(margin, margin);
            legs(route).any(|(a, b)| intersects(rect, a, b))
        };
        self.obstacles.iter().filter(crosses).count()
    }
}

fn transpose(rect: Rect) -> Rect {
    Rect::new(rect.y, rect.x, rect.height, rect.width)
}

fn flip(route: Vec<Point>) -> Vec<Point> {
    route.into_iter().map(|(x, y)| (y, x)).collect()
}

fn both_ways(a: Rect, b: Rect, routes: fn(Rect, Rect) -> Vec<Vec<Point>>) -> Vec<Vec<Point>> {
    let mut all = routes(a, b);
    all.extend(routes(transpose(a), transpose(b)).into_iter().map(flip));
    all
}

/// Lines between the facing sides of boxes that are side by side. The two directions take different heights.
fn facing(a: Rect, b: Rect) -> Vec<Vec<Point>> {
    let (start, end, side) = match () {
        () if a.right() <= b.x => (a.right(), b.x, -1.0),
        () if b.right() <= a.x => (a.x, b.right(), 1.0),
        () => return Vec::new(),
    };
    let (top, bottom) = (a.y.max(b.y), a.bottom().min(b.bottom()));
    if bottom - top >= 24.0 {
        let level = |share: f64| {
            let y = (top + bottom) / 2.0 + side * share * (bottom - top);
            vec![(start, y), (end, y)]
        };
        return vec![level(if bottom - top < 110.0 { 0.25 } else { 0.2 }), level(0.4), level(0.0)];
    }
    if (end - start).abs() < 24.0 {
        return Vec::new();
    }
    let height = |own: Rect, other: Rect| {
        let middle = own.center().1;
        within(middle + 0.2 * (other.center().1 - middle) + side * 8.0, own.y + 8.0, own.bottom() - 8.0)
    };
    vec![vec![(start, height(a, b)), (end, height(b, a))]]
}

/// The positions just left and right of all boxes.
fn channels(boxes: impl Iterator<Item = Rect>, limit: f64) -> Vec<f64> {
    let mut places: Vec<f64> = Vec::new();
    for place in boxes.flat_map(|rect| [rect.x - CLEARANCE, rect.right() + CLEARANCE]) {
        if (1.0..limit - 1.0).contains(&place) && places.iter().all(|known| (known - place).abs() > 4.0) {
            places.push(place);
        }
    }
    places
}

/// Routes along one of these vertical channels. They leave a box through its side, top or bottom.
fn detours(a: Rect, b: Rect, channels: &[f64]) -> Vec<Vec<Point>> {
    let side = if a.y < b.y { 1.0 } else { -1.0 };
    let exits = |own: Rect, other: Rect, x: f64| {
        let near = within(x, own.x + 16.0, own.right() - 16.0);
        let (edge, beyond) = if other.y > own.y {
            (own.bottom(), own.bottom() + 2.0 * CLEARANCE)
        } else {
            (own.y, own.y - 2.0 * CLEARANCE)
        };
        let y = own.center().1 + side * 5.0;
        match () {
            () if near == x => vec![vec![(x, edge)]],
            () if (own.x..own.right()).contains(&x) => Vec::new(),
            () => vec![
                vec![(if x < own.x { own.x } else { own.right() }, y), (x, y)],
                vec![(near, edge), (near, beyond), (x, beyond)],
            ],
        }
    };
    let mut routes = Vec::new();
    for x in channels {
        for start in exits(a, b, *x) {
            let ends = exits(b, a, *x).into_iter();
            routes.extend(ends.map(|end| start.iter().copied().chain(end.into_iter().rev()).collect()));
        }
    }
    routes
}

/// The line between two centers, cut at the outlines and moved to its right so that the two directions stay apart.
pub(super) fn straight(from: Area, to: Area) -> [Point; 2] {
    let (a, b) = (from.centre, to.centre);
    let shift = 0.2 * from.half.1.min(to.half.1).min(30.0) / distance(a, b).max(1.0);
    let (right, down) = ((a.1 - b.1) * shift, (b.0 - a.0) * shift);
    let (a, b) = ((a.0 + right, a.1 + down), (b.0 + right, b.1 + down));
    [edge(from, a, b), edge(to, b, a)]
}

/// Where a line from inside an area leaves it, by bisection.
fn edge(area: Area, inside: Point, outside: Point) -> Point {
    let (mut low, mut high) = (0.0, 1.0);
    for _ in 0..9 {
        let middle = f64::midpoint(low, high);
        if area.gap(Area::circle(lerp(inside, outside, middle), 0.0)) < 4.0 {
            low = middle
        } else {
            high = middle
        }
    }
    lerp(inside, outside, high)
}

/// Whether a line passes through a box (Liang–Barsky clipping).
fn intersects(rect: Rect, a: Point, b: Point) -> bool {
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

fn legs(route: &[Point]) -> impl Iterator<Item = (Point, Point)> {
    route.iter().copied().zip(route.iter().copied().skip(1))
}

fn length(route: &[Point]) -> f64 {
    legs(route).map(|(a, b)| distance(a, b)).sum()
}

/// The point at a fraction of a route's length.
pub(super) fn midway(route: &[Point], fraction: f64) -> Point {
    let mut left = length(route) * fraction;
    for (a, b) in legs(route) {
        let leg = distance(a, b);
        if left <= leg && leg > 0.0 {
            return lerp(a, b, left / leg);
        }
        left -= leg;
    }
    route.last().copied().unwrap_or_default()
}

/// The corners of the first half of a route.
pub(super) fn first_half(route: &[Point]) -> Vec<Point> {
    let mut left = length(route) / 2.0;
    let passed = legs(route).map_while(|(a, b)| {
        let is_reached = left > 0.0;
        left -= distance(a, b);
        is_reached.then_some(a)
    });
    passed.chain([midway(route, 0.5)]).collect()
}
