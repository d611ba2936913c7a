//! A large line chart whose lines are labeled at their ends.

use super::rect::{Extent, Rect};
use super::sheet::{BOLD, LINE, Sheet, TEXT, TITLE, TITLE_LINE, line, whole};
use crate::kit::picture::Plot;
use crate::lang::{self, Units};
use crate::list::{Anchor, Item};
use crate::palette::Paint;
use crate::path::{Path, Segment};
use crate::scale::Scale;
use crate::sort::CompactSort;
use crate::stage::numbers::{ceiling, number};
use crate::word;

pub(super) const EXTENT: Extent = Extent::new(146.0, 280.0);
const TICKS_MAX: f64 = 8.0;
const AXIS_WIDTH: f64 = 38.0;
const LABEL_HEIGHT: f64 = 13.0;
/// The names of periods are above the plot area, where no line can strike them.
const HEADROOM: f64 = 13.0;
/// A lower chart leaves those names to tooltips.
const LOW_HEIGHT: f64 = 100.0;

/// Maps a window of virtual time to a horizontal range.
#[derive(Clone, Copy)]
pub(super) struct TimeAxis {
    pub from_us: u64,
    pub to_us: u64,
    pub rect: Rect,
}

impl TimeAxis {
    fn span_us(self) -> u64 {
        self.to_us.saturating_sub(self.from_us).max(1)
    }

    pub(super) fn x(self, us: u64) -> f64 {
        self.rect.x
            + self.rect.width * (us.saturating_sub(self.from_us) as f64 / self.span_us() as f64).min(1.0)
    }

    /// Draws round times below the box, and the cursor across it.
    pub(super) fn draw(self, sheet: &mut Sheet<'_>) {
        let (now_us, lang) = (sheet.frame.stage.now_us, sheet.view.lang);
        let least_us = (self.span_us() as f64 / (self.rect.width / 72.0).clamp(1.0, TICKS_MAX)) as u64;
        let unit = 10_u64.pow(least_us.max(1).ilog10());
        let step = [1, 2, 5]
            .map(|factor| unit.saturating_mul(factor))
            .into_iter()
            .find(|step| *step >= least_us)
            .unwrap_or(unit.saturating_mul(10));
        let ticks =
            std::iter::successors(self.from_us.checked_next_multiple_of(step), |us| us.checked_add(step));
        for us in ticks.take_while(|us| *us <= self.to_us).take(40) {
            let text = match lang.units {
                Units::Auto if step >= 100_000 => format!("{} s", number((us / 100_000) as i64, 1)),
                Units::Auto if step >= 1_000 => format!("{} ms", us / 1_000),
                _ => lang::time(us, lang),
            };
            let (x, half) = (self.x(us), TEXT.width(&text) / 2.0);
            if half <= 34.0 && x - half >= self.rect.x - 16.0 && x + half <= self.rect.right() + 10.0 {
                sheet.push(
                    line((x, self.rect.bottom() + 10.0), text, TEXT, Anchor::Middle)
                        .class("tick")
                        .fill(Paint::Muted),
                );
            }
        }
        if (self.from_us..=self.to_us).contains(&now_us) {
            let x = self.x(now_us);
            sheet.push(
                Item::line((x, self.rect.y), (x, self.rect.bottom()))
                    .class("cursor")
                    .stroke(Paint::Leader, 1.5),
            );
        }
    }
}

/// A label at the right of the plot.
struct End {
    /// The height of its line, and its own top.
    level: f64,
    y: f64,
    name: String,
    value: String,
    paint: Paint,
    is_series: bool,
}

