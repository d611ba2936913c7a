//! A gateway, with a slot for each key of its transaction. The shards' responses fill them.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedSet;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Card, Content, Fill, Label, Slots, Tile};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::store::Store;
use super::{Room, harm};
use crate::protocol::gateway::{Gateway, Phase, Transaction};
use crate::protocol::{Command, Key, Lock, Mutation};

/// With more keys, the last slot counts those that are left out.
const KEYS_SHOWN: usize = 4;

pub(super) fn card(store: &Store<'_>, id: NodeId, room: Room) -> Card {
    let lang = store.lang;
    let gateway = store.moment.cluster.node(id).and_then(|node| node.gateway());
    let transactions = gateway.into_iter().flat_map(|gateway| gateway.transactions.values());
    let name = store.node_name(id);
    let title = match transactions.filter(|it| !it.is_finished()).count() {
        count @ 2.. => Label::or(format!("{name} (+{})", count - 1), name),
        _ => name.into(),
    };
    let mut card = Card::new([Address::Node(id)], title).status("", Tone::Plain);
    let mut row = Slots::new(100, []);
    let transaction = gateway.and_then(foremost);
    if let Some((gateway, it)) = gateway.zip(transaction) {
        let keys = it.buffer.snapshot.keys().chain(it.buffer.mutations.keys()).chain(it.waiting.iter());
        let keys: SortedSet<Key> = keys.copied().collect();
        let blocker = |key| blocker(store, gateway, it, key);
        let (status, tone) = status(it, keys.iter().any(|key| blocker(*key).is_some()), lang);
        card = card.status(
            it.start_ts().map_or(status.into(), |ts| Label::or(format!("T{ts} {status}"), status)),
            tone,
        );
        let shown = if keys.len() > KEYS_SHOWN { KEYS_SHOWN - 1 } else { KEYS_SHOWN };
        for key in keys.iter().take(shown) {
            let content = match blocker(*key) {
                Some(lock) => {
                    Content::Lock(Tone::Contender, say!(lang, "blocked by T{}", "被 T{} 阻塞", lock.start_ts))
                }
                None => value(store, it, *key).into(),
            };
            row.slots.push(content.under(Label::or(key.as_str(), format!("{:.1}…", key.as_str()))));
        }
        if keys.len() > shown {
            row.slots.push(
                Content::Tile(Tile::new(format!("+{}", keys.len() - shown), Fill::Bare, Tone::Plain)).into(),
            );
        }
    }
    row.slots.resize(row.slots.len().max(2), Content::Empty.under(""));
    if room == Room::Wide {
        row.threshold = Some((row.slots.len() as u16, Label::default()));
        row.slots.push(Content::from(transaction.and_then(commit)).under(word!(lang, "commit", "提交")));
    }
    // On a low stage, an open shard needs this height.
    card.with(store.moment.part("values", row.block().secondary()))
}

/// Whether a gateway runs and has no transaction to show.
pub(super) fn is_unused(store: &Store<'_>, id: NodeId) -> bool {
    let gateway = store.moment.cluster.node(id).and_then(|node| node.gateway());
    gateway.is_some_and(|gateway| gateway.transactions.is_empty())
}

/// The oldest transaction that is still working, or else the newest. One that waits for its client comes between.
fn foremost(gateway: &Gateway) -> Option<&Transaction> {
    let unfinished = || gateway.transactions.values().filter(|transaction| !transaction.is_finished());
    let working = unfinished().find(|transaction| transaction.phase != Phase::Open);
    working.or_else(|| unfinished().next_back()).or_else(|| gateway.transactions.values().next_back())
}

