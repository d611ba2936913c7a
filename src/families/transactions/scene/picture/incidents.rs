//! The latest request that a shard refused, or lock that it resolved. Both leave little trace in the rows.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::Label;
use lamplight_scene::say;

use super::store::Store;
use super::verdict::Verdict;
use crate::protocol::history::Incident;
use crate::protocol::{Action, KeyRequest, KeyResponse, Reason, TxnStatus};
use crate::scene::names;

pub(super) fn verdict(store: &Store<'_>) -> Option<Verdict> {
    let Incident { why, group, caller } = store.history.incident?;
    let (lang, shard) = (store.lang, store.group_name(group));
    let text = match why {
        Reason::Executes { request, response, .. } => {
            return of_request(store, request, response, &shard, &store.box_name(caller));
        }
        Reason::Collects { safe_point, deleted } => {
            let deleted = names::record_count(deleted as usize, lang);
            say!(
                lang,
                "Garbage collection deleted {deleted} in {shard}, up to safe point {safe_point}.",
                "垃圾回收在{shard} 删除了 {deleted}，安全点为 {safe_point}。"
            )
        }
        Reason::Installs { slots, locks: 0, .. } => {
            say!(lang, "PD moved {} to {shard}.", "PD 已把 {} 迁到{shard}。", store.contents(slots))
        }
        Reason::Installs { slots, locks, .. } => {
            let (keys, locks) = (store.contents(slots), names::lock_count(locks.into(), lang));
            say!(
                lang,
                "PD moved {keys} to {shard}, with {locks}.",
                "PD 已把 {keys} 连同 {locks}迁到{shard}。"
            )
        }
        _ => return None,
    };
    Some((text.into(), Tone::Plain))
}

fn of_request(
    store: &Store<'_>,
    request: KeyRequest,
    response: KeyResponse,
    shard: &str,
    caller: &str,
) -> Option<Verdict> {
    let (lang, KeyRequest { key, start_ts: ts, action }) = (store.lang, request);
    let text = match (action, response) {
        (_, KeyResponse::WrongShard) => say!(
            lang,
            "A request for {key} was refused, because {shard} did not serve the key.",
            "对 {key} 的请求发到了{shard}，它当时不负责此键，于是拒绝。"
        ),
        (_, KeyResponse::TooOld { safe_point }) => say!(
            lang,
            "T{ts} was refused: its snapshot is too old for garbage collection's safe point, {safe_point}.",
            "T{ts} 被拒绝：它的快照太旧，不晚于垃圾回收的安全点 {safe_point}。"
        ),
        (_, KeyResponse::WriteConflict { commit_ts }) => say!(
            lang,
            "T{ts}'s prewrite was refused: {key} has a commit at {commit_ts}, after T{ts} began.",
            "T{ts} 的预写被拒绝：它开始之后，{key} 在 {commit_ts} 有过提交。"
        ),
        (_, KeyResponse::Locked(lock)) => say!(
            lang,
            "T{ts}'s prewrite was refused: the younger T{} had locked {key}.",
            "T{ts} 的预写被拒绝：较晚开始的 T{} 已锁住 {key}。",
            lock.start_ts
        ),
        (Action::Prewrite { .. }, KeyResponse::Prewritten) => {
            let text = say!(
                lang,
                "T{ts} was rolled back, yet its late prewrite locked its primary, {key}.",
                "T{ts} 已被回滚，迟到的预写却锁住了它的主键 {key}。"
            );
            return Some((text.into(), Tone::Bad));
        }
        (Action::Prewrite { .. }, _) if let Some(resolver) = store.history.rolled_back_by(ts) => say!(
            lang,
            "T{ts} took too long, so {} rolled it back. The late prewrite of {key} was refused.",
            "T{ts} 超时，已被{} 回滚。它对 {key} 迟到的预写因此被拒绝。",
            store.box_name(resolver)
        ),
        (Action::Prewrite { .. }, _) => say!(
            lang,
            "T{ts}'s late prewrite of {key} was refused by its rollback record.",
            "T{ts} 对 {key} 的预写来迟了，被回滚记录拒绝。"
        ),
        (Action::Commit { .. }, _) => say!(
            lang,
            "T{ts}'s commit of {key} was refused: its lock was already rolled back.",
            "T{ts} 对 {key} 的提交被拒绝：它的锁已被回滚。"
        ),
        (_, KeyResponse::Status(TxnStatus::Committed { .. }))
            if let Some(decided) = store.committed_elsewhere(ts, key) =>
        {
            say!(
                lang,
                "T{ts} had committed at {decided}, so {caller} committed T{ts}'s lock on {key} too.",
                "T{ts} 已在 {decided} 上提交，因此{caller} 代为提交了它在 {key} 上的锁。"
            )
        }
        (_, KeyResponse::Status(TxnStatus::Committed { .. })) => say!(
            lang,
            "T{ts}'s primary key was committed, so {caller} committed T{ts}'s lock on {key}.",
            "T{ts} 的主键已提交，因此{caller} 代为提交了它在 {key} 上的锁。"
        ),
        (Action::CheckTxnStatus { .. }, _) => say!(
            lang,
            "T{ts} ran out of time, so {caller} rolled it back at its primary, {key}.",
            "T{ts} 已超时，因此{caller} 在其主键 {key} 上将它回滚。"
        ),
        (Action::ResolveLock { .. }, _) => {
            let text = say!(
                lang,
                "T{ts}'s lock on {key} was rolled back by {caller}.",
                "T{ts} 在 {key} 上的锁已被{caller} 回滚。"
            );
            return Some((text.into(), Tone::Plain));
        }
        _ => return None,
    };
    Some((Label::from(text), Tone::Good))
}
