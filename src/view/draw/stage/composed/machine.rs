//! The frame that every machine has: its faults, its selection and the mark of the current step.

use super::partition::{TAG_HEIGHT, side_box, side_ink, tag_places};
use super::rect::Rect;
use super::sheet::{BOLD, Machine, Sheet, TEXT, line};
use super::tiles;
use crate::area::Area;
use crate::kit::picture::{Lane, Symbol, Tile};
use crate::list::{Anchor, Item, Shape};
use crate::model::{Party, Tone};
use crate::motion::{Effect, Motion};
use crate::palette::Paint;
use crate::path::Point;
use crate::sim::Address;
use crate::stage::accessible_name::spoken;
use crate::stage::glyphs;
use crate::stage::marks::perimeter;
use crate::view::View;
use crate::{Selection, word};

pub(super) const CORNER: f64 = 9.0;
/// The room for the cross beside the word for a crash.
pub(super) const CROSS: f64 = 12.0;
pub(super) const BADGE_HEIGHT: f64 = 15.0;

pub(super) fn timer(sheet: &mut Sheet<'_>, address: Address, area: Area, tone: Tone) {
    let Some(timer) = sheet.party(address).and_then(|party| party.timer) else { return };
    let countdown = Motion::new(Effect::Countdown, &[], timer.set_us, timer.due_us);
    let arc = Item::path(perimeter(area.grown(2.2))).stroke(Paint::line(tone), 3.0);
    sheet.marks.add(Symbol::Timer);
    sheet.timers.push(arc.key(format!("t{address}")).class("timer").motion(countdown));
}

fn badge_of<'a>(sheet: &Sheet<'a>, address: Address) -> Option<&'a Tile> {
    let badges = &sheet.frame.annotations.picture.as_deref()?.badges;
    badges.iter().find(|(own, _)| *own == address).map(|(_, tile)| tile)
}

/// The width of a machine's badge, or 0.
pub(super) fn badge_width(sheet: &Sheet<'_>, address: Address) -> f64 {
    badge_of(sheet, address).map_or(0.0, |tile| (TEXT.width(&tile.text.text) + 6.0).max(BADGE_HEIGHT))
}

/// Draws a machine's badge with its top right corner at a point, and returns its box.
pub(super) fn badge(sheet: &mut Sheet<'_>, address: Address, (right, top): Point) -> Option<Rect> {
    let (tile, width) = (badge_of(sheet, address)?, badge_width(sheet, address));
    let place = Rect::new(right - width, top, width, BADGE_HEIGHT);
    tiles::tile(sheet, tile, place);
    Some(place)
}

/// The same as the second line of a disc.
pub(super) fn disc_badge(sheet: &mut Sheet<'_>, address: Address, Area { centre: (x, y), .. }: Area) {
    badge(sheet, address, (x + badge_width(sheet, address) / 2.0, y + 0.5));
}

/// Notes that a machine shows what its badge would.
pub(super) fn note_badge(sheet: &mut Sheet<'_>, address: Address) {
    badge_of(sheet, address)
        .iter()
        .flat_map(|tile| &tile.subject)
        .for_each(|subject| sheet.ledger.add(subject));
}

pub(super) fn crash_mark(center: Point) -> Item {
    glyphs::cross(3.6).at(center)
}

pub(super) fn sole_party<'a>(sheet: &Sheet<'a>, addresses: &[Address]) -> Option<&'a Party> {
    if let [address] = addresses { sheet.party(*address) } else { None }
}

/// What keeps a machine from working, in a word.
pub(super) fn fault<'a>(sheet: &Sheet<'a>, party: &'a Party) -> Option<&'a str> {
    if party.up {
        party.paused.then(|| sheet.own_word(word!(sheet.view.lang, "paused", "已暂停")))
    } else {
        Some(sheet.own_word(&party.role))
    }
}

#[derive(Clone, Copy)]
pub(super) struct Look {
    pub fill: Paint,
    pub border: Paint,
    pub border_width: f64,
    pub is_dashed: bool,
}