fn status(transaction: &Transaction, is_blocked: bool, lang: Lang) -> (&'static str, Tone) {
    let is_payment = matches!(transaction.command, Command::Transfer { .. } | Command::Withdraw { .. });
    match transaction.phase {
        _ if is_blocked => (word!(lang, "blocked", "被阻塞"), Tone::Contender),
        Phase::Starting => (word!(lang, "starting", "开启事务"), Tone::Member),
        Phase::Reading => (word!(lang, "reading", "正在读取"), Tone::Member),
        Phase::Open => (word!(lang, "open", "进行中"), Tone::Member),
        Phase::Prewriting => (word!(lang, "prewriting", "正在预写"), Tone::Member),
        Phase::Prewritten => (word!(lang, "prewritten", "预写完成"), Tone::Member),
        Phase::Committing => (word!(lang, "committing", "正在提交"), Tone::Member),
        Phase::Committed => (word!(lang, "committed", "已提交"), Tone::Good),
        Phase::ReadOnly if is_payment => (word!(lang, "declined", "已拒绝"), Tone::Plain),
        Phase::ReadOnly => (word!(lang, "done", "已完成"), Tone::Plain),
        Phase::Aborted(_) => (word!(lang, "aborted", "已中止"), Tone::Contender),
        Phase::Unknown => (word!(lang, "in doubt", "结果未知"), Tone::Contender),
    }
}

/// What the transaction read and will write. It looks like a lock once the shard has acknowledged one.
fn value(store: &Store<'_>, transaction: &Transaction, key: Key) -> Option<Tile> {
    let read = transaction.buffer.snapshot.get(&key).map(|value| store.value(*value));
    let mutation = transaction.buffer.mutations.get(&key).copied();
    let written = mutation.filter(|it| *it != Mutation::Lock).map(|it| store.mutation(it));
    let text = match (read, written) {
        (Some(read), Some(written)) => Label::or(format!("{read}→{written}"), format!("→{written}")),
        (None, Some(written)) => format!("→{written}").into(),
        (read, None) => read?.into(),
    };
    let has_misread = transaction.start_ts().is_some_and(|ts| harm::has_misread(store, ts));
    let waiting = &transaction.waiting;
    let is_locked = match transaction.phase {
        // With the `early_commit_timestamp` rule, this phase begins before any prewrite is sent.
        Phase::Prewriting => !waiting.is_empty() && !waiting.contains(&key),
        Phase::Committed => waiting.contains(&key),
        phase => matches!(phase, Phase::Prewritten | Phase::Committing),
    };
    Some(match transaction.phase {
        _ if has_misread && harm::affects(store, key) => Tile::new(text, Fill::Solid, Tone::Bad),
        _ if mutation.is_none() => Tile::new(text, Fill::Filled, Tone::Plain),
        _ if is_locked => Tile::new(text, Fill::Outlined, Tone::Contender),
        Phase::Committed => Tile::new(text, Fill::Solid, Tone::Good),
        Phase::Aborted(_) => Tile::new(text, Fill::Bare, Tone::Absent),
        _ => Tile::new(text, Fill::Filled, Tone::Plain),
    })
}

fn commit(transaction: &Transaction) -> Option<Tile> {
    let ts = transaction.commit_ts.map(|ts| format!("@{ts}"));
    Some(match transaction.phase {
        Phase::Aborted(_) => Tile::new("×", Fill::Solid, Tone::Contender),
        Phase::Committed => Tile::new(ts?, Fill::Solid, Tone::Good),
        _ => Tile::new(ts?, Fill::Filled, Tone::Member),
    })
}

/// Another transaction's lock that this one has met on a key.
fn blocker(store: &Store<'_>, gateway: &Gateway, transaction: &Transaction, key: Key) -> Option<Lock> {
    let calls = gateway.rpc.calls.values().filter(|call| call.purpose.task == transaction.task());
    if let Some((_, lock)) = calls.filter_map(|call| call.purpose.resolves).find(|(locked, _)| *locked == key)
    {
        return Some(lock);
    }
    // Between two checks of the primary key, it backs off and repeats its own request.
    let is_waiting = transaction.lock_waits > 0
        && matches!(transaction.phase, Phase::Reading | Phase::Prewriting)
        && transaction.waiting.contains(&key);
    store.row(key)?.lock.filter(|lock| is_waiting && Some(lock.start_ts) < transaction.start_ts())
}
