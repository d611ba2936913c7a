//! How what monitoring reports differs from what happened on the time axis, and why.

use lamplight_protocol::gauges::Gauge;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::names::{as_name, given_or, sentence};
use lamplight_scene::{say, word};

use super::{Subject, View};
use crate::protocol::alerts::State;
use crate::protocol::history::Seen;
use crate::protocol::{INDEX, PAGER, PROMETHEUS, Role};
use crate::scene::charts;

fn about_index(view: &View, write: &dyn Fn(&str) -> String) -> String {
    let usual = as_name(word!(view.lang, "the index", "索引"));
    sentence(view.names, &|names| write(&given_or(INDEX, names, &usual)))
}

fn logs(view: &View) -> (String, Tone) {
    let lang = view.lang;
    let ledger = &view.cluster.monitor().ledger;
    // The ledger counts these as lost only once their server restarts. A batch in flight can still save some.
    let wiped = ledger.in_transit.iter().filter(|(server, ..)| view.cluster.node(*server).is_none()).count();
    let text = match (ledger.lost, ledger.duplicates) {
        (0, 0) if wiped > 0 && !view.options.log_spool => say!(
            lang,
            "A crash wiped {wiped} unindexed line{}",
            "崩溃清掉了 {wiped} 行尚未存入索引的日志{:.0}",
            plural(wiped as u64)
        ),
        (0, 0) if !view.is_running(INDEX) && view.cluster.now_us() > 0 => {
            let text = about_index(view, &|index| {
                say!(lang, "{index} is not running, so new lines must wait", "{index}未运行，新日志只能等待")
            });
            return (text, Tone::Plain);
        }
        (0, 0) => {
            return (
                say!(lang, "Shipping has not lost or duplicated a line", "日志采集没有丢失，也没有重复"),
                Tone::Plain,
            );
        }
        (lost, 0) => about_index(view, &|index| {
            say!(
                lang,
                "{lost} line{} got lost before reaching {index}",
                "{lost} 行日志在到达{index}前丢失{:.0}",
                plural(lost)
            )
        }),
        (0, copies) => about_index(view, &|index| {
            say!(
                lang,
                "{index} has stored {copies} duplicate line{}",
                "{index}存入了 {copies} 行重复日志{:.0}",
                plural(copies)
            )
        }),
        (lost, copies) => say!(
            lang,
            "Shipping lost {lost} line{} and duplicated {copies}",
            "日志丢失 {lost} 行，重复 {copies} 行{:.0}",
            plural(lost)
        ),
    };
    (text, Tone::Bad)
}

/// The ends of the seconds in which a real latency was above the alert's threshold.
fn too_slow(view: &View, gauge: &Gauge) -> Vec<u64> {
    let [_, Some(threshold_us)] = view.history.thresholds else { return Vec::new() };
    let samples = gauge.samples(view.cluster.now_us());
    samples
        .filter(|(at_us, us)| *at_us >= view.from_us && *us > Some(threshold_us))
        .map(|(at_us, _)| at_us)
        .collect()
}

/// Whether latency was too high at a time when Prometheus had no value for it.
fn has_missed_latency(view: &View) -> bool {
    too_slow(view, &view.history.mean_latency_us).into_iter().any(|at_us| {
        matches!(
            view.seen().take_while(|seen| seen.at_us <= at_us).last(),
            Some(Seen { values: [_, None], failed: Some(1..), .. })
        )
    })
}

fn paged(view: &View, at_us: u64) -> (String, Tone) {
    let lang = view.lang;
    let began_us =
        view.history.episodes.open.iter().map(|it| it.from_us).min().filter(|from_us| *from_us < at_us);
    let text = match began_us.map(|from_us| (at_us - from_us + 500_000) / 1_000_000) {
        _ if view.history.seen.last().is_some_and(|seen| seen.failed > Some(0))
            && view.servers().all(|node| view.is_running(node)) =>
        {
            say!(
                lang,
                "The engineer was paged; running servers cannot be scraped",
                "已通知工程师：服务器在运行，却抓取不到"
            )
        }
        Some(seconds) => {
            say!(lang, "The page came {seconds} s after the fault began", "故障开始 {seconds} 秒后发出通知")
        }
        None if view.history.pages == 1 => say!(lang, "The alert caused a single page", "告警只引起一次通知"),
        None => say!(lang, "The on-call engineer was paged", "已通知值班工程师"),
    };
    (text, Tone::Plain)
}

