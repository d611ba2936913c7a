//! What the diagram shows at present, and where things are in it.

use std::rc::Rc;

use web_sys::Element;
use yew::{Callback, NodeRef};

use super::filters::Status;
use crate::scene::draw::diagram::{
    self as layout, Axes, Filter, Flow, FlowQuery, HEADER_HEIGHT as HEAD, Window,
};
use crate::scene::draw::{Item, Paint};
use crate::scene::model::{Arrow, Cause, Cone, Message, SpaceTime};
use crate::scene::{Lang, Selection};
use crate::sim::Address;
use crate::ui::canvas::{Canvas, Sketch};
use crate::ui::colours::Colours;
use crate::ui::dom::Room;
use crate::ui::words;

/// How far from a point a step may be to be meant, in pixels.
const REACH: f64 = 12.0;

/// The state of the diagram.
#[derive(Default)]
pub(crate) struct Diagram {
    /// The window, with what lies in and a little around it.
    pub window: Window,
    /// The colours.
    pub colours: Rc<Colours>,
    /// The chain of causes of the current step.
    pub causes: Rc<Vec<Cause>>,
    /// What led to the current step, and what came of it.
    pub cone: Rc<Cone>,
    /// The message that is chosen, if one is.
    pub chosen: Option<Message>,
    /// The party that is chosen, if one is.
    pub chosen_party: Option<Address>,
    /// Who acted in the current step.
    pub here: Option<Address>,
    /// The cursor position.
    pub cursor: u32,
    /// The stretch that is being marked, from one height to another in pixels.
    pub stretch: Option<(f64, f64)>,
    /// How many pixels a unit is.
    pub scale: f64,
    /// Its width.
    pub width: f64,
    /// Its height.
    pub height: f64,
    filter: Filter,
    /// The filter of the flow in the window.
    fetched_with: Filter,
    /// Whether the window has yet to reach the followed request.
    seeks_request: bool,
    report: Callback<Status>,
    canvas: Option<Canvas>,
    heads: Option<Canvas>,
    /// What the heads were painted from.
    heads_of: Option<Heads>,
    range: Option<Element>,
    range_text: String,
}

/// What the heads of the lanes depend on, besides the size. To write them takes longer than to paint all the rest, and
/// they seldom change.
#[derive(PartialEq)]
struct Heads {
    names: Vec<String>,
    chosen_party: Option<Address>,
    here: Option<Address>,
}

impl Diagram {
    /// The canvases are there, that of the diagram and that of the heads of its lanes, in this size.
    pub(crate) fn attach(&mut self, [canvas, heads]: [&NodeRef; 2], range: Option<Element>, room: Room) {
        let scale = room.scale.max(1.0);
        (self.scale, self.width, self.height) = (scale, room.width / scale, room.height / scale);
        self.canvas = Canvas::new(canvas, self.width, self.height, scale);
        self.heads = Canvas::new(heads, self.width, HEAD, scale);
        self.heads_of = None;
        self.range = range;
        self.range_text.clear();
    }

    /// The canvas is gone.
    pub(crate) fn detach(&mut self) {
        self.canvas = None;
        self.heads = None;
        self.range = None;
    }

    /// The colours are others.
    pub(crate) fn recolour(&mut self, colours: Rc<Colours>) {
        self.colours = colours;
        self.heads_of = None;
    }

    /// Forgets the window and the request of the former run.
    pub(crate) fn reset(&mut self) {
        (self.window, self.filter.request_at, self.seeks_request) = (Window::default(), None, false);
    }

    /// Follows the cursor again.
    pub(crate) fn follow(&mut self) {
        self.window.follow();
    }

    /// The reader's choice of messages.
    pub(crate) fn filter(&self) -> Filter {
        self.filter
    }

    pub(super) fn toggle_heartbeats(&mut self) {
        self.filter.hides_heartbeats ^= true;
    }

    /// Follows the request at the cursor, or returns to the cursor.
    pub(super) fn toggle_request(&mut self) {
        match self.filter.request_at.take() {
            Some(_) => self.follow(),
            None => self.show_request(self.cursor),
        }
    }

