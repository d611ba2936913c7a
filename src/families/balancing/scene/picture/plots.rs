//! The charts of rates, latency and queues. Their titles say what the newest values mean.

use std::collections::BTreeMap;

use lamplight_protocol::gauges::Gauge;
use lamplight_scene::chart::{Chart, Series};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Label, Plot, Threshold};
use lamplight_scene::{say, word};

use super::{View, duration, servers};
use crate::protocol::episodes::{Condition, Episode};
use crate::protocol::metrics::window;
use crate::scene::charts::{self, WINDOW_US, seconds, summarized};

/// A threshold that is more than this many times the highest value would flatten the lines, and is left out.
const THRESHOLD_REACH: i64 = 4;
/// The time axis grows from this length to the whole window.
const AXIS_US_MIN: u64 = 4_000_000;
/// A queue of this length beside an empty one shows that the load is uneven.
const LONG_QUEUE: u32 = 6;

/// The faults and spikes since `left_us`. Servers that had the same fault at the same time share a period.
pub(super) fn periods(view: &View, left_us: u64) -> Vec<(u64, u64, Tone, String)> {
    let (lang, now_us) = (view.lang, view.cluster.now_us());
    let episodes = &view.cluster.monitor().metrics().episodes;
    let all = episodes.finished.iter().copied().chain(episodes.open.iter().map(|episode| (*episode, now_us)));
    let mut groups: Vec<(Episode, u64, usize)> = Vec::new();
    for (episode, to_us) in all.filter(|(episode, to_us)| *to_us > left_us.max(episode.from_us)) {
        let key = |it: &Episode| (it.condition, it.from_us, it.node.0 > view.options.balancers);
        match groups
            .iter_mut()
            .find(|(other, end_us, _)| key(other) == key(&episode) && key(other).2 && *end_us == to_us)
        {
            Some((.., count)) => *count += 1,
            None => groups.push((episode, to_us, 1)),
        }
    }
    let period = |(episode, to_us, count): (Episode, u64, usize)| {
        let who = if count == 1 {
            view.name(episode.node)
        } else {
            say!(lang, "{count} servers", "{count} 个服务器")
        };
        let text = match episode.condition {
            Condition::Spike => say!(lang, "raised load", "负载升高"),
            Condition::Crashed => say!(lang, "{who} down", "{who} 宕机"),
            Condition::Paused => say!(lang, "{who} paused", "{who} 暂停"),
            Condition::Stopped => say!(lang, "{who} stopped", "{who} 停止"),
            Condition::Failing => say!(lang, "{who} failing", "{who} 出错"),
            Condition::NotReady => say!(lang, "{who} failing checks", "{who} 检查未通过"),
            Condition::Slow => say!(lang, "{who} slow", "{who} 变慢"),
        };
        (episode.from_us.max(left_us), to_us, Tone::Absent, text)
    };
    groups.sort_by_key(|(episode, ..)| episode.from_us);
    groups.into_iter().map(period).collect()
}

fn plot(view: &View, series: Vec<Series>, threshold: Threshold) -> Plot {
    let highest = series.iter().flat_map(|it| &it.points).filter_map(|(_, value)| *value).max();
    let is_near = highest.is_some_and(|highest| threshold.value <= highest.saturating_mul(THRESHOLD_REACH));
    let mut chart = Chart::new("", view.cluster.now_us(), WINDOW_US, series);
    chart.to_us = view.cluster.now_us().max(AXIS_US_MIN);
    chart.periods = periods(view, chart.from_us);
    Plot { thresholds: is_near.then_some(threshold).into_iter().collect(), ..Plot::new(chart) }
}

fn is_after_spike(view: &View) -> bool {
    let episodes = &view.cluster.monitor().metrics().episodes;
    let is_spike = |episode: &Episode| episode.condition == Condition::Spike;
    episodes
        .finished
        .iter()
        .any(|(episode, to_us)| is_spike(episode) && to_us + WINDOW_US > view.cluster.now_us())
        && !episodes.open.iter().any(is_spike)
}

