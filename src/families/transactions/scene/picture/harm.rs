//! What is wrong: a violated invariant, write skew, and the rule that is broken on purpose.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::Label;
use lamplight_scene::{Lang, say, word};

use super::store::{Store, latest_version};
use super::verdict::Verdict;
use crate::protocol::{Key, Mutation, Options, Rule, Slot, Timestamp, Violation, Write, WriteSkew};
use crate::scene::names;

pub(super) fn verdict(store: &Store<'_>) -> Option<Verdict> {
    let label = match store.history.first_violation {
        Some(violation) => of_violation(store, violation),
        None => of_write_skew(store, store.write_skew()?, true),
    };
    Some((label, Tone::Bad))
}

/// A word for the row of a key that the verdict is about.
pub(super) fn mark(store: &Store<'_>, key: Key) -> Option<&'static str> {
    let lang = store.lang;
    let of_skew = |skew: WriteSkew| {
        let anomaly = match skew.first_wrote == skew.second_wrote {
            true => word!(lang, "lost update", "更新丢失"),
            false => word!(lang, "write skew", "写偏斜"),
        };
        [skew.first_wrote, skew.second_wrote].contains(&key).then_some(anomaly)
    };
    let is_affected = match store.history.first_violation {
        None => return of_skew(store.write_skew()?),
        Some(Violation::Serializability(skew)) => return of_skew(skew),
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
    };
    is_affected.then_some(word!(lang, "affected", "受影响"))
}

/// Whether the verdict is about a read of this transaction.
pub(super) fn has_misread(store: &Store<'_>, start_ts: Timestamp) -> bool {
    matches!(store.history.first_violation, Some(Violation::SnapshotIsolation { read_ts, .. }) if read_ts == start_ts)
}

fn of_write_skew(store: &Store<'_>, skew: WriteSkew, is_current: bool) -> Label {
    let (lang, WriteSkew { first, first_wrote: a, second, second_wrote: b }) = (store.lang, skew);
    // Only a broken rule lets both write the same key.
    if a == b {
        return names::lost_update(first, second, a, lang).into();
    }
    let value = |key| match store.row(key).and_then(latest_version)? {
        Write::Commit { mutation: Mutation::Put(value), .. } => Some(i128::from(value)),
        _ => None,
    };
    let sum = value(a).zip(value(b)).map(|(a, b)| a + b).filter(|sum| is_current && *sum < 0);
    let short = say!(
        lang,
        "Write skew: T{first} and T{second} each changed a key that the other had read.",
        "写偏斜：T{first} 和 T{second} 各自修改了对方读过的键。"
    );
    let text = say!(
        lang,
        "Write skew: T{first} wrote {a} and T{second} wrote {b}. Each had read the other key's old value, and both committed.",
        "写偏斜：T{first} 写了 {a}，T{second} 写了 {b}。两者都读到另一个键的旧值，却都提交了。"
    );
    match sum {
        Some(sum) if store.is_withdrawal(first) && store.is_withdrawal(second) => {
            let short = say!(
                lang,
                "Write skew: each checked that {a} + {b} stays at least 0, yet it is {sum}.",
                "写偏斜：两者都检查过 {a} + {b} 不低于 0，结果却是 {sum}。"
            );
            let text = say!(
                lang,
                "Write skew: T{first} wrote {a} and T{second} wrote {b}. Each checked in its own snapshot that the sum stays at least 0, yet {a} + {b} = {sum}.",
                "写偏斜：T{first} 写了 {a}，T{second} 写了 {b}。两者都在各自的快照中检查过总和不低于 0，结果却是 {a} + {b} = {sum}。"
            );
            Label::or(text, short)
        }
        _ => Label::or(text, short),
    }
}

fn of_violation(store: &Store<'_>, violation: Violation) -> Label {
    let lang = store.lang;
    let text = match violation {
        Violation::Serializability(skew) => return of_write_skew(store, skew, false),
        Violation::WriteConsistency { key, start_ts, other_commit_ts } => say!(
            lang,
            "T{start_ts} committed {key} without seeing the commit at {other_commit_ts}.",
            "T{start_ts} 提交了 {key}，却没有看到时间戳 {other_commit_ts} 的提交。"
        ),
        Violation::LockConsistency { key, start_ts } => say!(
            lang,
            "T{start_ts} went on to commit, but its lock on {key} was gone.",
            "T{start_ts} 继续提交，但它在 {key} 上的锁已经没了。"
        ),
        Violation::CommittedConsistency { key, start_ts, .. } => say!(
            lang,
            "T{start_ts} committed, but its write to {key} is lost.",
            "T{start_ts} 已提交，但它对 {key} 的写入丢失了。"
        ),
        Violation::AbortedConsistency { start_ts, commit_ts } => say!(
            lang,
            "T{start_ts}'s gateway aborted it, although it committed at {commit_ts}.",
            "T{start_ts} 已在 {commit_ts} 提交，网关却中止了它。"
        ),
        Violation::RollbackConsistency { start_ts, committed, rolled_back } => say!(
            lang,
            "T{start_ts} was both committed at {committed} and rolled back at {rolled_back}.",
            "T{start_ts} 在 {committed} 上提交，却在 {rolled_back} 上回滚。"
        ),
        Violation::UniqueWrite { key, start_ts } => {
            say!(lang, "T{start_ts} left two records on {key}.", "T{start_ts} 在 {key} 上留下了两条记录。")
        }
        Violation::SnapshotIsolation { key, read_ts, returned, expected, commit_ts } => {
            let (returned, expected) = (store.value(returned), store.value(expected));
            say!(
                lang,
                "T{read_ts} read {key} = {returned}, but its snapshot has {expected}, committed at {commit_ts}.",
                "T{read_ts} 读到 {key} = {returned}，但其快照中是在 {commit_ts} 提交的 {expected}。"
            )
        }
        Violation::TimestampOrder { ts, earlier } => {
            say!(
                lang,
                "PD issued timestamp {ts} after it had issued {earlier}.",
                "PD 签发过 {earlier} 之后又签发了时间戳 {ts}。"
            )
        }
        Violation::SingleOwner { slot, first, second } => {
            let (slot, first, second) = (slot.0, store.shard_name(first), store.shard_name(second));
            say!(
                lang,
                "Both {first} and {second} served slot {slot}.",
                "{first} 和{second} 同时服务槽位 {slot}。"
            )
        }
        Violation::CompleteMove { key, to, start_ts } => {
            let to = store.shard_name(to);
            say!(
                lang,
                "Key {key} reached {to} without T{start_ts}'s lock or record.",
                "{key} 迁到{to} 时丢了 T{start_ts} 的锁或记录。"
            )
        }
        Violation::SafeCollection { key, start_ts } => say!(
            lang,
            "T{start_ts}'s record on {key} was collected while it was still needed.",
            "T{start_ts} 在 {key} 上的记录仍有用，却被回收了。"
        ),
        Violation::ReplicaAgreement { group, index, .. } => {
            let group = store.group_name(group);
            say!(
                lang,
                "Two replicas of {group} differ after log entry {index}.",
                "{group} 的两个副本在日志条目 {index} 之后不一致。"
            )
        }
        Violation::BankTotal { expected, actual } => {
            say!(
                lang,
                "Transfers changed the total from {expected} to {actual}.",
                "转账使总额从 {expected} 变成了 {actual}。"
            )
        }
    };
    text.into()
}

/// The first rule that is broken on purpose, in a few words.
pub(super) fn broken_rule(options: &Options, lang: Lang) -> Option<Label> {
    let rules = [
        (Rule::IgnoreLocks, word!(lang, "reads ignore locks", "读取忽略锁")),
        (Rule::SkipConflictCheck, word!(lang, "prewrites ignore newer commits", "预写忽略更新的提交")),
        (Rule::OverwriteLock, word!(lang, "prewrites overwrite locks", "预写会覆盖已有的锁")),
        (
            Rule::EarlyCommitTimestamp,
            word!(lang, "commit timestamp before the locks", "加锁前就取提交时间戳"),
        ),
        (Rule::CommitSecondaryFirst, word!(lang, "the primary key commits last", "主键最后才提交")),
        (Rule::RollBackWithoutPrimary, word!(lang, "rollbacks skip the primary key", "回滚前不查询主键")),
        (Rule::OmitRollbackRecord, word!(lang, "no rollback record without a lock", "没有锁就不写回滚记录")),
        (Rule::ReuseTimestamps, word!(lang, "PD does not log timestamps", "PD 不持久化时间戳")),
        (Rule::ServeMovedSlot, word!(lang, "shards serve frozen slots", "分片仍服务已冻结的槽位")),
        (Rule::MoveWithoutLocks, word!(lang, "slots move without their locks", "迁移槽位时不带锁")),
        (Rule::CollectBeforeResolving, word!(lang, "collection ignores old locks", "垃圾回收不先处理旧锁")),
        (Rule::ReadBelowSafePoint, word!(lang, "reads ignore the safe point", "读取忽略安全点")),
    ];
    let (_, rule) = rules.into_iter().find(|(rule, _)| options.break_rules.breaks(*rule))?;
    Some(Label::or(
        say!(lang, "Deliberate bug: {rule}.", "故意引入的缺陷：{rule}。"),
        say!(lang, "Bug: {rule}.", "缺陷：{rule}。"),
    ))
}
