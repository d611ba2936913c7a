//! Text that findings and narration share.

use lamplight_check::evidence::{Lang, say};

use crate::protocol::command::KEYS_MAX;
use crate::protocol::{AbortCause, KeyResponse, TxnStatus};

pub(crate) fn status_text(status: TxnStatus, lang: Lang) -> String {
    match status {
        TxnStatus::Committed { commit_ts } => say!(lang, "committed at {commit_ts}", "提交于 {commit_ts}"),
        TxnStatus::RolledBack => say!(lang, "rolled back", "已回滚"),
        TxnStatus::Pending => say!(lang, "undecided", "尚未决定"),
        TxnStatus::NotFound => say!(lang, "not found", "未找到"),
        TxnStatus::Forgotten => say!(lang, "too old to know", "过旧，无从得知"),
    }
}

pub(crate) fn key_response_text(response: KeyResponse, lang: Lang) -> String {
    match response {
        KeyResponse::Value { value: Some(value), .. } => say!(lang, "value {value}", "值 {value}"),
        KeyResponse::Value { value: None, .. } => say!(lang, "no value", "空值"),
        KeyResponse::Prewritten => say!(lang, "prewritten", "已预写"),
        KeyResponse::Locked(lock) => say!(lang, "locked by T{}", "被 T{} 锁住", lock.start_ts),
        KeyResponse::WriteConflict { .. } => say!(lang, "write conflict", "写冲突"),
        KeyResponse::Status(status) => status_text(status, lang),
        KeyResponse::TooOld { .. } => say!(lang, "too old", "快照过旧"),
        KeyResponse::Full => say!(lang, "full", "空间已满"),
        KeyResponse::WrongShard => say!(lang, "wrong shard", "分片不对"),
    }
}

pub(crate) fn abort_text(cause: AbortCause, lang: Lang) -> String {
    match cause {
        AbortCause::Requested => say!(lang, "as requested", "应客户端要求"),
        AbortCause::WriteConflict { key } => say!(lang, "write conflict on {key}", "{key} 上发生写冲突"),
        AbortCause::RolledBack => say!(lang, "rolled back", "已被回滚"),
        AbortCause::TooOld => say!(lang, "snapshot too old", "快照过旧"),
        AbortCause::Full { key } => say!(lang, "no room for {key}", "没有空间存放 {key}"),
        AbortCause::TooLarge => {
            say!(lang, "more than {KEYS_MAX} keys or statements", "键或语句超过 {KEYS_MAX} 个")
        }
        AbortCause::Abandoned => say!(lang, "an earlier request was lost", "先前的请求已丢失"),
        AbortCause::NoTransaction => say!(lang, "no open transaction", "没有已开启的事务"),
    }
}
