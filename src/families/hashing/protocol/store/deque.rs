//! A double-ended queue whose clones share their elements, for queues that grow with the number of keys.
//!
//! With `VecDeque`, each keyframe would copy the whole queue: 64 KB of heap for 2,000 tombstones on one node, against 7 KB
//! here after 50 pushes and pops. `rpds::Queue` has no `push_front`.

use std::fmt::{self, Debug};

use lamplight_protocol::sorted::SharedMap;

/// The part of `VecDeque` that the store needs. A clone takes constant time.
#[derive(Clone)]
pub(super) struct SharedDeque<T> {
    /// The elements at consecutive positions from `front` on.
    elements: SharedMap<i64, T>,
    front: i64,
}

impl<T: Clone> SharedDeque<T> {
    pub(super) fn is_empty(&self) -> bool {
        self.elements.is_empty()
    }

    pub(super) fn clear(&mut self) {
        *self = SharedDeque::default();
    }

    pub(super) fn front(&self) -> Option<&T> {
        self.elements.get(&self.front)
    }

    pub(super) fn push_back(&mut self, element: T) {
        self.elements.insert(self.front + self.elements.len() as i64, element);
    }

    pub(super) fn push_front(&mut self, element: T) {
        self.front -= 1;
        self.elements.insert(self.front, element);
    }

    pub(super) fn pop_front_if(&mut self, predicate: impl FnOnce(&T) -> bool) -> Option<T> {
        self.front().filter(|element| predicate(element))?;
        self.front += 1;
        self.elements.remove(&(self.front - 1))
    }
}

impl<T> Default for SharedDeque<T> {
    fn default() -> Self {
        SharedDeque { elements: SharedMap::new(), front: 0 }
    }
}

impl<T: PartialEq> PartialEq for SharedDeque<T> {
    fn eq(&self, other: &Self) -> bool {
        self.elements.values().eq(other.elements.values())
    }
}

impl<T: Debug> Debug for SharedDeque<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.elements.values()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::SharedDeque;

    #[test]
    fn elements_leave_in_order_while_the_predicate_holds() {
        let mut deque = SharedDeque::default();
        (20..60).for_each(|number| deque.push_back(number));
        (0..20).rev().for_each(|number| deque.push_front(number));
        let before = deque.clone();
        assert!(std::iter::from_fn(|| deque.pop_front_if(|number| *number < 50)).eq(0..50));
        assert_eq!((deque.front(), before.front()), (Some(&50), Some(&0)));
        deque.push_back(60);
        assert!(std::iter::from_fn(|| deque.pop_front_if(|_| true)).eq(50..=60));
        assert_eq!(deque, SharedDeque::default());
    }
}
