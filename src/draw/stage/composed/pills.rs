//! The pills that name messages. Each is on its wire or tied to it, and covers no text, arrowhead or cross.

use super::Composed;
use super::card::spoken;
use super::messages::{is_client_response, tone, tooltip};
use super::rect::Rect;
use super::routes::{legs, midway};
use super::sheet::{BOLD, TEXT, line};
use super::surroundings::{Surroundings, ends};
use super::wires::Branch;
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
/// Where a pill is tried along a route.
const PLACES: [f64; 9] = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];
/// A pill is tried on its wire, and then on each side of it.
const SIDES: [Point; 5] = [(0.0, 0.0), (-1.0, 0.0), (1.0, 0.0), (0.0, -1.0), (0.0, 1.0)];
/// The distance between a wire and a pill beside it, which clears an arrowhead.
const TIE: f64 = 7.0;
/// A pill that is closer to the edge of the stage looks cut off.
pub(super) const EDGE_GAP: f64 = 5.0;
/// What it costs to cover an empty part of its sender's or receiver's card, of another card, and a cut link, and to be
/// at the edge or beside its wire. Each shorter text costs [`SHORTER_COST`].
const OWN_CARD_COST: u32 = 10;
const OTHER_CARD_COST: u32 = 12;
const CUT_COST: u32 = 5;
const EDGE_COST: u32 = 3;
const TIE_COST: u32 = 1;
const SHORTER_COST: u32 = 2;

/// A place for a pill, and the point of its wire that it belongs to.
#[derive(Clone, Copy, Debug)]
pub(super) struct Spot {
    pub area: Area,
    pub anchor: Point,
}

#[derive(Clone, Debug)]
pub(super) struct Pill {
    /// What follows the message's name.
    pub note: String,
    pub spot: Spot,
    /// How far it is from the full text in a clear place on its wire.
    pub cost: u32,
}

impl Pill {
    pub(super) fn area(message: &Message, note: &str, center: Point, lang: Lang) -> Area {
        let note = if note.is_empty() { 0.0 } else { TEXT.width(note) + 6.0 };
        Rect::around(center, BOLD.width(&name(message, lang)) + 14.0 + note, HEIGHT).area(HEIGHT / 2.0)
    }
}

impl Composed {
    pub(super) fn pill_items(&self, view: &View) -> Vec<Item> {
        let named = self.wires.iter().filter_map(|wire| wire.first().zip(wire.pill.as_ref()));
        named.map(|(message, Pill { note, spot, .. })| pill(message, note, spot, view)).collect()
    }

    /// What the most important wire's pill would say, if it has none.
    pub(super) fn missing_pill(&self, lang: Lang) -> Option<Label> {
        let wire = self.wires.first().filter(|wire| wire.pill.is_none())?;
        let name = name(wire.first()?, lang);
        Some(Label::or(format!("{name} {}", self.course(&wire.branches, lang)), name))
    }

    /// The key field, unless it is too long. Half a field would mislead, and the tooltip has all of it.
    pub(super) fn short_gist(&self, message: &Message) -> &str {
        let gist = self.gist(message);
        if message.fate == Fate::Flying && TEXT.width(gist) <= GIST_WIDTH_MAX { gist } else { "" }
    }

    /// What may follow the name on a pill, the most informative first.
    fn notes(&self, branches: &[Branch], message: &Message, lang: Lang) -> Vec<String> {
        let (gist, course) = (self.short_gist(message).to_owned(), self.course(branches, lang));
        let mut notes = match branches {
            [branch] if branch.route.len() == 2 => vec![gist, String::new()],
            _ if gist.is_empty() => vec![course, String::new()],
            _ => vec![format!("{gist} · {course}"), gist, String::new()],
        };
        notes.dedup();
        notes
    }

    /// The senders and receivers of some arrows, such as `n2 → n3, n4`.
    fn course(&self, branches: &[Branch], lang: Lang) -> String {
        let list = |end: fn(&Message) -> Address| {
            self.names_of(branches.iter().map(|branch| end(&branch.message)).collect(), lang)
        };
        format!("{} → {}", list(|message| message.from), list(|message| message.to))
    }

