//! The records of a log, stored so that keyframes share them.

use std::fmt::{self, Debug};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use lamplight_protocol::chunked::Chunked;
use serde::{Serialize, Serializer};

/// An append-only list. Appending after a clone copies no element, which matters because a checkpoint holds every key.
pub(super) struct SharedList<T> {
    elements: Chunked<Arc<T>>,
}

impl<T> SharedList<T> {
    pub(super) fn len(&self) -> usize {
        self.elements.end() as usize
    }

    pub(super) fn push(&mut self, element: T) {
        self.elements.push(Arc::new(element));
    }

    pub(super) fn iter_from(&self, first: usize) -> impl Iterator<Item = &T> {
        self.elements.iter_from(first as u64).map(|element| &**element)
    }
}

impl<T> Default for SharedList<T> {
    fn default() -> Self {
        SharedList { elements: Chunked::starting_at(0) }
    }
}

impl<T> Clone for SharedList<T> {
    fn clone(&self) -> Self {
        SharedList { elements: self.elements.clone() }
    }
}

impl<T> FromIterator<T> for SharedList<T> {
    fn from_iter<I: IntoIterator<Item = T>>(elements: I) -> Self {
        let mut list = SharedList::default();
        elements.into_iter().for_each(|element| list.push(element));
        list
    }
}

impl<T: Eq> PartialEq for SharedList<T> {
    fn eq(&self, other: &Self) -> bool {
        self.elements == other.elements
    }
}

impl<T: Eq> Eq for SharedList<T> {}

impl<T: Hash> Hash for SharedList<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len());
        self.iter_from(0).for_each(|element| element.hash(state));
    }
}

impl<T: Debug> Debug for SharedList<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter_from(0)).finish()
    }
}

impl<T: Serialize> Serialize for SharedList<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // Postcard needs the length first, which the iterator does not know.
        self.iter_from(0).collect::<Vec<&T>>().serialize(serializer)
    }
}

#[cfg(test)]
mod tests {
    use super::SharedList;

    #[test]
    fn an_append_neither_changes_a_clone_nor_copies_its_elements() {
        let mut list: SharedList<u32> = (0..100).collect();
        assert_eq!(list.len(), 100);
        let before = list.clone();
        list.push(100);
        assert_eq!((list.iter_from(0).last(), before.iter_from(0).last()), (Some(&100), Some(&99)));
        assert!(before.iter_from(0).zip(list.iter_from(0)).all(|(old, new)| std::ptr::eq(old, new)));
    }
}
