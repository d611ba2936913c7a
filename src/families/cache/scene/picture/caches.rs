//! The cache nodes: their entries for a few keys, or a summary of each node.

use std::ops::Range;

use lamplight_protocol::NodeId;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Figure, Fill, Label, Lane, Text, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{Moment, cache_ids, groups, name, table, worst_copy};
use crate::protocol::history::Holding;
use crate::protocol::{Cache, Key, Role};
use crate::scene::entries::count;
use crate::scene::load::has_load;
use crate::scene::messages::row_text;

/// Whole milliseconds, or tenths of a second.
fn duration(us: u64) -> String {
    if us < 1_000_000 { format!("{} ms", us / 1_000) } else { format!("{} s", (us / 100_000) as f64 / 10.0) }
}

fn card(moment: &Moment, group: Range<u16>) -> Card {
    let (lang, all, monitor) = (moment.lang, cache_ids(moment), moment.cluster.monitor());
    let (first, last) = (group.start - all.start + 1, group.end - all.start);
    let title: Label = match group.len() {
        1 => name(moment, NodeId(group.start)).into(),
        _ => label!(lang, "caches {first}–{last}", "缓存 {first}–{last}", "{first}–{last}", "{first}–{last}"),
    };
    let servers = group.clone().filter_map(|node| moment.cluster.node(NodeId(node))?.server());
    let running: Vec<_> = servers.filter(|server| !server.is_stopped).collect();
    let (down, keys) =
        (group.len() - running.len(), running.iter().map(|server| count(server)).sum::<usize>());
    let entries = running.iter().flat_map(|server| server.keys.entries());
    let stale = entries
        .filter(|entry| entry.row.is_some_and(|row| row.version < monitor.committed(entry.key)))
        .count();
    let (s, moved) = (plural(keys), moved(moment, group.clone()));
    let (status, tone): (Label, _) = if down > 0 && group.len() == 1 {
        (word!(lang, "stopped", "已停止").into(), Tone::Bad)
    } else if stale > 0 {
        (
            label!(
                lang,
                "{keys} key{s}, {stale} stale",
                "{keys} 个键，{stale} 个陈旧",
                "{stale} stale",
                "{stale} 个陈旧"
            ),
            Tone::Bad,
        )
    } else if down > 0 {
        (
            label!(
                lang,
                "{keys} key{s}; nodes down: {down}",
                "{keys} 个键，{down} 个节点宕机",
                "{down} down",
                "{down} 个宕机"
            ),
            Tone::Bad,
        )
    } else if moved > 0 {
        (
            label!(
                lang,
                "{moved} of {keys} keys stray",
                "{keys} 个键中 {moved} 个错位",
                "{moved} stray",
                "错位 {moved}"
            ),
            Tone::Bad,
        )
    } else {
        (
            label!(lang, "{keys} key{s} cached", "缓存了 {keys} 个键", "{keys} key{s}", "{keys} 个键"),
            Tone::Plain,
        )
    };
    Card::new(group.map(|node| Address::Node(NodeId(node))), title).status(status, tone)
}

/// The entries that an application server no longer looks for on these nodes, because it has ejected a node.
pub(super) fn moved(moment: &Moment, group: Range<u16>) -> usize {
    let router = moment.cluster.nodes().iter().flatten().find_map(|node| match &node.role {
        Role::App(app) if !app.router.ejected.is_empty() => Some(&app.router),
        _ => None,
    });
    let count = |id| {
        let (router, entries) = (router?, moment.cluster.node(id)?.server()?.keys.entries());
        Some(
            entries.iter().filter(|entry| entry.row.is_some() && router.owner(entry.key) != Some(id)).count(),
        )
    };
    group.map(NodeId).filter_map(count).sum()
}

pub(super) fn summaries(moment: &Moment) -> Block {
    let cards: Vec<_> = groups(cache_ids(moment), 4).map(|group| card(moment, group).block()).collect();
    let per_row = if cards.len() > 2 { 2 } else { 1 };
    Block::column(cards.chunks(per_row).map(|row| Block::row(row.to_vec()).gaps(4, 0)).collect())
}

