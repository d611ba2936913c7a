//! The key below a picture.

use super::containers::shown;
use super::messages::arrowhead;
use super::rect::Rect;
use super::sheet::{BOLD, Sheet, TEXT, line};
use super::{small_parts, tiles};
use crate::kit::picture::{Block, Fill, Label, Part, Picture, PointerShape, Symbol};
use crate::kit::timeline::BarKind;
use crate::list::{Anchor, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::Path;
use crate::stage::glyphs::{self, ORIGIN};
use crate::stage::marks::bar;
use crate::{say, word};

const ROW: f64 = 18.0;
const SYMBOL: f64 = 16.0;

/// An entry's symbol, centered on the origin, the symbol's width, and its meaning.
type Entry = (Item, f64, Label);

/// The key and its height. What comes and goes during a run never adds a row, so that nothing moves.
pub(super) fn key(sheet: &Sheet<'_>, picture: &Picture, width: f64) -> (Vec<Item>, f64) {
    let lang = sheet.view.lang;
    let mut parts = Vec::new();
    collect(sheet, &picture.root, &mut parts);
    let has_timers = parts.iter().any(|part| matches!(part, Part::Peers(_)));
    let has_time_axis = parts.iter().any(|part| matches!(part, Part::Plot(_) | Part::Timeline(..)));
    let own = picture.key.iter().filter(|(symbol, _)| has_timers || *symbol != Symbol::Timer);
    let mut entries: Vec<Entry> = own.map(|(symbol, meaning)| entry(symbol, meaning)).collect();
    for entry in parts.into_iter().flat_map(entries_of) {
        if entries.iter().all(|known| known.2.text != entry.2.text) {
            entries.push(entry);
        }
    }
    if has_time_axis {
        entries.push(entry(
            &Symbol::Pointer(PointerShape::Line, Tone::Leader),
            &word!(lang, "now", "当前时刻").into(),
        ));
    }
    let pill = || Rect::around(ORIGIN, SYMBOL, 10.0).item(5.0);
    let lost = word!(lang, "lost, or link cut", "丢失或链路切断");
    entries.extend(
        [
            (pill().fill(Paint::Member), word!(lang, "request", "请求").into()),
            (pill().stroke(Paint::Member, 1.4), word!(lang, "response", "响应").into()),
            (lost_symbol(), Label::or(lost, word!(lang, "lost", "丢失"))),
            (
                Rect::around(ORIGIN, 12.0, 10.0).item(3.0).stroke(Paint::Amber, 4.0).opacity(0.35),
                word!(lang, "this step", "当前步骤").into(),
            ),
        ]
        .map(|(item, meaning)| (item, SYMBOL, meaning)),
    );
    let permanent = entries.len();
    if sheet.sides.exist() {
        let half = |x: f64, tone| Rect::around((x, 0.0), 7.0, 10.0).item(3.0).fill(Paint::solid(tone));
        let tag = Item::group(vec![half(-4.0, Tone::Bad), half(4.0, Tone::Plain)]);
        entries.push((tag, SYMBOL, word!(lang, "network partition", "网络分区").into()));
    }
    let (mut x, mut row, mut items) = (0.0, 0.0, Vec::new());
    for (index, (symbol, symbol_width, meaning)) in entries.into_iter().enumerate() {
        let text = meaning.short.as_ref().filter(|_| !sheet.is_wide).unwrap_or(&meaning.text);
        if text.is_empty() {
            continue;
        }
        let text = TEXT.fit(text, width - symbol_width - 4.0);
        let needs = symbol_width + 4.0 + TEXT.width(&text);
        if x > 0.0 && x + needs > width {
            if index >= permanent {
                break;
            }
            (x, row) = (0.0, row + 1.0);
        }
        let label = line((symbol_width / 2.0 + 4.0, 0.0), text, TEXT, Anchor::Start).fill(Paint::Muted);
        items.push(
            Item::group(vec![symbol, label]).class("entry").at((x + symbol_width / 2.0, (row + 0.5) * ROW)),
        );
        x += needs + if sheet.is_wide { 16.0 } else { 8.0 };
    }
    items.extend(banner(sheet, Rect::new(x, row * ROW, width - x, ROW)));
    (items, (row + 1.0) * ROW + 4.0)
}

/// Names the violation or hazard in the rest of the key's last row, if it fits there.
fn banner(sheet: &Sheet<'_>, room: Rect) -> Option<Item> {
    let (lang, annotations) = (sheet.view.lang, &sheet.frame.annotations);
    let (text, tone, class) = match (annotations.violated(), annotations.hazard()) {
        (Some(invariant), _) => {
            (say!(lang, "Violated: {invariant}", "违反：{invariant}"), Tone::Bad, "violation")
        }
        (None, hazard) => (say!(lang, "Hazard: {}", "隐患：{}", hazard?), Tone::Leader, "hazard"),
    };
    let width = Some(BOLD.width(&text) + 12.0).filter(|width| *width <= room.width)?;
    let place = Rect::new(room.right() - width, room.y, width, room.height);
    let text = line(place.center(), text, BOLD, Anchor::Middle).fill(Paint::on(tone));
    Some(Item::group(vec![place.item(5.0).fill(Paint::solid(tone)), text]).class(class))
}

/// Adds the parts that are shown.
fn collect<'a>(sheet: &Sheet<'_>, block: &'a Block, parts: &mut Vec<&'a Part>) {
    let children = match &block.part {
        Part::Row(blocks) | Part::Column(blocks) | Part::Flow(blocks) | Part::Wrap { blocks, .. } => blocks,
        Part::Card(card) => &card.body,
        part => return parts.push(part),
    };
    shown(sheet, children).into_iter().for_each(|child| collect(sheet, child, parts));
}

