//! The recent transactions, and the invariants that relate them to the rows.

use std::collections::VecDeque;

use lamplight_protocol::sorted::{SharedMap, SortedMap, SortedSet};

use super::keys::{KeyHistory, Version, only_in, timestamps};
use super::{Checked, Violation, WriteSkew};
use crate::protocol::{
    Action, Command, Isolation, Key, KeyRequest, Mutation, Options, Row, Shard, ShardId, Slot, Statement,
    Timestamp, Write,
};

const TRANSACTIONS_MAX: usize = 64;
/// Twice as many as the shards can store at once.
const KEYS_MAX: usize = 1_024;

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Ledger {
    isolation: Isolation,
    keys: SharedMap<Key, KeyHistory>,
    /// By start timestamp.
    transactions: SharedMap<Timestamp, Transaction>,
    /// The youngest transaction that was forgotten after it had prewritten.
    forgotten_ts: Timestamp,
    /// The sum of all balances, until a client sends a write that is not a transfer.
    total: Option<i64>,
    pub write_skews: u64,
    pub last_write_skew: Option<WriteSkew>,
    pub undecided: u64,
}

#[derive(Clone, PartialEq, Debug, Default)]
struct Transaction {
    primary: Option<Key>,
    reads: SortedSet<Key>,
    mutations: SortedMap<Key, Mutation>,
    /// Whether `mutations` may be incomplete, because the transaction was forgotten before.
    is_partial: bool,
    /// Whether its gateway has sent a Commit.
    is_committing: bool,
    /// Whether its gateway has sent a Rollback.
    is_aborted: bool,
    /// The keys that have had its commit record, and the timestamp there.
    committed: SortedMap<Key, Timestamp>,
    rolled_back: Option<Key>,
}

impl Transaction {
    fn commit_ts(&self) -> Option<Timestamp> {
        self.committed.get(&self.primary?).copied()
    }

    fn written(&self) -> impl Iterator<Item = Key> {
        self.mutations.iter().filter(|(_, mutation)| **mutation != Mutation::Lock).map(|(key, _)| *key)
    }

    /// A key that it writes and the other has read.
    fn overwrites(&self, other: &Transaction) -> Option<Key> {
        self.written().find(|key| other.reads.contains(key))
    }
}

/// A key that puts one committed transaction before another in every serial order: the first missed the second's write,
/// or the second read or replaced the first's.
fn dependency(
    (first_ts, first): (Timestamp, &Transaction),
    (second_ts, second): (Timestamp, &Transaction),
) -> Option<Key> {
    if second.commit_ts()? <= first_ts {
        return None;
    }
    let is_visible = first.commit_ts()? < second_ts;
    let is_used = |key: &Key| second.reads.contains(key) || second.mutations.contains_key(key);
    second.overwrites(first).or_else(|| first.written().find(|key| is_visible && is_used(key)))
}

impl Ledger {
    pub(super) fn new(options: &Options) -> Ledger {
        let balance = i64::from(options.balance);
        Ledger {
            isolation: options.isolation,
            keys: options.account_keys().map(|key| (key, KeyHistory::new(key, Some(balance)))).collect(),
            transactions: SharedMap::new(),
            forgotten_ts: 0,
            total: Some(balance * i64::from(options.accounts)),
            write_skews: 0,
            last_write_skew: None,
            undecided: 0,
        }
    }

    pub(super) fn commanded(&mut self, command: &Command) {
        let changes_total = match command {
            Command::Run { statements } => {
                statements.iter().any(|each| !matches!(each, Statement::Get { .. }))
            }
            other => matches!(other, Command::Withdraw { .. } | Command::Put { .. } | Command::Delete { .. }),
        };
        self.total = self.total.filter(|_| !changes_total);
    }

