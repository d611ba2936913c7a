//! Judges what clients saw, and names each anomaly. It uses only commands, responses and their order in real time.
//!
//! Responses carry timestamps, so the order of known commits needs no search. A transaction whose outcome is unknown may
//! explain one change of each key that it would write, in any snapshot that was taken after it was sent.

mod reads;
mod serializability;
mod transactions;

use std::collections::BTreeMap;

use lamplight_check::history::OperationOf;
use lamplight_check::node_step::Verdict;
use lamplight_check::{evidence, evidence_word, require};
use transactions::{Outcome, Transaction};

use super::meaning::Value;
use crate::protocol::{Isolation, Key, Options, Timestamp, Transactions};

/// For each key, the transactions that are known to have written it, by commit timestamp.
type Writers<'a> = BTreeMap<Key, BTreeMap<Timestamp, &'a Transaction>>;

fn text(value: Value) -> String {
    value.map_or_else(|| evidence_word!("no value", "空值").into(), |value| value.to_string())
}

pub(super) fn judge(options: &Options, history: &[OperationOf<Transactions>]) -> Verdict {
    let transactions = transactions::assemble(history)?;
    let mut writers = Writers::new();
    for transaction in &transactions {
        if let Outcome::Committed(Some(commit_ts)) = transaction.outcome {
            for key in transaction.writes.keys() {
                writers.entry(*key).or_default().insert(commit_ts, transaction);
            }
        }
    }
    check_timestamps(&transactions)?;
    check_first_committer_wins(&writers)?;
    reads::check(options, &transactions, &writers)?;
    match options.isolation {
        Isolation::Snapshot => Ok(()),
        Isolation::Serializable => serializability::check(&transactions, &writers),
    }
}

fn check_timestamps(transactions: &[Transaction]) -> Verdict {
    let mut owners = BTreeMap::new();
    for transaction in transactions {
        let (floor, commit_floor) = (transaction.start_floor, transaction.commit_floor);
        if let Some(ts) = transaction.start_ts {
            require!(
                ts > floor,
                "stale snapshot: {transaction} has start timestamp {ts}, but a client had seen timestamp {floor} before it began, so its snapshot can miss completed commits",
                "过期快照：{transaction}的开始时间戳是 {ts}，但在它开始之前已有客户端见过时间戳 {floor}，因此它的快照可能漏掉已完成的提交"
            );
        }
        if let Some(ts) = transaction.commit_ts() {
            require!(
                ts > commit_floor,
                "commit in the past: {transaction} committed at {ts}, but timestamp {commit_floor} was issued before its commit began, so the commit can change a snapshot that is already in use",
                "提交时间倒退：{transaction}在 {ts} 提交，但时间戳 {commit_floor} 在它开始提交之前就已发出，因此这次提交可能改变一个已在使用的快照"
            );
        }
        for ts in transaction.start_ts.into_iter().chain(transaction.commit_ts()) {
            if let Some(other) = owners.insert(ts, transaction) {
                return Err(evidence!(
                    "duplicate timestamp: {other} and {transaction} both have timestamp {ts}",
                    "时间戳重复：{other}和 {transaction}都得到了时间戳 {ts}"
                ));
            }
        }
    }
    Ok(())
}

fn check_first_committer_wins(writers: &Writers<'_>) -> Verdict {
    for (key, writers) in writers {
        for ((&commit_ts, first), second) in writers.iter().zip(writers.values().skip(1)) {
            let Some(start_ts) = second.start_ts.filter(|start_ts| *start_ts < commit_ts) else { continue };
            return Err(if second.reads.contains_key(key) {
                evidence!(
                    "lost update: {second} read {key} at timestamp {start_ts} and was told that its write committed, although {first} committed {key} in between, at timestamp {commit_ts}",
                    "更新丢失：{second}在时间戳 {start_ts} 读取 {key} 后被告知写入已提交，但 {first}在此期间（时间戳 {commit_ts}）也提交了 {key}"
                )
            } else {
                evidence!(
                    "write-write conflict: {first} and {second} ran concurrently, and both committed {key}",
                    "写写冲突：{first}和 {second}并发执行，却都提交了 {key}"
                )
            });
        }
    }
    Ok(())
}
