//! Messages between the machines of a picture: an arrow for each link in use, and a dot that travels for each message.

use std::cmp::Reverse;

use super::Composed;
use super::routes::{first_half, midway, straight};
use crate::Selection;
use crate::area::Area;
use crate::list::{Item, Layer};
use crate::model::{Fate, Message, Tone};
use crate::motion::{Effect, Motion};
use crate::palette::Paint;
use crate::path::{Path, Point, distance};
use crate::stage::glyphs::{self, ORIGIN};
use crate::stage::marks::tooltip;
use crate::view::View;

/// With more messages than this, they are dots on straight lines.
pub(super) const SPARSE_MESSAGES_MAX: usize = 60;
/// Only the most important messages have an arrow.
pub(super) const ARROWS_MAX: usize = 14;
const DOT_RADIUS: f64 = 4.5;
/// How many waypoints approximate a route with bends.
const WAYPOINTS: u8 = 24;

impl Composed {
    /// The messages between two different places of the picture, the most important first, with those places.
    pub(super) fn visible<'a>(&self, messages: &'a [Message], view: &View) -> Vec<(&'a Message, Area, Area)> {
        let placed = messages
            .iter()
            .filter_map(|message| Some((message, self.place(message.from)?, self.place(message.to)?)));
        let mut visible: Vec<_> = placed.filter(|(_, from, to)| from != to).collect();
        let is_selected = |message: &Message| view.selection == Some(Selection::Message(message.id));
        visible.sort_by_key(|(message, ..)| {
            let is_of_step = Some(message.from) == view.acting;
            // Of the messages that one step sends, the first is usually the point and the others follow from it.
            (
                Reverse((is_selected(message), is_of_step, message.fate != Fate::Lost, message.sent_us)),
                message.id,
            )
        });
        visible
    }

    pub(in crate::stage) fn messages(&self, messages: &[Message], view: &View) -> Layer {
        let dense = messages.len() > SPARSE_MESSAGES_MAX;
        let mut visible = self.visible(messages, view);
        if dense {
            // A canvas paints consecutive items of one style as a single path.
            visible.sort_by_key(|(message, ..)| {
                (message.fate == Fate::Lost, Paint::line(tone(message)), message.answer)
            });
        }
        let (mut arrows, mut items) = (Vec::new(), Vec::new());
        for (message, from, to) in visible {
            let selection = Selection::Message(message.id);
            let is_selected = view.selection == Some(selection);
            let route = if dense { straight(from, to).to_vec() } else { self.routes.between(from, to) };
            let mut item = dot(message, is_selected).motion(flight(message, &route));
            if !dense {
                if arrows.len() < ARROWS_MAX && !arrows.contains(&(from, to)) {
                    arrows.push((from, to));
                    items.push(
                        Item::group(arrow(message, &route)).key(format!("a{}", message.id.0)).class("arrow"),
                    );
                }
                item = Item::group(vec![focus_ring(&item), item.class("disc")]).class(match message.fate {
                    Fate::Flying => "message is-flying",
                    Fate::Lost => "message is-lost",
                    Fate::Held => "message is-held",
                });
            }
            let item = item.key(format!("m{}", message.id.0)).tooltip(tooltip(message));
            // A pill is the larger target, so the message's dot is one only where it has none.
            let has_pill = self
                .pills
                .iter()
                .any(|pill| pill.target.as_ref().is_some_and(|target| target.selection == selection));
            items.push(if has_pill {
                item
            } else {
                item.target(selection, &message.description, is_selected)
            });
        }
        Layer { animated: true, dense, ..Layer::new("messages", items) }
    }
}

/// The color in the key, except for errors. A kind's own color would read as the meaning that it has in the picture: a green
/// `Decision` may be an abort.
pub(super) fn tone(message: &Message) -> Tone {
    if message.tone == Tone::Bad { Tone::Bad } else { Tone::Member }
}

/// A held message waits halfway, and a lost one gets no further than that.
fn flight(message: &Message, route: &[Point]) -> Motion {
    let Message { sent_us, due_us, fate, .. } = *message;
    let (reach, to_us) = match fate {
        Fate::Flying => (1.0, due_us),
        Fate::Lost => (0.5, sent_us.midpoint(due_us)),
        Fate::Held => (0.5, sent_us),
    };
    let legs = if route.len() > 2 { WAYPOINTS } else { 1 };
    let points: Vec<Point> =
        (0..=legs).map(|at| midway(route, reach * f64::from(at) / f64::from(legs))).collect();
    Motion::new(Effect::Travel, &points, sent_us, to_us)
}

fn dot(message: &Message, is_selected: bool) -> Item {
    let (circle, paint) = (Item::circle(ORIGIN, DOT_RADIUS), Paint::line(tone(message)));
    let dot = match message.fate {
        Fate::Lost => Item::circle(ORIGIN, 2.5).fill(Paint::Bad),
        Fate::Held => glyphs::pause(),
        Fate::Flying if message.answer => circle.fill(Paint::Paper).stroke(paint, 1.5),
        Fate::Flying => circle.fill(paint),
    };
    if !is_selected {
        return dot;
    }
    Item::group(vec![Item::circle(ORIGIN, DOT_RADIUS + 4.0).stroke(Paint::Ink, 2.0), dot])
}

/// An unpainted circle that moves with a dot. It enlarges the hit area, and shows keyboard focus.
fn focus_ring(dot: &Item) -> Item {
    Item { motion: dot.motion.clone(), ..Item::circle(ORIGIN, DOT_RADIUS + 6.0).class("ring") }
}

fn arrow(message: &Message, route: &[Point]) -> Vec<Item> {
    if message.fate == Fate::Lost {
        let line = Item::path(Path::through(first_half(route))).stroke(Paint::Bad, 1.4).dash(4.0, 3.0);
        return vec![line, glyphs::cross(5.0).at(midway(route, 0.5))];
    }
    let paint = Paint::line(tone(message));
    let line = Item::path(Path::through(route.iter().copied())).stroke(paint, 1.4);
    std::iter::once(line).chain(arrowhead(route, paint)).collect()
}

pub(super) fn arrowhead(route: &[Point], paint: Paint) -> Option<Item> {
    let [.., from, tip] = *route else { return None };
    let length = distance(from, tip).max(0.1);
    let (x, y) = ((tip.0 - from.0) / length, (tip.1 - from.1) / length);
    let corner = |side: f64| (tip.0 - 8.0 * x - side * y, tip.1 - 8.0 * y + side * x);
    Some(Item::path(Path::through([corner(4.0), tip, corner(-4.0)])).fill(paint))
}
