//! Many values by key, and many values, each once.

use std::borrow::Borrow;
use std::fmt::{self, Debug};
use std::ops::Bound;

/// A list with more entries is cut in two. Tests have short ones, so that there are several.
const ENTRIES_MAX: usize = if cfg!(test) { 4 } else { 128 };

/// Values by key, in the order of the keys, also where there are very many: a list of short lists, none of them empty.
#[derive(Clone)]
pub struct LongMap<K, V> {
    lists: Vec<Vec<(K, V)>>,
    length: usize,
}

/// What goes through a map.
pub struct Iter<'a, K, V> {
    entries: std::iter::Flatten<std::slice::Iter<'a, Vec<(K, V)>>>,
    left: usize,
}

impl<'a, K, V> Iterator for Iter<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        let (key, value) = self.entries.next()?;
        self.left -= 1;
        Some((key, value))
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.left, Some(self.left))
    }
}

impl<K, V> ExactSizeIterator for Iter<'_, K, V> {}

impl<K, V> LongMap<K, V> {
    /// An empty map.
    pub const fn new() -> Self {
        LongMap { lists: Vec::new(), length: 0 }
    }

    /// How many keys there are.
    pub fn len(&self) -> usize {
        self.length
    }

    /// Whether there is none.
    pub fn is_empty(&self) -> bool {
        self.length == 0
    }

    /// Keys and values.
    pub fn iter(&self) -> Iter<'_, K, V> {
        Iter { entries: self.lists.iter().flatten(), left: self.length }
    }

    /// The keys.
    pub fn keys(&self) -> impl Iterator<Item = &K> {
        self.iter().map(|(key, _)| key)
    }

    /// The values, by their keys.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }

    /// The values, by their keys, to be changed.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.lists.iter_mut().flatten().map(|(_, value)| value)
    }

    /// Keeps only those for which this holds.
    pub fn retain(&mut self, mut keeps: impl FnMut(&K, &mut V) -> bool) {
        for entries in &mut self.lists {
            entries.retain_mut(|(key, value)| keeps(key, value));
        }
        self.lists.retain(|entries| !entries.is_empty());
        self.length = self.lists.iter().map(Vec::len).sum();
    }

    /// The keys alone.
    pub fn into_keys(self) -> impl Iterator<Item = K> {
        self.lists.into_iter().flatten().map(|(key, _)| key)
    }

    /// Takes an entry out of a list.
    fn take(&mut self, list: usize, at: usize) -> Option<(K, V)> {
        let entries = self.lists.get_mut(list).filter(|entries| at < entries.len())?;
        let taken = entries.remove(at);
        if entries.is_empty() {
            self.lists.remove(list);
        }
        self.length -= 1;
        Some(taken)
    }
}

impl<K: Ord, V> LongMap<K, V> {
    /// In which list a key is, or would be, and where in that.
    fn find<Q: Ord + ?Sized>(&self, key: &Q) -> (usize, Result<usize, usize>)
    where
        K: Borrow<Q>,
    {
        let is_before = |entries: &Vec<(K, V)>| entries.last().is_some_and(|(last, _)| last.borrow() < key);
        let list = self.lists.partition_point(is_before).min(self.lists.len().saturating_sub(1));
        let find = |entries: &Vec<(K, V)>| entries.binary_search_by(|(other, _)| other.borrow().cmp(key));
        (list, self.lists.get(list).map_or(Err(0), find))
    }

    /// The value of a key.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let (list, at) = self.find(key);
        self.lists.get(list)?.get(at.ok()?).map(|(_, value)| value)
    }

    /// The value of a key, to be changed.
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let (list, at) = self.find(key);
        self.lists.get_mut(list)?.get_mut(at.ok()?).map(|(_, value)| value)
    }

    /// Whether there is such a key.
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.find(key).1.is_ok()
    }

    /// Puts an entry where it was looked for and not found. Returns where it is then.
    fn put(&mut self, list: usize, at: usize, entry: (K, V)) -> (usize, usize) {
        if self.lists.is_empty() {
            self.lists.push(Vec::new());
        }
        let Some(entries) = self.lists.get_mut(list) else { return (list, at) };
        entries.insert(at, entry);
        self.length += 1;
        if entries.len() <= ENTRIES_MAX {
            return (list, at);
        }
        // What is put in by its order fills each list.
        let half = if at == ENTRIES_MAX { at } else { ENTRIES_MAX / 2 };
        let later = entries.split_off(half);
        self.lists.insert(list + 1, later);
        if at < half { (list, at) } else { (list + 1, at - half) }
    }

    /// The value of a key, to be changed; what this returns, if there was none.
    pub fn get_or_insert_with(&mut self, key: K, value: impl FnOnce() -> V) -> &mut V {
        let (list, at) = match self.find(&key) {
            (list, Ok(at)) => (list, at),
            (list, Err(at)) => self.put(list, at, (key, value())),
        };
        #[expect(clippy::indexing_slicing, reason = "it was found there, or has just been put there")]
        &mut self.lists[list][at].1
    }

    /// Puts a value in. Returns the one that it replaces.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let (list, at) = self.find(&key);
        if let Err(at) = at {
            self.put(list, at, (key, value));
            return None;
        }
        self.get_mut(&key).map(|former| std::mem::replace(former, value))
    }

    /// Takes a key out. Returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let (list, at) = self.find(key);
        self.take(list, at.ok()?).map(|(_, value)| value)
    }

    /// Those from a key on, or after it.
    pub fn range_from<Q: Ord + ?Sized>(&self, start: Bound<&Q>) -> impl Iterator<Item = (&K, &V)>
    where
        K: Borrow<Q>,
    {
        let (list, at) = match start {
            Bound::Unbounded => (0, 0),
            Bound::Included(key) => {
                let (list, Ok(at) | Err(at)) = self.find(key);
                (list, at)
            }
            Bound::Excluded(key) => {
                let (list, at) = self.find(key);
                (list, at.map_or_else(|at| at, |at| at + 1))
            }
        };
        let first = self.lists.get(list).and_then(|entries| entries.get(at..)).unwrap_or_default();
        let later = self.lists.get(list + 1..).unwrap_or_default();
        first.iter().chain(later.iter().flatten()).map(|(key, value)| (key, value))
    }
}

