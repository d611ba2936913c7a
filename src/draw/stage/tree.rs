//! The tree in a column to the right of the nodes.

use super::glyphs::{ORIGIN, SMALL, SMALL_BOLD};
use super::layout::StageLayout;
use crate::kit::tree::{Marker, TreeRow, TreeView};
use crate::list::{Anchor, Item};
use crate::palette::Paint;
use crate::path::{Path, Point};

const MARGIN: f64 = 5.0;
const PADDING: f64 = 6.0;
const ROW: f64 = 18.0;
const LEGEND_ROW: f64 = 14.0;
const INDENT: f64 = 10.0;
/// Deeper entries are not indented further.
const DEPTH_MAX: u8 = 3;
const DOT: f64 = 3.5;
const EYE: f64 = 12.0;
/// A narrower column is left empty.
const WIDTH_MIN: f64 = 70.0;

/// The width that the column takes from a stage.
pub(super) fn width(stage_width: f64) -> f64 {
    (stage_width * 0.36).min(190.0)
}

pub(super) fn tree(layout: &StageLayout, view: &TreeView) -> Vec<Item> {
    let (width, height) = (layout.size.0 - layout.room.0 - MARGIN, layout.room.1 - 2.0 * MARGIN);
    if width < WIDTH_MIN || height < 3.0 * ROW {
        return Vec::new();
    }
    let (left, inner) = (layout.room.0 + PADDING, width - 2.0 * PADDING);
    let panel = Item::rect((layout.room.0, MARGIN), width, height, 6.0).fill(Paint::Raised);
    let title = text((left, MARGIN + 12.0), SMALL.fit(&view.title, inner)).fill(Paint::Muted);
    let mut items =
        vec![panel.stroke(Paint::Hairline, 1.0).key("panel"), title.key("title").tooltip(&view.title)];

    let legend = if height >= 8.0 * ROW { legend(view, inner) } else { Vec::new() };
    let legend_top = MARGIN + height - 3.0 - legend.len() as f64 * LEGEND_ROW;
    let top = MARGIN + 22.0;
    let fitting = ((legend_top - top) / ROW) as usize;
    let total = view.rows.len() + view.omitted as usize;
    let shown = view.rows.len().min(if total > fitting { fitting.saturating_sub(1) } else { fitting });
    let y = |index: usize| top + (index as f64 + 0.5) * ROW;

    let (mut edges, mut rows) = (Path::default(), Vec::new());
    // The row of the latest entry at each depth.
    let mut ancestors: Vec<usize> = Vec::new();
    for (index, entry) in view.rows.iter().take(shown).enumerate() {
        let indent = f64::from(entry.depth.min(DEPTH_MAX)) * INDENT;
        ancestors.truncate(entry.depth.min(DEPTH_MAX).into());
        if let Some(parent) = ancestors.last() {
            let x = left + DOT + indent - INDENT;
            edges.polyline([(x, y(*parent) + DOT), (x, y(index)), (x + INDENT - DOT, y(index))]);
        }
        ancestors.push(index);
        rows.push(row(entry, inner - indent).key(format!("row{index}")).at((left + indent, y(index))));
    }
    items.push(Item::path(edges).stroke(Paint::Edge, 1.2).key("edges"));
    items.extend(rows);
    if shown < total && fitting > 0 {
        items.push(text((left, y(shown)), format!("+{}", total - shown)).fill(Paint::Muted).key("omitted"));
    }
    for (index, entry) in legend.into_iter().enumerate() {
        items.push(
            entry.key(format!("legend{index}")).at((left, legend_top + (index as f64 + 0.5) * LEGEND_ROW)),
        );
    }
    items
}

/// Text that starts at `x` and is centered on `y`.
fn text((x, y): Point, text: String) -> Item {
    Item::text((x, y + 4.0), text, SMALL, Anchor::Start)
}

fn marker(marker: Marker) -> Item {
    let dot = Item::circle((DOT, 0.0), DOT);
    match marker {
        Marker::Solid => dot.fill(Paint::Member),
        Marker::Hollow => dot.fill(Paint::Raised).stroke(Paint::Good, 1.6),
        Marker::Absent => dot.fill(Paint::Raised).stroke(Paint::Absent, 1.2).dash(2.0, 1.6),
    }
}

/// The symbol of an observer, centered on the origin.
fn eye() -> Item {
    let lid = [(-5.0, 0.0), (-2.2, -3.0), (2.2, -3.0), (5.0, 0.0), (2.2, 3.0), (-2.2, 3.0), (-5.0, 0.0)];
    let outline = Item::path(Path::through(lid)).stroke(Paint::Contender, 1.1).round();
    Item::group(vec![outline, Item::circle(ORIGIN, 1.6).fill(Paint::Contender)])
}

/// The observers get their space first, then the name, then the value.
fn row(entry: &TreeRow, width: f64) -> Item {
    let mut parts = Vec::new();
    if entry.is_recent {
        parts.push(Item::rect((-2.0, 1.0 - ROW / 2.0), width + 4.0, ROW - 2.0, 4.0).fill(Paint::Marker));
    }
    parts.push(marker(entry.marker));
    let (start, mut end) = (2.0 * DOT + 4.0, width);
    if !entry.observers.is_empty() {
        let names = entry.observers.join(" ");
        let fits = SMALL.width(&names) + EYE <= width * 0.5;
        let names = if fits { names } else { format!("×{}", entry.observers.len()) };
        end -= SMALL.width(&names);
        parts.push(text((end, 0.0), names).fill(Paint::Contender).class("observers"));
        parts.push(eye().at((end - EYE / 2.0 - 1.0, 0.0)));
        end -= EYE + 3.0;
    }
    let name = SMALL_BOLD.fit(&entry.name, end - start);
    let after = start + SMALL_BOLD.width(&name) + 5.0;
    let ink = if entry.marker == Marker::Absent { Paint::Muted } else { Paint::Ink };
    parts.push(Item::text((start, 4.0), name, SMALL_BOLD, Anchor::Start).fill(ink));
    parts.push(text((after, 0.0), SMALL.fit(&entry.value, end - after)));
    Item::group(parts).class("tree-row").tooltip(&entry.hint)
}

fn legend(view: &TreeView, width: f64) -> Vec<Item> {
    let used = view.legend.iter().filter(|(kind, _)| view.rows.iter().any(|row| row.marker == *kind));
    let mut entries: Vec<_> = used.map(|(kind, label)| (marker(*kind), label)).collect();
    if view.rows.iter().any(|row| !row.observers.is_empty()) {
        entries.push((eye().at((DOT, 0.0)), &view.observer_label));
    }
    let entry = |(symbol, label): (Item, &String)| {
        let label = text((EYE, 0.0), SMALL.fit(label, width - EYE)).fill(Paint::Muted);
        Item::group(vec![symbol, label]).class("tree-legend")
    };
    entries.into_iter().map(entry).collect()
}
