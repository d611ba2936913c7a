//! Every read returns the latest version at its transaction's start timestamp.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_check::node_step::Verdict;
use lamplight_check::{evidence, require};

use super::transactions::{Outcome, Transaction};
use super::{Writers, text};
use crate::check::meaning::Value;
use crate::protocol::{Key, Options, Timestamp};

struct History<'a> {
    options: &'a Options,
    transactions: &'a [Transaction],
    writers: &'a Writers<'a>,
    /// The transactions that may or may not have committed.
    unknown: Vec<&'a Transaction>,
}

#[derive(Clone, Copy)]
struct Version<'a> {
    commit_ts: Timestamp,
    /// `None` for the initial state.
    writer: Option<&'a Transaction>,
    value: Value,
}

pub(super) fn check(options: &Options, transactions: &[Transaction], writers: &Writers<'_>) -> Verdict {
    let unknown = transactions.iter().filter(|each| each.outcome == Outcome::Unknown).collect();
    let history = History { options, transactions, writers, unknown };
    let readers: BTreeMap<Timestamp, &Transaction> =
        transactions.iter().filter_map(|reader| Some((reader.start_ts?, reader))).collect();
    // For each key, the known version that the previous read started from, and the value that it returned.
    let mut previous = BTreeMap::<Key, (Timestamp, Value)>::new();
    let mut used = BTreeSet::<(Key, usize)>::new();
    for (&ts, reader) in &readers {
        for (&key, &value) in &reader.reads {
            let version = history.version_at(key, ts);
            let earlier = previous.insert(key, (version.commit_ts, value));
            let expected = earlier
                .filter(|(base, _)| *base == version.commit_ts)
                .map_or(version.value, |(_, seen)| seen);
            if value == expected {
                continue;
            }
            // An exact match is used first, because an unseen balance can explain any later value as well.
            let unused = history.candidates(key, value, ts).filter(|(at, _)| !used.contains(&(key, *at)));
            let Some((at, _)) = unused.min_by_key(|(_, writer)| !writer.writes.contains_key(&key)) else {
                return Err(history.anomaly(reader, ts, key, value, Version { value: expected, ..version }));
            };
            used.insert((key, at));
            history.check_atomic_visibility(reader, ts, key, value)?;
        }
    }
    history.check_totals(&readers)
}

impl<'a> History<'a> {
    fn initial(&self, key: Key) -> Value {
        self.options.account_keys().any(|account| account == key).then_some(self.options.balance.into())
    }

