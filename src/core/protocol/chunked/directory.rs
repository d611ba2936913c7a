//! The list of a sequence's chunks. It has two levels, so that cloning a long sequence does not copy a pointer per chunk.

use std::fmt::{self, Debug};
use std::sync::Arc;

/// Chunks in a group. Tests use small groups to get several.
const GROUP: usize = if cfg!(test) { 2 } else { 32 };

/// A list of chunks. Clones share the older chunks in whole groups, and copy only the most recent group.
#[derive(Clone)]
pub(super) struct Directory<C> {
    /// Full groups, oldest first.
    sealed: Vec<Arc<Vec<C>>>,
    /// How many chunks at the start of the first sealed group are no longer in the list.
    skipped: usize,
    /// The remaining chunks. Empty only if the whole list is empty.
    recent: Vec<C>,
}

impl<C> Directory<C> {
    pub(super) fn new() -> Self {
        Directory { sealed: Vec::new(), skipped: 0, recent: Vec::new() }
    }

    pub(super) fn len(&self) -> usize {
        self.sealed.len() * GROUP + self.recent.len() - self.skipped
    }

    pub(super) fn get(&self, index: usize) -> Option<&C> {
        let at = index.checked_add(self.skipped)?;
        match self.sealed.get(at / GROUP) {
            Some(group) => group.get(at % GROUP),
            None => self.recent.get(at - self.sealed.len() * GROUP),
        }
    }

    pub(super) fn last(&self) -> Option<&C> {
        self.recent.last()
    }

    pub(super) fn last_mut(&mut self) -> Option<&mut C> {
        self.recent.last_mut()
    }

    pub(super) fn iter_from(&self, index: usize) -> impl Iterator<Item = &C> {
        (index..self.len()).filter_map(|index| self.get(index))
    }

    pub(super) fn push(&mut self, chunk: C) {
        if self.recent.len() == GROUP {
            self.sealed.push(Arc::new(std::mem::take(&mut self.recent)));
        }
        self.recent.push(chunk);
    }

    /// Removes the first `count` chunks, or all if there are fewer.
    pub(super) fn remove_first(&mut self, count: usize) {
        self.skipped += count.min(self.len());
        let groups = (self.skipped / GROUP).min(self.sealed.len());
        self.sealed.drain(..groups);
        self.skipped -= groups * GROUP;
        if self.sealed.is_empty() {
            self.recent.drain(..std::mem::take(&mut self.skipped));
        }
    }
}

impl<C: Clone> Directory<C> {
    pub(super) fn get_mut(&mut self, index: usize) -> Option<&mut C> {
        let (at, sealed) = (index.checked_add(self.skipped)?, self.sealed.len());
        match self.sealed.get_mut(at / GROUP) {
            Some(group) => Arc::make_mut(group).get_mut(at % GROUP),
            None => self.recent.get_mut(at - sealed * GROUP),
        }
    }

    /// Keeps the first `length` chunks.
    pub(super) fn truncate(&mut self, length: usize) {
        let end = length + self.skipped;
        while end <= self.sealed.len() * GROUP
            && let Some(group) = self.sealed.pop()
        {
            self.recent = Arc::unwrap_or_clone(group);
        }
        self.recent.truncate(end - self.sealed.len() * GROUP);
        // If the first group was unsealed, this drops its skipped chunks.
        self.remove_first(0);
    }
}

/// Compares the chunks; their grouping does not matter.
impl<C: PartialEq> PartialEq for Directory<C> {
    fn eq(&self, other: &Self) -> bool {
        self.iter_from(0).eq(other.iter_from(0))
    }
}

impl<C: Debug> Debug for Directory<C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter_from(0)).finish()
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::Directory;

    proptest! {
        #[test]
        fn behaves_like_a_vector_and_leaves_its_clones_unchanged(
            changes in prop::collection::vec((0..12u8, 0..12usize, any::<u8>()), 0..200),
        ) {
            let (mut directory, mut model) = (Directory::new(), Vec::new());
            for (change, at, value) in changes {
                let before = (directory.clone(), model.clone());
                match change {
                    0 => {
                        directory.truncate(at);
                        model.truncate(at);
                    }
                    1 => {
                        directory.remove_first(at / 2);
                        model.drain(..model.len().min(at / 2));
                    }
                    2 | 3 => {
                        let set = |old: &mut u8| std::mem::replace(old, value);
                        prop_assert_eq!(directory.get_mut(at).map(set), model.get_mut(at).map(set));
                    }
                    _ => {
                        directory.push(value);
                        model.push(value);
                    }
                }
                prop_assert_eq!((directory.len(), directory.last()), (model.len(), model.last()));
                prop_assert_eq!(directory.get(at), model.get(at));
                prop_assert!(directory.iter_from(0).eq(&model) && before.0.iter_from(0).eq(&before.1));
            }
        }
    }
}
