//! The layout of the space-time diagram: one lane for each party, with time running down.

mod arrows;
mod axes;
mod flow;
mod grid;
mod labels;
#[cfg(test)]
mod tests;
mod time_scale;
mod window;

pub use axes::{Axes, HEADER_HEIGHT};
pub use flow::{Extent, Filter, Flow, FlowQuery, RequestPath, initial_rows};
pub use time_scale::{Activity, TimeScale};
pub use window::Window;

use super::{Anchor, DisplayList, Font, Item, Layer, Paint, Path, Point};
use crate::lang::Lang;
use crate::lang::time;
use crate::model::{Cause, Cone, MarkKind, Message, SpaceTime, Stage, Tone};
use crate::sim::Address;
use crate::word;

/// The most arrows that an interactive diagram requests.
pub const ARROWS_MAX: u32 = 1_500;

const FONT: Font = Font { size: 12.0, weight: 500 };

/// With more lanes than this, they are drawn thin.
const WIDE_LANES_MAX: usize = 30;

/// The widest lane name.
const NAME_WIDTH_MAX: f64 = 76.0;

/// What a diagram shows.
#[non_exhaustive]
pub struct Diagram<'a> {
    data: &'a SpaceTime,
    axes: Axes,
    now_us: u64,
    lang: Lang,
    names: &'a [String],
    request: Option<&'a RequestPath>,
    /// The chain of causes of the current step, latest first.
    pub causes: &'a [Cause],
    /// The causal past and future of the current step.
    pub cone: Option<&'a Cone>,
    /// The selected message.
    pub selected_message: Option<&'a Message>,
    /// The selected party.
    pub selected_party: Option<Address>,
    /// The party that acted in the current step.
    pub acting: Option<Address>,
}

/// Gives each lane the name that its party has on the stage.
pub fn name_lanes(data: &mut SpaceTime, stage: &Stage) {
    for lane in &mut data.lanes {
        if let Some(party) = stage.parties.iter().find(|party| party.address == lane.address) {
            lane.name.clone_from(&party.name);
        }
    }
}

fn label(at: Point, text: impl Into<String>, paint: Paint) -> Item {
    Item::text(at, text, FONT, Anchor::Start).fill(paint)
}