    /// The known versions of a key in this range of commit timestamps.
    fn versions(
        &self,
        key: Key,
        range: impl std::ops::RangeBounds<Timestamp>,
    ) -> impl DoubleEndedIterator<Item = Version<'a>> {
        self.writers.get(&key).map(|writers| writers.range(range)).into_iter().flatten().map(
            move |(ts, writer)| Version {
                commit_ts: *ts,
                writer: Some(*writer),
                value: writer.writes.get(&key).copied().flatten(),
            },
        )
    }

    fn version_at(&self, key: Key, ts: Timestamp) -> Version<'a> {
        let initial = || Version { commit_ts: 0, writer: None, value: self.initial(key) };
        self.versions(key, ..=ts).next_back().unwrap_or_else(initial)
    }

    /// The transactions of unknown outcome that could have put this value into the snapshot at `ts`.
    fn candidates(
        &self,
        key: Key,
        value: Value,
        ts: Timestamp,
    ) -> impl Iterator<Item = (usize, &'a Transaction)> {
        self.unknown.iter().copied().enumerate().filter(move |(_, writer)| {
            let fits = writer.writes.get(&key) == Some(&value)
                || value.is_some() && writer.unseen_writes.contains(&key);
            fits && writer.commit_floor < ts
        })
    }

    /// A snapshot that shows one write of a transaction of unknown outcome must not predate its other writes.
    fn check_atomic_visibility(
        &self,
        reader: &Transaction,
        ts: Timestamp,
        key: Key,
        value: Value,
    ) -> Verdict {
        let mut candidates = self.candidates(key, value, ts);
        let (Some((_, writer)), None) = (candidates.next(), candidates.next()) else { return Ok(()) };
        for (&other, &seen) in reader.reads.iter().filter(|(other, _)| writer.writes.contains_key(*other)) {
            let is_explained = self.version_at(other, ts).commit_ts > writer.commit_floor
                || self.candidates(other, seen, ts).next().is_some();
            if !is_explained {
                return Err(read_skew(reader, writer, key, other));
            }
        }
        Ok(())
    }

    /// Until a write other than a transfer can have committed, every snapshot has the initial total.
    fn check_totals(&self, readers: &BTreeMap<Timestamp, &Transaction>) -> Verdict {
        let writers = || self.transactions.iter().filter(|each| each.outcome != Outcome::NotCommitted);
        let until = writers().filter(|each| !each.keeps_total).map(|each| each.commit_floor).min();
        let written = writers().flat_map(|each| each.writes.keys().chain(&each.unseen_writes)).copied();
        let accounts: BTreeSet<Key> = self.options.account_keys().chain(written).collect();
        let expected = i128::from(self.options.balance) * i128::from(self.options.accounts);
        for (_, reader) in readers.range(..=until.unwrap_or(Timestamp::MAX)) {
            let balances =
                accounts.iter().map(|key| reader.reads.get(key).map(|value| i128::from(value.unwrap_or(0))));
            if let Some(total) = balances.sum::<Option<i128>>() {
                require!(
                    total == expected,
                    "wrong total: {reader} read balances that add up to {total}, but transfers keep the total at {expected}",
                    "总额不符：{reader}读到的余额之和是 {total}，但转账不会改变总额 {expected}"
                );
            }
        }
        Ok(())
    }

    /// Names a read that nothing explains.
    fn anomaly(
        &self,
        reader: &Transaction,
        ts: Timestamp,
        key: Key,
        value: Value,
        due: Version<'_>,
    ) -> String {
        let (seen, expected) = (text(value), text(due.value));
        let is_old = value == self.initial(key) || self.versions(key, ..=ts).any(|old| old.value == value);
        if is_old {
            let also_seen = due.writer.and_then(|writer| {
                let is_seen = |(other, written): &(&Key, &Value)| {
                    **other != key && reader.reads.get(*other) == Some(*written)
                };
                Some((writer, *writer.writes.iter().find(is_seen)?.0))
            });
            return match also_seen {
                Some((writer, other)) => read_skew(reader, writer, other, key),
                None if reader.commit_ts().is_some() && reader.writes.contains_key(&key) => {
                    let writer = due.writer.filter(|writer| writer.writes.get(&key) == Some(&due.value));
                    let writer = writer
                        .map_or_else(|| evidence!("another transaction", "另一个事务"), ToString::to_string);
                    evidence!(
                        "lost update: {reader} read {seen} for {key} and overwrote it, but {writer} had already committed {key} = {expected}",
                        "更新丢失：{reader}读到 {key} 为 {seen} 并将其覆盖，但此前 {writer}已提交了 {key} = {expected}"
                    )
                }
                None => evidence!(
                    "stale read: {reader} read {seen} for {key}, but its snapshot at {ts} has {expected}",
                    "过期读：{reader}读到 {key} 为 {seen}，但它在 {ts} 的快照中应为 {expected}"
                ),
            };
        }
        if let Some(Version { commit_ts, .. }) = self.versions(key, ts..).find(|later| later.value == value) {
            return evidence!(
                "read from the future: {reader} read {seen} for {key} at timestamp {ts}, but that was committed at timestamp {commit_ts}",
                "读到未来的值：{reader}在 {ts} 读到 {key} 为 {seen}，但该值到 {commit_ts} 才提交"
            );
        }
        let wrote = |writer: &&Transaction| {
            writer.outcome == Outcome::NotCommitted && writer.writes.get(&key) == Some(&value)
        };
        if let Some(writer) = self.transactions.iter().find(wrote) {
            return evidence!(
                "aborted read: {reader} read {seen} for {key} from {writer}, which did not commit",
                "读到已中止的写入：{reader}读到 {key} 为 {seen}，但写入它的 {writer}并未提交"
            );
        }
        match self.transactions.iter().find(|writer| writer.overwritten.contains(&(key, value))) {
            Some(writer) => evidence!(
                "intermediate read: {reader} read {seen} for {key}, which {writer} overwrote before its commit",
                "读到中间值：{reader}读到 {key} 为 {seen}，但 {writer}在提交前已覆盖了该值"
            ),
            None => evidence!(
                "dirty read: {reader} read {seen} for {key}, which no committed transaction wrote; its snapshot has {expected}",
                "脏读：{reader}读到 {key} 为 {seen}，但没有已提交的事务写过该值；它的快照中应为 {expected}"
            ),
        }
    }
}

fn read_skew(reader: &Transaction, writer: &Transaction, seen: Key, missed: Key) -> String {
    evidence!(
        "read skew: {reader} saw what {writer} wrote to {seen}, but not what it wrote to {missed}",
        "读偏斜：{reader}看到了 {writer}对 {seen} 的写入，却没有看到它对 {missed} 的写入"
    )
}
