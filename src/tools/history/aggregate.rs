//! Checks grow-only sets and counters. Their updates commute, so no order has to be found.

use std::collections::{BTreeMap, BTreeSet};

use crate::status::Status;

/// How many sums a check may compute. After that, a final count is compared only with the least and the greatest sum.
const SUMS_MAX: usize = 4_000_000;
/// Scanning so many adds counts as one sum.
const ADDS_PER_SUM: usize = 16;

/// A request to add an element or a delta.
#[derive(Debug)]
pub struct Add<T> {
    /// The element or the delta.
    pub value: T,
    /// The event of its invocation.
    pub start: u32,
    /// How it ended.
    pub status: Status,
}

/// A successful read.
#[derive(Debug)]
pub struct Read<T> {
    /// What it returned.
    pub value: T,
    /// The event of its invocation.
    pub start: u32,
    /// The event of its completion.
    pub end: u32,
    /// What it must include.
    pub freshness: Freshness,
}

/// Which adds a read must include.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Freshness {
    /// None, as under eventual consistency.
    Stale,
    /// Those that were acknowledged before it began. A count must lie within bounds, as in Jepsen's `counter`.
    Current,
    /// The same, but a count must be an exact sum, as in Maelstrom's `pn-counter`.
    Final,
}

impl<T> Read<T> {
    fn may_include<U>(&self, add: &Add<U>) -> bool {
        add.start < self.end && add.status != Status::Failed
    }

    pub(crate) fn must_include<U>(&self, add: &Add<U>) -> bool {
        self.freshness != Freshness::Stale && add.status.end().is_some_and(|end| end < self.start)
    }
}

/// A wrong read of a set. Reads and adds are given by their indices.
#[derive(Debug, PartialEq)]
#[allow(missing_docs, reason = "the variants describe their fields")]
pub enum SetAnomaly<T> {
    /// It has a value that no client had sent, or whose add failed.
    Unexpected { read: usize, value: T, failed_add: Option<usize> },
    /// It lacks `count` acknowledged values, of which this is the least.
    Lost { read: usize, value: T, add: usize, count: usize },
}

/// A wrong read of a counter, given by its index.
#[derive(Debug, PartialEq)]
#[allow(missing_docs, reason = "the variants describe their fields")]
pub enum CounterAnomaly {
    /// The deltas allow only `low..=high`.
    OutOfRange { read: usize, low: i128, high: i128 },
    /// A final read is not the acknowledged sum plus some of the optional deltas.
    WrongSum { read: usize, acknowledged: i128, has_optional: bool },
}

/// The first wrong read of a set that starts empty.
pub fn check_set<T: Ord + Clone>(adds: &[Add<T>], reads: &[Read<&BTreeSet<T>>]) -> Option<SetAnomaly<T>> {
    let mut by_value = BTreeMap::<_, Vec<_>>::new();
    for (index, add) in adds.iter().enumerate() {
        by_value.entry(&add.value).or_default().push((index, add));
    }
    let find = |value: &T, fits: &dyn Fn(&Add<T>) -> bool| {
        by_value.get(value)?.iter().find(|(_, add)| fits(add)).map(|(index, _)| *index)
    };
    // With each value's earliest events, the work for a right read depends only on its own size.
    let earliest = |event: fn(&Add<T>) -> Option<u32>| {
        by_value.iter().filter_map(move |(value, adds)| {
            Some((*value, adds.iter().filter_map(|(_, add)| event(add)).min()?))
        })
    };
    let sent = BTreeMap::from_iter(earliest(|add| (add.status != Status::Failed).then_some(add.start)));
    let mut acknowledged = Vec::from_iter(earliest(|add| add.status.end()));
    acknowledged.sort_by_key(|(_, end)| *end);
    reads.iter().enumerate().find_map(|(index, read)| {
        if let Some(value) =
            read.value.iter().find(|value| sent.get(value).is_none_or(|start| *start >= read.end))
        {
            let failed_add = find(value, &|add| add.start < read.end);
            return Some(SetAnomaly::Unexpected { read: index, value: value.clone(), failed_add });
        }
        if read.freshness == Freshness::Stale {
            return None;
        }
        let due = acknowledged.iter().take_while(|(_, end)| *end < read.start);
        let lost = due.map(|(value, _)| *value).filter(|value| !read.value.contains(value));
        let value = lost.clone().min()?;
        let add = find(value, &|add| read.must_include(add))?;
        Some(SetAnomaly::Lost { read: index, value: value.clone(), add, count: lost.count() })
    })
}

