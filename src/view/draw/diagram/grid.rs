//! The time axis: grid lines with their times, and the breaks where idle time is folded.

use super::{Diagram, FONT, HEADER_HEIGHT, label};
use crate::lang::time;
use crate::viewport::round_up;
use crate::{Anchor, Item, Paint, Path, say};

/// The most grid lines in a window without breaks.
const TICKS: f64 = 6.0;

/// The least distance between two grid lines, and between the labels of two breaks.
const SPACING: f64 = 22.0;

/// A lower break has neither a zigzag nor a label.
const BREAK_HEIGHT_MIN: f64 = 7.0;

/// Half the period of the zigzag that marks a break.
const TOOTH_WIDTH: f64 = 5.0;

impl Diagram<'_> {
    pub(super) fn grid(&self, items: &mut Vec<Item>) {
        let (width, has_times) = (self.axes.width, self.axes.has_times());
        let mut lines = Path::default();
        let (mut last_y, mut last_text) = (f64::NEG_INFINITY, String::new());
        for time_us in self.ticks() {
            let y = self.axes.y(time_us).round() + 0.5;
            if y - last_y < SPACING {
                continue;
            }
            // At a high zoom, two ticks may differ by less than the unit shows.
            let text = time(time_us, self.lang);
            if text == last_text {
                continue;
            }
            lines.polyline([(0.0, y), (width, y)]);
            if has_times && y + 17.0 < self.axes.height {
                items.push(label((4.0, y + 13.0), text.clone(), Paint::Muted));
            }
            (last_y, last_text) = (y, text);
        }
        items.push(Item::path(lines).stroke(Paint::Hairline, if has_times { 1.0 } else { 0.5 }));
    }

    /// The end of each break, and round times between the breaks.
    fn ticks(&self) -> Vec<u64> {
        let (mut from_us, end_us) = self.axes.range_us();
        let tick_us = round_up((self.axes.span_us / TICKS).ceil() as u64).max(1);
        let round = |from_us: u64, to_us| {
            let first = from_us.div_ceil(tick_us);
            (0..TICKS as u64)
                .filter_map(move |tick| first.checked_add(tick)?.checked_mul(tick_us))
                .take_while(move |time_us| *time_us < to_us)
        };
        let mut ticks = Vec::new();
        for gap in self.axes.breaks() {
            ticks.extend(round(from_us, gap.from_us));
            ticks.extend(Some(gap.to_us).filter(|to_us| *to_us < end_us));
            from_us = gap.to_us;
        }
        ticks.extend(round(from_us, end_us));
        ticks
    }

    /// Each break is a band that interrupts the lanes, with a zigzag and the time that it stands for.
    pub(super) fn breaks(&self, items: &mut Vec<Item>) {
        let (left, width) = (self.axes.lane_x(0) - 10.0, self.axes.width);
        let (mut zigzags, mut labels) = (Path::default(), Vec::new());
        let mut last_y = f64::NEG_INFINITY;
        for gap in self.axes.breaks() {
            let Some((top, bottom)) = self.axes.clip(gap.from_us, gap.to_us) else { continue };
            items.push(
                Item::rect((left, top), width - left, bottom - top, 0.0).fill(Paint::Soft).opacity(0.8),
            );
            let y = (top + bottom) / 2.0;
            if bottom - top < BREAK_HEIGHT_MIN || y - last_y < SPACING {
                continue;
            }
            last_y = y;
            let length = time(gap.to_us - gap.from_us, self.lang);
            let text = say!(self.lang, "{length} skipped", "省略 {length}");
            let (middle, half) = ((left + width) / 2.0 - 20.0, FONT.width(&text) / 2.0 + 6.0);
            for (from, to) in [(left, middle - half), (middle + half, width)] {
                let teeth = 0..=((to - from) / TOOTH_WIDTH) as u16;
                let corner =
                    |tooth| (from + f64::from(tooth) * TOOTH_WIDTH, y + f64::from(tooth % 2) * 4.0 - 2.0);
                zigzags.polyline(teeth.map(corner));
            }
            if y - 6.0 >= HEADER_HEIGHT && y + 7.0 <= self.axes.height {
                labels.push(Item::text((middle, y + 4.0), text, FONT, Anchor::Middle).fill(Paint::Muted));
            }
        }
        items.push(Item::path(zigzags).stroke(Paint::Muted, 0.8).opacity(0.45).class("breaks"));
        items.extend(labels);
    }
}
