//! A large timeline: bars and marks for each row.

use super::plot::TimeAxis;
use super::rect::{Extent, Rect, within};
use super::sheet::{BOLD, LINE, Sheet, line, title_height};
use super::tiles;
use crate::kit::picture::{Fill, Label, Symbol, Tile};
use crate::kit::timeline::{Timeline, TimelineRow};
use crate::list::{Anchor, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::stage::marks::bar;

const NAME_WIDTH_MAX: f64 = 130.0;
const MARK_HEIGHT: f64 = 17.0;
/// A lower tile has no text.
const MARK_HEIGHT_MIN: f64 = 15.0;
const BARS_HEIGHT_MIN: f64 = 10.0;
/// Lower rows have no text.
const LABELED_ROW_MIN: f64 = 12.0;

pub(super) fn extent(title: &Label, timeline: &Timeline) -> Extent {
    Extent::fixed(title_height(title) + LINE + 2.0) + Extent::new(20.0, 48.0).times(timeline.rows.len())
}

pub(super) fn draw(sheet: &mut Sheet<'_>, title: &Label, timeline: &Timeline, mut rect: Rect) {
    sheet.occupy(rect);
    sheet.title(&mut rect, title);
    let (mut names, mut area) =
        match sheet.last_plot.filter(|(chart, _)| (chart.x, chart.width) == (rect.x, rect.width)) {
            // Like the chart above, it has its labels on the right.
            Some((_, plot)) => (
                Rect::new(plot.right() + 15.0, rect.y, rect.right() - plot.right() - 11.0, rect.height),
                Rect::new(plot.x, rect.y, plot.width, rect.height - LINE - 2.0),
            ),
            None => {
                let widest = timeline.rows.iter().map(|row| BOLD.width(&row.name) + 8.0).fold(20.0, f64::max);
                let names = rect.take_left(widest.min(NAME_WIDTH_MAX).min(rect.width / 3.0));
                (names, Rect::new(rect.x, rect.y, rect.width - 10.0, rect.height - LINE - 2.0))
            }
        };
    let axis = TimeAxis { from_us: timeline.from_us, to_us: timeline.to_us, rect: area };
    for (from_us, to_us) in timeline.hazards.iter().filter(|(_, to_us)| *to_us >= timeline.from_us) {
        let band =
            Rect::new(axis.x(*from_us), area.y, (axis.x(*to_us) - axis.x(*from_us)).max(2.0), area.height);
        sheet.marks.add(Symbol::Tile(Fill::Filled, Tone::Bad));
        sheet.push(band.item(0.0).class("hazard-period").fill(Paint::Bad).opacity(0.16));
    }
    axis.draw(sheet);
    let height = area.height / timeline.rows.len().max(1) as f64;
    for row in &timeline.rows {
        let name = names.take_top(height);
        if height >= LABELED_ROW_MIN {
            let text = BOLD.fit(&row.name, name.width - 4.0);
            sheet.push(line((name.x, name.center().1), text, BOLD, Anchor::Start).class("value"));
        }
        draw_row(sheet, timeline, row, axis, area.take_top(height));
    }
}

fn draw_row(sheet: &mut Sheet<'_>, timeline: &Timeline, row: &TimelineRow, axis: TimeAxis, strip: Rect) {
    // Marks are above the bars. In a low row they cover only the bars' upper edge.
    let mark_height = within(strip.height / 2.0, MARK_HEIGHT_MIN, MARK_HEIGHT);
    let marks = Rect { height: mark_height.min(strip.height), ..strip };
    let mut bars = strip;
    bars.take_top(within(strip.height - BARS_HEIGHT_MIN, 0.0, mark_height));
    let y = bars.center().1;
    sheet.push(Item::line((strip.x, y), (strip.right(), y)).stroke(Paint::Hairline, 1.0));
    for (index, kind) in (0..).zip(&timeline.kinds) {
        for (_, from_us, to_us) in row.bars.iter().filter(|bar| bar.0 == index && bar.2 >= timeline.from_us) {
            sheet.marks.add(Symbol::Bar(kind.style, kind.tone));
            let (left, right) = (axis.x(*from_us), axis.x(*to_us));
            sheet.push(
                bar(kind, (left, y), right - left, bars.height * 0.72).class("bar").tooltip(&kind.hint),
            );
        }
    }
    // Newer marks keep their text; an older one that has no room becomes a tick.
    let (mut free_until, y) = (strip.right() + 10.0, marks.center().1);
    for mark in row.marks.iter().rev().filter(|mark| mark.at_us >= timeline.from_us) {
        let (x, width) = (axis.x(mark.at_us), BOLD.width(&mark.text) + 8.0);
        let center = within(x, strip.x + width / 2.0, strip.right() + 10.0 - width / 2.0);
        if strip.height >= LABELED_ROW_MIN && !mark.text.is_empty() && center + width / 2.0 <= free_until {
            let tile = Tile::new(mark.text.as_str(), Fill::Filled, mark.tone).hint(&mark.hint);
            tiles::tile(sheet, &tile, Rect::around((center, y), width, mark_height));
            // A mark moves with the axis, which is not a change of state.
            sheet.tiles.pop();
            free_until = center - width / 2.0 - 2.0;
        } else if x <= free_until {
            sheet.push(
                Rect::around((x, y), 2.0, marks.height)
                    .item(0.0)
                    .fill(Paint::line(mark.tone))
                    .tooltip(&mark.hint),
            );
            free_until = x - 2.0;
        }
    }
}
