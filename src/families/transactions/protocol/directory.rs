//! The replicated state of the placement driver (PD): the timestamp oracle, and the owner of each slot.

use serde::{Deserialize, Serialize};

use super::{Routes, ShardId, Slot, Slots, Timestamp};

/// The transfer of slots from one shard to another.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Move {
    /// The epoch of the routes once the move is published.
    pub epoch: u64,
    /// The slots.
    pub slots: Slots,
    /// Their old owner.
    pub from: ShardId,
    /// Their new owner.
    pub to: ShardId,
}

/// The state of PD.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Directory {
    /// The latest timestamp that was issued.
    pub last_ts: Timestamp,
    /// The oracle's clock at that time, in µs. It measures the age of locks, and no safety property depends on it.
    pub clock_us: u64,
    /// The published owners.
    pub routes: Routes,
    /// The owners that operators have asked for.
    pub wanted: Routes,
    /// The latest move. It is in progress while its epoch is above that of the routes.
    pub last_move: Option<Move>,
}

impl Directory {
    pub(super) fn new(routes: Routes) -> Directory {
        Directory { last_ts: 0, clock_us: 0, wanted: routes.clone(), routes, last_move: None }
    }

    /// The move that has begun and is not yet published.
    pub fn moving(&self) -> Option<Move> {
        self.last_move.filter(|last| last.epoch > self.routes.epoch)
    }

    pub(super) fn issue_timestamp(&mut self, clock_us: u64) -> Timestamp {
        self.clock_us = self.clock_us.max(clock_us);
        self.last_ts += 1;
        self.last_ts
    }

    /// The next move toward the wanted owners: all misplaced slots with the same source and destination as the first.
    /// `destination` restricts it to the moves to one shard.
    pub(super) fn next_move(&self, destination: Option<ShardId>) -> Option<Move> {
        let ends = |slot| (self.routes.owner(slot), self.wanted.owner(slot));
        let (from, to) = Slot::all()
            .map(ends)
            .find(|(from, to)| from != to && destination.is_none_or(|only| only == *to))?;
        let slots = Slot::all().filter(|slot| ends(*slot) == (from, to)).collect();
        Some(Move { epoch: self.routes.epoch + 1, slots, from, to })
    }

    /// Records the move, so that the next leader can finish it. A proposal that was based on other routes is ignored.
    pub(super) fn begin(&mut self, next: Move) -> bool {
        let is_next = self.moving().is_none() && next.epoch == self.routes.epoch + 1;
        if is_next {
            self.last_move = Some(next);
        }
        is_next
    }

    pub(super) fn publish(&mut self, epoch: u64) -> Option<Move> {
        let current = self.moving().filter(|current| current.epoch == epoch)?;
        self.routes.assign(current.slots, current.to);
        self.routes.epoch = epoch;
        Some(current)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A deposed leader's entry can follow the new leader's in the log.
    #[test]
    fn a_repeated_or_late_entry_does_not_change_a_move() {
        let mut pd = Directory::new(Routes::on_ring(2));
        pd.wanted = Routes::on_ring(3);
        let first = pd.next_move(None).unwrap();
        assert_eq!(pd.publish(first.epoch), None);
        assert!(pd.begin(first));
        assert!(!pd.begin(Move { to: first.from, ..first }));
        assert_eq!(pd.publish(first.epoch), Some(first));
        let second = pd.next_move(None).unwrap();
        assert!(!pd.begin(first) && pd.begin(second));
        assert_eq!((pd.publish(first.epoch), pd.moving()), (None, Some(second)));
    }
}
