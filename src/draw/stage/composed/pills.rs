//! The pills that name messages. Each is on its wire or tied to it, and covers no text, arrowhead or cross.

use super::Composed;
use super::card::{CORNER, spoken};
use super::messages::{is_client_response, tone, tooltip};
use super::rect::Rect;
use super::routes::{intersects, legs, length, midway, point_at};
use super::sheet::{BOLD, TEXT, line};
use super::wires::{Branch, Wire};
use crate::area::Area;
use crate::kit::picture::Label;
use crate::list::{Anchor, Item};
use crate::model::{Fate, Message, Tone};
use crate::palette::Paint;
use crate::path::Point;
use crate::sim::Address;
use crate::view::View;
use crate::{Lang, Selection, say, word};

const HEIGHT: f64 = 18.0;
const GIST_WIDTH_MAX: f64 = 210.0;
/// Where the names of its machines are wider, a pill uses their addresses.
const NAMES_WIDTH_MAX: f64 = 240.0;
/// Where a pill is tried along a route.
const PLACES: [f64; 9] = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];
/// A pill is tried on its wire, and then on each side of it.
const SIDES: [Point; 5] = [(0.0, 0.0), (-1.0, 0.0), (1.0, 0.0), (0.0, -1.0), (0.0, 1.0)];
/// The distance between a wire and a pill beside it, which clears an arrowhead.
const TIE: f64 = 7.0;
/// The labels of a ring of keys are this far outside it.
const KEYS_RIM: f64 = 34.0;
/// A pill that is closer to the edge of the stage looks cut off.
const EDGE_GAP: f64 = 5.0;
/// What it costs to cover an empty part of its sender's or receiver's card, of another card, and another wire, and to be
/// at the edge. Each shorter text costs [`SHORTER_COST`].
const OWN_CARD_COST: u8 = 3;
const OTHER_CARD_COST: u8 = 5;
const EDGE_COST: u8 = 3;
const WIRE_COST: u8 = 2;
const SHORTER_COST: u8 = 3;

/// What is in the way of pills.
struct Surroundings {
    room: Point,
    /// They must not be covered.
    contents: Vec<Area>,
    cards: Vec<Area>,
}

/// A place for a pill, and the point of its wire that it belongs to.
struct Spot {
    area: Area,
    anchor: Point,
}

impl Composed {
    /// Names the wires that have room for it. A lost message is dropped if nothing would say what it was.
    pub(super) fn place_pills(&mut self, view: &View) {
        if self.wires.is_empty() {
            return;
        }
        let (cards, mut contents): (Vec<Area>, Vec<Area>) =
            self.routes.obstacles().iter().partition(|area| area.corner == CORNER);
        self.parts.iter().chain(&self.timers).for_each(|item| collect_contents(item, &mut contents));
        contents.extend(self.keys.map(|keys| Area::circle(keys.centre, keys.radius + KEYS_RIM)));
        contents.extend(self.cuts.iter().map(|cut| Area::circle(cut.mark, 6.0)));
        contents.extend(self.wires.iter().flat_map(|wire| &wire.branches).flat_map(ends));
        let mut around = Surroundings { room: self.routes.room(), contents, cards };
        let mut wires = std::mem::take(&mut self.wires);
        for at in 0..wires.len() {
            let item = wires.get(at).and_then(|wire| {
                let (note, spot) = self.best_spot(wire, &wires, &around, view.lang)?;
                around.contents.push(Area { corner: 0.0, ..spot.area });
                Some(pill(wire.first()?, &note, &spot, view))
            });
            wires.get_mut(at).into_iter().for_each(|wire| wire.has_pill = item.is_some());
            self.pills.extend(item);
        }
        // The key names the first wire if it has no pill.
        let is_named = |(at, wire): &(usize, &Wire)| {
            let has_named_sibling = wires.iter().any(|other| other.has_pill && other.is_sibling_of(wire));
            *at == 0 || wire.has_pill || !wire.is(Fate::Lost) || has_named_sibling
        };
        self.wires = wires.iter().enumerate().filter(is_named).map(|(_, wire)| wire.clone()).collect();
    }

    /// What the most important wire's pill would say, if it has none.
    pub(super) fn missing_pill(&self, lang: Lang) -> Option<Label> {
        let wire = self.wires.first().filter(|wire| !wire.has_pill)?;
        let name = name(wire.first()?, lang);
        let (names, addresses) =
            (course(wire, lang, |at| self.name_of(at)), course(wire, lang, |at| at.to_string()));
        Some(Label::or(format!("{name} {names}"), format!("{name} {addresses}")))
    }

