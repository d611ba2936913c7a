//! Messages as slanted lines, and the causal highlights on top of them.

use super::Diagram;
use crate::model::Arrow;
use crate::sort::CompactSort;
use crate::{Item, Paint, Path, Point};

/// From this many arrows on, they are thin and have no dot at the receiver.
pub(super) const DENSE: usize = 300;

/// The fraction of its way that a lost message travels.
const LOST_AT: f64 = 0.55;

/// The most of its way that a message travels before it is delivered.
const IN_FLIGHT_MAX: f64 = 0.8;

/// The opacity of the messages that are not part of the followed request.
const FADED: f64 = 0.14;

/// Arrows that look alike share one path, because a style change is the costly part of painting.
#[derive(Clone, Copy, PartialEq)]
struct Look {
    paint: Paint,
    lost: bool,
    future: bool,
    followed: bool,
}

pub(super) fn paint(arrow: &Arrow) -> Paint {
    if arrow.lost { Paint::Bad } else { Paint::solid(arrow.tone) }
}

impl Diagram<'_> {
    pub(super) fn arrows(&self, items: &mut Vec<Item>) {
        let dense = self.data.arrows.len() >= DENSE;
        let mut batches: Vec<(Look, Path, Path)> = Vec::new();
        for arrow in &self.data.arrows {
            let Some([from, (x, y)]) = self.ends(arrow) else { continue };
            let followed = self.request.is_some_and(|request| request.includes(arrow));
            let paint = if followed && !arrow.lost { Paint::Cursor } else { paint(arrow) };
            let look = Look { paint, lost: arrow.lost, future: arrow.sent_us > self.now_us, followed };
            let at = batches.iter().position(|(known, ..)| *known == look).unwrap_or_else(|| {
                batches.push((look, Path::default(), Path::default()));
                batches.len() - 1
            });
            let Some((_, lines, tips)) = batches.get_mut(at) else { continue };
            lines.polyline([from, (x, y)]);
            if arrow.lost {
                tips.polyline([(x - 3.5, y - 3.5), (x + 3.5, y + 3.5)]);
                tips.polyline([(x - 3.5, y + 3.5), (x + 3.5, y - 3.5)]);
            } else if arrow.received_step.is_some() && !dense {
                tips.arc((x, y), 2.6, 0.0, 1.0);
            }
        }
        let (width, opacity) = if dense { (0.8, 0.5) } else { (1.4, 0.85) };
        batches.compact_sort_by_key(|(look, ..)| look.followed);
        for (Look { paint, lost, future, followed }, lines, tips) in batches {
            let (width, opacity) = match self.request {
                Some(_) if followed => (2.6, if future { 0.55 } else { 1.0 }),
                Some(_) => (width, FADED),
                None => (width, if future { 0.28 } else { opacity }),
            };
            let (lines, tips) = (Item::path(lines).stroke(paint, width), Item::path(tips));
            let batch = if lost {
                [lines.dash(3.0, 3.5).class("lost"), tips.stroke(paint, width)]
            } else {
                [lines.class(if followed { "request" } else { "arrows" }), tips.fill(paint)]
            };
            items.extend(batch.map(|item| item.opacity(opacity)));
        }
    }

    /// The selected message, and the messages in the causal past and future of the current step.
    pub(super) fn highlights(&self, items: &mut Vec<Item>) {
        let mut highlight = |paint, width, includes: &dyn Fn(&Arrow) -> bool| {
            let mut path = Path::default();
            for ends in
                self.data.arrows.iter().filter(|arrow| includes(arrow)).filter_map(|arrow| self.ends(arrow))
            {
                path.polyline(ends);
            }
            items.push(Item::path(path).stroke(paint, width));
        };
        if let Some(message) = self.selected_message {
            highlight(Paint::Cursor, 3.0, &|arrow| {
                (message.from, message.to, message.sent_us) == (arrow.from, arrow.to, arrow.sent_us)
            });
        }
        let Some(cone) = self.cone.filter(|_| self.request.is_none()) else { return };
        for (steps, paint) in [(&cone.future, Paint::Ink), (&cone.past, Paint::Cursor)] {
            let has = |step| steps.binary_search(&step).is_ok();
            highlight(paint, 2.0, &|arrow| arrow.received_step.is_some_and(has) && has(arrow.sent_step));
        }
    }

    /// The chain of causes of the current step.
    pub(super) fn cause_chain(&self, items: &mut Vec<Item>) {
        let points: Vec<Point> = self
            .causes
            .iter()
            .filter_map(|cause| {
                Some((self.axes.x(cause.sentence.address?)?, self.axes.y(cause.sentence.time_us)))
            })
            .collect();
        let Some((current, earlier)) = points.split_first() else { return };
        let chain = Item::path(Path::through(points.iter().copied())).dash(2.0, 2.5).opacity(0.55);
        let dots = earlier.iter().map(|point| Item::circle(*point, 4.0).fill(Paint::Paper));
        let all = [chain, Item::circle(*current, 6.0)].into_iter().chain(dots);
        items.extend(all.map(|item| item.stroke(Paint::Cursor, 1.6)));
    }

    /// The end points of a visible arrow. A lost message stops short, and one in flight ends at the cursor.
    pub(super) fn ends(&self, arrow: &Arrow) -> Option<[Point; 2]> {
        let is_in_flight = arrow.received_step.is_none() && !arrow.lost;
        // Under manual scheduling, a message can be overdue.
        let end_us = if is_in_flight { arrow.end_us.max(self.now_us) } else { arrow.end_us };
        let (top, bottom) = (self.axes.y(arrow.sent_us), self.axes.y(end_us));
        if !self.axes.shows(top, bottom) {
            return None;
        }
        let (from, to) = (self.axes.x(arrow.from)?, self.axes.x(arrow.to)?);
        let fraction = if arrow.lost {
            LOST_AT
        } else if is_in_flight && (arrow.sent_us..end_us).contains(&self.now_us) {
            (self.now_us - arrow.sent_us) as f64 / (end_us - arrow.sent_us) as f64
        } else {
            1.0
        };
        let across = if is_in_flight { fraction.min(IN_FLIGHT_MAX) } else { fraction };
        Some([(from, top), (from + (to - from) * across, top + (bottom - top) * fraction)])
    }
}
