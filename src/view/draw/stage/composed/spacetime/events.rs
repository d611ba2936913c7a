//! The events on their lanes, each with its tags where they hide the least.

use super::super::polyline::intersects;
use super::super::rect::{Rect, within};
use super::super::sheet::{Sheet, line};
use super::focus::{CHOSEN, Focus};
use super::plane::Plane;
use super::{cut, tags};
use crate::area::Area;
use crate::kit::picture::spacetime::Event;
use crate::list::{Anchor, Font, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::Point;
use crate::sort::CompactSort;
use crate::stage::accessible_name::spoken;
use crate::{Selection, say};

const TOUCH_RADIUS: f64 = 22.0;

/// Returns the areas that it has covered.
pub(super) fn draw(sheet: &mut Sheet<'_>, plane: &Plane<'_>, focus: Option<&Focus<'_>>) -> Vec<Area> {
    let mut taken = Vec::from_iter(plane.events.iter().map(|(it, at)| Area::circle(*at, plane.radius(it))));
    for &(event, center) in &plane.events {
        let tone = focus.map_or(Tone::Plain, |focus| focus.tone(event.step));
        let rival = focus.and_then(|focus| focus.rival(event.step)).unwrap_or_default();
        let mut items = labels(plane, event, center, rival, &mut taken);
        items.extend(disc(plane, event, center, tone));
        let Event { name, party, step, .. } = event;
        let label =
            spoken(&say!(sheet.view.lang, "Event {name} on {party}", "{party} 上的事件 {name}"), &items);
        // A tag is left out where there is no room.
        let tooltip = Vec::from_iter(event.tags.iter().flat_map(tags::cells).map(|(text, _)| text)).join(" ");
        let item = Item::group(items).key(format!("e{step}")).class("event").tooltip(tooltip);
        sheet.push(match plane.part.is_selectable && !name.is_empty() {
            true => item.target(Selection::Step(*step), label, tone == CHOSEN),
            false => item,
        });
    }
    if let Some(&(event, center)) =
        plane.events.last().filter(|(it, _)| !it.note.is_empty() && focus.is_none())
    {
        let font = Font::regular(plane.font.size);
        let size = (font.width(&event.note) + 12.0, tags::height(font));
        if let Some(rect) = place(plane, event, center, size, &mut taken) {
            sheet.zones.push(Item::line(center, rect.center()).stroke(Paint::Leader, 1.0));
            sheet.push(rect.item(6.0).fill(Paint::AmberSoft).stroke(Paint::Leader, 1.0));
            sheet.push(line(rect.center(), event.note.as_str(), font, Anchor::Middle).class("value"));
        }
    }
    taken
}

fn disc(plane: &Plane<'_>, event: &Event, center: Point, tone: Tone) -> Vec<Item> {
    let radius = plane.radius(event);
    let disc = Item::circle(center, radius).key("body").class("body");
    if let Some(saved) = event.saved.filter(|_| event.name.is_empty()) {
        return tags::items(&cut::tag(saved), center, plane.font, &[]);
    }
    if event.name.is_empty() {
        return vec![disc.fill(Paint::line(event.tags.first().map_or(tone, |tag| tag.tone)))];
    }
    let (disc, ink) = match tone {
        Tone::Plain => (disc.fill(Paint::Raised).stroke(Paint::Ink, 1.5), Paint::Ink),
        CHOSEN => (disc.fill(Paint::Amber).stroke(Paint::Ink, 2.5), Paint::OnAmber),
        _ => (disc.fill(Paint::solid(tone)), Paint::on(tone)),
    };
    let name = line(center, event.name.as_str(), plane.font, Anchor::Middle).class("name").fill(ink);
    vec![Item::circle(center, TOUCH_RADIUS).class("ring"), disc, name]
}

/// The tags of one event are stacked, the first on top.
fn labels(
    plane: &Plane<'_>,
    event: &Event,
    center: Point,
    rival: &[i64],
    taken: &mut Vec<Area>,
) -> Vec<Item> {
    let saved = event.saved.filter(|_| !event.name.is_empty()).map(cut::tag);
    let all = || saved.iter().chain(&event.tags);
    let row = tags::height(plane.font) + 2.0;
    let width = all().map(|tag| tags::width(tag, plane.font)).reduce(f64::max);
    let rect =
        width.and_then(|width| place(plane, event, center, (width, row * all().count() as f64), taken));
    let Some(mut rect) = rect else { return Vec::new() };
    let nearest = (
        within(center.0, rect.x + 5.0, rect.right() - 5.0),
        within(center.1, rect.y + 5.0, rect.bottom() - 5.0),
    );
    let mut items = vec![Item::line(center, nearest).stroke(Paint::Absent, 1.0)];
    items.extend(all().flat_map(|tag| tags::items(tag, rect.take_top(row).center(), plane.font, rival)));
    items
}

/// Takes a free place near an event. Later messages do not count, so that a tag stays where it appeared.
fn place(
    plane: &Plane<'_>,
    event: &Event,
    (x, y): Point,
    (width, height): Point,
    taken: &mut Vec<Area>,
) -> Option<Rect> {
    let room = plane.rect.inset(0.0, -6.0);
    let outward = if y > room.center().1 + 1.0 { 1.0 } else { -1.0 };
    let near = plane.radius(event) + 3.0 + height / 2.0;
    let far = near + tags::height(plane.font) + 4.0;
    let aside = width / 2.0 + 2.0;
    let mut spots = Vec::new();
    for rise in [near, far] {
        for shift in [0.0, aside - 10.0, aside, -aside, aside + 16.0, -aside - 16.0] {
            let x = within(x + shift, room.x + width / 2.0 + 0.5, room.right() - width / 2.0 - 0.5);
            spots.extend([outward, -outward].map(|side| Rect::around((x, y + side * rise), width, height)));
        }
    }
    spots.retain(|spot| room.contains(*spot) && taken.iter().all(|other| other.gap(spot.area(0.0)) >= 1.0));
    // No message passes outside the outer lanes.
    if [plane.part.lanes.first(), plane.part.lanes.last()].contains(&Some(&event.party)) {
        spots.compact_sort_by_key(|spot| (spot.center().1 - y) * outward < 0.0);
    }
    let earlier = plane.part.flights.iter().filter(|flight| flight.sent_step <= event.step);
    let arrows = Vec::from_iter(earlier.filter_map(|flight| plane.ends(flight)));
    let is_clear =
        |spot: &&Rect| arrows.iter().all(|[from, to]| !intersects(spot.inset(-3.0, 0.0), *from, *to));
    let spot = *spots.iter().find(is_clear).or(spots.first())?;
    taken.push(spot.area(0.0));
    Some(spot)
}
