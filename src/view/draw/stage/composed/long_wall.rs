//! The one line that separates the two sides of a partition.

use super::machine::collect_texts;
use super::polyline::{crossing, dot, legs, length, midway, moved, point_at, right_of, touches};
use super::rect::{Rect, within as clamped};
use super::routes::{Route, SIDES};
use super::sheet::REMARK;
use super::walls::{LINKS_MAX, OVERHANG, THICKNESS};
use super::{Composed, border};
use crate::area::Area;
use crate::model::Cut;
use crate::path::{Point, lerp};
use crate::sim::Address;
use crate::sort::CompactSort;
use crate::turn;

const ANGLES: u8 = 48;
/// Among more nodes or parts than this, a wall does not bend.
const NODES_MAX: usize = 7;
const OBSTACLES_MAX: usize = 48;
/// A wall is behind the parts, so a narrower gap would hide it.
const GAP_MIN: f64 = 3.5;
/// The distance between the points of a link that a bent wall avoids.
const SAMPLE_GAP: f64 = 14.0;

impl Composed {
    /// The plainest line that crosses no part. A wall across a link within one side would seem to cut that too, so such a
    /// wall is the last choice.
    pub(super) fn long_wall(&self, sides: [&[Address]; 2], links: &[(Cut, Route)]) -> Option<Route> {
        let contents = self.contents();
        let is_free = |line: &Route| contents.iter().all(|part| !touches(line, *part));
        if let Some(line) = self.wall_between_rows(links, &is_free) {
            return Some(line);
        }
        // Any other line would separate the nodes from their logs.
        if !self.ledger.lanes.is_empty() {
            return None;
        }
        let machines = sides.map(|side| side.iter().filter_map(|at| self.place(*at)).collect::<Vec<_>>());
        // A quorum's outline counts as a part of its members, if the wall then finds a way.
        let outlines =
            Vec::from_iter(self.zones.iter().filter(|it| it.class == "region").filter_map(Area::placed));
        let outlined = machines.each_ref().map(|side| {
            let own = outlines
                .iter()
                .filter(|outline| side.iter().any(|it| it.gap(**outline) < -it.half.0.min(it.half.1)));
            Vec::from_iter(side.iter().chain(own).copied())
        });
        let avoids_outlines = |line: &Route| is_free(line) && outlines.iter().all(|it| !touches(line, *it));
        let around =
            (!outlines.is_empty()).then(|| self.wall_between(sides, &outlined, links, &avoids_outlines));
        around.flatten().or_else(|| self.wall_between(sides, &machines, links, &is_free))
    }

    fn wall_between(
        &self,
        sides: [&[Address]; 2],
        machines: &[Vec<Area>; 2],
        links: &[(Cut, Route)],
        is_free: &dyn Fn(&Route) -> bool,
    ) -> Option<Route> {
        let straight = self.straight_wall(machines, links, is_free);
        let enclosure = || self.enclosure(machines, is_free);
        if sides.iter().map(|side| side.len()).sum::<usize>() > NODES_MAX {
            return straight.or_else(enclosure);
        }
        let within = sides.map(|side| self.routes_within(side));
        let is_clear = |line: &Route| !within.iter().flatten().any(|route| blocks(line, route));
        let bent = || self.bent_wall(machines, &within, links).filter(is_clear).filter(|it| is_free(it));
        // Among cards, a slanted wall is short, and does not show whom it separates.
        let has_cards = machines.iter().flatten().any(|machine| !machine.is_circle());
        let is_slanted =
            |line: &Route| legs(line).any(|(a, b)| (a.0 - b.0).abs().min((a.1 - b.1).abs()) > 1.0);
        let is_plain = |line: &Route| is_clear(line) && !(has_cards && is_slanted(line));
        straight.clone().filter(is_plain).or_else(enclosure).or_else(bent).or(straight)
    }

