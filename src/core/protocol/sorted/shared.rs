//! Persistent maps and sets: a clone takes constant time and shares everything that neither copy changes.
//!
//! A recording clones every node for each keyframe, so state that grows with the keys of a store must not be copied as a
//! whole. [`SharedMap`] is a B+ tree with reference-counted nodes and entries. A write after a clone copies one path from
//! the root to an entry.
//!
//! With the red-black tree of `rpds` in its place, `lamplight run` takes six times as long for 200,000 steps of Raft with
//! 10,000 keys (27 s instead of 4.4 s). This tree omits rebalancing on removal, which is most of the code that every engine
//! would carry for each element type: a node is removed only when it is empty.

use std::borrow::Borrow;
use std::fmt::{self, Debug};
use std::hash::{Hash, Hasher};
use std::ops::Bound;
use std::sync::Arc;

use serde::{Serialize, Serializer};

/// The most entries of a leaf, and the most children of a branch. Tests use small nodes to get deep trees.
const FANOUT: usize = if cfg!(test) { 4 } else { 12 };

/// An ordered map whose clones share their unchanged parts.
pub struct SharedMap<K, V> {
    root: Arc<Node<K, V>>,
    length: usize,
}

#[derive(Clone)]
enum Node<K, V> {
    /// Entries in key order. Only a leaf that is the root may be empty.
    Leaf(Vec<Arc<(K, V)>>),
    /// At least one child, each with a lower bound of its keys. The bound of the first child is not used.
    Branch(Vec<(K, Arc<Node<K, V>>)>),
}

impl<K, V> Node<K, V> {
    fn len(&self) -> usize {
        match self {
            Node::Leaf(entries) => entries.len(),
            Node::Branch(children) => children.len(),
        }
    }
}

/// The index of the child that covers `key`.
fn child_index<K: Borrow<Q>, Q: Ord + ?Sized, N>(children: &[(K, N)], key: &Q) -> usize {
    children.get(1..).unwrap_or_default().partition_point(|(bound, _)| bound.borrow() <= key)
}

fn search<K: Borrow<Q>, Q: Ord + ?Sized, V>(entries: &[Arc<(K, V)>], key: &Q) -> Result<usize, usize> {
    entries.binary_search_by(|entry| entry.0.borrow().cmp(key))
}

/// Inserts without doubling the capacity, because keyframes keep many copies of a node.
fn insert_exact<T>(items: &mut Vec<T>, at: usize, item: T) {
    items.reserve_exact(1);
    items.insert(at, item);
}

impl<K: Ord + Clone, V: Clone> Node<K, V> {
    /// Moves the upper half of a full node into a new node, and returns that node with its lower bound.
    fn split_if_full(node: &mut Arc<Self>) -> Option<(K, Arc<Self>)> {
        if node.len() < FANOUT {
            return None;
        }
        match Arc::make_mut(node) {
            Node::Leaf(entries) => {
                let upper = entries.split_off(FANOUT / 2);
                Some((upper.first()?.0.clone(), Arc::new(Node::Leaf(upper))))
            }
            Node::Branch(children) => {
                let upper = children.split_off(FANOUT / 2);
                Some((upper.first()?.0.clone(), Arc::new(Node::Branch(upper))))
            }
        }
    }

    fn remove<Q: Ord + ?Sized>(node: &mut Arc<Self>, key: &Q) -> Option<Arc<(K, V)>>
    where
        K: Borrow<Q>,
    {
        match Arc::make_mut(node) {
            Node::Leaf(entries) => Some(entries.remove(search(entries, key).ok()?)),
            Node::Branch(children) => {
                let at = child_index(children, key);
                let (_, child) = children.get_mut(at)?;
                let removed = Node::remove(child, key);
                if child.len() == 0 {
                    children.remove(at);
                }
                removed
            }
        }
    }
}

/// The entries below some nodes, in key order.
struct Entries<'a, K, V> {
    leaf: std::slice::Iter<'a, Arc<(K, V)>>,
    /// The nodes after the current leaf, the next one last.
    later: Vec<&'a Node<K, V>>,
}

