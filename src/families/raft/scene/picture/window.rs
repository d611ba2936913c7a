//! The log indexes that get a column.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Fill, Label, Tile};

use crate::protocol::Index;

/// The latest indexes. If a log ends before them, or the sentence cites an earlier entry, the first column has that, and the second stands for those between.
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

    /// The folded column counts the entries that it stands for.
    pub(super) fn tiles(&self, last_index: Index, tile: impl Fn(Index) -> Option<Tile>) -> Vec<Option<Tile>> {
        let column = |index: &Index| {
            if self.shows(*index) {
                return tile(*index);
            }
            let first = self.indexes.first()? + 1;
            let count = (last_index.min(*index) + 1).checked_sub(first).filter(|count| *count > 0)?;
            Some(Tile::new(Label::or(format!("+{count}"), "…"), Fill::Bare, Tone::Plain))
        };
        self.indexes.iter().map(column).collect()
    }
}