    /// What a wall must not cross: the machines, the cells, and the labels that do not give way.
    pub(super) fn contents(&self) -> Vec<Area> {
        let mut contents = Vec::from_iter(self.machines.iter().map(|machine| machine.area));
        contents.extend(self.ledger.cells.iter().map(|cell| cell.area(0.0)));
        self.parts
            .iter()
            .filter(|part| part.class != REMARK)
            .for_each(|part| collect_texts(part, &mut contents));
        contents
    }

    /// A box around one side, if it holds no other machine.
    fn enclosure(&self, sides: &[Vec<Area>; 2], is_free: &dyn Fn(&Route) -> bool) -> Option<Route> {
        let mut sides = sides.each_ref();
        sides.compact_sort_by_key(|side| side.len());
        sides.into_iter().filter(|side| !side.is_empty()).find_map(|side| {
            let [left, top, right, bottom] = SIDES.map(|direction| extent(side, direction));
            let bounds = Rect::new(-left, -top, left + right, top + bottom);
            let others = self.machines.iter().filter(|machine| !side.contains(&machine.area));
            let gap = others.map(|machine| machine.area.gap(bounds.area(0.0))).fold(f64::MAX, f64::min);
            let widest = (gap / 2.0).min(2.0 * THICKNESS);
            let boxes = [widest, widest.min(THICKNESS - 1.0)]
                .map(|margin| outline(self.within_stage(bounds.inset(-margin, -margin))));
            boxes.into_iter().filter(|_| gap >= GAP_MIN).find(is_free)
        })
    }

    pub(super) fn within_stage(&self, rect: Rect) -> Rect {
        let ((width, height), margin) = (self.routes.room(), THICKNESS / 2.0);
        let (x, y) = (rect.x.max(margin), rect.y.max(margin));
        Rect::new(x, y, rect.right().min(width - margin) - x, rect.bottom().min(height) - y)
    }

    fn routes_within(&self, side: &[Address]) -> Vec<Route> {
        let pairs =
            side.iter().flat_map(|from| side.iter().filter(move |to| from < *to).map(move |to| (*from, *to)));
        let is_drawn = |(from, to): &(Address, Address)| self.ends(*from, *to).is_some_and(|(a, b)| a != b);
        pairs.filter(is_drawn).filter_map(|(from, to)| self.route(from, to)).collect()
    }

    /// The line with the widest margin between two sides, if it blocks all their links.
    fn straight_wall(
        &self,
        [near, far]: &[Vec<Area>; 2],
        links: &[(Cut, Route)],
        is_free: &dyn Fn(&Route) -> bool,
    ) -> Option<Route> {
        near.first().and(far.first())?;
        let margin = |normal: &Point| -extent(far, (-normal.0, -normal.1)) - extent(near, *normal);
        let normals = (0..ANGLES).map(|at| turn::at((0.0, 0.0), 1.0, f64::from(at) / f64::from(ANGLES)));
        let normal =
            normals.max_by(|a, b| margin(a).total_cmp(&margin(b))).filter(|it| margin(it) >= THICKNESS)?;
        let foot = moved((0.0, 0.0), normal, extent(near, normal) + margin(&normal) / 2.0);
        let along = right_of(normal);
        let line = [-1.0, 1.0].map(|sign| moved(foot, along, sign * (self.size.0 + self.size.1)));
        let crossed = links.iter().map(|(_, route)| Some(dot(midway(route, crossing(route, line)?), along)));
        let mut crossed: Vec<f64> = crossed.collect::<Option<_>>()?;
        // No straight way may lead around it, from any edge of a machine to the other side.
        let edges = |side: &[Area]| {
            Vec::from_iter(side.iter().flat_map(|area| {
                SIDES.map(|(x, y)| (area.centre.0 + x * area.half.0, area.centre.1 + y * area.half.1))
            }))
        };
        if links.len() > LINKS_MAX {
            crossed.extend(near.iter().chain(far).map(|area| dot(area.centre, along)));
        } else {
            let far_edges = edges(far);
            let ways = edges(near).into_iter().flat_map(|from| far_edges.iter().map(move |to| [from, *to]));
            crossed.extend(ways.filter_map(|way| Some(dot(midway(&way, crossing(&way, line)?), along))));
        }
        let from = crossed.iter().copied().reduce(f64::min)? - OVERHANG - 6.0;
        let to = crossed.iter().copied().reduce(f64::max)? + OVERHANG + 6.0;
        // An upright or level wall is as long as the machines, so that no way seems to lead around it.
        let machines = [near.as_slice(), far].concat();
        let whole = [from.min(-extent(&machines, (-along.0, -along.1))), to.max(extent(&machines, along))];
        let spans =
            (along.0.abs().min(along.1.abs()) < 0.01).then_some(whole).into_iter().chain([[from, to]]);
        let is_visible = |[start, end]: &[Point; 2]| {
            (1..12).all(|at| self.is_open_space(lerp(*start, *end, f64::from(at) / 12.0)))
        };
        spans
            .map(|span| span.map(|by| moved(foot, along, by)))
            .filter(is_visible)
            .map(Route::from)
            .find(is_free)
    }

