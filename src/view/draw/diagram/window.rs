//! A window on a message flow that scrolls and zooms in folded time.

use super::{Axes, Extent, Flow, initial_rows};
use crate::viewport::Viewport;

/// How much is fetched beyond each edge, as a part of the window, so that not every move needs a query.
const MARGIN: f64 = 0.5;

/// A viewport with the flow that it shows.
#[derive(Default)]
pub struct Window {
    /// The position and zoom, in folded time.
    pub view: Viewport,
    flow: Flow,
    now_us: u64,
    is_fitted: bool,
}

impl Window {
    /// The flow that was last taken.
    pub fn flow(&self) -> &Flow {
        &self.flow
    }

    /// The time of the cursor, in µs.
    pub fn now_us(&self) -> u64 {
        self.now_us
    }

    /// Moves the cursor, and the window if it follows the cursor.
    pub fn present(&mut self, now_us: u64) {
        self.now_us = now_us;
        self.flow.scale.extend_to(now_us);
        self.view.present(self.flow.scale.fold(now_us));
    }

    /// Follows the cursor from now on.
    pub fn follow(&mut self) {
        self.view.follow(self.flow.scale.fold(self.now_us));
    }

    /// The virtual times of the top and bottom edges, in µs.
    pub fn range_us(&self) -> (u64, u64) {
        (self.flow.scale.unfold(self.view.from_us()), self.flow.scale.unfold(self.view.to_us()))
    }

    /// Whether the flow reaches both edges.
    pub fn is_covered(&self) -> bool {
        let (from_us, to_us) = self.range_us();
        self.is_fitted && self.flow.from_us <= from_us && to_us <= self.flow.to_us
    }

    /// The part of the run to ask for.
    pub fn extent(&self) -> Extent {
        let (view, scale) = (&self.view, &self.flow.scale);
        let time_us = if view.follows() { self.now_us } else { self.range_us().0 };
        let (part, rows) = (view.part(scale.fold(time_us)), view.span_us() / scale.row_us());
        Extent::Around {
            time_us,
            rows_before: (part + MARGIN) * rows,
            rows_after: (1.0 - part + MARGIN) * rows,
        }
    }

    /// Takes the answer to a query. The top edge stays at its virtual time, unless the window follows the cursor. The first
    /// flow sets the zoom for a diagram of this height.
    pub fn take(&mut self, flow: Flow, height: f64) {
        let (from_us, _) = self.range_us();
        self.flow = flow;
        let is_fitted = std::mem::replace(&mut self.is_fitted, true);
        let span_us =
            if is_fitted { self.view.span_us() } else { initial_rows(height) * self.flow.scale.row_us() };
        self.view.place(self.flow.scale.fold(from_us), span_us);
        self.present(self.now_us);
    }

    /// Scrolls to the followed request unless it is in view, and zooms out if it is too long. Returns whether that is
    /// final: the length of a request is known only once the flow covers it.
    pub fn show_request(&mut self) -> bool {
        let Flow { request: Some(request), scale, from_us, to_us, .. } = &self.flow else { return true };
        let end_us = request.answered_us.unwrap_or(request.sent_us);
        let (top_us, bottom_us) = (scale.fold(request.sent_us), scale.fold(end_us));
        if self.view.from_us() <= top_us && bottom_us <= self.view.to_us() {
            return true;
        }
        let margin_us = 1.5 * scale.row_us();
        let is_known = *from_us <= request.sent_us && end_us <= *to_us;
        let needed_us = bottom_us - top_us + 2.0 * margin_us;
        // Unknown breaks would make the request seem far too long, so the window only doubles until it is covered.
        let span_us = match self.view.span_us() {
            span_us if is_known => span_us.max(needed_us),
            span_us if (*from_us..=*to_us).contains(&request.sent_us) => {
                needed_us.clamp(span_us, 2.0 * span_us)
            }
            span_us => span_us,
        };
        self.view.scroll(0.0);
        self.view.place(top_us - margin_us, span_us);
        is_known
    }

    /// The axes of a diagram of this size.
    pub fn axes(&self, size: (f64, f64)) -> Axes {
        Axes::new(&self.flow.data.lanes, size, self.view.from_us(), self.view.span_us())
            .folded(&self.flow.scale)
    }
}
