//! The past and future of one event, or the relation between two.

use super::super::rect::Rect;
use super::super::sheet::{Sheet, TEXT};
use super::causality::Causality;
use super::plane::Plane;
use crate::kit::picture::spacetime::Event;
use crate::list::{Anchor, Font, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::Path;
use crate::view::View;
use crate::{Selection, say, word};

const PAST: Tone = Tone::Member;
const FUTURE: Tone = Tone::Good;
pub(super) const CHOSEN: Tone = Tone::Leader;

pub(super) enum Focus<'a> {
    One { event: &'a Event, past: Vec<u32>, future: Vec<u32> },
    Two { first: &'a Event, second: &'a Event, chain: Vec<u32> },
}

impl<'a> Focus<'a> {
    /// The reader's choice, or else the author's.
    pub(super) fn of(plane: &Plane<'a>, view: &View) -> Option<Focus<'a>> {
        let named = || plane.events.iter().map(|(event, _)| *event).filter(|event| !event.name.is_empty());
        let selected = named().find(|event| view.selection == Some(Selection::Step(event.step)));
        let mut pointed = named().filter(|it| selected.is_none() && view.pointed_events.contains(&it.name));
        let event = selected.or_else(|| pointed.next())?;
        let order = Causality::of(plane.part);
        Some(match pointed.next() {
            Some(second) => Focus::Two { first: event, second, chain: order.chain(event.step, second.step) },
            None => Focus::One { event, past: order.past(event.step), future: order.future(event.step) },
        })
    }

    pub(super) fn tone(&self, step: u32) -> Tone {
        match self {
            Focus::One { event, .. } if event.step == step => CHOSEN,
            Focus::One { past, .. } if past.contains(&step) => PAST,
            Focus::One { future, .. } if future.contains(&step) => FUTURE,
            Focus::Two { first, second, .. } if [first.step, second.step].contains(&step) => CHOSEN,
            _ => Tone::Plain,
        }
    }

    pub(super) fn message_tone(&self, sent: u32, received: Option<u32>) -> Option<Tone> {
        let Focus::One { past, future, .. } = self else { return None };
        Some(match received {
            Some(step) if past.contains(&step) => PAST,
            _ if future.contains(&sent) => FUTURE,
            _ => Tone::Plain,
        })
    }

    /// The timestamp that an event's own is compared with.
    pub(super) fn rival(&self, step: u32) -> Option<&'a [i64]> {
        let other = match self {
            Focus::Two { first, second, .. } if first.step == step => second,
            Focus::Two { first, second, .. } if second.step == step => first,
            _ => return None,
        };
        Some(&other.tags.first()?.stamp)
    }

    fn has_vectors(&self) -> bool {
        let (Focus::One { event, .. } | Focus::Two { first: event, .. }) = self;
        event.tags.iter().any(|tag| tag.stamp.len() > 1)
    }

    pub(super) fn draw(&self, sheet: &mut Sheet<'_>, plane: &Plane<'_>, header: Rect) {
        let lang = sheet.view.lang;
        match self {
            Focus::One { event, past, future } => {
                sheet.zones.push(cone(plane, event, past, PAST));
                sheet.zones.push(cone(plane, event, future, FUTURE));
                self.list(sheet, plane, &event.name, header);
            }
            Focus::Two { first: Event { name: a, .. }, second: Event { name: b, .. }, chain } => {
                let path = Path::through(chain.iter().filter_map(|step| Some(plane.find(*step)?.1)));
                sheet.zones.push(Item::path(path).stroke(Paint::Amber, plane.font.size).opacity(0.45));
                let text = match chain.is_empty() {
                    // Only vectors reveal that events are concurrent.
                    true if !self.has_vectors() => {
                        say!(lang, "No chain links {a} and {b}.", "{a} 与 {b} 之间没有链条。")
                    }
                    true => say!(lang, "{a} and {b} are concurrent.", "{a} 与 {b} 并发。"),
                    false => say!(lang, "{a} happens before {b}.", "{a} happens-before {b}。"),
                };
                sheet.write(header, &text.into(), Font::bold(16.0), Anchor::Middle, Paint::Ink);
            }
        }
    }

    /// Names the events of each kind, so that nothing depends on color alone.
    fn list(&self, sheet: &mut Sheet<'_>, plane: &Plane<'_>, name: &str, header: Rect) {
        let lang = sheet.view.lang;
        let mut rest = Rect { x: plane.rect.x, width: plane.rect.width, ..header };
        for (tone, anchor, title) in [
            (PAST, Anchor::Start, say!(lang, "{name}'s past", "{name} 的过去")),
            (Tone::Plain, Anchor::Middle, say!(lang, "concurrent", "与 {name} 并发")),
            (FUTURE, Anchor::End, say!(lang, "{name}'s future", "{name} 的未来")),
        ] {
            let events =
                plane.events.iter().filter(|(it, _)| !it.name.is_empty() && self.tone(it.step) == tone);
            let names = Vec::from_iter(events.map(|(event, _)| event.name.as_str())).join(" ");
            let names = if names.is_empty() { word!(lang, "none", "无") } else { &names };
            let mut cell = rest.take_left(plane.rect.width / 3.0);
            sheet.write(cell.take_top(14.0), &title.into(), TEXT, anchor, Paint::text(tone));
            // A long list borrows room from its neighbors, which are then short.
            let extra = cell.width / 4.0;
            let shift = match anchor {
                Anchor::Start => 0.0,
                Anchor::Middle => extra / 2.0,
                Anchor::End => extra,
            };
            let cell = Rect { x: cell.x - shift, width: cell.width + extra, ..cell };
            sheet.write(cell, &names.into(), plane.font, anchor, Paint::text(tone));
        }
    }
}

fn cone(plane: &Plane<'_>, apex: &Event, steps: &[u32], tone: Tone) -> Item {
    let (edge, outward) = if tone == PAST { (plane.rect.x, 1.0) } else { (plane.rect.right(), -1.0) };
    let frontier = plane.frontier(&|party| {
        let mut inside = plane.events.iter().filter(|(it, _)| it.party == party && steps.contains(&it.step));
        match if tone == PAST { inside.next_back() } else { inside.next() } {
            Some((event, (x, _))) if event.step == apex.step => *x,
            Some((event, (x, _))) => x + outward * 1.6 * plane.radius(event),
            None => edge,
        }
    });
    Item::path(Path::through(plane.region(frontier, edge))).class("cone").fill(Paint::soft(tone))
}
