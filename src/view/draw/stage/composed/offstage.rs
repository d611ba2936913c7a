//! Names the end of a path that the picture leaves out, so that its message does not seem to go to a neighbor.

use super::Composed;
use super::polyline::{direction, midway};
use super::routes::NAME_SIZE;
use super::sheet::{BOLD, fit, line};
use crate::area::Area;
use crate::kit::picture::Label;
use crate::list::{Anchor, Item};
use crate::palette::Paint;
use crate::path::Point;
use crate::say;
use crate::sim::Address;
use crate::view::View;

const NAME_WIDTH_MAX: f64 = 72.0;

/// The free end of a path. All omitted parties that talk to one machine share it.
struct End {
    machine: Area,
    parties: Vec<Address>,
    point: Point,
    outward: Point,
}

impl End {
    /// The longest first.
    fn names(&self, given: &[(Address, Label)], view: &View) -> Vec<String> {
        let given = |party: &Address| given.iter().find(|(named, _)| named == party).map(|(_, name)| name);
        let name =
            |party| given(party).map_or_else(|| party.to_string(), |name| fit(name, BOLD, NAME_WIDTH_MAX));
        match self.parties.as_slice() {
            [] => Vec::new(),
            [one @ Address::Client(id)] if given(one).is_none() => {
                vec![say!(view.lang, "client {id}", "客户端 {id}"), id.to_string()]
            }
            [one] => vec![name(one)],
            [first, second] => vec![format!("{}, {}", name(first), name(second))],
            [first, rest @ ..] => vec![format!("{} +{}", name(first), rest.len())],
        }
    }
}

impl Composed {
    /// A small card at each free end, where it hides none of `contents`.
    pub(super) fn offstage_names(
        &self,
        links: impl Iterator<Item = (Address, Address)>,
        contents: &[Area],
        view: &View,
    ) -> Vec<(Area, Item)> {
        let mut cards: Vec<(Area, Item)> = Vec::new();
        for end in self.free_ends(links) {
            let forms = end.names(&self.names, view).into_iter().map(|name| {
                let area = Area::rect(end.point, BOLD.width(&name) + 10.0, NAME_SIZE.1);
                let beyond =
                    (end.point.0 + end.outward.0 * area.half.0, end.point.1 + end.outward.1 * area.half.1);
                (name, Area { centre: self.on_stage(beyond, area), corner: 5.0, ..area })
            });
            let taken = || contents.iter().chain(cards.iter().map(|(area, _)| area));
            let best = forms.filter(|(_, area)| taken().all(|other| other.gap(*area) > 0.0)).min_by_key(
                |(_, area)| {
                    let hides_tip = area.gap(Area::circle(end.point, 0.0)) < -2.0;
                    hides_tip || self.obstacles.iter().any(|other| other.gap(*area) < 0.0)
                },
            );
            cards.extend(best.map(|(name, area)| {
                let body = area.item().fill(Paint::Soft).stroke(Paint::Edge, 1.0);
                (
                    area,
                    Item::group(vec![body, line(area.centre, name, BOLD, Anchor::Middle)]).class("offstage"),
                )
            }));
        }
        cards
    }

    fn free_ends(&self, links: impl Iterator<Item = (Address, Address)>) -> Vec<End> {
        let mut ends: Vec<End> = Vec::new();
        for (from, to) in links {
            let (machine, party, end) = match (self.card_or_row(from), self.card_or_row(to)) {
                (None, Some(machine)) => (machine, from, 0.0),
                (Some(machine), None) => (machine, to, 1.0),
                _ => continue,
            };
            let Some(route) = self.route(from, to) else { continue };
            let point = midway(&route, end);
            let outward = direction(midway(&route, 0.5), point);
            match ends.iter_mut().find(|end| end.machine == machine) {
                Some(end) if end.parties.contains(&party) => {}
                Some(end) => end.parties.push(party),
                None => ends.push(End { machine, parties: vec![party], point, outward }),
            }
        }
        ends
    }
}
