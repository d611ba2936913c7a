//! Rows of tiles in aligned columns, as a table or as the machines themselves.

use std::ops::Range;

use super::card::Heading;
use super::log_columns::{self, COUNT_WIDTH, LogColumns};
use super::machine::{self, Look};
use super::rect::{Extent, Rect, within};
use super::sheet::{BOLD, LINE, Paragraph, Sheet, TEXT, line, note_font, title_height, whole};
use super::tiles;
use crate::kit::picture::{Fill, Label, Lane, Lanes, Pointer, PointerShape, Symbol, Tile};
use crate::list::{Anchor, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::Path;

/// What a stack of machines adds to the stage's margin, for the messages between them.
const GUTTER: f64 = 17.0;
/// With more rows than this, tiles have no text.
const LABELED_ROWS_MAX: usize = 14;
/// A narrower machine has its name above its tiles, and a narrower table has no notes.
const NAME_BESIDE_MIN: f64 = 480.0;
const NOTES_MIN: f64 = 420.0;
const PADDING: f64 = 10.0;
/// The width of the ellipsis that stands for hidden columns.
const FOLD: f64 = 14.0;
const TALL_TILE_HEIGHT: f64 = 36.0;
const TILE_GAP: f64 = 4.0;
/// Tiles shrink to this share of their least width if that shows all columns.
const SQUEEZE: f64 = 0.93;
/// Up to this many machines have room for arrows between their rows.
const LOOSE_MACHINES_MAX: usize = 3;

fn is_dense(lanes: &Lanes) -> bool {
    lanes.rows.len() > LABELED_ROWS_MAX
}

fn is_machine(lanes: &Lanes, lane: &Lane) -> bool {
    lanes.machines && lane.address.is_some() && !is_dense(lanes)
}

fn machines(lanes: &Lanes) -> usize {
    lanes.rows.iter().filter(|lane| is_machine(lanes, lane)).count()
}

/// The room on the left for the messages between the rows.
fn gutter(lanes: &Lanes) -> f64 {
    if machines(lanes) > 2 { GUTTER } else { 0.0 }
}

fn is_loose(lanes: &Lanes, is_tight: bool) -> bool {
    machines(lanes) <= LOOSE_MACHINES_MAX && !(is_tight && gutter(lanes) > 0.0)
}

/// The width includes the gutter.
fn is_stacked(lanes: &Lanes, width: f64) -> bool {
    lanes.machines && width < NAME_BESIDE_MIN && !is_dense(lanes)
}

fn has_headers(lanes: &Lanes) -> bool {
    lanes.columns.iter().any(|column| !column.is_empty())
}

fn row_extent(lanes: &Lanes, lane: &Lane, width: f64) -> Extent {
    if is_dense(lanes) {
        return Extent::new(4.0, 18.0);
    }
    let own = match (is_machine(lanes, lane), is_stacked(lanes, width)) {
        (true, true) => Extent::new(56.0, 76.0),
        (true, false) => Extent::new(46.0, 76.0),
        (false, true) => Extent::new(42.0, 54.0),
        (false, false) if lane.is_tall => Extent::new(36.0, 80.0),
        // The least size of a target (WCAG 2.5.8).
        (false, false) if lane.is_selectable => Extent::new(24.0, 42.0),
        (false, false) => Extent::new(22.0, 42.0),
    };
    own + Extent::fixed(
        if lane.labels_pointers { LINE } else { 0.0 } + if lane.rule_above { 6.0 } else { 0.0 },
    )
}

/// The gap above each row.
fn gaps(lanes: &Lanes, is_tight: bool) -> impl Iterator<Item = Extent> {
    let is_loose = is_loose(lanes, is_tight);
    let between = lanes.rows.iter().zip(lanes.rows.iter().skip(1)).map(move |(above, lane)| {
        match (is_machine(lanes, above), is_machine(lanes, lane)) {
            (true, true) if is_loose => Extent::new(27.0, 52.0),
            (true, true) => Extent::new(8.0, 44.0),
            (false, false) => Extent::default(),
            _ => Extent::new(6.0, 12.0),
        }
    });
    std::iter::once(Extent::default()).chain(between)
}

fn head_height(lanes: &Lanes) -> f64 {
    title_height(&lanes.title)
        + LINE * f64::from(u8::from(has_headers(lanes)) + u8::from(lanes.lines.is_some()))
}

pub(super) fn extent(lanes: &Lanes, width: f64, is_tight: bool) -> Extent {
    let rows =
        lanes.rows.iter().zip(gaps(lanes, is_tight)).map(|(lane, gap)| gap + row_extent(lanes, lane, width));
    Extent::fixed(head_height(lanes)) + rows.sum()
}

/// Where [`draw`] puts the rows of a table.
pub(super) fn strips(lanes: &Lanes, rect: Rect, is_tight: bool) -> Vec<Rect> {
    let share = extent(lanes, rect.width, is_tight).share(rect.height);
    let mut rest = rect;
    rest.take_top(head_height(lanes));
    lanes.rows.iter().map(|lane| rest.take_top(row_extent(lanes, lane, rect.width).at(share))).collect()
}

/// The horizontal layout, which all rows share.
struct Columns {
    /// The left and right ends of the contents.
    left: f64,
    right: f64,
    name_width: f64,
    /// Where the first visible column starts.
    start: f64,
    /// The width of a column, or of the narrowest one.
    pitch: f64,
    /// Set if the columns differ in width.
    squeezed: Option<LogColumns>,
    visible: Range<usize>,
    count: usize,
    has_notes: bool,
    is_stacked: bool,
    is_log: bool,
}

impl Columns {
    fn new(sheet: &Sheet<'_>, lanes: &Lanes, rect: Rect) -> Columns {
        let mut inner = rect.inset(if lanes.machines { PADDING } else { 0.0 }, 0.0);
        inner.take_left(gutter(lanes));
        let stacked = is_stacked(lanes, rect.width);
        let name_width = if stacked { 0.0 } else { sheet.room_for_rows(lanes).min(inner.width / 2.0) };
        let has_notes = !stacked && lanes.note_width > 0 && rect.width >= NOTES_MIN;
        let room =
            (inner.width - name_width - if has_notes { f64::from(lanes.note_width) + 6.0 } else { 0.0 })
                .max(1.0);
        let count =
            lanes.rows.iter().map(|lane| lane.tiles.len()).fold(lanes.columns.len(), usize::max).max(1);
        let least = if is_dense(lanes) { 3.0 } else { f64::from(lanes.tile_width.max(4)) + TILE_GAP };
        // The tiles give way to the gutter rather than fold.
        let least = least * room / (room + gutter(lanes));
        let least = if SQUEEZE * least * count as f64 <= room { SQUEEZE * least } else { least };
        // A log gives up its free columns first, and never folds.
        let is_log = log_columns::used(lanes).is_some() && !is_dense(lanes);
        let count = if is_log { count.min((room / least) as usize).max(1) } else { count };
        let fold = if least * count as f64 > room && !is_log { FOLD } else { 0.0 };
        let shown = (((room - 2.0 * fold) / least) as usize).clamp(1, count);
        let last_tile =
            lanes.rows.iter().filter_map(|lane| lane.tiles.iter().rposition(Option::is_some)).max();
        let end = match lanes.focus {
            Some(focus) => usize::from(focus) + 1 + shown / 3,
            None => last_tile.map_or(0, |last| last + 1),
        }
        .clamp(shown, count);
        let widest = 1.8 * f64::from(lanes.tile_width.max(8)) + TILE_GAP;
        let pitch = ((room - 2.0 * fold) / shown as f64).clamp(1.0, widest);
        let mut columns = Columns {
            left: inner.x,
            right: inner.right(),
            name_width,
            start: inner.x + name_width + fold,
            pitch,
            squeezed: None,
            visible: end - shown..end,
            count,
            has_notes,
            is_stacked: stacked,
            is_log,
        };
        if let Some(log) =
            is_log.then(|| log_columns::squeezed(lanes, sheet.cited(), room, (shown, pitch))).flatten()
        {
            columns.start += if log.first > 0 { COUNT_WIDTH } else { 0.0 };
            columns.pitch = log.widths.iter().copied().fold(f64::MAX, f64::min);
            columns.count = log.first + log.widths.len();
            columns.visible = log.first..columns.count;
            columns.squeezed = Some(log);
        }
        columns
    }

    /// The boundary after this many columns, or the nearest visible one.
    fn edge(&self, columns: usize) -> f64 {
        let passed = columns.clamp(self.visible.start, self.visible.end) - self.visible.start;
        let own = |log: &LogColumns| log.widths.iter().take(passed).sum();
        self.start + self.squeezed.as_ref().map_or(self.pitch * passed as f64, own)
    }

    fn width(&self, column: usize) -> f64 {
        self.edge(column + 1) - self.edge(column)
    }

    fn is_narrow(&self, column: usize) -> bool {
        let own = |log: &LogColumns| log.are_narrow.get(column.checked_sub(log.first)?).copied();
        self.squeezed.as_ref().and_then(own).unwrap_or(false)
    }

    /// Where the tiles and their ellipsis end.
    fn end(&self) -> f64 {
        self.edge(self.count)
            + if self.visible.len() < self.count && self.squeezed.is_none() { FOLD } else { 0.0 }
    }

    fn shows(&self, pointer: &Pointer) -> bool {
        (self.visible.start..=self.visible.end).contains(&pointer.after.into())
    }
}

pub(super) fn draw(sheet: &mut Sheet<'_>, lanes: &Lanes, rect: Rect) {
    let (columns, share) =
        (Columns::new(sheet, lanes, rect), extent(lanes, rect.width, sheet.is_tight).share(rect.height));
    let (width, mut rect) = (rect.width, rect);
    rect.take_left(gutter(lanes));
    let mut rest = rect;
    sheet.title(&mut rest, &lanes.title);
    let labels = lanes.lines.as_ref().map(|_| rest.take_top(LINE));
    if has_headers(lanes) {
        headers(sheet, lanes, &columns, rest.take_top(LINE));
    }
    let top = rest.y;
    if !lanes.machines || top > rect.y {
        sheet.occupy(if lanes.machines { Rect { height: top - rect.y - 2.0, ..rect } } else { rect });
    }
    if is_dense(lanes) {
        dense_rows(sheet, lanes, &columns, rest);
    } else {
        for (lane, gap) in lanes.rows.iter().zip(gaps(lanes, sheet.is_tight)) {
            rest.take_top(gap.at(share));
            let mut strip = rest.take_top(row_extent(lanes, lane, width).at(share));
            if lane.rule_above {
                let y = strip.take_top(6.0).center().1;
                sheet.push(Item::line((rect.x, y), (columns.end(), y)).stroke(Paint::Muted, 1.0));
            }
            row(sheet, lanes, lane, &columns, strip);
        }
    }
    if let Some((lines, labels)) = lanes.lines.as_ref().zip(labels) {
        for pointer in lines.iter().filter(|pointer| columns.shows(pointer)) {
            let x = columns.edge(pointer.after.into());
            let from = if pointer.shape == PointerShape::Line { labels.y + 2.0 } else { labels.bottom() };
            sheet.marks.add(Symbol::Pointer(pointer.shape, pointer.tone));
            sheet.push(tiles::pointer(pointer.shape, pointer.tone, x, from, rect.bottom()));
        }
        pointer_labels(sheet, lines, &columns, labels);
    }
}

fn headers(sheet: &mut Sheet<'_>, lanes: &Lanes, columns: &Columns, strip: Rect) {
    let axis = Rect::new(columns.left, strip.y, columns.name_width, strip.height);
    if let Some(text) = whole(&lanes.axis, TEXT, axis.width) {
        sheet.write(axis, &text.into(), TEXT, Anchor::Start, Paint::Muted);
    }
    let visible = || lanes.columns.iter().enumerate().filter(|(at, _)| columns.visible.contains(at));
    let widest = visible().map(|(_, text)| TEXT.width(text) + 3.0).fold(0.0, f64::max);
    // Numbers and short names are thinned out; longer headers name their column, so each is kept.
    let stride = if widest < 34.0 { (widest / columns.pitch).ceil().max(1.0) as usize } else { 1 };
    for (at, text) in visible().step_by(stride) {
        // Without a column of names, the first header says what the numbers count.
        let named = format!("{} {text}", lanes.axis.text);
        let is_named = at == columns.visible.start && columns.name_width == 0.0 && !lanes.axis.is_empty();
        let (x, y) = (columns.edge(at) + columns.width(at) / 2.0, strip.center().1 - 1.0);
        let room = 2.0 * columns.pitch - widest;
        let item = if is_named && columns.squeezed.is_some() && lanes.rows.iter().any(|lane| lane.is_tall) {
            // The column may be narrow, so the word is to its left, above the discs.
            line((x + TEXT.width(text) / 2.0, y), named, TEXT, Anchor::End)
        } else if is_named && TEXT.width(&named) <= x - strip.x + room / 2.0 {
            line(
                ((x - TEXT.width(&named) / 2.0).max(strip.x).min(x + room / 2.0 - TEXT.width(&named)), y),
                named,
                TEXT,
                Anchor::Start,
            )
        } else {
            line((x, y), TEXT.fit(text, columns.pitch * stride as f64 - 2.0), TEXT, Anchor::Middle)
                .class("value")
        };
        sheet.push(item.fill(Paint::Muted));
    }
}

fn row(sheet: &mut Sheet<'_>, lanes: &Lanes, lane: &Lane, columns: &Columns, strip: Rect) {
    let stacked = columns.is_stacked;
    let addresses = lane.address.as_slice();
    if is_machine(lanes, lane) {
        let inner = strip
            .inset(PADDING, if stacked { 4.0 } else { 6.0 + (strip.height - 60.0).clamp(0.0, 20.0) / 4.0 });
        return machine::draw(
            sheet,
            addresses,
            strip.area(machine::CORNER),
            Look::card(lane.tone, false),
            |sheet| {
                contents(sheet, lane, columns, inner, Header::Machine, stacked);
            },
        );
    }
    if lanes.machines {
        sheet.occupy(strip);
    }
    if lane.address.is_some() && lane.address == sheet.view.acting && !lane.is_tall {
        sheet.push(strip.inset(-4.0, 0.0).item(6.0).class("step").fill(Paint::Marker));
    }
    let was_down = sheet.is_down;
    sheet.is_down |= machine::sole_party(sheet, addresses).is_some_and(|party| !party.up);
    let inner = Rect::new(columns.left, strip.y, columns.right - columns.left, strip.height);
    let padding = if lane.on_disk > 0 { (strip.height - 21.0) / 4.0 } else { strip.height / 12.0 };
    if lane.is_tall {
        let height = TALL_TILE_HEIGHT.min(strip.height - 8.0) + if lane.on_disk > 0 { 5.0 } else { 0.0 };
        let top = strip.center().1 - TALL_TILE_HEIGHT.min(strip.height - 8.0) / 2.0;
        contents(sheet, lane, columns, Rect { y: top, height, ..inner }, Header::Table, stacked);
        sheet.is_down = was_down;
        return;
    }
    machine::row(sheet, lane, strip.inset(-4.0, 0.0).area(6.0), |sheet| {
        contents(sheet, lane, columns, inner.inset(0.0, padding.clamp(0.0, 3.0)), Header::Table, stacked);
    });
    sheet.is_down = was_down;
}

#[derive(Clone, Copy, PartialEq)]
enum Header {
    Machine,
    Table,
}

fn contents(
    sheet: &mut Sheet<'_>,
    lane: &Lane,
    columns: &Columns,
    mut rect: Rect,
    header: Header,
    stacked: bool,
) {
    let heading = Heading {
        addresses: lane.address.as_slice(),
        title: &lane.name,
        status: Some(&lane.status),
        tone: lane.tone,
    };
    let name = Rect::around(
        (rect.x + columns.name_width / 2.0 - 3.0, rect.center().1),
        columns.name_width - 6.0,
        rect.height.min(36.0),
    );
    if stacked {
        let mut line = rect.take_top(18.0);
        let used = heading.draw(sheet, line);
        line.take_left(used + 8.0);
        let font = note_font(lane.note_tone);
        if let Some(note) = whole(&lane.note, font, line.width) {
            sheet.write(line, &note.into(), font, Anchor::End, Paint::text(lane.note_tone));
        }
    } else if columns.name_width > 0.0 && header == Header::Machine {
        heading.draw(sheet, name);
    } else if columns.name_width > 0.0 {
        table_header(sheet, lane, name);
    }
    if columns.has_notes {
        let place = Rect::new(
            columns.end() + 6.0,
            rect.y - 1.0,
            columns.right - columns.end() - 6.0,
            rect.height + 2.0,
        );
        sheet.write_lines(place, &lane.note, Paragraph::note(lane.note_tone, Anchor::Start));
    }
    let labels = lane.labels_pointers.then(|| rect.take_top(LINE));
    if header == Header::Machine || lane.on_disk > 0 {
        rect.height -= 5.0;
    }
    let entries =
        |tiles: &[Option<Tile>]| tiles.iter().flatten().filter(|tile| log_columns::is_entry(tile)).count();
    sheet.ledger.begin_row(lane.address, entries(&lane.tiles));
    let gap = if columns.squeezed.is_some() { log_columns::GAP } else { TILE_GAP };
    for (at, tile) in lane.tiles.iter().enumerate().filter(|(at, _)| columns.visible.contains(at)) {
        let place = Rect::new(columns.edge(at), rect.y, columns.width(at), rect.height).inset(gap / 2.0, 0.0);
        let before = sheet.items.len();
        match tile {
            Some(tile) if columns.is_narrow(at) => tiles::tile(sheet, &log_columns::narrowed(tile), place),
            Some(tile) => tiles::tile(sheet, tile, place),
            // The free slots show which index a log lacks.
            None if lane.is_tall => sheet.push(place.item(4.0).class("slot").stroke(Paint::Hairline, 1.0)),
            None => {}
        }
        // Without keys, one more cell would shift every later text to another element, and a seek would rewrite them all.
        for (part, item) in sheet.items.iter_mut().skip(before).enumerate().filter(|_| lane.is_tall) {
            item.key = format!("{:.0} {} {part}", rect.y, at - columns.visible.start).into();
        }
    }
    let (earlier, _) = lane.tiles.split_at(columns.visible.start.min(lane.tiles.len()));
    let later = lane.tiles.get(columns.visible.end..).unwrap_or_default();
    if columns.is_log {
        let place = Rect::new(columns.start - COUNT_WIDTH, rect.y, COUNT_WIDTH, rect.height);
        tiles::count(sheet, entries(earlier), place);
    } else {
        for (hidden, x) in
            [(earlier, columns.start - FOLD / 2.0), (later, columns.edge(columns.count) + FOLD / 2.0)]
        {
            let mark =
                || line((x, rect.center().1), "…", TEXT, Anchor::Middle).class("value").fill(Paint::Muted);
            sheet.items.extend(hidden.iter().any(Option::is_some).then(mark));
        }
    }
    sheet.ledger.end_row();
    if usize::from(lane.on_disk) > columns.visible.start {
        sheet.marks.add(Symbol::Disk);
        sheet.push(tiles::disk_bar(
            columns.start + 3.0,
            columns.edge(lane.on_disk.into()) - 3.0,
            rect.bottom() + 3.0,
        ));
    }
    for pointer in lane.pointers.iter().filter(|pointer| columns.shows(pointer)) {
        let top = match (pointer.shape, labels) {
            (PointerShape::Line, Some(labels)) => labels.y + 2.0,
            (PointerShape::Line, None) => rect.y - 1.0,
            (_, Some(_)) => rect.y - 2.0,
            (_, None) => rect.y + 4.0,
        };
        let x = columns.edge(pointer.after.into());
        sheet.marks.add(Symbol::Pointer(pointer.shape, pointer.tone));
        sheet.push(tiles::pointer(pointer.shape, sheet.tone(pointer.tone), x, top, rect.bottom() + 4.0));
    }
    if let Some(labels) = labels {
        let (left, right) = (
            labels.x + columns.name_width,
            if columns.has_notes && !lane.note.is_empty() { columns.end() } else { labels.right() },
        );
        pointer_labels(
            sheet,
            &lane.pointers,
            columns,
            Rect::new(left, labels.y, right - left, labels.height),
        );
    }
}

fn table_header(sheet: &mut Sheet<'_>, lane: &Lane, mut rect: Rect) {
    let ink = if sheet.is_down { Paint::Muted } else { Paint::Ink };
    let paint = Paint::text(sheet.tone(lane.tone));
    let name =
        if lane.status.is_empty() || rect.height < 27.0 { rect } else { rect.take_top(rect.height / 2.0) };
    let before = sheet.items.len();
    let used = sheet.write(name, &lane.name, BOLD, Anchor::Start, ink);
    // A row may be named after a user's key or file.
    sheet
        .items
        .iter_mut()
        .skip(before)
        .filter(|_| lane.address.is_none())
        .for_each(|item| item.class = "value".into());
    if name == rect {
        rect.take_left(used + 5.0);
    }
    if let Some(status) = whole(&lane.status, TEXT, rect.width) {
        sheet.write(rect, &status.into(), TEXT, Anchor::Start, paint);
    }
}

/// Puts each label beside its pointer, on the side that has room.
fn pointer_labels(sheet: &mut Sheet<'_>, pointers: &[Pointer], columns: &Columns, strip: Rect) {
    let shown = || {
        pointers
            .iter()
            .filter(|pointer| columns.shows(pointer))
            .map(|pointer| (pointer, columns.edge(pointer.after.into())))
    };
    let mut taken: Vec<(f64, f64)> = shown().map(|(_, x)| (x - 5.0, x + 5.0)).collect();
    for (pointer, x) in shown() {
        let place = |text: String, anchor| {
            let width = BOLD.width(&text);
            (text, if anchor == Anchor::Start { x + 8.0 } else { x - 8.0 - width }, width, anchor)
        };
        // A line ends the columns to its left. Above the others, its label would seem to describe those.
        let places = pointer.label.forms().flat_map(|text| match pointer.shape {
            PointerShape::Line => {
                [place(text.to_owned(), Anchor::End), place(format!("← {text}"), Anchor::Start)]
            }
            _ => [place(text.to_owned(), Anchor::Start), place(text.to_owned(), Anchor::End)],
        });
        let mut free = places.filter(|(_, left, width, _)| {
            let is_inside = within(*left, strip.x, strip.right() - width) == *left && *width <= strip.width;
            is_inside && taken.iter().all(|(from, to)| left + width <= *from || left >= to)
        });
        if let Some((text, left, width, anchor)) = free.next() {
            taken.push((left - 6.0, left + width + 6.0));
            let paint =
                if pointer.tone == Tone::Plain { Paint::Ink } else { Paint::text(sheet.tone(pointer.tone)) };
            sheet.write(
                Rect::new(left, strip.y, width + 0.1, strip.height - 2.0),
                &Label::from(text),
                BOLD,
                anchor,
                paint,
            );
        }
    }
}

/// Tiles of one look form a single path, because there can be thousands.
fn dense_rows(sheet: &mut Sheet<'_>, lanes: &Lanes, columns: &Columns, rect: Rect) {
    let pitch = rect.height / lanes.rows.len() as f64;
    let stride = (13.0 / pitch.max(1.0)).ceil() as usize;
    let mut paths: Vec<((Fill, Tone), Path)> = Vec::new();
    for (index, lane) in lanes.rows.iter().enumerate() {
        let y = rect.y + (index as f64 + 0.5) * pitch;
        if index.is_multiple_of(stride.max(1)) {
            let name = Rect::new(columns.left, y.max(rect.y + 5.0) - 7.0, columns.name_width - 4.0, 14.0);
            let given = sheet.given_name(lane.address.as_slice()).filter(|_| lanes.machines);
            if let Some(text) = whole(given.unwrap_or(&lane.name), TEXT, name.width)
                .filter(|_| name.bottom() <= rect.bottom() + 3.0)
            {
                sheet.write(name, &text.into(), TEXT, Anchor::Start, Paint::Muted);
            }
        }
        for (at, tile) in lane.tiles.iter().enumerate().filter(|(at, _)| columns.visible.contains(at)) {
            let Some(look) = tile.as_ref().map(|tile| (tile.fill, tile.tone)) else { continue };
            let ends = [(columns.edge(at) + 0.5, y), (columns.edge(at + 1) - 0.5, y)];
            match paths.iter_mut().find(|(known, _)| *known == look) {
                Some((_, path)) => path.polyline(ends),
                None => paths.push((look, Path::through(ends))),
            }
        }
    }
    for ((fill, tone), path) in paths.into_iter().filter(|((fill, _), _)| *fill != Fill::Bare) {
        sheet.marks.add(Symbol::Tile(fill, tone));
        let (height, opacity) = match fill {
            Fill::Outlined => (pitch / 2.0, 0.8),
            Fill::Filled if tone != Tone::Bad => (pitch - 1.0, 0.3),
            _ => (pitch - 1.0, 1.0),
        };
        sheet.push(
            Item::path(path).class("tiles").stroke(Paint::line(tiles::calm(tone)), height).opacity(opacity),
        );
    }
}
