//! The keys outside a hash ring. Crowding drops their names, and many keys become a density band.

use super::key_ring::{Geometry, color, turns};
use super::rect::{Rect, within};
use super::sheet::{BOLD, Sheet, TEXT, line};
use crate::area::Area;
use crate::kit::picture::Subject;
use crate::kit::picture::key_ring::{KeyRing, KeyState, RingKey, RingWalk, Turn};
use crate::list::{Anchor, Item};
use crate::palette::Paint;
use crate::path::{Path, Point, distance};
use crate::sort::CompactSort;
use crate::view::View;
use crate::{Selection, turn};

const NAME_WIDTH_MAX: f64 = 96.0;
const NAME_HEIGHT: f64 = 13.0;
const NAME_GAP: f64 = 0.5;
/// How far a name is tried to each side of its key, in units along the ring.
const SHIFTS: [f64; 9] = [0.0, -4.0, 4.0, -8.0, 8.0, -12.0, 12.0, -17.0, 17.0];
/// The width of a pile in the density band.
const PILE_PITCH: f64 = 4.0;
/// A pointer this close to a key selects it.
const REACH: f64 = 12.0;

/// `taken` has what is on the ring already.
pub(super) fn draw(sheet: &mut Sheet<'_>, ring: &KeyRing, geometry: Geometry, taken: &mut Vec<Area>) {
    let radius = if ring.keys.iter().all(|key| key.name.is_empty()) {
        piles(sheet, &ring.keys, geometry);
        pile_radius(geometry) + 2.0
    } else {
        beads(sheet, ring, geometry, taken);
        bead_radius(geometry)
    };
    sheet.ring_keys.extend(ring.keys.iter().map(|key| (geometry.at(key.position, radius), key.hash)));
}

pub(super) fn nearest(keys: &[(Point, u64)], point: Point) -> Option<u64> {
    let near = keys.iter().map(|(at, hash)| (distance(*at, point), *hash)).filter(|(away, _)| *away < REACH);
    near.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, hash)| hash)
}

/// The mark of the key that is under the pointer, or else of the selected one.
pub(super) fn highlight(keys: &[(Point, u64)], view: &View) -> Option<Item> {
    let selected = if let Some(Selection::Key(hash)) = view.selection { Some(hash) } else { None };
    let wanted = view.hovered_key.or(selected)?;
    let (center, _) = keys.iter().find(|(_, hash)| *hash == wanted)?;
    Some(Item::circle(*center, 6.5).key("chosen key").class("circle-key").stroke(Paint::Ink, 2.0))
}

/// The distance from the center at which the piles start.
fn pile_radius(geometry: Geometry) -> f64 {
    geometry.radius + geometry.band / 2.0 + 5.0
}

/// The distance of the beads from the center. They clear a server that is at the same position.
fn bead_radius(geometry: Geometry) -> f64 {
    let room = geometry.bounds.height / 2.0 - geometry.radius - 4.0;
    geometry.radius + room.min(if geometry.is_large() { 28.0 } else { 20.0 })
}

/// A box of this size beside a bead, on the side away from the ring.
fn beside(geometry: Geometry, position: Turn, shift: f64, (width, height): Point) -> Rect {
    let radius = bead_radius(geometry) + 6.0;
    let at = turns(position) + shift / (std::f64::consts::TAU * radius);
    let ((x, y), (right, down)) = (turn::at(geometry.center, radius, at), turn::at((0.0, 0.0), 1.7, at));
    let center = (x + width / 2.0 * right.clamp(-1.0, 1.0), y + height / 2.0 * down.clamp(-1.0, 1.0));
    Rect::around(center, width, height)
}

fn bead_size(geometry: Geometry) -> f64 {
    if geometry.is_large() { 4.2 } else { 3.2 }
}

/// Where the named keys are, which no label may cover.
pub(super) fn areas(ring: &KeyRing, geometry: Geometry) -> impl Iterator<Item = Area> {
    let named = ring.keys.iter().filter(|key| !key.name.is_empty());
    named.map(move |key| Area::circle(geometry.at(key.position, bead_radius(geometry)), bead_size(geometry)))
}

