//! A hash ring: its servers at their true positions, their ranges, and the client in the middle.

use super::machine::{self, Look};
use super::rect::{Extent, Rect};
use super::sheet::{BOLD, LINE, Sheet, TEXT, line, whole};
use super::{command_box, ring_keys, ring_labels};
use crate::area::Area;
use crate::kit::picture::key_ring::{KeyRing, RingServer, RingWalk, Turn};
use crate::kit::picture::{CommandBox, Glyph, Label, Symbol};
use crate::list::{Anchor, Font, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::{Path, Point, distance};
use crate::protocol::NodeId;
use crate::sim::Address;
use crate::sort::CompactSort;
use crate::{turn, word};

const RADIUS_MAX: f64 = 220.0;
/// A smaller ring has a smaller box, and thinner ranges.
const LARGE_MIN: f64 = 125.0;
const SPARE_RADIUS: f64 = 11.0;
const VIRTUAL_RADIUS: f64 = 11.0;
/// The size of a target for a finger.
pub(super) const TARGET: f64 = 44.0;
/// A narrower box has its two buttons below its text, and this size.
const TWO_BUTTONS_MIN: f64 = 170.0;
const STACKED_BOX: Point = (104.0, 72.0);
const SIGN: Font = Font::bold(14.0);

/// Where a ring is.
#[derive(Clone, Copy)]
pub(super) struct Geometry {
    pub center: Point,
    pub radius: f64,
    /// The width of the ranges.
    pub band: f64,
    /// Everything stays in here.
    pub bounds: Rect,
}

impl Geometry {
    pub(super) fn at(self, position: Turn, radius: f64) -> Point {
        turn::at(self.center, radius, turns(position))
    }

    pub(super) fn is_large(self) -> bool {
        self.radius >= LARGE_MIN
    }

    /// Whether a key box has room for two buttons beside its text.
    fn fits_two_buttons(self) -> bool {
        1.3 * self.radius >= TWO_BUTTONS_MIN
    }

    /// Clockwise. Equal ends make a whole circle.
    pub(super) fn arc(self, path: &mut Path, from: Turn, to: Turn) {
        let length = if from == to { 1.0 } else { turns(to.wrapping_sub(from)) };
        path.arc(self.center, self.radius, turns(from), turns(from) + length);
    }
}

pub(super) fn turns(position: Turn) -> f64 {
    f64::from(position) / (f64::from(Turn::MAX) + 1.0)
}

/// The color of a server's ranges, keys and bar. That of a crashed one is gray.
pub(super) fn color(sheet: &Sheet<'_>, node: NodeId) -> Paint {
    let is_down = sheet.party(node.into()).is_some_and(|party| !party.up);
    Paint::line(if is_down { Tone::Absent } else { tone(sheet, node) })
}

fn tone(sheet: &Sheet<'_>, node: NodeId) -> Tone {
    Tone::Owner(sheet.ring_colors.get(node.index()).copied().unwrap_or(node.0))
}

pub(super) fn extent(sheet: &Sheet<'_>, ring: &KeyRing, width: f64) -> Extent {
    let has_names = ring.servers.iter().any(|server| sheet.given_name(&[server.node.into()]).is_some());
    let least = match (sheet.is_tight, ring.has_statuses()) {
        _ if ring.is_listed => {
            if ring.tokens.is_empty() {
                156.0
            } else {
                186.0
            }
        }
        (true, false) => 186.0,
        (true, true) => 210.0,
        // A name is one more line of each label.
        (false, true) if has_names => 270.0,
        (false, _) => 230.0,
    };
    Extent::new(least, (0.92 * width).clamp(least, 2.0 * RADIUS_MAX + 80.0))
}

pub(super) fn draw(sheet: &mut Sheet<'_>, ring: &KeyRing, rect: Rect) {
    sheet.ring_colors.clone_from(&ring.colors);
    // The keys are outside, and their names need more room at the sides.
    let (above, beside) = match ring.has_statuses() {
        _ if ring.is_listed => (26.0, 60.0),
        true => (if sheet.is_wide { 58.0 } else { 50.0 }, 68.0),
        false => ((0.13 * rect.height - 7.0).clamp(17.0, 40.0), 0.14 * rect.width),
    };
    let radius = (rect.height / 2.0 - above).min(rect.width / 2.0 - beside).clamp(40.0, RADIUS_MAX);
    let band = if radius >= LARGE_MIN { 13.0 } else { 9.0 };
    let geometry = Geometry { center: rect.center(), radius, band, bounds: rect };
    sheet.marks.is_incomplete |= !ring.has_statuses() && !ring.is_listed;
    ranges(sheet, ring, geometry);
    let mut taken = client(sheet, ring, geometry);
    let discs: Vec<Area> =
        ring.servers.iter().map(|server| place(ring, server, geometry, &mut taken)).collect();
    virtual_nodes(sheet, ring, geometry, &mut taken);
    let removers = Vec::from_iter(ring.servers.iter().zip(&discs).map(|(server, disc)| {
        let angle = remover_angle(ring, server, *disc, geometry, &taken);
        let has_button = server.button.is_some() && server.is_member && sheet.view.has_controls;
        taken.extend(has_button.then(|| remover(*disc, angle)));
        angle
    }));
    hits(sheet, ring, geometry, &taken);
    ring_labels::tokens(sheet, &ring.tokens, geometry, &mut taken);
    let cursor = ring.walk.as_ref().map(|walk| ring_keys::cursor(sheet, walk, geometry, &mut taken));
    taken.extend(ring_keys::areas(ring, geometry));
    // The replicas' labels get the best places.
    let mut labeled = Vec::from_iter(ring.servers.iter().zip(&discs).filter(|_| !ring.is_listed));
    labeled.compact_sort_by_key(|(server, _)| !server.is_replica);
    for (server, disc) in labeled {
        ring_labels::server(sheet, server, (*disc, &discs), geometry, &mut taken);
    }
    ring_keys::draw(sheet, ring, geometry, &mut taken);
    sheet.items.extend(cursor);
    for ((server, disc), angle) in ring.servers.iter().zip(&discs).zip(removers) {
        draw_server(sheet, server, (*disc, angle), &discs, geometry, ring);
    }
}

/// All ranges of one color form a single path, because there can be thousands.
fn ranges(sheet: &mut Sheet<'_>, ring: &KeyRing, geometry: Geometry) {
    let (mut paths, mut moved): (Vec<(Paint, Path)>, Path) = Default::default();
    let mut start = ring.ranges.last().map_or(0, |range| range.end);
    for range in &ring.ranges {
        let paint = color(sheet, range.owner);
        if paths.iter().all(|(known, _)| *known != paint) {
            paths.push((paint, Path::default()));
        }
        let own = paths.iter_mut().find(|(known, _)| *known == paint).map(|(_, path)| path);
        for path in own.into_iter().chain(range.has_moved.then_some(&mut moved)) {
            geometry.arc(path, start, range.end);
        }
        start = range.end;
    }
    if !moved.segments().is_empty() {
        sheet.zones.push(Item::path(moved.clone()).key("moved").stroke(Paint::Amber, geometry.band + 9.0));
        sheet.zones.push(Item::path(moved).key("gap").stroke(Paint::Paper, geometry.band + 2.0));
    }
    let band = |(paint, path): (Paint, Path)| {
        Item::path(path).key(paint.name()).class("ranges").stroke(paint, geometry.band)
    };
    sheet.zones.extend(paths.into_iter().map(band));
    if let Some(walk) = ring.walk.as_ref().filter(|walk| walk.from != walk.to) {
        let mut path = Path::default();
        geometry.arc(&mut path, walk.from, walk.to);
        // The hosts' styles let the one dash grow whenever the key changes.
        let length = std::f64::consts::TAU * geometry.radius * turns(walk.to.wrapping_sub(walk.from));
        let item = Item::path(path).key(format!("walk {}", walk.name)).class("ring-walk");
        sheet.push(item.stroke(Paint::Amber, 0.45 * geometry.band).dash(length + 1.0, length));
    }
}

/// The one card of all clients, with the host's box on it if there is one.
pub(super) fn client_card(
    sheet: &mut Sheet<'_>,
    clients: &[Address],
    key_box: Option<&CommandBox>,
    rect: Rect,
) {
    let usual = match clients.len() {
        0 => return,
        1 => sheet.own_word(word!(sheet.view.lang, "client", "客户端")),
        _ => word!(sheet.view.lang, "clients", "客户端"),
    };
    let title =
        sheet.given_name(clients.get(..1).unwrap_or_default()).cloned().unwrap_or_else(|| usual.into());
    machine::draw(sheet, clients, rect.area(machine::CORNER), Look::card(Tone::Plain, true), |sheet| {
        if key_box.is_none() {
            sheet.write(rect.inset(4.0, 0.0), &title, BOLD, Anchor::Middle, Paint::Ink);
        }
    });
    key_box.into_iter().for_each(|part| command_box::place(sheet, part, rect));
}

/// Draws the middle, and returns the areas that it covers.
fn client(sheet: &mut Sheet<'_>, ring: &KeyRing, geometry: Geometry) -> Vec<Area> {
    let (x, y) = geometry.center;
    let key_box = ring.key_box.as_ref().filter(|_| sheet.view.has_controls);
    let width = (1.3 * geometry.radius).clamp(114.0, 220.0);
    let has_two_buttons = key_box.and_then(|it| it.live.as_ref()).is_some_and(|live| live.second.is_some());
    let is_stacked = has_two_buttons && !geometry.fits_two_buttons();
    let rect = match key_box {
        // A list needs the whole width, and its two uses are one above the other.
        Some(_) if ring.button.is_some() => Rect::around((x, y - LINE), width, STACKED_BOX.1),
        Some(_) if is_stacked => Rect::around((x, y - 2.0), STACKED_BOX.0, STACKED_BOX.1),
        Some(_) => Rect::around((x, y - LINE / 2.0), width, command_box::BOX_HEIGHT),
        None => Rect::around((x, y - LINE / 2.0), 0.66 * width.min(190.0), 28.0),
    };
    client_card(sheet, &ring.clients, key_box, rect);
    let mut taken = Vec::from_iter((!ring.clients.is_empty()).then(|| rect.area(machine::CORNER)));
    if let Some(button) = ring.button.as_ref().filter(|_| key_box.is_some()) {
        let place = Rect::around((x, rect.bottom() + TARGET / 2.0), BOLD.width(&button.label) + 16.0, TARGET);
        let face = place.inset(0.0, 7.0);
        sheet.push(face.item(9.0).fill(Paint::Raised).stroke(Paint::Muted, 1.2));
        sheet.push(line(face.center(), &button.label, BOLD, Anchor::Middle).fill(Paint::Ink));
        sheet.place_input("names".to_owned(), place, button);
        taken.push(face.area(9.0));
        return taken;
    }
    let hint = (key_box.is_some() && ring.notes.is_empty()).then(|| (ring.hint.clone(), Tone::Plain));
    // Below a high box, the ring has room for the last line only.
    let skipped = if is_stacked { ring.notes.len().saturating_sub(1) } else { 0 };
    for (row, (note, tone)) in (0..).zip(ring.notes.iter().skip(skipped).chain(&hint)) {
        let center = (x, rect.bottom() + 11.0 + LINE * f64::from(row));
        let (font, room) = (if *tone == Tone::Plain { TEXT } else { BOLD }, 1.4 * geometry.radius);
        let text = whole(note, font, room).map_or_else(|| font.fit(note.shortest(), room), str::to_owned);
        let area = Area::rect(center, font.width(&text) + 4.0, LINE - 2.0);
        // Arrows pass behind it.
        sheet.push(area.item().fill(Paint::Paper));
        sheet.push(line(center, text, font, Anchor::Middle).class("value").fill(Paint::text(*tone)));
        taken.push(Area::rect(center, room.min(120.0), LINE));
    }
    taken
}

fn server_radius(ring: &KeyRing, geometry: Geometry) -> f64 {
    let most = (0.16 * geometry.radius).clamp(15.0, 24.0);
    // These discs have the only names on the ring.
    let share = if ring.is_listed { 1.6 } else { 1.0 };
    (share * geometry.radius / ring.servers.len().max(1) as f64).clamp(12.0, most)
}

/// A server that would hide behind another steps inside the ring, and then aside. Spares keep their room, so that no
/// server moves when one joins.
fn place(ring: &KeyRing, server: &RingServer, geometry: Geometry, taken: &mut Vec<Area>) -> Area {
    let radius = server_radius(ring, geometry);
    let (inner, step) = (geometry.radius - 2.0 * radius - 2.0, Turn::MAX / 96);
    let shifts = (0..48).flat_map(|steps: u32| [steps * step, (steps * step).wrapping_neg()]);
    let spots = shifts.flat_map(|shift| {
        [geometry.radius, inner]
            .map(|at| Area::circle(geometry.at(server.position.wrapping_add(shift), at), radius))
    });
    let usual = Area::circle(geometry.at(server.position, geometry.radius), radius);
    let middle = middle(ring, geometry);
    let is_free = |spot: &Area| {
        let is_clear = ring.clients.is_empty() || spot.gap(middle) >= 0.0;
        (is_clear || *spot == usual)
            && taken.iter().filter(|it| it.is_circle()).all(|it| it.gap(*spot) >= 2.0)
    };
    let disc = { spots }.find(is_free).unwrap_or(usual);
    taken.push(disc);
    disc
}

/// The client and the lines below it. Those come and go, and must not move a server.
fn middle(ring: &KeyRing, geometry: Geometry) -> Area {
    let below = if ring.key_box.is_some() && !geometry.fits_two_buttons() { LINE } else { 0.0 };
    let (x, y) = geometry.center;
    Area::rect((x, y + below / 2.0), 1.3 * geometry.radius, 78.0 + below)
}

/// The − that removes a server. The disc itself opens the server's menu, so this is beside it.
fn remover(disc: Area, angle: f64) -> Area {
    Area::circle(turn::at(disc.centre, disc.half.0 + 5.0, angle), 8.0)
}

/// Inside the ring if it covers nothing there, which includes the place of the cross of a crash.
fn remover_angle(ring: &KeyRing, server: &RingServer, disc: Area, geometry: Geometry, taken: &[Area]) -> f64 {
    let cross = Area::circle(turn::at(disc.centre, disc.half.0, 0.125), 3.0);
    let others = || {
        taken
            .iter()
            .copied()
            .filter(|other| other.is_circle() && *other != disc)
            .chain([middle(ring, geometry).grown(2.0), cross])
    };
    let angles =
        [0.11, -0.11, 0.18, -0.18, 0.25, -0.25, 0.33, -0.33].map(|by| turns(server.position) + 0.5 + by);
    angles
        .into_iter()
        .find(|angle| others().all(|other| other.gap(remover(disc, *angle)) >= 0.0))
        .unwrap_or(angles[0])
}

fn draw_server(
    sheet: &mut Sheet<'_>,
    server: &RingServer,
    (disc, angle): (Area, f64),
    discs: &[Area],
    geometry: Geometry,
    ring: &KeyRing,
) {
    let name = sheet.given_name(&[server.node.into()]).map(|name| &name.text);
    let is_token = ring.is_listed && ring.tokens.iter().any(|(_, token)| Some(token) == name);
    let (address, tone) = (server.node.into(), tone(sheet, server.node));
    let (center, radius) = (disc.centre, disc.half.0);
    let home = geometry.at(server.position, geometry.radius);
    if !ring.ranges.is_empty() && center != home && server.is_member {
        sheet.zones.push(Item::line(home, center).stroke(Paint::text(tone), 2.0));
    }
    if server.is_replica {
        sheet.push(disc.grown(2.5).item().class("replica").stroke(Paint::Amber, 5.0));
    }
    let button = server.button.as_ref().filter(|_| sheet.view.has_controls);
    let is_plus = button.is_some() && !server.is_member;
    let look = match server.is_member {
        true => {
            Look { fill: Paint::text(tone), border: Paint::line(tone), border_width: 3.5, is_dashed: false }
        }
        false => Look { fill: Paint::Paper, border: Paint::Paper, border_width: 0.0, is_dashed: false },
    };
    let body = if is_plus { Area::circle(center, SPARE_RADIUS) } else { disc };
    machine::draw(sheet, &[address], body, look, |sheet| {
        let before = sheet.items.len();
        match is_plus {
            true => sheet.push(line(center, "+", SIGN, Anchor::Middle).fill(Paint::Ink)),
            // A server that is named after its token has that beside it.
            false if is_token => {}
            false => sheet.name_disc(address, &Label::of_address(server.node), center, 2.0 * radius - 2.0),
        }
        let is_paused = sheet.party(address).is_some_and(|party| party.paused);
        if sheet.is_down {
            sheet.push(machine::crash_mark((center.0 + 0.75 * radius, center.1 - 0.75 * radius)));
        } else if !server.is_member {
            sheet.push(body.item().stroke(Paint::line(tone), 1.5).dash(3.5, 2.5));
        } else if !is_paused {
            sheet.items.iter_mut().skip(before).for_each(|name| name.style.fill = Some(Paint::Raised));
        }
    });
    // A partition's tag would cover the keys. The band around the disc shows its side.
    sheet.items.last_mut().into_iter().for_each(machine::remove_side_tag);
    let Some(button) = button else { return };
    let key = server.node.to_string();
    if is_plus {
        return sheet.place_input(key, Rect::around(center, TARGET, TARGET), button);
    }
    let badge = remover(disc, angle).centre;
    sheet.push(Item::circle(badge, 8.0).fill(Paint::Raised).stroke(Paint::Muted, 1.0));
    sheet.push(Item::line((badge.0 - 3.5, badge.1), (badge.0 + 3.5, badge.1)).stroke(Paint::Ink, 1.6));
    sheet.place_input(key, Rect::around(remover_target(badge, discs, geometry), TARGET, TARGET), button);
}

/// The center of a touch target that contains the −. A finger on a server or on a key outside the ring must not remove a
/// server, so it covers as little of any disc as it can, and then reaches inward.
fn remover_target(badge: Point, discs: &[Area], geometry: Geometry) -> Point {
    let shifts = [-1.0, 0.0, 1.0].map(|side| side * (TARGET / 2.0 - 4.0));
    let centers = shifts.into_iter().flat_map(|x| shifts.map(|y| (badge.0 + x, badge.1 + y)));
    let cost = |center: &Point| {
        let overlap = |disc: &Area| (-disc.gap(Area::rect(*center, TARGET, TARGET))).max(0.0);
        10.0 * discs.iter().map(overlap).sum::<f64>() + distance(*center, geometry.center)
    };
    centers.min_by(|one, other| cost(one).total_cmp(&cost(other))).unwrap_or(badge)
}

/// Marks where the walk meets a replica's virtual node, if there are too many to draw them all.
fn hits(sheet: &mut Sheet<'_>, ring: &KeyRing, geometry: Geometry, taken: &[Area]) {
    let hits = ring.walk.iter().flat_map(|walk| &walk.hits).filter(|_| ring.virtual_nodes.is_empty());
    for spot in hits.map(|position| Area::circle(geometry.at(*position, geometry.radius), 2.8)) {
        if taken.iter().all(|other| other.gap(spot) > 0.0) {
            sheet.marks.add(Symbol::Glyph(Glyph::Dot, Tone::Plain));
            sheet.push(spot.item().class("hit").fill(Paint::Ink).stroke(Paint::Amber, 1.5));
        }
    }
}

/// One that would hide behind another steps inside the ring, or else outside. Without room, only its range shows it.
fn virtual_nodes(sheet: &mut Sheet<'_>, ring: &KeyRing, geometry: Geometry, taken: &mut Vec<Area>) {
    let is_in = |turns: fn(&RingWalk) -> &Vec<Turn>, position| {
        ring.walk.as_ref().is_some_and(|walk| turns(walk).contains(&position))
    };
    for &(position, node) in &ring.virtual_nodes {
        let radii = (0..14).chain((-9..0).rev()).map(|steps| geometry.radius - 3.0 * f64::from(steps));
        let mut spots = radii.map(|radius| Area::circle(geometry.at(position, radius), VIRTUAL_RADIUS));
        let is_free = |spot: &Area| {
            spot.centre.1 >= geometry.bounds.y && taken.iter().all(|other| other.gap(*spot) >= 0.0)
        };
        let Some(disc) = spots.find(is_free) else {
            continue;
        };
        let (is_skipped, tone) = (is_in(|walk| &walk.skips, position), tone(sheet, node));
        let home = geometry.at(position, geometry.radius);
        sheet.zones.extend(
            (home != disc.centre).then(|| Item::line(home, disc.centre).stroke(Paint::line(tone), 2.0)),
        );
        if is_in(|walk| &walk.hits, position) {
            sheet.push(disc.grown(2.0).item().stroke(Paint::Amber, 4.0));
        }
        let (body, ink) = match is_skipped {
            true => {
                (disc.item().fill(Paint::Paper).stroke(Paint::line(tone), 1.5).dash(3.0, 2.0), Paint::Muted)
            }
            false => (disc.item().fill(Paint::soft(tone)).stroke(color(sheet, node), 2.0), Paint::Ink),
        };
        sheet.push(body.class("virtual-node"));
        let usual = Label::of_address(node);
        let name =
            whole(sheet.given_name(&[node.into()]).unwrap_or(&usual), TEXT, 2.0 * VIRTUAL_RADIUS - 1.0);
        sheet.items.extend(name.map(|name| line(disc.centre, name, TEXT, Anchor::Middle).fill(ink)));
        taken.push(disc);
    }
}