    /// A gateway has sent this request.
    pub(super) fn requested(&mut self, KeyRequest { key, start_ts, action }: KeyRequest) -> Checked {
        match (action, self.transactions.get_mut(&start_ts)) {
            (Action::Prewrite { primary, mutation, .. }, _) => {
                let transaction = self.transaction(start_ts);
                transaction.primary = Some(primary);
                transaction.mutations.insert(key, mutation);
                return Ok(());
            }
            (Action::Commit { .. }, Some(transaction)) => transaction.is_committing = true,
            (Action::Rollback, Some(transaction)) => transaction.is_aborted = true,
            _ => return Ok(()),
        }
        self.check_transaction(start_ts)
    }

    /// A gateway has told a client of this commit.
    pub(super) fn reported(&mut self, start_ts: Timestamp, commit_ts: Timestamp) -> Checked {
        let transaction = self.transactions.get(&start_ts).filter(|known| !known.is_partial);
        match transaction.and_then(|known| Some((known.primary?, known.commit_ts()))) {
            Some((key, stored)) if stored != Some(commit_ts) => {
                return Err(Violation::CommittedConsistency { key, start_ts, commit_ts });
            }
            Some(_) => {}
            None => self.undecided += 1,
        }
        Ok(())
    }

    /// A gateway has received this value.
    pub(super) fn read(&mut self, key: Key, ts: Timestamp, value: Option<i64>) -> Checked {
        self.transaction(ts).reads.insert(key);
        let locked = self.locked_version(key);
        let history = self.history(key);
        let is_known = history.as_ref().is_some_and(|history| history.version_at(ts).is_some());
        let checked = history.map_or(Ok(()), |history| history.read(ts, value, locked));
        self.undecided += u64::from(!is_known);
        checked
    }

    /// A shard has applied entries. `holds` selects the slots that it served last, of which `arrived` are new to it.
    pub(super) fn stored(
        &mut self,
        id: ShardId,
        shard: &Shard,
        holds: impl Fn(Slot) -> bool,
        arrived: &[Slot],
    ) -> Checked {
        for (key, _) in shard.rows() {
            if !self.keys.contains_key(&key) && self.history(key).is_none() {
                self.undecided += 1;
            }
        }
        let empty = Row::default();
        let row = |key| shard.row(key).unwrap_or(&empty);
        let changed = self.keys.iter().filter(|(key, known)| holds(known.slot) && known.row != *row(**key));
        let changed: Vec<Key> = changed.map(|(key, _)| *key).collect();
        // One step can apply several entries, so all rows are brought up to date before transactions are checked.
        let (mut checked, mut touched, mut old_rows) = (Ok(()), SortedSet::default(), Vec::new());
        let mut decided = Vec::new();
        for key in changed {
            let Some(history) = self.keys.get_mut(&key) else { continue };
            let old = std::mem::replace(&mut history.row, row(key).clone());
            for write in only_in(row(key), &old) {
                touched.insert(timestamps(write).1);
                checked = checked.and(self.recorded(key, write, row(key), &mut decided));
            }
            if let Some(lock) = old.lock {
                touched.insert(lock.start_ts);
            }
            old_rows.push((key, old));
        }
        for (key, old) in old_rows {
            let to = arrived.contains(&Slot::of(key)).then_some(id);
            checked = checked.and(self.check_losses(key, &old, shard.horizon.safe_point, to));
        }
        for start_ts in touched.iter() {
            checked = checked.and(self.check_transaction(*start_ts));
        }
        let mut searched = SortedSet::default();
        for start_ts in decided {
            searched.insert(start_ts);
            checked = checked.and(self.check_secondaries(start_ts));
            checked = checked.and(self.check_total(start_ts)).and(self.check_write_skew(start_ts, &searched));
        }
        checked
    }

    fn history(&mut self, key: Key) -> Option<&mut KeyHistory> {
        let has_room = self.keys.len() < KEYS_MAX || self.keys.contains_key(&key);
        has_room.then(|| self.keys.get_or_insert_with(key, || KeyHistory::new(key, None)))
    }

    fn is_locked(&self, key: Key, start_ts: Timestamp) -> bool {
        self.keys.get(&key).is_some_and(|history| history.is_locked_by(start_ts))
    }

