//! Cut links. A partition is one wall if one line separates its sides, and otherwise the sides are marked. Any other cut
//! link has a short wall of its own.

use super::Composed;
use super::arrows::arrowhead;
use super::partition::{Sides, side_band, side_bar};
use super::polyline::{
    crossing, distance_to_leg, heading, legs, length, midway, moved, prefix, right_of, touches,
};
use super::routes::Route;
use super::sheet::REMARK;
use crate::area::Area;
use crate::list::Item;
use crate::model::{Cut, Stage};
use crate::palette::Paint;
use crate::path::{Path, Point, lerp};
use crate::sim::Address;

/// More short walls than this would hide the picture.
const SHORT_WALLS_MAX: usize = 24;
/// A long wall is fitted to this many links at most.
pub(super) const LINKS_MAX: usize = 64;
pub(super) const THICKNESS: f64 = 7.0;
/// How far a wall reaches beyond the links that it blocks.
pub(super) const OVERHANG: f64 = 13.0;
/// Where a short wall is tried along its link.
const PLACES: [f64; 7] = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
/// Among more nodes, a short wall cannot avoid the other links.
const AVOIDED_NODES_MAX: usize = 5;

#[derive(Clone, Debug)]
pub(super) struct Wall {
    /// The first of the cuts that it stands for.
    pub cut: Cut,
    pub line: Route,
    /// The one link that a short wall blocks.
    link: Option<Route>,
}

impl Wall {
    pub(super) fn is_long(&self) -> bool {
        self.link.is_none()
    }

    pub(super) fn item(&self) -> Item {
        let mut parts = Vec::new();
        if let Some(route) = &self.link {
            parts.push(
                Item::path(Path::through(route.iter().copied())).stroke(Paint::Absent, 1.0).dash(2.0, 4.0),
            );
            let blocked = self.crossings(route).next().filter(|_| !self.cut.both_ways);
            parts.extend(
                blocked
                    .and_then(|at| arrowhead(&prefix(route, at * length(route) - THICKNESS), Paint::Absent)),
            );
        }
        parts.extend(bricks(&self.line));
        Item::group(parts).class("link is-cut")
    }

    /// Whether it runs through a remark.
    pub(super) fn displaces(&self, part: &Item) -> bool {
        let mut areas = part.children().iter().filter_map(Area::placed);
        part.class == REMARK && areas.any(|area| touches(&self.line, area.grown(THICKNESS / 2.0)))
    }

    pub(super) fn distance_to(&self, point: Point) -> f64 {
        legs(&self.line).map(|(start, end)| distance_to_leg(point, start, end)).fold(f64::MAX, f64::min)
    }

    /// The fractions of a route's length at which it crosses the wall, in no order.
    fn crossings(&self, route: &[Point]) -> impl Iterator<Item = f64> {
        legs(&self.line).filter_map(|(start, end)| crossing(route, [start, end]))
    }
}

pub(super) fn bricks(line: &[Point]) -> [Item; 2] {
    let wall = Item::path(Path::through(line.iter().copied()));
    [
        wall.clone().class("wall").stroke(Paint::Ink, THICKNESS).opacity(0.8),
        wall.stroke(Paint::Paper, THICKNESS - 2.0).dash(1.0, 7.0).opacity(0.6),
    ]
}