impl<'a, K, V> Entries<'a, K, V> {
    /// Goes down from `node` to a leaf. `skipped` says how many children or entries of each node to pass over.
    fn descend(&mut self, mut node: &'a Node<K, V>, skipped: &dyn Fn(&Node<K, V>) -> usize) {
        loop {
            let at = skipped(node);
            match node {
                Node::Leaf(entries) => {
                    self.leaf = entries.get(at..).unwrap_or_default().iter();
                    return;
                }
                Node::Branch(children) => {
                    let Some([(_, first), later @ ..]) = children.get(at..) else { return };
                    self.later.extend(later.iter().rev().map(|(_, child)| &**child));
                    node = first;
                }
            }
        }
    }
}

impl<'a, K, V> Iterator for Entries<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        if self.leaf.len() == 0 {
            let node = self.later.pop()?;
            self.descend(node, &|_| 0);
        }
        self.leaf.next().map(|entry| (&entry.0, &entry.1))
    }
}

/// An iterator whose length is known.
struct Counted<I>(I, usize);

impl<I: Iterator> Iterator for Counted<I> {
    type Item = I::Item;

    fn next(&mut self) -> Option<I::Item> {
        self.1 = self.1.checked_sub(1)?;
        self.0.next()
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.1, Some(self.1))
    }
}

impl<I: Iterator> ExactSizeIterator for Counted<I> {}

impl<K, V> SharedMap<K, V> {
    /// An empty map.
    pub fn new() -> Self {
        SharedMap { root: Arc::new(Node::Leaf(Vec::new())), length: 0 }
    }

    /// The number of entries.
    pub fn len(&self) -> usize {
        self.length
    }

    /// Whether the map has no entries.
    pub fn is_empty(&self) -> bool {
        self.length == 0
    }

    fn entries(&self, skipped: &dyn Fn(&Node<K, V>) -> usize) -> Entries<'_, K, V> {
        let mut entries = Entries { leaf: [].iter(), later: Vec::new() };
        entries.descend(&self.root, skipped);
        entries
    }

    /// The entries in key order.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&K, &V)> {
        Counted(self.entries(&|_| 0), self.length)
    }

    /// The keys in order.
    pub fn keys(&self) -> impl Iterator<Item = &K> {
        self.iter().map(|(key, _)| key)
    }

    /// The values in key order.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }
}