pub(super) fn draw(sheet: &mut Sheet<'_>, plot: &Plot, mut rect: Rect) {
    sheet.occupy(rect);
    let (chart, right) = (&plot.chart, rect.right());
    let mut head = rect.take_top(TITLE_LINE);
    let used = sheet.write(head, &plot.title, TITLE, Anchor::Start, Paint::Ink);
    head.take_left(used + 10.0);
    if let Some(subtitle) = whole(&plot.subtitle, TEXT, head.width) {
        sheet.write(head, &subtitle.into(), TEXT, Anchor::Start, Paint::Muted);
    }
    let ends_width = (rect.width * 0.34).min(150.0);
    let is_low = rect.height < LOW_HEIGHT;
    let headroom = if is_low { 3.0 } else { HEADROOM };
    let area = Rect::new(
        rect.x + AXIS_WIDTH,
        rect.y + headroom,
        rect.width - AXIS_WIDTH - ends_width,
        rect.height - headroom - LINE - 2.0,
    );
    let axis = TimeAxis { from_us: chart.from_us, to_us: chart.to_us, rect: area };
    let is_visible = |point: &&(u64, Option<i64>)| (chart.from_us..=chart.to_us).contains(&point.0);
    let values =
        chart.series.iter().flat_map(|series| &series.points).filter(is_visible).filter_map(|point| point.1);
    let scale = Scale {
        title: chart.title.clone(),
        lowest: values.clone().fold(0, i64::min),
        highest: values.chain(plot.thresholds.iter().map(|threshold| threshold.value)).fold(1, i64::max),
    };
    let (lowest, highest) = scale.range_with(&sheet.view.scales);
    sheet.scales.push(scale);
    let bottom = if lowest < 0 { -ceiling(lowest.saturating_neg()) } else { 0 };
    let top = ceiling(highest);
    let y = |value: i64| {
        area.bottom()
            - area.height * (value.max(bottom) as f64 - bottom as f64) / (top as f64 - bottom as f64)
    };
    let amount = |value: i64| number(value, chart.decimals) + &plot.unit;

    sheet.last_plot = Some((rect, area));
    periods(sheet, plot, axis, !is_low);
    let third = if bottom < 0 { Some(bottom) } else { (top % 2 == 0).then_some(top / 2) };
    let is_apart = |value: &i64| (y(*value) - y(0)).abs() > LINE;
    for value in std::iter::once(top).chain(third).filter(is_apart).chain([0]) {
        let paint = if value == 0 { Paint::Absent } else { Paint::Hairline };
        sheet.push(
            Item::line((area.x, y(value)), (axis.x(sheet.frame.stage.now_us), y(value))).stroke(paint, 1.0),
        );
        let tick = TEXT.fit(&number(value, chart.decimals), AXIS_WIDTH - 4.0);
        sheet.push(
            line((area.x - 4.0, y(value) - if value == 0 { 2.0 } else { 0.0 }), tick, TEXT, Anchor::End)
                .class("tick")
                .fill(Paint::Muted),
        );
    }
    axis.draw(sheet);
    // Until the window is full, the thresholds and the labels end at the cursor.
    let (mut ends, cursor) = (Vec::new(), axis.x(sheet.frame.stage.now_us));
    for threshold in &plot.thresholds {
        let (level, paint) = (y(threshold.value), Paint::text(threshold.tone));
        sheet.push(
            Item::line((area.x, level), (cursor + 4.0, level))
                .class("threshold")
                .stroke(paint, 1.3)
                .dash(2.0, 3.0),
        );
        ends.push(End {
            level,
            y: level,
            name: threshold.label.clone(),
            value: amount(threshold.value),
            paint,
            is_series: false,
        });
    }
    for series in &chart.series {
        let (mut path, mut pen, paint) = (Path::default(), None, Paint::line(series.tone));
        for (us, value) in series.points.iter().filter(is_visible) {
            let point = value.map(|value| (axis.x(*us), y(value)));
            match (pen, point) {
                (Some(_), Some(point)) => path.push(Segment::Line(point)),
                // The short stroke keeps a sample between two gaps visible.
                (None, Some(point)) => path.polyline([(point.0 - 1.5, point.1), point]),
                (_, None) => {}
            }
            pen = point;
        }
        let stroke = Item::path(path).class("series").stroke(paint, 2.0);
        sheet.push(if series.dashed { stroke.dash(5.0, 3.0) } else { stroke.round() });
        sheet.items.extend(pen.map(|last| Item::circle(last, 3.2).fill(paint)));
        let last = series.points.iter().rfind(is_visible).and_then(|(_, value)| *value);
        let value = last.map_or_else(|| word!(sheet.view.lang, "(no data)", "（无数据）").to_owned(), amount);
        ends.push(End {
            level: y(last.unwrap_or(0)),
            y: y(last.unwrap_or(0)),
            name: series.label.clone(),
            value,
            paint: Paint::text(series.tone),
            is_series: true,
        });
    }
    let left = cursor + 8.0;
    label_ends(sheet, ends, Rect::new(left, area.y - 4.0, right - left, area.height + 1.0));
}

