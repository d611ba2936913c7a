//! The columns of logs that are too long for equal cells. Older entries shrink to their term, and the rest are counted.

use std::cmp::Reverse;

use super::sheet::TEXT;
use crate::kit::picture::{Lanes, Subject, Tile};
use crate::sort::CompactSort;

/// The space between two cells, and between a cell's text and both its edges.
pub(super) const GAP: f64 = 2.0;
const PADDING: f64 = 4.5;
const NARROW_MIN: f64 = 15.0;
const WHOLE_MAX: f64 = 110.0;
/// How much a cell grows if there is room to spare.
const GROWTH_MAX: f64 = 22.0;
/// The room for the number of entries that are left out.
pub(super) const COUNT_WIDTH: f64 = 24.0;

/// The widths of the columns from `first` on, each with its gap.
pub(super) struct LogColumns {
    pub first: usize,
    pub widths: Vec<f64>,
    /// Whether each has room only for a term.
    pub are_narrow: Vec<bool>,
}

pub(super) fn is_entry(tile: &Tile) -> bool {
    matches!(tile.subject, Some(Subject::Entry(_)))
}

/// How many columns there are up to the last entry. `None` unless the rows are logs.
pub(super) fn used(lanes: &Lanes) -> Option<usize> {
    let last = |tiles: &[Option<Tile>]| tiles.iter().rposition(|tile| tile.as_ref().is_some_and(is_entry));
    lanes.rows.iter().filter_map(|lane| last(&lane.tiles)).max().map(|last| last + 1)
}

/// What a tile shows in a narrow column.
pub(super) fn narrowed(tile: &Tile) -> Tile {
    let fits = |text: &&str| TEXT.width(text) + PADDING <= NARROW_MIN + 8.0;
    let text = if tile.corner.is_empty() { tile.text.forms().find(fits) } else { Some(tile.corner.as_str()) };
    let hint = if tile.hint.is_empty() { tile.text.text.clone() } else { tile.hint.clone() };
    Tile { text: text.unwrap_or_default().into(), corner: String::new(), hint, ..tile.clone() }
}

struct Column {
    narrow: f64,
    /// The widths for the shortest text of each tile that says anything, and for the longest.
    short: f64,
    whole: f64,
    is_cited: bool,
    /// Whether its tiles may all lose their text, as no-op entries may.
    is_minor: bool,
}

impl Column {
    fn of(lanes: &Lanes, at: usize, cited: &[Subject]) -> Column {
        let tiles = || lanes.rows.iter().filter_map(|lane| lane.tiles.get(at)?.as_ref());
        let widest = |width: &dyn Fn(&Tile) -> f64| {
            (tiles().map(width).fold(0.0, f64::max) + PADDING).clamp(NARROW_MIN, WHOLE_MAX) + GAP
        };
        // A low row has the corner beside the text.
        let is_tall = lanes.rows.iter().any(|lane| lane.is_tall);
        let corner = |tile: &Tile| {
            if is_tall || tile.corner.is_empty() { 0.0 } else { TEXT.width(&tile.corner) + 5.0 }
        };
        let shortest = |tile: &Tile| {
            tile.text.forms().filter(|it| !it.is_empty()).last().map_or(0.0, |it| TEXT.width(it))
        };
        let narrow = widest(&|tile| TEXT.width(&narrowed(tile).text.text));
        Column {
            narrow,
            short: widest(&|tile| shortest(tile) + corner(tile)).max(narrow),
            whole: widest(&|tile| TEXT.width(&tile.text.text) + corner(tile)).max(narrow),
            is_cited: tiles().any(|tile| tile.subject.as_ref().is_some_and(|it| cited.contains(it))),
            is_minor: tiles().filter(|tile| is_entry(tile)).all(|tile| tile.text.shortest().is_empty()),
        }
    }
}

/// `None` if equal columns of width `pitch`, of which there are `shown`, have room for every entry.
pub(super) fn squeezed(
    lanes: &Lanes,
    cited: &[Subject],
    room: f64,
    (shown, pitch): (usize, f64),
) -> Option<LogColumns> {
    let all = Vec::from_iter((0..used(lanes)?).map(|at| Column::of(lanes, at, cited)));
    // Equal columns have a wider gap.
    if all.len() <= shown && all.iter().all(|column| column.whole + GAP <= pitch + 0.5) {
        return None;
    }
    let free = |first: usize| {
        let count = if first > 0 { COUNT_WIDTH } else { 0.0 };
        room - count - all.iter().skip(first).map(|column| column.narrow).sum::<f64>()
    };
    let first = (0..all.len()).find(|first| free(*first) >= 0.0).unwrap_or(all.len() - 1);
    let mut spare = free(first);
    let mut columns = Vec::from_iter(all.iter().skip(first).map(|column| (column, column.narrow)));
    let mut by_importance = Vec::from_iter(columns.iter_mut().enumerate());
    by_importance.compact_sort_by_key(|(at, (column, _))| (!column.is_cited, column.is_minor, Reverse(*at)));
    let mut hides_data = false;
    for (_, (column, width)) in by_importance {
        if column.is_minor && hides_data {
            continue;
        }
        let wider =
            [column.whole, column.short].into_iter().find(|wider| wider - *width <= spare).unwrap_or(*width);
        spare -= wider - std::mem::replace(width, wider);
        hides_data |= wider < column.short;
    }
    let are_narrow = Vec::from_iter(columns.iter().map(|(column, width)| *width < column.short));
    let growth = (spare / columns.len() as f64).clamp(0.0, GROWTH_MAX);
    Some(LogColumns { first, widths: columns.iter().map(|(_, width)| width + growth).collect(), are_narrow })
}
