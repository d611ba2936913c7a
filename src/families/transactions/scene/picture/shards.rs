//! A shard, with a row for each key: its latest records, and its lock.

use std::cmp::Reverse;

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Content, Fill, Label, Slots, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Intervention;

use super::groups::Replicas;
use super::store::{Store, is_version, latest_version};
use super::{Room, harm};
use crate::protocol::{GroupId, Key, Lock, Operation, Row, ShardId, Slot, Write};

/// With more keys, the last row counts those that are left out.
const ROWS_MAX: usize = 5;
const TILE_WIDTH: u16 = 130;
const PADLOCK_WIDTH: u16 = 18;

/// Shards have the same number of rows, so that keys arrive in free ones.
/// A phone has no room for that with three full shards.
pub(super) fn cards(store: &Store<'_>, room: Room) -> Vec<Block> {
    let shards: Vec<_> = store.options().shard_ids().map(|id| (id, rows(store, id, room))).collect();
    let is_even = room == Room::Wide || shards.len() <= 2 || store.options().spare_shards > 0;
    let count = shards.iter().map(|(_, rows)| rows.len()).max().filter(|_| is_even).unwrap_or(0);
    let card = |(id, mut rows): (ShardId, Vec<Block>)| {
        rows.resize_with(count.max(rows.len()), || Slots::default().titled("").block());
        Replicas::of(store, GroupId::Shard(id)).card().with(Block::column(rows).gaps(0, 3)).block()
    };
    shards.into_iter().map(card).collect()
}

fn rows(store: &Store<'_>, id: ShardId, room: Room) -> Vec<Block> {
    let mut keys = keys(store, id);
    if !store.moment.shows("other-keys") {
        let first = keys.first().copied();
        keys.retain(|key| Some(*key) == first || !is_untouched(store, id, *key));
    }
    let hidden = if keys.len() > ROWS_MAX { keys.len() + 1 - ROWS_MAX } else { 0 };
    if hidden > 0 {
        let mut ranked = keys.clone();
        ranked.sort_by_key(|key| {
            let row = store.shard(id).and_then(|shard| shard.row(*key));
            let activity = row.map(|row| (row.lock.is_some(), row.writes.last().map(|write| write.ts())));
            Reverse((harm::affects(store, *key), activity))
        });
        ranked.truncate(ROWS_MAX - 1);
        keys.retain(|key| ranked.contains(key));
    }
    let note = (hidden > 0).then(|| say!(store.lang, "{hidden} more keys", "另有 {hidden} 个键"));
    let rows = keys.into_iter().map(|key| key_row(store, id, key, room));
    rows.chain(note.map(|note| Slots::default().titled(note).block())).collect()
}

/// Whether a key is where it began, with nothing but its initial value.
fn is_untouched(store: &Store<'_>, id: ShardId, key: Key) -> bool {
    // A shard has no rows until its first leader is elected.
    store.row(key).is_none_or(|row| {
        store.server(key) == Some(id) && row.lock.is_none() && row.writes.iter().all(|write| write.ts() == 0)
    }) && store.initial_routes.owner(Slot::of(key)) == id
        && !harm::affects(store, key)
}

/// The accounts that began here keep their rows, and a scripted move has its row early, so that it shifts nothing.
fn keys(store: &Store<'_>, id: ShardId) -> Vec<Key> {
    let routes = &store.initial_routes;
    let mut keys: Vec<Key> =
        store.options().account_keys().filter(|key| routes.owner(Slot::of(*key)) == id).collect();
    let incoming =
        store.directory().and_then(|directory| directory.moving()).filter(|current| current.to == id);
    let incoming =
        store.rows().map(|(key, _)| key).filter(|key| incoming.is_some_and(|it| it.slots.holds(*key)));
    let stored = store.shard(id).into_iter().flat_map(|shard| shard.rows().map(|(key, _)| key));
    let scripted = store.moment.cluster.setup().script.iter().filter_map(|it| match it.act {
        Intervention::Operation { operation: Operation::Move { key, shard }, .. } if shard == id => Some(key),
        _ => None,
    });
    let mut others: Vec<Key> =
        stored.chain(incoming).chain(scripted).filter(|key| !keys.contains(key)).collect();
    others.sort();
    others.dedup();
    keys.extend(others);
    keys
}

