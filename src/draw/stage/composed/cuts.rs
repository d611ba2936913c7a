//! Cut links that the sides of a partition do not show.

use super::Composed;
use super::messages::arrowhead;
use super::partition::{Sides, TAG_HEIGHT, tag_places};
use super::routes::{Track, cross, length, midway, overlap, point_at};
use super::sheet::{BOLD, line};
use super::surroundings::collect_texts;
use crate::area::Area;
use crate::list::{Anchor, Item};
use crate::model::{Cut, Stage, Tone};
use crate::palette::Paint;
use crate::path::{Path, Point, distance};
use crate::sim::Address;
use crate::{Lang, say};

/// More cut links than this would hide the picture.
const CUT_LINKS_MAX: usize = 16;
/// A shorter line is all break.
const LINE_MIN: f64 = 36.0;

/// A broken line between two machines, or a tag on one machine that names those it is cut from.
#[derive(Clone, Debug)]
pub(super) struct CutLink {
    /// The first of a tag's cuts.
    pub cut: Cut,
    /// It is empty for a tag.
    pub route: Vec<Point>,
    pub tag: Option<Area>,
    text: String,
}

impl CutLink {
    pub(super) fn item(&self) -> Item {
        let parts = match self.tag {
            Some(area) => vec![
                area.item().fill(Paint::soft(Tone::Bad)).stroke(Paint::Bad, 1.0),
                line(area.centre, &self.text, BOLD, Anchor::Middle).fill(Paint::text(Tone::Bad)),
            ],
            None => {
                let head = arrowhead(&self.route, Paint::Absent).filter(|_| !self.cut.both_ways);
                broken_line(&self.route).into_iter().chain(head).collect()
            }
        };
        Item::group(parts).class("link is-cut")
    }

    fn is_at(&self, point: Point, reach: f64) -> bool {
        match self.tag {
            Some(area) => area.gap(Area::circle(point, 0.0)) <= 0.0,
            None => distance(midway(&self.route, 0.5), point) <= 2.0 * reach,
        }
    }
}

impl Composed {
    /// A line is plain only if it is straight, crosses no other and has no direction. Other cuts become tags.
    pub(super) fn cut_links(&self, stage: &Stage, sides: &Sides, lang: Lang) -> Vec<CutLink> {
        let all = self.cut_lines(stage, sides);
        let is_plain = |link: &&CutLink| {
            let mut others = all.iter().filter(|other| other.cut != link.cut);
            link.cut.both_ways
                && link.route.len() == 2
                && length(&link.route) >= LINE_MIN
                && !others.any(|other| cross(&link.route, &other.route) || overlap(&link.route, &other.route))
        };
        if all.iter().all(|link| is_plain(&link)) {
            return all;
        }
        let mut taken = Vec::new();
        self.parts.iter().for_each(|item| collect_texts(item, &mut taken));
        let (mut links, mut rest) = (Vec::new(), all);
        while let Some((owner, both_ways)) = busiest_end(&rest) {
            let own: Vec<CutLink> =
                rest.extract_if(.., |link| far_end(link.cut, owner, both_ways).is_some()).collect();
            match self.cut_tag(&own, owner, &taken, lang) {
                Some(tag) => {
                    taken.extend(tag.tag.map(|area| area.grown(3.0)));
                    links.push(tag);
                }
                None => links.extend(own),
            }
        }
        links
    }

    fn cut_lines(&self, stage: &Stage, sides: &Sides) -> Vec<CutLink> {
        let (mut links, mut drawn) = (Vec::new(), Vec::new());
        for cut in
            stage.cuts.iter().filter(|cut| !sides.exist() || cut.from.node().and(cut.to.node()).is_none())
        {
            let Some((from, to)) = self.ends(cut.from, cut.to) else { continue };
            if from != to && !drawn.contains(&(from, to)) && drawn.len() < CUT_LINKS_MAX {
                drawn.push((from, to));
                // Messages use the outer track last.
                let outer = Some(self.routes.between(from, to, Track::Outer)).filter(|route| route.is_clear);
                let route = outer.unwrap_or_else(|| self.routes.between(from, to, Track::Inner)).points;
                links.push(CutLink { cut: *cut, route, tag: None, text: String::new() });
            }
        }
        links
    }

    fn cut_tag(&self, links: &[CutLink], owner: Address, taken: &[Area], lang: Lang) -> Option<CutLink> {
        // A card of several machines could not say which of them is meant.
        let machine = self.machines.iter().find(|machine| machine.addresses == [owner])?;
        let cut = links.first()?.cut;
        let others = links.iter().filter_map(|link| far_end(link.cut, owner, cut.both_ways));
        let others = self.names_of(others.collect(), lang);
        let text = match cut.both_ways {
            true => say!(lang, "no link to {others}", "链路已断：{others}"),
            false => say!(lang, "cannot send to {others}", "无法发往：{others}"),
        };
        let is_free = |place: &Area| {
            let mut neighbors = self.machines.iter().filter(|other| other.area != machine.area);
            place.is_within(self.routes.room())
                && taken.iter().all(|text| text.gap(*place) >= -2.0)
                && neighbors.all(|other| other.area.gap(*place) >= 0.0)
        };
        let places = tag_places(machine.area, BOLD.width(&text) + 10.0).into_iter();
        let tag = places.map(|place| place.area(TAG_HEIGHT / 4.0)).find(is_free)?;
        Some(CutLink { cut, route: Vec::new(), tag: Some(tag), text })
    }

    /// The cut link at a point. Open links are not drawn, so they cannot be pointed at.
    pub(in crate::stage) fn link_at(&self, stage: &Stage, point: Point, reach: f64) -> Option<Cut> {
        let here = self.cuts.iter().filter(|link| link.is_at(point, reach));
        here.map(|link| link.cut).find(|cut| stage.cuts.contains(cut))
    }
}

/// The machine that a cut of this kind separates from `owner`. A one-way cut belongs to its sender.
fn far_end(cut: Cut, owner: Address, both_ways: bool) -> Option<Address> {
    match () {
        () if cut.both_ways != both_ways => None,
        () if cut.from == owner => Some(cut.to),
        () => (both_ways && cut.to == owner).then_some(cut.from),
    }
}

/// The machine whose tag would name the most cuts, and whether those are cut both ways.
fn busiest_end(links: &[CutLink]) -> Option<(Address, bool)> {
    let ends = links
        .iter()
        .rev()
        .flat_map(|CutLink { cut, .. }| [(cut.to, cut.both_ways), (cut.from, cut.both_ways)]);
    ends.max_by_key(|(owner, both_ways)| {
        links.iter().filter(|link| far_end(link.cut, *owner, *both_ways).is_some()).count()
    })
}

/// A thick gray line with a red break in its middle. The arrow of a message is thin and colored.
pub(super) fn broken_line(route: &[Point]) -> Vec<Item> {
    let half = length(route) / 2.0;
    let (before, after) = (point_at(route, half - 2.5), point_at(route, half + 2.5));
    let (x, y) = (after.0 - before.0, after.1 - before.1);
    let (across, down) = (0.4 * x + 1.3 * y, 0.4 * y - 1.3 * x);
    let mut slashes = Path::default();
    for (x, y) in [before, after] {
        slashes.polyline([(x - across, y - down), (x + across, y + down)]);
    }
    vec![
        Item::path(Path::through(route.iter().copied())).stroke(Paint::Absent, 4.0).round().opacity(0.45),
        Item::line(before, after).stroke(Paint::Paper, 6.0),
        Item::path(slashes).stroke(Paint::Bad, 2.0).round(),
    ]
}