/// The entries that a part brings along.
fn entries_of(part: &Part) -> Vec<Entry> {
    match part {
        Part::Timeline(_, timeline) => timeline
            .kinds
            .iter()
            .map(|kind| entry(&Symbol::Bar(kind.style, kind.tone), &kind.label.as_str().into()))
            .collect(),
        Part::Tree(tree) => tree
            .legend
            .iter()
            .map(|(marker, meaning)| (small_parts::marker(*marker, ORIGIN), 10.0, meaning.as_str().into()))
            .collect(),
        _ => Vec::new(),
    }
}

fn entry(symbol: &Symbol, meaning: &Label) -> Entry {
    let tile = |width: f64| Rect::around(ORIGIN, width, 14.0).item(3.0);
    let (half, mut width) = (SYMBOL / 2.0, SYMBOL);
    let item = match symbol {
        // These colors stand for numbers, so the key shows several of them.
        Symbol::Tile(fill, tone @ (Tone::Era(_) | Tone::Owner(_))) => {
            width = 2.0 * SYMBOL - 4.0;
            let sample = |(number, x): (u16, f64)| {
                let tone =
                    if matches!(tone, Tone::Era(_)) { Tone::Era(number.into()) } else { Tone::Owner(number) };
                tiles::painted(Rect::around((x, 0.0), 8.0, 14.0).item(2.0), *fill, tone)
            };
            Item::group([(0, -10.0), (1, 0.0), (2, 10.0)].map(sample).into())
        }
        Symbol::Tile(fill, tone) => tiles::painted(tile(SYMBOL), *fill, *tone),
        Symbol::Sample(text) | Symbol::Corner(text) => {
            let is_corner = matches!(symbol, Symbol::Corner(_));
            width = (TEXT.width(text) + if is_corner { 14.0 } else { 6.0 }).max(SYMBOL);
            let (x, paint) = if is_corner { (-4.0, Paint::Muted) } else { (0.0, Paint::Ink) };
            let text = line((x, 0.0), text, TEXT, Anchor::Middle).fill(paint);
            Item::group(vec![tiles::painted(tile(width), Fill::Filled, Tone::Plain), text])
        }
        Symbol::Disk => tiles::disk_bar(1.5 - half, half - 1.5, 0.0),
        Symbol::Pointer(shape, tone) => {
            width = 10.0;
            tiles::pointer(*shape, *tone, 0.0, if *shape == PointerShape::Line { -6.0 } else { 4.0 }, 6.0)
        }
        Symbol::Glyph(glyph, tone) => {
            width = 12.0;
            tiles::glyph(*glyph, *tone, ORIGIN, 4.5)
        }
        Symbol::Worker => tile(14.0).fill(Paint::Raised).stroke(Paint::Ink, 1.3),
        Symbol::Timer => {
            let mut arc = Path::default();
            arc.arc(ORIGIN, 6.0, 0.0, 0.7);
            Item::path(arc).stroke(Paint::Member, 2.2).round()
        }
        Symbol::Bar(style, tone) => bar(&BarKind::new("", "", *style, *tone), (-half, 0.0), SYMBOL, 12.0),
        Symbol::Arrow { tone, dashed } => {
            let (ends, paint) = ([(-half, 0.0), (half, 0.0)], Paint::line(*tone));
            let shaft = Item::path(Path::through(ends)).stroke(paint, 1.8);
            let shaft = if *dashed { shaft.dash(3.0, 2.0) } else { shaft };
            Item::group(std::iter::once(shaft).chain(arrowhead(&ends, paint)).collect())
        }
    };
    (item, width, meaning.clone())
}

/// The dashed line tells it from a family's own crosses.
fn lost_symbol() -> Item {
    let line = Item::line((-SYMBOL / 2.0 - 1.0, 0.0), (1.0, 0.0)).stroke(Paint::Bad, 1.4).dash(3.0, 2.0);
    Item::group(vec![line, glyphs::cross(3.5).at((4.5, 0.0))])
}