fn rates(view: &View) -> Plot {
    let (lang, cluster, recent) = (view.lang, view.cluster, view.recent);
    let series = vec![
        summarized(cluster, word!(lang, "requests", "请求"), Tone::Member, |it| Some(it.offered)),
        summarized(cluster, word!(lang, "successes", "成功"), Tone::Good, |it| Some(it.goodput)),
        summarized(cluster, word!(lang, "attempts", "尝试"), Tone::Contender, |it| Some(it.attempts))
            .dashed(),
    ];
    let capacity = servers::capacity(view);
    let is_normal = capacity.abs_diff(charts::capacity(view.options, cluster.setup().nodes)) <= 1;
    let label =
        if is_normal { say!(lang, "capacity", "容量") } else { say!(lang, "capacity now", "当前容量") };
    let title = match recent.success_percent {
        _ if u64::from(recent.offered) > capacity => say!(lang, "Requests exceed capacity", "请求超出容量"),
        _ if u64::from(recent.attempts) > capacity
            && view.settings.retries > 0
            && view.options.hedge_us == 0 =>
        {
            if is_after_spike(view) {
                say!(lang, "The spike is over, but retries go on", "高峰已过，重试仍在继续")
            } else {
                say!(lang, "Retries push load above capacity", "重试使负载超出容量")
            }
        }
        Some(100) if view.has_new_failure() => say!(lang, "A request has just failed", "刚刚有请求失败"),
        Some(100) if recent.goodput * 10 < recent.offered * 9 => {
            say!(lang, "None fail, but some are still waiting", "没有失败，但部分请求仍在等待")
        }
        None => say!(lang, "Traffic", "流量"),
        Some(0) if recent.goodput == 0 => say!(lang, "No request succeeds", "没有请求成功"),
        Some(100) => say!(lang, "No failure in the last 2 s", "最近 2 秒没有失败"),
        Some(percent) => {
            say!(lang, "{}% of finished requests failed", "已结束的请求中 {}% 失败", 100 - percent)
        }
    };
    Plot {
        title: title.into(),
        subtitle: Label::or(
            word!(lang, "2 s average; a success counts when it finishes", "2 秒平均值；成功在完成时才计入"),
            word!(lang, "2 s average", "2 秒平均值"),
        ),
        unit: "/s".to_owned(),
        ..plot(view, series, Threshold { value: capacity as i64, label, tone: Tone::Plain })
    }
}

fn latency(view: &View) -> Plot {
    let (lang, metrics, now_us) = (view.lang, view.cluster.monitor().metrics(), view.cluster.now_us());
    let line = |label, tone, gauge: &Gauge| {
        Series::new(label, tone, seconds(now_us).map(|at_us| (at_us, gauge.latest(at_us))))
    };
    let wait_ms = |at_us| {
        let begun: u64 = window(&metrics.begun, at_us).sum();
        window(&metrics.waited_us, at_us).sum::<u64>().checked_div(begun * 1_000).map(|ms| ms as i64)
    };
    let timeout_ms = (view.settings.timeout_us / 1_000) as i64;
    let spread = metrics
        .p99_ms
        .latest(now_us)
        .zip(metrics.p50_ms.latest(now_us))
        .and_then(|(p99, p50)| p99.checked_div(p50));
    let p99_ms = metrics.p99_ms.latest(now_us);
    // The percentiles cover only successes, which are few or none once waits exceed the timeout.
    let is_wait_only = wait_ms(now_us) > Some(timeout_ms);
    let series = if is_wait_only {
        let waits = seconds(now_us).map(|at_us| (at_us, wait_ms(at_us)));
        vec![Series::new(word!(lang, "mean wait", "平均排队"), Tone::Bad, waits)]
    } else {
        vec![
            line(word!(lang, "slowest 1%:", "最慢 1%："), Tone::Plain, &metrics.p99_ms),
            line(word!(lang, "median", "中位数"), Tone::Member, &metrics.p50_ms),
        ]
    };
    let beaten_ms = servers::slow_service_ms(view).filter(|slow_ms| {
        metrics.hedges > 0
            && view.recent.attempts > view.recent.offered
            && view.recent.success_percent == Some(100)
            && p99_ms.is_some_and(|ms| ms < *slow_ms)
    });
    let title = match (spread, beaten_ms) {
        _ if is_wait_only => {
            say!(lang, "Queue waits exceed the timeout", "排队时间超过超时时间")
        }
        (_, Some(ms)) => say!(lang, "Hedges beat the slow server's {ms} ms", "对冲快于慢服务器的 {ms} ms"),
        (Some(times @ 3..), _) => {
            say!(lang, "The slowest take {times}× the median", "最慢请求的耗时是中位数的 {times} 倍")
        }
        _ => say!(lang, "Latency", "延迟"),
    };
    let threshold = Threshold { value: timeout_ms, label: say!(lang, "timeout", "超时"), tone: Tone::Bad };
    let what = if is_wait_only {
        word!(lang, "time in a server's queue, in ms", "在服务器队列中的时间（ms）")
    } else {
        word!(lang, "response time of successful requests, in ms", "成功请求的响应时间（ms）")
    };
    let mut plot = plot(view, series, threshold);
    let slow_ms = servers::slow_service_ms(view).filter(|_| view.options.hedge_us > 0);
    let label = say!(lang, "slow server", "慢服务器");
    plot.thresholds.extend(slow_ms.map(|value| Threshold { value, label, tone: Tone::Bad }));
    let subtitle = Label::or(what, "");
    Plot { title: title.into(), subtitle, unit: " ms".to_owned(), ..plot }
}

