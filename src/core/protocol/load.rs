//! Open-loop arrivals, service times and queues, for protocols in which work takes time.
//!
//! A source sets a timer to each gap that [`Distribution::draw_us`] returns, whatever became of its earlier requests. A
//! server keeps a [`Station`], and sets one timer per busy slot. All arithmetic is on integers or in `libm`, because the
//! platform's logarithm differs between native code and WebAssembly.

use std::collections::VecDeque;

use serde::{Deserialize, Serialize};

/// The distribution of service times, or of the gaps between arrivals.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Distribution {
    /// Always the mean.
    Constant,
    /// Exponential. Gaps with this distribution make a Poisson process.
    #[default]
    Exponential,
    /// Log-normal with σ = 1. The median is 0.61 times the mean, and the 99th percentile 6.2 times the mean.
    LogNormal,
}

impl Distribution {
    /// Draws a duration with this mean, in µs. It is at least 1.
    pub fn draw_us(self, mean_us: u64, random: &mut dyn rand::Rng) -> u64 {
        let drawn = match self {
            Distribution::Constant => mean_us,
            Distribution::Exponential => {
                let scaled = u128::from(mean_us) * u128::from(negative_ln(random.next_u32()));
                u64::try_from((scaled + (1 << 31)) >> 32).unwrap_or(u64::MAX)
            }
            // exp(Z) has the mean exp(1/2).
            Distribution::LogNormal => {
                libm::round(mean_us as f64 * libm::exp(standard_normal(random) - 0.5)) as u64
            }
        };
        drawn.max(1)
    }

    /// Draws the time until the next arrival, in µs. `None` if the rate is 0.
    pub fn gap_us(self, per_second: u32, random: &mut dyn rand::Rng) -> Option<u64> {
        let per_second = u64::from(per_second);
        Some(self.draw_us((1_000_000 + per_second / 2).checked_div(per_second)?, random))
    }
}

/// A draw from the standard normal distribution, by the Box-Muller transform.
fn standard_normal(random: &mut dyn rand::Rng) -> f64 {
    const SCALE: f64 = (1u64 << 32) as f64;
    let radius = libm::sqrt(2.0 * negative_ln(random.next_u32()) as f64 / SCALE);
    radius * libm::cos(std::f64::consts::TAU * f64::from(random.next_u32()) / SCALE)
}

/// −ln((`uniform` + 1) / 2³²), with 32 fractional bits.
fn negative_ln(uniform: u32) -> u64 {
    const LN_2: u128 = 2_977_044_472;
    let value = u64::from(uniform) + 1;
    let whole = value.ilog2();
    // The mantissa is in [1, 2), with 31 fractional bits. Each squaring yields one bit of its binary logarithm.
    let mut mantissa = (value << 31) >> whole;
    let mut log2 = u64::from(whole) << 32;
    for bit in (8..32).rev() {
        mantissa = (mantissa * mantissa) >> 31;
        if mantissa >= 1 << 32 {
            mantissa >>= 1;
            log2 |= 1 << bit;
        }
    }
    ((u128::from((32 << 32) - log2) * LN_2) >> 32) as u64
}

/// Which waiting job a free slot takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Discipline {
    /// The oldest.
    #[default]
    Fifo,
    /// The newest.
    Lifo,
}

/// A job in a [`Station`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Job<J> {
    /// What the protocol needs to complete it.
    pub work: J,
    /// When it reached the station, in µs of the node's clock.
    pub arrived_us: u64,
}

/// What became of a job that was offered to a [`Station`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Admission<J> {
    /// It is in service in this slot. The caller sets the slot's timer.
    Started(u16),
    /// It waits in the queue.
    Queued,
    /// The queue is full, and the job is returned.
    Rejected(J),
}

/// The normal speed of a [`Station`]: a service time is 100% of what was drawn.
pub const SLOWDOWN_PERCENT_NONE: u32 = 100;
/// The largest slowdown of a [`Station`], in percent of the normal service time.
pub const SLOWDOWN_PERCENT_MAX: u32 = 100_000;

/// Service slots with a bounded queue in front of them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Station<J> {
    slots: Vec<Option<Job<J>>>,
    queue: VecDeque<Job<J>>,
    capacity: u32,
    slowdown_percent: u32,
}

impl<J> Station<J> {
    /// An idle station that serves `slots` jobs at once, and lets `capacity` more wait.
    pub fn new(slots: u16, capacity: u32) -> Self {
        let slots = (0..slots).map(|_| None).collect();
        Station { slots, queue: VecDeque::new(), capacity, slowdown_percent: SLOWDOWN_PERCENT_NONE }
    }

    /// Starts, queues or rejects a job. It never overtakes a waiting job.
    pub fn offer(&mut self, work: J, now_us: u64) -> Admission<J> {
        let free = (0..).zip(&mut self.slots).find(|(_, slot)| slot.is_none());
        match free.filter(|_| self.queue.is_empty()) {
            Some((index, slot)) => {
                *slot = Some(Job { work, arrived_us: now_us });
                Admission::Started(index)
            }
            None if self.queue.len() >= self.capacity as usize => Admission::Rejected(work),
            None => {
                self.queue.push_back(Job { work, arrived_us: now_us });
                Admission::Queued
            }
        }
    }