    /// What may follow the name on a pill, the most informative first.
    fn notes(&self, wire: &Wire, message: &Message, lang: Lang) -> Vec<String> {
        // Half a field would mislead, and the tooltip has all of it.
        let gist = Some(self.gist(message))
            .filter(|gist| message.fate == Fate::Flying && TEXT.width(gist) <= GIST_WIDTH_MAX);
        let gist = gist.unwrap_or_default();
        let is_obvious = matches!(wire.branches.as_slice(), [branch] if branch.route.len() == 2);
        let addresses = course(wire, lang, |at| at.to_string());
        let names = Some(course(wire, lang, |at| self.name_of(at)));
        let names = names.filter(|names| TEXT.width(names) <= NAMES_WIDTH_MAX).unwrap_or(addresses.clone());
        let with_gist = |course: &str| format!("{gist} · {course}");
        let mut notes = match message.fate {
            Fate::Flying if is_obvious => vec![gist.to_owned(), String::new()],
            _ if gist.is_empty() => vec![names, addresses, String::new()],
            _ => vec![with_gist(&names), with_gist(&addresses), names, addresses, String::new()],
        };
        notes.dedup();
        notes
    }

    pub(super) fn name_of(&self, address: Address) -> String {
        let machine = self.machines.iter().find(|machine| machine.addresses.contains(&address));
        let (name, address) = (machine.and_then(|machine| machine.name.clone()), address.to_string());
        name.filter(|name| !name.contains(&address)).unwrap_or(address)
    }

    fn best_spot(
        &self,
        wire: &Wire,
        all: &[Wire],
        around: &Surroundings,
        lang: Lang,
    ) -> Option<(String, Spot)> {
        let message = wire.first()?;
        let others = all.iter().filter(|other| !std::ptr::eq(*other, wire)).flat_map(|other| &other.branches);
        let others: Vec<(Point, Point)> = others.flat_map(|branch| legs(&branch.route)).collect();
        let anchors: Vec<Point> =
            wire.branches.iter().take(3).flat_map(|branch| anchors(&branch.route, &around.cards)).collect();
        let card_cost = |card: &Area| {
            let is_own = wire.branches.iter().any(|branch| [branch.from, branch.to].contains(card));
            if is_own { OWN_CARD_COST } else { OTHER_CARD_COST }
        };
        let mut best: Option<(u8, String, Spot)> = None;
        for (least, note) in (0..).step_by(SHORTER_COST.into()).zip(self.notes(wire, message, lang)) {
            let width = BOLD.width(&name(message, lang)) + 14.0;
            let width = width + if note.is_empty() { 0.0 } else { TEXT.width(&note) + 6.0 };
            for spot in spots(&anchors, width) {
                let limit = best.as_ref().map_or(u8::MAX, |(cost, ..)| *cost);
                if limit <= least {
                    break;
                }
                if !spot.area.is_within(around.room) {
                    continue;
                }
                let covered = around.cards.iter().filter(|card| card.gap(spot.area) < 1.0);
                let is_at_edge = !spot.area.grown(EDGE_GAP).is_within(around.room);
                let is_on_wire =
                    others.iter().any(|(a, b)| intersects(Rect::of(spot.area.grown(2.0)), *a, *b));
                let cost = least
                    + covered.map(card_cost).max().unwrap_or(0)
                    + u8::from(is_at_edge) * EDGE_COST
                    + u8::from(is_on_wire) * WIRE_COST;
                if cost < limit && around.contents.iter().all(|other| other.gap(spot.area) >= 1.0) {
                    best = Some((cost, note.clone(), spot));
                }
            }
        }
        best.map(|(_, note, spot)| (note, spot))
    }
}

/// The start of an arrow and its head, which must stay visible.
fn ends(branch: &Branch) -> [Area; 3] {
    let end = length(&branch.route);
    [4.0, end - 10.0, end - 4.0].map(|at| Area::circle(point_at(&branch.route, at), 5.0))
}

/// Adds what a pill must not cover: text, tiles and queues.
fn collect_contents(item: &Item, contents: &mut Vec<Area>) {
    item.children().iter().for_each(|child| collect_contents(child, contents));
    contents.extend(Area::placed(item).filter(|_| item.style.fill.is_some() && item.class != "body"));
}

