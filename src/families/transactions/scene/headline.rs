//! How things stand: the groups without a leader, the oldest lock, the move in progress, or else the balances.

use lamplight_protocol::NodeId;
use lamplight_raft::protocol::group::Group;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

use super::facts::{ACCOUNTS_SHOWN, committed_value, current_row, has_logged_commit};
use super::names;
use crate::protocol::{GroupId, Key, Machine, Move, Shard, Timestamp, Transactions, Write, WriteSkew};

/// How things stand. While a group has no leader, its state is not known, so the other fields are empty.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Headline {
    /// The groups that have no running leader with all committed entries applied.
    pub leaderless: Vec<GroupId>,
    /// The move that PD has begun and not yet published.
    pub moving: Option<Move>,
    /// The oldest transaction that holds locks.
    pub holder: Option<LockHolder>,
    /// The latest committed versions of the first accounts.
    pub balances: Vec<(Key, Option<i64>)>,
    /// The latest write skew.
    pub write_skew: Option<WriteSkew>,
}

/// A transaction that holds locks.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct LockHolder {
    /// Its start timestamp.
    pub start_ts: Timestamp,
    /// Its primary key.
    pub primary: Key,
    /// The keys that it has locked.
    pub keys: Vec<Key>,
    /// Its record at the primary key.
    pub decision: Option<Write>,
    /// Whether a replica has logged the Commit of its primary key, and has yet to apply it.
    pub is_commit_logged: bool,
    /// Whether no gateway knows the transaction any more.
    pub is_orphaned: bool,
}

/// A leader that was deposed without knowing it does not count, because its state may be old.
fn leader(cluster: &Cluster<Transactions>, group: GroupId) -> Option<&Group<Machine>> {
    let setup = cluster.setup();
    let members = || setup.options.members(group, setup.nodes).map(NodeId);
    let raft = |node| cluster.node(node)?.raft();
    let term = members().filter_map(raft).map(Group::term).max()?;
    let running = members().filter(|node| cluster.host(*node).is_some_and(|host| !host.paused));
    running.filter_map(raft).find(|raft| {
        let state = raft.state();
        raft.term() == term && raft.is_ready() && (state.shard().is_some() || state.directory().is_some())
    })
}

fn holder(cluster: &Cluster<Transactions>, shards: &[&Shard]) -> Option<LockHolder> {
    let keys = shards.iter().flat_map(|shard| shard.rows()).filter(|(_, row)| row.lock.is_some());
    let locks: Vec<_> = keys.filter_map(|(key, _)| Some((key, current_row(shards, key)?.lock?))).collect();
    let (_, oldest) = *locks.iter().min_by_key(|(_, lock)| lock.start_ts)?;
    let (start_ts, primary) = (oldest.start_ts, oldest.primary);
    let mut keys: Vec<_> =
        locks.iter().filter(|(_, lock)| lock.start_ts == start_ts).map(|(key, _)| *key).collect();
    keys.sort_unstable();
    keys.dedup();
    let decision = current_row(shards, primary)
        .and_then(|row| row.writes.iter().copied().rfind(|write| write.start_ts() == start_ts));
    let gateways = cluster.nodes().iter().flatten().filter_map(Transactions::gateway);
    let mut known = gateways.flat_map(|gateway| gateway.transactions.values());
    let is_orphaned = !known.any(|transaction| transaction.start_ts() == Some(start_ts));
    let is_commit_logged =
        cluster.setup().options.shard_ids().any(|id| has_logged_commit(cluster, id, oldest));
    Some(LockHolder { start_ts, primary, keys, decision, is_commit_logged, is_orphaned })
}

