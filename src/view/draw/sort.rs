//! The standard library's stable sort, compiled once instead of once for each call site.
//!
//! This trait has about 25 call sites. A test module with 28 is 19 KB larger with `sort_by_key` (wasm32, opt-level "s",
//! gzip; 94 KB uncompressed). Every engine would pay that.

use std::cmp::Ordering;

/// For the lists of a picture or a sentence, where download size matters more than speed.
pub trait CompactSort<T> {
    /// Sorts as [`slice::sort_by_key`] does.
    fn compact_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K);
}

impl<T> CompactSort<T> for [T] {
    fn compact_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        let key_at = |index| self.get(index).map(&key);
        let partners = swaps(self.len(), &|one, other| key_at(one).cmp(&key_at(other)));
        for (index, partner) in partners.into_iter().enumerate() {
            self.swap(index, partner);
        }
    }
}

/// The index to swap each position with, from first to last.
#[inline(never)]
fn swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order = Vec::from_iter(0..length);
    order.sort_by(|one, other| compare(*one, *other));
    let mut partners = Vec::with_capacity(length);
    for mut source in order {
        // An earlier swap has moved the element on.
        while let Some(moved) = partners.get(source) {
            source = *moved;
        }
        partners.push(source);
    }
    partners
}

#[cfg(test)]
mod tests {
    use super::CompactSort;

    #[test]
    fn it_orders_every_short_list_as_the_stable_sort_does() {
        for length in 0..=6 {
            for number in 0..4_u32.pow(length) {
                let mut list = Vec::from_iter((0..length).map(|at| (number / 4_u32.pow(at) % 4, at)));
                let mut expected = list.clone();
                expected.sort_by_key(|(key, _)| *key);
                list.compact_sort_by_key(|(key, _)| *key);
                assert_eq!(list, expected);
            }
        }
    }
}
