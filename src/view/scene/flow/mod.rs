//! The message flow of a recording: its arrows, filtered for the reader, and the idle time between them.

pub(crate) mod heartbeats;
mod pace;
mod request;

pub(crate) use pace::row_us;

use self::heartbeats::Heartbeats;
use super::diagram;
use super::draw::diagram::{Activity, Extent, Flow, FlowQuery, RequestPath, TimeScale};
use super::model::Arrow;
use super::portray::Portray;
use crate::sim::Recording;

/// How many steps on either side of a moment are searched for idle time: more only while the window is not full.
const SEARCHED_STEPS: [u32; 4] = [256, 1_024, 4_096, 16_384];

/// How often a picture of a fixed range shortens its rows to fill the room that folding has freed.
const REFINEMENTS: usize = 3;

/// Decides which messages are drawn.
struct Sieve<'a, P: Portray> {
    recording: &'a Recording<P>,
    hidden: Option<&'a Heartbeats>,
    request: Option<&'a RequestPath>,
}

impl<P: Portray> Sieve<'_, P> {
    fn is_followed(&self, arrow: &Arrow) -> bool {
        self.request.is_some_and(|request| request.includes(arrow))
    }

    fn shows(&self, arrow: &Arrow) -> bool {
        self.hidden.is_none_or(|hidden| !hidden.includes(self.recording, arrow)) || self.is_followed(arrow)
    }

    /// What is drawn between two cursor positions. Both ends count as activity, because nothing beyond them is examined.
    fn activities(&self, first: u32, last: u32) -> Vec<Activity> {
        let recording = self.recording;
        let (from_us, to_us) = (recording.time_at(first), recording.time_at(last));
        let arrows = diagram::arrows(recording, from_us, to_us, to_us).filter(|arrow| self.shows(arrow));
        let end_us = Some(to_us).filter(|_| last < recording.steps());
        // A long flight must not suggest that the unexamined time around it is idle.
        let flight = |arrow: Arrow| Activity {
            from_us: arrow.sent_us.max(from_us),
            to_us: arrow.end_us.min(end_us.unwrap_or(u64::MAX)).max(from_us),
        };
        let mut activities: Vec<_> = arrows.map(flight).collect();
        let marks = diagram::marks(recording, first, to_us, false).into_iter().map(|mark| mark.time_us);
        let changes = recording.lane_changes().skip_while(|change| change.step < first);
        let changes = changes.take_while(|change| change.step < last).map(|change| change.time_us);
        activities.extend(marks.chain(changes).chain([from_us]).chain(end_us).map(Activity::at));
        activities
    }

    /// The scale around a moment, searched far enough to cover so much folded time before and after it.
    fn scale_around(&self, row_us: u64, time_us: u64, [before_us, after_us]: [f64; 2]) -> TimeScale {
        let (recording, steps) = (self.recording, self.recording.steps());
        let middle = recording.steps_at(time_us);
        let mut scale = TimeScale::default();
        for reach in SEARCHED_STEPS {
            let (first, last) = (middle.saturating_sub(reach), middle.saturating_add(reach).min(steps));
            scale = TimeScale::new(row_us, self.activities(first, last));
            if last == steps {
                scale = scale.ending_at(recording.head().now_us());
            }
            let distance_us = |step| (scale.fold(recording.time_at(step)) - scale.fold(time_us)).abs();
            if (first == 0 || distance_us(first) >= before_us)
                && (last == steps || distance_us(last) >= after_us)
            {
                break;
            }
        }
        scale
    }

    /// The scale for a picture of a fixed range. Long runs get longer rows, so that a break is never a mere hairline.
    fn scale_between(&self, row_us_min: u64, from_us: u64, to_us: u64, rows: f64) -> TimeScale {
        let first = self.recording.steps_at(from_us.saturating_sub(1));
        let mut activities = self.activities(first, self.recording.steps_at(to_us));
        activities.extend([from_us, to_us].map(Activity::at));
        let length_us = |scale: &TimeScale| scale.fold(to_us) - scale.fold(from_us);
        let mut scale = TimeScale::default();
        for _ in 0..REFINEMENTS {
            scale = TimeScale::new(row_us_min.max((length_us(&scale) / rows) as u64), activities.clone());
        }
        scale
    }
}

/// Answers a query. `row_us` is the recording's [pace](row_us).
pub(crate) fn flow<P: Portray>(recording: &Recording<P>, row_us: u64, query: &FlowQuery) -> Flow {
    let heartbeats = Heartbeats::of(recording);
    let request = query.filter.request_at.and_then(|cursor| request::path(recording, cursor));
    let hidden = Some(&heartbeats).filter(|_| query.filter.hides_heartbeats);
    let sieve = Sieve { recording, hidden, request: request.as_ref() };
    let (scale, from_us, to_us) = match query.extent {
        Extent::Between { from_us, to_us, rows } => {
            (sieve.scale_between(row_us, from_us, to_us, rows), from_us, to_us)
        }
        Extent::Around { time_us, rows_before, rows_after } => {
            let [before_us, after_us] = [rows_before, rows_after].map(|rows| rows * row_us as f64);
            let mut scale = sieve.scale_around(row_us, time_us, [before_us, after_us]);
            scale.extend_to(query.now_us);
            let middle_us = scale.fold(time_us);
            let (from_us, to_us) = (scale.unfold(middle_us - before_us), scale.unfold(middle_us + after_us));
            (scale, from_us, to_us)
        }
    };
    let until_us = to_us.saturating_add(diagram::LOOK_AHEAD_US);
    let shown = || diagram::arrows(recording, from_us, to_us, until_us).filter(|arrow| sieve.shows(arrow));
    let steps = recording.steps_at(to_us).saturating_sub(recording.steps_at(from_us));
    let count = if hidden.is_some() && steps > query.arrows_max { shown().count() as u32 } else { steps };
    let stride = (count / query.arrows_max.max(1)).max(1);
    // Sampling by step number keeps the same arrows while the window moves.
    let is_sampled = |arrow: &Arrow| arrow.received_step.unwrap_or(arrow.sent_step).is_multiple_of(stride);
    let arrows = shown().filter(|arrow| is_sampled(arrow) || sieve.is_followed(arrow)).collect();
    Flow {
        data: diagram::with_arrows(recording, from_us, to_us, arrows, stride > 1),
        from_us,
        to_us,
        scale,
        names: P::message_kinds(&recording.head().setup().options)
            .iter()
            .map(|name| (*name).to_owned())
            .collect(),
        has_heartbeats: heartbeats.exist(),
        request,
    }
}
