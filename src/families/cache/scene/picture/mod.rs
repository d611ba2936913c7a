//! The picture of the cache: cached values beside the database's, above one key's history or, under load, charts.

mod apps;
mod caches;
mod database;
mod headline;
mod plots;
mod timeline;

use std::collections::BTreeSet;
use std::ops::Range;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Fill, Glyph, Label, Picture, Symbol, Text};
use lamplight_scene::{Lang, word};
use lamplight_sim::Intervention;

use super::load::has_load;
use crate::describe::row_text;
use crate::protocol::history::{Holding, holding};
use crate::protocol::{Cache, Command, Key, Mode, Placement, Row};

type Moment<'a> = lamplight_scene::moment::Moment<'a, Cache>;

const SLOT_WIDTH: u16 = 104;
const KEYS_MAX: u16 = 3;
const CHART_NAME_CHARS_MAX: usize = 12;

pub(super) fn picture(moment: &Moment) -> Picture {
    let (headline, tone) = headline::headline(moment);
    let picture = if has_load(moment.cluster) { under_load(moment) } else { story(moment) };
    picture.headline(headline, tone, "")
}

/// A few requests, each of which matters.
fn story(moment: &Moment) -> Picture {
    let keys = keys(moment, moment.options().keys.min(KEYS_MAX).into());
    let apps = apps::cards(moment);
    let stores = vec![caches::with_rows(moment, &keys), database::with_rows(moment, &keys)];
    let stack = |cards| Block::column(cards).gaps(0, 150).width(232);
    let mut tiers = vec![stack(moment.client_cards(2)).gaps(0, 170).width(110), stack(apps.clone())];
    if moment.options().mode == Mode::CacheAside {
        tiers.push(stack(stores.clone()));
    } else {
        tiers.extend(stores.iter().map(|store| store.clone().width(232)));
    }
    let row =
        |cards: Vec<Block>| Block::row(cards.into_iter().map(|card| card.width(232)).collect()).gaps(56, 0);
    let narrow = Block::column(vec![row(apps), row(stores)]).gaps(0, 150);
    let machines = Block::either(Block::row(tiers).gaps(230, 0), narrow);
    Picture::new(Block::column(vec![machines, moment.part("timeline", timeline::block(moment).secondary())]))
}

fn under_load(moment: &Moment) -> Picture {
    let lang = moment.lang;
    let apps = apps::cards(moment);
    let caches = |boxes| match has_hot_key(moment) {
        true => vec![caches::with_rows(moment, &keys(moment, 1))],
        false => caches::summaries(moment, boxes),
    };
    let database = database::with_queue(moment);
    let strategy = Text::new(strategy(moment)).centered().block();
    let [(first_name, first), (second_name, second)] = plots::all(moment);
    let second = moment.part(second_name, second.secondary());

    let stores = Block::column(vec![Block::column(caches(16)).gaps(0, 6), database.clone()]).gaps(0, 70);
    let machines = Block::row(vec![Block::column(apps.clone()).gaps(0, 70).width(110), stores.width(290)]);
    let charts = Block::column(vec![moment.part(first_name, first.clone()), second.clone()]);
    let wide = Block::row(vec![machines.gaps(220, 0), charts]).gaps(32, 0);

    // The apps talk to every store, so no store may be behind another.
    let apps = Block::row(apps.into_iter().map(|app| app.width(130)).collect());
    let rows = match cache_ids(moment).len() {
        ..=2 => vec![apps, Block::row(vec![Block::row(caches(8)).gaps(3, 0), database]).gaps(6, 0)],
        _ => vec![Block::row(caches(0)).gaps(2, 0), apps, Block::row(vec![database.width(290)])],
    };
    let mut narrow = vec![Block::column(rows).gaps(0, 130), moment.part(first_name, first.secondary())];
    narrow.extend(moment.is_chosen(second_name).then_some(second));

    let mut column = vec![Block::either(wide, Block::column(narrow))];
    column.extend((!has_hot_key(moment)).then(|| moment.part("strategy", strategy.aside())));
    let mut picture = Picture::new(Block::column(column).gaps(0, 2))
        .explain(Symbol::Glyph(Glyph::Dot, Tone::Member), word!(lang, "read", "读取"))
        .explain(Symbol::Glyph(Glyph::Diamond, Tone::Contender), word!(lang, "write", "写入"))
        .explain(Symbol::Tile(Fill::Filled, Tone::Good), word!(lang, "cached", "已缓存"))
        .explain(Symbol::Tile(Fill::Solid, Tone::Bad), word!(lang, "stale", "陈旧"));
    if moment.options().eject_us > 0 {
        picture = picture.explain(Symbol::Tile(Fill::Outlined, Tone::Bad), word!(lang, "stray", "错位"));
    }
    picture
}