/// The lock follows the records, so that it turns into the next one in place.
fn key_row(store: &Store<'_>, id: ShardId, key: Key, room: Room) -> Block {
    let lang = store.lang;
    let Some((shard, row)) = store.shard(id).and_then(|shard| Some((shard, shard.row(key)?))) else {
        return absent_row(store, id, key).block();
    };
    let is_served = shard.serving.holds(key);
    let tone = |usual| match () {
        () if harm::affects(store, key) => Tone::Bad,
        () if is_served => usual,
        () => Tone::Absent,
    };
    let places = if room == Room::Wide { 3 } else { 2 };
    let shown = recent(row, places - usize::from(row.lock.is_some()));
    let tiles = shown.iter().map(|write| {
        record(
            store,
            *write,
            if Some(*write) == latest_version(row) { tone(Tone::Good) } else { Tone::Plain },
        )
    });
    let mut slots = Slots::new(TILE_WIDTH, tiles.map(|tile| Content::Tile(tile).into()));
    // The first place has the key's name above it.
    slots.slots.resize(shown.len().max(1), Content::Empty.into());
    let mut padlock = Content::Nothing;
    if let Some(lock) = row.lock {
        let tile = lock_tile(store, lock, tone(Tone::Contender));
        padlock = Content::Lock(tile.tone, tile.hint.clone());
        let role = if key == lock.primary {
            say!(lang, "primary", "主键")
        } else {
            say!(lang, "see {}", "指向 {}", lock.primary)
        };
        let expired = word!(lang, "expired", "已过期");
        let header = if store.has_expired(lock) {
            Label::or(format!("{role} · {expired}"), expired)
        } else {
            role.into()
        };
        slots.slots.push(Content::Tile(tile).under(header));
    }
    slots.slots.resize(places, Content::Empty.into());
    if !is_served && let Some(last) = slots.slots.last_mut() {
        last.header = Some(match store.server(key) {
            Some(_) => word!(lang, "old copy", "旧副本").into(),
            None => word!(lang, "frozen", "已冻结").into(),
        });
    }
    let more = if row.writes.len() > shown.len() { "…" } else { "" };
    let name = Label::or(format!("{key}{more}"), format!("{:.4}…", key.as_str()));
    let padlock = Slots::new(PADLOCK_WIDTH, [padlock.under("")]).block().width(PADLOCK_WIDTH);
    Block::row(vec![slots.titled(name).block(), padlock]).gaps(2, 0)
}

/// The place of a key that is about to arrive, or has left.
fn absent_row(store: &Store<'_>, id: ShardId, key: Key) -> Slots {
    let moving = store.directory().and_then(|directory| directory.moving());
    let began_here = store.initial_routes.owner(Slot::of(key)) == id;
    let text = match store.server(key) {
        _ if moving.is_some_and(|it| it.to == id && it.slots.holds(key)) => {
            say!(store.lang, "arriving", "正在迁入")
        }
        Some(server) if began_here && server != id => format!("→ {}", store.shard_name(server)),
        _ if began_here => return Slots::new(56, [Content::Empty.under(key.as_str())]),
        _ => return Slots::default().titled(""),
    };
    Slots::new(90, [Content::Tile(Tile::new(text, Fill::Bare, Tone::Contender)).under(key.as_str())])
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

fn record(store: &Store<'_>, write: Write, tone: Tone) -> Tile {
    let lang = store.lang;
    let start_ts = write.start_ts();
    let Write::Commit { commit_ts, mutation, .. } = write else {
        let text =
            Label::or(say!(lang, "T{start_ts} × rollback", "T{start_ts} × 已回滚"), format!("T{start_ts} ×"));
        let hint = say!(
            lang,
            "Rollback record: T{start_ts} can never lock this key again.",
            "回滚记录：T{start_ts} 再也不能锁住此键。"
        );
        return Tile::new(text, Fill::Filled, Tone::Plain).hint(hint);
    };
    let value = store.mutation(mutation);
    let hint = match commit_ts {
        0 => say!(lang, "The initial value: {value}", "初始值：{value}"),
        _ => say!(
            lang,
            "Committed by T{start_ts} at timestamp {commit_ts}: {value}",
            "T{start_ts} 在时间戳 {commit_ts} 提交：{value}"
        ),
    };
    let text = match store.moment.shows("timestamps") {
        true => Label::or(format!("{value} @{commit_ts}"), value),
        false => value.into(),
    };
    Tile::new(text, Fill::Filled, tone).hint(hint)
}

fn lock_tile(store: &Store<'_>, Lock { start_ts: ts, primary, mutation, .. }: Lock, tone: Tone) -> Tile {
    let value = store.mutation(mutation);
    let hint = say!(
        store.lang,
        "T{ts}'s lock. The record at its primary key, {primary}, decides whether it commits.",
        "T{ts} 的锁。是否提交由其主键 {primary} 上的记录决定。"
    );
    Tile::new(Label::or(format!("T{ts}: {value}"), value), Fill::Outlined, tone).hint(hint)
}
