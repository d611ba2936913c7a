//! What one node has received, written and sent. The latest entries are drawn, and the others are counted.

use super::rect::{Extent, Rect};
use super::sheet::{LINE, Sheet, TEXT, TITLE_LINE, line};
use crate::kit::picture::Journal;
use crate::list::{Anchor, Font, Item};
use crate::palette::Paint;
use crate::say;

/// The room for an entry's mark.
const MARK: f64 = 20.0;
const ENTRY_LINES_MAX: usize = 3;
/// From this width, it is a panel with larger text.
const WIDE: f64 = 420.0;

/// Its height is the same at every step, so that nothing moves while the entries come.
pub(super) const EXTENT: Extent = Extent::new(TITLE_LINE + 7.0 * (LINE + 2.0), 340.0);

pub(super) fn draw(sheet: &mut Sheet<'_>, journal: &Journal, mut rect: Rect) {
    sheet.occupy(rect);
    let first = sheet.items.len();
    let (size, line_height, gap) = if rect.width >= WIDE { (14.0, 19.0, 7.0) } else { (12.0, LINE, 2.0) };
    if rect.width >= WIDE {
        sheet.push(rect.item(10.0).fill(Paint::Raised).stroke(Paint::Hairline, 1.0));
        rect = rect.inset(16.0, 10.0);
    }
    let mut head = rect;
    sheet.title(&mut rect, &journal.title);
    rect.take_top(gap);
    let (width, mut room) = (rect.width - MARK, rect.height + gap);
    let mut shown = Vec::new();
    for entry in journal.entries.iter().rev() {
        let font = if entry.is_latest { Font::bold(size) } else { Font::regular(size) };
        let mut lines = font.wrap(&entry.text, width);
        lines.truncate(ENTRY_LINES_MAX);
        room -= lines.len() as f64 * line_height + gap;
        if room < 0.0 {
            break;
        }
        shown.push((entry.mark, font, lines));
    }
    let (lang, hidden) = (sheet.view.lang, journal.entries.len() - shown.len());
    let earlier = match (hidden, journal.is_cut) {
        (0, false) => String::new(),
        (_, true) => say!(lang, "and more before", "更早的未列出"),
        (_, false) => say!(lang, "and {hidden} earlier", "另有 {hidden} 条更早的"),
    };
    sheet.write(head.take_top(TITLE_LINE), &earlier.into(), TEXT, Anchor::End, Paint::Muted);
    for (mark, font, lines) in shown.into_iter().rev() {
        let mark =
            line((rect.x, rect.y + line_height / 2.0), mark.to_string(), Font::bold(size), Anchor::Start);
        sheet.push(mark.fill(Paint::Member));
        for text in lines {
            let place = rect.take_top(line_height);
            sheet.push(line((place.x + MARK, place.center().1), text, font, Anchor::Start).fill(Paint::Ink));
        }
        rect.take_top(gap);
    }
    let items = sheet.items.split_off(first);
    sheet.push(Item::group(items).key("journal").class("journal"));
}
