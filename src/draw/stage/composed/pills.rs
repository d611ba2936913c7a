//! The pills that name messages, each on a free place of its arrow.

use super::Composed;
use super::card::{CORNER, spoken};
use super::messages::{ARROWS_MAX, SPARSE_MESSAGES_MAX, tone};
use super::rect::Rect;
use super::routes::{first_half, midway};
use super::sheet::{BOLD, TEXT, line};
use crate::area::Area;
use crate::list::{Anchor, Item};
use crate::model::{Fate, Message, Tone};
use crate::palette::Paint;
use crate::path::Point;
use crate::stage::marks::tooltip;
use crate::view::View;
use crate::{Selection, word};

const PILLS_MAX: usize = 5;
const NARROW_PILLS_MAX: usize = 2;
/// How many of the first pills may cover an empty part of a card if they find no other place.
const INTRUDING_MAX: usize = 2;
const HEIGHT: f64 = 20.0;
const GIST_WIDTH_MAX: f64 = 210.0;
/// Where a pill is tried along its route, and how far beside it, as a fraction of its size.
const PLACES: [f64; 11] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.17, 0.83, 0.08, 0.92];
const SHIFTS: [Point; 5] = [(0.0, 0.0), (0.46, 0.0), (-0.46, 0.0), (0.0, -0.5), (0.0, 0.5)];

impl Composed {
    pub(super) fn place_pills(&self, messages: &[Message], view: &View) -> Vec<Item> {
        if messages.len() > SPARSE_MESSAGES_MAX {
            return Vec::new();
        }
        // Side tags stick out of their machines, so even a pill between the cards must avoid the contents.
        let mut contents: Vec<Area> =
            self.routes.obstacles().iter().copied().filter(|area| area.corner != CORNER).collect();
        let cards: Vec<Area> =
            self.routes.obstacles().iter().copied().filter(|area| area.corner == CORNER).collect();
        if !messages.is_empty() {
            self.parts.iter().for_each(|item| collect_contents(item, &mut contents));
        }
        let (mut links, mut kinds, mut items) = (Vec::new(), Vec::new(), Vec::new());
        let pills_max = if self.size.0 < super::WIDE_MIN { NARROW_PILLS_MAX } else { PILLS_MAX };
        for (message, from, to) in self.visible(messages, view) {
            if links.contains(&(from, to)) || links.len() == ARROWS_MAX || items.len() == pills_max {
                continue;
            }
            links.push((from, to));
            // Two pills show that a message is a broadcast, and more would only hide the arrows.
            let alike = kinds.iter().filter(|kind| **kind == &message.kind).count();
            if alike >= if message.fate == Fate::Lost { 1 } else { 2 } {
                continue;
            }
            let route = self.routes.between(from, to);
            let route = if message.fate == Fate::Lost { first_half(&route) } else { route };
            let gist = match message.fate {
                Fate::Flying => {
                    self.picture.gists.iter().find(|(id, _)| *id == message.id).map_or("", |(_, gist)| gist)
                }
                Fate::Lost => word!(view.lang, "(lost)", "（丢失）"),
                Fate::Held => word!(view.lang, "(held)", "（已扣留）"),
            };
            // Half a field would mislead, and the tooltip has all of it.
            let gist = if TEXT.width(gist) <= GIST_WIDTH_MAX { gist } else { "" };
            let may_intrude = items.len() < INTRUDING_MAX && alike == 0;
            let attempts = [(gist, cards.as_slice()), ("", &cards), (gist, &[]), ("", &[])];
            let found =
                attempts.into_iter().take(if may_intrude { 4 } else { 2 }).find_map(|(gist, avoided)| {
                    let width = BOLD.width(&name(message))
                        + 14.0
                        + if gist.is_empty() { 0.0 } else { TEXT.width(gist) + 6.0 };
                    let is_free = |area: &Area| {
                        area.is_within(self.routes.room())
                            && avoided.iter().chain(&contents).all(|other| other.gap(*area) >= 1.5)
                    };
                    Some((gist, places(&route, width).find(is_free)?))
                });
            if let Some((gist, area)) = found {
                contents.push(Area { corner: 0.0, ..area });
                kinds.push(&message.kind);
                items.push(pill(message, gist, area, view));
            }
        }
        items
    }
}

/// Adds what a pill must not cover: text, tiles and queues.
fn collect_contents(item: &Item, contents: &mut Vec<Area>) {
    item.children().iter().for_each(|child| collect_contents(child, contents));
    contents.extend(Area::placed(item).filter(|_| item.style.fill.is_some() && item.class != "body"));
}

/// Some released kinds are identifiers, such as `still_following`.
fn name(message: &Message) -> String {
    message.kind.replace('_', " ")
}

fn places(route: &[Point], width: f64) -> impl Iterator<Item = Area> {
    let points = PLACES.map(|place| midway(route, place));
    SHIFTS.into_iter().flat_map(move |(right, down)| {
        points.map(|(x, y)| {
            Rect::around((x + right * width, y + down * HEIGHT), width, HEIGHT).area(HEIGHT / 2.0)
        })
    })
}

fn pill(message: &Message, gist: &str, area: Area, view: &View) -> Item {
    let selection = Selection::Message(message.id);
    let is_selected = view.selection == Some(selection);
    let tone = if message.fate == Fate::Lost { Tone::Bad } else { tone(message) };
    let is_hollow = message.answer || message.fate == Fate::Lost;
    let (fill, ink) =
        if is_hollow { (Paint::Raised, Paint::text(tone)) } else { (Paint::solid(tone), Paint::on(tone)) };
    let name = name(message);
    let ring = area.grown(3.0).item().class("ring");
    let mut parts = vec![
        if is_selected { ring.stroke(Paint::Ink, 2.0) } else { ring },
        area.item().class("box").fill(fill).stroke(Paint::line(tone), 1.4),
    ];
    if gist.is_empty() {
        parts.push(line(area.centre, &name, BOLD, Anchor::Middle).fill(ink));
    } else {
        // Both texts start at the split, so a narrower font leaves no hole between them.
        let (split, y) = (Rect::of(area).x + 7.0 + BOLD.width(&name), area.centre.1);
        parts.push(line((split, y), &name, BOLD, Anchor::End).fill(ink));
        parts.push(line((split + 6.0, y), gist, TEXT, Anchor::Start).class("value").fill(if is_hollow {
            Paint::Ink
        } else {
            ink
        }));
    }
    let label = spoken(&message.description, &parts);
    let item =
        Item::group(parts).key(format!("p{}", message.id.0)).class("message pill").tooltip(tooltip(message));
    item.target(selection, label, is_selected)
}
