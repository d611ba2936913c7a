//! What the leader of a shard does with a request about a key.

use lamplight_scene::{Lang, say};

use super::names::{message_kind, transaction};
use crate::protocol::{Action, Key, KeyRequest, KeyResponse, Mutation, Request, TxnStatus};

/// The sentence without its subject.
pub(super) fn predicate(request: KeyRequest, response: KeyResponse, has_changed: bool, lang: Lang) -> String {
    let KeyRequest { key, start_ts, action } = request;
    let (name, kind) = (transaction(start_ts), message_kind(Request::Key(request).kind()));
    match (action, response) {
        (_, KeyResponse::WrongShard) => say!(
            lang,
            "refuses {kind} for {key}, because its shard does not serve that key's slot now.",
            "拒绝对 {key} 的 {kind}，因为本分片现在不负责该键所在的槽位。"
        ),
        (_, KeyResponse::Full) => say!(
            lang,
            "refuses {kind} for {key}, because it has no room for another record.",
            "拒绝对 {key} 的 {kind}，因为已没有空间存放新的记录。"
        ),
        (_, KeyResponse::TooOld { safe_point }) => say!(
            lang,
            "refuses {name}'s {kind} for {key}: records up to the safe point, {safe_point}, can be deleted at any time.",
            "拒绝 {name} 对 {key} 的 {kind}：安全点 {safe_point} 及之前的记录随时可能被删除。"
        ),
        (_, KeyResponse::Value { value: Some(value), commit_ts: Some(commit_ts @ 1..) }) => say!(
            lang,
            "reads {key} = {value} for {name}. That version has commit timestamp {commit_ts}.",
            "为 {name} 读到 {key} = {value}。该版本的提交时间戳是 {commit_ts}。"
        ),
        (_, KeyResponse::Value { value: Some(value), .. }) => say!(
            lang,
            "reads {key} = {value} for {name}. That is the initial version.",
            "为 {name} 读到 {key} = {value}。这是它的初始版本。"
        ),
        (_, KeyResponse::Value { value: None, .. }) => {
            say!(
                lang,
                "finds no stored value of {key} at {name}'s start timestamp.",
                "没有找到 {key} 在 {name} 开始时间戳处的值。"
            )
        }
        (Action::Get, KeyResponse::Locked(lock)) => say!(
            lang,
            "cannot read {key} for {name} yet: T{} has locked it, and that write may belong in {name}'s snapshot.",
            "还不能为 {name} 读取 {key}：T{} 锁住了它，而那次写入可能属于 {name} 的快照。",
            lock.start_ts
        ),
        (_, KeyResponse::Locked(lock)) => say!(
            lang,
            "refuses {name}'s prewrite of {key}, because T{} holds the lock.",
            "拒绝 {name} 对 {key} 的预写，因为 T{} 持有锁。",
            lock.start_ts
        ),
        (_, KeyResponse::WriteConflict { commit_ts }) => say!(
            lang,
            "refuses {name}'s prewrite: another transaction has committed {key} at timestamp {commit_ts}, after {name} started.",
            "拒绝 {name} 的预写：{name} 开始之后，另一个事务已在时间戳 {commit_ts} 提交了 {key}。"
        ),
        (Action::Prewrite { primary, mutation, .. }, KeyResponse::Prewritten) if has_changed => {
            locking(&name, key, primary, mutation, lang)
        }
        (_, KeyResponse::Prewritten) => say!(
            lang,
            "already has {name}'s lock on {key}, and acknowledges the repeated prewrite.",
            "已有 {name} 在 {key} 上的锁，于是确认这次重复的预写。"
        ),
        (Action::Prewrite { .. }, KeyResponse::Status(TxnStatus::RolledBack)) => say!(
            lang,
            "refuses {name}'s late prewrite of {key}, because the key has a rollback record for {name}.",
            "拒绝 {name} 对 {key} 迟到的预写，因为该键上有 {name} 的回滚记录。"
        ),
        (_, KeyResponse::Status(TxnStatus::Committed { commit_ts })) if has_changed => say!(
            lang,
            "commits {key} for {name}: it replaces the lock with a commit record at timestamp {commit_ts}.",
            "为 {name} 提交 {key}：把锁换成时间戳为 {commit_ts} 的提交记录。"
        ),
        (_, KeyResponse::Status(TxnStatus::RolledBack)) if has_changed => rollback(request, lang),
        (Action::CheckTxnStatus { .. }, KeyResponse::Status(TxnStatus::RolledBack)) => say!(
            lang,
            "has no lock of {name} at its primary key, {key}, and reports that {name} is rolled back. It writes nothing.",
            "在主键 {key} 上没有 {name} 的锁，于是报告 {name} 已回滚，不写入任何记录。"
        ),
        (_, KeyResponse::Status(status)) => report(&name, key, status, lang),
    }
}