fn metrics(view: &View, shows_alerts: bool) -> (String, Tone) {
    let lang = view.lang;
    let history = view.history;
    let prometheus = view.name(PROMETHEUS);
    let pages = view.pages().count();
    let last = history.seen.last().copied().unwrap_or_default();
    let has_alerted = view.seen().any(|seen| seen.state != State::Inactive);
    let [rate, _] = last.values;
    let faulty =
        Vec::from_iter(view.servers().filter(|node| history.episodes.open.iter().any(|it| it.node == *node)));
    if !view.is_running(PROMETHEUS) && view.cluster.now_us() > 0 {
        let since_us = history.episodes.open.iter().find(|it| it.node == PROMETHEUS).map(|it| it.from_us);
        let pager = view.cluster.node(PAGER).map(|node| &node.role);
        if matches!(pager, Some(Role::Pager(pager)) if pager.misses_prometheus) {
            (
                say!(
                    lang,
                    "{prometheus} is silent, so the watchdog paged",
                    "{prometheus} 没有消息，看门狗已发出通知"
                ),
                Tone::Plain,
            )
        } else if history.paged_us.back().copied() > since_us {
            (
                say!(
                    lang,
                    "{prometheus} is silent, and a page went out",
                    "{prometheus} 没有消息，已发出通知"
                ),
                Tone::Plain,
            )
        } else {
            (
                say!(
                    lang,
                    "{prometheus} is silent, but nobody is paged",
                    "{prometheus} 没有消息，却无人收到通知"
                ),
                Tone::Bad,
            )
        }
    } else if rate.is_some_and(|rate| rate < 0) {
        (say!(lang, "{prometheus} reports a negative rate", "{prometheus} 算出了负的速率"), Tone::Bad)
    } else if history.counter_resets > 0 && view.options.break_rules.ignore_counter_resets {
        (say!(lang, "rate() read a counter reset as a drop", "rate() 把计数器重置当成下降"), Tone::Bad)
    } else if pages > 1 {
        let span_us = view.pages().max().unwrap_or_default() - view.pages().min().unwrap_or_default();
        let within_s = span_us.div_ceil(1_000_000).max(1);
        (
            say!(
                lang,
                "The engineer was paged {pages} times in {within_s} s",
                "{within_s} 秒内通知了 {pages} 次"
            ),
            Tone::Bad,
        )
    } else if let Some(at_us) =
        view.pages().last().filter(|_| history.paged_us.len() == 1 || last.state == State::Firing)
    {
        paged(view, at_us)
    } else if last.state == State::Firing {
        (say!(lang, "An alert is firing", "有告警正在触发"), Tone::Bad)
    } else if last.state == State::Pending {
        (say!(lang, "An alert is pending, and does not page yet", "告警处于待定状态，尚不通知"), Tone::Leader)
    } else if has_missed_latency(view) {
        (say!(lang, "Failed scrapes hid the high latency", "抓取失败掩盖了高延迟"), Tone::Bad)
    } else if last.failed > Some(0) {
        (say!(lang, "Scrapes fail, so data is missing", "抓取失败，数据缺失"), Tone::Bad)
    } else if !has_alerted
        && charts::shows_tail(view.options, history)
        && !too_slow(view, &history.max_latency_us).is_empty()
    {
        (say!(lang, "Some requests were too slow, yet no alert fired", "部分请求过慢，却没有告警"), Tone::Bad)
    } else if history.counter_resets > 0 {
        (
            say!(lang, "A counter was reset; rate() allows for it", "计数器曾被重置，rate() 会予以修正"),
            Tone::Good,
        )
    } else if shows_alerts && let count @ 2.. = faulty.len() {
        (
            say!(
                lang,
                "No alert is firing, although {count} servers have faults",
                "{count} 台服务器有故障，却没有告警触发"
            ),
            Tone::Plain,
        )
    } else if shows_alerts && let Some(server) = faulty.first() {
        let name = view.name(*server);
        (
            say!(lang, "No alert is firing, although {name} has a fault", "{name} 有故障，却没有告警触发"),
            Tone::Plain,
        )
    } else if last.failed.is_none() {
        (say!(lang, "{prometheus} is waiting for samples", "{prometheus} 正在等待样本"), Tone::Plain)
    } else if view.subject == Subject::Traffic
        && let Some(rate) = rate.filter(|it| *it < charts::MILLIONTHS_MAX)
    {
        let rate = (rate + 500_000) / 1_000_000;
        (
            say!(
                lang,
                "{prometheus} estimates the traffic at {rate} per second",
                "{prometheus} 估算的流量为每秒 {rate} 个"
            ),
            Tone::Plain,
        )
    } else if !shows_alerts {
        (say!(lang, "The last scrapes succeeded", "上次抓取成功"), Tone::Plain)
    } else {
        (
            say!(lang, "The last scrapes succeeded, and no alert is firing", "上次抓取成功，没有告警触发"),
            Tone::Plain,
        )
    }
}

pub(super) fn headline(view: &View, shows_alerts: bool) -> (String, Tone) {
    let (text, tone) = if view.subject == Subject::Logs { logs(view) } else { metrics(view, shows_alerts) };
    (say!(view.lang, "{text}.", "{text}。"), tone)
}

/// What the time from the oldest fault that still lasts to the only page was spent on.
pub(super) fn delay(view: &View) -> Option<String> {
    let began_us = view.history.episodes.open.iter().map(|it| it.from_us).min()?;
    let paged_us = view.pages().last().filter(|_| view.history.pages == 1)?;
    let noticed_us =
        view.seen().filter(|it| it.at_us <= paged_us && it.state == State::Inactive).last()?.at_us
            + view.options.scrape_interval_us;
    let seconds = |us: u64| (us + 500_000) / 1_000_000;
    let noticing = seconds(noticed_us.checked_sub(began_us)?);
    let pending = seconds(paged_us.checked_sub(began_us)?).checked_sub(noticing).filter(|it| *it > 0)?;
    let prometheus = view.name(PROMETHEUS);
    Some(say!(
        view.lang,
        "{prometheus} took {noticing} s to notice, and then the alert waited {pending} s.",
        "{noticing} 秒后才发现，告警又等了 {pending} 秒。"
    ))
}
