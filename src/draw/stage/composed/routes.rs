//! Finds a line between two machines that goes around everything else.

use std::cell::RefCell;

use super::rect::{Rect, within};
use crate::area::Area;
use crate::path::{Point, distance, lerp};

/// The distance between a box and the inner track beside it, and between two tracks.
const CLEARANCE: f64 = 12.0;
const PITCH: f64 = 8.0;
/// What a stack of machines adds to the stage's margin, so that all tracks fit beside it.
pub(super) const GUTTER: f64 = 17.0;
/// How close a route may come to the edge of the stage, and to a box in a narrow passage.
const EDGE: f64 = 2.5;
const SQUEEZE: f64 = 5.0;
/// What a route in a margin or a gutter keeps from the edge if it can, so that its marks clear the frame of a violation.
const MARGIN_EDGE: f64 = 5.0;
const GUTTER_EDGE: f64 = 8.0;
/// The tracks of a narrow gutter start this close to the rows.
const CLEARANCE_MIN: f64 = 9.5;
/// A shorter last leg has no room for an arrowhead, and a shorter arrow has none for its shaft.
const LEG_MIN: f64 = 8.9;
const ARROW_MIN: f64 = 20.0;
/// What a bend, a cramped arrow and a crossed box cost, in units of length.
const BEND_COST: f64 = 30.0;
const CRAMPED_COST: f64 = 300.0;
const CROSSING_COST: f64 = 900.0;
/// With more obstacles than this, routes are straight.
const OBSTACLES_MAX: usize = 48;
const KNOWN_MAX: usize = 256;

/// One of the parallel routes between two machines. Each has its own channels and its own places on a card's edge.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Track {
    Inner,
    Middle,
    Outer,
}

impl Track {
    fn pick<T>(self, [inner, middle, outer]: [T; 3]) -> T {
        match self {
            Track::Inner => inner,
            Track::Middle => middle,
            Track::Outer => outer,
        }
    }

    fn clearance(self) -> f64 {
        CLEARANCE + PITCH * self.pick([0.0, 1.0, 2.0])
    }

    /// The height at which it meets the side of a box.
    fn port(self, rect: Rect) -> f64 {
        rect.center().1 + self.pick([0.0, -1.0, 1.0]) * (rect.height / 4.0).min(18.0)
    }
}

/// Machines that are the rows of a table. Their messages use the gutter on its left.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Stack {
    pub rect: Rect,
    /// Whether neighbors are far enough apart for an arrow between them.
    pub is_loose: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Route {
    /// Its corners, from the edge of one machine to the edge of the other.
    pub points: Vec<Point>,
    /// Whether it passes behind no other part.
    pub is_clear: bool,
}

#[derive(Clone, Debug)]
struct Known {
    link: (Area, Area, Track),
    route: Route,
}

#[derive(Clone, Debug)]
pub(super) struct Routes {
    room: Point,
    obstacles: Vec<Area>,
    stacks: Vec<Stack>,
    known: RefCell<Vec<Known>>,
}

impl Routes {
    /// Keeps the routes of the previous frame if nothing has moved.
    pub(super) fn new(
        room: Point,
        obstacles: Vec<Area>,
        stacks: Vec<Stack>,
        previous: Option<Routes>,
    ) -> Routes {
        let same =
            previous.filter(|old| old.room == room && old.obstacles == obstacles && old.stacks == stacks);
        same.unwrap_or(Routes { room, obstacles, stacks, known: RefCell::default() })
    }

    pub(super) fn obstacles(&self) -> &[Area] {
        &self.obstacles
    }

    pub(super) fn room(&self) -> Point {
        self.room
    }

    pub(super) fn between(&self, from: Area, to: Area, track: Track) -> Route {
        // Round machines are peers on a ring, where lines point at the centers.
        if self.obstacles.len() > OBSTACLES_MAX || (is_round(from) && is_round(to)) {
            return Route { points: straight(from, to).to_vec(), is_clear: true };
        }
        let (mut known, link) = (self.known.take(), (from, to, track));
        let found = known.iter().find(|known| known.link == link).map(|known| known.route.clone());
        let route = found.unwrap_or_else(|| {
            let route = self.along_gutter(from, to, track).unwrap_or_else(|| self.search(from, to, track));
            if known.len() < KNOWN_MAX {
                known.push(Known { link, route: route.clone() });
            }
            route
        });
        self.known.replace(known);
        route
    }

    fn along_gutter(&self, from: Area, to: Area, track: Track) -> Option<Route> {
        let (a, b) = (Rect::of(from), Rect::of(to));
        let stack = self.stacks.iter().find(|stack| stack.rect.contains(a) && stack.rect.contains(b))?;
        let are_neighbors = from.gap(to) < a.height + 20.0;
        if stack.is_loose && are_neighbors {
            return None;
        }
        let outer = (a.x - Track::Outer.clearance()).max(GUTTER_EDGE);
        let inner = within(outer + 2.0 * PITCH, a.x - CLEARANCE, a.x - CLEARANCE_MIN);
        let (x, start, end) =
            (track.pick([inner, f64::midpoint(inner, outer), outer]), track.port(a), track.port(b));
        let points = vec![(a.x, start), (x, start), (x, end), (b.x, end)];
        Some(Route { is_clear: self.crossings(&points, from, to) == 0, points })
    }

