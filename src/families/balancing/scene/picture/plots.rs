//! The charts of rates, latency and queues.

use std::collections::BTreeMap;

use lamplight_protocol::gauges::Gauge;
use lamplight_scene::chart::{Chart, Series};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Importance, Plot, Threshold};
use lamplight_scene::{say, word};

use super::{Moment, View, servers};
use crate::protocol::episodes::{Condition, Episode};
use crate::protocol::metrics::window;
use crate::scene::charts::{WINDOW_US, seconds, summarized};

/// A threshold that is more than this many times the highest value would flatten the lines, and is left out.
const THRESHOLD_REACH: i64 = 4;
/// The time axis grows from this length to the whole window.
const AXIS_US_MIN: u64 = 4_000_000;

#[derive(Clone, Copy)]
enum Kind {
    Rates,
    Latency,
    Queues,
}

impl Kind {
    fn part(self) -> &'static str {
        match self {
            Kind::Rates => "rate-chart",
            Kind::Latency => "latency-chart",
            Kind::Queues => "queue-chart",
        }
    }
}

/// The faults and spikes since `left_us`. Servers that had the same fault at the same time share a period.
pub(super) fn periods(view: &View, left_us: u64) -> Vec<(u64, u64, Tone, String)> {
    let lang = view.lang;
    let now_us = view.cluster.now_us();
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
            view.brief_name(episode.node)
        } else {
            say!(lang, "{count} servers", "{count} 台服务器")
        };
        let space = if who.ends_with(|last: char| last.is_ascii()) { " " } else { "" };
        let text = match episode.condition {
            Condition::Spike => say!(lang, "raised load", "负载升高"),
            Condition::Crashed => say!(lang, "{who} down", "{who}{space}宕机"),
            Condition::Paused => say!(lang, "{who} paused", "{who}{space}暂停"),
            Condition::Stopped => say!(lang, "{who} stopped", "{who}{space}停止"),
            Condition::Failing => say!(lang, "{who} failing", "{who}{space}出错"),
            Condition::NotReady => say!(lang, "{who} failing checks", "{who}{space}检查未通过"),
            Condition::Slow => say!(lang, "{who} slow", "{who}{space}变慢"),
        };
        (episode.from_us.max(left_us), to_us, Tone::Absent, text)
    };
    groups.sort_by_key(|(episode, ..)| episode.from_us);
    groups.into_iter().map(period).collect()
}

fn plot(view: &View, title: &str, series: Vec<Series>, threshold: Threshold) -> Plot {
    let highest = series.iter().flat_map(|it| &it.points).filter_map(|(_, value)| *value).max();
    let is_near = highest.is_some_and(|highest| threshold.value <= highest.saturating_mul(THRESHOLD_REACH));
    let mut chart = Chart::new(title, view.cluster.now_us(), WINDOW_US, series);
    chart.to_us = view.cluster.now_us().max(AXIS_US_MIN);
    chart.periods = periods(view, chart.from_us);
    Plot { thresholds: is_near.then_some(threshold).into_iter().collect(), ..Plot::new(chart) }
}

fn rates(view: &View, moment: &Moment) -> Plot {
    let lang = view.lang;
    let cluster = view.cluster;
    let mut series = vec![
        summarized(cluster, word!(lang, "requests", "请求"), Tone::Member, |it| Some(it.offered)),
        summarized(cluster, word!(lang, "successes", "成功"), Tone::Good, |it| Some(it.goodput)),
    ];
    if moment.shows("attempts") {
        let label = word!(lang, "attempts", "尝试");
        series.push(summarized(cluster, label, Tone::Contender, |it| Some(it.attempts)).dashed());
    }
    let label = say!(lang, "capacity", "容量");
    let capacity = Threshold { value: servers::capacity(view) as i64, label, tone: Tone::Plain };
    plot(view, word!(lang, "Per second", "速率（个/秒）"), series, capacity)
}

fn latency(view: &View, moment: &Moment) -> Plot {
    let lang = view.lang;
    let metrics = view.cluster.monitor().metrics();
    let now_us = view.cluster.now_us();
    let line = |label, tone, gauge: &Gauge| {
        Series::new(label, tone, seconds(now_us).map(|at_us| (at_us, gauge.latest(at_us))))
    };
    let wait_ms = |at_us| {
        let begun: u64 = window(&metrics.begun, at_us).sum();
        window(&metrics.waited_us, at_us).sum::<u64>().checked_div(begun * 1_000).map(|ms| ms as i64)
    };
    let timeout_ms = (view.settings.timeout_us / 1_000) as i64;
    let mut series = vec![
        line(word!(lang, "slowest 1%:", "最慢 1%："), Tone::Plain, &metrics.p99_ms),
        line(word!(lang, "median", "中位数"), Tone::Member, &metrics.p50_ms),
    ];
    // The percentiles cover only successes, which are few or none once waits exceed the timeout.
    let options = view.options;
    if options.service_us * u64::from(options.queue_capacity)
        > view.settings.timeout_us * u64::from(options.slots)
    {
        let waits = seconds(now_us).map(|at_us| (at_us, wait_ms(at_us)));
        series.push(Series::new(word!(lang, "mean wait", "平均排队"), Tone::Leader, waits));
    }
    let threshold = Threshold { value: timeout_ms, label: say!(lang, "timeout", "超时"), tone: Tone::Bad };
    let mut plot = plot(view, word!(lang, "Latency, ms", "延迟（ms）"), series, threshold);
    if !moment.shows("timeout") {
        plot.thresholds.clear();
    }
    let slow_ms = servers::slow_service_ms(view).filter(|_| view.options.hedge_us > 0);
    let label = say!(lang, "slow server", "慢服务器");
    plot.thresholds.extend(slow_ms.map(|value| Threshold { value, label, tone: Tone::Bad }));
    plot
}

fn queues(view: &View) -> Plot {
    let lang = view.lang;
    let now_us = view.cluster.now_us();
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
    let full = Threshold {
        value: view.options.queue_capacity.into(),
        label: say!(lang, "full at", "上限"),
        tone: Tone::Bad,
    };
    plot(view, word!(lang, "Queues", "队列长度"), series, full)
}

/// The most important chart first, since a phone shows only that. Some options rarely fail a request, and show only in
/// its latency.
fn ranking(view: &View) -> [Kind; 3] {
    let options = view.options;
    let is_patient = options.timeout_us >= options.service_us * u64::from(options.queue_capacity + 1) * 2;
    if options.load_reports && !view.cluster.monitor().metrics().server_queues.is_empty() {
        [Kind::Queues, Kind::Latency, Kind::Rates]
    } else if is_patient || options.hedge_us > 0 || options.slots > 1 {
        [Kind::Latency, Kind::Rates, Kind::Queues]
    } else {
        [Kind::Rates, Kind::Latency, Kind::Queues]
    }
}

/// A chart for each of `places`, and any other that a lesson has chosen.
pub(super) fn blocks(view: &View, moment: &Moment, places: &[Importance]) -> Vec<Block> {
    let block = |(rank, kind): (usize, Kind)| {
        let chosen = moment.is_chosen(kind.part()).then_some(Importance::Essential);
        let importance = places.get(rank).copied().or(chosen)?;
        let plot = match kind {
            Kind::Rates => rates(view, moment),
            Kind::Latency => latency(view, moment),
            Kind::Queues => queues(view),
        };
        Some(moment.part(kind.part(), Block { importance, ..plot.block() }))
    };
    ranking(view).into_iter().enumerate().filter_map(block).collect()
}
