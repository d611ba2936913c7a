//! Line charts side by side, between the nodes and the legend.

use super::glyphs::{SMALL, SMALL_BOLD};
use super::layout::StageLayout;
use super::numbers::{ceiling, number};
use crate::kit::chart::{Chart, Series};
use crate::lang::Lang;
use crate::list::{Anchor, Item};
use crate::palette::Paint;
use crate::path::{Path, Point, Segment};
use crate::{lang, say};

const CHARTS_MAX: usize = 3;
const WIDTH_MIN: f64 = 225.0;
const MARGIN: f64 = 6.0;
/// The height of a line of text.
const LINE: f64 = 14.0;
/// The width of the value axis' labels.
const AXIS: f64 = 33.0;
/// The width of a series' symbol with the space after it, and the space between entries of the legend.
const SYMBOL: f64 = 15.0;
const GAP: f64 = 8.0;
/// The legend and the time axis give way until the plot has this height.
const PLOT_HEIGHT_MIN: f64 = 34.0;

/// The height that charts take from a stage. A very low stage has none.
pub(super) fn height(stage_height: f64) -> f64 {
    if stage_height < 190.0 { 0.0 } else { (stage_height * 0.3).clamp(72.0, 160.0) }
}

pub(super) fn charts(layout: &StageLayout, charts: &[Chart], lang: Lang) -> Vec<Item> {
    let (top, height) = (layout.room.1 + layout.timeline_height, layout.charts_height);
    let count = ((layout.size.0 / WIDTH_MIN) as usize).clamp(1, CHARTS_MAX).min(charts.len());
    let stride = layout.size.0 / count as f64;
    if height == 0.0 || stride < 120.0 {
        return Vec::new();
    }
    let size = (stride - 3.0 * MARGIN, height - MARGIN);
    let shown = charts.iter().take(count);
    // All plots start at one height, below the longest legend.
    let lines = shown.clone().map(|chart| header(chart, size, lang).1).fold(1.0, f64::max);
    let draw = |(at, chart): (usize, &Chart)| {
        let (mut items, _, summary) = header(chart, size, lang);
        plot(chart, lines * LINE + 8.0, size, lang, &mut items);
        let group = Item::group(items).key(format!("chart{at}")).class("line-chart").tooltip(summary);
        group.at((at as f64 * stride + MARGIN, top + MARGIN))
    };
    shown.enumerate().map(draw).collect()
}

/// The title and the legend, the number of lines that they take, and the same as a tooltip.
fn header(chart: &Chart, (width, height): Point, lang: Lang) -> (Vec<Item>, f64, String) {
    let title = SMALL_BOLD.fit(&chart.title, width);
    let (mut x, mut line) = (SMALL_BOLD.width(&title) + GAP, 0.0);
    let mut items = vec![Item::text((0.0, 10.0), title, SMALL_BOLD, Anchor::Start).class("title")];
    let lines_max = ((height - PLOT_HEIGHT_MIN) / LINE).floor().clamp(1.0, 3.0);
    let (mut summary, mut omitted) = (chart.title.clone(), 0);
    // Values get a fixed width, so that the entries stay in place while they change.
    let needs = |series: &Series| SYMBOL + SMALL.width(&series.label) + 4.0 + SMALL_BOLD.width("0.00");
    if x + chart.series.iter().map(|series| needs(series) + GAP).sum::<f64>() - GAP > width
        && chart.series.iter().map(|series| needs(series) + GAP).sum::<f64>() - GAP <= width
    {
        x = width;
    }
    for series in &chart.series {
        let last = series.points.last().and_then(|(_, value)| *value);
        let value = last.map_or_else(|| "–".to_owned(), |value| number(value, chart.decimals));
        summary += &say!(lang, "; {}: {value}", "；{}：{value}", series.label);
        if x + needs(series) > width && line + 1.0 < lines_max {
            (x, line) = (0.0, line + 1.0);
        }
        let label_end = x + SYMBOL + SMALL.width(&series.label) + 4.0;
        let end = (x + needs(series)).max(label_end + SMALL_BOLD.width(&value));
        if end > width + GAP {
            omitted += 1;
            continue;
        }
        let y = line * LINE + 10.0;
        let parts = vec![
            stroked(Item::line((x, y - 4.0), (x + SYMBOL - 4.0, y - 4.0)), series),
            Item::text((x + SYMBOL, y), &series.label, SMALL, Anchor::Start).fill(Paint::Muted),
            Item::text((label_end, y), value, SMALL_BOLD, Anchor::Start).class("value"),
        ];
        items.push(Item::group(parts).class("series-name"));
        x = (x + needs(series) + GAP).max(end + 2.0);
    }
    let more = format!("+{omitted}");
    if omitted > 0 && x + SMALL.width(&more) <= width + GAP {
        items.push(Item::text((x, line * LINE + 10.0), more, SMALL, Anchor::Start).fill(Paint::Muted));
    }
    (items, line + 1.0, summary)
}

