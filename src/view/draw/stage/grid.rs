//! The grid between the nodes and the legend: its own legend, its column headers and its rows.

use super::glyphs::{SMALL, SMALL_BOLD, label};
use super::layout::StageLayout;
use crate::area::Area;
use crate::kit::grid::{Grid, GridKey, KeyStyle};
use crate::list::{Anchor, Item};
use crate::model::{Cell, Tone};
use crate::palette::Paint;
use crate::path::{Path, Point};

const MARGIN: f64 = 6.0;
/// The widest row header and the widest column.
const HEADER_MAX: f64 = 64.0;
const COLUMN_MAX: f64 = 64.0;
/// The heights of the legend and of the column headers.
const LEGEND: f64 = 17.0;
const COLUMNS: f64 = 13.0;
/// Lower rows have no text.
const LABELED_ROW_MIN: f64 = 11.5;
/// The largest share of the stage's height.
const SHARE_MAX: f64 = 0.46;

/// The height that a grid with this many rows takes from a stage.
pub(super) fn height(rows: usize, stage_height: f64) -> f64 {
    if rows == 0 {
        return 0.0;
    }
    let row = (stage_height * 0.05).clamp(16.0, 21.0);
    (LEGEND + COLUMNS + rows as f64 * row).min(stage_height * SHARE_MAX)
}

pub(super) fn grid(layout: &StageLayout, grid: &Grid) -> Vec<Item> {
    let (rows, columns) = (grid.rows.len() as f64, grid.columns.len() as f64);
    let free = layout.timeline_height - LEGEND;
    // The column headers give way before the row headers do.
    let has_columns = free - COLUMNS >= rows * LABELED_ROW_MIN;
    let row_height = (free - if has_columns { COLUMNS } else { 0.0 }) / rows;
    if grid.rows.is_empty() || grid.columns.is_empty() || row_height < 2.0 {
        return Vec::new();
    }
    let has_text = row_height >= LABELED_ROW_MIN;
    let widest = grid.rows.iter().map(|row| SMALL_BOLD.width(&row.name)).fold(0.0, f64::max);
    // Rounded up, so that the cells do not move when a name changes by a character.
    let header = if has_text { ((widest / 16.0).ceil() * 16.0).min(HEADER_MAX) + 6.0 } else { 0.0 };
    let column = ((layout.size.0 - 2.0 * MARGIN - header - 4.0) / columns).min(COLUMN_MAX);
    let start = (layout.size.0 - header - columns * column) / 2.0;
    let x = |at: f64| start + header + at * column;
    let first = layout.room.1 + LEGEND + if has_columns { COLUMNS } else { 0.0 };

    let mut items = legend(&grid.keys, layout.room.1 + LEGEND / 2.0, layout.size.0);
    let mut used_until = 0.0;
    for (at, name) in (0..).zip(&grid.columns).filter(|(_, name)| has_columns && !name.is_empty()) {
        let (middle, half) = (x(f64::from(at) + 0.5), SMALL.width(name) / 2.0);
        if middle - half >= used_until && middle + half <= layout.size.0 {
            items.push(label((middle, first - COLUMNS / 2.0), name, SMALL).fill(Paint::Muted));
            used_until = middle + half + 4.0;
        }
    }
    for (index, row) in grid.rows.iter().enumerate() {
        let y = first + (index as f64 + 0.5) * row_height;
        let mut parts = vec![Item::line((x(0.0), y), (x(columns), y)).stroke(Paint::Hairline, 1.0)];
        if has_text {
            let name = SMALL_BOLD.fit(&row.name, HEADER_MAX);
            parts.push(Item::text((start, y + 4.0), name, SMALL_BOLD, Anchor::Start));
        }
        for (at, content) in (0..).zip(&row.cells).take(grid.columns.len()) {
            let size = ((column - 2.0).max(1.0), row_height - if has_text { 1.5 } else { 0.5 });
            parts.extend(content.as_ref().map(|content| cell(content, size).at((x(f64::from(at) + 0.5), y))));
        }
        for (at, key) in row.marks.iter().filter(|(at, _)| f64::from(*at) <= columns) {
            let mark = grid.keys.get(usize::from(*key)).map(|key| {
                symbol(key, (x(f64::from(*at)), y), row_height).class("grid-mark").tooltip(&key.hint)
            });
            parts.extend(mark);
        }
        items.push(Item::group(parts).key(format!("row{index}")).class("grid-row").tooltip(&row.name));
    }
    items
}

fn cell_box(area: Area, tone: Tone, is_settled: bool) -> Item {
    let item = Area { corner: area.half.0.min(area.half.1).min(2.0) * 0.9, ..area }.item();
    if is_settled {
        item.fill(Paint::soft(tone)).stroke(Paint::line(tone), 1.3)
    } else {
        item.fill(Paint::Paper).stroke(Paint::line(tone), 1.1).dash(2.5, 2.0)
    }
}

/// A cell around the origin. Text that does not fit is left to the tooltip.
fn cell(cell: &Cell, (width, height): Point) -> Item {
    let mut outline = cell_box(Area::rect((0.0, 0.0), width, height), cell.tone, cell.settled).class("box");
    if cell.changed {
        outline = outline.stroke(Paint::Cursor, 2.0);
    }
    let fits = height >= LABELED_ROW_MIN && SMALL.width(&cell.text) + 2.0 <= width;
    let text = fits.then(|| label((0.0, 0.0), &cell.text, SMALL));
    Item::group([outline].into_iter().chain(text).collect()).class("grid-cell").tooltip(&cell.hint)
}

fn symbol(key: &GridKey, (x, y): Point, height: f64) -> Item {
    let (paint, half) = (Paint::line(key.tone), height / 2.0);
    let triangle = |side: f64| {
        let (base, tip) = (y + side * half, y + side * (half - 6.0).max(0.0));
        Item::path(Path::through([(x - 4.0, base), (x + 4.0, base), (x, tip), (x - 4.0, base)])).fill(paint)
    };
    match key.style {
        KeyStyle::Filled => cell_box(Area::rect((x, y), 11.0, 10.0), key.tone, true),
        KeyStyle::Hollow => cell_box(Area::rect((x, y), 11.0, 10.0), key.tone, false),
        KeyStyle::Line => Item::line((x, y - half), (x, y + half)).stroke(paint, 2.6),
        KeyStyle::Above => triangle(-1.0),
        KeyStyle::Below => triangle(1.0),
    }
}

/// As many entries as fit in one centered line.
fn legend(keys: &[GridKey], y: f64, width: f64) -> Vec<Item> {
    const SYMBOL: f64 = 14.0;
    const GAP: f64 = 8.0;
    let mut used = 0.0;
    let mut entries = Vec::new();
    for key in keys {
        let end = used + SYMBOL + SMALL.width(&key.label);
        if end > width - MARGIN {
            break;
        }
        let text = Item::text((used + SYMBOL, 4.0), &key.label, SMALL, Anchor::Start).fill(Paint::Muted);
        let parts = vec![symbol(key, (used + 5.5, 0.0), 11.0), text];
        entries.push(Item::group(parts).class("grid-key").tooltip(&key.hint));
        used = end + GAP;
    }
    entries.into_iter().map(|entry| entry.at(((width - used + GAP) / 2.0, y))).collect()
}
