//! The timeline between the nodes and the legend: its rows, its axis and its own legend.

use super::glyphs::{SMALL, SMALL_BOLD, label};
use super::layout::StageLayout;
use super::marks::bar;
use crate::kit::timeline::{BarKind, Timeline, TimelineMark};
use crate::lang::Lang;
use crate::lang::time;
use crate::list::{Anchor, Item};
use crate::palette::Paint;
use crate::path::Point;

const MARGIN: f64 = 6.0;
/// The width of the row headers.
const HEADER: f64 = 28.0;
/// The heights of the legend and of the axis labels.
const LEGEND: f64 = 17.0;
const AXIS: f64 = 13.0;
const ROW_MAX: f64 = 26.0;
/// Lower rows have no text.
const LABELED_ROW_MIN: f64 = 12.0;
/// The largest share of the stage's height.
const SHARE_MAX: f64 = 0.42;

/// The height that a timeline with this many rows takes from a stage.
pub(super) fn height(rows: usize, stage_height: f64) -> f64 {
    if rows == 0 {
        return 0.0;
    }
    let row = (stage_height * 0.08).clamp(18.0, ROW_MAX);
    (LEGEND + AXIS + rows as f64 * row).min(stage_height * SHARE_MAX)
}

pub(super) fn timeline(layout: &StageLayout, timeline: &Timeline, lang: Lang) -> Vec<Item> {
    let (top, left, right) = (layout.room.1, MARGIN + HEADER, layout.size.0 - 2.0 * MARGIN);
    let rows = timeline.rows.len() as f64;
    let free = layout.timeline_height - LEGEND;
    // The axis gives way before the row headers do.
    let has_axis = free - AXIS >= rows * LABELED_ROW_MIN;
    let row_height = (free - if has_axis { AXIS } else { 0.0 }) / rows;
    if timeline.rows.is_empty() || row_height < 1.0 {
        return Vec::new();
    }
    let (first, bottom) = (top + LEGEND, top + LEGEND + rows * row_height);
    let span = timeline.to_us.saturating_sub(timeline.from_us).max(1) as f64;
    let x = |us: u64| left + (right - left) * (us.saturating_sub(timeline.from_us) as f64 / span).min(1.0);
    let is_visible = |to_us: u64| to_us >= timeline.from_us;
    let mut items = legend(&timeline.kinds, top + LEGEND / 2.0, layout.size.0);
    for (from_us, to_us) in timeline.hazards.iter().filter(|(_, to_us)| is_visible(*to_us)) {
        let width = (x(*to_us) - x(*from_us)).max(1.5);
        let band = Item::rect((x(*from_us), first), width, bottom - first, 0.0);
        items.push(band.class("hazard-period").fill(Paint::Amber).opacity(0.4));
    }
    for (index, row) in timeline.rows.iter().enumerate() {
        let y = first + (index as f64 + 0.5) * row_height;
        let has_text = row_height >= LABELED_ROW_MIN;
        let mut parts = vec![Item::line((left, y), (right, y)).stroke(Paint::Hairline, 1.0)];
        if has_text {
            let name = SMALL_BOLD.fit(&row.name, HEADER);
            parts.push(Item::text((MARGIN, y + 4.0), name, SMALL_BOLD, Anchor::Start));
        }
        for (at, kind) in (0..).zip(&timeline.kinds) {
            for (_, from_us, to_us) in row.bars.iter().filter(|bar| bar.0 == at && is_visible(bar.2)) {
                let item = bar(kind, (x(*from_us), y), x(*to_us) - x(*from_us), row_height * 0.66);
                parts.push(item.class("bar").tooltip(&kind.hint));
            }
        }
        let mut free_until = layout.size.0;
        for event in row.marks.iter().rev().filter(|event| is_visible(event.at_us)) {
            let half = (SMALL_BOLD.width(&event.text) + 6.0).max(12.0) / 2.0;
            let middle = x(event.at_us).clamp(left, (layout.size.0 - half - 1.0).max(left));
            let fits =
                has_text && !event.text.is_empty() && middle + half <= free_until && middle - half >= left;
            if middle <= free_until {
                parts.push(mark(event, (middle, y), fits.then_some(half), row_height));
                free_until = middle - if fits { half } else { 2.0 };
            }
        }
        items.push(Item::group(parts).key(format!("row{index}")).class("timeline-row"));
    }
    if has_axis {
        for (us, anchor) in [(timeline.from_us, Anchor::Start), (timeline.to_us, Anchor::End)] {
            items.push(Item::text((x(us), bottom + 10.0), time(us, lang), SMALL, anchor).fill(Paint::Muted));
        }
    }
    items
}

/// A box with the mark's text if it has a half width, and a tick otherwise.
fn mark(mark: &TimelineMark, at: Point, half: Option<f64>, row_height: f64) -> Item {
    let (paint, height) = (Paint::line(mark.tone), (row_height - 1.0).min(15.0));
    let parts = match half {
        Some(half) => vec![
            Item::rect((-half, -height / 2.0), 2.0 * half, height, 2.0).class("box").fill(paint),
            label((0.0, 0.0), &mark.text, SMALL_BOLD).fill(Paint::on(mark.tone)),
        ],
        None => vec![Item::rect((-1.0, -height / 2.0), 2.0, height, 0.0).fill(paint)],
    };
    Item::group(parts).class("timeline-mark").at(at).tooltip(&mark.hint)
}

fn legend(kinds: &[BarKind], y: f64, width: f64) -> Vec<Item> {
    const SYMBOL: f64 = 12.0;
    let mut x = MARGIN;
    let mut items = Vec::new();
    for kind in kinds {
        let end = x + SYMBOL + 3.0 + SMALL.width(&kind.label);
        if end > width {
            break;
        }
        let text = Item::text((x + SYMBOL + 3.0, y + 4.0), &kind.label, SMALL, Anchor::Start);
        let parts = vec![bar(kind, (x, y), SYMBOL, 9.0), text.fill(Paint::Muted)];
        items.push(Item::group(parts).class("timeline-kind").tooltip(&kind.hint));
        x = end + 9.0;
    }
    items
}
