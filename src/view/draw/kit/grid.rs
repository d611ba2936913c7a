//! Rows of cells below the nodes, as plain data: replicated logs, a matrix, block replicas. `Portray::grid` returns it.

use serde::{Deserialize, Serialize};

use crate::model::{Cell, Tone};

/// Rows of equally wide cells, with a legend. A phone has room for the text of about 7 rows and 14 columns.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Grid {
    /// The column headers. Some are left out where they do not fit; all may be empty.
    pub columns: Vec<String>,
    /// The rows, top to bottom.
    pub rows: Vec<GridRow>,
    /// The legend, the most important entry first. It also defines the marks.
    pub keys: Vec<GridKey>,
}

impl Grid {
    /// A grid.
    pub fn new(columns: Vec<String>, rows: Vec<GridRow>, keys: Vec<GridKey>) -> Grid {
        Grid { columns, rows, keys }
    }
}

/// One row of a [`Grid`].
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct GridRow {
    /// Its header: up to about eight characters.
    pub name: String,
    /// Its cells, one per column. `None` leaves a column empty. A settled cell is filled, any other is hollow.
    pub cells: Vec<Option<Cell>>,
    /// Marks between cells: the column to the right of the mark, and the mark's position in [`Grid::keys`].
    pub marks: Vec<(u16, u8)>,
}

impl GridRow {
    /// A row without marks.
    pub fn new(name: &str, cells: Vec<Option<Cell>>) -> GridRow {
        GridRow { name: name.to_owned(), cells, marks: Vec::new() }
    }
}

/// How a legend entry is drawn. Marks of different styles stay visible where they coincide.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum KeyStyle {
    /// A settled cell.
    Filled,
    /// A cell that is not settled.
    Hollow,
    /// A mark: a vertical line.
    Line,
    /// A mark: a triangle that points down from the top of the row.
    Above,
    /// A mark: a triangle that points up from the bottom of the row.
    Below,
}

/// An entry of a grid's legend.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct GridKey {
    /// A word or two.
    pub label: String,
    /// Its tooltip.
    pub hint: String,
    /// Its shape.
    pub style: KeyStyle,
    /// Its color.
    pub tone: Tone,
}

impl GridKey {
    /// A legend entry.
    pub fn new(label: &str, hint: &str, style: KeyStyle, tone: Tone) -> GridKey {
        GridKey { label: label.to_owned(), hint: hint.to_owned(), style, tone }
    }
}