impl<K: Ord + Clone, V: Clone> SharedMap<K, V> {
    /// The value of a key.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let mut node = &*self.root;
        loop {
            match node {
                Node::Leaf(entries) => return Some(&entries.get(search(entries, key).ok()?)?.1),
                Node::Branch(children) => node = &children.get(child_index(children, key))?.1,
            }
        }
    }

    /// Whether the map has this key.
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.get(key).is_some()
    }

    /// The entries from a bound on, in key order.
    pub fn range_from<'a>(
        &'a self,
        start: Bound<&K>,
    ) -> impl Iterator<Item = (&'a K, &'a V)> + use<'a, K, V> {
        self.entries(&|node| match (node, start) {
            (_, Bound::Unbounded) => 0,
            (Node::Branch(children), Bound::Included(key) | Bound::Excluded(key)) => {
                child_index(children, key)
            }
            (Node::Leaf(entries), Bound::Included(key)) => search(entries, key).unwrap_or_else(|at| at),
            (Node::Leaf(entries), Bound::Excluded(key)) => {
                search(entries, key).map_or_else(|at| at, |at| at + 1)
            }
        })
    }

    /// The leaf that covers `key`, unshared and with room for one more entry. Full nodes are split on the way down.
    fn leaf_mut<'a>(root: &'a mut Arc<Node<K, V>>, key: &K) -> &'a mut Vec<Arc<(K, V)>> {
        if let Some(upper) = Node::split_if_full(root) {
            *root = Arc::new(Node::Branch(vec![(upper.0.clone(), root.clone()), upper]));
        }
        let mut node = root;
        loop {
            let children = match Arc::make_mut(node) {
                Node::Leaf(entries) => return entries,
                Node::Branch(children) => children,
            };
            let mut at = child_index(children, key);
            if let Some(upper) = children.get_mut(at).and_then(|(_, child)| Node::split_if_full(child)) {
                let is_upper = upper.0 <= *key;
                insert_exact(children, at + 1, upper);
                at += usize::from(is_upper);
            }
            #[expect(clippy::indexing_slicing, reason = "a branch has a child for every key")]
            let (_, child) = &mut children[at];
            node = child;
        }
    }

    /// The value of a key, for writing.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let entries = Self::leaf_mut(&mut self.root, key);
        let at = search(entries, key).ok()?;
        Some(&mut Arc::make_mut(entries.get_mut(at)?).1)
    }

    /// The value of a key, for writing. A missing key is inserted first, with the result of `value`.
    pub fn get_or_insert_with(&mut self, key: K, value: impl FnOnce() -> V) -> &mut V {
        let entries = Self::leaf_mut(&mut self.root, &key);
        let at = search(entries, &key).unwrap_or_else(|at| {
            insert_exact(entries, at, Arc::new((key, value())));
            self.length += 1;
            at
        });
        #[expect(clippy::indexing_slicing, reason = "the entry was found or inserted at this index")]
        &mut Arc::make_mut(&mut entries[at]).1
    }

    /// Sets the value of a key, and returns the previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let entries = Self::leaf_mut(&mut self.root, &key);
        match search(entries, &key) {
            Ok(at) => Some(std::mem::replace(&mut Arc::make_mut(entries.get_mut(at)?).1, value)),
            Err(at) => {
                insert_exact(entries, at, Arc::new((key, value)));
                self.length += 1;
                None
            }
        }
    }

    /// Removes a key, and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        // Removing a missing key must not unshare its path.
        self.get(key)?;
        let removed = Node::remove(&mut self.root, key)?;
        self.length -= 1;
        while let Node::Branch(children) = &*self.root
            && let [(_, only)] = children.as_slice()
        {
            self.root = only.clone();
        }
        Some(Arc::unwrap_or_clone(removed).1)
    }

    /// The entries in key order, for writing. Every entry that is visited stops being shared.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (&K, &mut V)> {
        let mut later = vec![&mut self.root];
        let mut leaf = std::slice::IterMut::default();
        std::iter::from_fn(move || {
            loop {
                if let Some(entry) = leaf.next() {
                    let (key, value) = Arc::make_mut(entry);
                    return Some((&*key, value));
                }
                match Arc::make_mut(later.pop()?) {
                    Node::Leaf(entries) => leaf = entries.iter_mut(),
                    Node::Branch(children) => later.extend(children.iter_mut().rev().map(|(_, child)| child)),
                }
            }
        })
    }

    /// The values in key order, for writing. Every value that is visited stops being shared.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.iter_mut().map(|(_, value)| value)
    }
}

impl<K, V> Clone for SharedMap<K, V> {
    fn clone(&self) -> Self {
        SharedMap { root: self.root.clone(), length: self.length }
    }
}

impl<K, V> Default for SharedMap<K, V> {
    fn default() -> Self {
        SharedMap::new()
    }
}

impl<K: Ord + Clone, V: Clone> FromIterator<(K, V)> for SharedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = SharedMap::new();
        for (key, value) in entries {
            map.insert(key, value);
        }
        map
    }
}

/// Compares the entries; the shape of the tree does not matter.
impl<K: PartialEq, V: PartialEq> PartialEq for SharedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.root, &other.root) || (self.length == other.length && self.iter().eq(other.iter()))
    }
}

impl<K: Eq, V: Eq> Eq for SharedMap<K, V> {}

impl<K: Hash, V: Hash> Hash for SharedMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.length);
        self.iter().for_each(|entry| entry.hash(state));
    }
}

impl<K: Debug, V: Debug> Debug for SharedMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl<K: Serialize, V: Serialize> Serialize for SharedMap<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.iter())
    }
}

/// An ordered set whose clones share their unchanged parts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SharedSet<T>(SharedMap<T, ()>);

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

impl<T> Default for SharedSet<T> {
    fn default() -> Self {
        SharedSet(SharedMap::new())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::hash::DefaultHasher;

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

            (0..).zip(map.values_mut()).for_each(|(number, value)| *value = number);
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
