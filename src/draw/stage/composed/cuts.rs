//! Cut links that the sides of a partition do not show.

use super::Composed;
use super::messages::arrowhead;
use super::partition::Sides;
use super::routes::{Track, length, midway, point_at};
use crate::list::Item;
use crate::model::{Cut, Stage};
use crate::palette::Paint;
use crate::path::{Path, Point, distance};

/// More cut links than this would hide the picture.
const CUT_LINKS_MAX: usize = 16;

#[derive(Clone, Debug)]
pub(super) struct CutLink {
    pub cut: Cut,
    /// Where its break is drawn.
    pub mark: Point,
    route: Vec<Point>,
}

impl CutLink {
    pub(super) fn item(&self) -> Item {
        let mut parts = broken_line(&self.route);
        parts.extend(arrowhead(&self.route, Paint::Absent).filter(|_| !self.cut.both_ways));
        Item::group(parts).class("link is-cut")
    }
}

impl Composed {
    pub(super) fn cut_links(&self, stage: &Stage, sides: &Sides) -> Vec<CutLink> {
        let (mut links, mut drawn) = (Vec::new(), Vec::new());
        for cut in
            stage.cuts.iter().filter(|cut| !sides.exist() || cut.from.node().and(cut.to.node()).is_none())
        {
            let Some((from, to)) = self.place(cut.from).zip(self.place(cut.to)) else { continue };
            if from != to && !drawn.contains(&(from, to)) && drawn.len() < CUT_LINKS_MAX {
                drawn.push((from, to));
                // Messages use the outer track last.
                let outer = Some(self.routes.between(from, to, Track::Outer)).filter(|route| route.is_clear);
                let route = outer.unwrap_or_else(|| self.routes.between(from, to, Track::Inner)).points;
                links.push(CutLink { cut: *cut, mark: midway(&route, 0.5), route });
            }
        }
        links
    }

    /// The cut link at a point. Open links are not drawn, so they cannot be pointed at.
    pub(in crate::stage) fn link_at(&self, stage: &Stage, point: Point, reach: f64) -> Option<Cut> {
        let here = self.cuts.iter().filter(|link| distance(link.mark, point) <= 2.0 * reach);
        here.map(|link| link.cut).find(|cut| stage.cuts.contains(cut))
    }
}

/// A gray line with a red break in its middle. A lost message is red all the way, and ends in a cross.
pub(super) fn broken_line(route: &[Point]) -> Vec<Item> {
    let half = length(route) / 2.0;
    let (before, after) = (point_at(route, half - 2.5), point_at(route, half + 2.5));
    let (x, y) = (after.0 - before.0, after.1 - before.1);
    let (across, down) = (0.4 * x + 1.1 * y, 0.4 * y - 1.1 * x);
    let mut slashes = Path::default();
    for (x, y) in [before, after] {
        slashes.polyline([(x - across, y - down), (x + across, y + down)]);
    }
    vec![
        Item::path(Path::through(route.iter().copied())).stroke(Paint::Absent, 1.2),
        Item::line(before, after).stroke(Paint::Paper, 4.0),
        Item::path(slashes).stroke(Paint::Bad, 2.0).round(),
    ]
}