fn queues(view: &View) -> Plot {
    let (lang, now_us) = (view.lang, view.cluster.now_us());
    let queued = |node| view.cluster.node(node)?.queued();
    let mut samples: BTreeMap<u64, Vec<i64>> = BTreeMap::new();
    for (_, gauge) in &view.cluster.monitor().metrics().server_queues {
        for (at_us, length) in gauge.samples(now_us).filter(|(at_us, _)| at_us + WINDOW_US >= now_us) {
            samples.entry(at_us).or_default().extend(length);
        }
    }
    // The lines end at the present, so that they agree with the cards.
    samples.insert(now_us, view.servers().filter_map(queued).map(i64::from).collect());
    let line = |label, tone, pick: fn(i64, i64) -> i64| {
        let points = samples.iter().map(|(at_us, lengths)| (*at_us, lengths.iter().copied().reduce(pick)));
        Series::new(label, tone, points)
    };
    let series = vec![
        line(word!(lang, "longest", "最长"), Tone::Contender, i64::max),
        line(word!(lang, "shortest", "最短"), Tone::Member, i64::min),
    ];
    let lengths = view.servers().filter_map(queued);
    let title = if lengths.clone().max() >= Some(LONG_QUEUE) && lengths.min() == Some(0) {
        word!(lang, "Stale load reports, uneven queues", "负载报告过时，队列长短不均")
    } else {
        word!(lang, "Queue lengths", "队列长度")
    };
    let every = duration(view.options.check_us);
    let subtitle = Label::or(
        say!(lang, "live queues; balancers poll every {every}", "实时队列长度；均衡器每 {every} 查询一次"),
        word!(lang, "queue lengths", "队列长度"),
    );
    let full = Threshold {
        value: view.options.queue_capacity.into(),
        label: say!(lang, "full at", "上限"),
        tone: Tone::Bad,
    };
    Plot { title: title.into(), subtitle, ..plot(view, series, full) }
}

/// The more important chart first, since a phone shows only that. Some options rarely fail a request, and show only in
/// its latency.
pub(super) fn plots(view: &View) -> [Plot; 2] {
    let options = view.options;
    let is_patient = options.timeout_us >= options.service_us * u64::from(options.queue_capacity + 1) * 2;
    if options.load_reports && !view.cluster.monitor().metrics().server_queues.is_empty() {
        [queues(view), latency(view)]
    } else if is_patient || options.hedge_us > 0 || options.slots > 1 {
        [latency(view), rates(view)]
    } else {
        [rates(view), latency(view)]
    }
}
