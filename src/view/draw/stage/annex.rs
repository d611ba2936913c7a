//! The box above or below a party: its caption, its badge and the end of its log.

use super::glyphs::{self, ORIGIN, SMALL, SMALL_BOLD, label};
use super::layout::{CAPTION, Detail, ROW, Slot, Status};
use crate::area::Area;
use crate::list::Item;
use crate::model::{Cell, Party};
use crate::palette::Paint;

const CELL_GAP: f64 = 2.0;
/// The width of a log cell without text.
const BLANK_CELL: f64 = 8.0;

/// The contents of a party's annex, relative to the centre of its body.
pub(super) fn annex(party: &Party, slot: &Slot, detail: &Detail) -> Vec<Item> {
    let Some(area) = slot.annex else { return Vec::new() };
    let (x, y) = (area.centre.0 - slot.body.centre.0, area.centre.1 - slot.body.centre.1);
    let width = 2.0 * area.half.0;
    let caption =
        |at, text: &str| label(at, SMALL.fit(text, width), SMALL).class("figure caption").fill(Paint::Muted);
    if party.address.node().is_none() {
        let wrapped = SMALL.wrap(&party.role, width);
        let first = wrapped.first().copied().filter(|_| area.half.1 >= CAPTION).unwrap_or(&party.role);
        let rest = party.role.get(first.len()..).unwrap_or_default().trim_start();
        let line = |(text, row): (&str, f64)| {
            // As close to centred below the client as the box allows.
            let slack = ((width - SMALL.width(text)) / 2.0).max(0.0);
            caption((x - x.clamp(-slack, slack), y - area.half.1 + row * CAPTION), text)
        };
        return [(first, 0.5), (rest, 1.5)].map(line).into();
    }
    // Rows are stacked away from the body.
    let row_at = |offset: f64| (x, y + y.signum() * (offset - area.half.1));
    let mut items = Vec::new();
    match detail.status {
        Status::Caption(2..) if !party.figure.is_empty() => {
            let (_, middle) = row_at(CAPTION);
            items.push(caption((x, middle - CAPTION / 2.0), &party.role));
            items.push(caption((x, middle + CAPTION / 2.0), &party.figure));
        }
        Status::Caption(_) => {
            let both = [&party.role, ", ", &party.figure].concat();
            let fits = !party.figure.is_empty() && SMALL.width(&both) <= width;
            items.push(caption(row_at(CAPTION / 2.0), if fits { &both } else { &party.role }));
        }
        Status::Inside | Status::Initial => {}
    }
    let badge = party.badge.as_ref().map(|cell| badge(cell, party, width));
    let log = (!party.tail.is_empty()).then(|| log(party, width));
    let offsets = [0.5, 1.5].map(|row| detail.caption_height() + row * ROW);
    let rows = badge.into_iter().chain(log).zip(offsets).filter(|(_, offset)| *offset < 2.0 * area.half.1);
    items.extend(rows.map(|(row, offset)| row.at(row_at(offset))));
    items
}

/// The box of a cell: filled once it is settled, and dashed on a crashed node's disk.
fn cell_box(cell: &Cell, party: &Party, area: Area) -> Item {
    let fill = if cell.settled { Paint::soft(cell.tone) } else { Paint::Paper };
    let item = area.item().class("box").fill(fill);
    match () {
        () if !party.up => item.stroke(Paint::line(cell.tone), 1.1).dash(2.5, 2.0),
        () if cell.changed => item.stroke(Paint::Cursor, 2.0),
        () => item.stroke(Paint::line(cell.tone), if cell.settled { 1.6 } else { 0.8 }),
    }
}

pub(super) fn badge(cell: &Cell, party: &Party, room: f64) -> Item {
    let lock = if party.is_locked { 12.0 } else { 0.0 };
    let text = SMALL_BOLD.fit(&cell.text, room - lock - 10.0);
    let width = SMALL_BOLD.width(&text) + lock + 10.0;
    let pill = cell_box(cell, party, Area { corner: 8.0, ..Area::rect(ORIGIN, width, 17.0) });
    let mut parts = vec![pill, label((lock / 2.0, 0.0), text, SMALL_BOLD)];
    if party.is_locked {
        parts.push(glyphs::lock(Paint::line(cell.tone)).at((10.0 - width / 2.0, 0.0)));
    }
    Item::group(parts).key("badge").class("badge").tooltip(&cell.hint)
}

/// The newest cells show their text. Older ones are blank or left out when the row is full.
pub(super) fn log(party: &Party, room: f64) -> Item {
    let mut cells = Vec::new();
    let (mut used, mut has_text) = (0.0, true);
    for (older, cell) in party.tail.iter().enumerate().rev() {
        let text = SMALL.fit(&cell.text, room - 6.0);
        let full = (SMALL.width(&text) + 6.0).max(13.0);
        has_text &= cells.is_empty() || used + full + older as f64 * (BLANK_CELL + CELL_GAP) <= room;
        let width = if has_text { full } else { BLANK_CELL };
        if used + width > room {
            break;
        }
        used += width + CELL_GAP;
        cells.push((cell, has_text.then_some(text), width));
    }
    let mut left = (CELL_GAP - used) / 2.0;
    let draw = |(cell, text, width): (&Cell, Option<String>, f64)| {
        let centre = (left + width / 2.0, 0.0);
        let mut parts = vec![cell_box(cell, party, Area { corner: 3.0, ..Area::rect(centre, width, 15.0) })];
        parts.extend(text.map(|text| label(centre, text, SMALL)));
        let item = Item::group(parts).class("log-cell").tooltip(&cell.hint);
        left += width + CELL_GAP;
        item
    };
    Item::group(cells.into_iter().rev().map(draw).collect()).key("tail").class("tail")
}