    fn search(&self, from: Area, to: Area, track: Track) -> Route {
        let (a, b) = (Rect::of(from), Rect::of(to));
        let mut direct = Vec::new();
        if !is_round(from) && !is_round(to) {
            direct.extend(facing(a, b, track));
            direct.extend(facing(transpose(a), transpose(b), track).into_iter().map(flip));
        }
        if direct.iter().all(|route| cramped_cost(route) == 0.0) {
            direct.push(straight(from, to).to_vec());
        }
        let is_good =
            |route: &&Vec<Point>| cramped_cost(route) == 0.0 && self.crossings(route, from, to) == 0;
        if let Some(good) = direct.iter().find(is_good) {
            return Route { points: good.clone(), is_clear: true };
        }
        let boxes = || self.obstacles.iter().map(|area| Rect::of(*area));
        let sideways = detours(a, b, &channels(boxes(), self.room.0, track), track);
        let ys = channels(boxes().map(transpose), self.room.1, track);
        let upright = detours(transpose(a), transpose(b), &ys, track).into_iter().map(flip);
        let cost = |route: &[Point]| length(route) + BEND_COST * route.len() as f64 + cramped_cost(route);
        let mut costed: Vec<_> =
            direct.into_iter().chain(sideways).chain(upright).map(|route| (cost(&route), route)).collect();
        costed.sort_by(|a, b| a.0.total_cmp(&b.0));
        // Counting crossings takes the time, so it stops at the first route that cannot win.
        let (mut least, mut best) = (f64::INFINITY, Route::default());
        for (cost, points) in costed {
            if cost >= least {
                break;
            }
            let crossings = self.crossings(&points, from, to);
            if cost + CROSSING_COST * (crossings as f64) < least {
                least = cost + CROSSING_COST * crossings as f64;
                best = Route { is_clear: crossings == 0 && cramped_cost(&points) == 0.0, points };
            }
        }
        best
    }

    /// Whether a route passes behind no part and has room for its arrowhead.
    pub(super) fn is_clear(&self, route: &[Point], from: Area, to: Area) -> bool {
        cramped_cost(route) == 0.0
            && (self.obstacles.len() > OBSTACLES_MAX || self.crossings(route, from, to) == 0)
    }

    fn crossings(&self, route: &[Point], from: Area, to: Area) -> usize {
        let crosses = |area: &&Area| {
            let rounding = if is_round(**area) { 0.3 * area.corner } else { 0.0 };
            let is_end = **area == from || **area == to;
            let margin = if is_end { 0.3 * area.corner + 1.0 } else { rounding - 2.5 };
            let rect = Rect::of(**area).inset(margin, margin);
            legs(route).any(|(a, b)| intersects(rect, a, b))
        };
        self.obstacles.iter().filter(crosses).count()
    }
}

fn is_round(area: Area) -> bool {
    area.corner > 12.0 || area.is_circle()
}

fn cramped_cost(route: &[Point]) -> f64 {
    let has_room = legs(route).last().is_some_and(|(a, b)| distance(a, b) >= LEG_MIN);
    if has_room && length(route) >= ARROW_MIN { 0.0 } else { CRAMPED_COST }
}

fn transpose(rect: Rect) -> Rect {
    Rect::new(rect.y, rect.x, rect.height, rect.width)
}

fn flip(route: Vec<Point>) -> Vec<Point> {
    route.into_iter().map(|(x, y)| (y, x)).collect()
}

/// Lines between the facing sides of boxes that are side by side. The two directions take different heights.
fn facing(a: Rect, b: Rect, track: Track) -> Vec<Vec<Point>> {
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
        let near = if bottom - top < 110.0 { 0.25 } else { 0.2 };
        // The middle track is that of responses, which are already on the other side.
        return track.pick([[near, 0.4, 0.0], [near, 0.0, 0.4], [0.0, 0.4, near]]).map(level).into();
    }
    if (end - start).abs() < 24.0 {
        return Vec::new();
    }
    let height = |own: Rect, other: Rect| {
        let middle = own.center().1;
        let toward =
            within(0.2 * (other.center().1 - middle), 18.0 - own.height / 2.0, own.height / 2.0 - 18.0);
        within(middle + toward + side * track.pick([10.0, 10.0, 0.0]), own.y + 8.0, own.bottom() - 8.0)
    };
    vec![vec![(start, height(a, b)), (end, height(b, a))]]
}