impl Look {
    pub(super) fn card(tone: Tone, is_supporting: bool) -> Look {
        let fill = if is_supporting { Paint::Soft } else { Paint::Raised };
        match tone {
            Tone::Leader | Tone::Bad => {
                Look { fill, border: Paint::line(tone), border_width: 2.0, is_dashed: false }
            }
            _ => Look { fill, border: Paint::Edge, border_width: 1.0, is_dashed: false },
        }
    }

    pub(super) fn disc(tone: Tone) -> Look {
        Look { fill: Paint::soft(tone), border: Paint::line(tone), border_width: 1.2, is_dashed: false }
    }
}

/// Draws a machine's frame around its contents, as one selectable item.
pub(super) fn draw(
    sheet: &mut Sheet<'_>,
    addresses: &[Address],
    area: Area,
    look: Look,
    contents: impl FnOnce(&mut Sheet<'_>),
) {
    let (view, party) = (sheet.view, sole_party(sheet, addresses));
    let is_any = |address: Option<Address>| address.is_some_and(|address| addresses.contains(&address));
    let is_selected = party.is_some_and(|party| view.selection == Some(Selection::Party(party.address)));
    let is_pointed = view.highlighted.iter().any(|address| addresses.contains(address));
    let (is_acting, is_down) = (is_any(view.acting), party.is_some_and(|party| !party.up));
    let is_paused = party.is_some_and(|party| party.paused);

    let outside = std::mem::take(&mut sheet.items);
    if is_acting {
        sheet.push(area.grown(3.0).item().key("step").stroke(Paint::Amber, 6.0).opacity(0.35));
    }
    // A disc's timer would hide a closer outline.
    let has_timer = area.corner > CORNER && party.is_some_and(|party| party.timer.is_some());
    let ring = area.grown(if is_pointed && has_timer { 6.5 } else { 3.0 }).item().key("ring").class("ring");
    sheet.push(if is_selected || is_pointed { ring.stroke(Paint::Ink, 2.0) } else { ring });
    let body = area.item().key("body").class("body");
    let body = if look.is_dashed { body.dash(5.0, 3.0) } else { body };
    sheet.push(match is_down || is_paused {
        true => body.fill(Paint::Soft).stroke(Paint::Absent, 1.5),
        false => body.fill(look.fill).stroke(look.border, look.border_width),
    });
    let around = (sheet.is_inside, sheet.is_down);
    (sheet.is_inside, sheet.is_down) = (true, is_down || sheet.is_down);
    let outer_name = sheet.name.take();
    contents(sheet);
    let name = std::mem::replace(&mut sheet.name, outer_name);
    (sheet.is_inside, sheet.is_down) = around;
    let mut items = std::mem::replace(&mut sheet.items, outside);

    if !sheet.is_inside {
        sheet.obstacles.push(area);
    }
    if !addresses.is_empty() {
        let guests = sheet.boxes.drain(..).filter(|client| !addresses.contains(client));
        sheet.guests.extend(guests.map(|client| (client, area)));
        sheet.machines.push(Machine { addresses: addresses.to_vec(), area });
    }
    let Some(party) = party else {
        // The widget reads from the key which machines a partition line puts on each side.
        let key: Vec<String> = addresses.iter().map(Address::to_string).collect();
        return sheet.push(Item::group(items).key(key.join(" ")).class("card"));
    };
    let name = name.filter(|name| !party.description.contains(name));
    let description =
        name.map_or_else(|| party.description.clone(), |name| format!("{name}: {}", party.description));
    if area.half.1 >= 12.0 {
        let tag = sheet
            .sides
            .tag(party.address, view.lang)
            .map(|(text, side)| side_tag(&text, side, area, &items, &sheet.items));
        sheet.has_side_tags |= tag.is_some();
        items.extend(tag);
    }
    sheet.push(target(view, party, description, items));
}

/// Draws a table's row with an outline while its machine is selected or highlighted.
pub(super) fn row(sheet: &mut Sheet<'_>, lane: &Lane, area: Area, contents: impl FnOnce(&mut Sheet<'_>)) {
    let Some(party) = sole_party(sheet, lane.address.as_slice()) else { return contents(sheet) };
    let (view, address) = (sheet.view, party.address);
    let is_outlined =
        view.selection == Some(Selection::Party(address)) || view.highlighted.contains(&address);
    let has_target = sheet.rows.iter().any(|(known, _)| *known == address)
        || sheet.machines.iter().any(|machine| machine.addresses == [address]);
    let outline = if is_outlined { area.item().stroke(Paint::Ink, 2.0) } else { area.item() };
    if !lane.is_selectable || has_target || sheet.is_inside {
        // A dark outline would look like the lines that mark what a row has on disk.
        let band = area.item().fill(Paint::Soft).stroke(Paint::Edge, 1.0).class("outline");
        sheet.items.extend(is_outlined.then_some(band));
        return contents(sheet);
    }
    let outside = std::mem::take(&mut sheet.items);
    sheet.push(area.item().key("body").class("body"));
    contents(sheet);
    sheet.push(outline.key("ring").class("ring"));
    let items = std::mem::replace(&mut sheet.items, outside);
    sheet.rows.push((address, area));
    sheet.push(target(view, party, party.description.clone(), items));
}

