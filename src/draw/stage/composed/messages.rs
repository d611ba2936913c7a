//! Draws the messages of a picture: the arrows of its wires, and a dot that travels for each message.

use super::Composed;
use super::routes::{length, midway, point_at, straight};
use super::wires::{Branch, Placed, SPARSE_MESSAGES_MAX};
use crate::Selection;
use crate::list::{Item, Layer};
use crate::model::{Fate, Message, Tone};
use crate::motion::{Effect, Motion};
use crate::palette::Paint;
use crate::path::{Path, Point, distance};
use crate::stage::glyphs::{self, ORIGIN};
use crate::stage::marks;
use crate::view::View;

const DOT_RADIUS: f64 = 4.0;
const HEAD_LENGTH: f64 = 9.0;
/// How many waypoints approximate a route with bends.
const WAYPOINTS: u8 = 24;

impl Composed {
    /// The messages may be newer than the frame that was laid out.
    pub(in crate::stage) fn messages(&self, messages: &[Message], view: &View) -> Layer {
        let dense = messages.len() > SPARSE_MESSAGES_MAX;
        let items = if dense { self.crowd(messages, view) } else { self.traffic(messages, view) };
        Layer { animated: true, dense, ..Layer::new("messages", items) }
    }

    fn crowd(&self, messages: &[Message], view: &View) -> Vec<Item> {
        let mut visible = self.visible(messages, view);
        // A canvas paints consecutive items of one style as a single path.
        visible.sort_by_key(|Placed { message, .. }| {
            (message.fate == Fate::Lost, Paint::line(tone(message)), message.answer)
        });
        let item = |Placed { message, from, to }| {
            let selection = Selection::Message(message.id);
            let is_selected = view.selection == Some(selection);
            let dot = dot(message, is_selected).motion(flight(message, &straight(from, to)));
            let dot = dot.key(format!("m{}", message.id.0)).tooltip(tooltip(message));
            dot.target(selection, &message.description, is_selected)
        };
        visible.into_iter().map(item).collect()
    }

    fn traffic(&self, messages: &[Message], view: &View) -> Vec<Item> {
        let mut branches: Vec<&Branch> = self.wires.iter().flat_map(|wire| &wire.branches).collect();
        // The lost branches of a broadcast come first, so that its other branches cover the shared trunk.
        branches.sort_by_key(|branch| branch.message.fate != Fate::Lost);
        let arrows = branches.iter().map(|Branch { message, route, .. }| {
            Item::group(arrow(message, route)).key(format!("a{}", message.id.0)).class("arrow")
        });
        let mut items: Vec<Item> = arrows.collect();
        for branch in branches {
            let Some(message) = rider(branch, messages) else { continue };
            let motion = flight(message, &branch.route);
            let selection = Selection::Message(message.id);
            let is_selected = view.selection == Some(selection);
            let dot = dot(message, is_selected).motion(motion);
            let item = Item::group(vec![focus_ring(&dot), dot.class("disc")]).class(match message.fate {
                Fate::Flying => "message is-flying",
                Fate::Lost => "message is-lost",
                Fate::Held => "message is-held",
            });
            let item = item.key(format!("m{}", message.id.0)).tooltip(tooltip(message));
            // A pill is the larger target, so the message's dot is one only where it has none.
            let mut pills = self.pills.iter().filter_map(|pill| pill.target.as_ref());
            let has_pill = pills.any(|target| target.selection == selection);
            items.push(if has_pill {
                item
            } else {
                item.target(selection, &message.description, is_selected)
            });
        }
        items
    }
}

/// The message whose dot travels on an arrow. If that has arrived since the layout, the latest one like it takes its place.
fn rider<'a>(branch: &Branch, messages: &'a [Message]) -> Option<&'a Message> {
    let own = &branch.message;
    let is_like = |other: &&Message| {
        (other.from, other.to, &other.kind, other.fate) == (own.from, own.to, &own.kind, own.fate)
    };
    messages.iter().filter(is_like).max_by_key(|other| (other.id == own.id, other.id))
}

