//! Draws a space-time picture. Time runs to the right.

mod causality;
mod cut;
mod events;
mod flights;
mod focus;
mod plane;
mod tags;

use self::focus::Focus;
use self::plane::Plane;
use super::arrows::plain_arrow;
use super::machine::{self, Look};
use super::rect::{Extent, Rect};
use super::sheet::{Sheet, TEXT, line};
use crate::kit::picture::Label;
use crate::kit::picture::spacetime::SpaceTime;
use crate::list::{Anchor, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::word;

const HEADER: f64 = 36.0;
const AXIS: f64 = 16.0;
const TICKS: u64 = 5;

pub(super) fn extent(part: &SpaceTime) -> Extent {
    Extent::new(50.0, 130.0).times(part.lanes.len().max(3)) + Extent::fixed(HEADER + AXIS)
}

pub(super) fn draw(sheet: &mut Sheet<'_>, part: &SpaceTime, mut rect: Rect) {
    let header = rect.take_top(HEADER);
    let plane = Plane::new(part, rect.take_top(rect.height - AXIS));
    let focus = Focus::of(&plane, sheet.view);
    match &focus {
        Some(focus) => focus.draw(sheet, &plane, header),
        None if cut::is_visible(&plane) => cut::draw(sheet, &plane, header),
        None => phases(sheet, &plane, header),
    }
    lanes(sheet, &plane, rect.x);
    axis(sheet, &plane, rect);
    let taken = events::draw(sheet, &plane, focus.as_ref());
    flights::draw(sheet, &plane, focus.as_ref(), taken);
}

fn lanes(sheet: &mut Sheet<'_>, plane: &Plane<'_>, left: f64) {
    for (party, y) in plane.lanes() {
        let name = Rect::new(left, y - 14.0, 30.0, 28.0);
        sheet.zones.extend(plain_arrow(&[(name.right(), y), (plane.rect.right(), y)], Paint::Absent));
        let look = Look::card(Tone::Plain, party.node().is_none());
        machine::draw(sheet, &[party], name.area(7.0), look, |sheet| {
            sheet.name_disc(party, &Label::of_address(party), name.center(), name.width);
        });
    }
}

fn axis(sheet: &mut Sheet<'_>, plane: &Plane<'_>, strip: Rect) {
    let SpaceTime { from_us, to_us, has_ticks, .. } = *plane.part;
    let lang = sheet.view.lang;
    let title = if has_ticks {
        word!(lang, "true time, ms", "真实时间（ms）")
    } else {
        word!(lang, "time", "时间")
    };
    let title_x = strip.right() - sheet.write(strip, &title.into(), TEXT, Anchor::End, Paint::Muted);
    for tick in (0..TICKS).filter(|_| has_ticks) {
        let time_us = from_us + to_us.saturating_sub(from_us) * tick / TICKS;
        let x = plane.x_at(time_us);
        let text = (time_us / 1_000).to_string();
        sheet.zones.push(Item::line((x, plane.rect.y), (x, strip.y)).stroke(Paint::Hairline, 1.0));
        if x + TEXT.width(&text) / 2.0 + 4.0 < title_x {
            sheet.push(line((x, strip.center().1), text, TEXT, Anchor::Middle).fill(Paint::Muted));
        }
    }
}

fn phases(sheet: &mut Sheet<'_>, plane: &Plane<'_>, header: Rect) {
    let mut right = header.right();
    for (event, (x, _)) in plane.events.iter().rev().filter(|(event, _)| !event.phase.is_empty()) {
        let left = x - 10.0;
        let band = Rect::new(left, header.y, right - left, plane.rect.bottom() - header.y);
        sheet.zones.push(band.item(8.0).fill(Paint::Soft).opacity(0.7));
        let title = Rect { height: header.height, ..band }.inset(8.0, 0.0);
        sheet.write(title, &event.phase.as_str().into(), plane.font, Anchor::Start, Paint::Ink);
        right = left - 6.0;
    }
}
