//! The names that a script gives to machines. They replace a picture's own titles, and may need more room.

use super::sheet::{Sheet, TEXT, TITLE};
use crate::kit::picture::{Block, Label, Lanes, Part};
use crate::list::Anchor;
use crate::path::Point;
use crate::sim::Address;

/// How much width a name can claim. A longer one is shown in a shorter form.
const ROOM_MAX: f64 = 132.0;
const PADDING: f64 = 20.0;

impl<'a> Sheet<'a> {
    /// The given name of what stands for these machines, if that is a single one.
    pub(super) fn given_name(&self, addresses: &[Address]) -> Option<&'a Label> {
        if let [address] = addresses { self.frame.annotations.given_name(*address) } else { None }
    }

    /// Writes the longest form of a machine's name that fits into its disc.
    pub(super) fn name_disc(&mut self, address: Address, usual: &Label, at: Point, room: f64) {
        let name = self.given_name(&[address]).unwrap_or(usual);
        let mut forms =
            [(name.text.as_str(), TITLE)].into_iter().chain(name.forms().map(|form| (form, TEXT)));
        if let Some((form, font)) = forms.find(|(form, font)| !form.is_empty() && font.width(form) <= room) {
            self.push_name(at, form, font, Anchor::Middle);
        }
    }

    fn room_for_name(&self, addresses: &[Address]) -> f64 {
        let most = if self.is_wide { ROOM_MAX } else { ROOM_MAX * 0.7 };
        let widths =
            self.given_name(addresses).into_iter().flat_map(Label::forms).map(|it| TITLE.width(it) + PADDING);
        widths.filter(|width| *width <= most).fold(0.0, f64::max)
    }

    /// The width that a block needs for the names on its cards.
    pub(super) fn room_for_cards(&self, block: &Block) -> f64 {
        match &block.part {
            Part::Card(card) => self.room_for_name(&card.addresses),
            Part::Column(blocks) => blocks.iter().map(|block| self.room_for_cards(block)).fold(0.0, f64::max),
            _ => 0.0,
        }
    }

    /// The width of the row headers.
    pub(super) fn room_for_rows(&self, lanes: &Lanes) -> f64 {
        let named = lanes.rows.iter().filter(|_| lanes.name_width > 0);
        named.map(|row| self.room_for_name(row.address.as_slice())).fold(lanes.name_width.into(), f64::max)
    }
}