    pub(super) fn name_of(&self, address: Address) -> String {
        let machine = self.machines.iter().find(|machine| machine.addresses.contains(&address));
        let (name, address) = (machine.and_then(|machine| machine.name.clone()), address.to_string());
        name.filter(|name| !name.contains(&address)).unwrap_or(address)
    }

    /// A list that names a shared role once: `broker 2, 3`.
    pub(super) fn names_of(&self, mut addresses: Vec<Address>, lang: Lang) -> String {
        addresses.sort();
        let mut names: Vec<String> = addresses.into_iter().map(|at| self.name_of(at)).collect();
        names.dedup();
        if let count @ 5.. = names.len() {
            return say!(lang, "{count} others", "其他 {count} 个");
        }
        let (mut parts, mut previous) = (Vec::new(), None);
        for name in &names {
            let series = name.rsplit_once(' ').filter(|(_, number)| number.len() <= 2);
            parts.push(
                series
                    .filter(|(role, _)| previous == Some(*role))
                    .map_or(name.as_str(), |(_, number)| number),
            );
            previous = series.map(|(role, _)| role);
        }
        parts.join(word!(lang, ", ", "、"))
    }

    /// The best pill for joined arrows. It covers an empty part of a card only if it `may_cover` and has no other place.
    pub(super) fn best_pill(
        &self,
        branches: &[Branch],
        may_cover: bool,
        around: &Surroundings,
        lang: Lang,
    ) -> Option<Pill> {
        let message = &branches.first()?.message;
        let anchors: Vec<Point> =
            branches.iter().take(3).flat_map(|branch| anchors(&branch.route, around.cards())).collect();
        let ends: Vec<Area> = branches.iter().flat_map(|branch| ends(&branch.route)).collect();
        let card_cost = |card: &Area| {
            let is_own = branches.iter().any(|branch| [branch.from, branch.to].contains(card));
            if is_own { OWN_CARD_COST } else { OTHER_CARD_COST }
        };
        let (mut best, mut limit) = (None, if may_cover { u32::MAX } else { CUT_COST });
        for (shorter, note) in (0..).zip(self.notes(branches, message, lang)) {
            let width = 2.0 * Pill::area(message, &note, (0.0, 0.0), lang).half.0;
            for spot in spots(&anchors, width) {
                let least = shorter * SHORTER_COST + u32::from(spot.anchor != spot.area.centre) * TIE_COST;
                if least >= limit {
                    break;
                }
                let covered = around.cards().iter().filter(|card| card.gap(spot.area) < 1.0);
                let cost = least
                    + covered.map(card_cost).max().unwrap_or(0)
                    + u32::from(!spot.area.grown(EDGE_GAP).is_within(around.room())) * EDGE_COST
                    + u32::from(around.is_on_cut(spot.area)) * CUT_COST;
                if cost < limit
                    && ends.iter().all(|end| end.gap(spot.area) >= 1.0)
                    && around.is_free(spot.area)
                {
                    (best, limit) = (Some(Pill { note: note.clone(), spot, cost }), cost);
                }
            }
        }
        best
    }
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

/// The points of a route that a pill may belong to. Between stacked cards, only the gap above a card has room.
fn anchors(route: &[Point], cards: &[Area]) -> Vec<Point> {
    let mut anchors = PLACES.map(|place| midway(route, place)).to_vec();
    for (a, b) in legs(route).filter(|(a, b)| a.0 == b.0) {
        let gaps = cards.iter().flat_map(|card| [11.0, 5.0].map(|above| Rect::of(*card).y - above));
        anchors.extend(gaps.filter(|y| (a.1.min(b.1)..a.1.max(b.1)).contains(y)).map(|y| (a.0, y)));
    }
    anchors
}

fn spots(anchors: &[Point], width: f64) -> impl Iterator<Item = Spot> {
    SIDES.into_iter().flat_map(move |(right, down)| {
        anchors.iter().map(move |&(x, y)| {
            let center = (x + right * (width / 2.0 + TIE), y + down * (HEIGHT / 2.0 + TIE));
            let half = (width / 2.0, HEIGHT / 2.0);
            Spot { area: Area { centre: center, half, corner: HEIGHT / 2.0 }, anchor: (x, y) }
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
