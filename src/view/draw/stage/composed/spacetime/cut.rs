//! A snapshot as a cut through the lanes, and the messages that cross it.

use super::super::rect::Rect;
use super::super::sheet::{BOLD, Sheet};
use super::plane::Plane;
use crate::kit::picture::spacetime::{Event, Flight, Outcome, SpaceTime, Tag};
use crate::list::{Anchor, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::Path;
use crate::sim::Address;
use crate::word;

const SAVED: Tone = Tone::Contender;
const IN_CHANNEL: Tone = Tone::Leader;

fn event_of(part: &SpaceTime, party: Address) -> Option<&Event> {
    part.events.iter().rfind(|event| event.party == party && event.saved.is_some())
}

pub(super) fn is_visible(plane: &Plane<'_>) -> bool {
    plane.events.iter().any(|(event, _)| event.saved.is_some())
}

pub(super) fn tag(saved: i64) -> Tag {
    Tag { text: String::new(), stamp: vec![saved], tone: SAVED, status: None }
}

/// The color of a message that crosses the cut. One that crosses backward makes the cut inconsistent.
pub(super) fn crossing(part: &SpaceTime, flight: &Flight) -> Option<Tone> {
    let sender = event_of(part, flight.from)?.step;
    let receiver = event_of(part, flight.to)?.step;
    match flight.outcome {
        Outcome::ReceivedAt(step) if flight.sent_step > sender && step < receiver => Some(Tone::Bad),
        Outcome::ReceivedAt(step) if step <= receiver => None,
        Outcome::Lost => None,
        _ => (flight.sent_step < sender).then_some(IN_CHANNEL),
    }
}

pub(super) fn draw(sheet: &mut Sheet<'_>, plane: &Plane<'_>, header: Rect) {
    // A party that has not saved yet is still before the cut.
    let now = plane.events.iter().map(|(_, (x, _))| *x).fold(plane.rect.x, f64::max);
    let frontier = plane.frontier(&|party| match event_of(plane.part, party) {
        Some(event) => plane.find(event.step).map_or(plane.rect.x, |(_, (x, _))| x),
        None => now,
    });
    let region = Path::through(plane.region(frontier.clone(), plane.rect.x));
    sheet.zones.push(Item::path(region).fill(Paint::soft(SAVED)));
    let line = Item::path(Path::through(frontier)).class("cut").stroke(Paint::line(SAVED), 2.5);
    let sum = sum(plane.part);
    sheet.zones.push(if sum.is_some() { line } else { line.dash(5.0, 5.0) });
    let mut header = Rect { x: plane.rect.x, width: plane.rect.width, ..header };
    let title = word!(sheet.view.lang, "snapshot", "快照");
    let width = sheet.write(header, &title.into(), BOLD, Anchor::Start, Paint::text(SAVED));
    header.take_left(width + 10.0);
    sheet.write(header, &sum.unwrap_or_default().into(), plane.font, Anchor::Start, Paint::Ink);
}

/// What the nodes saved and what was in the channels, once every node has saved.
fn sum(part: &SpaceTime) -> Option<String> {
    let nodes = part.lanes.iter().filter(|party| party.node().is_some());
    let mut terms: Vec<i64> = nodes.map(|node| event_of(part, *node)?.saved).collect::<Option<_>>()?;
    let crossing = part.flights.iter().filter(|flight| crossing(part, flight) == Some(IN_CHANNEL));
    terms.extend(crossing.filter_map(|flight| flight.amount));
    let total = terms.iter().copied().try_fold(0, i64::checked_add)?;
    Some(format!("{} = {total}", Vec::from_iter(terms.iter().map(i64::to_string)).join(" + ")))
}
