//! Rows of tiles in aligned columns: logs, slots, replicas, matrices.

use super::{Label, Peer, Subject};
use crate::model::Tone;
use crate::sim::Address;

/// A row is 22 to 44 px high. With more than 14 rows, tiles lose their text and rows shrink to 4 px.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Lanes {
    /// It takes a line unless it is empty.
    pub title: Label,
    /// What the columns count, such as `offset`.
    pub axis: Label,
    /// The column headers. They take a line unless all are empty. Where not all columns fit, those around `focus` are
    /// shown, and an ellipsis stands for the others.
    pub columns: Vec<String>,
    /// The column that must be visible. The default is the last one that has a tile.
    pub focus: Option<u16>,
    pub rows: Vec<Lane>,
    /// Draws each row that has an address as that machine's card, with room for messages between the rows. Otherwise the
    /// rows are a table, and the machines are elsewhere in the picture. On a narrow stage a card has its name, status
    /// and note above its tiles.
    pub machines: bool,
    /// The width of the row headers; 0 for none.
    pub name_width: u16,
    /// The least width of a tile. Tiles grow to 1.8 times this.
    pub tile_width: u16,
    /// The width of the notes after the tiles; 0 for none. A table drops them where it is less than 420 px wide.
    pub note_width: u16,
    /// Lines across all rows. `Some` reserves a line of text above for their labels.
    pub lines: Option<Vec<Pointer>>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lane {
    /// Whose row it is. The row is marked when that machine takes a step or is selected, and muted while it is down.
    pub address: Option<Address>,
    pub name: Label,
    /// Shown below the name where the row is high enough.
    pub status: Label,
    /// The color of the status. A machine's card has an amber border if this is [`Tone::Leader`].
    pub tone: Tone,
    /// One for each column; missing ones are empty.
    pub tiles: Vec<Option<Tile>>,
    /// Up to two lines.
    pub note: Label,
    pub note_tone: Tone,
    /// How many columns, from the first, are on disk. Drawn as a bar beneath them.
    pub on_disk: u16,
    /// Their labels are shown if `labels_pointers` is set.
    pub pointers: Vec<Pointer>,
    /// Reserves a line of text above the tiles. To keep rows in place, set it on a fixed number of rows.
    pub labels_pointers: bool,
    /// Separates a summary row from the rows above.
    pub rule_above: bool,
    /// Lets a table's row be selected and focused as its machine. Set it only if the machine has no card in the picture.
    pub is_selectable: bool,
    /// Gives a table's row room for a disc beside it.
    pub is_tall: bool,
}

/// Servers in lanes, each with its log and its applied state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Replicas {
    /// A disc for each row, or none if the machines are elsewhere in the picture.
    pub peers: Vec<Peer>,
    pub logs: Lanes,
    /// The header of the states. If it is empty, they take no room.
    pub state_title: Label,
    /// One for each row.
    pub states: Vec<Tile>,
}

impl Lane {
    pub fn new(address: Option<Address>, name: impl Into<Label>, tiles: Vec<Option<Tile>>) -> Lane {
        Lane {
            address,
            name: name.into(),
            status: Label::default(),
            tone: Tone::Plain,
            tiles,
            note: Label::default(),
            note_tone: Tone::Plain,
            on_disk: 0,
            pointers: Vec::new(),
            labels_pointers: false,
            rule_above: false,
            is_selectable: false,
            is_tall: false,
        }
    }

    pub fn status(self, status: impl Into<Label>, tone: Tone) -> Lane {
        Lane { status: status.into(), tone, ..self }
    }

    pub fn note(self, note: impl Into<Label>, note_tone: Tone) -> Lane {
        Lane { note: note.into(), note_tone, ..self }
    }
}

/// How certain a [`Tile`] is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Fill {
    /// Tinted: committed.
    Filled,
    /// A dashed outline: not committed.
    Outlined,
    /// In full color: the outcome.
    Solid,
    /// Text without a box.
    Bare,
}

/// A value in a box.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tile {
    /// It may be a user's text, so it is cut with an ellipsis where it does not fit.
    pub text: Label,
    /// A term, ballot or version in the corner. If any tile has one, rows are at least 32 px high.
    pub corner: String,
    pub fill: Fill,
    pub tone: Tone,
    /// Its tooltip.
    pub hint: String,
    /// Whether *Why?* points to it.
    pub is_evidence: bool,
    /// What it shows. A vote's subject is its voter.
    pub subject: Option<Subject>,
}

impl Tile {
    /// A box with a short text.
    pub fn new(text: impl Into<Label>, fill: Fill, tone: Tone) -> Tile {
        let (corner, hint) = Default::default();
        Tile { text: text.into(), corner, fill, tone, hint, is_evidence: false, subject: None }
    }

    pub fn about(self, subject: Subject) -> Tile {
        Tile { subject: Some(subject), ..self }
    }

    /// Sets a term, ballot or version in its corner.
    pub fn corner(self, corner: impl ToString) -> Tile {
        Tile { corner: corner.to_string(), ..self }
    }

    pub fn hint(self, hint: impl Into<String>) -> Tile {
        Tile { hint: hint.into(), ..self }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PointerShape {
    /// A vertical line, for a threshold.
    Line,
    Triangle,
}

/// A position between two columns.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pointer {
    /// How many columns are before it.
    pub after: u16,
    pub shape: PointerShape,
    pub tone: Tone,
    /// Labels are placed in order, and one that has no room is left out. So explain the shape in the key as well.
    pub label: Label,
}

impl Pointer {
    pub fn new(after: u16, shape: PointerShape, tone: Tone, label: impl Into<Label>) -> Pointer {
        Pointer { after, shape, tone, label: label.into() }
    }
}
