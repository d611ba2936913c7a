//! Stories follow a key and the transactions on it.

use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::story::{Clue, Harm, Kind, Topic};

use crate::protocol::{Reason as R, Transactions, Violation as V};

pub(super) fn topics(clue: Clue<'_, Transactions>) -> Vec<Topic> {
    match clue {
        Clue::Reason(R::Executes { request, .. }) => {
            vec![Kind::Key.of(&request.key), Kind::Transaction.of(&request.start_ts)]
        }
        Clue::Reason(R::ResolvesLock { key, lock, .. }) => {
            vec![Kind::Key.of(&key), Kind::Transaction.of(&lock.start_ts)]
        }
        Clue::Reason(R::ReportsCommit { start_ts, .. } | R::CommitsSecondariesFirst { start_ts, .. }) => {
            vec![Kind::Transaction.of(&start_ts)]
        }
        Clue::Violation(
            V::WriteConsistency { key, .. }
            | V::LockConsistency { key, .. }
            | V::UniqueWrite { key, .. }
            | V::SnapshotIsolation { key, .. }
            | V::CompleteMove { key, .. },
        ) => vec![Kind::Key.of(key)],
        Clue::Violation(
            V::CommittedConsistency { start_ts, .. }
            | V::AbortedConsistency { start_ts, .. }
            | V::RollbackConsistency { start_ts, .. }
            | V::SafeCollection { start_ts, .. },
        ) => vec![Kind::Transaction.of(start_ts)],
        Clue::Violation(V::Serializability(skew)) => {
            vec![Kind::Transaction.of(&skew.first), Kind::Transaction.of(&skew.second)]
        }
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, Transactions>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    Some(match harm {
        Harm::Violation(V::WriteConsistency { key, .. }) => say!(
            lang,
            "Two concurrent transactions both commit {key}, so one update is lost.",
            "两个并发事务都提交了 {key}，其中一次更新丢失。"
        ),
        _ => return None,
    })
}
