//! A hierarchy beside the nodes, as plain data. `Portray::tree` returns it.

use serde::{Deserialize, Serialize};

/// An indented list with a title and a legend.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TreeView {
    /// A few words that say whose tree it is.
    pub title: String,
    /// The entries in depth-first order.
    pub rows: Vec<TreeRow>,
    /// How many more entries follow those.
    pub omitted: u32,
    /// What the markers mean, in a word or two. Only those in use are listed.
    pub legend: Vec<(Marker, String)>,
    /// What [`TreeRow::observers`] means, in a word.
    pub observer_label: String,
}

/// The symbol before an entry's name.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Marker {
    /// A filled dot.
    #[default]
    Solid,
    /// A ring.
    Hollow,
    /// A dashed ring and a muted name, for an entry that does not exist.
    Absent,
}

/// One entry.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TreeRow {
    /// How many ancestors it has.
    pub depth: u8,
    /// Its symbol.
    pub marker: Marker,
    /// Its name.
    pub name: String,
    /// Its value, shown after the name if there is room.
    pub value: String,
    /// The names of the parties that observe it.
    pub observers: Vec<String>,
    /// Whether it is highlighted as the latest change.
    pub is_recent: bool,
    /// Its tooltip.
    pub hint: String,
}
