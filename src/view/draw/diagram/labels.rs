//! The names of messages, on their arrows wherever there is room.

use super::arrows::DENSE;
use super::{Diagram, FONT, HEADER_HEIGHT};
use crate::model::{Arrow, Mark, MarkKind};
use crate::sim::cluster::kind_code;
use crate::sort::CompactSort;
use crate::{Anchor, Item, Paint, Point, Shape, word};

const HEIGHT: f64 = 15.0;

/// The space between a name and the ends of its pill.
const PADDING: f64 = 4.0;

/// The space that the cursor's label needs at the right edge.
const CURSOR_WIDTH: f64 = 64.0;

/// The places to try, as fractions of the arrow's length.
const PLACES: [f64; 3] = [0.5, 0.7, 0.3];

/// Within this height, one label names all like messages from one sender or to one receiver.
const SHARED_HEIGHT: f64 = 30.0;

/// An arrow shorter than this has only just left its sender.
const LENGTH_MIN: f64 = 16.0;

#[derive(Clone, Copy)]
struct Bounds {
    left: f64,
    top: f64,
    width: f64,
}

impl Bounds {
    fn of_text(item: &Item) -> Option<Bounds> {
        let Shape::Text { text, font, anchor } = &item.shape else { return None };
        let width = font.width(text);
        let before = match anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => width / 2.0,
            Anchor::End => width,
        };
        Some(Bounds { left: item.at.0 - before, top: item.at.1 - 11.5, width })
    }

    fn touches(self, other: Bounds) -> bool {
        (self.top - other.top).abs() < HEIGHT + 1.0
            && self.left < other.left + other.width + 2.0
            && other.left < self.left + self.width + 2.0
    }
}

impl Diagram<'_> {
    /// Labels that avoid each other, the marks and the texts among `others`. While a request is followed, only its messages have one.
    pub(super) fn labels<'a>(&self, others: impl Iterator<Item = &'a Item>) -> Vec<Item> {
        let wanted = |arrow: &&Arrow| self.request.is_none_or(|request| request.includes(arrow));
        let mut arrows: Vec<_> = self
            .data
            .arrows
            .iter()
            .filter(wanted)
            .filter_map(|arrow| Some((arrow, self.ends(arrow)?)))
            .collect();
        if arrows.len() >= DENSE {
            return Vec::new();
        }
        // A client's messages are few and explain the rest. The order ignores the cursor, so that labels stay in place.
        arrows.compact_sort_by_key(|(arrow, _)| (arrow.kind < kind_code::REQUEST, arrow.sent_step));
        let mut taken: Vec<Bounds> = others.filter_map(Bounds::of_text).collect();
        taken.extend(self.data.marks.iter().filter_map(|mark| self.mark_bounds(mark)));
        let mut labelled: Vec<(&Arrow, f64)> = Vec::new();
        let mut items = Vec::new();
        for (arrow, ends @ [from, to]) in arrows {
            let Some(name) = self.name(arrow) else { continue };
            let middle = (from.1 + to.1) / 2.0;
            let is_named = labelled.iter().any(|(other, y)| {
                (other.kind, other.lost) == (arrow.kind, arrow.lost)
                    && (other.from == arrow.from || other.to == arrow.to)
                    && (y - middle).abs() < SHARED_HEIGHT
            });
            if is_named || (to.0 - from.0).hypot(to.1 - from.1) < LENGTH_MIN {
                continue;
            }
            let width = FONT.width(name) + 2.0 * PADDING;
            let mut places = PLACES.iter().filter_map(|part| self.place(ends, *part, width));
            let Some(bounds) = places.find(|place| !taken.iter().any(|other| place.touches(*other))) else {
                continue;
            };
            taken.push(bounds);
            labelled.push((arrow, middle));
            items.push(self.pill(arrow, name, bounds));
        }
        items
    }

    fn mark_bounds(&self, mark: &Mark) -> Option<Bounds> {
        let (x, y) = (self.axes.x(mark.address?)?, self.axes.y(mark.time_us));
        let is_drawn = mark.kind != MarkKind::Milestone || self.axes.labelled;
        is_drawn.then_some(Bounds { left: x - HEIGHT / 2.0, top: y - HEIGHT / 2.0, width: HEIGHT })
    }

    fn name(&self, arrow: &Arrow) -> Option<&str> {
        match arrow.kind {
            kind_code::REQUEST => Some(word!(self.lang, "request", "请求")),
            kind_code::ANSWER => Some(word!(self.lang, "response", "响应")),
            kind => self.names.get(usize::from(kind)).map(String::as_str),
        }
    }

    /// A label at this part of an arrow, if it is inside the picture and touches the arrow.
    fn place(&self, [from, to]: [Point; 2], part: f64, width: f64) -> Option<Bounds> {
        let (dx, dy) = (to.0 - from.0, to.1 - from.1);
        let (x, y) = (from.0 + dx * part, from.1 + dy * part);
        let would_hide_arrow = dy < HEIGHT + 6.0 && dx.abs() < width + 16.0;
        let top = if would_hide_arrow { y - HEIGHT - 1.0 } else { y - HEIGHT / 2.0 };
        let (left_min, right_max) = (self.axes.lane_x(0) - 8.0, self.axes.width - CURSOR_WIDTH);
        let left = (x - width / 2.0).min(right_max - width).max(left_min);
        let is_inside = left + width <= right_max && top >= HEADER_HEIGHT && top + HEIGHT <= self.axes.height;
        (is_inside && x <= left + width).then_some(Bounds { left, top, width })
    }

    fn pill(&self, arrow: &Arrow, name: &str, Bounds { left, top, width }: Bounds) -> Item {
        let is_future = arrow.sent_us > self.now_us;
        let edge = match self.request {
            Some(_) => Paint::Cursor,
            None if is_future => Paint::Edge,
            None => super::arrows::paint(arrow),
        };
        let text = Item::text((left + width / 2.0, top + 11.5), name, FONT, Anchor::Middle);
        let parts = vec![
            Item::rect((left, top), width, HEIGHT, 5.0).fill(Paint::Paper).stroke(edge, 0.8).opacity(0.9),
            text.fill(if is_future { Paint::Muted } else { Paint::Ink }),
        ];
        Item::group(parts).class("message-name")
    }
}
