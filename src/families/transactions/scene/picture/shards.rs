//! A shard, with a row for each key: its latest records, and its lock.

use std::cmp::Reverse;

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Fill, Label, Lane, Lanes, Tile};
use lamplight_scene::{Lang, say, word};

use super::groups::Replicas;
use super::store::{Store, is_version, latest_version};
use super::{Room, harm};
use crate::protocol::{GroupId, Key, Lock, Mutation, Row, ShardId, Slot, Write};

/// With more keys, the last row counts those that are left out.
const ROWS_MAX: usize = 5;

/// A key's row, in the table of records and in that of locks.
struct KeyRow {
    records: Lane,
    lock: Option<Tile>,
}

/// With `is_even`, all shards have the same number of rows.
pub(super) fn cards(store: &Store<'_>, room: Room, is_even: bool) -> Vec<Block> {
    let shards: Vec<_> = store.options().shard_ids().map(|id| (id, rows(store, id, room))).collect();
    let count = shards.iter().map(|(_, rows)| rows.len()).max().filter(|_| is_even).unwrap_or(0);
    let card = |(id, mut rows): (ShardId, Vec<KeyRow>)| {
        rows.resize_with(count.max(rows.len()), || KeyRow::note(None));
        let card = Replicas::of(store, GroupId::Shard(id)).card(store.shard_name(id));
        card.with(table(rows, room, store.lang)).block()
    };
    shards.into_iter().map(card).collect()
}

impl Room {
    fn records(self) -> usize {
        if self == Room::Wide { 3 } else { 2 }
    }
}

impl KeyRow {
    fn note(text: Option<String>) -> KeyRow {
        KeyRow { records: Lane::new(None, "", Vec::new()), lock: text.map(|text| remark(text, Tone::Absent)) }
    }
}

fn remark(text: impl Into<Label>, tone: Tone) -> Tile {
    Tile::new(text, Fill::Bare, tone)
}

/// The tiles of one table are equally wide, so locks have their own.
fn table(rows: Vec<KeyRow>, room: Room, lang: Lang) -> Block {
    let (records, locks) =
        rows.into_iter().map(|row| (row.records, Lane::new(None, "", vec![row.lock]))).unzip();
    let mut records = Lanes { rows: records, name_width: 54, tile_width: 56, ..Lanes::default() };
    let mut locks = Lanes { rows: locks, tile_width: 106, ..Lanes::default() };
    records.columns = vec![String::new(); room.records()];
    if room == Room::Wide {
        records.columns = ["", word!(lang, "older", "较早"), word!(lang, "last record", "最新记录")]
            .map(str::to_owned)
            .into();
        (records.axis, records.name_width) = (word!(lang, "key", "键").into(), 56);
        (locks.columns, locks.tile_width) = (vec![say!(lang, "lock", "锁")], 134);
    }
    Block::row(vec![records.block().weight(3), locks.block().weight(2)]).gaps(4, 0)
}

fn rows(store: &Store<'_>, id: ShardId, room: Room) -> Vec<KeyRow> {
    let mut keys = keys(store, id);
    let hidden = if keys.len() > ROWS_MAX { keys.len() + 1 - ROWS_MAX } else { 0 };
    if hidden > 0 {
        let mut ranked = keys.clone();
        ranked.sort_by_key(|key| {
            let row = store.shard(id).and_then(|shard| shard.row(*key));
            let activity = row.map(|row| (row.lock.is_some(), row.writes.last().map(|write| write.ts())));
            Reverse((harm::mark(store, *key).is_some(), activity))
        });
        ranked.truncate(ROWS_MAX - 1);
        keys.retain(|key| ranked.contains(key));
    }
    let note = match keys.is_empty() {
        true => Some(say!(store.lang, "no keys", "没有键")),
        false => (hidden > 0).then(|| say!(store.lang, "{hidden} more keys", "另有 {hidden} 个键")),
    };
    let rows = keys.into_iter().map(|key| key_row(store, id, key, room));
    rows.chain(note.map(|note| KeyRow::note(Some(note)))).collect()
}