    /// Frees a slot and returns its job. Call [`Station::start_next`] afterwards.
    pub fn finish(&mut self, slot: u16) -> Option<Job<J>> {
        self.slots.get_mut(usize::from(slot))?.take()
    }

    /// Moves a waiting job into a free slot, and returns both. The caller sets the slot's timer, or finishes the job at
    /// once to shed it.
    pub fn start_next(&mut self, discipline: Discipline) -> Option<(u16, &Job<J>)> {
        let (index, slot) = (0..).zip(&mut self.slots).find(|(_, slot)| slot.is_none())?;
        let job = match discipline {
            Discipline::Fifo => self.queue.pop_front(),
            Discipline::Lifo => self.queue.pop_back(),
        };
        Some((index, slot.insert(job?)))
    }

    /// Removes the oldest waiting job that matches.
    pub fn cancel(&mut self, matches: impl Fn(&J) -> bool) -> Option<Job<J>> {
        let position = self.queue.iter().position(|job| matches(&job.work))?;
        self.queue.remove(position)
    }

    /// The slow-node fault: jobs that start from now on take this percentage of their normal service time. It is
    /// clamped to 1..=[`SLOWDOWN_PERCENT_MAX`].
    pub fn set_slowdown(&mut self, percent: u32) {
        self.slowdown_percent = percent.clamp(1, SLOWDOWN_PERCENT_MAX);
    }

    /// The current slowdown, in percent of the normal service time.
    pub fn slowdown_percent(&self) -> u32 {
        self.slowdown_percent
    }

    /// Draws the service time of a job that starts now, in µs, including the slowdown.
    pub fn service_us(&self, distribution: Distribution, mean_us: u64, random: &mut dyn rand::Rng) -> u64 {
        distribution.draw_us(mean_us.saturating_mul(self.slowdown_percent.into()) / 100, random)
    }

    /// The jobs in service, by slot.
    pub fn slots(&self) -> &[Option<Job<J>>] {
        &self.slots
    }

    /// The number of jobs in service.
    pub fn busy(&self) -> usize {
        self.slots.iter().flatten().count()
    }

    /// The waiting jobs, oldest first.
    pub fn queue(&self) -> &VecDeque<Job<J>> {
        &self.queue
    }

    /// The number of jobs that may wait.
    pub fn capacity(&self) -> u32 {
        self.capacity
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_integer_logarithm_agrees_with_the_platform() {
        for uniform in (0..=u32::MAX).step_by(65_521).chain([1, 2, u32::MAX - 1, u32::MAX]) {
            let expected = -((f64::from(uniform) + 1.0) / 2f64.powi(32)).ln();
            let found = negative_ln(uniform) as f64 / 2f64.powi(32);
            assert!((found - expected).abs() < 1e-6, "{uniform}: {found} instead of {expected}");
        }
    }

    #[test]
    fn log_normal_draws_have_the_stated_mean_and_quantiles() {
        let mut random = <rand::rngs::Xoshiro256PlusPlus as rand::SeedableRng>::seed_from_u64(1);
        let mut draws: Vec<u64> =
            (0..100_000).map(|_| Distribution::LogNormal.draw_us(10_000, &mut random)).collect();
        draws.sort_unstable();
        let mean = draws.iter().sum::<u64>() / 100_000;
        assert!((9_800..10_200).contains(&mean), "{mean}");
        assert!((5_950..6_200).contains(&draws[50_000]), "{}", draws[50_000]);
        assert!((60_000..64_000).contains(&draws[99_000]), "{}", draws[99_000]);
    }

    #[test]
    fn a_station_starts_then_queues_then_rejects() {
        let mut station = Station::new(2, 1);
        let admissions = ['a', 'b', 'c', 'd'].map(|work| station.offer(work, 0));
        let expected =
            [Admission::Started(0), Admission::Started(1), Admission::Queued, Admission::Rejected('d')];
        assert_eq!(admissions, expected);
        assert_eq!(station.start_next(Discipline::Fifo), None);
        assert_eq!(station.finish(1).map(|job| job.work), Some('b'));
        assert_eq!((station.finish(1), station.finish(7)), (None, None));
        assert_eq!(station.start_next(Discipline::Fifo).map(|(slot, job)| (slot, job.work)), Some((1, 'c')));
    }

    #[test]
    fn the_discipline_chooses_among_the_jobs_that_were_not_canceled() {
        for (discipline, next) in [(Discipline::Fifo, 'c'), (Discipline::Lifo, 'd')] {
            let mut station = Station::new(1, 8);
            for work in ['a', 'b', 'c', 'd'] {
                station.offer(work, 0);
            }
            assert!(station.cancel(|work| *work == 'b').is_some());
            assert!(station.cancel(|work| *work == 'a').is_none(), "a job in service cannot be canceled");
            station.finish(0);
            assert_eq!(station.start_next(discipline).unwrap().1.work, next);
        }
    }
}
