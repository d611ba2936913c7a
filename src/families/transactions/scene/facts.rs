//! Facts for conditions.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedSet;
use lamplight_raft::protocol::group::Role;
use lamplight_scene::facts::{ClusterFactOf, FactKind, FactName, FactOf, FactValue, Verb, VerbTest};
use lamplight_scene::lang::Caption;
use lamplight_scene::{Lang, word};
use lamplight_sim::Cluster;

use super::names::shard_number;
use crate::protocol::gateway::{Phase, Transaction};
use crate::protocol::{
    Action, Directory, Entry, GroupId, Key, Lock, Mutation, Options, Request, Routes, Row, Shard, ShardId,
    Slot, TransactionMonitor, Transactions, Write,
};

/// How many accounts have facts of their own, and a place in the headline.
pub(super) const ACCOUNTS_SHOWN: usize = 4;

const ROLES: &[&str] = &["gateway", "follower", "candidate", "leader"];
const PHASES: &[&str] = &[
    "idle",
    "starting",
    "reading",
    "open",
    "prewriting",
    "prewritten",
    "committing",
    "committed",
    "read-only",
    "aborted",
    "unknown",
];

/// The role's name in conditions, and in the reader's language.
pub(super) fn role(node: &Transactions, lang: Lang) -> (&'static str, &'static str) {
    match node.raft().map(|raft| raft.role()) {
        None => ("gateway", word!(lang, "gateway", "网关")),
        Some(Role::Leader) => ("leader", word!(lang, "leader", "领导者")),
        Some(Role::Follower) => ("follower", word!(lang, "follower", "跟随者")),
        Some(Role::PreCandidate | Role::Candidate) => ("candidate", word!(lang, "candidate", "候选人")),
    }
}

/// The phase's name in conditions, and in the reader's language.
pub(super) fn phase(phase: Option<Phase>, lang: Lang) -> (&'static str, &'static str) {
    match phase {
        None => ("idle", word!(lang, "idle", "空闲")),
        Some(Phase::Starting) => ("starting", word!(lang, "starting", "启动中")),
        Some(Phase::Reading) => ("reading", word!(lang, "reading", "读取中")),
        Some(Phase::Open) => ("open", word!(lang, "open", "进行中")),
        Some(Phase::Prewriting) => ("prewriting", word!(lang, "prewriting", "预写中")),
        Some(Phase::Prewritten) => ("prewritten", word!(lang, "prewritten", "已预写")),
        Some(Phase::Committing) => ("committing", word!(lang, "committing", "提交中")),
        Some(Phase::Committed) => ("committed", word!(lang, "committed", "已提交")),
        Some(Phase::ReadOnly) => ("read-only", word!(lang, "read-only", "只读")),
        Some(Phase::Aborted(_)) => ("aborted", word!(lang, "aborted", "已中止")),
        Some(Phase::Unknown) => ("unknown", word!(lang, "unknown", "未知")),
    }
}

/// The transaction that a gateway began last.
pub(super) fn latest(node: &Transactions) -> Option<&Transaction> {
    node.gateway()?.transactions.values().next_back()
}

pub(super) fn shard(node: &Transactions) -> Option<&Shard> {
    node.raft()?.state().shard()
}

pub(super) fn directory(node: &Transactions) -> Option<&Directory> {
    node.raft()?.state().directory()
}

/// A gateway's copy of the routes, or those that PD has published.
pub(super) fn routes(node: &Transactions) -> Option<&Routes> {
    node.gateway().map(|gateway| &gateway.rpc.routes).or_else(|| Some(&directory(node)?.routes))
}

fn shard_id(node: &Transactions) -> Option<ShardId> {
    if let GroupId::Shard(id) = node.replica()?.id { Some(id) } else { None }
}

/// The values of a key's versions, oldest first. A deletion is a version without a value.
fn versions(row: &Row) -> impl DoubleEndedIterator<Item = Option<i64>> {
    row.writes.iter().filter_map(|write| match *write {
        Write::Commit { mutation: Mutation::Put(value), .. } => Some(Some(value)),
        Write::Commit { mutation: Mutation::Delete, .. } => Some(None),
        _ => None,
    })
}

pub(super) fn committed_value(row: &Row) -> Option<i64> {
    versions(row).next_back()?
}

