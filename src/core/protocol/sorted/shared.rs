//! Persistent maps and sets: a clone takes constant time and shares everything that neither copy changes.
//!
//! A recording clones every node for each keyframe, so state that grows with the keys of a store must not be copied as a
//! whole. These types give the red-black tree of `rpds` the methods and the `Debug` output of the standard library's maps.

use std::borrow::Borrow;
use std::fmt::{self, Debug};
use std::ops::Bound;

use rpds::RedBlackTreeMapSync;
use serde::Serialize;

/// An ordered map whose clones share their unchanged parts.
#[derive(Clone, PartialEq, Eq, Hash, Serialize)]
#[serde(transparent)]
pub struct SharedMap<K: Ord, V>(RedBlackTreeMapSync<K, V>);

impl<K: Ord, V> SharedMap<K, V> {
    /// An empty map.
    pub fn new() -> Self {
        SharedMap(RedBlackTreeMapSync::new_sync())
    }

    /// The number of entries.
    pub fn len(&self) -> usize {
        self.0.size()
    }

    /// Whether the map has no entries.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The entries in key order.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&K, &V)> {
        self.0.iter()
    }

    /// The keys in order.
    pub fn keys(&self) -> impl Iterator<Item = &K> {
        self.0.keys()
    }

    /// The values in key order.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.0.values()
    }
}

impl<K: Ord + Clone, V: Clone> SharedMap<K, V> {
    /// The value of a key.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        self.0.get(key)
    }

    /// Whether the map has this key.
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.0.contains_key(key)
    }

    /// The entries from a bound on, in key order.
    pub fn range_from<'a>(
        &'a self,
        start: Bound<&K>,
    ) -> impl Iterator<Item = (&'a K, &'a V)> + use<'a, K, V> {
        self.0.range((start.cloned(), Bound::Unbounded))
    }

    /// The value of a key, for writing.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        self.0.get_mut(key)
    }

    /// The value of a key, for writing. A missing key is inserted first, with the result of `value`.
    pub fn get_or_insert_with(&mut self, key: K, value: impl FnOnce() -> V) -> &mut V {
        if !self.0.contains_key(&key) {
            self.0.insert_mut(key.clone(), value());
        }
        #[expect(clippy::expect_used, reason = "the key was found or has just been inserted")]
        self.0.get_mut(&key).expect("the map has the key")
    }

    /// Sets the value of a key, and returns the previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        if let Some(previous) = self.0.get_mut(&key) {
            return Some(std::mem::replace(previous, value));
        }
        self.0.insert_mut(key, value);
        None
    }

    /// Removes a key, and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let value = self.0.get(key)?.clone();
        self.0.remove_mut(key);
        Some(value)
    }

    /// Calls `change` on each entry in key order. Every entry stops being shared.
    pub fn for_each_mut(&mut self, mut change: impl FnMut(&K, &mut V)) {
        for key in self.0.keys().cloned().collect::<Vec<K>>() {
            if let Some(value) = self.0.get_mut(&key) {
                change(&key, value);
            }
        }
    }
}

impl<K: Ord, V> Default for SharedMap<K, V> {
    fn default() -> Self {
        SharedMap::new()
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for SharedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        SharedMap(entries.into_iter().collect())
    }
}

impl<K: Ord + Debug, V: Debug> Debug for SharedMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

/// An ordered set whose clones share their unchanged parts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SharedSet<T: Ord>(SharedMap<T, ()>);

impl<T: Ord + Clone> SharedSet<T> {
    /// The number of values.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether the set has no values.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The values in order.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.0.keys()
    }

    /// The values from a bound on, in order.
    pub fn range_from<'a>(&'a self, start: Bound<&T>) -> impl Iterator<Item = &'a T> + use<'a, T> {
        self.0.range_from(start).map(|(value, ())| value)
    }

    /// Whether the set has this value.
    pub fn contains(&self, value: &T) -> bool {
        self.0.contains_key(value)
    }

    /// Adds a value.
    pub fn insert(&mut self, value: T) {
        self.0.insert(value, ());
    }

    /// Removes a value, and returns whether the set had it.
    pub fn remove(&mut self, value: &T) -> bool {
        self.0.remove(value).is_some()
    }
}

impl<T: Ord> Default for SharedSet<T> {
    fn default() -> Self {
        SharedSet(SharedMap::new())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::hash::{DefaultHasher, Hash, Hasher};

    use proptest::prelude::*;

    use super::*;

    fn hash_of(value: &impl Hash) -> u64 {
        let mut hasher = DefaultHasher::new();
        value.hash(&mut hasher);
        hasher.finish()
    }

    proptest! {
        #[test]
        fn behaves_like_a_btree_map_and_leaves_its_clones_unchanged(
            changes in prop::collection::vec((0..6u8, 0..96u8, any::<u32>()), 0..400),
            from in 0..100u8,
        ) {
            let (mut map, mut model) = (SharedMap::new(), BTreeMap::new());
            let mut clones = Vec::new();
            for (change, key, value) in changes {
                match change {
                    0 | 1 => prop_assert_eq!(map.insert(key, value), model.insert(key, value)),
                    2 => {
                        *map.get_or_insert_with(key, || value) ^= 1;
                        *model.entry(key).or_insert(value) ^= 1;
                    }
                    3 => {
                        let set = |old: &mut u32| std::mem::replace(old, value);
                        prop_assert_eq!(map.get_mut(&key).map(set), model.get_mut(&key).map(set));
                    }
                    4 => prop_assert_eq!(map.remove(&key), model.remove(&key)),
                    _ => clones.push((map.clone(), model.clone())),
                }
                prop_assert_eq!(map.get(&key), model.get(&key));
                prop_assert!(map.iter().eq(&model) && map.iter().len() == model.len());
            }
            for start in [Bound::Unbounded, Bound::Included(&from), Bound::Excluded(&from)] {
                prop_assert!(map.range_from(start).eq(model.range((start, Bound::Unbounded))));
            }
            prop_assert_eq!(format!("{map:?}"), format!("{model:?}"));
            prop_assert_eq!(postcard::to_allocvec(&map), postcard::to_allocvec(&model));
            prop_assert_eq!(hash_of(&map), hash_of(&model));
            prop_assert_eq!(&map, &model.clone().into_iter().rev().collect::<SharedMap<u8, u32>>());

            let mut numbers = 0..;
            map.for_each_mut(|_, value| *value = numbers.next().unwrap());
            prop_assert!(map.values().copied().eq(0..model.len() as u32));
            // Empty the map from the middle outwards, then use it again.
            for key in (from..96).chain((0..from).rev()) {
                prop_assert_eq!(map.remove(&key).is_some(), model.remove(&key).is_some());
                prop_assert!(map.keys().eq(model.keys()));
            }
            prop_assert_eq!((map.insert(7, 1), map.len()), (None, 1));
            for (clone, model) in clones {
                prop_assert!(clone.iter().eq(&model));
            }
        }
    }

    #[test]
    fn a_write_after_a_clone_copies_only_the_entry_that_it_changes() {
        let before: SharedMap<u32, u32> = (0..1_000).map(|key| (key, key)).collect();
        let mut after = before.clone();
        after.insert(500, 0);
        let copied = before.values().zip(after.values()).filter(|(old, new)| !std::ptr::eq(*old, *new));
        assert_eq!(copied.collect::<Vec<_>>(), [(&500, &0)]);
    }
}