fn beads(sheet: &mut Sheet<'_>, ring: &KeyRing, geometry: Geometry, taken: &mut Vec<Area>) {
    let size = bead_size(geometry);
    let bead = |key: &RingKey| geometry.at(key.position, bead_radius(geometry));
    // The keys that have moved get their names first.
    let mut keys = Vec::from_iter(&ring.keys);
    keys.compact_sort_by_key(|key| key.state == KeyState::Kept);
    let font_of = |key: &RingKey| if key.state == KeyState::Kept { TEXT } else { BOLD };
    let name_of = |key: &RingKey| font_of(key).fit(&key.name, NAME_WIDTH_MAX);
    // The stage has a margin above the ring, but may end right below it.
    let room = Rect { height: geometry.bounds.height + 8.0, ..geometry.bounds.inset(-8.0, -6.0) };
    let spots_of = |key: &&RingKey| {
        let is_followed = ring.walk.as_ref().is_some_and(|walk| walk.name == key.name);
        let size = (font_of(key).width(&name_of(key)), NAME_HEIGHT);
        let spots = SHIFTS.map(|shift| beside(geometry, key.position, shift, size));
        let is_free =
            |spot: &Rect| room.contains(*spot) && taken.iter().all(|it| it.gap(spot.area(0.0)) >= NAME_GAP);
        Vec::from_iter(spots.into_iter().filter(|spot| !is_followed && is_free(spot)))
    };
    let places = place_names(&Vec::from_iter(keys.iter().map(spots_of)));
    for (key, place) in keys.into_iter().zip(places) {
        let (center, paint) = (bead(key), color(sheet, key.owner));
        let pin = Item::line(geometry.at(key.position, geometry.radius + geometry.band / 2.0), center);
        sheet.zones.push(pin.stroke(paint, 1.0).opacity(0.6));
        let circle = Item::circle(center, size).tooltip(&key.name);
        let (circle, ink) = match key.state {
            KeyState::Kept => (circle.fill(paint), Paint::Muted),
            KeyState::Moved => (circle.fill(paint).stroke(Paint::Amber, 3.5), Paint::Ink),
            KeyState::Unavailable => {
                (Item::path(Path::cross(center, size)).stroke(Paint::Bad, 2.0), Paint::Bad)
            }
        };
        let mut items = vec![circle];
        let mark = || Item::circle(center, size + 5.0).class("evidence").stroke(Paint::AmberText, 2.0);
        items.extend(key.is_evidence.then(mark));
        if let Some(spot) = place {
            items.push(
                line(spot.center(), name_of(key), font_of(key), Anchor::Middle).class("value").fill(ink),
            );
            taken.push(spot.area(0.0));
            sheet.ledger.add(&Subject::Key(key.name.clone()));
        }
        sheet.push(Item::group(items).key(format!("key {}", key.name)).class("ring-key"));
    }
}

/// Gives each name the first of its spots that is free. If none is, one earlier name may move to make room.
fn place_names(spots: &[Vec<Rect>]) -> Vec<Option<Rect>> {
    let clash = |one: Rect, other: Rect| one.area(0.0).gap(other.area(0.0)) < NAME_GAP;
    let mut places: Vec<Option<Rect>> = Vec::new();
    for own in spots {
        let blockers = |spot: Rect| {
            let clashing = places.iter().enumerate().filter(|(_, it)| it.is_some_and(|it| clash(it, spot)));
            Vec::from_iter(clashing.map(|(name, _)| name))
        };
        if let Some(free) = own.iter().copied().find(|spot| blockers(*spot).is_empty()) {
            places.push(Some(free));
            continue;
        }
        let rearranged = own.iter().copied().find_map(|spot| {
            let [blocker] = blockers(spot)[..] else { return None };
            let is_free = |to: &Rect| !clash(*to, spot) && blockers(*to).iter().all(|name| *name == blocker);
            Some((spot, blocker, spots.get(blocker)?.iter().copied().find(is_free)?))
        });
        if let Some((_, blocker, to)) = rearranged
            && let Some(place) = places.get_mut(blocker)
        {
            *place = Some(to);
        }
        places.push(rearranged.map(|(spot, ..)| spot));
    }
    places
}

/// One pile for each narrow sector. Its height is its number of keys, and its first key gives it its color.
fn piles(sheet: &mut Sheet<'_>, keys: &[RingKey], geometry: Geometry) {
    let sectors = (std::f64::consts::TAU * geometry.radius / PILE_PITCH).floor();
    let sector = |key: &RingKey| (turns(key.position) * sectors).floor();
    let piles = || keys.chunk_by(|one, next| sector(one) == sector(next));
    let foot = pile_radius(geometry);
    let room = (geometry.bounds.height / 2.0 - foot + 4.0).clamp(4.0, 34.0);
    let unit = (room / piles().map(<[_]>::len).max().unwrap_or(1) as f64).min(6.0);
    let mut paths: Vec<(Paint, Path)> = Vec::new();
    for pile in piles() {
        let Some(first) = pile.first() else { continue };
        let paint = match first.state {
            KeyState::Kept => color(sheet, first.owner),
            KeyState::Moved => Paint::Amber,
            KeyState::Unavailable => Paint::Bad,
        };
        let at = (sector(first) + 0.5) / sectors;
        let ends =
            [foot, foot + unit * pile.len() as f64].map(|radius| turn::at(geometry.center, radius, at));
        match paths.iter_mut().find(|(known, _)| *known == paint) {
            Some((_, path)) => path.polyline(ends),
            None => paths.push((paint, Path::through(ends))),
        }
    }
    let band = |(paint, path): (Paint, Path)| {
        Item::path(path).key(format!("keys {}", paint.name())).class("piles").stroke(paint, 0.7 * PILE_PITCH)
    };
    sheet.zones.extend(paths.into_iter().map(band));
}

