//! The most important fact about the cache.

use lamplight_protocol::load::Distribution;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::names::{Names, as_name, sentence, with_article};
use lamplight_scene::{say, word};

use super::{Moment, cache_ids, caches, database, has_hot_key, has_load, sole_cache, worst_copy};
use crate::protocol::database::{Database, State};
use crate::protocol::history::{Event, Holding};
use crate::protocol::statistics::{INTERVAL_US, RECENT_US};
use crate::protocol::{Message, Mode};
use crate::scene::entries::count;
use crate::scene::facts::recent;

pub(super) fn headline(moment: &Moment) -> (String, Tone) {
    let harm = sentence(moment.names(), &|names| harm(moment, names).unwrap_or_default());
    if !harm.is_empty() {
        return (harm, Tone::Bad);
    }
    let text = sentence(moment.names(), &|names| {
        if has_load(moment.cluster) { traffic(moment, names) } else { followed_key(moment, names) }
    });
    (text, Tone::Plain)
}

/// The only cache node, or else all of them together.
fn the_cache(moment: &Moment, names: &dyn Names) -> String {
    match sole_cache(moment) {
        Some(node) => with_article(node.into(), names),
        None => as_name(word!(moment.lang, "the cache", "缓存")),
    }
}

fn the_database(moment: &Moment, names: &dyn Names) -> String {
    with_article(database::id(moment).into(), names)
}

fn harm(moment: &Moment, names: &dyn Names) -> Option<String> {
    let lang = moment.lang;
    let cache = the_cache(moment, names);
    let monitor = moment.cluster.monitor();
    let database = database::running(moment).filter(|database| database.state != State::Lost);
    Some(match (monitor.lost_writes, monitor.stale_entries, database) {
        (1, ..) => say!(lang, "An acknowledged write is lost.", "一次已确认的写入丢失了。"),
        (lost @ 2.., ..) => {
            say!(lang, "{lost} acknowledged writes are lost.", "{lost} 次已确认的写入丢失了。")
        }
        (_, 1, _) if is_late_fill(moment) => {
            say!(lang, "A slow reader has cached a stale value.", "较慢的读取方把旧值写入了{cache}。")
        }
        (_, 1, _) => say!(lang, "{cache} holds a stale value.", "{cache}里有一个值已过时。"),
        (_, stale @ 2.., _) => {
            say!(lang, "{cache} holds {stale} stale values.", "{cache}中有 {stale} 个陈旧的值。")
        }
        (.., None) => say!(lang, "{} is unavailable.", "{}不可用。", the_database(moment, names)),
        (.., Some(database)) => return overload(moment, database, names),
    })
}

/// It stays for a while after a rejection, because a full queue has room again after each query.
fn overload(moment: &Moment, database: &Database, names: &dyn Names) -> Option<String> {
    let lang = moment.lang;
    let statistics = &moment.cluster.monitor().statistics;
    statistics.last_rejection_us.filter(|at_us| at_us + RECENT_US > moment.cluster.now_us())?;
    let queue = database.station.queue();
    let keys =
        queue.iter().filter_map(|job| if let Message::Read(_, key) = job.work.1 { Some(key) } else { None });
    let is_most = |count: usize| count > 2 && 2 * count > queue.len();
    let hot = moment.cluster.monitor().history.key;
    let same = keys.clone().filter(|key| *key == hot).count();
    let name = the_database(moment, names);
    Some(if is_most(keys.filter(|key| !database.row(*key).exists()).count()) {
        say!(lang, "Reads of absent rows have overloaded {name}.", "大量请求读取不存在的行，{name}过载。")
    } else if is_most(same) {
        say!(
            lang,
            "Overload: {same} queries wait for the same key.",
            "{name}过载：{same} 个查询在排队读同一个键。"
        )
    } else if let stray @ 2.. = caches::moved(moment, cache_ids(moment)) {
        say!(
            lang,
            "With {stray} keys on the wrong node, {name} is overloaded.",
            "{stray} 个已缓存的键错位，{name}过载。"
        )
    } else {
        say!(lang, "{name}'s queue has overflowed.", "{name}的队列溢出了。")
    })
}