impl<K, V> Default for LongMap<K, V> {
    fn default() -> Self {
        LongMap::new()
    }
}

/// Where lists were cut makes no difference.
impl<K: PartialEq, V: PartialEq> PartialEq for LongMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.length == other.length && self.iter().eq(other.iter())
    }
}

impl<K: Eq, V: Eq> Eq for LongMap<K, V> {}

impl<K: Debug, V: Debug> Debug for LongMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

/// Values in order, each once, also where there are very many.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LongSet<T>(LongMap<T, ()>);

impl<T> LongSet<T> {
    /// How many values there are.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether there is none.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// All of them.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.0.keys()
    }

    /// All of them, out of it.
    pub fn into_values(self) -> impl Iterator<Item = T> {
        self.0.into_keys()
    }

    /// The last of them.
    pub fn last(&self) -> Option<&T> {
        self.0.lists.last()?.last().map(|(value, ())| value)
    }

    /// Takes the first of them out.
    pub fn pop_first(&mut self) -> Option<T> {
        self.0.take(0, 0).map(|(value, ())| value)
    }

    /// Takes the last of them out.
    pub fn pop_last(&mut self) -> Option<T> {
        let list = self.0.lists.len().checked_sub(1)?;
        let at = self.0.lists.get(list)?.len().checked_sub(1)?;
        self.0.take(list, at).map(|(value, ())| value)
    }
}

impl<T: Ord> LongSet<T> {
    /// Whether this value is in it.
    pub fn contains(&self, value: &T) -> bool {
        self.0.contains_key(value)
    }

    /// Puts a value in.
    pub fn insert(&mut self, value: T) {
        self.0.insert(value, ());
    }

    /// Takes a value out. Returns whether it was there.
    pub fn remove(&mut self, value: &T) -> bool {
        self.0.remove(value).is_some()
    }

    /// Those from a value on, or after it.
    pub fn range_from(&self, start: Bound<&T>) -> impl Iterator<Item = &T> {
        self.0.range_from(start).map(|(value, ())| value)
    }
}

impl<T> Default for LongSet<T> {
    fn default() -> Self {
        LongSet(LongMap::new())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};
    use std::ops::Bound;

    use proptest::prelude::*;

    use super::{LongMap, LongSet};

    fn same(map: &LongMap<u8, u32>, tree: &BTreeMap<u8, u32>) -> bool {
        map.len() == tree.len()
            && map.iter().len() == tree.len()
            && map.is_empty() == tree.is_empty()
            && map.iter().eq(tree)
            && format!("{map:?}") == format!("{tree:?}")
            && map.lists.iter().all(|entries| !entries.is_empty())
    }

    proptest! {
        #[test]
        fn it_does_what_a_tree_does(acts: Vec<(u8, u8, u32)>, from: u8) {
            let (mut map, mut tree) = (LongMap::new(), BTreeMap::new());
            for (act, key, value) in acts {
                match act % 4 {
                    0 | 1 => prop_assert_eq!(map.insert(key, value), tree.insert(key, value)),
                    2 => prop_assert_eq!(map.get_or_insert_with(key, || value), tree.entry(key).or_insert(value)),
                    _ => prop_assert_eq!(map.remove(&key), tree.remove(&key)),
                }
                prop_assert_eq!(map.get(&key), tree.get(&key));
                prop_assert_eq!(map.contains_key(&value.to_le_bytes()[0]), tree.contains_key(&value.to_le_bytes()[0]));
                prop_assert!(same(&map, &tree));
            }
            for start in [Bound::Unbounded, Bound::Included(&from), Bound::Excluded(&from)] {
                prop_assert!(map.range_from(start).eq(tree.range((start, Bound::Unbounded))));
            }
            let (mut some, mut some_of_tree) = (map.clone(), tree.clone());
            some.retain(|key, _| key % 3 != 0);
            some_of_tree.retain(|key, _| key % 3 != 0);
            prop_assert!(same(&some, &some_of_tree));
            // The same entries in another order are the same map.
            let mut again = LongMap::new();
            for (key, value) in tree.iter().rev() {
                again.insert(*key, *value);
            }
            prop_assert_eq!(&again, &map);
            prop_assert!(map.into_keys().eq(tree.into_keys()));
        }

        #[test]
        fn a_set_does_what_a_set_of_trees_does(acts: Vec<(u8, u8)>) {
            let (mut set, mut tree) = (LongSet::default(), BTreeSet::new());
            for (act, value) in acts {
                match act % 5 {
                    0..=2 => {
                        set.insert(value);
                        tree.insert(value);
                    }
                    3 => prop_assert_eq!(set.remove(&value), tree.remove(&value)),
                    _ if value % 2 == 0 => prop_assert_eq!(set.pop_first(), tree.pop_first()),
                    _ => prop_assert_eq!(set.pop_last(), tree.pop_last()),
                }
                prop_assert_eq!((set.len(), set.last()), (tree.len(), tree.last()));
                prop_assert!(set.iter().eq(&tree) && set.contains(&value) == tree.contains(&value));
            }
        }
    }
}
