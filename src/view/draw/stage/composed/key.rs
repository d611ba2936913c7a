//! The key below a picture. Its entries keep their places during a run; those whose marks are absent are faint.

use super::arrows::lost_arrow;
use super::containers::shown;
use super::rect::Rect;
use super::sheet::whole;
use super::sheet::{Sheet, TEXT, line};
use super::tiles;
use crate::kit::picture::{Block, Fill, Label, Part, Picture, PointerShape, Symbol};
use crate::kit::timeline::BarKind;
use crate::list::{Anchor, Item, Shape};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::{Path, Point};
use crate::stage::glyphs::ORIGIN;
use crate::stage::marks::bar;

pub(super) const ROW: f64 = 16.0;
pub(super) const SYMBOL: f64 = 16.0;
const TILE_HEIGHT: f64 = 13.0;
const ERA_WIDTH: f64 = 19.0;
const ABSENT_OPACITY: f64 = 0.35;
/// Muted text keeps a contrast of 4.5:1 on the background.
const ABSENT_TEXT_OPACITY: f64 = 0.92;

pub(super) struct Entry {
    /// Names a mark that the layout adds. It is empty for those of the family.
    class: &'static str,
    /// Centered on the origin.
    symbol: Item,
    symbol_width: f64,
    pub meaning: Label,
    is_present: bool,
}

impl Entry {
    pub(super) fn new(
        class: &'static str,
        symbol: Item,
        symbol_width: f64,
        meaning: impl Into<Label>,
    ) -> Entry {
        Entry { class, symbol, symbol_width, meaning: meaning.into(), is_present: true }
    }

    fn present(self, is_present: bool) -> Entry {
        if is_present { self } else { Entry { symbol: faint(self.symbol), is_present, ..self } }
    }

    pub(super) fn width_with(&self, text: &str) -> f64 {
        self.symbol_width + 4.0 + TEXT.width(text)
    }

    /// The entry with one form of its meaning, from the middle of its left edge.
    pub(super) fn item(self, text: String, (x, y): Point) -> Item {
        let half = self.symbol_width / 2.0;
        let label = line((half + 4.0, 0.0), text, TEXT, Anchor::Start);
        let label = if self.is_present {
            label.fill(Paint::Ink)
        } else {
            label.fill(Paint::Muted).opacity(ABSENT_TEXT_OPACITY)
        };
        Item::group(vec![self.symbol.class(self.class), label]).class("entry").at((x + half, y))
    }
}

/// Text keeps its contrast.
fn faint(mut item: Item) -> Item {
    match &mut item.shape {
        Shape::Group { items } => *items = std::mem::take(items).into_iter().map(faint).collect(),
        Shape::Text { .. } => {}
        _ => item.style.opacity = Some(item.style.opacity.unwrap_or(1.0) * ABSENT_OPACITY),
    }
    item
}

/// The height of the key and of the line above it.
pub(super) fn height(sheet: &Sheet<'_>, picture: &Picture, width: f64) -> f64 {
    rows(sheet, entries(sheet, picture), width).1.bottom() + 3.0
}

/// The key, from the second row on, and what is left of its last row.
pub(super) fn draw(sheet: &Sheet<'_>, picture: &Picture, width: f64) -> (Vec<Item>, Rect) {
    let mut entries = entries(sheet, picture);
    entries.retain(|entry| entry.is_present || !picture.omits_absent_marks);
    rows(sheet, entries, width)
}

fn rows(sheet: &Sheet<'_>, entries: Vec<Entry>, width: f64) -> (Vec<Item>, Rect) {
    let (mut x, mut y, mut items) = (0.0, ROW, Vec::new());
    for entry in entries {
        let text = entry.meaning.short.as_ref().filter(|_| !sheet.is_wide).unwrap_or(&entry.meaning.text);
        if text.is_empty() {
            continue;
        }
        let text = TEXT.fit(text, width - entry.symbol_width - 4.0);
        let needs = entry.width_with(&text);
        if x > 0.0 && x + needs > width {
            (x, y) = (0.0, y + ROW);
        }
        items.push(entry.item(text, (x, y + ROW / 2.0)));
        x += needs + if sheet.is_wide { 14.0 } else { 8.0 };
    }
    (items, Rect::new(x, y, width - x, ROW))
}

pub(super) fn lost(meaning: &str) -> Entry {
    Entry::new("lost", Item::group(lost_arrow(&[(-9.0, 0.0), (11.0, 0.0)])), SYMBOL, meaning)
}

fn entries(sheet: &Sheet<'_>, picture: &Picture) -> Vec<Entry> {
    let mut parts = Vec::new();
    collect(sheet, &picture.root, &mut parts);
    let has_timers = parts.iter().any(|part| matches!(part, Part::Peers(_)));
    let own = picture.key.iter().filter(|(symbol, _)| has_timers || *symbol != Symbol::Timer);
    let mut entries: Vec<Entry> = own
        .map(|(symbol, meaning)| {
            entry(sheet, symbol, meaning).present(sheet.marks.shows(symbol, &picture.key))
        })
        .collect();
    for entry in parts.iter().flat_map(|part| entries_of(sheet, part)) {
        if entries.iter().all(|known| known.meaning.text != entry.meaning.text) {
            entries.push(entry);
        }
    }
    entries
}

