//! The two lines below the picture: what is going right or wrong, and the options that decide it.

use lamplight_protocol::load::Distribution;
use lamplight_protocol::{NodeId, Participant};
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Label, Text};
use lamplight_scene::{Lang, Portray, say, word};

use super::{Moment, cache_ids, caches, database};
use crate::protocol::database::State;
use crate::protocol::history::{Event, Holding};
use crate::protocol::statistics::RECENT_US;
use crate::protocol::{Cache, Invalidation, Mode, Placement, Role};

/// How many Latin characters fit in a line of a narrow stage.
const NARROW_CHARS: usize = 48;

pub(super) fn verdict(moment: &Moment, is_loaded: bool) -> Text {
    let (lang, monitor) = (moment.lang, moment.cluster.monitor());
    let statistics = &monitor.statistics;
    let (lost, stale, rejected) = (monitor.lost_writes, monitor.stale_entries, statistics.rejections);
    let (refused, expired) = (statistics.refused_sets, statistics.expiries);
    let is_rejecting =
        statistics.last_rejection_us.is_some_and(|at_us| at_us + RECENT_US > moment.cluster.now_us());
    let expiries = if expired > 0 && moment.options().keys > 1 {
        say!(lang, " · keys expired: {expired}", " · 键过期 {expired} 次")
    } else {
        String::new()
    };
    let moved = caches::moved(moment, cache_ids(moment));
    let (label, tone): (Label, _) = if lost > 0 {
        let s = plural(lost);
        (
            label!(
                lang,
                "{lost} acknowledged write{s} never reached the database",
                "{lost} 次已确认的写入没有到达数据库",
                "{lost} acknowledged write{s} lost",
                "丢失 {lost} 次已确认的写入"
            ),
            Tone::Bad,
        )
    } else if database::running(moment).is_none_or(|database| database.state == State::Lost) {
        (word!(lang, "The database is unavailable", "数据库不可用").into(), Tone::Plain)
    } else if is_rejecting && moved > 1 {
        (
            label!(
                lang,
                "Overload: {moved} cached keys are stray, because the apps now look for them on other nodes",
                "过载：{moved} 个已缓存的键错位，因为应用改到其他节点查找它们",
                "{moved} stray keys: apps look on other nodes",
                "{moved} 个键错位：应用改到其他节点查找"
            ),
            Tone::Bad,
        )
    } else if is_rejecting {
        (
            label!(
                lang,
                "The database is overloaded · queries rejected: {rejected}{expiries}",
                "数据库过载 · 被拒绝的查询：{rejected}{expiries}",
                "Database overloaded{expiries}",
                "数据库过载{expiries}"
            ),
            Tone::Bad,
        )
    } else if stale > 0 && is_late_fill(moment) {
        (
            label!(
                lang,
                "A slow reader cached the old value after the database had changed",
                "数据库更新之后，一个较慢的读取者把旧值写入了缓存",
                "A slow reader cached the old value",
                "较慢的读取者把旧值写入了缓存"
            ),
            Tone::Bad,
        )
    } else if stale > 0 {
        (word!(lang, "The cache is older than the database", "缓存比数据库旧").into(), Tone::Bad)
    } else if is_loaded && rejected > 0 {
        (
            label!(
                lang,
                "Queries rejected: {rejected}, none in the last second",
                "已拒绝 {rejected} 次查询，最近一秒没有",
                "Queries rejected earlier: {rejected}",
                "此前已拒绝 {rejected} 次查询"
            ),
            Tone::Plain,
        )
    } else if is_loaded && moment.options().service != Distribution::Constant {
        (
            label!(
                lang,
                "No overload, but query times vary: a few reads take far longer than the median",
                "没有过载，但查询耗时不一：少数读取远慢于中位数",
                "No overload, but a few queries are slow",
                "没有过载，但少数查询很慢"
            ),
            Tone::Plain,
        )
    } else if is_loaded {
        let served = statistics.queries;
        (
            label!(
                lang,
                "No query rejected · database reads served: {served}{expiries}",
                "没有查询被拒绝 · 数据库完成读取 {served} 次{expiries}",
                "No query rejected · database reads: {served}",
                "没有查询被拒绝 · 数据库读取 {served} 次"
            ),
            Tone::Good,
        )
    } else if refused > 0 {
        (
            label!(
                lang,
                "No stale entry · fills refused for an invalid lease: {refused}",
                "没有陈旧条目 · 因租约失效而被拒绝的回填：{refused}",
                "No stale entry · late fills refused: {refused}",
                "没有陈旧条目 · 拒绝迟到的回填 {refused} 次"
            ),
            Tone::Good,
        )
    } else {
        (word!(lang, "No stale entry", "没有陈旧条目").into(), Tone::Good)
    };
    // This line is about now, and must not look like a success after a stale read or beside a broken rule.
    let is_doubtful = statistics.stale_reads.total > 0 || deliberate_bug(moment).is_some();
    Text::new(label).tone(if tone == Tone::Good && is_doubtful { Tone::Plain } else { tone })
}