/// The rows that a replica serves. Frozen ones belong to no shard until they are installed.
fn served(shard: &Shard) -> impl Iterator<Item = (Key, &Row)> {
    shard.rows().filter(|(key, _)| shard.serving.holds(*key))
}

fn served_row<'a>(node: &'a Transactions, key: &str) -> Option<&'a Row> {
    let (shard, key) = (shard(node)?, key.parse().ok()?);
    shard.row(key).filter(|_| shard.serving.holds(key))
}

fn served_keys(node: &Transactions, is_listed: fn(&Row) -> bool) -> FactValue {
    let rows = shard(node).into_iter().flat_map(served);
    FactValue::Names(rows.filter(|(_, row)| is_listed(row)).map(|(key, _)| key.to_string()).collect())
}

fn number<N: TryInto<i64>>(number: Option<N>) -> FactValue {
    number.map_or(FactValue::None, FactValue::number)
}

fn commit_records(shard: &Shard) -> usize {
    let records = served(shard).flat_map(|(_, row)| row.writes.iter());
    records.filter(|write| matches!(write, Write::Commit { commit_ts: 1.., .. })).count()
}

fn rollback_records(shard: &Shard) -> usize {
    served(shard)
        .flat_map(|(_, row)| row.writes.iter())
        .filter(|write| matches!(write, Write::Rollback { .. }))
        .count()
}

fn owner(node: &Transactions, key: &str) -> Option<u16> {
    Some(shard_number(routes(node)?.owner(Slot::of(key.parse().ok()?))))
}

macro_rules! fact {
    ($key:expr, $kind:expr, $en:literal, $zh:literal, |$node:ident| $read:expr) => {
        FactOf::new($key, $kind, |lang| word!(lang, $en, $zh), |$node, _| $read)
    };
}

/// Appends four facts for each account.
macro_rules! with_accounts {
    ([$($fact:expr,)*] $($account:literal)*) => {
        &[$($fact,)* $(
            fact!($account, FactKind::Number,
                "this account's latest committed value, at a replica that serves it",
                "该账户最新提交的值，取自负责它的副本",
                |node| number(served_row(node, $account).and_then(committed_value))),
            fact!(concat!($account, "_lock"), FactKind::Number,
                "the start timestamp of the transaction that has locked this account, or 0",
                "锁住该账户的事务的开始时间戳，没有锁时为 0",
                |node| number(served_row(node, $account).map(|row| row.lock.map_or(0, |lock| lock.start_ts)))),
            fact!(concat!($account, "_versions"), FactKind::Number,
                "how many committed versions of this account it stores",
                "它保存了该账户多少个已提交的版本",
                |node| number(served_row(node, $account).map(|row| versions(row).count()))),
            fact!(concat!($account, "_shard"), FactKind::Number,
                "the shard that owns this account, in the routes of a gateway or of PD",
                "在网关或 PD 的路由中，该账户所属的分片",
                |node| number(owner(node, $account))),
        )*]
    };
}

