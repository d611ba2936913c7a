//! The wall between nodes that are stacked in rows. It runs between the rows, and winds where the sides alternate.

use super::Composed;
use super::long_wall::outline;
use super::rect::Rect;
use super::routes::Route;
use super::walls::THICKNESS;
use crate::area::Area;
use crate::model::Cut;
use crate::sim::Address;

/// How many heights are tried in the gap between two rows.
const TRIES: u8 = 12;

impl Composed {
    /// `None` unless each node has a row of its own.
    pub(super) fn wall_between_rows(
        &self,
        links: &[(Cut, Route)],
        is_free: &dyn Fn(&Route) -> bool,
    ) -> Option<Route> {
        let rows = self.node_rows()?;
        let edges = Vec::from_iter(rows.iter().flat_map(|(_, row)| [row.x, row.right()]));
        let paths = links.iter().flat_map(|(_, route)| route).map(|(x, _)| *x);
        // It also blocks the paths that bulge out of the rows, unless a card is in its way there.
        let wide = Vec::from_iter(edges.iter().copied().chain(paths));
        self.wall_across(&rows, &wide, is_free).or_else(|| self.wall_across(&rows, &edges, is_free))
    }

    /// A wall that reaches beyond all of `xs`.
    fn wall_across(
        &self,
        rows: &[(Address, Rect)],
        xs: &[f64],
        is_free: &dyn Fn(&Route) -> bool,
    ) -> Option<Route> {
        let (left, right) = (xs.iter().copied().reduce(f64::min)?, xs.iter().copied().reduce(f64::max)?);
        let span = self.within_stage(Rect::new(left, 0.0, right - left, 0.0).inset(-THICKNESS - 1.0, 0.0));
        let across = |y: f64| vec![(span.x, y), (span.right(), y)];
        let neighbors = rows.iter().zip(rows.iter().skip(1));
        let borders =
            neighbors.filter(|((upper, _), (lower, _))| self.sides.separate(*upper, *lower) == Some(true));
        let height = |((_, upper), (_, lower)): (&(Address, Rect), &(Address, Rect))| {
            self.height_between(upper.bottom(), lower.y, &|y| is_free(&across(y)))
        };
        let line = match borders.map(height).collect::<Option<Vec<f64>>>()?.as_slice() {
            [] => return None,
            [top, bottom] => outline(Rect { y: *top, height: bottom - top, ..span }),
            heights => {
                let leg = |(at, y): (usize, &f64)| {
                    let mut leg = across(*y);
                    leg.rotate_left(at % 2);
                    leg
                };
                heights.iter().enumerate().flat_map(leg).collect()
            }
        };
        is_free(&line).then_some(line)
    }

    /// Each node's lane or card, from the top down.
    fn node_rows(&self) -> Option<Vec<(Address, Rect)>> {
        let mut rows = self.ledger.lanes.clone();
        if rows.is_empty() {
            for machine in
                self.machines.iter().filter(|it| it.addresses.iter().any(|address| address.node().is_some()))
            {
                let [address] = machine.addresses.as_slice() else { return None };
                rows.push((*address, Rect::of(machine.area)));
            }
        }
        rows.sort_by(|(_, one), (_, other)| one.y.total_cmp(&other.y));
        let is_above = |upper: &Rect, lower: &Rect| {
            upper.bottom() <= lower.y + 0.5 && upper.x < lower.center().0 && lower.center().0 < upper.right()
        };
        rows.iter()
            .zip(rows.iter().skip(1))
            .all(|((_, upper), (_, lower))| is_above(upper, lower))
            .then_some(rows)
    }

    /// A free height in a gap, outside the boxes of sites if possible.
    fn height_between(&self, top: f64, bottom: f64, is_free: &dyn Fn(f64) -> bool) -> Option<f64> {
        let sites = self.zones.iter().filter(|zone| zone.class == "site").filter_map(Area::placed);
        let sites = Vec::from_iter(sites.map(Rect::of));
        let is_outside = |y: &f64| sites.iter().all(|site| *y <= site.y || site.bottom() <= *y);
        let heights = (1..TRIES).map(|at| top + (bottom - top) * f64::from(at) / f64::from(TRIES));
        let (outside, inside): (Vec<f64>, Vec<f64>) = heights.filter(|y| is_free(*y)).partition(is_outside);
        [outside, inside].into_iter().find_map(|free| free.get(free.len() / 2).copied())
    }
}
