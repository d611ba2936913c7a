//! Maps parties to x and virtual time to y.

use super::time_scale::{Break, TimeScale};
use crate::model::LaneView;
use crate::sim::Address;

/// The height of the row of lane names.
pub const HEADER_HEIGHT: f64 = 26.0;

/// The space left of the first lane, without and with time labels.
const LEFT: f64 = 34.0;
const LEFT_LABELLED: f64 = 82.0;

/// The space right of the last lane, where the cursor's label is.
const RIGHT: f64 = 46.0;

/// The space below a labelled window, so that a mark at its very end is not cut off.
const FOOTER_HEIGHT: f64 = 14.0;

/// The coordinate system of a diagram.
#[derive(Clone, Debug)]
pub struct Axes {
    pub(super) width: f64,
    pub(super) height: f64,
    pub(super) from_us: f64,
    pub(super) span_us: f64,
    pub(super) labelled: bool,
    /// With a scale, `from_us` and `span_us` are in its folded time.
    scale: Option<TimeScale>,
    /// Lane indices, sorted by address.
    lanes: Vec<(Address, usize)>,
}

impl Axes {
    /// Axes of this size for the window that starts at `from_us`.
    pub fn new(lanes: &[LaneView], (width, height): (f64, f64), from_us: f64, span_us: f64) -> Axes {
        let mut lanes: Vec<_> = lanes.iter().map(|lane| lane.address).zip(0..).collect();
        lanes.sort_unstable();
        Axes { width, height, from_us, span_us: span_us.max(1.0), labelled: false, scale: None, lanes }
    }

    /// Adds time labels and milestones, for a diagram without the workbench's timeline beside it.
    pub fn labelled(self) -> Axes {
        Axes { labelled: true, ..self }
    }

    /// Reads the window as folded time of this scale. Time is then no longer linear, so it is always labelled.
    pub fn folded(self, scale: &TimeScale) -> Axes {
        Axes { scale: Some(scale.clone()), ..self }
    }

    pub(super) fn has_times(&self) -> bool {
        self.labelled || self.scale.is_some()
    }

    /// The virtual times of the window's edges.
    pub(super) fn range_us(&self) -> (u64, u64) {
        let unfold = |at_us: f64| self.scale.as_ref().map_or(at_us as u64, |scale| scale.unfold(at_us));
        (unfold(self.from_us), unfold(self.from_us + self.span_us))
    }

    /// The breaks that reach into the window.
    pub(super) fn breaks(&self) -> impl Iterator<Item = &Break> {
        let (from_us, to_us) = self.range_us();
        let all = self.scale.iter().flat_map(TimeScale::breaks);
        all.filter(move |gap| from_us < gap.to_us && gap.from_us < to_us)
    }

    /// The position of a party's lane.
    pub fn x(&self, address: Address) -> Option<f64> {
        let at = self.lanes.binary_search_by_key(&address, |(lane, _)| *lane).ok()?;
        self.lanes.get(at).map(|(_, index)| self.lane_x(*index))
    }

    /// The position of a time.
    pub fn y(&self, time_us: u64) -> f64 {
        let body = self.height - HEADER_HEIGHT - if self.labelled { FOOTER_HEIGHT } else { 0.0 };
        let folded_us = self.scale.as_ref().map_or(time_us as f64, |scale| scale.fold(time_us));
        HEADER_HEIGHT + (folded_us - self.from_us) / self.span_us * body.max(1.0)
    }

    pub(super) fn lane_x(&self, index: usize) -> f64 {
        self.left() + self.lane_gap() * index as f64
    }

    pub(super) fn lane_gap(&self) -> f64 {
        (self.width - self.left() - RIGHT).max(1.0) / (self.lanes.len() as f64 - 1.0).max(1.0)
    }

    fn left(&self) -> f64 {
        if self.has_times() { LEFT_LABELLED } else { LEFT }
    }

    /// The top and bottom of the visible part of an interval.
    pub(super) fn clip(&self, from_us: u64, to_us: u64) -> Option<(f64, f64)> {
        let (top, bottom) = (self.y(from_us).max(HEADER_HEIGHT), self.y(to_us).min(self.height));
        (bottom > top).then_some((top, bottom))
    }

    /// Whether anything between two heights can be seen, allowing for the size of a mark.
    pub(super) fn shows(&self, top: f64, bottom: f64) -> bool {
        bottom >= HEADER_HEIGHT - 10.0 && top <= self.height + 10.0
    }
}
