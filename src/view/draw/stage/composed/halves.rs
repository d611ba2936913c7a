//! Sets a phone's column in two halves, for a stage that is twice as wide as a phone but not higher.

use super::containers::{self, gaps, shown};
use super::rect::{Extent, Rect};
use super::sheet::Sheet;
use crate::kit::picture::{Block, Part};

const GAP: f64 = 20.0;
/// The width that a column has on a small phone.
const HALF_WIDTH_MIN: f64 = 312.0;

/// A block of the column, with the gap above it.
type Stacked<'a> = (&'a Block, f64);

pub(super) struct Halves<'a> {
    halves: [Vec<Stacked<'a>>; 2],
    width: f64,
    pub extent: Extent,
    /// Whether neither half is nearly empty.
    pub is_balanced: bool,
}

impl<'a> Halves<'a> {
    /// The lowest split that leaves all machines on one side, so that their messages keep their routes.
    pub(super) fn of(sheet: &Sheet<'_>, root: &'a Block, width: f64) -> Option<Halves<'a>> {
        let width = Some((width - GAP) / 2.0).filter(|half| !sheet.is_wide && *half >= HALF_WIDTH_MIN)?;
        let mut blocks = Vec::new();
        flatten(sheet, (root, 0.0), &mut blocks);
        let has_machines = |half: &[Stacked<'_>]| half.iter().any(|(block, _)| has_machine(sheet, block));
        let splits = (1..blocks.len()).filter_map(|at| blocks.split_at_checked(at));
        let splits = splits.filter(|(left, right)| !(has_machines(left) && has_machines(right)));
        let splits = splits.map(|(left, right)| {
            let (a, b) = (extent(sheet, left, width), extent(sheet, right, width));
            let extent = Extent::new(a.min.max(b.min), a.max.max(b.max));
            Halves {
                halves: [left.to_vec(), right.to_vec()],
                width,
                extent,
                is_balanced: a.max.min(b.max) >= 0.3 * extent.min,
            }
        });
        // A line that only reserves room would leave a whole half empty.
        let is_blank = |(block, _): &Stacked<'_>| matches!(&block.part, Part::Text(text) if text.label.is_empty() && text.lines == 1);
        let splits = splits.filter(|it| !it.halves.iter().any(|half| half.iter().all(is_blank)));
        splits.min_by(|a, b| a.extent.min.total_cmp(&b.extent.min))
    }

    pub(super) fn draw(&self, sheet: &mut Sheet<'_>, mut rect: Rect) {
        for half in &self.halves {
            let extent = extent(sheet, half, self.width);
            let share = extent.share(rect.height);
            let mut rest = Rect::around(rect.take_left(self.width).center(), self.width, extent.at(share));
            for (at, (block, gap)) in half.iter().enumerate() {
                rest.take_top(gaps(*gap, if at == 0 { 1 } else { 2 }).at(share));
                let height = containers::extent(sheet, block, self.width).at(share);
                containers::draw(sheet, block, rest.take_top(height));
            }
            rect.take_left(GAP);
        }
    }
}

fn extent(sheet: &Sheet<'_>, half: &[Stacked<'_>], width: f64) -> Extent {
    let blocks: Extent = half.iter().map(|(block, _)| containers::extent(sheet, block, width)).sum();
    blocks + half.iter().skip(1).map(|(_, gap)| gaps(*gap, 2)).sum()
}

fn flatten<'a>(sheet: &Sheet<'_>, (block, gap): Stacked<'a>, blocks: &mut Vec<Stacked<'a>>) {
    let Block { part: Part::Column(children), is_blank: false, .. } = block else {
        return blocks.push((block, gap));
    };
    for (at, child) in shown(sheet, children).into_iter().enumerate() {
        flatten(sheet, (child, if at == 0 { gap } else { block.gap_y.into() }), blocks);
    }
}

fn has_machine(sheet: &Sheet<'_>, block: &Block) -> bool {
    let any = |blocks: &[Block]| shown(sheet, blocks).into_iter().any(|block| has_machine(sheet, block));
    match &block.part {
        Part::Row(blocks) | Part::Column(blocks) | Part::Wrap { blocks, .. } => any(blocks),
        Part::Card(card) => !card.addresses.is_empty() || any(&card.body),
        Part::Lanes(lanes) => lanes.machines,
        Part::Peers(_) | Part::KeyRing(_) | Part::Buckets(_) | Part::Exchange(_) => true,
        Part::Sites(part) => !part.is_list && part.sites.iter().any(|site| !site.hosts.is_empty()),
        _ => false,
    }
}
