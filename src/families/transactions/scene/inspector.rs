//! The inspector's fields, and the tables.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedSet;
use lamplight_scene::model::{self, Cell, Field, Table, Tone};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::facts::{self, committed_value};
use super::messages::mutation_text;
use super::names::{self, transaction};
use super::reasons::move_text;
use crate::protocol::gateway::{Phase, Transaction};
use crate::protocol::{Key, Lock, Options, Row, Shard, Slot, Transactions, Write};

/// The most keys in the inspector and in a table.
const KEYS_SHOWN: usize = 16;
/// The most records of one key in a field or a hint.
const RECORDS_SHOWN: usize = 4;

fn or_dash(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).filter(|text| !text.is_empty()).unwrap_or_else(|| "–".to_owned())
}

fn lock_text(lock: Lock, lang: Lang) -> String {
    let (owner, write) = (transaction(lock.start_ts), mutation_text(lock.mutation, lang));
    say!(lang, "locked by {owner} ({write}, primary {})", "被 {owner} 锁住（{write}，主键 {}）", lock.primary)
}

fn write_text(write: &Write, lang: Lang) -> String {
    match *write {
        Write::Commit { commit_ts, mutation, .. } => {
            format!("{} @{commit_ts}", mutation_text(mutation, lang))
        }
        Write::Rollback { start_ts } => say!(lang, "T{start_ts} rolled back", "T{start_ts} 已回滚"),
    }
}

/// The lock, and then the latest records.
fn row_text(row: &Row, lang: Lang) -> String {
    let records = row.writes.iter().rev().take(RECORDS_SHOWN).map(|write| write_text(write, lang));
    let more = (row.writes.len() > RECORDS_SHOWN).then(|| "…".to_owned());
    let parts = row.lock.map(|lock| lock_text(lock, lang)).into_iter().chain(records).chain(more);
    Vec::from_iter(parts).join(word!(lang, "; ", "；"))
}

fn writes_text(it: &Transaction, lang: Lang) -> String {
    let writes = it.buffer.mutations.iter();
    names::list(writes.map(|(key, mutation)| format!("{key} ← {}", mutation_text(*mutation, lang))), lang)
}

fn reads_text(it: &Transaction, lang: Lang) -> String {
    names::list(it.buffer.snapshot.iter().map(|(key, value)| names::assignment(*key, *value, lang)), lang)
}

fn gateway_fields(node: &Transactions, lang: Lang) -> Vec<Field> {
    let it = facts::latest(node);
    let field = |key: &'static str, name: &str, read: &dyn Fn(&Transaction) -> Option<String>| {
        Field::new(key, name, or_dash(it.and_then(read)))
    };
    vec![
        Field::new("phase", word!(lang, "phase", "阶段"), facts::phase(it.map(|it| it.phase), lang).1)
            .hint(word!(lang, "of the latest transaction", "最近一个事务的阶段")),
        field("start_ts", word!(lang, "start timestamp", "开始时间戳"), &|it| {
            Some(it.start_ts()?.to_string())
        })
        .hint(word!(lang, "It names the transaction and its snapshot.", "它标识事务及其快照。")),
        field("commit_ts", word!(lang, "commit timestamp", "提交时间戳"), &|it| {
            Some(it.commit_ts?.to_string())
        })
        .hint(word!(
            lang,
            "Snapshots from this timestamp on see the writes.",
            "从这个时间戳起的快照都能看到这些写入。"
        )),
        field("primary", word!(lang, "primary key", "主键"), &|it| Some(it.primary?.to_string()))
            .hint(word!(lang, "Its record decides the transaction.", "它的记录决定事务的结果。")),
        field("reads", word!(lang, "reads", "读取"), &|it| Some(reads_text(it, lang))),
        field("writes", word!(lang, "writes", "写入"), &|it| Some(writes_text(it, lang))),
        field("waiting", word!(lang, "waits for", "等待"), &|it| {
            Some(names::list(it.waiting.iter(), lang))
        }),
    ]
}

