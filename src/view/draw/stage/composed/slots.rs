//! A row of boxes with their headers.

use super::rect::{Extent, Rect};
use super::sheet::{BOLD, Sheet, TEXT, fit, line, whole};
use super::tiles;
use crate::kit::picture::{Content, Label, Slots, Symbol};
use crate::list::{Anchor, Font, Item};
use crate::palette::Paint;
use crate::path::Path;

const HEADER: f64 = 14.0;
const GAP: f64 = 3.0;
const OVERHANG: f64 = 3.0;
/// The extra space around a threshold.
const DIVIDE: f64 = 8.0;

fn header_height(slots: &Slots) -> f64 {
    if slots.slots.iter().any(|slot| slot.header.is_some()) { HEADER } else { 0.0 }
}

pub(super) fn extent(slots: &Slots) -> Extent {
    Extent::fixed(header_height(slots))
        + if slots.is_tall { Extent::new(28.0, 34.0) } else { Extent::new(22.0, 28.0) }
}

pub(super) fn draw(sheet: &mut Sheet<'_>, slots: &Slots, mut rect: Rect) {
    sheet.occupy(rect);
    let headers = rect.take_top(header_height(slots));
    let needed = slots.threshold.as_ref().map(|(needed, _)| usize::from(*needed));
    let room = rect.width + GAP - needed.map_or(0.0, |_| DIVIDE);
    let pitch = (room / slots.slots.len().max(1) as f64).min(f64::from(slots.width) + GAP);
    let left = |at: usize| {
        rect.x + pitch * at as f64 + if needed.is_some_and(|needed| at >= needed) { DIVIDE } else { 0.0 }
    };
    // A tally is labeled, so its colors must not light up entries of the key.
    let marks = needed.map(|_| std::mem::take(&mut sheet.marks));
    sheet.is_tally = needed.is_some();
    let mut headers_end = rect.x;
    for (at, slot) in slots.slots.iter().enumerate() {
        let next = slots.slots.iter().enumerate().skip(at + 1).find(|(_, other)| other.header.is_some());
        let width = next.map_or(rect.right(), |(next, _)| left(next) - GAP) - left(at);
        // The header of a single slot may reach into its card's padding.
        let overhang = if slots.slots.len() == 1 && sheet.is_inside { OVERHANG } else { 0.0 };
        let header = slot.header.as_ref().and_then(|header| whole(header, TEXT, width + 2.0 * overhang));
        if let Some(text) = header.filter(|text| !text.is_empty()) {
            let x = left(at) - ((TEXT.width(text) - width) / 2.0).max(0.0);
            sheet.push(
                line((x, headers.y + 5.5), text, TEXT, Anchor::Start).class("value").fill(Paint::Muted),
            );
            headers_end = left(at) + TEXT.width(text);
        }
        content(sheet, &slot.content, Rect::new(left(at), rect.y, pitch - GAP.min(pitch / 4.0), rect.height));
    }
    if let Some(marks) = marks {
        sheet.marks = marks;
        sheet.is_tally = false;
    }
    if let Some((needed, label)) = &slots.threshold {
        let x = left(usize::from(*needed)) - (DIVIDE + GAP) / 2.0;
        // The label is above the slots that it counts, unless a header is in the way.
        let before = whole(label, TEXT, x - headers_end - 15.0).filter(|_| headers.height > 0.0);
        let room = rect.right() - x - 5.0;
        // Without the arrow, it would seem to name the slots beyond the line.
        let after = whole(label, TEXT, room).filter(|text| !text.is_empty() && headers_end < x - 2.0);
        let after = after
            .map(|text| (fit(&Label::or(format!("← {text}"), text), TEXT, room), x + 5.0, Anchor::Start));
        // Above the last slot, it would seem to name that slot alone.
        let before = before.filter(|_| after.is_none() || usize::from(*needed) < slots.slots.len());
        let text = before.map(|text| (text.to_owned(), x - 5.0, Anchor::End)).or(after);
        let top = if text.is_some() { headers.y } else { rect.y };
        let rule = Item::line((x, top), (x, rect.bottom() + 1.0)).class("threshold");
        sheet.push(rule.stroke(Paint::Ink, 2.2).round().tooltip(&label.text));
        sheet.items.extend(text.map(|(text, x, anchor)| line((x, headers.y + 5.5), text, TEXT, anchor)));
    }
    if slots.on_disk > 0 {
        sheet.marks.add(Symbol::Disk);
        sheet.push(tiles::disk_bar(
            rect.x + 2.0,
            left(slots.on_disk.into()) - GAP - 2.0,
            rect.bottom() + 3.5,
        ));
    }
}

fn content(sheet: &mut Sheet<'_>, content: &Content, rect: Rect) {
    let y = rect.center().1;
    match content {
        Content::Nothing => {}
        Content::Empty => {
            sheet.ledger.add_cell(rect, 0);
            sheet.push(rect.item(4.0).class("slot").fill(Paint::Paper).stroke(Paint::Edge, 1.0))
        }
        Content::Tile(tile) => tiles::tile(sheet, tile, rect),
        Content::Number(number) => {
            let text = number.to_string();
            // 70 must not look larger than 130 beside it.
            let measured = format!("{number:03}");
            let font = [21.0, 16.0]
                .map(Font::bold)
                .into_iter()
                .find(|font| font.width(&measured) <= rect.width)
                .unwrap_or(BOLD);
            let ink = if sheet.is_down { Paint::Muted } else { Paint::Ink };
            sheet.push(
                line((rect.x, y), font.fit(&text, rect.width), font, Anchor::Start)
                    .class("value")
                    .fill(ink)
                    .tooltip(text),
            );
        }
        Content::Lock(tone, hint) => {
            let paint = Paint::line(sheet.tone(*tone));
            let mut shackle = Path::default();
            shackle.arc((rect.x + 11.0, y - 4.0), 5.0, -0.35, 0.35);
            sheet.push(Item::path(shackle).stroke(paint, 2.4));
            sheet.push(
                Item::rect((rect.x + 2.0, y - 3.0), 18.0, 13.0, 3.0).class("lock").fill(paint).tooltip(hint),
            );
        }
    }
}
