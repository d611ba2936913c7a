//! Draws when each fault strikes and which nodes it hits, within the blast radius.

use super::definition::{Fault, Monkey};
use crate::protocol::NodeId;
use crate::sim::random::Stream;

/// The number of the schedule's random stream. The cluster's own streams have small numbers.
const STREAM: u64 = 1 << 62;

/// One fault on specific nodes, from `begin_us` until its rollback at `end_us`.
#[derive(Clone, PartialEq, Debug)]
pub struct Strike {
    /// The index of the fault in the experiment.
    pub fault: usize,
    pub nodes: Vec<NodeId>,
    pub begin_us: u64,
    pub end_us: u64,
}

/// The strikes of one seed in time order, and how many more were skipped because the blast radius had no room.
///
/// A node is under at most one fault at a time, and at most `max_at_once` nodes are.
pub fn draw(
    faults: &[Fault],
    targets: &[NodeId],
    max_at_once: usize,
    start_us: u64,
    seed: u64,
) -> (Vec<Strike>, u32) {
    let mut stream = Stream::new(seed, STREAM);
    let mut due: Vec<(u64, usize, &Fault)> = Vec::new();
    for (index, fault) in faults.iter().enumerate() {
        for offset_us in fault.monkey.map_or_else(|| vec![0], |monkey| terminations(monkey, &mut stream)) {
            let begin_us = start_us + fault.at_us + offset_us;
            due.insert(due.partition_point(|other| other.0 <= begin_us), (begin_us, index, fault));
        }
    }
    let (mut strikes, mut skipped) = (Vec::<Strike>::new(), 0);
    for (begin_us, index, fault) in due {
        let mut free = targets.to_vec();
        for active in strikes.iter().filter(|strike| strike.end_us > begin_us) {
            free.retain(|node| !active.nodes.contains(node));
        }
        let room = max_at_once.saturating_sub(targets.len() - free.len());
        let mut nodes = Vec::new();
        while nodes.len() < fault.count.min(room) && !free.is_empty() {
            nodes.push(free.remove(stream.between(0, free.len() as u64 - 1) as usize));
        }
        if nodes.is_empty() {
            skipped += 1;
        } else {
            strikes.push(Strike { fault: index, nodes, begin_us, end_us: begin_us + fault.duration_us });
        }
    }
    (strikes, skipped)
}

/// Chaos Monkey's termination times, counted from midnight before a Monday.
///
/// On each working day it flips a coin that shows heads once in `mean_days`, and then picks a time from 9:00 to 15:00. A
/// termination less than `min_days` working days after the previous one is dropped.
fn terminations(monkey: Monkey, stream: &mut Stream) -> Vec<u64> {
    let Monkey { day_us, days, mean_days, min_days } = monkey;
    let mut times = Vec::new();
    let mut days_since = min_days;
    for day in (0..days).filter(|day| day % 7 < 5) {
        if stream.between(1, mean_days) == 1 && days_since >= min_days {
            times.push(day * day_us + stream.between(day_us * 9 / 24, day_us * 15 / 24 - 1));
            days_since = 0;
        }
        days_since += 1;
    }
    times
}

#[cfg(test)]
mod tests {
    use super::super::definition::Effect;
    use super::*;

    const HOUR_US: u64 = 1_000;
    const DAY_US: u64 = 24 * HOUR_US;

    fn times(mean_days: u64, min_days: u64) -> Vec<u64> {
        let monkey = Monkey { day_us: DAY_US, days: 280_000, mean_days, min_days };
        terminations(monkey, &mut Stream::new(1, STREAM))
    }

    /// Pearson's χ² of the gaps in working days against a geometric distribution that starts at `first`: 16 classes.
    fn chi_squared(times: &[u64], p: f64, first: u64) -> f64 {
        let working_day = |us: u64| us / DAY_US / 7 * 5 + us / DAY_US % 7;
        let mut counts = [0.0; 16];
        for pair in times.windows(2) {
            let gap = working_day(pair[1]) - working_day(pair[0]);
            counts[(gap.checked_sub(first).unwrap() as usize).min(15)] += 1.0;
        }
        let term = |(class, count): (i32, f64)| {
            let share = (1.0 - p).powi(class) * if class < 15 { p } else { 1.0 };
            let expected = share * (times.len() - 1) as f64;
            (count - expected).powi(2) / expected
        };
        (0..).zip(counts).map(term).sum()
    }

    #[test]
    fn gaps_between_terminations_are_geometric() {
        // The 99.9th percentile of χ² with 15 degrees of freedom.
        const CRITICAL: f64 = 37.7;
        for (mean_days, min_days) in [(2, 1), (5, 1), (5, 3)] {
            let times = times(mean_days, min_days);
            let p = 1.0 / mean_days as f64;
            assert!(chi_squared(&times, p, min_days) < CRITICAL, "mean {mean_days}, min {min_days}");
            assert!(chi_squared(&times, p * 1.05, min_days) > CRITICAL, "the test must notice a wrong coin");
        }
    }

    #[test]
    fn terminations_fall_on_working_days_from_nine_to_fifteen() {
        let times = times(1, 1);
        assert_eq!(times.len(), 200_000, "a mean of one day means every working day");
        assert!(times.iter().all(|us| us / DAY_US % 7 < 5));
        let of_day = || times.iter().map(|us| us % DAY_US);
        assert_eq!((of_day().min(), of_day().max()), (Some(9 * HOUR_US), Some(15 * HOUR_US - 1)));
    }

    #[test]
    fn overlapping_faults_stay_within_the_blast_radius() {
        let monkey = Some(Monkey { day_us: DAY_US, days: 30, mean_days: 2, min_days: 1 });
        let fault = |count| Fault { effect: Effect::Crash, at_us: 0, duration_us: 3 * DAY_US, count, monkey };
        let targets = [1, 3, 4, 6].map(NodeId);
        let (mut most, mut all_skipped) = (0, 0);
        for seed in 0..100 {
            let (strikes, skipped) = draw(&[fault(1), fault(2)], &targets, 3, 500, seed);
            all_skipped += skipped;
            for now_us in strikes.iter().map(|strike| strike.begin_us) {
                let active =
                    strikes.iter().filter(|strike| (strike.begin_us..strike.end_us).contains(&now_us));
                let hit: Vec<NodeId> = active.flat_map(|strike| strike.nodes.clone()).collect();
                let distinct_targets = targets.iter().filter(|node| hit.contains(node)).count();
                assert_eq!(hit.len(), distinct_targets, "seed {seed}: {hit:?}");
                most = most.max(hit.len());
            }
        }
        assert_eq!(most, 3);
        assert!(all_skipped > 0);
    }
}
