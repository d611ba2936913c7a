//! The short sentences of playback.

use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say};

use crate::protocol::{AbortCause, Action, KeyRequest, KeyResponse as K, Message as M, Mutation};
use crate::protocol::{Reason as R, Request, Response, TxnStatus};

pub(super) fn cue(message: &M, from: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    let refusal = |action| Some(Cue::new(action).tone(Tone::Plain));
    Some(Cue::new(match *message {
        M::Request { request: Request::Key(KeyRequest { start_ts: ts, action, .. }), .. } => match action {
            Action::Get => {
                say!(lang, "{from} ask{s} to read T{ts}'s snapshot.", "{from} 请求读取 T{ts} 的快照。")
            }
            Action::Prewrite { .. } => {
                say!(lang, "Prewrite: {from} request{s} locks for T{ts}.", "预写：{from} 为 T{ts} 请求加锁。")
            }
            Action::Commit { .. } => {
                say!(lang, "{from} send{s} T{ts}'s commit.", "{from} 发送 T{ts} 的提交请求。")
            }
            Action::Rollback => say!(lang, "{from} ask{s} to roll back T{ts}.", "{from} 请求回滚 T{ts}。"),
            Action::CheckTxnStatus { .. } => {
                say!(lang, "{from} ask{s} whether T{ts} committed.", "{from} 查询 T{ts} 是否已提交。")
            }
            Action::ResolveLock { .. } => {
                say!(lang, "{from} ask{s} to resolve T{ts}'s lock.", "{from} 请求清理 T{ts} 的锁。")
            }
        },
        M::Request { ref request, .. } => match request {
            Request::Timestamp => say!(lang, "{from} request{s} a timestamp.", "{from} 申请时间戳。"),
            Request::Routes => say!(lang, "{from} ask{s} where keys are stored.", "{from} 查询键的路由。"),
            Request::Freeze { .. } => {
                say!(lang, "{from} ask{s} to freeze moving slots.", "{from} 要求冻结待迁移的槽位。")
            }
            Request::Install(_) => {
                say!(lang, "{from} forward{s} the slots' data.", "{from} 转交槽位的数据。")
            }
            Request::Collect { .. } => {
                say!(lang, "{from} request{s} garbage collection.", "{from} 要求垃圾回收。")
            }
            _ => return None,
        },
        M::Response { response: Response::Timestamp { ts, .. }, .. } => {
            say!(lang, "{from} issue{s} timestamp {ts}.", "{from} 分配时间戳 {ts}。")
        }
        M::Response { response: Response::Key(response), .. } => match response {
            K::Value { .. } => say!(lang, "{from} return{s} the read's result.", "{from} 返回读取结果。"),
            K::Prewritten => say!(lang, "{from} acknowledge{s} the prewrite.", "{from} 确认预写。"),
            K::Status(TxnStatus::Committed { .. }) => {
                say!(lang, "{from} report{s} a commit.", "{from} 报告已提交。")
            }
            K::Status(TxnStatus::RolledBack) => {
                say!(lang, "{from} report{s} a rollback.", "{from} 报告已回滚。")
            }
            K::Locked(_) => {
                return refusal(say!(
                    lang,
                    "{from} report{s} another transaction's lock.",
                    "{from} 报告键已被锁住。"
                ));
            }
            K::WriteConflict { .. } => {
                return refusal(say!(lang, "{from} report{s} a write conflict.", "{from} 报告写冲突。"));
            }
            _ => return None,
        },
        _ => return None,
    }))
}

/// A rollback or a handover keeps its narration, which gives the cause or the broken rule.
pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match *why {
        R::Opens { start_ts, .. } => say!(lang, "{who} open{s} T{start_ts}.", "{who} 开启 T{start_ts}。"),
        R::Reads { start_ts: ts, .. } => {
            say!(lang, "T{ts} will read at timestamp {ts}.", "T{ts} 将读取时间戳 {ts} 的快照。")
        }
        R::Prewrites { start_ts: ts, primary, read_locks: 0, .. } => {
            say!(lang, "T{ts} prewrites, with primary key {primary}.", "T{ts} 以 {primary} 为主键预写。")
        }
        R::ReportsCommit { start_ts: ts, .. } => {
            say!(lang, "{who} learn{s} that T{ts} committed.", "{who} 得知 T{ts} 已提交。")
        }
        R::EndsReadOnly { start_ts: ts } => {
            say!(lang, "Read-only T{ts} completes without locks.", "只读的 T{ts} 无需加锁即完成。")
        }
        R::Aborts { start_ts: Some(ts), cause: AbortCause::WriteConflict { key }, .. } => {
            say!(lang, "T{ts} aborts: write conflict on {key}.", "T{ts} 因 {key} 写冲突而中止。")
        }
        R::Executes { request: KeyRequest { key, start_ts: ts, action }, response, has_changed } => {
            match (action, response) {
                (Action::Prewrite { mutation: Mutation::Lock, .. }, K::Prewritten) => return None,
                (_, K::Prewritten) if has_changed => {
                    say!(lang, "{who} lock{s} {key} for T{ts}.", "{who} 为 T{ts} 锁住 {key}。")
                }
                (_, K::Status(TxnStatus::Committed { .. })) if has_changed => {
                    say!(lang, "{who} commit{s} {key} for T{ts}.", "{who} 为 T{ts} 提交 {key}。")
                }
                (_, K::Status(TxnStatus::Pending)) => {
                    say!(lang, "T{ts} is still undecided.", "T{ts} 尚未决定。")
                }
                (_, K::Locked(lock)) => say!(
                    lang,
                    "T{}'s lock on {key} blocks T{ts}.",
                    "T{} 在 {key} 上的锁挡住 T{ts}。",
                    lock.start_ts
                ),
                _ => return None,
            }
        }
        R::Publishes(_) => say!(lang, "PD publishes the new routes.", "PD 发布新的路由。"),
        _ => return None,
    })
}