    /// Follows the request of this step, and scrolls to it.
    pub(super) fn show_request(&mut self, step: u32) {
        (self.filter.request_at, self.seeks_request) = (Some(step), true);
    }

    /// The reader has clicked this step. If a request is followed, it is that step's from now on.
    pub(super) fn pick_request(&mut self, step: u32) {
        self.filter.request_at = self.filter.request_at.and(Some(step));
    }

    /// Sends the status of the filters to this callback, now and whenever a flow arrives.
    pub(super) fn report_to(&mut self, report: Callback<Status>) {
        self.report = report;
        self.report();
    }

    fn report(&self) {
        let flow = self.window.flow();
        self.report.emit(Status {
            filter: self.filter,
            has_heartbeats: flow.has_heartbeats,
            has_clients: flow.data.lanes.iter().any(|lane| lane.address.node().is_none()),
            request: flow.request.clone(),
        });
    }

    /// Scrolls by so many pixels.
    pub(crate) fn scroll_pixels(&mut self, pixels: f64) {
        self.window.view.scroll(pixels / self.scale.max(1.0) / self.body());
    }

    /// Zooms around a height, in pixels.
    pub(crate) fn zoom_at(&mut self, factor: f64, y: f64) {
        self.window.view.zoom(factor, ((y / self.scale.max(1.0) - HEAD) / self.body()).clamp(0.0, 1.0));
    }

    /// Shows the stretch that was marked and nothing else; says whether there was one.
    pub(crate) fn show_stretch(&mut self) -> bool {
        let Some((top, bottom)) = self.stretch.take() else { return false };
        let part = |y: f64| ((y / self.scale.max(1.0) - HEAD) / self.body()).clamp(0.0, 1.0);
        let (from, length) = (part(top), part(bottom) - part(top));
        // From here on it stays where the reader has put it.
        self.window.view.scroll(0.0);
        // The one place that stays where it is when the stretch grows to the whole window.
        self.window.view.zoom(length, from / (1.0 - length).max(f64::EPSILON));
        true
    }

    fn body(&self) -> f64 {
        (self.height - HEAD).max(1.0)
    }

    /// The query for what lies in and around the window. Nothing where there is no canvas.
    pub(crate) fn wanted(&self) -> Option<FlowQuery> {
        self.canvas.as_ref()?;
        Some(FlowQuery::new(self.window.extent(), self.filter, self.window.now_us()))
    }

    /// Takes the answer to a query.
    pub(crate) fn take(&mut self, query: &FlowQuery, flow: Flow) {
        self.window.take(flow, self.height);
        self.fetched_with = query.filter;
        if self.seeks_request && query.filter == self.filter {
            self.seeks_request = !self.window.show_request();
        }
        self.report();
    }

    /// Whether the window or the filter has left what was fetched.
    pub(crate) fn is_stale(&self) -> bool {
        !self.window.is_covered() || self.fetched_with != self.filter || self.seeks_request
    }

    /// The cursor is at this moment. Returns whether the diagram is stale.
    pub(crate) fn present(&mut self, now_us: u64) -> bool {
        self.window.present(now_us);
        self.is_stale()
    }

    /// Whether anything was asked for yet.
    pub(crate) fn has_data(&self) -> bool {
        !self.data().lanes.is_empty()
    }

    fn data(&self) -> &SpaceTime {
        &self.window.flow().data
    }

    /// Paints.
    pub(crate) fn paint(&mut self, lang: Lang) {
        let Some(canvas) = &self.canvas else { return };
        let mut diagram =
            layout::Diagram::of_flow(self.window.flow(), self.axes(), self.window.now_us(), lang);
        diagram.causes = &self.causes;
        diagram.cone = Some(&self.cone);
        diagram.selected_message = self.chosen.as_ref();
        diagram.selected_party = self.chosen_party;
        diagram.acting = self.here;
        let mut body = diagram.body();
        if let Some((top, bottom)) = self.stretch {
            let band = Item::rect((0.0, top / self.scale), self.width, (bottom - top) / self.scale, 0.0);
            body.push(band.fill(Paint::Cursor).opacity(0.18));
        }
        canvas.show(self.sketch(&body));
        let heads_of = Some(Heads {
            names: self.data().lanes.iter().map(|lane| lane.name.clone()).collect(),
            chosen_party: self.chosen_party,
            here: self.here,
        });
        if let Some(heads) = &self.heads
            && self.heads_of != heads_of
        {
            heads.show(self.sketch(&diagram.header()));
            self.heads_of = heads_of;
        }
    }

