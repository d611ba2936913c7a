//! The headline: the most important fact about the store.

use lamplight_scene::model::Tone;
use lamplight_scene::say;

use super::groups::Replicas;
use super::store::{Fate, Store, latest_version};
use super::{harm, incidents};
use crate::protocol::gateway::Phase;
use crate::protocol::{Key, Lock, Transactions};
use crate::scene::names;

pub(super) type Verdict = (String, Tone);

pub(super) fn verdict(store: &Store<'_>) -> Verdict {
    let oldest_lock = |is_wanted: &dyn Fn(Lock) -> bool| {
        let locks = store.locks().filter(|(_, lock)| is_wanted(*lock));
        let (key, lock) = locks.min_by_key(|(key, lock)| (lock.start_ts, *key != lock.primary))?;
        Some(of_lock(store, key, lock))
    };
    harm::sentence(store)
        .map(|text| (text, Tone::Bad))
        .or_else(|| of_move(store))
        .or_else(|| oldest_lock(&|lock| !store.is_coordinated(lock.start_ts)))
        .or_else(|| incidents::verdict(store))
        .or_else(|| oldest_lock(&|_| true))
        .unwrap_or_else(|| without_locks(store))
}

/// A group that cannot serve requests.
pub(super) fn outage(store: &Store<'_>) -> Option<Verdict> {
    let lang = store.lang;
    let groups = names::groups(store.options()).map(|id| Replicas::of(store, id));
    let group = groups.filter(|group| group.leader().is_none()).min_by_key(Replicas::has_majority)?;
    let name = store.group_name(group.id);
    Some(if !group.has_majority() && !group.is_starting() {
        (
            say!(
                lang,
                "Without a majority, {name} cannot serve requests.",
                "{name} 的可用副本未过半，无法处理请求。"
            ),
            Tone::Bad,
        )
    } else if store.history.sent_ts == 0 {
        (say!(lang, "Not every Raft group has a leader yet.", "还有 Raft 组尚未选出领导者。"), Tone::Plain)
    } else {
        (
            say!(
                lang,
                "Requests to {name} must wait for a new leader.",
                "{name} 要选出新的领导者才能处理请求。"
            ),
            Tone::Contender,
        )
    })
}

fn of_lock(store: &Store<'_>, key: Key, lock: Lock) -> Verdict {
    let lang = store.lang;
    let Lock { start_ts: ts, primary, .. } = lock;
    let is_coordinated = store.is_coordinated(ts);
    let text = match store.fate(lock) {
        Fate::Committed => {
            say!(lang, "T{ts} is committed, but {key} is still locked.", "T{ts} 已提交，但仍锁着 {key}。")
        }
        // Only a broken rule commits a secondary key first.
        _ if store.rows().filter_map(|(_, row)| latest_version(row)).any(|write| write.start_ts() == ts) => {
            return (
                say!(
                    lang,
                    "T{ts} is visible without a commit at its primary.",
                    "T{ts} 的主键上没有提交记录，写入却已可见。"
                ),
                Tone::Bad,
            );
        }
        Fate::RolledBack => {
            say!(lang, "T{ts} is rolled back, but {key} is still locked.", "T{ts} 已回滚，但仍锁着 {key}。")
        }
        // Once a majority has that entry, “undecided” would be untrue.
        Fate::Locked if let Some(shard) = store.logged_commit(lock) => {
            say!(
                lang,
                "T{ts}'s commit is in the Raft log of {}.",
                "T{ts} 的提交已写入{} 的 Raft 日志。",
                store.shard_name(shard)
            )
        }
        _ if store.has_expired(lock) => {
            say!(lang, "T{ts} has expired, so a reader may abort it.", "T{ts} 的锁已过期，读事务可以中止它。")
        }
        _ if !is_coordinated => {
            say!(
                lang,
                "No gateway runs T{ts}, but its locks remain.",
                "已没有网关在处理 T{ts}，它的锁却还在。"
            )
        }
        Fate::Locked => say!(
            lang,
            "T{ts} is undecided while its primary, {primary}, is locked.",
            "T{ts} 尚无定论，主键 {primary} 仍被锁住。"
        ),
        Fate::Missing => say!(
            lang,
            "T{ts} has locked {key}, but not its primary, {primary}.",
            "T{ts} 锁住了 {key}，但还没锁住主键 {primary}。"
        ),
    };
    (text, if is_coordinated { Tone::Plain } else { Tone::Contender })
}

fn of_move(store: &Store<'_>) -> Option<Verdict> {
    let lang = store.lang;
    let current = store.directory()?.moving()?;
    let to = store.shard_name(current.to);
    let has_arrived = store.shard(current.to).is_some_and(|shard| shard.epoch >= current.epoch);
    let text = match store.locks().find(|(key, _)| has_arrived && current.slots.holds(*key)) {
        Some((key, lock)) => say!(
            lang,
            "T{}'s lock on {key} is now in {to}.",
            "T{} 在 {key} 上的锁现在位于{to}。",
            lock.start_ts
        ),
        None => {
            say!(lang, "PD is moving {} to {to}.", "PD 正把 {} 迁往{to}。", store.contents(current.slots))
        }
    };
    Some((text, Tone::Plain))
}

fn without_locks(store: &Store<'_>) -> Verdict {
    let lang = store.lang;
    let gateways = store.moment.cluster.nodes().iter().flatten().filter_map(Transactions::gateway);
    let transactions = gateways.flat_map(|gateway| gateway.transactions.values());
    let working =
        transactions.filter(|it| matches!(it.phase, Phase::Reading | Phase::Open | Phase::Prewriting));
    if let Some(ts) = working.filter_map(|it| it.start_ts()).max() {
        return (
            say!(lang, "T{ts} uses the snapshot at timestamp {ts}.", "T{ts} 使用时间戳 {ts} 的快照。"),
            Tone::Plain,
        );
    }
    let versions = store.rows().filter_map(|(_, row)| latest_version(row)).filter(|write| write.ts() > 0);
    match versions.max_by_key(|write| write.ts()).map(|write| write.start_ts()) {
        Some(ts) => (
            say!(lang, "T{ts} is committed, and no key is locked.", "T{ts} 已提交，没有键被锁住。"),
            Tone::Good,
        ),
        None => (say!(lang, "No key is locked.", "没有键被锁住。"), Tone::Plain),
    }
}