    /// The version in a key's lock. It belongs to snapshots as soon as the primary key is committed.
    fn locked_version(&self, key: Key) -> Option<Version> {
        let lock = self.keys.get(&key)?.row.lock?;
        Version::of(self.transactions.get(&lock.start_ts)?.commit_ts()?, lock.mutation)
    }

    fn transaction(&mut self, start_ts: Timestamp) -> &mut Transaction {
        if self.transactions.len() >= TRANSACTIONS_MAX && !self.transactions.contains_key(&start_ts) {
            let holds_no_lock = |(ts, known): &(&Timestamp, &Transaction)| {
                !known.mutations.keys().any(|key| self.is_locked(*key, **ts))
            };
            let oldest = self.transactions.iter().find(holds_no_lock).or(self.transactions.iter().next());
            if let Some(ts) = oldest.map(|(ts, _)| *ts)
                && self.transactions.remove(&ts).is_some_and(|known| known.primary.is_some())
            {
                self.forgotten_ts = self.forgotten_ts.max(ts);
            }
        }
        let is_partial = start_ts <= self.forgotten_ts;
        self.transactions
            .get_or_insert_with(start_ts, || Transaction { is_partial, ..Transaction::default() })
    }

    /// A row has a new record. `decided` collects the transactions that it commits.
    fn recorded(&mut self, key: Key, write: Write, row: &Row, decided: &mut Vec<Timestamp>) -> Checked {
        let start_ts = timestamps(write).1;
        match (self.transactions.get_mut(&start_ts), write) {
            (Some(transaction), Write::Commit { commit_ts, .. }) => {
                transaction.committed.insert(key, commit_ts);
                decided.extend((transaction.primary == Some(key)).then_some(start_ts));
            }
            (Some(transaction), Write::Rollback { .. }) => transaction.rolled_back = Some(key),
            (None, _) => self.undecided += 1,
        }
        let checked = match (self.keys.get_mut(&key), write) {
            (Some(history), Write::Commit { commit_ts, mutation, .. }) => {
                history.commit(start_ts, commit_ts, mutation)
            }
            _ => Ok(()),
        };
        if row.writes.iter().filter(|other| timestamps(**other).1 == start_ts).count() > 1 {
            return Err(Violation::UniqueWrite { key, start_ts });
        }
        checked
    }

    /// Checks what a row has lost, on its way `to` another shard or otherwise.
    fn check_losses(&self, key: Key, old: &Row, safe_point: Timestamp, to: Option<ShardId>) -> Checked {
        let Some(history) = self.keys.get(&key) else { return Ok(()) };
        let is_needed = |write: &Write| {
            let (ts, start_ts) = timestamps(*write);
            let decides_lock = || {
                let mut locks = self.keys.values().filter_map(|other| other.row.lock);
                locks.any(|lock| (lock.start_ts, lock.primary) == (start_ts, key))
            };
            ts > safe_point
                || matches!(write, Write::Commit { .. })
                    && (!history.stores_snapshot(safe_point) || decides_lock())
        };
        let record = only_in(old, &history.row).into_iter().rfind(is_needed).map(|write| timestamps(write).1);
        let lock = old.lock.map(|lock| lock.start_ts).filter(|ts| {
            !history.is_locked_by(*ts) && history.row.writes.iter().all(|write| timestamps(*write).1 != *ts)
        });
        match (to, record.or(lock), record) {
            (Some(to), Some(start_ts), _) => Err(Violation::CompleteMove { key, to, start_ts }),
            (None, _, Some(start_ts)) => Err(Violation::SafeCollection { key, start_ts }),
            _ => Ok(()),
        }
    }

