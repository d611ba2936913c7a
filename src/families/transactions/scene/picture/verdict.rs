//! A sentence on what is going right or wrong.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::Label;
use lamplight_scene::say;

use super::store::{Fate, Store, latest_version};
use super::{harm, incidents};
use crate::protocol::{Key, Lock};

pub(super) type Verdict = (Label, Tone);

pub(super) fn verdict(store: &Store<'_>) -> Verdict {
    let oldest_lock = |is_wanted: &dyn Fn(Lock) -> bool| {
        let locks = store.locks().filter(|(_, lock)| is_wanted(*lock));
        let (key, lock) = locks.min_by_key(|(key, lock)| (lock.start_ts, *key != lock.primary))?;
        Some(of_lock(store, key, lock))
    };
    harm::verdict(store)
        .or_else(|| of_move(store))
        .or_else(|| oldest_lock(&|lock| !store.is_coordinated(lock.start_ts)))
        .or_else(|| incidents::verdict(store))
        .or_else(|| oldest_lock(&|_| true))
        .unwrap_or_else(|| at_rest(store))
}

fn of_lock(store: &Store<'_>, key: Key, lock: Lock) -> Verdict {
    let (lang, ts, primary) = (store.lang, lock.start_ts, lock.primary);
    let (fact, tone) = match store.fate(lock) {
        Fate::Committed(_) => (
            say!(lang, "T{ts} is committed at its primary, {primary}.", "T{ts} 已在主键 {primary} 上提交。"),
            Tone::Good,
        ),
        Fate::RolledBack => (
            say!(
                lang,
                "T{ts} is rolled back at its primary, {primary}.",
                "T{ts} 已在主键 {primary} 上回滚。"
            ),
            Tone::Plain,
        ),
        // Once a majority has that entry, “undecided” would be untrue.
        Fate::Locked if let Some(shard) = store.logged_commit(lock) => {
            let shard = store.shard_name(shard);
            let text = say!(
                lang,
                "T{ts}'s Commit for its primary, {primary}, is in the Raft log of {shard}, and not applied yet.",
                "T{ts} 对主键 {primary} 的提交已写入{shard} 的 Raft 日志，尚未应用。"
            );
            return (text.into(), Tone::Plain);
        }
        Fate::Locked => (
            say!(
                lang,
                "T{ts} is undecided: its primary, {primary}, is locked.",
                "T{ts} 尚无定论：其主键 {primary} 仍被锁住。"
            ),
            Tone::Plain,
        ),
        Fate::Missing => (
            say!(
                lang,
                "T{ts} has no lock or record at its primary, {primary}.",
                "T{ts} 在主键 {primary} 上没有锁，也没有记录。"
            ),
            Tone::Plain,
        ),
    };
    let is_coordinated = store.is_coordinated(ts);
    let next = match (store.fate(lock), is_coordinated) {
        (Fate::Committed(_), true) => {
            say!(lang, "Its write to {key} is committed next.", "它在 {key} 上的锁随后提交。")
        }
        (Fate::Committed(_), false) => {
            say!(lang, "A reader can finish its lock on {key}.", "读事务可以代为提交它在 {key} 上的锁。")
        }
        (Fate::RolledBack, _) => {
            say!(lang, "Its lock on {key} must be rolled back.", "它在 {key} 上的锁必须回滚。")
        }
        (Fate::Locked | Fate::Missing, _) if store.has_expired(lock) => {
            say!(lang, "Its time is up, so readers can abort it.", "它已超时，读事务可以中止它。")
        }
        (Fate::Locked | Fate::Missing, true) => {
            say!(lang, "Its writes are not visible yet.", "它的写入尚不可见。")
        }
        (Fate::Locked | Fate::Missing, false) => {
            say!(lang, "Readers can abort it once it expires.", "锁过期后，读事务可以中止它。")
        }
    };
    // A broken rule can commit a secondary key first.
    let is_visible =
        store.rows().any(|(_, row)| latest_version(row).is_some_and(|write| write.start_ts() == ts));
    let short = match is_visible && tone != Tone::Good {
        true => {
            return (
                say!(lang, "{fact} Yet it has committed another key.", "{fact}但它已提交了另一个键。").into(),
                Tone::Bad,
            );
        }
        false => say!(lang, "{fact} {next}", "{fact}{next}"),
    };
    match is_coordinated {
        true => (short.into(), tone),
        false => (
            Label::or(
                say!(lang, "No gateway runs T{ts} any more. {short}", "已没有网关在运行 T{ts}。{short}"),
                short,
            ),
            Tone::Contender,
        ),
    }
}

fn of_move(store: &Store<'_>) -> Option<Verdict> {
    let (lang, current) = (store.lang, store.directory()?.moving()?);
    let (from, to) = (store.shard_name(current.from), store.shard_name(current.to));
    let subject = store.contents(current.slots);
    let has_reached = |id| store.shard(id).is_some_and(|shard| shard.epoch >= current.epoch);
    let mut arrived = store.locks().filter(|(key, _)| current.slots.holds(*key) && has_reached(current.to));
    if let Some((key, lock)) = arrived.next() {
        let text = say!(
            lang,
            "PD has copied {key} to {to} with T{0}'s lock, so T{0} can finish there.",
            "PD 已把 {key} 连同 T{0} 的锁复制到{to}，T{0} 可以在那里完成。",
            lock.start_ts
        );
        return Some((text.into(), Tone::Good));
    }
    let stage = match (has_reached(current.from), has_reached(current.to)) {
        (_, true) => {
            say!(lang, "Next, it publishes the new route.", "下一步是发布新路由。")
        }
        (true, false) => say!(lang, "The data is frozen while it is copied.", "复制期间数据保持冻结。"),
        (false, false) => say!(lang, "First, {from} must freeze the data.", "{from} 须先冻结数据。"),
    };
    let short =
        say!(lang, "PD moves {subject} from {from} to {to}.", "PD 正把 {subject} 从{from} 迁往{to}。");
    Some((Label::or(say!(lang, "{short} {stage}", "{short}{stage}"), short), Tone::Plain))
}

fn at_rest(store: &Store<'_>) -> Verdict {
    let lang = store.lang;
    let versions = || store.rows().filter_map(|(key, row)| Some((key, latest_version(row)?)));
    let Some(latest) =
        versions().map(|(_, write)| write).filter(|write| write.ts() > 0).max_by_key(|write| write.ts())
    else {
        return (say!(lang, "No key is locked.", "没有键被锁住。").into(), Tone::Plain);
    };
    let (ts, commit_ts) = (latest.start_ts(), latest.ts());
    let keys = store.list(versions().filter(|(_, write)| write.start_ts() == ts).map(|(key, _)| key));
    let text = say!(
        lang,
        "T{ts} wrote {keys} and committed at timestamp {commit_ts}. No key is locked.",
        "T{ts} 写了 {keys}，并在时间戳 {commit_ts} 提交。没有键被锁住。"
    );
    let short = say!(
        lang,
        "T{ts} committed at timestamp {commit_ts}. No key is locked.",
        "T{ts} 已在时间戳 {commit_ts} 提交。没有键被锁住。"
    );
    (Label::or(text, short), Tone::Good)
}
