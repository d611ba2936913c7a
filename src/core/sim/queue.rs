//! What is pending: messages under way, timers, syncs, the clients' own business.
//!
//! Events are ordered by (due time, number). Numbers are given out in the order in which events come into
//! being, so ties are decided the same way in every run.

use std::collections::BinaryHeap;
use std::sync::Arc;

use super::{EventId, Problem, limits};

/// An event and where it stands.
#[derive(Clone, PartialEq, Debug)]
pub struct Entry<T> {
    /// Its number.
    pub id: EventId,
    /// When it is due, in µs.
    pub due_us: u64,
    /// Whether it waits for somebody to release it, whatever its due time.
    pub held: bool,
    /// What it is.
    pub event: T,
}

/// A place in the heap: ordered by due time, then number; the slot only says where the event is kept.
///
/// One figure is quicker to compare than three, which is much of what a queue does. It is turned around, because the heap gives
/// out the largest first.
type Key = u128;

fn key(due_us: u64, id: EventId, slot: u32) -> Key {
    !(u128::from(due_us) << 64 | u128::from(id.0) << 32 | u128::from(slot))
}

/// Due time, number and slot.
fn parts(key: Key) -> (u64, EventId, u32) {
    ((!key >> 64) as u64, EventId((!key >> 32) as u32), !key as u32)
}

/// Events that were scheduled together at the start of a run. Clones share them, so a long script costs a keyframe nothing.
#[derive(Clone, Debug)]
struct Script<T> {
    /// In the order in which they are due.
    entries: Arc<Vec<Entry<T>>>,
    /// How many of them have left the queue.
    taken: usize,
    /// `Entry::clone`, kept here because the methods of a queue do not require `T: Clone`.
    copy: fn(&Entry<T>) -> Entry<T>,
}

/// The pending events.
///
/// A clone takes no more room than what is pending: a keyframe is kept for long, and the slots are as many as were
/// once needed at the same time.
#[derive(Debug)]
pub struct Queue<T> {
    heap: BinaryHeap<Key>,
    slots: Vec<Option<Entry<T>>>,
    free: Vec<u32>,
    next: u32,
    script: Option<Script<T>>,
}

impl<T> Default for Queue<T> {
    fn default() -> Self {
        Queue { heap: BinaryHeap::new(), slots: Vec::new(), free: Vec::new(), next: 0, script: None }
    }
}

impl<T: Clone> Clone for Queue<T> {
    fn clone(&self) -> Self {
        let entries = self.slots.iter().flatten();
        let slots: Vec<Option<Entry<T>>> = entries.clone().map(|entry| Some(entry.clone())).collect();
        let free_to_come = entries.zip(0..).filter(|(entry, _)| !entry.held);
        let keys: Vec<Key> = free_to_come.map(|(entry, slot)| key(entry.due_us, entry.id, slot)).collect();
        Queue {
            heap: BinaryHeap::from(keys),
            slots,
            free: Vec::new(),
            next: self.next,
            script: self.script.clone(),
        }
    }
}

impl<T: Clone> Queue<T> {
    /// Adds events with their due times, like one [`Queue::push`] for each, but shares them between clones.
    /// Events beyond the limit of pending events are left out.
    pub(crate) fn push_script(&mut self, events: impl Iterator<Item = (u64, T)>) {
        self.unshare_script();
        let room = (limits::PENDING_MAX as usize).saturating_sub(self.len());
        let numbered = (self.next..u32::MAX).map(EventId).zip(events).take(room);
        let mut entries: Vec<Entry<T>> =
            numbered.map(|(id, (due_us, event))| Entry { id, due_us, held: false, event }).collect();
        self.next += entries.len() as u32;
        entries.sort_by_key(|item| item.due_us);
        self.script = Some(Script { entries: Arc::new(entries), taken: 0, copy: Entry::clone });
    }
}

