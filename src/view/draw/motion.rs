//! Animation as a function of time, so that a back end draws frames without asking the engine. The clock is
//! virtual time, or screen time while a beat is shown.

use serde::{Deserialize, Serialize};

use super::path::{Path, Point, lerp, snap};
use super::sparse::serialize_sparsely;

/// What a [`Motion`] animates.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Effect {
    /// The item's position is [`Motion::position`].
    Travel,
    /// The item is a path, and its outline is [`Motion::trail`].
    Trail,
    /// The item is a path, and only the first `1 - progress` of its length is stroked.
    Countdown,
}

/// An animation between two times. Outside that interval it holds its first or last state.
#[derive(Clone, PartialEq, Debug, Deserialize)]
#[non_exhaustive]
pub struct Motion {
    /// What is animated.
    pub effect: Effect,
    /// Waypoints, reached at equal time intervals. Empty for a countdown.
    pub points: Vec<Point>,
    /// The start time in µs.
    pub from_us: u64,
    /// The end time in µs.
    pub to_us: u64,
    /// The progress at the start and at the end, if not 0 and 1.
    pub(crate) span: Option<(f64, f64)>,
    /// The progress at the start of an animation that repeats forever.
    pub(crate) phase: Option<f64>,
}

serialize_sparsely!(Motion { effect, points, from_us, to_us, span unless Option::is_none, phase unless Option::is_none });

impl Motion {
    /// An animation along these waypoints.
    pub fn new(effect: Effect, points: &[Point], from_us: u64, to_us: u64) -> Motion {
        Motion {
            effect,
            points: points.iter().map(|(x, y)| (snap(*x), snap(*y))).collect(),
            from_us,
            to_us,
            span: None,
            phase: None,
        }
    }

    pub(crate) fn between(self, span: (f64, f64)) -> Motion {
        Motion { span: Some(span), ..self }
    }

    pub(crate) fn looping(self, phase: f64) -> Motion {
        Motion { phase: Some(phase), ..self }
    }

    /// How far the animation has run, from 0 to 1.
    pub fn progress(&self, time_us: u64) -> f64 {
        let elapsed = time_us.saturating_sub(self.from_us) as f64
            / self.to_us.saturating_sub(self.from_us).max(1) as f64;
        let (from, to) = self.span.unwrap_or((0.0, 1.0));
        match self.phase {
            Some(phase) => (phase + elapsed).fract(),
            None if time_us >= self.to_us => to,
            None => from + (to - from) * elapsed,
        }
    }

    /// The position at this time.
    pub fn position(&self, time_us: u64) -> Point {
        along(&self.points, self.progress(time_us))
    }

    /// The route travelled up to this time.
    pub fn trail(&self, time_us: u64) -> Path {
        let passed = (self.progress(time_us) * self.points.len().saturating_sub(1) as f64).ceil() as usize;
        Path::through(self.points.iter().copied().take(passed).chain([self.position(time_us)]))
    }
}

/// The position at a fraction of a list of waypoints.
pub(super) fn along(points: &[Point], fraction: f64) -> Point {
    let legs = fraction * points.len().saturating_sub(1) as f64;
    match points.get(legs as usize..) {
        Some([from, to, ..]) => lerp(*from, *to, legs.fract()),
        _ => points.last().copied().unwrap_or_default(),
    }
}