/// Whether the followed key's entry was already stale when an application server stored it.
fn is_late_fill(moment: &Moment) -> bool {
    let history = &moment.cluster.monitor().history;
    let Some(&(since_us, Some(Holding::Stale))) = history.holdings.last() else { return false };
    moment.options().mode == Mode::CacheAside
        && history.events.iter().any(|(at_us, event)| *at_us == since_us && matches!(event, Event::Stored(_)))
}

/// The TTL of new entries, which an operator can change.
fn ttl_us(moment: &Moment) -> u64 {
    let options = moment.options();
    let mut fillers = if options.mode == Mode::CacheAside { 0..options.apps } else { cache_ids(moment) };
    let ttl_us = fillers.find_map(|node| match &moment.cluster.node(NodeId(node))?.role {
        Role::App(app) => Some(app.settings.ttl_us),
        Role::Server(server) => Some(server.settings.ttl_us),
        Role::Database(_) => None,
    });
    ttl_us.unwrap_or(options.ttl_us)
}

pub(super) fn settings(moment: &Moment) -> Text {
    let (lang, options) = (moment.lang, moment.options());
    if let Some(label) = deliberate_bug(moment) {
        return Text::new(label).tone(Tone::Bad);
    }
    let is_aside = options.mode == Mode::CacheAside;
    let pattern = match (options.mode, options.invalidation) {
        (Mode::WriteThrough, _) => word!(lang, "Write-through", "同步写穿"),
        (Mode::WriteBehind, _) => word!(lang, "Write-behind", "异步回写"),
        (_, Invalidation::Never) => word!(lang, "writes skip the cache", "写入不经过缓存"),
        (_, Invalidation::DeleteBefore) => word!(lang, "delete, then write", "先删缓存，再写数据库"),
        (_, Invalidation::DeleteAfter) => word!(lang, "write, then delete", "先写数据库，再删缓存"),
        (_, Invalidation::CommitLog) => word!(lang, "the database invalidates", "由数据库通知失效"),
    };
    let (jitter, ttl_us) = (options.ttl_jitter_percent, ttl_us(moment));
    let ttl_s = (ttl_us / 1_000) as f64 / 1e3;
    let ttl = match (ttl_us, jitter) {
        (0, _) => say!(lang, "no expiry", "不过期"),
        (_, 0) => say!(lang, "expiry {ttl_s} s", "{ttl_s} s 后过期"),
        _ => say!(lang, "expiry {ttl_s} s, jittered", "{ttl_s} s 后过期，有抖动"),
    };
    let placement = match options.placement {
        Placement::Ring => word!(lang, "keys on a hash ring", "哈希环分配"),
        Placement::Modulo => word!(lang, "node = hash modulo node count", "节点 = 键的哈希除以节点数的余数"),
    };
    let negative = if options.negative_caching {
        word!(lang, "negative caching", "缓存空值")
    } else {
        word!(lang, "only rows are cached", "只缓存存在的行")
    };
    let misses = match (options.leases, options.single_flight) {
        (true, _) => word!(lang, "leases (one reader refills a key)", "租约（一个键只许一方回填）"),
        (false, true) => word!(lang, "single flight (misses share a query)", "请求合并（共用一个查询）"),
        (false, false) if super::has_load(moment.cluster) => {
            word!(lang, "every miss queries the database", "每次未命中都查询数据库")
        }
        (false, false) => word!(lang, "any reader may refill a key", "任何读取者都可回填"),
    };
    let has_writes = options.write_percent > 0 || !super::has_load(moment.cluster);
    // The most unusual come first, because a narrow stage shows at most two.
    let parts = [
        (options.missing_percent > 0, negative),
        (options.zipf_keys, word!(lang, "skewed keys", "少数键很热门")),
        (options.eject_us > 0, placement),
        (has_writes && is_aside, pattern),
        (ttl_us > 0, &ttl),
        (is_aside && options.eject_us == 0, misses),
        (ttl_us == 0, &ttl),
    ];
    let parts: Vec<_> = parts.into_iter().filter(|(applies, _)| *applies).map(|(_, text)| text).collect();
    let system = if is_aside { word!(lang, "Cache-aside", "旁路缓存") } else { pattern };
    let line = |count: usize| {
        let parts = Vec::from_iter(parts.iter().copied().take(count)).join(" · ");
        say!(lang, "{system}: {parts}", "{system}：{parts}")
    };
    let width = |text: &String| text.chars().map(|c| if c.len_utf8() > 2 { 2 } else { 1 }).sum::<usize>();
    let without_gloss = line(2).split(['(', '（']).next().unwrap_or_default().trim_end().to_owned();
    let short = [line(2), without_gloss]
        .into_iter()
        .find(|text| width(text) <= NARROW_CHARS)
        .unwrap_or_else(|| line(1));
    Text::new(Label::or(line(parts.len()), short))
}

