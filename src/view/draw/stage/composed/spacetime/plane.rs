//! Where the lanes, events and messages are.

use super::super::MEDIUM_MIN;
use super::super::rect::{Rect, within};
use crate::kit::picture::spacetime::{Event, Flight, Outcome, SpaceTime};
use crate::list::Font;
use crate::path::Point;
use crate::sim::Address;

const NAME_WIDTH: f64 = 34.0;
/// Before the first moment and after the last.
const PADDING: f64 = 14.0;

pub(super) struct Plane<'a> {
    pub part: &'a SpaceTime,
    pub rect: Rect,
    pub font: Font,
    /// The events that are drawn, in order.
    pub events: Vec<(&'a Event, Point)>,
    /// Below 1 if crowded events would otherwise leave the picture.
    squeeze: f64,
}

impl<'a> Plane<'a> {
    pub(super) fn new(part: &'a SpaceTime, mut rect: Rect) -> Plane<'a> {
        let font = Font::bold(if rect.width < MEDIUM_MIN { 12.0 } else { 16.0 });
        rect.take_left(NAME_WIDTH);
        let mut plane = Plane { part, rect, font, events: Vec::new(), squeeze: 1.0 };
        for event in part.events.iter().filter(|event| event.time_us >= part.from_us) {
            let Some(y) = plane.y(event.party) else { continue };
            plane.events.push((event, (plane.free_x(event), y)));
        }
        let end = plane.x_at(part.to_us);
        let last = plane.events.iter().map(|(_, (x, _))| *x).fold(end, f64::max);
        plane.squeeze = (end - rect.x) / (last - rect.x).max(1.0);
        for (_, (x, _)) in &mut plane.events {
            *x = rect.x + (*x - rect.x) * plane.squeeze;
        }
        plane
    }

    /// An event gives way to the previous one on its lane, and no message points backward.
    fn free_x(&self, event: &Event) -> f64 {
        let previous = self.events.iter().rfind(|(other, _)| other.party == event.party);
        let previous = previous.map(|(other, (x, _))| x + self.radius(other) + self.radius(event) + 2.0);
        let received = self.part.flights.iter().find(|it| it.outcome == Outcome::ReceivedAt(event.step));
        let sent = received.and_then(|flight| self.find(flight.sent_step)).map(|(_, (x, _))| x);
        previous.into_iter().chain(sent).fold(self.x_at(event.time_us), f64::max)
    }

    pub(super) fn x_at(&self, time_us: u64) -> f64 {
        let SpaceTime { from_us, to_us, .. } = *self.part;
        let share = time_us.saturating_sub(from_us) as f64 / to_us.saturating_sub(from_us).max(1) as f64;
        self.rect.x + (PADDING + share.min(1.0) * (self.rect.width - 2.0 * PADDING)) * self.squeeze
    }

    /// Room for the tags of the outer lanes.
    fn margin(&self) -> f64 {
        within(self.rect.height / self.part.lanes.len().max(1) as f64 / 2.0, 20.0, 4.4 * self.font.size)
    }

    pub(super) fn pitch(&self) -> f64 {
        (self.rect.height - 2.0 * self.margin()) / (self.part.lanes.len().max(2) - 1) as f64
    }

    pub(super) fn lanes(&self) -> impl Iterator<Item = (Address, f64)> {
        let lanes = self.part.lanes.iter().enumerate();
        lanes.map(|(row, party)| (*party, self.rect.y + self.margin() + row as f64 * self.pitch()))
    }

    pub(super) fn y(&self, party: Address) -> Option<f64> {
        self.lanes().find(|(other, _)| *other == party).map(|(_, y)| y)
    }

    pub(super) fn find(&self, step: u32) -> Option<(&'a Event, Point)> {
        self.events.iter().find(|(event, _)| event.step == step).copied()
    }

    pub(super) fn radius(&self, event: &Event) -> f64 {
        match event {
            _ if !event.name.is_empty() || event.saved.is_some() => self.font.size + 1.0,
            _ if !event.tags.is_empty() => 0.4 * self.font.size,
            _ => 2.5,
        }
    }

    /// Where a message starts and ends, if it is in the picture.
    pub(super) fn ends(&self, flight: &Flight) -> Option<[Point; 2]> {
        let start = match self.find(flight.sent_step) {
            Some((event, point)) if event.party == flight.from => point,
            _ => (self.x_at(flight.sent_us), self.y(flight.from)?),
        };
        let end = match flight.outcome {
            Outcome::ReceivedAt(step) => self.find(step)?.1,
            Outcome::Lost if flight.due_us < self.part.from_us => return None,
            _ => (self.x_at(flight.due_us).max(start.0), self.y(flight.to)?),
        };
        (flight.from != flight.to).then_some([start, end])
    }

    /// A curve from top to bottom through one position on each lane.
    pub(super) fn frontier(&self, x_of: &dyn Fn(Address) -> f64) -> Vec<Point> {
        let mut curve: Vec<Point> = Vec::new();
        for (party, y) in self.lanes() {
            let x = within(x_of(party), self.rect.x, self.rect.right());
            let from = curve.last().copied().unwrap_or((x, self.rect.y));
            curve.extend((0..=24).map(|at| {
                let t = f64::from(at) / 24.0;
                let eased = t * t * t * (t * (6.0 * t - 15.0) + 10.0);
                (from.0 + (x - from.0) * eased, from.1 + (y - from.1) * t)
            }));
        }
        curve.extend(curve.last().map(|(x, _)| (*x, self.rect.bottom())));
        curve
    }

    /// The outline between a frontier and the left or right edge.
    pub(super) fn region(&self, mut frontier: Vec<Point>, edge: f64) -> Vec<Point> {
        frontier.extend([(edge, self.rect.bottom()), (edge, self.rect.y)]);
        frontier
    }
}
