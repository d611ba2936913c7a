//! The log indexes that get a column.

use lamplight_scene::picture::{Fill, Tile};

use crate::group::Index;

/// The latest indexes. If a log ends before them, the first column is its end, and the second stands for those between.
pub(super) struct Window {
    indexes: Vec<Index>,
    /// The index in the column that stands for several.
    fold: Option<Index>,
}

impl Window {
    pub(super) fn ending_at(last: Index, columns: u64, shortest_end: Option<Index>) -> Window {
        let first = (last + 1).saturating_sub(columns);
        let straggler = shortest_end.filter(|end| *end < first);
        let indexes = std::iter::once(straggler.unwrap_or(first)).chain(first + 1..=last).collect();
        Window { indexes, fold: straggler.map(|_| first + 1) }
    }

    pub(super) fn shows(&self, index: Index) -> bool {
        self.indexes.contains(&index) && self.fold != Some(index)
    }

    pub(super) fn columns_through(&self, index: Index) -> u16 {
        self.indexes.partition_point(|shown| *shown <= index) as u16
    }

    pub(super) fn headers(&self) -> Vec<String> {
        self.indexes
            .iter()
            .map(|index| if self.shows(*index) { index.to_string() } else { String::new() })
            .collect()
    }

    pub(super) fn tiles(&self, tile: impl Fn(Index) -> Option<Tile>) -> Vec<Option<Tile>> {
        let column = |index: &Index| {
            tile(*index)
                .map(|tile| if self.shows(*index) { tile } else { Tile::new("…", Fill::Bare, tile.tone) })
        };
        self.indexes.iter().map(column).collect()
    }
}
