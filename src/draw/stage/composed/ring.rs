//! A ring with a few labeled stops.

use std::f64::consts::TAU;

use super::arrows::arrowhead;
use super::machine::{self, Look};
use super::rect::{Extent, Rect, within};
use super::sheet::{BOLD, LINE, Sheet, TEXT, fit, line, note_font};
use super::tiles;
use crate::area::Area;
use crate::kit::picture::{Fill, Glyph, Label, Ring, RingArc, RingStop, Symbol};
use crate::list::{Anchor, Item};
use crate::palette::Paint;
use crate::path::{Path, Point};
use crate::turn;

const TILE_HEIGHT: f64 = 21.0;
const LABEL_WIDTH_MAX: f64 = 170.0;

pub(super) fn extent(width: f64, is_tight: bool) -> Extent {
    Extent::new(if is_tight { 210.0 } else { 230.0 }, (width * 1.1).clamp(230.0, 440.0))
}

/// The position of each stop in turns, moved apart so that neighbors are at least `least` turns from each other.
fn spread(stops: &[RingStop], least: f64) -> Vec<f64> {
    let mut places: Vec<(usize, f64)> =
        stops.iter().map(|stop| f64::from(stop.position) / 65_536.0).enumerate().collect();
    places.sort_by(|a, b| a.1.total_cmp(&b.1));
    for _ in 0..4 * places.len().min(30) {
        let turns: Vec<f64> = places.iter().map(|(_, turn)| *turn).collect();
        let (first, last) =
            (turns.first().map_or(0.0, |turn| turn + 1.0), turns.last().map_or(0.0, |turn| turn - 1.0));
        let before = std::iter::once(last).chain(turns.iter().copied());
        let after = turns.iter().copied().skip(1).chain([first]);
        for ((_, turn), (before, after)) in places.iter_mut().zip(before.zip(after)) {
            *turn += 0.45 * ((least - (*turn - before)).max(0.0) - (least - (after - *turn)).max(0.0));
        }
    }
    places.sort_by_key(|(index, _)| *index);
    places.into_iter().map(|(_, turn)| turn).collect()
}

pub(super) fn draw(sheet: &mut Sheet<'_>, ring: &Ring, rect: Rect) {
    let center = rect.center();
    let radius =
        (rect.width / 2.0 - 84.0).min(rect.height / 2.0 - if sheet.is_wide { 64.0 } else { 56.0 }).max(56.0);
    let share = TAU * radius / ring.stops.len().max(1) as f64;
    let disc = ((share - 6.0) / 2.0).clamp(2.0, if sheet.is_wide && radius > 120.0 { 22.0 } else { 16.0 });
    let turns = spread(&ring.stops, (2.0 * disc + 12.0).min(share) / (TAU * radius));
    // An arc that ends at a stop follows it.
    let moved = |position: u16| {
        let stop = ring.stops.iter().zip(&turns).find(|(stop, _)| stop.position == position);
        stop.map_or(f64::from(position) / 65_536.0, |(_, turn)| *turn)
    };
    sheet.zones.push(Item::circle(center, radius).stroke(Paint::Lane, 6.0));
    for arc in &ring.arcs {
        let band = Symbol::Tile(Fill::Solid, arc.tone);
        sheet.marks.add(if arc.arrow { Symbol::Arrow { tone: arc.tone, dashed: arc.dashed } } else { band });
        sheet.zones.extend(draw_arc(arc, (moved(arc.from), moved(arc.to)), center, radius, disc));
    }
    let lines = ring.center.iter().take(4);
    let width = 1.8 * (radius - disc - 4.0);
    let mut middle = Rect::around(center, width, LINE * lines.len() as f64);
    let mut taken = vec![middle.area(0.0)];
    for (at, (label, tone)) in lines.enumerate() {
        let (font, paint) = if at == 0 {
            (BOLD, if *tone == crate::model::Tone::Plain { Paint::Ink } else { Paint::text(*tone) })
        } else {
            (TEXT, Paint::text(*tone))
        };
        let strip = middle.take_top(LINE);
        let used = sheet.write(strip, label, font, Anchor::Middle, paint);
        sheet.occupy(Rect::around(strip.center(), used, LINE));
    }
    let places: Vec<Point> = turns.iter().map(|turn| turn::at(center, radius, *turn)).collect();
    for (stop, place) in ring.stops.iter().zip(&places) {
        let area = Area::circle(*place, if stop.address.is_some() { disc } else { 7.0 });
        taken.push(area);
        let Some(address) = stop.address else {
            sheet.marks.add(Symbol::Glyph(Glyph::Diamond, stop.tone));
            sheet.push(tiles::glyph(Glyph::Diamond, stop.tone, *place, 6.5).tooltip(&stop.name.text));
            continue;
        };
        machine::draw(sheet, &[address], area, Look::disc(stop.tone), |sheet| {
            if disc >= 8.0 {
                sheet.name_disc(address, &stop.name, *place, 2.0 * disc - 2.0);
            }
        });
        let side = sheet.items.last().into_iter().flat_map(Item::children).filter(|item| item.key == "side");
        taken.extend(side.flat_map(Item::children).filter_map(Area::placed));
    }
    for (stop, turn) in ring.stops.iter().zip(turns) {
        label(sheet, stop, (center, radius + disc + 5.0, turn), rect, &mut taken);
    }
}