impl<T> Queue<T> {
    /// How many events are pending, held ones included.
    pub fn len(&self) -> usize {
        self.unscripted_len() + self.scripted().len()
    }

    /// How many events a clone copies.
    pub(crate) fn unscripted_len(&self) -> usize {
        self.slots.len() - self.free.len()
    }

    /// Whether nothing is pending.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The number that the next event will get.
    pub fn next_id(&self) -> EventId {
        EventId(self.next)
    }

    /// Adds an event.
    ///
    /// # Errors
    /// [`Problem::Full`] where too many are pending.
    pub fn push(&mut self, due_us: u64, event: T) -> Result<EventId, Problem> {
        let id = EventId(self.next);
        let Some(next) = self.next.checked_add(1) else {
            return Err(Problem::Full { what: "events".into(), limit: u64::from(u32::MAX) });
        };
        if self.len() >= limits::PENDING_MAX as usize {
            return Err(Problem::Full {
                what: "pending events".into(),
                limit: u64::from(limits::PENDING_MAX),
            });
        }
        self.next = next;
        self.put(Entry { id, due_us, held: false, event });
        Ok(id)
    }

    fn put(&mut self, entry: Entry<T>) {
        let slot = self.free.pop().unwrap_or(self.slots.len() as u32);
        self.heap.push(key(entry.due_us, entry.id, slot));
        match self.slots.get_mut(slot as usize) {
            Some(place) => *place = Some(entry),
            None => self.slots.push(Some(entry)),
        }
    }

    /// The events of the script that are still pending, the earliest first.
    fn scripted(&self) -> &[Entry<T>] {
        self.script.as_ref().and_then(|script| script.entries.get(script.taken..)).unwrap_or_default()
    }

    /// Moves the rest of the script into slots, where events can be changed one by one.
    fn unshare_script(&mut self) {
        let Some(script) = self.script.take() else { return };
        for entry in script.entries.iter().skip(script.taken) {
            self.put((script.copy)(entry));
        }
    }

    /// Whether the key at the top of the heap still stands for an event.
    fn is_live(&self, key: Key) -> bool {
        let (due_us, id, slot) = parts(key);
        match self.slots.get(slot as usize) {
            Some(Some(entry)) => entry.id == id && entry.due_us == due_us && !entry.held,
            _ => false,
        }
    }

    /// The key of the earliest event in a slot that is not held.
    fn peek_key(&mut self) -> Option<Key> {
        while let Some(key) = self.heap.peek() {
            if self.is_live(*key) {
                return Some(*key);
            }
            self.heap.pop();
        }
        None
    }

    /// The key that the next event of the script would have in the heap.
    fn script_key(&self) -> Option<Key> {
        self.scripted().first().map(|entry| key(entry.due_us, entry.id, 0))
    }

    /// When the earliest event that is not held is due.
    pub fn peek_due_us(&mut self) -> Option<u64> {
        self.peek_key().max(self.script_key()).map(|key| parts(key).0)
    }

    /// Takes the earliest event that is not held.
    pub fn pop(&mut self) -> Option<Entry<T>> {
        // The greater key is the earlier event, and any key is greater than none.
        if self.script_key() > self.peek_key() {
            let script = self.script.as_mut()?;
            let entry = (script.copy)(script.entries.get(script.taken)?);
            script.taken += 1;
            return Some(entry);
        }
        let key = self.heap.pop()?;
        self.take_slot(parts(key).2)
    }

    fn take_slot(&mut self, slot: u32) -> Option<Entry<T>> {
        let entry = self.slots.get_mut(slot as usize)?.take()?;
        self.free.push(slot);
        Some(entry)
    }

    fn slot_of(&mut self, id: EventId) -> Option<u32> {
        if self.scripted().iter().any(|entry| entry.id == id) {
            self.unshare_script();
        }
        let at = self.slots.iter().position(|slot| slot.as_ref().is_some_and(|entry| entry.id == id))?;
        Some(at as u32)
    }

