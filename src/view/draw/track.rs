//! A tour's track. Its chapters are evenly spaced, so it never rescales. On the reader's run, it has each move above its
//! stop, and the result below.

use crate::kit::tour::{Band, StripView, TRACK_END, TourView, TrackPosition};
use crate::list::{Anchor, DisplayList, Font, Item, Layer};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::Point;
use crate::sort::CompactSort;

pub const HEIGHT: f64 = 60.0;
/// The distance from each side of the picture to that end of the track.
pub const MARGIN: f64 = 12.0;
const TRACK_Y: f64 = 32.0;
const MOVE_Y: f64 = 17.0;
const TITLE_Y: f64 = 55.0;
const GAP: f64 = 7.0;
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
    items.extend(if tour.is_own_run { moves(tour, &x, width) } else { titles(tour, &x, width) });
    items.push(match fault {
        Some(_) => crate::strip::marker(here),
        None => Item::circle(here, 8.0).fill(Paint::Amber).stroke(Paint::AmberText, 1.5),
    });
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
        !title.is_empty() && (have_room || (*at == tour.chapter() && tour.is_on_script()))
    });
    let title = |(at, ((title, _), (left, right))): (usize, (&(String, TrackPosition), &Point))| {
        let is_current = at == tour.chapter() && tour.is_on_script();
        let (font, paint) = if is_current { (BOLD, Paint::Ink) } else { (TEXT, Paint::Muted) };
        Item::text(((left + right) / 2.0, TITLE_Y), font.fit(title, width), font, Anchor::Middle).fill(paint)
    };
    shown.map(title).collect()
}

/// The current move with its result, and then the others, nearest first. One that has no room above its stop goes below
/// it, and the results take the room that is left.
fn moves(tour: &TourView, x: &dyn Fn(TrackPosition) -> f64, width: f64) -> Vec<Item> {
    let current = tour.chapter() + usize::from(tour.is_ahead);
    let mut moves = Vec::from_iter(tour.chapters.iter().zip(&tour.results).enumerate());
    moves.compact_sort_by_key(|(at, _)| at.abs_diff(current));
    let (mut taken, mut items): (Vec<(f64, Point)>, Vec<Item>) = Default::default();
    let mut write = |at: usize, text: &str, font: Font, paint: Paint, y: f64| {
        let text = font.fit(text, if at == current { width / 2.0 } else { width / 4.0 });
        let (length, position) =
            (font.width(&text), tour.chapters.get(at).map_or(0, |(_, position)| *position));
        let left = (x(position) - length / 2.0).min(width - length).max(0.0);
        let is_free = taken
            .iter()
            .all(|(row, (from, to))| *row != y || left >= to + GAP || *from >= left + length + GAP);
        if is_free && !text.is_empty() {
            taken.push((y, (left, left + length)));
            items.push(Item::text((left + length / 2.0, y), text, font, Anchor::Middle).fill(paint));
        }
        is_free
    };
    let mut results = Vec::new();
    for (at, ((title, _), Band { label, tone })) in moves {
        let paint = match tone {
            Tone::Good => Paint::Good,
            Tone::Bad => Paint::Bad,
            _ => Paint::Muted,
        };
        if !write(at, title, BOLD, Paint::Ink, MOVE_Y) {
            write(at, title, BOLD, Paint::Ink, TITLE_Y);
        } else if at == current {
            write(at, label, TEXT, paint, TITLE_Y);
        } else {
            results.push((at, label, paint));
        }
    }
    for (at, label, paint) in results {
        write(at, label, TEXT, paint, TITLE_Y);
    }
    items
}