/// The color in the key, except for errors. A kind's own color would read as the meaning that it has in the picture: a green
/// `Decision` may be an abort.
pub(super) fn tone(message: &Message) -> Tone {
    if message.tone == Tone::Bad { Tone::Bad } else { Tone::Member }
}

pub(super) fn is_client_response(message: &Message) -> bool {
    message.to.node().is_none() && message.kind == "Answer"
}

pub(super) fn tooltip(message: &Message) -> String {
    if is_client_response(message) { message.description.clone() } else { marks::tooltip(message) }
}

/// A dot stays clear of its sender and of the arrowhead. A held message waits halfway.
fn flight(message: &Message, route: &[Point]) -> Motion {
    let Message { sent_us, due_us, fate, .. } = *message;
    if fate == Fate::Held {
        return Motion::new(Effect::Travel, &[midway(route, 0.5); 2], sent_us, sent_us);
    }
    let start = DOT_RADIUS + 2.0;
    let way = (length(route) - start - HEAD_LENGTH - DOT_RADIUS - 2.0).max(0.0);
    let legs = if route.len() > 2 { WAYPOINTS } else { 1 };
    let points: Vec<Point> =
        (0..=legs).map(|at| point_at(route, start + way * f64::from(at) / f64::from(legs))).collect();
    Motion::new(Effect::Travel, &points, sent_us, due_us)
}

/// The dot of a request, or the hollow one of a response.
pub(super) fn disc(paint: Paint, is_response: bool) -> Item {
    let circle = Item::circle(ORIGIN, DOT_RADIUS);
    if is_response { circle.fill(Paint::Paper).stroke(paint, 1.5) } else { circle.fill(paint) }
}

fn dot(message: &Message, is_selected: bool) -> Item {
    let dot = match message.fate {
        Fate::Lost => Item::circle(ORIGIN, 2.5).fill(Paint::Bad),
        Fate::Held => glyphs::pause(),
        Fate::Flying => disc(Paint::line(tone(message)), message.answer),
    };
    if !is_selected {
        return dot;
    }
    Item::group(vec![Item::circle(ORIGIN, DOT_RADIUS + 4.0).stroke(Paint::Ink, 2.0), dot])
}

/// An unpainted circle that moves with a dot. It enlarges the hit area, and shows keyboard focus.
fn focus_ring(dot: &Item) -> Item {
    Item { motion: dot.motion.clone(), ..Item::circle(ORIGIN, DOT_RADIUS + 6.5).class("ring") }
}

fn arrow(message: &Message, route: &[Point]) -> Vec<Item> {
    if message.fate == Fate::Lost {
        lost_arrow(route)
    } else {
        plain_arrow(route, Paint::line(tone(message)))
    }
}

pub(super) fn plain_arrow(route: &[Point], paint: Paint) -> Vec<Item> {
    let line = Item::path(shortened(route, HEAD_LENGTH - 2.0)).stroke(paint, 1.6);
    std::iter::once(line).chain(arrowhead(route, paint)).collect()
}

/// It has a cross in place of its head, so that it still shows whom the message was for.
pub(super) fn lost_arrow(route: &[Point]) -> Vec<Item> {
    let line = Item::path(shortened(route, 7.0)).stroke(Paint::Bad, 1.2);
    vec![line, glyphs::cross(4.2).at(point_at(route, length(route) - 7.0))]
}

/// A route whose last leg ends this much earlier.
fn shortened(route: &[Point], by: f64) -> Path {
    let corners = route.split_last().map_or(route, |(_, corners)| corners);
    Path::through(corners.iter().copied().chain([point_at(route, length(route) - by)]))
}

pub(super) fn arrowhead(route: &[Point], paint: Paint) -> Option<Item> {
    let [.., from, tip] = *route else { return None };
    let length = distance(from, tip).max(0.1);
    let (x, y) = ((tip.0 - from.0) / length, (tip.1 - from.1) / length);
    let corner = |side: f64| (tip.0 - HEAD_LENGTH * x - side * y, tip.1 - HEAD_LENGTH * y + side * x);
    Some(Item::path(Path::through([corner(4.5), tip, corner(-4.5)])).class("head").fill(paint))
}