fn stroked(item: Item, series: &Series) -> Item {
    let item = item.stroke(Paint::line(series.tone), 1.7);
    if series.dashed { item.dash(4.0, 3.0) } else { item.round() }
}

/// Adds the axes, the shaded periods, the threshold and the lines.
fn plot(chart: &Chart, top: f64, (right, height): Point, lang: Lang, items: &mut Vec<Item>) {
    let has_times = height - top - LINE >= PLOT_HEIGHT_MIN;
    let bottom = height - if has_times { LINE } else { 5.0 };
    let window = chart.from_us..=chart.to_us;
    let visible = |point: &&(u64, Option<i64>)| window.contains(&point.0);
    let values = chart.series.iter().flat_map(|series| &series.points).filter(visible);
    let ceiling = ceiling(values.filter_map(|point| point.1).chain(chart.threshold).fold(1, i64::max));
    let span = chart.to_us.saturating_sub(chart.from_us).max(1) as f64;
    let x = |us: u64| AXIS + (right - AXIS) * (us.saturating_sub(chart.from_us) as f64 / span).min(1.0);
    let y = |value: i64| bottom - (bottom - top) * value.max(0) as f64 / ceiling as f64;
    let text = |at: Point, text: String, anchor| Item::text(at, text, SMALL, anchor).fill(Paint::Muted);

    // This rectangle also gives the chart's tooltip an area.
    items.push(
        Item::rect((AXIS, top), right - AXIS, bottom - top, 0.0).class("plot-area").fill(Paint::Raised),
    );
    for (from_us, to_us, tone, hint) in &chart.periods {
        if *to_us >= chart.from_us && *from_us <= chart.to_us {
            let band = Item::rect((x(*from_us), top), (x(*to_us) - x(*from_us)).max(1.5), bottom - top, 0.0);
            items.push(band.class("period").fill(Paint::solid(*tone)).opacity(0.2).tooltip(hint));
        }
    }
    let middle = (ceiling % 2 == 0 && bottom - top >= 40.0).then_some(ceiling / 2);
    for value in [0, ceiling].into_iter().chain(middle) {
        let line = Item::line((AXIS, y(value)), (right, y(value)));
        items.push(line.stroke(if value == 0 { Paint::Edge } else { Paint::Hairline }, 1.0));
        let tick = SMALL.fit(&number(value, chart.decimals), AXIS + MARGIN - 4.0);
        items.push(text((AXIS - 4.0, y(value) + 3.5), tick, Anchor::End).class("tick"));
    }
    if has_times {
        for (us, anchor) in [(chart.from_us, Anchor::Start), (chart.to_us, Anchor::End)] {
            let time = match lang.units {
                lang::Units::Auto if span >= 1e6 => format!("{}.{} s", us / 1_000_000, us / 100_000 % 10),
                _ => lang::time(us, lang),
            };
            items.push(text((x(us), bottom + 12.5), SMALL.fit(&time, (right - AXIS) / 2.0), anchor));
        }
    }
    if let Some(value) = chart.threshold {
        let line = Item::line((AXIS, y(value)), (right, y(value))).class("threshold");
        items.push(line.stroke(Paint::Muted, 1.2).dash(1.5, 3.0));
    }
    for series in &chart.series {
        let (mut path, mut pen) = (Path::default(), None);
        for (us, value) in series.points.iter().filter(visible) {
            let point = value.map(|value| (x(*us), y(value)));
            match (pen, point) {
                (Some(_), Some(point)) => path.push(Segment::Line(point)),
                // The short stroke keeps a sample between two gaps visible.
                (None, Some(point)) => path.polyline([(point.0 - 1.0, point.1), point]),
                (_, None) => {}
            }
            pen = point;
        }
        items.push(stroked(Item::path(path), series).class("series"));
        items.extend(pen.map(|last| Item::circle(last, 2.4).fill(Paint::line(series.tone))));
    }
}