/// Adds the parts that are shown.
fn collect<'a>(sheet: &Sheet<'_>, block: &'a Block, parts: &mut Vec<&'a Part>) {
    let children = match &block.part {
        Part::Row(blocks) | Part::Column(blocks) | Part::Wrap { blocks, .. } => blocks,
        Part::Card(card) => &card.body,
        part => return parts.push(part),
    };
    shown(sheet, children).into_iter().for_each(|child| collect(sheet, child, parts));
}

/// The entries that a part brings along.
fn entries_of(sheet: &Sheet<'_>, part: &Part) -> Vec<Entry> {
    let of_bar = |kind: &BarKind| {
        let symbol = Symbol::Bar(kind.style, kind.tone);
        entry(sheet, &symbol, &kind.label.as_str().into()).present(sheet.marks.shows(&symbol, &[]))
    };
    match part {
        Part::Timeline(_, timeline) => timeline.kinds.iter().map(of_bar).collect(),
        _ => Vec::new(),
    }
}

fn entry(sheet: &Sheet<'_>, symbol: &Symbol, meaning: &Label) -> Entry {
    let tile = |width: f64| Rect::around(ORIGIN, width, TILE_HEIGHT).item(3.0);
    let (half, mut width) = (SYMBOL / 2.0, SYMBOL);
    let item = match symbol {
        Symbol::Tile(Fill::Filled, Tone::Era(_)) => {
            let places = if sheet.is_wide { 3 } else { 2 };
            width = ERA_WIDTH * f64::from(places);
            eras(sheet, places)
        }
        Symbol::Tile(fill, tone @ Tone::Era(_)) => {
            let latest = sheet.marks.latest_era.map_or(*tone, Tone::Era);
            tiles::painted(tile(SYMBOL), *fill, latest)
        }
        // These colors stand for nodes, so the key shows several of them.
        Symbol::Tile(fill, Tone::Owner(_)) => {
            width = 2.0 * SYMBOL - 4.0;
            let sample = |(number, x): (u16, f64)| {
                tiles::painted(Rect::around((x, 0.0), 8.0, TILE_HEIGHT).item(2.0), *fill, Tone::Owner(number))
            };
            Item::group([(0, -10.0), (1, 0.0), (2, 10.0)].map(sample).into())
        }
        Symbol::Tile(fill, tone) => tiles::painted(tile(SYMBOL), *fill, *tone),
        Symbol::Sample(text) if text.is_empty() => {
            width = super::hosts::BLANK_WIDTH;
            tiles::painted(tile(width), Fill::Solid, sheet.marks.latest_era.map_or(Tone::Plain, Tone::Era))
        }
        Symbol::Sample(text) | Symbol::Corner(text) => {
            let is_corner = matches!(symbol, Symbol::Corner(_));
            width = (TEXT.width(text) + if is_corner { 14.0 } else { 6.0 }).max(SYMBOL);
            let (x, paint) = if is_corner { (-4.0, Paint::Muted) } else { (0.0, Paint::Ink) };
            let text = line((x, 0.0), text, TEXT, Anchor::Middle).fill(paint);
            Item::group(vec![tiles::painted(tile(width), Fill::Filled, Tone::Plain), text])
        }
        Symbol::Disk => tiles::disk_bar(1.5 - half, half - 1.5, 0.0),
        Symbol::Pointer(shape, tone) => {
            width = if *shape == PointerShape::Line { 4.0 } else { 10.0 };
            tiles::pointer(*shape, *tone, 0.0, if *shape == PointerShape::Line { -6.0 } else { 4.0 }, 6.0)
        }
        Symbol::Glyph(glyph, tone) => {
            width = 12.0;
            tiles::glyph(*glyph, *tone, ORIGIN, 4.5)
        }
        Symbol::Worker => tile(14.0).fill(Paint::Raised).stroke(Paint::Ink, 1.3),
        Symbol::Timer => {
            let mut arc = Path::default();
            arc.arc(ORIGIN, 5.0, 0.0, 0.7);
            Item::path(arc).stroke(Paint::Member, 2.5)
        }
        Symbol::Bar(style, tone) => bar(&BarKind::new("", "", *style, *tone), (-half, 0.0), SYMBOL, 12.0),
    };
    Entry::new("", item, width, meaning.clone())
}

/// A tile for each of the latest eras in the picture, with its name. Together they are always equally wide.
fn eras(sheet: &Sheet<'_>, places: u8) -> Item {
    let name = |era: u64| Label::from(era.to_string());
    let mut latest = Vec::from_iter(sheet.marks.eras(places.into()).iter().map(|era| (*era, name(*era))));
    let total = ERA_WIDTH * f64::from(places);
    if latest.is_empty() {
        latest.extend((0..places).map(|era| (era.into(), Label::default())));
    }
    let mut rest = Rect::around(ORIGIN, total, TILE_HEIGHT);
    let mut items = Vec::new();
    for (era, name) in &latest {
        let place = rest.take_left(total / latest.len() as f64).inset(0.5, 0.0);
        items.push(tiles::painted(place.item(3.0), Fill::Filled, Tone::Era(*era)));
        if let Some(name) = whole(name, TEXT, place.width).filter(|name| !name.is_empty()) {
            items.push(line(place.center(), name, TEXT, Anchor::Middle).fill(tiles::ON_ERA));
        }
    }
    Item::group(items)
}