impl<'a> Diagram<'a> {
    /// A diagram with its cursor at `now_us` and nothing highlighted.
    pub fn new(data: &'a SpaceTime, axes: Axes, now_us: u64, lang: Lang) -> Diagram<'a> {
        let (causes, cone, selected_message, selected_party, acting) = Default::default();
        let (names, request) = Default::default();
        Diagram {
            data,
            axes,
            now_us,
            lang,
            names,
            request,
            causes,
            cone,
            selected_message,
            selected_party,
            acting,
        }
    }

    /// The same with the names of the messages, and with the flow's request emphasized.
    pub fn of_flow(flow: &'a Flow, axes: Axes, now_us: u64, lang: Lang) -> Diagram<'a> {
        let diagram = Diagram::new(&flow.data, axes, now_us, lang);
        Diagram { names: &flow.names, request: flow.request.as_ref(), ..diagram }
    }

    /// The whole picture, labelled with its time range.
    pub fn list(&self) -> DisplayList {
        let Axes { width, height, .. } = self.axes;
        let (from_us, to_us) = self.axes.range_us();
        let [from, to] = [from_us, to_us].map(|time_us| time(time_us, self.lang));
        let mut list = DisplayList::new(width, height, format!("{from} – {to}"));
        list.now_us = self.now_us;
        list.layers = vec![Layer::new("body", self.body()), Layer::new("header", self.header())];
        list
    }

    /// Everything below the lane names.
    pub fn body(&self) -> Vec<Item> {
        let mut items = Vec::new();
        self.partitions(&mut items);
        self.grid(&mut items);
        self.lanes(&mut items);
        self.breaks(&mut items);
        self.arrows(&mut items);
        self.highlights(&mut items);
        if self.request.is_none() {
            self.cause_chain(&mut items);
        }
        let mut marks = Vec::new();
        self.marks(&mut marks);
        let labels = self.labels(items.iter().chain(&marks));
        items.extend(labels.into_iter().chain(marks));
        items.extend(self.cursor());
        items
    }

    /// As many lane names as fit, on a background that hides what the body draws above the window.
    pub fn header(&self) -> Vec<Item> {
        let lanes = || self.data.lanes.iter().enumerate();
        let widest = lanes().map(|(_, lane)| FONT.width(&lane.name)).fold(0.0, f64::max).min(NAME_WIDTH_MAX);
        let stride = (((widest + 5.0) / self.axes.lane_gap()).ceil() as usize).max(1);
        let emphasized: Vec<usize> = lanes()
            .filter(|(_, lane)| [self.selected_party, self.acting].contains(&Some(lane.address)))
            .map(|(index, _)| index)
            .collect();
        let mut items = vec![Item::rect((0.0, 0.0), self.axes.width, HEADER_HEIGHT, 0.0).fill(Paint::Paper)];
        for (index, lane) in lanes() {
            let x = self.axes.lane_x(index);
            let name = || Item::text((x, 16.0), FONT.fit(&lane.name, NAME_WIDTH_MAX), FONT, Anchor::Middle);
            if emphasized.contains(&index) {
                items.extend([name(), Item::rect((x - 9.0, 21.0), 18.0, 2.0, 0.0).fill(Paint::Ink)]);
            } else if index % stride == 0 && emphasized.iter().all(|other| other.abs_diff(index) >= stride) {
                items.push(name().fill(Paint::Muted));
            }
        }
        items
    }

    fn partitions(&self, items: &mut Vec<Item>) {
        let width = self.axes.width;
        // The left margin belongs to the time labels, if there are any.
        let (x, anchor) =
            if self.axes.has_times() { (width - 2.0, Anchor::End) } else { (2.0, Anchor::Start) };
        for (top, bottom) in self.data.cuts.iter().filter_map(|cut| self.axes.clip(cut.from_us, cut.to_us)) {
            items.push(Item::rect((0.0, top), width, bottom - top, 0.0).fill(Paint::Bad).opacity(0.08));
            if bottom - top > 18.0 {
                items.push(
                    Item::text((x, top + 13.0), word!(self.lang, "cut", "断网"), FONT, anchor)
                        .fill(Paint::Bad),
                );
            }
        }
    }

    fn lanes(&self, items: &mut Vec<Item>) {
        let thin = self.data.lanes.len() > WIDE_LANES_MAX;
        for (index, lane) in self.data.lanes.iter().enumerate() {
            let x = self.axes.lane_x(index);
            let line = |(top, bottom)| Item::line((x, top), (x, bottom));
            items.push(
                line((HEADER_HEIGHT, self.axes.height)).stroke(Paint::Lane, if thin { 1.0 } else { 3.0 }),
            );
            for span in &lane.spans {
                let Some(range) = self.axes.clip(span.from_us, span.to_us) else { continue };
                let band =
                    |width| line(range).stroke(Paint::solid(span.tone), if thin { 2.0 } else { width });
                match span.tone {
                    Tone::Absent => {
                        items.extend([line(range).stroke(Paint::Paper, 5.0), band(1.5).dash(1.5, 5.0)])
                    }
                    Tone::Leader | Tone::Contender | Tone::Bad => items.push(band(5.0)),
                    _ => items.push(band(3.0).opacity(0.45)),
                }
            }
        }
    }

    fn marks(&self, items: &mut Vec<Item>) {
        for mark in &self.data.marks {
            let y = self.axes.y(mark.time_us);
            if !self.axes.shows(y, y) {
                continue;
            }
            match mark.address.and_then(|address| self.axes.x(address)) {
                Some(x) => self.mark(mark.kind, (x, y), items),
                None if mark.kind == MarkKind::Network => {
                    items.push(
                        Item::line((0.0, y), (self.axes.width, y)).stroke(Paint::Bad, 1.0).dash(6.0, 4.0),
                    );
                }
                None => {}
            }
        }
    }

    fn mark(&self, kind: MarkKind, (x, y): Point, items: &mut Vec<Item>) {
        let polygon = |corners: &[Point]| {
            // One extra side, so that the first corner is joined too.
            Path::through(corners.iter().cycle().take(corners.len() + 2).map(|(dx, dy)| (x + dx, y + dy)))
        };
        let fault = |symbol: Path, text: &'static str| {
            let width = FONT.width(text);
            let left = if x + 11.0 + width > self.axes.width { x - 11.0 - width } else { x + 11.0 };
            [Item::path(symbol).stroke(Paint::Bad, 2.2), label((left, y + 4.0), text, Paint::Bad)]
        };
        match kind {
            MarkKind::Crash => {
                items.extend(fault(Path::cross((x, y), 6.0), word!(self.lang, "crash", "崩溃")))
            }
            MarkKind::Violation => {
                let triangle = polygon(&[(0.0, -7.0), (7.0, 6.0), (-7.0, 6.0)]);
                items.extend(fault(triangle, word!(self.lang, "violation", "违反")));
            }
            MarkKind::Restart => items.push(Item::circle((x, y), 5.0).stroke(Paint::Good, 2.2)),
            MarkKind::Network | MarkKind::Intervention => {
                items.push(Item::rect((x - 4.0, y - 4.0), 8.0, 8.0, 0.0).stroke(Paint::Ink, 2.2));
            }
            MarkKind::Milestone if self.axes.labelled => {
                let diamond = polygon(&[(0.0, -6.0), (6.0, 0.0), (0.0, 6.0), (-6.0, 0.0)]);
                items.push(Item::path(diamond).stroke(Paint::Ink, 1.4));
            }
            MarkKind::Milestone => {}
        }
    }

    fn cursor(&self) -> Option<Item> {
        let Axes { width, height, .. } = self.axes;
        let y = self.axes.y(self.now_us).round() + 0.5;
        if y < HEADER_HEIGHT || y > height {
            return None;
        }
        let text = time(self.now_us, self.lang);
        let pill = FONT.width(&text) + 12.0;
        let (left, top) = (width - pill - 2.0, (y - 10.0).min(height - 20.0).max(HEADER_HEIGHT));
        let parts = vec![
            Item::line((0.0, y), (width, y)).stroke(Paint::Cursor, 1.5),
            Item::rect((left, top), pill, 20.0, 5.0).fill(Paint::Cursor),
            Item::text((left + pill / 2.0, top + 14.0), text, FONT, Anchor::Middle).fill(Paint::OnCursor),
        ];
        Some(Item::group(parts).key("cursor").class("cursor"))
    }
}