fn periods(sheet: &mut Sheet<'_>, plot: &Plot, axis: TimeAxis, has_names: bool) {
    let (area, mut free_from) = (axis.rect, axis.rect.x);
    for (from_us, to_us, tone, text) in
        plot.chart.periods.iter().filter(|period| period.1 >= axis.from_us && period.0 <= axis.to_us)
    {
        let band =
            Rect::new(axis.x(*from_us), area.y, (axis.x(*to_us) - axis.x(*from_us)).max(1.5), area.height);
        sheet.push(band.item(0.0).class("period").fill(Paint::solid(*tone)).opacity(0.14).tooltip(text));
        let (width, end) = (TEXT.width(text), axis.x(sheet.frame.stage.now_us));
        let left = band.x.min(end - width);
        if has_names && left >= free_from {
            sheet.push(line((left, area.y - 7.0), text, TEXT, Anchor::Start).fill(Paint::text(*tone)));
            free_from = left + width + 6.0;
        }
    }
}

/// Writes each label as near to its line as the others allow.
fn label_ends(sheet: &mut Sheet<'_>, mut ends: Vec<End>, room: Rect) {
    ends.compact_sort_by_key(|end| !end.is_series);
    ends.truncate((room.height / LABEL_HEIGHT) as usize);
    ends.sort_by(|a, b| a.y.total_cmp(&b.y));
    let height = |end: &End| if TEXT.width(&end.name) + TEXT.width(&end.value) + 4.0 > room.width { 2.0 } else { 1.0 } * LABEL_HEIGHT;
    let may_wrap = ends.iter().map(height).sum::<f64>() <= room.height;
    let height = |end: &End| if may_wrap { height(end) } else { LABEL_HEIGHT };
    let mut floor = room.y;
    for end in &mut ends {
        end.y = (end.y - height(end) / 2.0).max(floor);
        floor = end.y + height(end);
    }
    let mut roof = room.bottom() + 3.0;
    for end in ends.iter_mut().rev() {
        end.y = end.y.min(roof - height(end));
        roof = end.y;
    }
    for end in &ends {
        let both = format!("{} {}", end.name, end.value);
        let lines = if height(end) > LABEL_HEIGHT {
            vec![end.name.as_str(), &end.value]
        } else {
            vec![both.as_str()]
        };
        let mut rest = Rect { y: end.y, ..room };
        let middle = end.y + height(end) / 2.0;
        if (middle - end.level).abs() > LABEL_HEIGHT / 2.0 {
            sheet.push(Item::line((room.x - 7.0, end.level), (room.x - 1.0, middle)).stroke(end.paint, 0.8));
        }
        for text in lines {
            let font = if end.is_series && BOLD.width(text) <= room.width { BOLD } else { TEXT };
            let label = crate::kit::picture::Label::or(text, if text == both { &end.name } else { text });
            sheet.write(rest.take_top(LABEL_HEIGHT), &label, font, Anchor::Start, end.paint);
        }
    }
}