/// Names the first rule that is broken on purpose.
fn deliberate_bug(moment: &Moment) -> Option<Label> {
    let (lang, switches) = (moment.lang, serde_json::to_value(moment.options().break_rules).ok()?);
    let rule = Cache::RULES.iter().find(|rule| switches.get(rule.name) == Some(&true.into()))?;
    let meaning = Cache::rule_text(rule.name, lang).unwrap_or(rule.meaning.trim());
    let brief = brief(rule.name, lang)?;
    Some(label!(
        lang,
        "Deliberate bug: {meaning}",
        "故意引入的缺陷：{meaning}",
        "Deliberate bug: {brief}",
        "故意引入的缺陷：{brief}"
    ))
}

/// A broken rule in a few words, for a narrow stage.
fn brief(rule: &str, lang: Lang) -> Option<&'static str> {
    Some(match rule {
        "ignore_lease_token" => word!(lang, "leases are not checked", "不检查租约"),
        "delete_keeps_lease" => word!(lang, "a delete keeps the lease", "删除后租约仍有效"),
        "fill_without_lease" => word!(lang, "apps fill without a lease", "没有租约也回填"),
        "acknowledge_before_delete" => word!(lang, "writes acknowledged early", "过早确认写入"),
        "hit_renews_ttl" => word!(lang, "each hit delays expiry", "每次命中都推迟过期"),
        "write_around_cache" => word!(lang, "writes bypass the cache", "写入绕过缓存"),
        "read_around_cache" => word!(lang, "reads bypass the cache", "读取绕过缓存"),
        "clean_before_commit" => word!(lang, "rows marked flushed early", "过早标记为已回写"),
        "skip_log_after_restart" => word!(lang, "restarts skip invalidations", "重启后跳过失效通知"),
        "commit_before_sync" => word!(lang, "commits are not yet on disk", "落盘之前就提交"),
        _ => return None,
    })
}
