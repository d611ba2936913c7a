//! A machine's state as a row of boxes.

use super::{Label, Tile};
use crate::model::Tone;

/// A machine's state as a row of boxes. It is 22 to 34 px high, below a line of 14 px if any slot has a header.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Slots {
    pub slots: Vec<Slot>,
    /// The largest width of a slot.
    pub width: u16,
    /// Draws a threshold after this many slots, with a label in the line of the headers.
    pub threshold: Option<(u16, Label)>,
    /// How many slots, from the first, are on disk. Drawn as a bar beneath them.
    pub on_disk: u16,
    /// Makes room for the corners of tiles.
    pub is_tall: bool,
}

impl Slots {
    /// A row of boxes, each at most `width` px wide.
    pub fn new(width: u16, slots: impl IntoIterator<Item = Slot>) -> Slots {
        Slots { slots: slots.into_iter().collect(), width, ..Slots::default() }
    }

    /// Sets the header of the first slot.
    pub fn titled(mut self, title: impl Into<Label>) -> Slots {
        if self.slots.is_empty() {
            self.slots.push(Content::Nothing.into());
        }
        if let Some(first) = self.slots.first_mut() {
            first.header = Some(title.into());
        }
        self
    }
}

/// One box of [`Slots`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Slot {
    /// It may reach to the next header. An empty one still reserves the line.
    pub header: Option<Label>,
    pub content: Content,
}

/// What a [`Slot`] holds.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Content {
    /// A gap.
    Nothing,
    /// A box that waits to be filled.
    Empty,
    /// A value.
    Tile(Tile),
    /// A large number.
    Number(i64),
    /// A padlock, with its tooltip.
    Lock(Tone, String),
}

impl Content {
    /// A slot with this header.
    pub fn under(self, header: impl Into<Label>) -> Slot {
        Slot { header: Some(header.into()), content: self }
    }
}

impl From<Option<Tile>> for Content {
    fn from(tile: Option<Tile>) -> Content {
        tile.map_or(Content::Empty, Content::Tile)
    }
}

impl From<Content> for Slot {
    fn from(content: Content) -> Slot {
        Slot { header: None, content }
    }
}