    /// The event of this number. Takes time in proportion to what is pending: it serves interventions, not
    /// the hot path.
    pub fn get(&self, id: EventId) -> Option<&Entry<T>> {
        self.iter().find(|entry| entry.id == id)
    }

    /// Takes the event of this number, held or not.
    pub fn take(&mut self, id: EventId) -> Option<Entry<T>> {
        let slot = self.slot_of(id)?;
        self.take_slot(slot)
    }

    /// Holds or releases an event. Returns whether there is one of this number.
    pub fn set_held(&mut self, id: EventId, held: bool, now_us: u64) -> bool {
        let Some(slot) = self.slot_of(id) else { return false };
        let Some(Some(entry)) = self.slots.get_mut(slot as usize) else { return false };
        entry.held = held;
        if !held {
            entry.due_us = entry.due_us.max(now_us);
            self.heap.push(key(entry.due_us, entry.id, slot));
        }
        true
    }

    /// Makes an event due at another time. Returns whether there is one of this number.
    pub fn set_due_us(&mut self, id: EventId, due_us: u64) -> bool {
        let Some(slot) = self.slot_of(id) else { return false };
        let Some(Some(entry)) = self.slots.get_mut(slot as usize) else { return false };
        if entry.due_us != due_us {
            entry.due_us = due_us;
            self.heap.push(key(due_us, entry.id, slot));
        }
        true
    }

    /// Forgets all events that this names.
    pub fn remove_where(&mut self, unwanted: impl FnMut(&Entry<T>) -> bool) {
        self.unshare_script();
        self.remove_unscripted_where(unwanted);
    }

    /// Like [`Queue::remove_where`], but neither looks at nor removes the events of [`Queue::push_script`].
    pub(crate) fn remove_unscripted_where(&mut self, mut unwanted: impl FnMut(&Entry<T>) -> bool) {
        for (at, slot) in self.slots.iter_mut().enumerate() {
            if slot.as_ref().is_some_and(&mut unwanted) {
                *slot = None;
                self.free.push(at as u32);
            }
        }
    }

    /// All pending events, in no particular order.
    pub fn iter(&self) -> impl Iterator<Item = &Entry<T>> {
        self.slots.iter().flatten().chain(self.scripted())
    }

    /// All pending events, the earliest first.
    pub fn in_order(&self) -> Vec<&Entry<T>> {
        self.in_order_where(|_| true)
    }