fn shard_fields(shard: &Shard, lang: Lang) -> Vec<Field> {
    let count = |key: &'static str, name: &str, count: usize| Field::new(key, name, count.to_string());
    let mut fields = vec![
        count("slots", word!(lang, "slots served", "负责的槽位数"), shard.serving.iter().count()),
        count("frozen_slots", word!(lang, "slots frozen", "冻结的槽位数"), shard.frozen.iter().count()),
        Field::new("safe_point", word!(lang, "safe point", "安全点"), shard.horizon.safe_point.to_string())
            .hint(word!(
                lang,
                "Garbage collection may delete obsolete records up to this timestamp.",
                "垃圾回收可以删除这个时间戳及之前的过时记录。"
            )),
    ];
    let hint = word!(
        lang,
        "Newest first. 70 @2 is the value 70, committed at timestamp 2.",
        "从新到旧。70 @2 表示值 70，提交时间戳为 2。"
    );
    let row = |(key, row): (Key, &Row)| {
        Field::new(format!("row {key}"), key.to_string(), row_text(row, lang)).hint(hint)
    };
    fields.extend(shard.rows().take(KEYS_SHOWN).map(row));
    fields
}

pub(super) fn fields(node: &Transactions, lang: Lang) -> Vec<Field> {
    let mut fields = vec![Field::new("role", word!(lang, "role", "角色"), facts::role(node, lang).1)];
    match node.raft() {
        None => fields.extend(gateway_fields(node, lang)),
        Some(raft) => fields.extend([
            Field::new("term", word!(lang, "term", "任期"), raft.term().to_string()),
            Field::new("commit_index", "commitIndex", raft.commit_index().to_string()),
        ]),
    }
    if let Some(routes) = facts::routes(node) {
        let hint = word!(lang, "The number of moves that its routes include.", "它的路由中包含的迁移次数。");
        fields.push(
            Field::new("epoch", word!(lang, "routes epoch", "路由纪元"), routes.epoch.to_string()).hint(hint),
        );
    }
    if let Some(pd) = facts::directory(node) {
        fields.extend([
            Field::new("timestamp", word!(lang, "latest timestamp", "最新时间戳"), pd.last_ts.to_string()),
            Field::new(
                "moving",
                word!(lang, "moving", "正在迁移"),
                or_dash(pd.moving().map(|it| move_text(it, lang))),
            ),
        ]);
    }
    fields.extend(facts::shard(node).into_iter().flat_map(|shard| shard_fields(shard, lang)));
    fields
}

fn cell(text: String, tone: Tone) -> Option<Cell> {
    (!text.is_empty()).then(|| Cell { text, tone, settled: true, changed: false, hint: String::new() })
}

fn table_row(node: NodeId, faint: bool, cells: Vec<Option<Cell>>) -> model::Row {
    let (name, address) = (node.to_string(), Some(Address::Node(node)));
    model::Row { name, address, faint, key: None, is_current: false, cells }
}

fn numbered(nodes: &[Option<Transactions>]) -> impl Iterator<Item = (NodeId, Option<&Transactions>)> {
    (0..).map(NodeId).zip(nodes.iter().map(Option::as_ref))
}

fn key_cell(shard: &Shard, key: Key, lang: Lang) -> Option<Cell> {
    let row = shard.row(key)?;
    let value = or_dash(committed_value(row));
    let (text, tone) = match row.lock {
        _ if !shard.serving.holds(key) => (say!(lang, "{value}, frozen", "{value}，已冻结"), Tone::Plain),
        Some(lock) => (say!(lang, "{value}, lock T{}", "{value}，T{} 的锁", lock.start_ts), Tone::Contender),
        None => (value, Tone::Good),
    };
    Some(Cell { text, tone, settled: row.lock.is_none(), changed: false, hint: row_text(row, lang) })
}