/// The first wrong read of a counter that starts at 0.
pub fn check_counter(adds: &[Add<i64>], reads: &[Read<i64>]) -> Option<CounterAnomaly> {
    let sent = totals_before(adds, |add| (add.status != Status::Failed).then_some(add.start));
    let acknowledged = totals_before(adds, |add| add.status.end());
    let mut sums = SubsetSums { deltas: Vec::new(), sums: vec![0], work: 0 };
    reads.iter().enumerate().find_map(|(index, read)| {
        let count = i128::from(read.value);
        let may = sent(read.end);
        let must = acknowledged(read.start);
        let current = may.negative + must.positive..=may.positive + must.negative;
        let range =
            if read.freshness == Freshness::Current { current.clone() } else { may.negative..=may.positive };
        if !range.contains(&count) {
            return Some(CounterAnomaly::OutOfRange { read: index, low: *range.start(), high: *range.end() });
        }
        let acknowledged = must.negative + must.positive;
        let is_wrong = read.freshness == Freshness::Final
            && (!current.contains(&count) || sums.excludes(adds, read, count - acknowledged));
        is_wrong.then_some(CounterAnomaly::WrongSum { read: index, acknowledged, has_optional: may != must })
    })
}

#[derive(Clone, Copy, Default, PartialEq)]
struct Totals {
    negative: i128,
    positive: i128,
}

/// A function from an event to the totals of the deltas whose own `event` is earlier.
fn totals_before(adds: &[Add<i64>], event: fn(&Add<i64>) -> Option<u32>) -> impl Fn(u32) -> Totals {
    let mut deltas = Vec::from_iter(adds.iter().filter_map(|add| Some((event(add)?, i128::from(add.value)))));
    deltas.sort_unstable();
    let mut running = Totals::default();
    let mut totals = BTreeMap::new();
    for (event, delta) in deltas {
        running.negative += delta.min(0);
        running.positive += delta.max(0);
        totals.insert(event, running);
    }
    move |event| totals.range(..event).next_back().map(|(_, totals)| *totals).unwrap_or_default()
}

/// The sums of a read's optional deltas. They are kept because the final reads usually have the same ones.
struct SubsetSums {
    deltas: Vec<i64>,
    /// Sorted.
    sums: Vec<i128>,
    work: usize,
}

impl SubsetSums {
    /// Whether it is certain that no subset has this sum.
    fn excludes(&mut self, adds: &[Add<i64>], read: &Read<i64>, sum: i128) -> bool {
        if sum == 0 || self.work > SUMS_MAX {
            return false;
        }
        self.work += adds.len() / ADDS_PER_SUM;
        let optional = adds.iter().filter(|add| read.may_include(add) && !read.must_include(add));
        let deltas = Vec::from_iter(optional.map(|add| add.value));
        if deltas != self.deltas {
            self.sums = vec![0];
            for delta in &deltas {
                self.work += self.sums.len() * 2;
                if self.work > SUMS_MAX {
                    return false;
                }
                self.sums.extend(Vec::from_iter(self.sums.iter().map(|sum| sum + i128::from(*delta))));
                self.sums.sort();
                self.sums.dedup();
            }
            self.deltas = deltas;
        }
        self.sums.binary_search(&sum).is_err()
    }
}
