//! A tour's track. Its chapters are evenly spaced, so it never rescales. A fork runs above it.

use crate::kit::tour::{Fork, StripView, TRACK_END, TourView, TrackPosition};
use crate::list::{Anchor, DisplayList, Font, Item, Layer};
use crate::palette::Paint;
use crate::path::{Path, Point};

pub const HEIGHT: f64 = 60.0;
/// The distance from each side of the picture to that end of the track.
pub const MARGIN: f64 = 12.0;
const TRACK_Y: f64 = 32.0;
const FORK_Y: f64 = 10.0;
const RETURN_Y: f64 = 24.0;
const TITLE_Y: f64 = 55.0;
/// How far a fork runs while it rises.
const RISE: f64 = 22.0;
const MARK_WIDTH_MAX: f64 = 150.0;
const GAP: f64 = 10.0;
const TEXT: Font = Font::regular(12.0);
const BOLD: Font = Font::bold(12.0);

pub fn track(tour: &TourView, width: f64) -> DisplayList {
    let x = |position: TrackPosition| {
        MARGIN + (width - 2.0 * MARGIN) * f64::from(position) / f64::from(TRACK_END)
    };
    let fault = tour.strip.as_ref().and_then(StripView::marker_position);
    let position = fault.unwrap_or(tour.position);
    let here = (x(position), TRACK_Y);
    let line = |to: f64, paint| Item::line((MARGIN, TRACK_Y), (to, TRACK_Y)).stroke(paint, 4.0).round();
    let mut items = vec![line(x(TRACK_END), Paint::Lane), line(here.0, Paint::Amber)];
    for (_, start) in &tour.chapters {
        let dot = Item::circle((x(*start), TRACK_Y), 4.0);
        items.push(match *start <= position {
            true => dot.fill(Paint::AmberText),
            false => dot.fill(Paint::Raised).stroke(Paint::Muted, 1.0),
        });
    }
    items.extend(titles(tour, &x, width));
    if fault.is_some() {
        items.push(crate::strip::marker(here));
    } else {
        let knob = tour.fork.as_ref().map_or(here, |fork| draw_fork(fork, here, width, &mut items));
        items.push(Item::circle(knob, 8.0).fill(Paint::Amber).stroke(Paint::AmberText, 1.5));
    }
    let mut list = DisplayList::new(width, HEIGHT, "");
    list.layers.push(Layer::new("track", items));
    list
}

/// All titles, or only the current one if they would overlap.
fn titles(tour: &TourView, x: &dyn Fn(TrackPosition) -> f64, width: f64) -> Vec<Item> {
    let extent = |(title, start): &(String, TrackPosition)| {
        let length = BOLD.width(title);
        let left = (x(*start) - length / 2.0).min(width - length).max(0.0);
        (left, left + length)
    };
    let extents: Vec<Point> = tour.chapters.iter().map(extent).collect();
    let have_room = extents.iter().zip(extents.iter().skip(1)).all(|(one, next)| one.1 <= next.0);
    let chapters = tour.chapters.iter().zip(&extents).enumerate();
    let shown = chapters.filter(|(at, ((title, _), _))| {
        !title.is_empty() && (have_room || (*at == tour.chapter() && tour.fork.is_none()))
    });
    let title = |(at, ((title, _), (left, right))): (usize, (&(String, TrackPosition), &Point))| {
        let is_current = at == tour.chapter() && tour.fork.is_none();
        let (font, paint) = if is_current { (BOLD, Paint::Ink) } else { (TEXT, Paint::Muted) };
        Item::text(((left + right) / 2.0, TITLE_Y), font.fit(title, width), font, Anchor::Middle).fill(paint)
    };
    shown.map(title).collect()
}

/// It always runs from left to right, with as many of its latest marks as fit. Returns its end.
fn draw_fork(fork: &Fork, from: Point, width: f64, items: &mut Vec<Item>) -> Point {
    let whole = width - RISE - 2.0 * GAP - MARGIN;
    let mut room = whole;
    let mut marks = Vec::new();
    for mark in fork.marks.iter().rev() {
        let text = TEXT.fit(&mark.text, MARK_WIDTH_MAX.min(room - 2.0 * GAP));
        if text.is_empty() || (text != mark.text && !marks.is_empty() && room < MARK_WIDTH_MAX) {
            break;
        }
        room -= TEXT.width(&text) + 2.0 * GAP;
        marks.push((mark, text));
    }
    // Late in the tour, it first runs back to where it has room.
    let start = (from.0 + RISE).min(width - MARGIN - GAP - (whole - room));
    let rise = match start > from.0 {
        true => vec![from, (start, FORK_Y)],
        false => vec![from, (from.0, RETURN_Y), (start, RETURN_Y), (start, FORK_Y)],
    };
    let mut x = start;
    let mut pills = Vec::new();
    for (mark, text) in marks.into_iter().rev() {
        let length = TEXT.width(&text) + GAP;
        let (fill, ink) =
            if mark.is_command { (Paint::Raised, Paint::Ink) } else { (Paint::BadSoft, Paint::Bad) };
        pills.push(Item::rect((x + GAP, FORK_Y - 9.0), length, 18.0, 9.0).fill(fill).stroke(ink, 1.0));
        pills.push(Item::text((x + GAP + length / 2.0, FORK_Y + 4.2), text, TEXT, Anchor::Middle).fill(ink));
        x += GAP + length;
    }
    let end = (x + GAP + 2.0, FORK_Y);
    items.push(Item::path(Path::through(rise.into_iter().chain([end]))).stroke(Paint::Amber, 2.5).round());
    items.extend(pills);
    end
}