fn keys_table(nodes: &[Option<Transactions>], options: &Options, lang: Lang) -> Table {
    let shards = nodes.iter().flatten().filter_map(facts::shard);
    let stored: SortedSet<Key> = shards.flat_map(Shard::rows).map(|(key, _)| key).collect();
    let others = stored.iter().copied().filter(|key| !options.account_keys().any(|account| account == *key));
    let keys: Vec<Key> = options.account_keys().chain(others).take(KEYS_SHOWN).collect();
    let first = options.gateways + options.replicas(nodes.len() as u16);
    let row = |(id, node): (NodeId, Option<&Transactions>)| {
        let cells = keys.iter().map(|key| key_cell(facts::shard(node?)?, *key, lang));
        table_row(id, node.is_none(), cells.collect())
    };
    Table {
        title: say!(lang, "Keys", "键"),
        chart: None,
        note: say!(
            lang,
            "the latest committed value and the lock, at each replica",
            "各副本上最新提交的值和锁"
        ),
        columns: keys.iter().map(Key::to_string).collect(),
        rows: numbered(nodes).skip(first.into()).map(row).collect(),
    }
}

pub(super) fn phase_tone(phase: Phase) -> Tone {
    match phase {
        Phase::Starting | Phase::Reading | Phase::Open => Tone::Member,
        Phase::Prewriting | Phase::Prewritten | Phase::Committing => Tone::Contender,
        Phase::Committed | Phase::ReadOnly => Tone::Good,
        Phase::Aborted(_) | Phase::Unknown => Tone::Plain,
    }
}

fn transaction_cells(it: &Transaction, lang: Lang) -> Vec<Option<Cell>> {
    let plain = |text: Option<String>| cell(text?, Tone::Plain);
    vec![
        plain(it.start_ts().map(transaction)),
        plain(Some(it.client.to_string())),
        cell(facts::phase(Some(it.phase), lang).1.to_owned(), phase_tone(it.phase)),
        plain(Some(reads_text(it, lang))),
        plain(Some(writes_text(it, lang))),
        plain(it.primary.map(|key| key.to_string())),
        plain(it.commit_ts.map(|ts| ts.to_string())),
    ]
}

fn transactions_table(nodes: &[Option<Transactions>], options: &Options, lang: Lang) -> Table {
    let columns = [
        word!(lang, "transaction", "事务"),
        word!(lang, "client", "客户端"),
        word!(lang, "phase", "阶段"),
        word!(lang, "reads", "读取"),
        word!(lang, "writes", "写入"),
        word!(lang, "primary key", "主键"),
        word!(lang, "commit timestamp", "提交时间戳"),
    ];
    let row = |(id, node): (NodeId, Option<&Transactions>)| {
        let cells = node.and_then(facts::latest).map(|it| transaction_cells(it, lang));
        table_row(id, node.is_none(), cells.unwrap_or_else(|| vec![None; columns.len()]))
    };
    Table {
        title: say!(lang, "Transactions", "事务"),
        chart: None,
        note: say!(lang, "the latest one at each gateway", "各网关上最近的一个"),
        columns: columns.map(str::to_owned).into(),
        rows: numbered(nodes).take(options.gateways.into()).map(row).collect(),
    }
}

fn routes_table(nodes: &[Option<Transactions>], options: &Options, lang: Lang) -> Table {
    let row = |(id, node): (NodeId, Option<&Transactions>)| {
        let routes = node.and_then(facts::routes);
        let owners = options.account_keys().map(|key| {
            let owner = routes?.owner(Slot::of(key));
            cell(names::shard(owner, lang), Tone::Owner(owner.0.into()))
        });
        let epoch = routes.and_then(|routes| cell(routes.epoch.to_string(), Tone::Plain));
        table_row(id, node.is_none(), [epoch].into_iter().chain(owners).collect())
    };
    let count = options.gateways + options.replicas(nodes.len() as u16);
    Table {
        title: say!(lang, "Routes", "路由"),
        chart: None,
        note: say!(
            lang,
            "the owner of each account, as gateways and PD have it",
            "网关和 PD 记录的各账户所属分片"
        ),
        columns: [say!(lang, "epoch", "纪元")]
            .into_iter()
            .chain(options.account_keys().map(|key| key.to_string()))
            .collect(),
        rows: numbered(nodes).take(count.into()).map(row).collect(),
    }
}

pub(super) fn tables(nodes: &[Option<Transactions>], options: &Options, lang: Lang) -> Vec<Table> {
    [keys_table, transactions_table, routes_table].map(|table| table(nodes, options, lang)).into()
}