    /// The pending events that this names, the earliest first.
    pub fn in_order_where(&self, is_named: impl Fn(&Entry<T>) -> bool) -> Vec<&Entry<T>> {
        let mut entries: Vec<&Entry<T>> = self.iter().filter(|entry| is_named(entry)).collect();
        entries.sort_unstable_by_key(|event| (event.due_us, event.id));
        entries
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn popped(queue: &mut Queue<&'static str>) -> Vec<&'static str> {
        std::iter::from_fn(|| queue.pop()).map(|entry| entry.event).collect()
    }

    #[test]
    fn events_come_by_time_and_then_in_the_order_of_their_making() {
        let mut queue = Queue::default();
        for (due_us, event) in [(5, "late"), (3, "first of two"), (3, "second of two"), (1, "early")] {
            queue.push(due_us, event).unwrap();
        }
        assert_eq!(popped(&mut queue), ["early", "first of two", "second of two", "late"]);
    }

    #[test]
    fn what_is_held_stays_until_it_is_released() {
        let mut queue = Queue::default();
        let held = queue.push(1, "held").unwrap();
        queue.push(2, "other").unwrap();
        assert!(queue.set_held(held, true, 0));
        assert_eq!(queue.pop().unwrap().event, "other");
        assert_eq!(queue.pop(), None);
        assert!(queue.set_held(held, false, 9));
        assert_eq!(queue.pop().map(|entry| (entry.event, entry.due_us)), Some(("held", 9)));
    }

    #[test]
    fn a_delayed_event_comes_once_and_later() {
        let mut queue = Queue::default();
        let delayed = queue.push(1, "delayed").unwrap();
        queue.push(2, "other").unwrap();
        assert!(queue.set_due_us(delayed, 3));
        assert_eq!(popped(&mut queue), ["other", "delayed"]);
    }

    #[test]
    fn a_copy_has_room_for_what_is_pending_only_and_goes_on_alike() {
        let mut queue = Queue::default();
        let ids: Vec<EventId> = (0..40).map(|at| queue.push(100 - at, "passing").unwrap()).collect();
        queue.push(7, "last").unwrap();
        assert!(queue.set_held(ids[3], true, 0));
        assert!(queue.set_due_us(ids[5], 3));
        for id in &ids[6..] {
            queue.take(*id).unwrap();
        }
        let mut copy = queue.clone();
        assert_eq!((copy.len(), copy.slots.len(), copy.heap.len()), (7, 7, 6));
        for queue in [&mut queue, &mut copy] {
            queue.push(7, "new").unwrap();
            assert!(queue.set_held(ids[3], false, 0));
        }
        assert_eq!(copy.in_order(), queue.in_order());
        let (one, other): (Vec<_>, Vec<_>) =
            (std::iter::from_fn(|| queue.pop()).collect(), std::iter::from_fn(|| copy.pop()).collect());
        assert_eq!(one, other);
        assert_eq!(one.len(), 8);
    }

    #[test]
    fn a_shared_script_behaves_like_events_that_were_pushed_one_by_one() {
        let script = [(5, "c"), (3, "a"), (3, "b"), (9, "d")];
        let changes: [fn(&mut Queue<&'static str>); 5] = [
            |_| {},
            |queue| assert!(queue.take(EventId(1)).is_some()),
            |queue| assert!(queue.set_held(EventId(1), true, 0)),
            |queue| assert!(queue.set_due_us(EventId(4), 0)),
            |queue| queue.remove_where(|entry| entry.event == "b"),
        ];
        for change in changes {
            let (mut shared, mut plain) = (Queue::default(), Queue::default());
            assert_eq!(shared.push(3, "before"), plain.push(3, "before"));
            shared.push_script(script.into_iter());
            for (due_us, event) in script {
                plain.push(due_us, event).unwrap();
            }
            assert_eq!(shared.push(3, "after"), plain.push(3, "after"));
            assert_eq!([shared.pop(), shared.pop()], [plain.pop(), plain.pop()]);
            let mut copy = shared.clone();
            assert!(std::ptr::eq(copy.scripted(), shared.scripted()));
            change(&mut copy);
            change(&mut plain);
            assert_eq!((copy.len(), copy.in_order()), (plain.len(), plain.in_order()));
            while let Some(due_us) = plain.peek_due_us() {
                assert_eq!((copy.peek_due_us(), copy.pop()), (Some(due_us), plain.pop()));
            }
            assert_eq!(copy.pop(), None);
            assert_eq!(popped(&mut shared), ["b", "after", "c", "d"]);
        }
    }

    #[test]
    fn a_script_counts_towards_the_limit_of_pending_events() {
        let mut queue = Queue::default();
        queue.push_script((1..limits::PENDING_MAX).map(|_| (0, ())));
        assert!(queue.push(0, ()).is_ok());
        assert!(matches!(queue.push(0, ()), Err(Problem::Full { .. })));
    }

    #[test]
    fn a_slot_that_is_used_again_does_not_bring_the_old_event_back() {
        let mut queue = Queue::default();
        let gone = queue.push(1, "gone").unwrap();
        assert!(queue.take(gone).is_some());
        queue.push(1, "new").unwrap();
        assert_eq!(popped(&mut queue), ["new"]);
        assert!(queue.is_empty());
    }
}
