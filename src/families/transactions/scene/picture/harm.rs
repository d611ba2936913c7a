//! What is wrong: a violated invariant, or write skew.

use lamplight_protocol::NodeId;
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, Portray, say};

use super::store::{Store, latest_version};
use crate::protocol::{Key, Mutation, Slot, Timestamp, Transactions, Violation, Write, WriteSkew};
use crate::scene::names;

/// A script's names, and otherwise addresses.
struct Given<'a>(&'a dyn Names);

impl Names for Given<'_> {
    fn lang(&self) -> Lang {
        self.0.lang()
    }

    fn role(&self, node: NodeId) -> Option<String> {
        self.0.of_run()?.given(node.into()).map(str::to_owned)
    }
}

pub(super) fn sentence(store: &Store<'_>) -> Option<String> {
    let lang = store.lang;
    if let Some(violation) = &store.history.first_violation {
        return Some(Transactions::violation_text(violation, &Given(store.moment.names())).1);
    }
    let skew @ WriteSkew { first, first_wrote: a, second, second_wrote: b, others } = store.write_skew()?;
    let value = |key| match store.row(key).and_then(latest_version)? {
        Write::Commit { mutation: Mutation::Put(value), .. } => Some(i128::from(value)),
        _ => None,
    };
    Some(match value(a).zip(value(b)).map(|(a, b)| a + b) {
        Some(sum @ ..0) if others.is_none() => say!(
            lang,
            "Write skew by T{first} and T{second} leaves {a} + {b} = {sum}.",
            "T{first} 和 T{second} 发生写偏斜，{a} + {b} = {sum}。"
        ),
        _ => names::write_skew(skew, lang),
    })
}

pub(super) fn affects(store: &Store<'_>, key: Key) -> bool {
    let is_skewed = |skew: WriteSkew| [skew.first_wrote, skew.second_wrote].contains(&key);
    match store.history.first_violation {
        None => store.write_skew().is_some_and(is_skewed),
        Some(Violation::Serializability(skew)) => is_skewed(skew),
        Some(
            Violation::WriteConsistency { key: affected, .. }
            | Violation::LockConsistency { key: affected, .. }
            | Violation::CommittedConsistency { key: affected, .. }
            | Violation::UniqueWrite { key: affected, .. }
            | Violation::SnapshotIsolation { key: affected, .. }
            | Violation::CompleteMove { key: affected, .. }
            | Violation::SafeCollection { key: affected, .. },
        ) => key == affected,
        Some(Violation::RollbackConsistency { committed, rolled_back, .. }) => {
            [committed, rolled_back].contains(&key)
        }
        Some(Violation::SingleOwner { slot, .. }) => Slot::of(key) == slot,
        Some(_) => false,
    }
}

/// Whether the violation is about a read of this transaction.
pub(super) fn has_misread(store: &Store<'_>, start_ts: Timestamp) -> bool {
    matches!(store.history.first_violation, Some(Violation::SnapshotIsolation { read_ts, .. }) if read_ts == start_ts)
}
