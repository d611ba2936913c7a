//! What waits for the disk.
//!
//! A sync that has finished makes durable all that was written before it was asked for. So what rests on a write waits in
//! the order of the syncs, and a sync that has finished lets go of all that waits for it or for an earlier one.

use std::collections::VecDeque;

use serde::Serialize;

use super::SyncId;

/// Things that wait, each until a sync has finished.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct AfterSync<T>(VecDeque<(SyncId, T)>);

impl<T> Default for AfterSync<T> {
    fn default() -> Self {
        AfterSync(VecDeque::new())
    }
}

impl<T> AfterSync<T> {
    /// Lets something wait for a sync, behind all that waits for the same one or an earlier one.
    #[inline]
    pub fn hold(&mut self, until: SyncId, item: T) {
        // Nearly every item waits for the latest sync. With room for it, it is built in place, as in `Effects::push`.
        if self.last_sync() <= Some(until) && self.0.len() < self.0.capacity() {
            self.0.push_back((until, item));
        } else {
            self.insert((until, item));
        }
    }

    #[cold]
    #[inline(never)]
    fn insert(&mut self, (until, item): (SyncId, T)) {
        let at = self.0.partition_point(|(other, _)| *other <= until);
        self.0.insert(at, (until, item));
    }

    /// The next thing that need not wait any longer, now that this sync has finished.
    #[inline]
    pub fn release(&mut self, finished: SyncId) -> Option<T> {
        self.0.pop_front_if(|(until, _)| *until <= finished).map(|(_, item)| item)
    }

    /// A new log takes the place of the old one, and will be durable with this sync. Those that are under way speak of
    /// the old log only, so whatever waits for them waits for the new log.
    pub fn wait_for_new_log(&mut self, sync: SyncId) {
        self.0.iter_mut().for_each(|(until, _)| *until = sync);
    }

    /// The first sync that something waits for.
    pub fn first_sync(&self) -> Option<SyncId> {
        self.0.front().map(|(until, _)| *until)
    }

    /// The last sync that something waits for.
    pub fn last_sync(&self) -> Option<SyncId> {
        self.0.back().map(|(until, _)| *until)
    }

    /// How many things wait.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether nothing waits.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// What waits, in the order in which it will be released.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &T> {
        self.0.iter().map(|(_, item)| item)
    }

    /// The same, to be changed.
    pub fn iter_mut(&mut self) -> impl DoubleEndedIterator<Item = &mut T> {
        self.0.iter_mut().map(|(_, item)| item)
    }

    /// Gives up the first thing of a kind: it will never be released.
    pub fn give_up_first(&mut self, is_of_kind: impl Fn(&T) -> bool) -> Option<T> {
        let at = self.0.iter().position(|(_, item)| is_of_kind(item))?;
        self.0.remove(at).map(|(_, item)| item)
    }

    /// Gives up everything.
    pub fn clear(&mut self) {
        self.0.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SYNCS: [SyncId; 3] = [SyncId(0), SyncId(1), SyncId(2)];

    fn released(waiting: &mut AfterSync<&'static str>, finished: SyncId) -> Vec<&'static str> {
        std::iter::from_fn(|| waiting.release(finished)).collect()
    }

    #[test]
    fn a_sync_releases_what_waits_for_it_or_for_an_earlier_one_in_the_order_of_the_syncs() {
        let mut waiting = AfterSync::default();
        waiting.hold(SYNCS[0], "first");
        waiting.hold(SYNCS[2], "last");
        waiting.hold(SYNCS[1], "second");
        waiting.hold(SYNCS[1], "third");
        assert_eq!((waiting.first_sync(), waiting.last_sync()), (Some(SYNCS[0]), Some(SYNCS[2])));
        assert_eq!(released(&mut waiting, SYNCS[1]), ["first", "second", "third"]);
        assert_eq!(released(&mut waiting, SYNCS[0]), [""; 0], "an old sync that is reported late");
        assert_eq!(released(&mut waiting, SYNCS[2]), ["last"]);
    }

    /// A crash before the new log is durable leaves the old one as it was last synced; what was on its way to it may
    /// not have arrived.
    #[test]
    fn what_waits_for_the_old_log_waits_for_the_new_one() {
        let mut waiting = AfterSync::default();
        waiting.hold(SYNCS[0], "written to the old log");
        waiting.wait_for_new_log(SYNCS[1]);
        assert_eq!(released(&mut waiting, SYNCS[0]), [""; 0]);
        assert_eq!(released(&mut waiting, SYNCS[1]), ["written to the old log"]);
    }

    #[test]
    fn what_is_given_up_is_never_released() {
        let mut waiting = AfterSync::default();
        for item in ["an answer", "a vote", "an answer"] {
            waiting.hold(SYNCS[0], item);
        }
        assert_eq!(waiting.give_up_first(|item| *item == "an answer"), Some("an answer"));
        assert_eq!(released(&mut waiting, SYNCS[0]), ["a vote", "an answer"]);
    }
}