fn locking(name: &str, key: Key, primary: Key, mutation: Mutation, lang: Lang) -> String {
    let locks = match mutation {
        Mutation::Put(value) => say!(
            lang,
            "locks {key} for {name}, and stores the uncommitted value {value}.",
            "为 {name} 锁住 {key}，并保存未提交的值 {value}。"
        ),
        Mutation::Delete => {
            say!(lang, "locks {key} for {name}, which will delete it.", "为 {name} 锁住 {key}，准备删除它。")
        }
        Mutation::Lock => {
            say!(
                lang,
                "locks {key} for {name}, which only read it.",
                "为 {name} 锁住 {key}，尽管该事务只是读过它。"
            )
        }
    };
    if key == primary {
        say!(lang, "{locks} This is the primary lock.", "{locks}这是主锁。")
    } else {
        say!(
            lang,
            "{locks} The lock points to the primary key, {primary}.",
            "{locks}这把锁指向主键 {primary}。"
        )
    }
}

fn rollback(KeyRequest { key, start_ts, action }: KeyRequest, lang: Lang) -> String {
    let rolls_back = match action {
        // Garbage collection treats every lock as expired.
        Action::CheckTxnStatus { now_us: u64::MAX, .. } => say!(
            lang,
            "rolls back T{start_ts} at its primary key, {key}, for garbage collection.",
            "为垃圾回收在主键 {key} 处回滚 T{start_ts}。"
        ),
        Action::CheckTxnStatus { .. } => say!(
            lang,
            "rolls back T{start_ts} at its primary key, {key}, because a lock of T{start_ts} has outlived its TTL.",
            "在主键 {key} 处回滚 T{start_ts}，因为 T{start_ts} 的锁已超过 TTL。"
        ),
        _ => say!(lang, "rolls back T{start_ts} at {key}.", "在 {key} 处回滚 T{start_ts}。"),
    };
    say!(lang, "{rolls_back} It leaves a rollback record.", "{rolls_back}它留下一条回滚记录。")
}

fn report(name: &str, key: Key, status: TxnStatus, lang: Lang) -> String {
    match status {
        TxnStatus::Committed { commit_ts } => say!(
            lang,
            "finds a commit record at {key}, and reports that {name} committed at timestamp {commit_ts}.",
            "在 {key} 上找到提交记录，报告 {name} 已在时间戳 {commit_ts} 提交。"
        ),
        TxnStatus::RolledBack => {
            say!(lang, "reports that {name} is rolled back at {key}.", "报告 {name} 在 {key} 处已回滚。")
        }
        TxnStatus::Pending => say!(
            lang,
            "reports that {name} is undecided: its primary lock on {key} has not expired.",
            "报告 {name} 尚未决定：它在 {key} 上的主锁还没有过期。"
        ),
        TxnStatus::NotFound => say!(
            lang,
            "finds neither a lock nor a record of {name} at {key}.",
            "在 {key} 上既没有找到 {name} 的锁，也没有找到它的记录。"
        ),
        TxnStatus::Forgotten => say!(
            lang,
            "finds no record of {name} at {key}. Garbage collection may have deleted it.",
            "在 {key} 上没有找到 {name} 的记录，它可能已被垃圾回收删除。"
        ),
    }
}