/// The two most unusual options.
fn strategy(moment: &Moment) -> Label {
    let lang = moment.lang;
    let options = moment.options();
    let placement = match options.placement {
        Placement::Ring => word!(lang, "hash ring", "哈希环"),
        Placement::Modulo => word!(lang, "modulo", "取模"),
    };
    let all = [
        (options.mode == Mode::WriteThrough, word!(lang, "write-through", "同步写穿")),
        (options.mode == Mode::WriteBehind, word!(lang, "write-behind", "异步回写")),
        (options.eject_us > 0, placement),
        (options.negative_caching, word!(lang, "negative caching", "缓存空值")),
        (options.ttl_jitter_percent > 0, word!(lang, "TTL jitter", "TTL 抖动")),
        (options.single_flight, word!(lang, "single flight", "请求合并")),
        (options.leases && options.mode == Mode::CacheAside, word!(lang, "leases", "租约")),
    ];
    let set = Vec::from_iter(all.into_iter().filter_map(|(is_set, name)| is_set.then_some(name)).take(2));
    Label::or(set.join(" · "), set.first().copied().unwrap_or_default())
}

fn has_hot_key(moment: &Moment) -> bool {
    cache_ids(moment).len() == 1 && moment.options().keys == 1
}

fn row_label(row: Row, lang: Lang) -> Label {
    Label::or(row_text(row, lang), if row.exists() { row.to_string() } else { "–".to_owned() })
}

fn name(moment: &Moment, node: NodeId) -> String {
    moment.names().of(node)
}

/// A name for a chart or a timeline, which have little room.
fn brief_name(moment: &Moment, node: NodeId) -> String {
    moment.brief_name(node, CHART_NAME_CHARS_MAX, name(moment, node))
}

fn cache_ids(moment: &Moment) -> Range<u16> {
    moment.options().caches(moment.cluster.setup().nodes)
}

fn sole_cache(moment: &Moment) -> Option<NodeId> {
    let ids = cache_ids(moment);
    (ids.len() == 1).then_some(NodeId(ids.start))
}

/// The running cache node with the most harmful copy of a key.
fn worst_copy<'a>(moment: &'a Moment, key: Key) -> Option<(Holding, NodeId, &'a Cache)> {
    let committed = moment.cluster.monitor().committed(key);
    let copies = cache_ids(moment).map(NodeId).filter_map(|id| {
        let node = moment.cluster.node(id)?;
        Some((holding(node, key, committed)?, id, node))
    });
    copies.max_by_key(|(holding, ..)| *holding)
}

/// The key that a client asked for last, and then the first ones.
fn keys(moment: &Moment, count: usize) -> Vec<Key> {
    let followed = moment.cluster.monitor().history.key;
    let used = BTreeSet::from_iter(moment.actions().filter_map(|action| match action {
        Intervention::Command { command: Command::Read(key) | Command::Write { key, .. }, .. } => Some(*key),
        _ => None,
    }));
    // Of more keys than fit, only those that the commands name are worth their room.
    let shows_any = used.is_empty() || moment.options().keys <= KEYS_MAX;
    let others = (1..=u8::MAX).map(Key).filter(|key| *key != followed && (shows_any || used.contains(key)));
    let mut keys: Vec<_> = [followed].into_iter().chain(others).take(count).collect();
    keys.sort_unstable();
    keys
}

/// Splits nodes into at most `cards` groups: the first ones alone, and the rest together.
fn groups(nodes: Range<u16>, cards: u16) -> impl Iterator<Item = Range<u16>> {
    let last = (nodes.start + cards).min(nodes.end).saturating_sub(1);
    (nodes.start..=last).map(move |node| node..if node == last { nodes.end } else { node + 1 })
}