/// Groups what is drawn of a machine into one selectable item.
pub(super) fn target(view: &View, party: &Party, description: String, items: Vec<Item>) -> Item {
    let selection = Selection::Party(party.address);
    let is_selected = view.selection == Some(selection);
    let flags = [
        (party.address.node().is_none(), "is-client"),
        (!party.up, "is-down"),
        (party.paused, "is-paused"),
        (is_selected, "is-selected"),
        (view.acting == Some(party.address), "is-here"),
        (view.highlighted.contains(&party.address), "is-pointed"),
    ];
    // The picture shows only a role name, but scripts and links use the address.
    let address = party.address.to_string();
    let description =
        if description.contains(&address) { description } else { format!("{description} ({address})") };
    let label = spoken(&description, &items);
    let group =
        Item::group(items).key(party.address.to_string()).class(glyphs::class("party", party.tone, &flags));
    group.target(selection, label, is_selected).tooltip(description)
}

/// The machine's side of a partition. It leaves its usual place only where it would cover text or a crown.
pub(super) fn side_tag(text: &str, side: usize, area: Area, contents: &[Item], around: &[Item]) -> Item {
    let mut texts = Vec::new();
    contents.iter().chain(around).for_each(|item| collect_texts(item, &mut texts));
    let mut places = tag_places(area, BOLD.width(text) + 8.0);
    if area.corner != CORNER && contents.iter().any(|item| item.class == "crown") {
        places.retain(|place| place.y > area.centre.1);
    }
    // The box of a text includes some space above and below its letters.
    let free =
        places.iter().find(|place| texts.iter().all(|text| text.gap(place.inset(0.0, 3.0).area(0.0)) >= 0.0));
    let place = free.or(places.first()).copied().unwrap_or_default();
    let pill = side_box(place.item(TAG_HEIGHT / 4.0), side);
    Item::group(vec![pill, line(place.center(), text, BOLD, Anchor::Middle).fill(side_ink(side))])
        .key("side")
        .class("side")
}

/// A wall shows the sides better.
pub(super) fn remove_side_tag(machine: &mut Item) {
    if let Shape::Group { items } = &mut machine.shape {
        items.retain(|item| item.key != "side");
    }
}

/// Adds the texts of an item, except its side's tag.
pub(super) fn collect_texts(item: &Item, texts: &mut Vec<Area>) {
    item.children().iter().filter(|child| child.key != "side").for_each(|child| collect_texts(child, texts));
    texts.extend(Area::placed(item).filter(|_| matches!(item.shape, Shape::Text { .. })));
}

#[cfg(test)]
mod tests {
    use super::super::replicas::crown;
    use super::*;

    #[test]
    fn a_side_tag_moves_below_a_crowned_disc() {
        let disc = Rect::around((100.0, 100.0), 40.0, 40.0).area(20.0);
        let is_below = |contents: &[Item]| {
            let mut texts = Vec::new();
            collect_texts(&side_tag("side A", 0, disc, contents, &[]), &mut texts);
            texts[0].centre.1 > disc.centre.1
        };
        assert!(!is_below(&[]));
        assert!(is_below(&[crown((100.0, 79.0))]));
    }
}