pub(super) const FACTS: &[FactOf<Transactions>] = with_accounts!([
    fact!("role", FactKind::Word(ROLES),
        "gateway, or a replica's role in its Raft group", "网关，或副本在其 Raft 组中的角色",
        |node| FactValue::Word(role(node, Lang::En).0)),
    fact!("phase", FactKind::Word(PHASES),
        "the phase of a gateway's latest transaction", "网关最近一个事务所处的阶段",
        |node| FactValue::word(node.gateway().map(|_| phase(latest(node).map(|it| it.phase), Lang::En).0))),
    fact!("start_ts", FactKind::Number,
        "the latest transaction's start timestamp", "该事务的开始时间戳",
        |node| number(latest(node).and_then(Transaction::start_ts))),
    fact!("commit_ts", FactKind::Number,
        "the latest transaction's commit timestamp, once PD has issued it", "PD 为该事务分配的提交时间戳",
        |node| number(latest(node).and_then(|it| it.commit_ts))),
    fact!("primary", FactKind::Text,
        "the latest transaction's primary key, once its commit has begun", "该事务开始提交后的主键",
        |node| latest(node).and_then(|it| it.primary).map_or(FactValue::None, |key| FactValue::Text(key.to_string()))),
    fact!("epoch", FactKind::Number,
        "the number of shard moves that a gateway or the placement driver (PD) knows of",
        "网关或 PD 的路由纪元，即其中包含的迁移次数",
        |node| number(routes(node).map(|routes| routes.epoch))),
    fact!("timestamp", FactKind::Number,
        "the latest timestamp in the state of a replica of PD", "PD 副本的状态中最新的时间戳",
        |node| number(directory(node).map(|pd| pd.last_ts))),
    fact!("moving", FactKind::Flag,
        "whether a replica of PD has a move that is not yet published", "PD 副本是否有尚未发布的迁移",
        |node| FactValue::Flag(directory(node).is_some_and(|pd| pd.moving().is_some()))),
    fact!("term", FactKind::Number,
        "a replica's Raft term; 0 for a gateway", "副本的 Raft 任期，网关为 0",
        |node| FactValue::number(node.raft().map_or(0, |raft| raft.term()))),
    fact!("leader", FactKind::Node,
        "the node that a replica believes leads its group", "副本认为的本组领导者",
        |node| FactValue::node(node.raft().and_then(|raft| raft.leader()))),
    fact!("kept_out", FactKind::Flag,
        "whether a replica is quarantined after losing disk data", "副本是否因丢失磁盘数据而被隔离",
        |node| FactValue::Flag(node.raft().is_some_and(|raft| raft.is_out()))),
    fact!("leads_shard", FactKind::Number,
        "the number of the shard that it leads", "由它担任领导者的分片的编号",
        |node| number(shard_id(node).filter(|_| node.raft().is_some_and(|raft| raft.is_leader())).map(shard_number))),
    fact!("slots", FactKind::Number,
        "how many slots a shard's replica serves", "分片副本负责的槽位数",
        |node| number(shard(node).map(|shard| shard.serving.iter().count()))),
    fact!("frozen_slots", FactKind::Number,
        "how many slots it has frozen and not yet deleted", "它已冻结但尚未删除的槽位数",
        |node| number(shard(node).map(|shard| shard.frozen.iter().count()))),
    fact!("stored_keys", FactKind::Names,
        "the keys that it stores and serves", "它保存并负责的键",
        |node| served_keys(node, |_| true)),
    fact!("locked", FactKind::Names,
        "its locked keys", "其中被锁住的键",
        |node| served_keys(node, |row| row.lock.is_some())),
    fact!("commit_records", FactKind::Number,
        "how many commit records its keys have, without the initial versions", "它的键上有多少条提交记录（不含初始版本）",
        |node| number(shard(node).map(commit_records))),
    fact!("rollback_records", FactKind::Number,
        "how many rollback records its keys have", "它的键上有多少条回滚记录",
        |node| number(shard(node).map(rollback_records))),
    fact!("safe_point", FactKind::Number,
        "its safe point of garbage collection", "它的垃圾回收安全点",
        |node| number(shard(node).map(|shard| shard.horizon.safe_point))),
] "alice" "bob" "carol" "dave");

const fn cluster_fact(
    key: &'static str,
    kind: FactKind,
    says: fn(Lang) -> &'static str,
    read: fn(&TransactionMonitor, &Options) -> FactValue,
) -> ClusterFactOf<Transactions> {
    ClusterFactOf { name: FactName { key, kind, says: Caption::new(says) }, read }
}

fn shards<'a>(
    monitor: &'a TransactionMonitor,
    options: &Options,
) -> impl Iterator<Item = (ShardId, &'a Shard)> + use<'a> {
    options.shard_ids().filter_map(|id| Some((id, monitor.machine(GroupId::Shard(id))?.shard()?)))
}

fn published(monitor: &TransactionMonitor) -> Option<&Directory> {
    monitor.machine(GroupId::Pd)?.directory()
}

/// The row at the shard that serves the key, or else the frozen one.
pub(super) fn current_row<'a>(shards: &[&'a Shard], key: Key) -> Option<&'a Row> {
    let serving = shards.iter().find(|shard| shard.serving.holds(key));
    serving.or_else(|| shards.iter().find(|shard| shard.frozen.holds(key)))?.row(key)
}

/// Whether a running replica of the shard has logged the Commit of the lock's primary key, and has yet to apply it.
pub(super) fn has_logged_commit(cluster: &Cluster<Transactions>, shard: ShardId, lock: Lock) -> bool {
    let is_commit = |entry: &Entry| {
        matches!(entry, Entry::Call { request: Request::Key(it), .. }
            if (it.key, it.start_ts) == (lock.primary, lock.start_ts) && matches!(it.action, Action::Commit { .. }))
    };
    let setup = cluster.setup();
    let members = setup.options.members(GroupId::Shard(shard), setup.nodes);
    let replicas = members.filter_map(|id| cluster.node(NodeId(id))?.raft());
    let mut unapplied = replicas.flat_map(|raft| raft.log().iter_from(raft.applied_index() + 1));
    unapplied.any(|(_, entry)| entry.payload.command().is_some_and(is_commit))
}