/// One card for all cache nodes, with the most harmful copy of each key.
pub(super) fn with_rows(moment: &Moment, keys: &[Key]) -> Block {
    let rows = keys.iter().map(|key| Lane::new(None, key.to_string(), vec![Some(tile(moment, *key))]));
    let remark = remark(moment, moment.cluster.monitor().history.key).unwrap_or_else(|| Text::new(""));
    card(moment, cache_ids(moment)).with(table(rows.collect())).with(remark).block()
}

fn tile(moment: &Moment, key: Key) -> Tile {
    let lang = moment.lang;
    let Some((holding, _, node)) = worst_copy(moment, key) else {
        return Tile::new(word!(lang, "not cached", "未缓存"), Fill::Bare, Tone::Plain);
    };
    // Under load, the database's row is not shown, so there is nothing to compare a value with.
    let text = if has_load(moment.cluster) {
        say!(lang, "cached", "已缓存")
    } else {
        node.row(key).map(|row| row_text(row, lang)).unwrap_or_default()
    };
    match holding {
        Holding::Lease => Tile::new(word!(lang, "lease", "租约"), Fill::Outlined, Tone::Member),
        Holding::Current => Tile::new(text, Fill::Filled, Tone::Good),
        Holding::Dirty => Tile::new(
            label!(lang, "{text} unsaved", "{text} 未写回", "{text}", "{text}"),
            Fill::Outlined,
            Tone::Contender,
        ),
        Holding::Stale => Tile::new(
            label!(lang, "{text} stale", "{text} 陈旧", "{text}", "{text}"),
            Fill::Filled,
            Tone::Bad,
        ),
    }
}

/// What will become of a key's entry.
fn remark(moment: &Moment, key: Key) -> Option<Text> {
    let lang = moment.lang;
    let Some((holding, id, node)) = worst_copy(moment, key) else {
        let ago =
            duration(moment.cluster.now_us().saturating_sub(moment.cluster.monitor().history.expired_us?));
        let label = label!(
            lang,
            "{key} expired {ago} ago",
            "{key} 已在 {ago} 前过期",
            "{key} has expired",
            "{key} 已过期"
        );
        return Some(Text::new(label).bold());
    };
    let (label, tone) = match (holding, remaining_us(moment, id, node, key)) {
        (Holding::Lease, _) => (
            label!(
                lang,
                "only the lease's holder may fill {key}",
                "只有租约持有者可以回填 {key}",
                "one reader may fill",
                "仅一方可回填"
            ),
            Tone::Member,
        ),
        (Holding::Dirty, _) => (
            label!(
                lang,
                "{key} is acknowledged, but not saved",
                "{key} 已确认，但尚未保存",
                "not saved",
                "尚未保存"
            ),
            Tone::Contender,
        ),
        (_, None) => {
            let tone = if holding == Holding::Stale { Tone::Bad } else { Tone::Plain };
            (label!(lang, "{key} never expires", "{key} 永不过期", "never expires", "永不过期"), tone)
        }
        (_, Some(left_us)) => {
            let left = duration(left_us);
            (
                label!(
                    lang,
                    "{key} expires in {left}",
                    "{key} 在 {left} 后过期",
                    "{left} left",
                    "还剩 {left}"
                ),
                Tone::Plain,
            )
        }
    };
    Some(Text::new(label).tone(tone))
}

/// The time until an entry expires, by its node's clock.
fn remaining_us(moment: &Moment, id: NodeId, node: &Cache, key: Key) -> Option<u64> {
    let expires_us = node.server()?.keys.entry(key)?.expires_us?;
    Some(expires_us.saturating_sub(moment.cluster.host(id)?.process_us(moment.cluster.now_us())))
}

/// The sign between the cache and the database.
pub(super) fn comparison(moment: &Moment, keys: &[Key]) -> Block {
    let (sign, tone) = match keys.iter().filter_map(|key| Some(worst_copy(moment, *key)?.0)).max() {
        Some(Holding::Stale) => ("≠", Tone::Bad),
        Some(Holding::Current) => ("=", Tone::Good),
        Some(Holding::Dirty | Holding::Lease) | None => ("", Tone::Plain),
    };
    Figure::new(sign, "", tone).block()
}