    fn check_transaction(&self, start_ts: Timestamp) -> Checked {
        let Some(transaction) = self.transactions.get(&start_ts) else { return Ok(()) };
        if let Some((&committed, rolled_back)) =
            transaction.committed.keys().next().zip(transaction.rolled_back)
        {
            return Err(Violation::RollbackConsistency { start_ts, committed, rolled_back });
        }
        let commit_ts = transaction.commit_ts();
        if let Some(commit_ts) = commit_ts.filter(|_| transaction.is_aborted) {
            return Err(Violation::AbortedConsistency { start_ts, commit_ts });
        }
        let is_intact = |key: Key| match transaction.committed.get(&key) {
            Some(ts) => commit_ts.is_none_or(|commit_ts| commit_ts == *ts),
            None => {
                self.is_locked(key, start_ts)
                    || (self.keys.len() >= KEYS_MAX && !self.keys.contains_key(&key))
            }
        };
        let damaged = transaction.mutations.keys().copied().find(|key| !is_intact(*key));
        let may_commit = transaction.is_committing
            && transaction.primary.is_some_and(|primary| self.is_locked(primary, start_ts));
        match (damaged.filter(|_| !transaction.is_partial), commit_ts) {
            (Some(key), Some(commit_ts)) => Err(Violation::CommittedConsistency { key, start_ts, commit_ts }),
            (Some(key), None) if may_commit => Err(Violation::LockConsistency { key, start_ts }),
            _ => Ok(()),
        }
    }

    /// No read may have missed what a transaction that has just committed still holds in locks.
    fn check_secondaries(&self, start_ts: Timestamp) -> Checked {
        let Some(transaction) = self.transactions.get(&start_ts) else { return Ok(()) };
        transaction.mutations.keys().try_for_each(|key| {
            match self.keys.get(key).zip(self.locked_version(*key)) {
                Some((history, locked)) => history.check_last_read(locked.commit_ts, Some(locked)),
                None => Ok(()),
            }
        })
    }

    /// A transaction that has just committed must leave the sum of the balances as it was.
    fn check_total(&mut self, start_ts: Timestamp) -> Checked {
        let Some((expected, transaction)) = self.total.zip(self.transactions.get(&start_ts)) else {
            return Ok(());
        };
        let before_ts =
            transaction.commit_ts().filter(|_| !transaction.is_partial).map(|ts| ts.saturating_sub(1));
        let actual = transaction.mutations.iter().try_fold(expected, |total, (key, mutation)| {
            let before = self.keys.get(key)?.version_at(before_ts?)?.value.unwrap_or(0);
            let after = match *mutation {
                Mutation::Put(value) => value,
                Mutation::Delete => 0,
                Mutation::Lock => before,
            };
            Some(total.saturating_add(after.saturating_sub(before)))
        });
        match actual {
            Some(actual) if actual != expected => return Err(Violation::BankTotal { expected, actual }),
            Some(_) => {}
            None => self.undecided += 1,
        }
        Ok(())
    }

    /// The shortest dependency cycle through a transaction that has just committed. If one step commits several members of
    /// a cycle, only the first finds it, because the later searches avoid those in `searched`.
    fn find_cycle(&self, second: Timestamp, searched: &SortedSet<Timestamp>) -> Option<WriteSkew> {
        let own = self.transactions.get(&second)?;
        let (mut seen, mut queue) = (searched.clone(), VecDeque::from([((second, own), None, 0)]));
        while let Some((last, first_edge, edges)) = queue.pop_front() {
            for (&ts, next) in self.transactions.iter() {
                let Some(key) = dependency(last, (ts, next)).filter(|_| seen.insert(ts)) else { continue };
                let (first, first_wrote) = first_edge.unwrap_or((ts, key));
                if dependency((ts, next), (second, own)).is_some() {
                    let second_wrote = own.overwrites(next).or(own.primary)?;
                    let others = (edges > 0).then_some(edges);
                    return Some(WriteSkew { first, first_wrote, second, second_wrote, others });
                }
                queue.push_back(((ts, next), Some((first, first_wrote)), edges + 1));
            }
        }
        None
    }

    fn check_write_skew(&mut self, start_ts: Timestamp, searched: &SortedSet<Timestamp>) -> Checked {
        let Some(skew) = self.find_cycle(start_ts, searched) else { return Ok(()) };
        self.write_skews += 1;
        self.last_write_skew = Some(skew);
        match self.isolation {
            Isolation::Snapshot => Ok(()),
            Isolation::Serializable => Err(Violation::Serializability(skew)),
        }
    }
}