fn draw_arc(arc: &RingArc, (from, to): Point, center: Point, radius: f64, disc: f64) -> Vec<Item> {
    let length = if arc.from == arc.to { 1.0 } else { (to - from).rem_euclid(1.0) };
    let (radius, width) =
        if arc.arrow { (radius - disc - if arc.dashed { 12.0 } else { 5.0 }, 1.8) } else { (radius, 6.0) };
    let (mut path, paint) = (Path::default(), Paint::line(arc.tone));
    // A dashed arrow is a transfer rather than a walk, so it takes the shorter way.
    let goes_back = arc.arrow && arc.dashed && length > 0.5;
    let (start, length, step) = if goes_back { (to, 1.0 - length, -8.0) } else { (from, length, 8.0) };
    path.arc(center, radius, start, start + length);
    let band = Item::path(path).stroke(paint, width);
    let end = [to - step / (TAU * radius), to].map(|turn| turn::at(center, radius, turn));
    let band = if arc.dashed { band.dash(5.0, 4.0) } else { band };
    std::iter::once(band).chain(arrowhead(&end, paint).filter(|_| arc.arrow)).collect()
}

/// Puts a stop's caption and tiles on the nearest free place outside the ring.
fn label(
    sheet: &mut Sheet<'_>,
    stop: &RingStop,
    (center, radius, turn): (Point, f64, f64),
    room: Rect,
    taken: &mut Vec<Area>,
) {
    // A disc has room for little of a script's name, so that is repeated beside it.
    let name = match stop.address {
        None => Some(fit(&stop.name, BOLD, 90.0)),
        Some(address) => {
            sheet.given_name(&[address]).map(|name| fit(name, BOLD, if sheet.is_wide { 130.0 } else { 80.0 }))
        }
    };
    let name = name.map(Label::from);
    let stop_tiles = stop.tiles.get(..2).unwrap_or(&stop.tiles);
    let lines = u8::from(name.is_some()) + u8::from(!stop.caption.is_empty());
    let height = LINE * f64::from(lines) + TILE_HEIGHT * stop_tiles.len() as f64;
    let font = note_font(stop.tone);
    let width_for = |pick: fn(&Label) -> &str| {
        let tiles =
            stop_tiles.iter().map(|tile| TEXT.width(pick(&tile.text)) + TEXT.width(&tile.corner) + 14.0);
        let name = name.as_ref().map_or(0.0, |name| BOLD.width(&name.text));
        tiles.fold(font.width(pick(&stop.caption)).max(name) + 0.1, |widest, tile| {
            widest.max(tile.min(LABEL_WIDTH_MAX))
        })
    };
    let widths =
        [width_for(|label| &label.text), width_for(|label| label.short.as_ref().unwrap_or(&label.text))];
    let places = [0.0, 0.02, -0.02, 0.04, -0.04, 0.07, -0.07].into_iter().flat_map(|shift| {
        widths.into_iter().flat_map(move |width| {
            [0.0, 8.0, 18.0].map(|further| {
                let (at, (right, down)) = (
                    turn::at(center, radius + further, turn + shift),
                    turn::at((0.0, 0.0), 1.4, turn + shift),
                );
                let x = at.0 + (right.clamp(-1.0, 1.0) - 1.0) * width / 2.0;
                let y = at.1 + (down.clamp(-1.0, 1.0) - 1.0) * height / 2.0;
                Rect::new(
                    within(x, room.x, room.right() - width),
                    within(y, room.y, room.bottom() - height),
                    width,
                    height,
                )
            })
        })
    });
    let ring = Area::circle(center, radius - 16.0);
    let mut free =
        places.filter(|rect| taken.iter().chain([&ring]).all(|other| other.gap(rect.area(0.0)) >= 2.0));
    let Some(mut rect) = free.next().filter(|_| height > 0.0) else { return };
    taken.push(rect.area(0.0));
    sheet.occupy(rect);
    if let Some(name) = name {
        sheet.push(line(rect.take_top(LINE).center(), name.text, BOLD, Anchor::Middle).class("value"));
    }
    if !stop.caption.is_empty() {
        sheet.write(rect.take_top(LINE), &stop.caption, font, Anchor::Middle, Paint::text(stop.tone));
    }
    for tile in stop_tiles {
        tiles::tile(sheet, tile, rect.take_top(TILE_HEIGHT).inset(0.0, 1.0));
    }
}
