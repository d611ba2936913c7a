//! Finds the sides of a partition, if it has them.

use super::machine::CORNER;
use super::rect::Rect;
use crate::area::Area;
use crate::list::Item;
use crate::model::Stage;
use crate::palette::Paint;
use crate::sim::Address;
use crate::{Lang, say, word};

pub(super) const TAG_HEIGHT: f64 = 14.0;
const BAND_WIDTH: f64 = 4.5;

/// The places for a tag on a machine's border, the usual one first: the right end of a card's top, or the top of a disc.
pub(super) fn tag_places(machine: Area, width: f64) -> Vec<Rect> {
    let (rect, place) = (Rect::of(machine), |x: f64, y: f64| Rect::around((x, y), width, TAG_HEIGHT));
    if machine.corner != CORNER {
        let x = machine.centre.0;
        return vec![place(x, rect.y - 4.0), place(x, rect.bottom() + 4.0), place(x, rect.y + 1.0)];
    }
    let right = (rect.right() - width / 2.0 - 8.0).max(machine.centre.0);
    let steps = (((rect.width - width - 16.0) / 12.0) as u16).min(60);
    let row = |y: f64| (0..=steps).map(move |at| place(right - 12.0 * f64::from(at), y));
    [rect.y - 1.0, rect.y + 1.0, rect.bottom(), rect.y + 8.0].into_iter().flat_map(row).collect()
}

/// Paints the box of a side's tag. Neither side is the faulty one, so they are solid and hollow in a neutral color.
pub(super) fn side_box(item: Item, side: usize) -> Item {
    item.fill(if side.is_multiple_of(2) { Paint::Ink } else { Paint::Raised }).stroke(Paint::Ink, 1.2)
}

/// The band around a machine that tells its side from afar. Like the tags, it is solid or hollow.
pub(super) fn side_band(machine: Area, side: usize) -> Item {
    let band = machine.grown(BAND_WIDTH).item().class("side-band");
    if side.is_multiple_of(2) { band.fill(Paint::Ink).opacity(0.8) } else { band.stroke(Paint::Ink, 1.2) }
}

/// The same at the start of a table's row, which has no border.
pub(super) fn side_bar(row: Area, side: usize) -> Item {
    let row = Rect::of(row).inset(0.0, 1.0);
    side_box(Rect::new(row.x - BAND_WIDTH - 2.0, row.y, BAND_WIDTH + 1.0, row.height).item(2.0), side)
        .class("side-band")
}

pub(super) fn side_ink(side: usize) -> Paint {
    if side.is_multiple_of(2) { Paint::Paper } else { Paint::Ink }
}

/// The groups of nodes that reach each other and no other node. Empty if the cuts do not divide the nodes in that way.
#[derive(Clone, Debug, Default)]
pub(super) struct Sides(Vec<Vec<Address>>);

impl Sides {
    pub(super) fn of(stage: &Stage) -> Sides {
        let between_nodes = || stage.cuts.iter().filter(|cut| cut.from.node().and(cut.to.node()).is_some());
        if between_nodes().next().is_none() || between_nodes().any(|cut| !cut.both_ways) {
            return Sides::default();
        }
        let nodes: Vec<Address> =
            stage.parties.iter().map(|party| party.address).filter(|at| at.node().is_some()).collect();
        let index = |address: Address| address.node().map_or(0, |node| node.index());
        let mut is_cut = vec![vec![false; nodes.len()]; nodes.len()];
        for (a, b) in between_nodes().flat_map(|cut| [(cut.from, cut.to), (cut.to, cut.from)]) {
            if let Some(cell) = is_cut.get_mut(index(a)).and_then(|row| row.get_mut(index(b))) {
                *cell = true;
            }
        }
        let mut sides: Vec<Vec<Address>> = Vec::new();
        for (node, row) in nodes.iter().zip(&is_cut) {
            let reached: Vec<Address> =
                nodes.iter().zip(row).filter(|(_, cut)| !**cut).map(|(other, _)| *other).collect();
            match sides.iter().find(|side| side.contains(node)) {
                Some(side) if *side == reached => {}
                None if reached.first() == Some(node) => sides.push(reached),
                _ => return Sides::default(),
            }
        }
        Sides(sides)
    }

    pub(super) fn exist(&self) -> bool {
        !self.0.is_empty()
    }

    pub(super) fn two(&self) -> Option<[&[Address]; 2]> {
        if let [first, second] = self.0.as_slice() { Some([first, second]) } else { None }
    }

    /// Whether two parties are on different sides, if both are on one.
    pub(super) fn separate(&self, a: Address, b: Address) -> Option<bool> {
        let side = |address| self.0.iter().position(|side| side.binary_search(&address).is_ok());
        Some(side(a)? != side(b)?)
    }

    /// The index of a machine's side among those that have a tag.
    pub(super) fn index(&self, address: Address) -> Option<usize> {
        self.tag(address, Lang::En).map(|(_, index)| index)
    }

    /// The name and index of a machine's side. The rest of a cluster from which single nodes are cut off has none.
    pub(super) fn tag(&self, address: Address, lang: Lang) -> Option<(String, usize)> {
        let side = self.0.iter().find(|side| side.contains(&address))?;
        if side.len() == 1 {
            return Some((word!(lang, "cut off", "已隔离").to_owned(), 0));
        }
        let groups = || self.0.iter().filter(|side| side.len() > 1);
        let index = groups().position(|group| group == side).filter(|_| groups().count() > 1)?;
        let number = index + 1;
        let letter = ('A'..='Z').nth(index).map_or_else(|| number.to_string(), String::from);
        Some((say!(lang, "side {number}", "{letter} 侧"), index))
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::Sides;
    use crate::Lang;
    use crate::model::{Cut, Outline, Party, Stage, Tone};
    use crate::protocol::NodeId;
    use crate::sim::Address;

    pub(crate) fn node(index: u16) -> Address {
        Address::Node(NodeId(index))
    }

    pub(crate) fn stage(nodes: u16, cuts: &[(u16, u16)]) -> Stage {
        let party = |index| Party {
            address: node(index),
            name: String::new(),
            x: 0.0,
            y: 0.0,
            outline: Outline::Disc,
            tone: Tone::Plain,
            role: String::new(),
            figure: String::new(),
            up: true,
            paused: false,
            timer: None,
            tail: Vec::new(),
            badge: None,
            is_locked: false,
            unsynced: false,
            description: String::new(),
        };
        let cuts = cuts.iter().map(|(a, b)| Cut { from: node(*a), to: node(*b), both_ways: true }).collect();
        Stage { parties: (0..nodes).map(party).collect(), cuts, ..Stage::default() }
    }

    fn tags(nodes: u16, cuts: &[(u16, u16)]) -> Vec<String> {
        let sides = Sides::of(&stage(nodes, cuts));
        (0..nodes)
            .map(|index| sides.tag(node(index), Lang::En).map(|(name, _)| name).unwrap_or_default())
            .collect()
    }

    #[test]
    fn a_partition_has_sides() {
        assert_eq!(tags(4, &[(0, 2), (0, 3), (1, 2), (1, 3)]), ["side 1", "side 1", "side 2", "side 2"]);
        assert_eq!(tags(3, &[(0, 1), (1, 2)]), ["", "cut off", ""]);
    }

    #[test]
    fn a_node_that_reaches_both_ends_of_a_cut_leaves_no_sides() {
        for cut in [(0, 1), (0, 2), (1, 2)] {
            assert_eq!(tags(3, &[cut]), ["", "", ""]);
        }
    }
}
