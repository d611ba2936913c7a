//! Time series of a run, at a fixed resolution.
//!
//! A [`Monitor`](crate::Monitor) keeps them, because it sees every step and the true time. They are then part of each
//! keyframe, so a seek shows exactly the samples up to the cursor.

use super::chunked::Chunked;

/// The number of completed intervals that a [`Gauge`] keeps.
pub const SAMPLES_MAX: u64 = 240;

/// How the values within one interval become its sample.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Aggregate {
    /// Their sum per second, for counts of events. An interval without values is 0.
    Rate,
    /// The last one, for a level such as a queue length. It holds until the next value.
    Level,
    /// Their mean. An interval without values has no sample.
    Mean,
    /// The largest one. An interval without values has no sample.
    Max,
}

/// One time series.
#[derive(Clone, PartialEq, Debug)]
pub struct Gauge {
    aggregate: Aggregate,
    interval_us: u64,
    /// The completed intervals, by number.
    samples: Chunked<Option<i64>>,
    /// The sum, last value or maximum of the open interval, and the number of its values.
    open: (i64, u32),
}

impl Gauge {
    /// An empty series that starts at time 0.
    pub fn new(aggregate: Aggregate, interval_us: u64) -> Gauge {
        Gauge { aggregate, interval_us: interval_us.max(1), samples: Chunked::starting_at(0), open: (0, 0) }
    }

    /// Records a value. A time before the open interval counts as within it.
    pub fn record(&mut self, now_us: u64, value: i64) {
        let current = now_us / self.interval_us;
        while self.samples.end() < current {
            self.samples.push(self.open_sample());
            self.open = (if self.aggregate == Aggregate::Level { self.open.0 } else { 0 }, 0);
            if current - self.samples.end() > SAMPLES_MAX {
                self.samples = Chunked::starting_at(current - SAMPLES_MAX);
            }
            self.samples.forget_before(self.samples.end().saturating_sub(SAMPLES_MAX));
        }
        let (so_far, count) = self.open;
        let combined = match self.aggregate {
            Aggregate::Rate | Aggregate::Mean => so_far.saturating_add(value),
            Aggregate::Max if count > 0 => so_far.max(value),
            Aggregate::Max | Aggregate::Level => value,
        };
        self.open = (combined, count.saturating_add(1));
    }

    fn open_sample(&self) -> Option<i64> {
        let (value, count) = self.open;
        match self.aggregate {
            Aggregate::Rate => value.saturating_mul(1_000_000).checked_div(self.interval_us as i64),
            Aggregate::Level => Some(value),
            Aggregate::Mean => value.checked_div(count.into()),
            Aggregate::Max => (count > 0).then_some(value),
        }
    }

    /// The sample of the interval with this number, if no further value is recorded.
    fn sample(&self, interval: u64) -> Option<i64> {
        match interval.checked_sub(self.samples.end()) {
            None => *self.samples.get(interval)?,
            Some(0) => self.open_sample(),
            Some(_) => match self.aggregate {
                Aggregate::Rate => Some(0),
                Aggregate::Level => Some(self.open.0),
                Aggregate::Mean | Aggregate::Max => None,
            },
        }
    }

    /// The last [`SAMPLES_MAX`] intervals that have ended by `now_us`, oldest first: the end of each in µs, and its sample.
    pub fn samples(&self, now_us: u64) -> impl Iterator<Item = (u64, Option<i64>)> {
        let end = now_us / self.interval_us;
        (end.saturating_sub(SAMPLES_MAX)..end).map(|at| ((at + 1) * self.interval_us, self.sample(at)))
    }

    /// The sample of the last interval that has ended by `now_us`.
    pub fn latest(&self, now_us: u64) -> Option<i64> {
        self.sample((now_us / self.interval_us).checked_sub(1)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn samples(aggregate: Aggregate) -> Vec<Option<i64>> {
        let mut gauge = Gauge::new(aggregate, 500_000);
        for (at_us, value) in [(0, 4), (499_999, 2), (1_000_000, -5)] {
            gauge.record(at_us, value);
        }
        gauge.samples(2_200_000).map(|(_, sample)| sample).collect()
    }

    #[test]
    fn each_aggregate_fills_the_intervals_without_values_in_its_own_way() {
        assert_eq!(samples(Aggregate::Rate), [Some(12), Some(0), Some(-10), Some(0)]);
        assert_eq!(samples(Aggregate::Level), [Some(2), Some(2), Some(-5), Some(-5)]);
        assert_eq!(samples(Aggregate::Mean), [Some(3), None, Some(-5), None]);
        assert_eq!(samples(Aggregate::Max), [Some(4), None, Some(-5), None]);
    }

    #[test]
    fn a_long_silence_keeps_the_series_bounded() {
        let mut gauge = Gauge::new(Aggregate::Level, 1);
        gauge.record(0, 7);
        gauge.record(u64::MAX / 2, 8);
        assert!(gauge.samples.end() - gauge.samples.start() <= SAMPLES_MAX);
        assert!(gauge.samples(u64::MAX / 2).all(|(_, sample)| sample == Some(7)));
        assert_eq!((gauge.latest(0), gauge.latest(u64::MAX / 2 + 1)), (None, Some(8)));
    }
}
