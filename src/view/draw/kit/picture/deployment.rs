//! An author's own system: its machines by name, in their regions, zones or racks.

use std::ops::Range;

use super::{Block, Card, Content, Fill, Label, Part, Shown, Tile};
use crate::kit::control::Input;
use crate::model::Tone;
use crate::sim::Address;

/// Side by side if there is room, and otherwise stacked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sites {
    pub sites: Vec<Site>,
    pub regions: Vec<Region>,
    /// The indexes of two sites, the lower one first, and the time.
    pub round_trips: Vec<([usize; 2], Label)>,
    /// Whether messages travel between machines elsewhere in the picture. It is then one low column.
    pub is_list: bool,
}

/// A frame around adjacent sites.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Region {
    /// A user's text.
    pub name: String,
    pub sites: Range<usize>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Site {
    /// A user's text. A machine that is in no group is a site without a name or a box.
    pub name: String,
    pub hosts: Vec<Host>,
    /// Lists the members that are drawn elsewhere in the picture.
    pub note: Label,
    pub is_down: bool,
    /// The button that takes it down, or brings it back.
    pub button: Option<Input>,
}

/// A machine with its state as one row of cells. The cells of all hosts are aligned.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Host {
    pub address: Address,
    pub name: Label,
    pub status: Label,
    pub tone: Tone,
    pub seat: Seat,
    /// Where not all fit, the last ones with a tile are shown, and the others are counted.
    pub cells: Vec<Option<Tile>>,
    /// How many tiles come before these.
    pub earlier: usize,
}

/// How a machine belongs to its cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Seat {
    Member,
    /// It gets the data, but counts toward no quorum.
    NonVoter,
    /// It has been removed, or has not been added yet.
    Outside,
}

impl Host {
    /// A card's heading, with what its slots hold.
    pub fn of_card(address: Address, card: Card) -> Host {
        let mut cells = Vec::new();
        card.body.iter().for_each(|block| collect_cells(block, &mut cells));
        let status = card.status.unwrap_or_default();
        Host { address, name: card.title, status, tone: card.tone, seat: Seat::Member, cells, earlier: 0 }
    }
}

fn collect_cells(block: &Block, cells: &mut Vec<Option<Tile>>) {
    match &block.part {
        _ if block.is_blank || block.shown == Shown::Never => {}
        Part::Row(blocks)
        | Part::Column(blocks)
        | Part::Wrap { blocks, .. }
        | Part::Card(Card { body: blocks, .. }) => {
            blocks.iter().for_each(|block| collect_cells(block, cells));
        }
        Part::Slots(slots) => cells.extend(slots.slots.iter().filter_map(|slot| match &slot.content {
            Content::Tile(tile) => Some(Some(tile.clone())),
            Content::Number(number) => {
                let named = slot.header.iter().map(|name| format!("{} {number}", name.text));
                let text = Label::of_forms(named.chain([number.to_string()]).collect());
                Some(Some(Tile::new(text, Fill::Bare, Tone::Plain)))
            }
            Content::Empty => Some(None),
            _ => None,
        })),
        _ => {}
    }
}

/// A client with its latest command and the response, on one line. Both are a user's text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exchange {
    pub client: Address,
    pub name: Label,
    pub command: String,
    pub response: Label,
    pub tone: Tone,
}
