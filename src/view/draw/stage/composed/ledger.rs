//! Records what the parts draw, so that walls can avoid it, and so that the audit can compare it with the picture.

use super::rect::Rect;
use crate::kit::picture::Subject;
use crate::sim::Address;

#[derive(Clone, Debug, Default)]
pub(super) struct Ledger {
    pub subjects: Vec<Subject>,
    /// Every tile and empty slot.
    pub cells: Vec<Rect>,
    pub rows: Vec<Row>,
    /// The strip that holds a node's disc together with its log.
    pub lanes: Vec<(Address, Rect)>,
    is_in_row: bool,
}

/// A machine's tiles: how many the picture has, and how many of them are drawn or counted.
#[derive(Clone, Debug)]
pub(super) struct Row {
    pub address: Address,
    pub total: usize,
    pub shown: usize,
}

impl Ledger {
    pub(super) fn begin_row(&mut self, address: Option<Address>, total: usize) {
        self.rows.extend(address.map(|address| Row { address, total, shown: 0 }));
        self.is_in_row = address.is_some();
    }

    pub(super) fn end_row(&mut self) {
        self.is_in_row = false;
    }

    /// Notes a mark that stands for this many tiles.
    pub(super) fn add_cell(&mut self, rect: Rect, tiles: usize) {
        self.cells.push(rect);
        if let Some(row) = self.rows.last_mut().filter(|_| self.is_in_row) {
            row.shown += tiles;
        }
    }

    pub(super) fn add(&mut self, subject: &Subject) {
        if !self.subjects.contains(subject) {
            self.subjects.push(subject.clone());
        }
    }
}
