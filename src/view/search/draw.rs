//! Random choices from lists.

use crate::sim::random::Stream;

/// A random number below `count`, or 0 if `count` is 0.
pub(crate) fn below(count: usize, stream: &mut Stream) -> usize {
    stream.between(0, count.saturating_sub(1) as u64) as usize
}

pub(crate) fn pick<T: Copy>(items: &[T], stream: &mut Stream) -> Option<T> {
    items.get(below(items.len(), stream)).copied()
}

pub(crate) fn one_of(numbers: &[u32], stream: &mut Stream) -> u32 {
    pick(numbers, stream).unwrap_or(0)
}

/// True once in `times` on average.
pub(crate) fn one_in(times: usize, stream: &mut Stream) -> bool {
    below(times, stream) == 0
}

pub(crate) fn weighted<T: Copy>(items: &[(T, u32)], stream: &mut Stream) -> Option<T> {
    let mut left = below(items.iter().map(|(_, weight)| *weight as usize).sum(), stream) as u32;
    items.iter().find_map(|(item, weight)| {
        let is_drawn = left < *weight;
        left = left.saturating_sub(*weight);
        is_drawn.then_some(*item)
    })
}
