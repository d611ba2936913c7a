//! The timeline, tree and charts around the network. They are drawn as the same parts of a picture are.

use super::rect::Rect;
use super::sheet::Sheet;
use super::{containers, key};
use crate::frame::Frame;
use crate::kit::chart::Chart;
use crate::kit::picture::{Label, Part, Picture, Plot, Threshold};
use crate::list::{Item, Layer};
use crate::model::Tone;
use crate::stage::StageLayout;
use crate::stage::numbers::number;
use crate::view::View;
use crate::{Lang, say};

const MARGIN: f64 = 5.0;
const CHART_WIDTH_MIN: f64 = 250.0;
const CHARTS_MAX: usize = 3;
/// A smaller inset is left empty.
const SIZE_MIN: (f64, f64) = (90.0, 40.0);

pub(crate) fn layers(layout: &StageLayout, frame: &Frame, view: &View) -> Vec<Layer> {
    let (right, bottom) = layout.room;
    let width = layout.size.0;
    let mut layers = Vec::new();
    if let Some(timeline) = frame.annotations.timeline() {
        let part = Part::Timeline(Label::default(), timeline.clone());
        let rect = Rect::new(0.0, bottom, width, layout.timeline_height);
        layers.push(Layer::new("timeline", inset(part, rect, frame, view)));
    }
    if let Some(tree) = frame.annotations.tree() {
        let rect = Rect::new(right, 0.0, width - right, bottom);
        layers.push(Layer::new("tree", inset(Part::Tree(tree.clone()), rect, frame, view)));
    }
    let charts = frame.annotations.charts();
    let count = ((width / CHART_WIDTH_MIN) as usize).clamp(1, CHARTS_MAX).min(charts.len());
    if count > 0 && layout.charts_height > 0.0 {
        let mut rest = Rect::new(0.0, bottom + layout.timeline_height, width, layout.charts_height);
        let draw = |(at, chart): (usize, &Chart)| {
            let threshold =
                chart.threshold.map(|value| Threshold { value, label: String::new(), tone: Tone::Plain });
            let plot = Plot { thresholds: threshold.into_iter().collect(), ..Plot::new(chart.clone()) };
            let items = inset(Part::Plot(plot), rest.take_left(width / count as f64), frame, view);
            Item::group(items)
                .key(format!("chart{at}"))
                .class("line-chart")
                .tooltip(summary(chart, view.lang))
        };
        layers.push(Layer::new("charts", charts.iter().take(count).enumerate().map(draw).collect()));
    }
    layers
}

/// A part, and below it its key, if that leaves it half of the height.
fn inset(part: Part, rect: Rect, frame: &Frame, view: &View) -> Vec<Item> {
    if rect.width < SIZE_MIN.0 || rect.height < SIZE_MIN.1 {
        return Vec::new();
    }
    let mut rect = rect.inset(MARGIN, 0.0);
    let picture = Picture::new(part.into());
    let mut sheet = Sheet::new(frame, view, false);
    let (entries, last_row) = key::draw(&sheet, &picture, rect.width);
    let has_key = !entries.is_empty() && last_row.y <= rect.height / 2.0;
    rect.height -= if has_key { last_row.y } else { 0.0 };
    containers::draw(&mut sheet, &picture.root, rect);
    if has_key {
        // Only now does the key know which marks are present.
        let (entries, _) = key::draw(&sheet, &picture, rect.width);
        sheet.push(Item::group(entries).at((rect.x, rect.bottom() - key::ROW)));
    }
    sheet.items
}

/// Every last value, because a small chart has no room for all its labels.
fn summary(chart: &Chart, lang: Lang) -> String {
    chart.series.iter().fold(chart.title.clone(), |text, series| {
        let last = series.points.last().and_then(|(_, value)| *value);
        let value = last.map_or_else(|| "–".to_owned(), |value| number(value, chart.decimals));
        say!(lang, "{text}; {}: {value}", "{text}；{}：{value}", series.label)
    })
}