/// The positions of a track left and right of all boxes, and in the margins of the stage.
fn channels(boxes: impl Iterator<Item = Rect> + Clone, limit: f64, track: Track) -> Vec<f64> {
    let beside = |by: f64| boxes.clone().flat_map(move |rect| [rect.x - by, rect.right() + by]);
    // A margin has room for one route, so the tracks try different ones.
    let reach = || beside(LEG_MIN + 0.1);
    let near = within(reach().fold(limit, f64::min), EDGE, MARGIN_EDGE);
    let far = within(reach().fold(0.0, f64::max), limit - MARGIN_EDGE, limit - EDGE);
    let margins = track.pick([vec![near, far], vec![far], vec![near]]);
    let mut places: Vec<f64> = Vec::new();
    for place in beside(track.clearance()).chain(margins).chain(beside(SQUEEZE)) {
        if (EDGE..=limit - EDGE).contains(&place) && places.iter().all(|known| (known - place).abs() > 2.0) {
            places.push(place);
        }
    }
    places
}

/// Routes along one of these vertical channels. They leave a box through its side, top or bottom.
fn detours(a: Rect, b: Rect, channels: &[f64], track: Track) -> Vec<Vec<Point>> {
    let (inset, stub) = (track.clearance() + 4.0, CLEARANCE + track.pick([0.0, 6.0, 12.0]));
    let exits = |own: Rect, other: Rect, x: f64| {
        let near = within(x, own.x + inset, own.right() - inset);
        let (edge, beyond) =
            if other.y > own.y { (own.bottom(), own.bottom() + stub) } else { (own.y, own.y - stub) };
        let y = track.port(own);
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
pub(super) fn edge(area: Area, inside: Point, outside: Point) -> Point {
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

/// Whether two routes could be mistaken for each other: they run together for a while, or end at the same place.
pub(super) fn overlap(a: &[Point], b: &[Point]) -> bool {
    let ends = |route: &[Point]| [route.first().copied(), route.last().copied()].into_iter().flatten();
    let is_bent = a.len() > 2 || b.len() > 2;
    let share_an_end = is_bent && ends(a).any(|end| ends(b).any(|other| distance(end, other) < 7.0));
    share_an_end || legs(a).any(|leg| legs(b).any(|other| run_together(leg, other)))
}

/// Whether two routes cross.
pub(super) fn cross(a: &[Point], b: &[Point]) -> bool {
    let side = |(from, to): (Point, Point), at: Point| {
        (to.0 - from.0) * (at.1 - from.1) - (to.1 - from.1) * (at.0 - from.0)
    };
    let parts = |leg, other: (Point, Point)| side(leg, other.0) * side(leg, other.1) < 0.0;
    legs(a).any(|leg| legs(b).any(|other| parts(leg, other) && parts(other, leg)))
}

fn run_together((start, end): (Point, Point), other: (Point, Point)) -> bool {
    let length = distance(start, end).max(0.1);
    let (x, y) = ((end.0 - start.0) / length, (end.1 - start.1) / length);
    // The other leg, measured along and across this one.
    let [a, b] = [other.0, other.1].map(|point| {
        let (right, down) = (point.0 - start.0, point.1 - start.1);
        (right * x + down * y, down * x - right * y)
    });
    let (from, to) = (a.0.min(b.0).max(0.0), a.0.max(b.0).min(length));
    let across = |along: f64| (a.1 + (b.1 - a.1) * (along - a.0) / (b.0 - a.0)).abs();
    to - from > 6.0 && across(from) < 4.5 && across(to) < 4.5
}

#[cfg(test)]
mod tests {
    use super::{Rect, Routes, Stack, Track, cross, overlap};

    #[test]
    fn routes_cross_only_where_both_pass() {
        let bent = [(0.0, 0.0), (50.0, 0.0), (50.0, 50.0)];
        assert!(cross(&bent, &[(40.0, 20.0), (60.0, 30.0)]));
        assert!(!cross(&bent, &[(10.0, 20.0), (40.0, 30.0)]));
    }

    #[test]
    fn each_track_of_a_gutter_is_clear_and_apart_from_the_others() {
        let rows = [0.0, 64.0, 128.0, 192.0].map(|y| Rect::new(31.0, y, 290.0, 56.0).area(9.0));
        let stack = Stack { rect: Rect::new(30.0, -1.0, 292.0, 250.0), is_loose: false };
        let routes = Routes::new((335.0, 250.0), rows.to_vec(), vec![stack], None);
        let [top, second, _, bottom] = rows;
        let all = [Track::Inner, Track::Middle, Track::Outer].map(|track| routes.between(top, bottom, track));
        assert!(all.iter().all(|route| route.is_clear));
        let [inner, middle, outer] = all.map(|route| route.points);
        assert!(!overlap(&inner, &middle) && !overlap(&inner, &outer) && !overlap(&middle, &outer));
        assert!(overlap(&inner, &routes.between(top, second, Track::Inner).points));
    }
}
