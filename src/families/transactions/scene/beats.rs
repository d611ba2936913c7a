//! The short sentences of playback.

use lamplight_protocol::Participant;
use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say, word};

use super::names;
use crate::protocol::{AbortCause, Action, KeyRequest, KeyResponse as K, Message as M, Mutation};
use crate::protocol::{Reason as R, Request, Response, Transactions, TxnStatus};

/// The picture draws a group as one card, so captions do not name its replicas.
fn shards(replicas: &Parties, lang: Lang) -> &'static str {
    replicas.either(word!(lang, "The shard", "分片"), word!(lang, "The shards", "各分片"))
}

pub(super) fn cue(message: &M, from: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    let shards = shards(from, lang);
    let refusal = |action| Some(Cue::new(action).tone(Tone::Plain));
    Some(Cue::new(match *message {
        M::Request { request: Request::Key(KeyRequest { start_ts: ts, action, .. }), .. } => match action {
            Action::Get => {
                say!(lang, "{from} request{s} T{ts}'s snapshot.", "{from} 请求读取 T{ts} 的快照。")
            }
            Action::Prewrite { .. } => {
                say!(lang, "{from} send{s} T{ts}'s prewrite.", "{from} 发送 T{ts} 的预写。")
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
            Request::Place { .. } => {
                say!(lang, "{from} ask{s} PD to reassign slots.", "{from} 请求重新分配槽位。")
            }
            Request::Probe => {
                say!(lang, "PD checks that the destination is up.", "PD 探测目标分片是否可用。")
            }
            Request::Freeze { .. } => {
                say!(lang, "PD asks to freeze moving slots.", "PD 要求冻结待迁移的槽位。")
            }
            Request::Install(_) => {
                say!(lang, "PD forwards the slots' data.", "PD 转交槽位的数据。")
            }
            Request::Release { .. } => say!(lang, "PD asks to delete the old copy.", "PD 要求删除旧副本。"),
            Request::Collect { .. } => {
                say!(lang, "PD requests garbage collection.", "PD 要求垃圾回收。")
            }
            _ => return None,
        },
        M::Response { response: Response::Timestamp { ts, .. }, .. } => {
            say!(lang, "PD issues timestamp {ts}.", "PD 分配时间戳 {ts}。")
        }
        M::Response { response: Response::Done, .. } => {
            say!(lang, "The request is acknowledged.", "请求得到确认。")
        }
        M::Response { response: Response::NotLeader { .. }, .. } => {
            return refusal(say!(
                lang,
                "Only a Raft leader can serve the request.",
                "只有 Raft 领导者能处理该请求。"
            ));
        }
        M::Response { response: Response::Frozen(_), .. } => {
            say!(lang, "{shards} send{s} the frozen data.", "{shards}交出冻结的数据。")
        }
        M::Response { response: Response::Key(response), .. } => match response {
            K::Value { .. } => say!(lang, "{shards} return{s} data.", "{shards}返回数据。"),
            K::Prewritten => say!(lang, "{shards} acknowledge{s} the prewrite.", "{shards}确认预写。"),
            K::Status(TxnStatus::Committed { .. }) => {
                say!(lang, "{shards} report{s} a commit.", "{shards}报告已提交。")
            }
            K::Status(TxnStatus::RolledBack) => {
                say!(lang, "{shards} report{s} a rollback.", "{shards}报告已回滚。")
            }
            K::Status(TxnStatus::Pending) => {
                say!(lang, "{shards} report{s} no decision.", "{shards}报告尚无定论。")
            }
            K::Locked(_) => {
                return refusal(say!(lang, "{shards} report{s} a lock.", "{shards}报告键已加锁。"));
            }
            K::WriteConflict { .. } | K::TooOld { .. } | K::WrongShard => {
                return refusal(say!(lang, "{shards} refuse{s}.", "{shards}拒绝请求。"));
            }
            _ => return None,
        },
        M::Raft(_) => {
            let followers = from.either("A follower", "Followers");
            match names::message_kind(Transactions::message_kind(message)) {
                "AppendEntries" | "Heartbeat" => {
                    say!(lang, "{from} contact{s} Raft followers.", "{from} 向跟随者同步。")
                }
                "AppendEntriesResponse" => say!(lang, "{followers} respond{s}.", "跟随者响应。"),
                _ => return None,
            }
        }
        _ => return None,
    }))
}

/// The rollback of an expired lock keeps its narration, which gives the cause.
pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    let shards = shards(who, lang);
    Some(match *why {
        R::Opens { start_ts, .. } => say!(lang, "{who} open{s} T{start_ts}.", "{who} 开启 T{start_ts}。"),
        R::Reads { start_ts: ts, .. } => {
            say!(lang, "T{ts} reads its snapshot.", "T{ts} 开始读取快照。")
        }
        R::Prewrites { start_ts: ts, primary, read_locks: 0, .. } => {
            say!(lang, "T{ts} prewrites, with primary key {primary}.", "T{ts} 以 {primary} 为主键预写。")
        }
        R::Prewrites { start_ts: ts, .. } => {
            say!(lang, "T{ts} also prewrites what it read.", "T{ts} 连读过的键也预写。")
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
        R::Aborts { start_ts: Some(ts), cause: AbortCause::TooOld, .. } => {
            say!(lang, "T{ts} aborts: its snapshot is too old.", "T{ts} 因快照过旧而中止。")
        }
        R::Executes { request: KeyRequest { key, start_ts: ts, action }, response, has_changed } => {
            match (action, response) {
                (Action::Prewrite { mutation: Mutation::Lock, .. }, K::Prewritten) => {
                    say!(lang, "T{ts} locks {key}, which it only read.", "T{ts} 锁住只读过的 {key}。")
                }
                (Action::Prewrite { .. }, K::Status(TxnStatus::RolledBack)) => {
                    say!(lang, "T{ts} is already rolled back.", "T{ts} 已被回滚。")
                }
                (Action::Rollback | Action::ResolveLock { .. }, K::Status(TxnStatus::RolledBack)) => {
                    say!(lang, "T{ts} is rolled back at {key}.", "T{ts} 在 {key} 处已回滚。")
                }
                (Action::CheckTxnStatus { .. }, K::Status(TxnStatus::RolledBack)) if has_changed => {
                    say!(lang, "T{ts} is rolled back at {key}, its primary.", "T{ts} 在主键 {key} 处被回滚。")
                }
                (_, K::WrongShard) => {
                    say!(lang, "This shard is not serving {key}.", "该分片现在不负责 {key}。")
                }
                (_, K::Prewritten) if has_changed => {
                    say!(lang, "{shards} lock{s} {key} for T{ts}.", "{shards}为 T{ts} 锁住 {key}。")
                }
                (_, K::Status(TxnStatus::Committed { .. })) if has_changed => {
                    say!(lang, "{shards} commit{s} {key} for T{ts}.", "{shards}为 T{ts} 提交 {key}。")
                }
                (_, K::Status(TxnStatus::Committed { .. })) => {
                    say!(lang, "Key {key} has T{ts}'s commit record.", "{key} 上有 T{ts} 的提交记录。")
                }
                (_, K::Status(TxnStatus::Pending)) => {
                    say!(lang, "T{ts} is still undecided.", "T{ts} 尚未决定。")
                }
                (_, K::WriteConflict { .. }) => {
                    say!(lang, "T{ts} meets a newer commit on {key}.", "T{ts} 在 {key} 上遇到更新的提交。")
                }
                (_, K::TooOld { safe_point }) => say!(
                    lang,
                    "T{ts} is too old for safe point {safe_point}.",
                    "安全点已到 {safe_point}，T{ts} 被拒绝。"
                ),
                (_, K::Locked(lock)) => say!(
                    lang,
                    "T{}'s lock on {key} blocks T{ts}.",
                    "T{} 在 {key} 上的锁挡住 T{ts}。",
                    lock.start_ts
                ),
                _ => return None,
            }
        }
        R::Freezes { .. } => say!(lang, "The handover begins.", "交接开始。"),
        R::Installs { keys, locks, .. } => {
            let keys = names::key_count(keys.into(), lang);
            let locks = names::lock_count(locks.into(), lang);
            say!(lang, "{shards} install{s} {keys} and {locks}.", "{shards}收下 {keys}、{locks}。")
        }
        R::Collects { deleted, .. } => {
            say!(
                lang,
                "{shards} delete{s} {}.",
                "{shards}删除 {}。",
                names::record_count(deleted as usize, lang)
            )
        }
        R::Publishes(_) => say!(lang, "PD publishes the new routes.", "PD 发布新的路由。"),
        _ => return None,
    })
}