    /// The border between two sides, if it is one line that blocks all their links. It goes around the picture's other parts.
    fn bent_wall(
        &self,
        [near, far]: &[Vec<Area>; 2],
        within: &[Vec<Route>; 2],
        links: &[(Cut, Route)],
    ) -> Option<Route> {
        near.first().and(far.first())?;
        let obstacles = Some(self.routes.obstacles()).filter(|all| all.len() <= OBSTACLES_MAX)?;
        let gap = |side: &[Area], part: &Area| side.iter().map(|it| it.gap(*part)).fold(f64::MAX, f64::min);
        let others = obstacles.iter().filter(|part| gap(near, part).min(gap(far, part)) > 0.0);
        let (nearer, farther): (Vec<Area>, Vec<Area>) =
            others.partition(|part| gap(near, part) < gap(far, part));
        let [near_links, far_links] =
            within.each_ref().map(|routes| routes.iter().flat_map(samples).collect());
        let sides = [[near.clone(), nearer, near_links].concat(), [far.clone(), farther, far_links].concat()];

        let waypoints = links.iter().flat_map(|(_, route)| route).map(|point| Area::circle(*point, 0.0));
        let all: Vec<Area> = sides.iter().flatten().copied().chain(waypoints).collect();
        let [left, top, right, bottom] = SIDES.map(|side| extent(&all, side));
        let bounds = Rect::new(-left, -top, left + right, top + bottom).inset(-THICKNESS, -THICKNESS);
        let (width, height) = self.routes.room();
        let on_stage = |(x, y): Point| (clamped(x, 0.0, width), clamped(y, 0.0, height));
        let line: Route = border::between(&sides[0], &sides[1], bounds)?.into_iter().map(on_stage).collect();
        links.iter().all(|(_, route)| blocks(&line, route)).then_some(line)
    }
}

/// The closed line around a box.
pub(super) fn outline(rect: Rect) -> Route {
    let (left, top, right, bottom) = (rect.x, rect.y, rect.right(), rect.bottom());
    vec![(left, top), (right, top), (right, bottom), (left, bottom), (left, top)]
}

fn blocks(wall: &[Point], route: &[Point]) -> bool {
    legs(wall).any(|(start, end)| crossing(route, [start, end]).is_some())
}

fn samples(route: &Route) -> impl Iterator<Item = Area> {
    let count = (length(route) / SAMPLE_GAP) as u32;
    (0..=count).map(|at| Area::circle(point_at(route, SAMPLE_GAP * f64::from(at)), THICKNESS))
}

/// How far some machines reach in a direction.
fn extent(machines: &[Area], direction: Point) -> f64 {
    let reach = |Area { centre, half, corner }: &Area| {
        dot(*centre, direction)
            + corner
            + dot((half.0 - corner, half.1 - corner), (direction.0.abs(), direction.1.abs()))
    };
    machines.iter().map(reach).fold(f64::NEG_INFINITY, f64::max)
}