/// The fate comes first, where it cannot be read as a part of the kind.
fn name(message: &Message, lang: Lang) -> String {
    let kind = kind(message, lang);
    match message.fate {
        Fate::Flying => kind,
        Fate::Lost => say!(lang, "lost: {kind}", "丢失：{kind}"),
        Fate::Held => say!(lang, "held: {kind}", "已扣留：{kind}"),
    }
}

/// Some released kinds are identifiers, such as `still_following`.
fn kind(message: &Message, lang: Lang) -> String {
    if is_client_response(message) {
        word!(lang, "Response", "响应").to_owned()
    } else if message.from.node().is_none() && message.kind == "Request" {
        word!(lang, "Request", "请求").to_owned()
    } else {
        message.kind.replace('_', " ")
    }
}

/// The senders and receivers of a wire, such as `n2→n3,n4`.
fn course(wire: &Wire, lang: Lang, name: impl Fn(Address) -> String) -> String {
    let list = |end: fn(&Message) -> Address| {
        let mut ends: Vec<Address> = wire.branches.iter().map(|branch| end(&branch.message)).collect();
        ends.sort();
        ends.dedup();
        match ends.len() {
            count @ 5.. => say!(lang, "{count} others", "其他 {count} 个"),
            _ => {
                let mut names: Vec<String> = ends.into_iter().map(&name).collect();
                names.dedup();
                names.join(if names.iter().any(|name| name.contains(' ')) { ", " } else { "," })
            }
        }
    };
    format!("{}→{}", list(|message| message.from), list(|message| message.to))
}

/// The points of a route that a pill may belong to. Between stacked cards, only the gap above a card has room.
fn anchors(route: &[Point], cards: &[Area]) -> Vec<Point> {
    let mut anchors = PLACES.map(|place| midway(route, place)).to_vec();
    for (a, b) in legs(route).filter(|(a, b)| a.0 == b.0) {
        let gaps = cards.iter().map(|card| Rect::of(*card).y - 5.0);
        anchors.extend(gaps.filter(|y| (a.1.min(b.1)..a.1.max(b.1)).contains(y)).map(|y| (a.0, y)));
    }
    anchors
}

fn spots(anchors: &[Point], width: f64) -> impl Iterator<Item = Spot> {
    SIDES.into_iter().flat_map(move |(right, down)| {
        anchors.iter().map(move |&(x, y)| {
            let center = (x + right * (width / 2.0 + TIE), y + down * (HEIGHT / 2.0 + TIE));
            Spot { area: Rect::around(center, width, HEIGHT).area(HEIGHT / 2.0), anchor: (x, y) }
        })
    })
}

fn pill(message: &Message, note: &str, &Spot { area, anchor }: &Spot, view: &View) -> Item {
    let selection = Selection::Message(message.id);
    let is_selected = view.selection == Some(selection);
    let tone = if message.fate == Fate::Lost { Tone::Bad } else { tone(message) };
    let is_hollow = message.answer || message.fate == Fate::Lost;
    let (fill, ink) =
        if is_hollow { (Paint::Raised, Paint::text(tone)) } else { (Paint::solid(tone), Paint::on(tone)) };
    let name = name(message, view.lang);
    let ring = area.grown(3.0).item().class("ring");
    let mut parts = vec![
        Item::line(anchor, area.centre).stroke(Paint::line(tone), 1.4),
        if is_selected { ring.stroke(Paint::Ink, 2.0) } else { ring },
        area.item().class("box").fill(fill).stroke(Paint::line(tone), 1.4),
    ];
    if note.is_empty() {
        parts.push(line(area.centre, &name, BOLD, Anchor::Middle).fill(ink));
    } else {
        // Both texts start at the split, so a narrower font leaves no hole between them.
        let (split, y) = (Rect::of(area).x + 7.0 + BOLD.width(&name), area.centre.1);
        let note = line((split + 6.0, y), note, TEXT, Anchor::Start).class("value");
        parts.push(line((split, y), &name, BOLD, Anchor::End).fill(ink));
        parts.push(note.fill(if is_hollow { Paint::Ink } else { ink }));
    }
    let label = spoken(&message.description, &parts);
    let item =
        Item::group(parts).key(format!("p{}", message.id.0)).class("message pill").tooltip(tooltip(message));
    item.target(selection, label, is_selected)
}