fn traffic(moment: &Moment, names: &dyn Names) -> String {
    let lang = moment.lang;
    let (cache, database) = (the_cache(moment, names), the_database(moment, names));
    let monitor = moment.cluster.monitor();
    let statistics = &monitor.statistics;
    let mut servers = caches::running(moment, cache_ids(moment)).peekable();
    if servers.peek().is_none() {
        return say!(lang, "No cache node is running.", "没有缓存节点在运行。");
    }
    if has_hot_key(moment) {
        let key = monitor.history.key;
        let reads = statistics.database_reads.total;
        let s = plural(reads);
        return match worst_copy(moment, key) {
            Some((Holding::Current, ..)) if reads > 0 => say!(
                lang,
                "{key} is cached, after {reads} database read{s}.",
                "{key} 已回填，共查询{database} {reads} 次。"
            ),
            _ => followed_key(moment, names),
        };
    }
    if let stray @ 2.. = caches::moved(moment, cache_ids(moment)) {
        return say!(
            lang,
            "{stray} keys are now cached on the wrong node.",
            "{stray} 个已缓存的键现在错位了。"
        );
    }
    if let Some(latency) = statistics.read_latencies.recent
        && moment.options().service != Distribution::Constant
    {
        return say!(
            lang,
            "Reads typically take {} ms, but some take {} ms.",
            "读取耗时中位数为 {} ms，最慢的 1% 为 {} ms。",
            latency.p50_ms,
            latency.p99_ms
        );
    }
    if servers.all(|server| count(server) == 0) {
        return say!(lang, "{cache} is empty.", "{cache}是空的。");
    }
    // The hit rate lags, since it counts a miss only when the read returns.
    let events = |meter| recent(meter, monitor) * INTERVAL_US as i64 / 1_000_000;
    let hits = events(&statistics.hits);
    let reads = events(&statistics.reads);
    let queries = events(&statistics.database_reads);
    if queries > 1 && queries > 2 * reads.saturating_sub(hits) {
        return say!(
            lang,
            "{queries} reads reached {database} in the last second.",
            "上一秒有 {queries} 次读取落到了{database}。"
        );
    }
    match (100 * hits).checked_div(reads) {
        Some(percent) => {
            say!(lang, "The last second's hit rate was {percent}%.", "上一秒的命中率是 {percent}%。")
        }
        None => say!(lang, "{cache} holds no stale value.", "{cache}中没有陈旧的值。"),
    }
}

fn followed_key(moment: &Moment, names: &dyn Names) -> String {
    let lang = moment.lang;
    let cache = the_cache(moment, names);
    let history = &moment.cluster.monitor().history;
    let key = history.key;
    match worst_copy(moment, key).map(|(holding, ..)| holding) {
        Some(Holding::Lease) if !moment.options().leases => {
            say!(lang, "{cache} is loading {key}.", "{cache}正在加载 {key}。")
        }
        Some(Holding::Lease) => {
            say!(lang, "Only the lease's holder may fill {key}.", "只有租约持有者可以回填 {key}。")
        }
        Some(Holding::Current) => {
            say!(lang, "The cached {key} is up to date.", "{cache}中的 {key} 是最新的。")
        }
        Some(Holding::Dirty) => {
            say!(lang, "{cache} has yet to finish saving {key}.", "{cache}中的 {key} 还没有回写完成。")
        }
        Some(Holding::Stale) => say!(lang, "The cached {key} is stale.", "{cache}中的 {key} 已陈旧。"),
        None if matches!(history.events.last(), Some((_, Event::SetRefused(_)))) => {
            say!(lang, "The late fill was refused, so nothing is stale.", "迟到的回填被拒绝，没有留下旧值。")
        }
        None if history.expired_us.is_some() => {
            say!(lang, "{key} expired, so the next read will miss.", "{key} 已过期，下次读取不会命中。")
        }
        None => say!(lang, "{key} is not in {cache}.", "{cache}中没有 {key}。"),
    }
}

/// Whether the followed key's entry was already stale when an application server stored it.
fn is_late_fill(moment: &Moment) -> bool {
    let history = &moment.cluster.monitor().history;
    let Some(&(since_us, Some(Holding::Stale))) = history.holdings.last() else { return false };
    moment.options().mode == Mode::CacheAside
        && history.events.iter().any(|(at_us, event)| *at_us == since_us && matches!(event, Event::Stored(_)))
}