/// Each key once, also while it moves.
fn current_rows<'a>(monitor: &'a TransactionMonitor, options: &Options) -> Vec<(Key, &'a Row)> {
    let shards: Vec<_> = shards(monitor, options).map(|(_, shard)| shard).collect();
    let keys: SortedSet<Key> = shards.iter().flat_map(|shard| shard.rows()).map(|(key, _)| key).collect();
    keys.iter().filter_map(|key| Some((*key, current_row(&shards, *key)?))).collect()
}

fn balance(monitor: &TransactionMonitor, options: &Options, account: &str) -> Option<i64> {
    committed_value(current_rows(monitor, options).iter().find(|(key, _)| key.as_str() == account)?.1)
}

fn server(monitor: &TransactionMonitor, options: &Options, account: &str) -> Option<u16> {
    let key = account.parse().ok()?;
    shards(monitor, options).find(|(_, shard)| shard.serving.holds(key)).map(|(id, _)| shard_number(id))
}

fn locked_keys(monitor: &TransactionMonitor, options: &Options) -> Vec<String> {
    let rows = current_rows(monitor, options).into_iter();
    rows.filter(|(_, row)| row.lock.is_some()).map(|(key, _)| key.to_string()).collect()
}

/// Appends two facts for each account.
macro_rules! with_balances {
    ([$($fact:expr,)*] $($account:literal)*) => {
        &[$($fact,)* $(
            cluster_fact(
                $account,
                FactKind::Number,
                |lang| word!(lang, "the value in this account's latest commit record", "该账户最新提交记录中的值"),
                |monitor, options| number(balance(monitor, options, $account)),
            ),
            cluster_fact(
                concat!($account, "_shard"),
                FactKind::Number,
                |lang| word!(lang, "the shard that serves this account, or 0 if none does", "负责该账户的分片，没有时为 0"),
                |monitor, options| FactValue::number(server(monitor, options, $account).unwrap_or(0)),
            ),
        )*]
    };
}

pub(super) const CLUSTER_FACTS: &[ClusterFactOf<Transactions>] = with_balances!([
    cluster_fact(
        "locked",
        FactKind::Names,
        |lang| word!(lang, "the keys that are locked", "被锁住的键"),
        |monitor, options| FactValue::Names(locked_keys(monitor, options)),
    ),
    cluster_fact(
        "timestamp",
        FactKind::Number,
        |lang| word!(lang, "the latest timestamp that PD has logged", "PD 记入日志的最新时间戳"),
        |monitor, _| number(published(monitor).map(|pd| pd.last_ts)),
    ),
    cluster_fact(
        "epoch",
        FactKind::Number,
        |lang| word!(lang, "the epoch of the published routes", "已发布的路由的纪元"),
        |monitor, _| number(published(monitor).map(|pd| pd.routes.epoch)),
    ),
    cluster_fact(
        "safe_point",
        FactKind::Number,
        |lang| word!(lang, "the highest safe point of any shard", "各分片中最大的安全点"),
        |monitor, options| number(shards(monitor, options).map(|(_, shard)| shard.horizon.safe_point).max()),
    ),
    cluster_fact(
        "write_skews",
        FactKind::Number,
        |lang| word!(lang, "how many transactions have committed with write skew", "提交时造成写偏斜的事务数"),
        |monitor, _| FactValue::number(monitor.write_skews()),
    ),
] "alice" "bob" "carol" "dave");

pub(super) const VERBS: &[Verb] = &[
    Verb { one: "leads", many: "lead", fact: "role", test: VerbTest::Is("leader") },
    Verb { one: "committed", many: "committed", fact: "phase", test: VerbTest::Is("committed") },
    Verb { one: "aborted", many: "aborted", fact: "phase", test: VerbTest::Is("aborted") },
    Verb { one: "holds locks", many: "hold locks", fact: "locked", test: VerbTest::Some },
    Verb { one: "is kept out", many: "are kept out", fact: "kept_out", test: VerbTest::Flag(true) },
];
