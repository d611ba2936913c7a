//! Folds idle time out of the time axis.
//!
//! *Folded time* runs like virtual time, except that each break lasts one row. A window is linear in folded time, so
//! zooming and scrolling never change which stretches are folded.

use serde::{Deserialize, Serialize};

/// A gap is folded if it is longer than this many rows. It then takes two: the break, and half a row on either side.
const IDLE_ROWS: u64 = 3;

/// A message counts as activity for at most this many rows, so that one held message does not prevent all folding.
const FLIGHT_ROWS_MAX: u64 = 6;

/// The virtual time in which something is drawn: the flight of a message, or the instant of a mark.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Activity {
    /// The start, in µs.
    pub from_us: u64,
    /// The end, in µs.
    pub to_us: u64,
}

impl Activity {
    /// An activity that takes no time.
    pub fn at(time_us: u64) -> Activity {
        Activity { from_us: time_us, to_us: time_us }
    }
}

/// A stretch of virtual time that is drawn one row high.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) struct Break {
    pub from_us: u64,
    pub to_us: u64,
    /// Its start in folded time.
    folded_us: u64,
}

/// Converts between virtual and folded time. The default has no breaks.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TimeScale {
    row_us: u64,
    breaks: Vec<Break>,
    /// The end of the last activity.
    busy_us: u64,
    /// Until when nothing is known to follow it. `None` if later steps were not examined.
    quiet_us: Option<u64>,
}

impl Default for TimeScale {
    fn default() -> TimeScale {
        TimeScale::new(3_000, Vec::new())
    }
}

impl TimeScale {
    /// Folds the gaps between activities. `row_us` is the time that one line of text takes at the initial zoom.
    pub fn new(row_us: u64, mut activities: Vec<Activity>) -> TimeScale {
        let row_us = row_us.max(1);
        activities.sort_unstable();
        let flight_us_max = row_us.saturating_mul(FLIGHT_ROWS_MAX);
        let is_long = |activity: &Activity| activity.to_us.saturating_sub(activity.from_us) > flight_us_max;
        let ends: Vec<_> =
            activities.iter().filter(|it| is_long(it)).map(|it| Activity::at(it.to_us)).collect();
        if !ends.is_empty() {
            activities.iter_mut().filter(|it| is_long(it)).for_each(|it| it.to_us = it.from_us);
            activities.extend(ends);
            activities.sort_unstable();
        }
        let busy_us = activities.first().map_or(0, |first| first.from_us);
        let mut scale = TimeScale { row_us, breaks: Vec::new(), busy_us, quiet_us: None };
        for activity in activities {
            scale.fold_gap(activity.from_us);
            scale.busy_us = scale.busy_us.max(activity.to_us);
        }
        scale
    }

    /// Declares that the last activity is the last of the recording, which ends at this time.
    pub fn ending_at(mut self, end_us: u64) -> TimeScale {
        self.quiet_us = Some(0);
        self.extend_to(end_us);
        self
    }

    /// Lengthens the gap after the recording's last activity, for a cursor that has moved on.
    pub fn extend_to(&mut self, now_us: u64) {
        if self.quiet_us.is_some_and(|quiet_us| quiet_us < now_us) {
            self.quiet_us = Some(now_us);
            let busy_us = self.busy_us;
            self.breaks.pop_if(|last| last.from_us >= busy_us);
            self.fold_gap(now_us);
        }
    }

    fn fold_gap(&mut self, next_us: u64) {
        if next_us.saturating_sub(self.busy_us) > self.row_us.saturating_mul(IDLE_ROWS) {
            let from_us = self.busy_us + self.row_us / 2;
            let folded_us = self.fold(from_us) as u64;
            self.breaks.push(Break { from_us, to_us: next_us - self.row_us / 2, folded_us });
        }
    }

    /// The length of a row in µs of folded time.
    pub fn row_us(&self) -> f64 {
        self.row_us as f64
    }

    pub(super) fn breaks(&self) -> &[Break] {
        &self.breaks
    }

    /// The folded time of a virtual time.
    pub fn fold(&self, time_us: u64) -> f64 {
        let Some(last) = self.last_break(|it| it.from_us <= time_us) else { return time_us as f64 };
        let part = (time_us.min(last.to_us) - last.from_us) as f64 / last.length_us();
        last.folded_us as f64 + part * self.row_us() + time_us.saturating_sub(last.to_us) as f64
    }

    /// The virtual time of a folded time, to the nearest µs.
    pub fn unfold(&self, folded_us: f64) -> u64 {
        let Some(last) = self.last_break(|it| it.folded_us as f64 <= folded_us) else {
            return folded_us.round() as u64;
        };
        let past_us = folded_us - last.folded_us as f64;
        let within_us = (past_us / self.row_us()).min(1.0) * last.length_us();
        (last.from_us as f64 + within_us + (past_us - self.row_us()).max(0.0)).round() as u64
    }

    fn last_break(&self, has_begun: impl Fn(&Break) -> bool) -> Option<&Break> {
        self.breaks.get(self.breaks.partition_point(has_begun).checked_sub(1)?)
    }
}

impl Break {
    fn length_us(&self) -> f64 {
        self.to_us.saturating_sub(self.from_us).max(1) as f64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scale(activities: &[(u64, u64)]) -> TimeScale {
        TimeScale::new(10, activities.iter().map(|&(from_us, to_us)| Activity { from_us, to_us }).collect())
    }

    fn breaks(scale: &TimeScale) -> Vec<(u64, u64)> {
        scale.breaks.iter().map(|it| (it.from_us, it.to_us)).collect()
    }

    #[test]
    fn only_long_gaps_are_folded() {
        let scale = scale(&[(1_000, 1_020), (0, 50), (10, 20), (80, 100)]);
        assert_eq!(breaks(&scale), [(105, 995)]);
        assert_eq!([100, 1_000, 1_020].map(|time_us| scale.fold(time_us)), [100.0, 120.0, 140.0]);
    }

    #[test]
    fn unfolding_reverses_folding() {
        let scale = scale(&[(0, 20), (500, 520), (2_000, 2_000)]);
        for time_us in 0..2_100 {
            assert_eq!(scale.unfold(scale.fold(time_us)), time_us);
            assert!(scale.fold(time_us) < scale.fold(time_us + 1));
        }
    }

    #[test]
    fn a_held_message_does_not_prevent_folding() {
        assert_eq!(breaks(&scale(&[(0, 1_000), (400, 410)])), [(5, 395), (415, 995)]);
    }

    #[test]
    fn the_cursor_stays_close_to_the_last_activity_of_a_recording() {
        let mut open = scale(&[(0, 20)]).ending_at(100);
        open.extend_to(9_000);
        assert_eq!((breaks(&open), open.fold(9_000)), (vec![(25, 8_995)], 40.0));
        let mut partial = scale(&[(0, 20)]);
        partial.extend_to(9_000);
        assert_eq!(breaks(&partial), []);
    }
}
