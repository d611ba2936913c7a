//! Messages in flight.

use super::glyphs::{self, LETTER_RADIUS_MIN, ORIGIN};
use super::layout::StageLayout;
use super::marks::tooltip;
use super::routes::route;
use crate::Selection;
use crate::list::{Item, Layer};
use crate::model::{Fate, Message};
use crate::motion::{Effect, Motion, along};
use crate::palette::Paint;
use crate::path::{Path, Point};
use crate::sort::CompactSort;
use crate::view::View;

/// With more messages or nodes than this, the layer is dense.
const SPARSE_MESSAGES_MAX: usize = 60;
const SPARSE_NODES_MAX: usize = 24;

impl StageLayout {
    /// The layer of messages alone, for a view that refreshes it more often than the nodes.
    pub fn messages(&self, messages: &[Message], view: &View) -> Layer {
        if let Some(composed) = &self.composed {
            return composed.message_layer();
        }
        let dense = messages.len() > SPARSE_MESSAGES_MAX || self.nodes.len() > SPARSE_NODES_MAX;
        let radius = self.message_radius();
        let are_dots = dense && radius < LETTER_RADIUS_MIN;
        let mut ordered: Vec<&Message> = messages.iter().collect();
        if are_dots {
            // A canvas paints consecutive items of one style as a single path.
            let style =
                |message: &Message| (message.fate == Fate::Lost, Paint::line(message.tone), message.answer);
            ordered.compact_sort_by_key(|message| style(message));
        }
        let mut items = Vec::with_capacity(messages.len());
        for message in ordered {
            let Some((from, to)) = self.slot(message.from).zip(self.slot(message.to)) else { continue };
            let motion = flight(message, &route(self, from, to));
            let selection = Selection::Message(message.id);
            let is_selected = view.selection == Some(selection);
            let item = if are_dots && !is_selected {
                dot(message, radius).motion(motion)
            } else {
                disc(message, radius, motion, is_selected)
            };
            let item = item.key(format!("m{}", message.id.0)).tooltip(tooltip(message));
            let name = super::accessible_name::spoken(&message.description, item.children());
            items.push(item.target(selection, name, is_selected));
        }
        Layer { animated: true, dense, ..Layer::new("messages", items) }
    }
}

/// A held message waits halfway, and a lost one gets no further than that.
fn flight(message: &Message, route: &[Point]) -> Motion {
    let Message { sent_us, due_us, fate, .. } = *message;
    if fate == Fate::Flying {
        return Motion::new(Effect::Travel, route, sent_us, due_us);
    }
    let half: Vec<Point> = route.iter().copied().take(route.len() / 2).chain([along(route, 0.5)]).collect();
    let to_us = if fate == Fate::Held { sent_us } else { sent_us.midpoint(due_us) };
    Motion::new(Effect::Travel, &half, sent_us, to_us)
}

fn dot(message: &Message, radius: f64) -> Item {
    let circle = Item::circle(ORIGIN, radius);
    match message.fate {
        // The unpainted circle is the hit area.
        Fate::Lost => Item::group(vec![circle, glyphs::cross(3.0)]),
        _ if message.answer => circle.stroke(Paint::solid(message.tone), 1.2),
        _ => circle.fill(Paint::solid(message.tone)),
    }
}

fn disc(message: &Message, radius: f64, motion: Motion, is_selected: bool) -> Item {
    let trail =
        Item::path(Path::default()).class("trail").motion(Motion { effect: Effect::Trail, ..motion.clone() });
    let ring = Item::circle(ORIGIN, radius + 4.0).class("ring");
    let mut parts = vec![if is_selected { ring.stroke(Paint::Cursor, 2.0) } else { ring }];
    let trail = if message.fate == Fate::Lost {
        parts.push(glyphs::cross(radius * 0.55));
        trail.stroke(Paint::Bad, 1.5).dash(3.0, 4.0).opacity(0.9)
    } else {
        parts.extend(glyphs::message(message, radius));
        trail.stroke(Paint::line(message.tone), 1.5).opacity(0.45)
    };
    if message.fate == Fate::Held {
        parts.push(glyphs::pause().at((radius + 2.0, -radius)));
    }
    let class = match message.fate {
        Fate::Flying => "message is-flying",
        Fate::Lost => "message is-lost",
        Fate::Held => "message is-held",
    };
    Item::group(vec![trail, Item::group(parts).class("disc").motion(motion)]).class(class)
}
