//! How many keys each server has. With few keys, each is a brick.

use super::key_ring::color;
use super::machine::{self, Look};
use super::rect::{Extent, Rect};
use super::sheet::{BOLD, LINE, Sheet, TEXT, TITLE, line, whole};
use crate::kit::picture::Label;
use crate::kit::picture::key_ring::{Bar, Bars};
use crate::list::{Anchor, Font, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::Path;
use crate::protocol::NodeId;
use crate::sim::Address;
use crate::word;

const FIGURE: Font = Font::bold(24.0);
const SMALL_FIGURE: Font = Font::bold(14.0);
/// A lower panel has no frame.
const FRAMED_MIN: f64 = 170.0;
const BELOW_TITLE_MIN: f64 = 90.0;
const BRICK_MIN: f64 = 3.5;
const BAR_WIDTH_MAX: f64 = 90.0;
const NUMBER_HEIGHT: f64 = 13.0;
const ARROW_WIDTH: f64 = 13.0;

pub(super) fn extent(sheet: &Sheet<'_>, width: f64) -> Extent {
    Extent::new(if sheet.is_tight { 76.0 } else { 100.0 }, (1.3 * width).clamp(100.0, 420.0))
}

pub(super) fn draw(sheet: &mut Sheet<'_>, bars: &Bars, rect: Rect) {
    let is_framed = rect.height >= FRAMED_MIN;
    let inner = if is_framed { rect.inset(10.0, 8.0) } else { rect };
    if bars.has_servers {
        let servers = Vec::from_iter((0..bars.bars.len() as u16).map(|node| Address::Node(NodeId(node))));
        let (area, look) = (rect.area(machine::CORNER), Look::card(Tone::Plain, false));
        return machine::draw(sheet, &servers, area, look, |sheet| contents(sheet, bars, inner, is_framed));
    }
    sheet.zones.extend(is_framed.then(|| rect.item(9.0).fill(Paint::Raised).stroke(Paint::Hairline, 1.0)));
    sheet.occupy(rect);
    contents(sheet, bars, inner, is_framed);
}

fn contents(sheet: &mut Sheet<'_>, bars: &Bars, mut rect: Rect, is_framed: bool) {
    let title = rect.take_top(if is_framed { 20.0 } else { 15.0 });
    let list = bars.list.as_ref().filter(|_| sheet.view.has_controls);
    let room = Rect { width: title.width - list.map_or(0.0, |_| ARROW_WIDTH), ..title };
    let used =
        sheet.write(room, &bars.title, if is_framed { TITLE } else { BOLD }, Anchor::Start, Paint::Ink);
    if let Some(list) = list {
        let (x, y) = (title.x + used + 8.0, title.center().1);
        let arrow = Path::through([(x - 3.5, y - 2.0), (x, y + 2.0), (x + 3.5, y - 2.0)]);
        sheet.push(Item::path(arrow).stroke(Paint::Ink, 1.6).round());
        sheet.place_input("list".to_owned(), Rect::new(title.x - 4.0, y - 15.0, used + 22.0, 30.0), list);
    }
    let (font, height) = if is_framed && rect.width >= 150.0 { (FIGURE, 32.0) } else { (SMALL_FIGURE, 17.0) };
    let mut row = title;
    row.take_left(used + 6.0 + title.width - room.width);
    // On a phone, the bars need the height.
    if rect.height >= BELOW_TITLE_MIN {
        row = rect.take_top(height);
    }
    let font = if font.width(&bars.figure.text) <= row.width { font } else { BOLD };
    let ink = if bars.figure_tone == Tone::Plain { Paint::Ink } else { Paint::text(bars.figure_tone) };
    if let Some(figure) = whole(&bars.figure, font, row.width) {
        sheet.push(line((row.x, row.center().1), figure, font, Anchor::Start).class("figure").fill(ink));
        row.take_left(font.width(figure) + 6.0);
    }
    if let Some(note) = whole(&bars.figure_note, TEXT, row.width) {
        let baseline = row.center().1 + 0.35 * font.size;
        sheet.push(Item::text((row.x, baseline), note, TEXT, Anchor::Start).fill(Paint::Muted));
    }
    chart(sheet, bars, rect);
}

fn chart(sheet: &mut Sheet<'_>, bars: &Bars, mut rect: Rect) {
    let mean = word!(sheet.view.lang, "mean", "平均");
    let has_word = bars.mean.is_some() && rect.width >= 240.0;
    let width = rect.width - if has_word { TEXT.width(mean) + 4.0 } else { 0.0 };
    let pitch = (width / bars.bars.len().max(1) as f64).min(BAR_WIDTH_MAX + 12.0);
    rect.take_top(NUMBER_HEIGHT);
    let plot = rect.take_top(rect.height - LINE + 2.0);
    let unit = plot.height / f64::from(bars.scale.max(1));
    let right = plot.x + pitch * bars.bars.len() as f64;
    sheet.push(
        Item::line((plot.x, plot.bottom() + 0.5), (right, plot.bottom() + 0.5)).stroke(Paint::Edge, 1.0),
    );
    let widest = TEXT.width(&bars.bars.iter().map(|bar| bar.kept + bar.moved).max().unwrap_or(0).to_string());
    let mut labels = Vec::new();
    for (node, bar) in (0..).map(NodeId).zip(&bars.bars) {
        let x = plot.x + pitch * (f64::from(node.0) + 0.5);
        let column = Rect::new(x - 0.42 * pitch, plot.y, 0.84 * pitch, plot.height);
        let items = segments(bar, color(sheet, node), column, unit);
        sheet.push(Item::group(items).key(format!("bar {:.0} {node}", plot.x)).class("bar"));
        let usual = Label::of_address(node);
        let name = whole(sheet.given_name(&[node.into()]).unwrap_or(&usual), BOLD, pitch - 1.0);
        let (font, ink) =
            if bar.is_member { (BOLD, Paint::text(Tone::Owner(node.0))) } else { (TEXT, Paint::Muted) };
        labels
            .extend(name.map(|name| line((x, rect.center().1 + 1.0), name, font, Anchor::Middle).fill(ink)));
        let count = (bar.kept + bar.moved).to_string();
        if (bar.is_member || bar.kept + bar.moved > 0) && widest + 3.0 <= pitch {
            let height = (unit * f64::from(bar.kept + bar.moved)).min(plot.height);
            let center = (x, plot.bottom() - height - NUMBER_HEIGHT / 2.0);
            let ground = if sheet.is_inside || plot.height > 90.0 { Paint::Raised } else { Paint::Paper };
            // The line of the mean passes behind it.
            labels.push(
                Rect::around(center, (TEXT.width(&count) + 10.0).min(pitch - 1.0), 12.0)
                    .item(2.0)
                    .fill(ground),
            );
            labels.push(line(center, count, TEXT, Anchor::Middle).class("count").fill(Paint::Ink));
        }
    }
    if let Some((total, members)) = bars.mean {
        let y = plot.bottom() - (unit * f64::from(total) / f64::from(members.max(1))).min(plot.height);
        sheet.push(Item::line((plot.x, y), (right, y)).class("mean").stroke(Paint::Ink, 1.0).dash(3.0, 3.0));
        labels.extend(has_word.then(|| line((right + 3.0, y), mean, TEXT, Anchor::Start).fill(Paint::Muted)));
    }
    sheet.items.extend(labels);
}

/// A bar that exceeds the scale is cut off at the top.
fn segments(bar: &Bar, paint: Paint, column: Rect, unit: f64) -> Vec<Item> {
    let mut items = Vec::new();
    let mut below = 0;
    for (count, fill) in [(bar.kept, Some(paint)), (bar.moved, Some(Paint::Amber)), (bar.awaited, None)] {
        let (pieces, each, gap) =
            if unit >= BRICK_MIN { (count, 1, 1.2) } else { (count.min(1), count, 0.0) };
        for _ in 0..pieces {
            let bottom = column.bottom() - unit * f64::from(below);
            let top = (bottom - unit * f64::from(each)).max(column.y) + gap;
            let piece = Rect::new(column.x, top, column.width, (bottom - top).max(0.0)).item(1.5);
            items.push(match fill {
                Some(paint) => piece.fill(paint),
                None => piece.stroke(Paint::AmberText, 1.0).dash(3.5, 2.5),
            });
            below += each;
        }
    }
    items
}
