//! Text, figures, queues and trees.

use super::rect::{Extent, Rect};
use super::sheet::{BOLD, LINE, Paragraph, Sheet, TEXT, line, whole};
use super::tiles::glyph;
use crate::frame::Frame;
use crate::kit::picture::{Figure, Glyph, Headline, Label, Queue, Symbol, Text};
use crate::list::{Anchor, Font, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::say;

pub(super) const FIGURE: Extent = Extent::fixed(26.0);
pub(super) const QUEUE: Extent = Extent::new(22.0, 30.0);
const HEADLINE: Font = Font::bold(15.0);
/// The least distance between the items of a queue, in one row and in two.
const PITCH_MIN: f64 = 9.0;
const STACKED_PITCH_MIN: f64 = 5.5;

/// Draws the headline at the top of the stage, and returns its height.
pub(super) fn headline(sheet: &mut Sheet<'_>, headline: &Headline, left: f64, width: f64) -> f64 {
    let rect = Rect::new(left, 3.0, width, 28.0);
    let Frame { annotations, stage } = sheet.frame;
    let text = annotations.headline(stage);
    let label = match annotations.violated() {
        Some(name) => Label::or(text, say!(sheet.view.lang, "“{name}” is violated.", "违反了“{name}”。")),
        None => text.into(),
    };
    let font = if HEADLINE.width(text) <= width { HEADLINE } else { BOLD };
    let paint = if annotations.shows_harm() { Paint::Bad } else { Paint::Ink };
    sheet.write_lines(rect, &label, Paragraph { font, paint, ..Paragraph::note(Tone::Plain, Anchor::Start) });
    let lines = std::mem::take(&mut sheet.items);
    sheet.push(Item::group(lines).key("headline").tooltip(&headline.detail));
    sheet.occupy(rect);
    rect.height
}

pub(super) fn text(sheet: &mut Sheet<'_>, text: &Text, rect: Rect) {
    sheet.occupy(rect);
    let style = Paragraph {
        font: if text.bold { BOLD } else { TEXT },
        anchor: if text.centered { Anchor::Middle } else { Anchor::Start },
        paint: if text.bold && text.tone == Tone::Plain {
            Paint::Ink
        } else {
            Paint::text(sheet.tone(text.tone))
        },
        leading: LINE,
        from_top: true,
    };
    sheet.write_lines(rect, &text.label, style);
}

pub(super) fn figure(sheet: &mut Sheet<'_>, figure: &Figure, mut rect: Rect) {
    sheet.occupy(rect);
    let paint = if figure.tone == Tone::Plain { Paint::Ink } else { Paint::text(sheet.tone(figure.tone)) };
    let unit = TEXT.width(figure.unit.short.as_ref().unwrap_or(&figure.unit.text)) + 6.0;
    let mut fonts = [21.0, 16.0].map(Font::bold).into_iter();
    let font = fonts.find(|font| font.width(&figure.value) + unit <= rect.width).unwrap_or(BOLD);
    let value = font.fit(&figure.value, rect.width);
    let place = rect.take_left(font.width(&value) + 6.0);
    sheet.push(line((place.x, place.center().1), value, font, Anchor::Start).class("value").fill(paint));
    sheet.write(
        Rect { y: rect.y + 0.35 * (font.size - TEXT.size), ..rect },
        &figure.unit,
        TEXT,
        Anchor::Start,
        Paint::Muted,
    );
}

pub(super) fn queue(sheet: &mut Sheet<'_>, queue: &Queue, mut rect: Rect) {
    sheet.occupy(rect);
    let (side, y) = (rect.height, rect.center().1);
    let serving = queue.serving.get(..4).unwrap_or(&queue.serving);
    let waiting = queue.waiting.len().saturating_add(queue.more as usize);
    let places = usize::from(queue.capacity).max(waiting).max(1);
    let tray =
        rect.take_left((rect.width - (side + 4.0) * serving.len() as f64).min(12.0 + 18.0 * places as f64));
    sheet.push(tray.item(side / 2.0).class("tray").fill(Paint::Soft));
    let width = tray.width - 12.0;
    let rows = if PITCH_MIN * places as f64 <= width { 1 } else { 2 };
    let pitch = (width / places.div_ceil(rows) as f64).clamp(STACKED_PITCH_MIN, 18.0);
    let fitting = |width: f64| rows * (width / pitch + 0.01) as usize;
    // The count has its room before it is needed, so that a fuller queue does not show fewer items.
    let beside_count = fitting(width - TEXT.width(&format!("+{places}")));
    let shown = match queue.more {
        0 if places <= fitting(width) => places,
        0 => beside_count,
        _ => beside_count.min(queue.waiting.len()),
    };
    for at in 0..shown {
        let (shape, tone) = queue.waiting.get(at).copied().unwrap_or((Glyph::Speck, Tone::Absent));
        let row = (at % rows) as f64 - (rows - 1) as f64 / 2.0;
        let center = (tray.right() - 6.0 - pitch * ((at / rows) as f64 + 0.5), y + PITCH_MIN * row);
        let item =
            glyph(shape, sheet.tone(tone), center, (pitch * 0.4).min(if rows == 1 { 5.0 } else { 3.5 }));
        sheet.marks.add(Symbol::Glyph(shape, tone));
        sheet.push(if at < waiting { item } else { item.opacity(0.4) });
    }
    let rest = waiting.saturating_sub(shown);
    let more = Label::or(format!("+{rest}"), rest.to_string());
    let room = Rect::new(tray.x + 4.0, tray.y, width + 1.0 - pitch * shown.div_ceil(rows) as f64, side);
    if let Some(text) = whole(&more, TEXT, room.width).filter(|_| rest > 0) {
        sheet.write(room, &text.into(), TEXT, Anchor::End, Paint::Muted);
    }
    for worker in serving {
        rect.take_left(4.0);
        let place = rect.take_left(side);
        sheet.push(place.item(7.0).fill(Paint::Raised).stroke(Paint::Ink, 1.3));
        sheet.marks.add(Symbol::Worker);
        worker.iter().for_each(|(shape, tone)| sheet.marks.add(Symbol::Glyph(*shape, *tone)));
        sheet.items.extend(worker.map(|(shape, tone)| glyph(shape, tone, place.center(), 5.0)));
    }
}
