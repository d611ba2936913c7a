//! One sort for all kinds of elements.

use std::cmp::Ordering;
use std::collections::BinaryHeap;

/// Sorts a list, equal elements staying in their order, as [`slice::sort_by`] does.
pub fn sort_by<T>(list: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    let swaps = swaps(list.len(), &|a, b| match (list.get(a), list.get(b)) {
        (Some(a), Some(b)) => compare(a, b),
        _ => Ordering::Equal,
    });
    for (a, b) in swaps {
        list.swap(a, b);
    }
}

/// The place of an element, compared by what stands there.
struct Ranked<'a> {
    place: usize,
    compare: &'a dyn Fn(usize, usize) -> Ordering,
}

impl Ord for Ranked<'_> {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.compare)(self.place, other.place).then(self.place.cmp(&other.place))
    }
}

impl PartialOrd for Ranked<'_> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Ranked<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.place == other.place
    }
}

impl Eq for Ranked<'_> {}

/// Which places to swap, one pair after the other. This knows places only, so it is compiled once; and a heap takes a
/// fraction of the code of the sort of slices.
fn swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    if (1..length).all(|place| compare(place - 1, place).is_le()) {
        return Vec::new();
    }
    let heap: BinaryHeap<Ranked> = (0..length).map(|place| Ranked { place, compare }).collect();
    let mut goes_to = vec![0; length];
    for (to, from) in heap.into_sorted_vec().into_iter().enumerate() {
        if let Some(place) = goes_to.get_mut(from.place) {
            *place = to;
        }
    }
    let mut swaps = Vec::new();
    for at in 0..length {
        while let Some(to) = goes_to.get(at).copied().filter(|to| *to != at) {
            swaps.push((at, to));
            goes_to.swap(at, to);
        }
    }
    swaps
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::sort_by;

    proptest! {
        #[test]
        fn equal_elements_stay_in_their_order(list: Vec<(u8, u32)>) {
            let mut expected = list.clone();
            expected.sort_by_key(|(key, _)| *key);
            let mut sorted = list;
            sort_by(&mut sorted, |(a, _), (b, _)| a.cmp(b));
            prop_assert_eq!(sorted, expected);
        }
    }
}