/// The followed key's name, the line to its position, and an arrow that shows the direction of the walk.
pub(super) fn cursor(
    sheet: &mut Sheet<'_>,
    walk: &RingWalk,
    geometry: Geometry,
    taken: &mut Vec<Area>,
) -> Item {
    let (start, bead) =
        (geometry.at(walk.from, geometry.radius), geometry.at(walk.from, bead_radius(geometry)));
    let mut items = vec![
        Item::line(bead, start).stroke(Paint::Amber, 3.0).round(),
        Item::circle(bead, 5.0).fill(Paint::Amber).stroke(Paint::AmberText, 1.0),
    ];
    let length = walk.to.wrapping_sub(walk.from);
    let is_clear = |(_, tip): &(_, _)| {
        taken.iter().all(|other| other.gap(Area::circle(*tip, geometry.band + 4.0)) > 0.0)
    };
    // A server may be at the middle of the walk. Where no place has room for the whole head, there is none.
    let places = [4, 5, 3, 6, 2].map(|eighths| walk.from.wrapping_add(length / 8 * eighths));
    if let Some((middle, tip)) =
        places.into_iter().map(|at| (at, geometry.at(at, geometry.radius))).find(is_clear)
        && turns(length) * std::f64::consts::TAU * geometry.radius > 3.0 * geometry.band + 8.0
    {
        let back = turns(middle) - geometry.band / (std::f64::consts::TAU * geometry.radius);
        let wing = |side: f64| turn::at(geometry.center, geometry.radius + 0.7 * geometry.band * side, back);
        let head = Path::through([wing(1.0), tip, wing(-1.0), wing(1.0)]);
        items.push(Item::path(head).fill(Paint::Amber).stroke(Paint::AmberText, 1.0));
    }
    let bounds = geometry.bounds.inset(-8.0, -6.0);
    let place = |(width_max, shift): (f64, f64)| {
        let text = BOLD.fit(&walk.name, width_max);
        let spot = beside(geometry, walk.from, shift, (BOLD.width(&text) + 14.0, 20.0));
        let x = within(spot.x, bounds.x, bounds.right() - spot.width);
        (text, Rect { x, y: within(spot.y, bounds.y, bounds.bottom() - spot.height), ..spot })
    };
    let ring = [Area::circle(geometry.center, geometry.radius), Area::circle(bead, 5.0)];
    let is_free = |spot: &Rect| taken.iter().chain(&ring).all(|other| other.gap(spot.area(0.0)) >= -3.0);
    let tries = [1.5, 1.0, 0.6]
        .into_iter()
        .flat_map(|it| [0.0, -16.0, 16.0].map(|shift| (it * NAME_WIDTH_MAX, shift)));
    // On a crowded ring, the name takes the nearest free place, and a line leads there.
    let elsewhere = || {
        let (text, usual) = place((NAME_WIDTH_MAX, 0.0));
        let directions =
            |steps: u8| (0..16).map(move |at| turn::at(bead, 14.0 * f64::from(steps), f64::from(at) / 16.0));
        let mut spots =
            (1..8).flat_map(directions).map(|center| Rect::around(center, usual.width, usual.height));
        let is_inside = |it: &Rect| {
            bounds.x <= it.x
                && it.right() <= bounds.right()
                && bounds.y <= it.y
                && it.bottom() <= bounds.bottom()
        };
        let spot = spots.find(|spot| is_inside(spot) && is_free(spot))?;
        Some((text, spot))
    };
    let beside = tries.map(place).find(|(_, spot)| is_free(spot));
    let needs_line = beside.is_none();
    if let Some((text, spot)) = beside.or_else(elsewhere) {
        items.extend(needs_line.then(|| Item::line(bead, spot.center()).stroke(Paint::Amber, 2.0)));
        sheet.ledger.add(&Subject::Key(walk.name.clone()));
        items.push(spot.item(10.0).fill(Paint::Amber));
        items.push(line(spot.center(), text, BOLD, Anchor::Middle).class("value").fill(Paint::OnAmber));
        taken.push(spot.area(0.0));
    }
    taken.push(Area::circle(bead, 5.0));
    Item::group(items).key("cursor").class("cursor")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_moves_only_if_that_makes_room_for_another() {
        let at = |x| Rect::new(x, 0.0, 20.0, NAME_HEIGHT);
        let placed =
            |spots: &[Vec<Rect>]| Vec::from_iter(place_names(spots).iter().map(|it| Some(it.as_ref()?.x)));
        assert_eq!(placed(&[vec![at(10.0), at(0.0)], vec![at(25.0)]]), [Some(0.0), Some(25.0)]);
        assert_eq!(placed(&[vec![at(10.0), at(0.0)], vec![at(25.0), at(35.0)]]), [Some(10.0), Some(35.0)]);
        assert_eq!(placed(&[vec![at(10.0), at(0.0)], vec![at(15.0)]]), [Some(10.0), None]);
    }
}