/// The accounts that began here keep their rows, so that a move shifts nothing. Other keys follow.
fn keys(store: &Store<'_>, id: ShardId) -> Vec<Key> {
    let routes = &store.initial_routes;
    let mut keys: Vec<Key> =
        store.options().account_keys().filter(|key| routes.owner(Slot::of(*key)) == id).collect();
    let incoming =
        store.directory().and_then(|directory| directory.moving()).filter(|current| current.to == id);
    let incoming =
        store.rows().map(|(key, _)| key).filter(|key| incoming.is_some_and(|it| it.slots.holds(*key)));
    let stored = store.shard(id).into_iter().flat_map(|shard| shard.rows().map(|(key, _)| key));
    let mut others: Vec<Key> = stored.chain(incoming).filter(|key| !keys.contains(key)).collect();
    others.sort();
    others.dedup();
    keys.extend(others);
    keys
}

fn key_row(store: &Store<'_>, id: ShardId, key: Key, room: Room) -> KeyRow {
    let (lang, shard, mark) = (store.lang, store.shard(id), harm::mark(store, key));
    let row = shard.and_then(|shard| shard.row(key));
    let is_served = shard.is_some_and(|shard| shard.serving.holds(key));
    let latest_tone = match () {
        () if mark.is_some() => Tone::Bad,
        () if is_served => Tone::Good,
        () => Tone::Absent,
    };
    let shown = row.map_or_else(Vec::new, |row| recent(row, room.records()));
    let latest = row.and_then(latest_version);
    let tile =
        |write: &Write| record(*write, if Some(*write) == latest { latest_tone } else { Tone::Plain }, lang);
    let blanks = std::iter::repeat_n(None, room.records().saturating_sub(shown.len()));
    let name = match row.is_some_and(|row| row.writes.len() > shown.len()) {
        true => Label::or(format!("{key}…"), key.as_str()),
        false => key.as_str().into(),
    };
    let records = Lane::new(None, name, blanks.chain(shown.iter().map(tile).map(Some)).collect());
    let place = (!is_served).then(|| whereabouts(store, id, key));
    let lock = match (row.and_then(|row| row.lock), place, mark) {
        (Some(_), Some(place), _) if store.server(key).is_some() => remark(place, Tone::Contender),
        (Some(lock), Some(_), _) => {
            let text = say!(lang, "T{} lock, frozen", "T{} 的锁已冻结", lock.start_ts);
            Tile { text: text.into(), ..lock_tile(key, lock, Tone::Absent, lang) }
        }
        (Some(lock), None, None) if store.has_expired(lock) => {
            let tile = lock_tile(key, lock, Tone::Contender, lang);
            let brief = tile.text.short.as_deref().unwrap_or_default();
            let text = Label::or(
                say!(lang, "{brief} · expired", "{brief} · 已过期"),
                say!(lang, "T{} lock, expired", "T{} 的锁已过期", lock.start_ts),
            );
            Tile { text, ..tile }
        }
        (Some(lock), None, _) => lock_tile(key, lock, mark.map_or(Tone::Contender, |_| Tone::Bad), lang),
        (None, Some(place), _) => remark(place, Tone::Contender),
        (None, None, Some(mark)) => remark(mark, Tone::Bad),
        (None, None, None) => remark(word!(lang, "no lock", "未加锁"), Tone::Absent),
    };
    KeyRow { records, lock: Some(lock) }
}