    /// Writes which stretch of time is shown. Not in every frame: the page is laid out for it.
    pub(crate) fn write_range(&mut self, lang: Lang) {
        let (from_us, to_us) = self.window.range_us();
        let range = words::range(from_us, to_us, lang);
        if let Some(element) = &self.range
            && range != self.range_text
        {
            element.set_text_content(Some(&range));
            self.range_text = range;
        }
    }

    /// What is chosen.
    pub(crate) fn choose(&mut self, selection: Option<Selection>, messages: &[Message]) {
        self.chosen_party = match selection {
            Some(Selection::Party(address)) => Some(address),
            _ => None,
        };
        self.chosen = match selection {
            Some(Selection::Message(id)) => messages.iter().find(|message| message.id == id).cloned(),
            _ => None,
        };
    }

    fn axes(&self) -> Axes {
        self.window.axes((self.width, self.height))
    }

    fn sketch(&self, items: &[Item]) -> Sketch {
        let mut sketch = Sketch::new();
        sketch.items(items, self.window.now_us(), &self.colours);
        sketch
    }

    /// The first and the last step that are seen in the window, by the ends of its messages.
    pub(crate) fn steps_shown(&self) -> Option<(u32, u32)> {
        let (from_us, to_us) = self.window.range_us();
        let (mut first, mut last) = (u32::MAX, 0);
        for arrow in &self.data().arrows {
            for (time_us, step) in
                [(arrow.sent_us, Some(arrow.sent_step)), (arrow.end_us, arrow.received_step)]
            {
                if let Some(step) = step
                    && (from_us..=to_us).contains(&time_us)
                {
                    (first, last) = (first.min(step), last.max(step));
                }
            }
        }
        (first < last).then_some((first, last))
    }

    /// The step at a point: the nearest end of an arrow, else the nearest mark, else the last step before.
    pub(crate) fn step_at(&self, (x, y): (f64, f64)) -> Option<(u32, Address)> {
        let (x, y) = (x / self.scale.max(1.0), y / self.scale.max(1.0));
        let axes = self.axes();
        let mut best: Option<(f64, u32, Address)> = None;
        let mut offer = |address: Address, time_us: u64, step: u32| {
            let Some(at_x) = axes.x(address) else { return };
            let far = (at_x - x).hypot(axes.y(time_us) - y);
            if far < REACH && best.is_none_or(|(known, ..)| far < known) {
                best = Some((far, step, address));
            }
        };
        for arrow in &self.data().arrows {
            offer(arrow.from, arrow.sent_us, arrow.sent_step);
            if let Some(step) = arrow.received_step {
                offer(arrow.to, arrow.end_us, step);
            }
        }
        for mark in &self.data().marks {
            if let Some(address) = mark.address {
                offer(address, mark.time_us, mark.step);
            }
        }
        if best.is_none() {
            // Somewhere on the line of a message: what it led to.
            let on_line = self.data().arrows.iter().find(|arrow| Self::distance(&axes, arrow, (x, y)) < 5.0);
            return on_line.map(|arrow| match arrow.received_step {
                Some(step) => (step, arrow.to),
                None => (arrow.sent_step, arrow.from),
            });
        }
        best.map(|(_, step, address)| (step, address))
    }

    fn distance(axes: &Axes, arrow: &Arrow, (x, y): (f64, f64)) -> f64 {
        let (Some(x1), Some(x2)) = (axes.x(arrow.from), axes.x(arrow.to)) else { return f64::INFINITY };
        let (y1, y2) = (axes.y(arrow.sent_us), axes.y(arrow.end_us));
        let (dx, dy) = (x2 - x1, y2 - y1);
        let part = (((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy).max(1.0)).clamp(0.0, 1.0);
        (x1 + part * dx - x).hypot(y1 + part * dy - y)
    }
}