impl Composed {
    pub(super) fn place_walls(&self, stage: &Stage, sides: &Sides) -> Vec<Wall> {
        let is_between_nodes = |cut: &&Cut| cut.from.node().and(cut.to.node()).is_some();
        let long = sides.two().and_then(|sides| {
            let links = self.links_of(stage.cuts.iter().filter(is_between_nodes));
            let line = self.long_wall(sides, &links)?;
            Some(Wall { cut: links.first()?.0, line, link: None })
        });
        let others = self.links_of(stage.cuts.iter().filter(|cut| !sides.exist() || !is_between_nodes(cut)));
        let mut walls = Vec::from_iter(long);
        let nodes = || stage.parties.iter().map(|party| party.address).filter(|at| at.node().is_some());
        let mut paths = Vec::new();
        if !others.is_empty() && nodes().count() <= AVOIDED_NODES_MAX {
            for from in nodes() {
                paths.extend(nodes().filter(|to| *to != from).filter_map(|to| self.route(from, to)));
            }
        }
        let contents = if others.is_empty() { Vec::new() } else { self.contents() };
        for (cut, route) in others.into_iter().take(SHORT_WALLS_MAX) {
            let is_free = |at: &f64| {
                let point = midway(&route, *at);
                self.is_open_space(point) && walls.iter().all(|wall| wall.distance_to(point) > OVERHANG)
            };
            // The other direction's lane is on the left.
            let left = if cut.both_ways { -OVERHANG - 6.0 } else { -4.5 };
            let ends_at = |at: f64| {
                [left, OVERHANG - 3.0].map(|by| moved(midway(&route, at), right_of(heading(&route, at)), by))
            };
            // A wall across another link would seem to cut that too.
            let crossed = |ends: &[Point; 2]| paths.iter().filter_map(|path| crossing(path, *ends)).count();
            let is_clear = |ends: &[Point; 2]| contents.iter().all(|part| !touches(ends, *part));
            let best = PLACES.into_iter().filter(is_free).map(ends_at).filter(is_clear).min_by_key(crossed);
            // In a narrow gap, it covers only the link's own two lanes.
            let stub = |at: f64| ends_at(at).map(|end| lerp(midway(&route, at), end, 0.5));
            let ends =
                best.or_else(|| PLACES.into_iter().map(stub).find(is_clear)).unwrap_or_else(|| stub(0.5));
            walls.push(Wall { cut, line: ends.into(), link: Some(route) });
        }
        walls
    }

    /// Shows the sides of a partition that has no wall.
    pub(super) fn side_marks(&self) -> Vec<Item> {
        let band = |(address, area)| Some(side_band(area, self.sides.index(address)?));
        let alone = self.machines.iter().filter_map(|machine| match machine.addresses.as_slice() {
            [address] => Some((*address, machine.area)),
            _ => None,
        });
        let bar = |(address, area): &(Address, Area)| Some(side_bar(*area, self.sides.index(*address)?));
        let rows = self.rows.iter().filter(|(address, _)| self.place(*address).is_none());
        alone.filter_map(band).chain(rows.filter_map(bar)).collect()
    }

    /// The paths of cut links. Machines that share a card also share a path.
    fn links_of<'a>(&self, cuts: impl Iterator<Item = &'a Cut>) -> Vec<(Cut, Route)> {
        let mut links: Vec<(Cut, Route)> = Vec::new();
        for cut in cuts {
            let route = self.route(cut.from, cut.to);
            let route = route.filter(|route| links.iter().all(|(_, known)| known != route));
            links.extend(route.map(|route| (*cut, route)));
            if links.len() > LINKS_MAX {
                break;
            }
        }
        links
    }

    pub(super) fn is_open_space(&self, point: Point) -> bool {
        self.routes.obstacles().iter().all(|area| area.gap(Area::circle(point, 0.0)) > 1.0)
    }

    /// A partition stops neither clients nor messages within a side, so its wall opens where those pass.
    pub(super) fn gate_on(&self, route: &[Point]) -> Option<Item> {
        let wall = self.walls.first().filter(|wall| wall.is_long())?;
        let gate = |at: f64| Item::circle(midway(route, at), OVERHANG).class("gate").fill(Paint::Paper);
        let gates: Vec<Item> = wall.crossings(route).map(gate).collect();
        (!gates.is_empty()).then(|| Item::group(gates))
    }

    /// The fraction of a cut link's path at which its wall is.
    pub(super) fn wall_on(&self, route: &[Point], from: Address, to: Address) -> f64 {
        let own = self.walls.iter().filter(|wall| wall.cut.blocks(from, to));
        own.chain(&self.walls).find_map(|wall| wall.crossings(route).reduce(f64::min)).unwrap_or(0.5)
    }

    pub(in crate::stage) fn link_at(&self, point: Point, reach: f64) -> Option<Cut> {
        self.wall_at(point, reach).map(|wall| wall.cut)
    }

    /// Whether the wall at a point stands for a whole partition.
    pub(in crate::stage) fn is_partition_at(&self, point: Point, reach: f64) -> bool {
        self.wall_at(point, reach).is_some_and(Wall::is_long)
    }

    fn wall_at(&self, point: Point, reach: f64) -> Option<&Wall> {
        self.walls.iter().find(|wall| wall.distance_to(point) <= reach + THICKNESS)
    }
}

impl Cut {
    pub(super) fn blocks(self, from: Address, to: Address) -> bool {
        (self.from, self.to) == (from, to) || (self.both_ways && (self.to, self.from) == (from, to))
    }
}