pub(super) fn of(cluster: &Cluster<Transactions>) -> Headline {
    let options = &cluster.setup().options;
    let leaderless: Vec<_> =
        names::groups(options).filter(|group| leader(cluster, *group).is_none()).collect();
    if !leaderless.is_empty() {
        return Headline { leaderless, ..Headline::default() };
    }
    let states = || names::groups(options).filter_map(|group| Some(leader(cluster, group)?.state()));
    let shards: Vec<_> = states().filter_map(Machine::shard).collect();
    let balance = |key| (key, current_row(&shards, key).and_then(committed_value));
    Headline {
        leaderless,
        moving: states().find_map(|state| state.directory()?.moving()),
        holder: holder(cluster, &shards),
        balances: options.account_keys().take(ACCOUNTS_SHOWN).map(balance).collect(),
        write_skew: cluster.monitor().last_write_skew(),
    }
}

fn holder_text(holder: &LockHolder, lang: Lang) -> String {
    let LockHolder { start_ts, primary, .. } = *holder;
    let locks = match holder.keys.as_slice() {
        [key] => say!(lang, "a lock on {key}", "{key} 上的锁"),
        [first, second] => say!(lang, "locks on {first} and {second}", "{first} 和 {second} 上的锁"),
        keys => say!(lang, "{} locks", "{} 把锁", keys.len()),
    };
    let standing = match holder.decision {
        Some(Write::Commit { .. }) => say!(
            lang,
            "T{start_ts} is committed at its primary key, {primary}, and still holds {locks}.",
            "T{start_ts} 已在主键 {primary} 处提交，但仍持有 {locks}。"
        ),
        Some(Write::Rollback { .. }) => say!(
            lang,
            "T{start_ts} is rolled back at its primary key, {primary}, and still holds {locks}.",
            "T{start_ts} 已在主键 {primary} 处回滚，但仍持有 {locks}。"
        ),
        // Once a majority has that entry, “undecided” would be untrue.
        None if holder.keys.contains(&primary) && holder.is_commit_logged => say!(
            lang,
            "T{start_ts} holds {locks}. Its Commit is in the Raft log, and not applied yet.",
            "T{start_ts} 持有 {locks}。它的提交已写入 Raft 日志，尚未应用。"
        ),
        None if holder.keys.contains(&primary) => {
            say!(
                lang,
                "T{start_ts} holds {locks}, and is undecided.",
                "T{start_ts} 持有 {locks}，结果尚未决定。"
            )
        }
        None => say!(
            lang,
            "T{start_ts} holds {locks}, but none on its primary key, {primary}.",
            "T{start_ts} 持有 {locks}，但没有锁住主键 {primary}。"
        ),
    };
    let orphaned = word!(lang, " No gateway coordinates it.", "没有网关在协调它。");
    standing + if holder.is_orphaned { orphaned } else { "" }
}

pub(super) fn text(headline: &Headline, lang: Lang) -> String {
    if let Some((last, others)) = headline.leaderless.split_last() {
        let last = names::group(*last, lang);
        return match names::list(others.iter().map(|group| names::group(*group, lang)), lang).as_str() {
            "" => say!(lang, "No leader is ready in {last}.", "{last} 没有就绪的领导者。"),
            others => say!(
                lang,
                "No leader is ready in {others} or {last}.",
                "{others} 和{last} 都没有就绪的领导者。"
            ),
        };
    }
    let moving = headline.moving.map(|Move { slots, from, to, .. }| {
        let (slots, from, to) = (names::slots(slots, lang), names::shard(from, lang), names::shard(to, lang));
        say!(lang, "PD is moving {slots} from {from} to {to}.", "{slots}：正从{from} 迁往{to}。")
    });
    let locks = headline.holder.as_ref().map(|holder| holder_text(holder, lang));
    if moving.is_some() || locks.is_some() {
        return Vec::from_iter(moving.into_iter().chain(locks)).join(word!(lang, " ", ""));
    }
    let balances = headline.balances.iter().map(|(key, value)| names::assignment(*key, *value, lang));
    let balances = names::list(balances, lang);
    match headline.write_skew {
        Some(skew) => {
            say!(lang, "{} Balances: {balances}.", "{}余额：{balances}。", names::write_skew(skew, lang))
        }
        None => say!(lang, "No key is locked. Balances: {balances}.", "没有键被锁住。余额：{balances}。"),
    }
}
