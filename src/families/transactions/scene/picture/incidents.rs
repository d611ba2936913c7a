//! The latest request that a shard refused, or lock that it resolved. Both leave little trace in the rows.

use lamplight_scene::model::Tone;
use lamplight_scene::say;

use super::store::Store;
use super::verdict::Verdict;
use crate::protocol::history::Incident;
use crate::protocol::{Action, KeyRequest, KeyResponse, Reason, TxnStatus};

pub(super) fn verdict(store: &Store<'_>) -> Option<Verdict> {
    let Incident { why, group, caller } = store.history.incident?;
    let lang = store.lang;
    let shard = store.group_name(group);
    let text = match why {
        Reason::Executes { request, response, .. } => {
            return of_request(store, request, response, &store.box_name(caller));
        }
        Reason::Collects { safe_point, .. } => say!(
            lang,
            "Garbage collection deleted old records up to timestamp {safe_point}.",
            "垃圾回收删除了截至时间戳 {safe_point} 的旧记录。"
        ),
        Reason::Installs { slots, .. } => {
            say!(lang, "PD moved {} to {shard}.", "PD 已把 {} 迁到{shard}。", store.contents(slots))
        }
        _ => return None,
    };
    Some((text, Tone::Plain))
}

fn of_request(
    store: &Store<'_>,
    request: KeyRequest,
    response: KeyResponse,
    caller: &str,
) -> Option<Verdict> {
    let lang = store.lang;
    let KeyRequest { key, start_ts: ts, action } = request;
    let text = match (action, response) {
        (_, KeyResponse::WrongShard) => {
            say!(lang, "A request for {key} reached the wrong shard.", "对 {key} 的请求发错了分片。")
        }
        (_, KeyResponse::TooOld { .. }) => {
            say!(lang, "T{ts} was refused because its snapshot is too old.", "T{ts} 的快照太旧，请求被拒绝。")
        }
        (_, KeyResponse::WriteConflict { .. }) => say!(
            lang,
            "T{ts} was refused because {key} has a newer commit.",
            "{key} 已有更新的提交，T{ts} 被拒绝。"
        ),
        (_, KeyResponse::Locked(lock)) => say!(
            lang,
            "T{ts} was refused because T{} had locked {key}.",
            "T{} 先锁住了 {key}，T{ts} 被拒绝。",
            lock.start_ts
        ),
        (Action::Prewrite { .. }, KeyResponse::Prewritten) => {
            return Some((
                say!(
                    lang,
                    "T{ts} was rolled back, yet its late prewrite locked {key}.",
                    "T{ts} 已回滚，迟到的预写却锁住了 {key}。"
                ),
                Tone::Bad,
            ));
        }
        (Action::Prewrite { .. }, _) => say!(
            lang,
            "A rollback record refused T{ts}'s late prewrite.",
            "回滚记录拒绝了 T{ts} 迟到的预写。"
        ),
        (Action::Commit { .. }, _) => {
            say!(lang, "T{ts}'s commit found no lock on {key}.", "T{ts} 提交时，{key} 上的锁已不在。")
        }
        (_, KeyResponse::Status(TxnStatus::Committed { .. })) => {
            say!(lang, "On T{ts}'s behalf, {caller} committed {key}.", "{caller} 替 T{ts} 提交了 {key}。")
        }
        (Action::CheckTxnStatus { .. }, _) => {
            say!(lang, "T{ts} expired, so {caller} rolled it back.", "T{ts} 已超时，{caller} 将它回滚。")
        }
        (Action::ResolveLock { .. }, _) => say!(
            lang,
            "T{ts}'s lock on {key} was rolled back by {caller}.",
            "{caller} 回滚了 T{ts} 在 {key} 上的锁。"
        ),
        _ => return None,
    };
    Some((text, Tone::Plain))
}
