//! The words beside a hash ring's servers: their names, their tokens, and what each has of the followed key.

use super::key_ring::{Geometry, turns};
use super::rect::{Rect, within};
use super::sheet::{BOLD, LINE, Sheet, TEXT, fit, line, note_font};
use super::tiles;
use crate::area::Area;
use crate::kit::picture::Label;
use crate::kit::picture::key_ring::{RingServer, ServerStatus, Turn};
use crate::list::Anchor;
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::distance;
use crate::turn;

const TILE_HEIGHT: f64 = 21.0;
const LABEL_WIDTH_MAX: f64 = 170.0;

/// Writes each token at the first free place inside the ring.
pub(super) fn tokens(
    sheet: &mut Sheet<'_>,
    tokens: &[(Turn, String)],
    geometry: Geometry,
    taken: &mut Vec<Area>,
) {
    for (position, text) in tokens {
        let radii = (0..12).map(|steps| geometry.radius - geometry.band - 8.0 - 4.0 * f64::from(steps));
        let mut spots =
            radii.map(|radius| Area::rect(geometry.at(*position, radius), BOLD.width(text), 12.0));
        let Some(spot) = spots.find(|spot| taken.iter().all(|other| other.gap(*spot) >= 5.0)) else {
            continue;
        };
        sheet.push(line(spot.centre, text, BOLD, Anchor::Middle).class("token-number").fill(Paint::Muted));
        taken.push(spot);
    }
}

/// Puts a server's name and status on a free place that is nearer to its `disc` than to any other of the `discs`.
pub(super) fn server(
    sheet: &mut Sheet<'_>,
    server: &RingServer,
    (disc, discs): (Area, &[Area]),
    geometry: Geometry,
    taken: &mut Vec<Area>,
) {
    let (room, reach) = (geometry.bounds, disc.half.0);
    let none = ServerStatus { caption: Label::default(), tone: Tone::Plain, tiles: Vec::new() };
    let status = server.status.as_ref().unwrap_or(&none);
    // A disc has room for little of a given name, so that is repeated beside it.
    let width_max = if sheet.is_wide || server.status.is_some() { 130.0 } else { 80.0 };
    let name = sheet.given_name(&[server.node.into()]).map(|name| fit(name, BOLD, width_max));
    let name = name.filter(|name| TEXT.width(name) > 2.0 * reach - 2.0).map(Label::from);
    let shown_tiles = status.tiles.get(..2).unwrap_or(&status.tiles);
    let lines = u8::from(name.is_some()) + u8::from(!status.caption.is_empty());
    let height = LINE * f64::from(lines) + TILE_HEIGHT * shown_tiles.len() as f64;
    let font = note_font(status.tone);
    let width_for = |pick: fn(&Label) -> &str| {
        let tiles =
            shown_tiles.iter().map(|tile| TEXT.width(pick(&tile.text)) + TEXT.width(&tile.corner) + 14.0);
        let name = name.as_ref().map_or(0.0, |name| BOLD.width(&name.text));
        tiles.fold(font.width(pick(&status.caption)).max(name) + 0.1, |widest, tile| {
            widest.max(tile.min(LABEL_WIDTH_MAX))
        })
    };
    let widths =
        [width_for(|label| &label.text), width_for(|label| label.short.as_ref().unwrap_or(&label.text))];
    // The directions go from straight outward to straight inward.
    let shifts = (0..=12).flat_map(|steps| [1.0, -1.0].map(|side| side * f64::from(steps) / 24.0));
    let place = |shift: f64, width: f64, further: f64| {
        let direction = turns(server.position) + shift;
        let at = turn::at(disc.centre, reach + 7.0 + further, direction);
        let (right, down) = turn::at((0.0, 0.0), 1.4, direction);
        let x = at.0 + (right.clamp(-1.0, 1.0) - 1.0) * width / 2.0;
        let y = at.1 + (down.clamp(-1.0, 1.0) - 1.0) * height / 2.0;
        Rect::new(
            within(x, room.x, room.right() - width),
            within(y, room.y, room.bottom() - height),
            width,
            height,
        )
    };
    let is_free = |rect: &Rect| {
        let area = rect.area(0.0);
        let is_outside =
            area.gap(Area::circle(geometry.center, geometry.radius + geometry.band / 2.0)) >= 2.0;
        let corner =
            |x: f64, y: f64| distance((x, y), geometry.center) < geometry.radius - geometry.band / 2.0;
        let is_inside =
            [rect.x, rect.right()].into_iter().all(|x| corner(x, rect.y) && corner(x, rect.bottom()));
        (is_outside || is_inside)
            && taken.iter().all(|other| other.gap(area) >= 2.0)
            && discs.iter().all(|other| *other == disc || other.gap(area) > disc.gap(area) + 4.0)
    };
    let mut places = shifts.flat_map(|shift| {
        widths.into_iter().flat_map(move |width| [0.0, 8.0, 18.0].map(|further| place(shift, width, further)))
    });
    let Some(mut rect) = (height > 0.0).then(|| places.find(is_free)).flatten() else { return };
    taken.push(rect.area(0.0));
    sheet.occupy(rect);
    if let Some(name) = name {
        let ink = Paint::text(Tone::Owner(server.node.0));
        sheet.push(
            line(rect.take_top(LINE).center(), name.text, BOLD, Anchor::Middle).class("value").fill(ink),
        );
    }
    if !status.caption.is_empty() {
        sheet.write(rect.take_top(LINE), &status.caption, font, Anchor::Middle, Paint::text(status.tone));
    }
    for tile in shown_tiles {
        tiles::tile(sheet, tile, rect.take_top(TILE_HEIGHT).inset(0.0, 1.0));
    }
}