/// Why a shard does not serve a key that it has a row for.
fn whereabouts(store: &Store<'_>, id: ShardId, key: Key) -> Label {
    let lang = store.lang;
    let incoming = store
        .directory()
        .and_then(|directory| directory.moving())
        .filter(|it| it.to == id && it.slots.holds(key));
    match (store.shard(id), incoming, store.server(key)) {
        (None, ..) => word!(lang, "not loaded yet", "尚未加载").into(),
        (Some(shard), _, Some(_)) if shard.frozen.holds(key) => Label::or(
            word!(lang, "old copy, to be deleted", "旧副本，即将删除"),
            word!(lang, "old copy", "旧副本"),
        ),
        (Some(shard), ..) if shard.frozen.holds(key) => {
            Label::or(word!(lang, "frozen for a move", "因迁移而冻结"), word!(lang, "frozen", "已冻结"))
        }
        (_, Some(current), _) => {
            let from = store.shard_name(current.from);
            Label::or(
                say!(lang, "arriving from {from}", "正从{from} 迁入"),
                word!(lang, "arriving", "正在迁入"),
            )
        }
        (_, None, Some(server)) => {
            let to = store.shard_name(server);
            Label::or(say!(lang, "moved to {to}", "已迁至{to}"), say!(lang, "now in {to}", "已迁至{to}"))
        }
        (_, None, None) => word!(lang, "moved away", "已迁出").into(),
    }
}

/// The latest records. Rollback records never displace the key's value.
fn recent(row: &Row, count: usize) -> Vec<Write> {
    let mut shown: Vec<Write> =
        row.writes.iter().copied().skip(row.writes.len().saturating_sub(count)).collect();
    if !shown.iter().any(is_version)
        && let Some((oldest, latest)) = shown.first_mut().zip(latest_version(row))
    {
        *oldest = latest;
    }
    shown
}

fn record(write: Write, tone: Tone, lang: Lang) -> Tile {
    let start_ts = write.start_ts();
    let Write::Commit { commit_ts, mutation, .. } = write else {
        let text = Label::or(
            say!(lang, "T{start_ts} × rolled back", "T{start_ts} × 已回滚"),
            format!("T{start_ts} ×"),
        );
        let hint = say!(
            lang,
            "Rollback record: T{start_ts} can never lock this key again.",
            "回滚记录：T{start_ts} 再也不能锁住此键。"
        );
        return Tile::new(text, Fill::Filled, Tone::Plain).hint(hint);
    };
    let value = match mutation {
        Mutation::Put(value) => value.to_string(),
        Mutation::Delete => say!(lang, "none", "空值"),
        Mutation::Lock => say!(lang, "read", "已读"),
    };
    let hint = match commit_ts {
        0 => say!(lang, "The initial value: {value}", "初始值：{value}"),
        _ => say!(
            lang,
            "Committed by T{start_ts} at timestamp {commit_ts}: {value}",
            "T{start_ts} 在时间戳 {commit_ts} 提交：{value}"
        ),
    };
    Tile::new(Label::or(format!("{value} @{commit_ts}"), value), Fill::Filled, tone).hint(hint)
}

fn lock_tile(key: Key, Lock { start_ts, primary, mutation, .. }: Lock, tone: Tone, lang: Lang) -> Tile {
    let (verb, value) = match mutation {
        Mutation::Put(value) => (say!(lang, "writes {value}", "写入 {value}"), value.to_string()),
        Mutation::Delete => (say!(lang, "deletes", "删除"), say!(lang, "none", "空值")),
        Mutation::Lock => (say!(lang, "only read it", "只读取"), say!(lang, "read", "已读")),
    };
    let text = match key == primary {
        true => Label::or(
            say!(lang, "T{start_ts} {verb} · primary lock", "T{start_ts} {verb} · 主锁"),
            say!(lang, "T{start_ts}: {value}, primary", "T{start_ts}：{value}，主键"),
        ),
        false => Label::or(
            say!(lang, "T{start_ts} {verb} · primary: {primary}", "T{start_ts} {verb} · 主键：{primary}"),
            say!(lang, "T{start_ts}: {value}, see {primary}", "T{start_ts}：{value}，见 {primary}"),
        ),
    };
    let hint = say!(
        lang,
        "Lock: T{start_ts} {verb}. The record at its primary key, {primary}, decides whether it commits.",
        "锁：T{start_ts} {verb}。是否提交由其主键 {primary} 上的记录决定。"
    );
    Tile::new(text, Fill::Outlined, tone).hint(hint)
}
