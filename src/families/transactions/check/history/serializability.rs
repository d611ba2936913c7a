//! At the serializable level, the dependencies between committed transactions have no cycle.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_check::evidence;
use lamplight_check::node_step::Verdict;

use super::Writers;
use super::transactions::{Outcome, Transaction};
use crate::protocol::Timestamp;

/// For each transaction, those that must precede it in a serial order. Start timestamps identify them.
type Graph = BTreeMap<Timestamp, BTreeSet<Timestamp>>;

pub(super) fn check(transactions: &[Transaction], writers: &Writers<'_>) -> Verdict {
    let committed = transactions.iter().filter(|each| matches!(each.outcome, Outcome::Committed(_)));
    let committed: BTreeMap<_, _> = committed.filter_map(|each| Some((each.start_ts?, each))).collect();
    let mut graph: Graph = committed.keys().map(|ts| (*ts, BTreeSet::new())).collect();
    let mut order = |first: Option<&&Transaction>, second: Option<&&Transaction>| {
        if let Some((first, second)) =
            first.and_then(|each| each.start_ts).zip(second.and_then(|each| each.start_ts))
            && first != second
        {
            graph.entry(second).or_default().insert(first);
        }
    };
    for (ts, transaction) in &committed {
        for (key, versions) in transaction
            .reads
            .keys()
            .chain(transaction.writes.keys())
            .filter_map(|key| writers.get_key_value(key))
        {
            order(versions.range(..=ts).next_back().map(|(_, writer)| writer), Some(transaction));
            if transaction.reads.contains_key(key) {
                order(Some(transaction), versions.range(ts..).next().map(|(_, writer)| writer));
            }
        }
    }
    let cycle: Vec<_> = find_cycle(&graph).iter().filter_map(|ts| committed.get(ts)).collect();
    let missed = |reader: &Transaction, writer: &Transaction| {
        writer.writes.keys().copied().find(|key| reader.reads.contains_key(key))
    };
    if let [first, second] = cycle.as_slice()
        && let Some((first_wrote, second_wrote)) = missed(second, first).zip(missed(first, second))
    {
        return Err(evidence!(
            "write skew: {first} wrote {first_wrote} and {second} wrote {second_wrote}, and each read the other's key without seeing that write",
            "写偏斜：{first}写了 {first_wrote}，{second}写了 {second_wrote}，两者都读过对方的键，却都没有看到对方的写入"
        ));
    }
    let names: Vec<_> = cycle.iter().map(ToString::to_string).collect();
    if names.is_empty() {
        return Ok(());
    }
    Err(evidence!(
        "anti-dependency cycle: no serial order fits {}",
        "反依赖环：以下事务不存在等价的串行顺序：{}",
        names.join(&evidence!(", ", "、"))
    ))
}

/// Depth-first search. The result is empty if there is no cycle.
fn find_cycle(graph: &Graph) -> Vec<Timestamp> {
    let mut cleared = BTreeSet::new();
    for root in graph.keys() {
        let mut path = vec![*root];
        while let Some(&last) = path.last() {
            match graph.get(&last).into_iter().flatten().find(|earlier| !cleared.contains(*earlier)) {
                Some(next) => match path.iter().position(|on_path| on_path == next) {
                    Some(start) => return path.split_off(start),
                    None => path.push(*next),
                },
                None => {
                    cleared.insert(last);
                    path.pop();
                }
            }
        }
    }
    Vec::new()
}
