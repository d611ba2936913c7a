//! Charts of what monitoring sees (solid lines) beside what really happened (dashed).

use lamplight_protocol::gauges::Gauge;
use lamplight_scene::chart::{Chart, Series};
use lamplight_scene::model::Tone;
use lamplight_scene::{Lang, word};
use lamplight_sim::Cluster;

use crate::protocol::alerts::State;
use crate::protocol::history::History;
use crate::protocol::promql::Expr;
use crate::protocol::{Monitoring, Options};

pub(super) const WINDOW_US: u64 = 30_000_000;
/// Values beyond this, such as infinity, leave a gap.
pub(super) const MILLIONTHS_MAX: i64 = 1 << 50;

/// Whether the slowest requests are the subject. Otherwise their line would only flatten the others.
pub(super) fn shows_tail(options: &Options, history: &History) -> bool {
    options.tail_percent > 0 || matches!(*history.queries, [_, Some(Expr::Quantile(..))])
}

/// When a rule was pending or firing.
pub(super) fn periods(
    history: &History,
    from_us: u64,
    now_us: u64,
    lang: Lang,
) -> Vec<(u64, u64, Tone, String)> {
    let mut changes: Vec<(u64, State)> =
        history.seen.iter_from(history.seen.start()).map(|seen| (seen.at_us, seen.state)).collect();
    changes.dedup_by_key(|(_, state)| *state);
    let ends = changes.iter().skip(1).map(|(at_us, _)| *at_us).chain([now_us]);
    let periods = changes
        .iter()
        .zip(ends)
        .filter(|((_, state), end_us)| *state != State::Inactive && *end_us > from_us);
    periods
        .map(|(&(start_us, state), end_us)| {
            let (_, text, tone) = super::facts::state(state, lang);
            (start_us.max(from_us), end_us, tone, text.to_owned())
        })
        .collect()
}

pub(super) fn charts(cluster: &Cluster<Monitoring>, lang: Lang) -> Vec<Chart> {
    let (history, ledger, now_us) = (&cluster.monitor().history, &cluster.monitor().ledger, cluster.now_us());
    let (options, from_us) = (&cluster.setup().options, now_us.saturating_sub(WINDOW_US));
    let line = |label, tone, gauge: &Gauge, unit: i64| {
        let recent = gauge.samples(now_us).filter(|(at_us, _)| *at_us >= from_us);
        Series::new(label, tone, recent.map(|(at_us, value)| (at_us, value.map(|value| value / unit))))
    };
    // `unit` is the number of millionths in one step of the chart's values.
    let panel = |title, query: usize, unit: i64, mut series: Vec<Series>| {
        let scaled = |value: Option<&Option<i64>>| {
            Some(value.copied()?.filter(|it| (-MILLIONTHS_MAX..MILLIONTHS_MAX).contains(it))? / unit)
        };
        let seen = history.seen.iter_from(history.seen.start()).filter(|seen| seen.at_us >= from_us);
        series.push(Series::new(
            "Prometheus",
            Tone::Contender,
            seen.map(|seen| (seen.at_us, scaled(seen.values.get(query)))),
        ));
        let mut chart = Chart::new(title, now_us, WINDOW_US, series);
        chart.threshold = scaled(history.thresholds.get(query));
        chart.periods = periods(history, from_us, now_us, lang);
        chart
    };

    let real = line(word!(lang, "real", "实际"), Tone::Member, &history.responses, 1).dashed();
    let mut traffic = panel(word!(lang, "responses/s", "每秒响应数"), 0, 100_000, vec![real]);
    traffic.decimals = 1;
    let mut real = vec![
        line(word!(lang, "real mean", "实际平均"), Tone::Member, &history.mean_latency_us, 1_000).dashed(),
    ];
    if shows_tail(options, history) {
        real.insert(
            0,
            line(word!(lang, "real max", "实际最大"), Tone::Plain, &history.max_latency_us, 1_000).dashed(),
        );
    }
    let latency = panel(word!(lang, "latency, ms", "延迟（ms）"), 1, 1_000, real);

    let mut charts =
        if latency.threshold.is_some() { vec![latency, traffic] } else { vec![traffic, latency] };
    if options.logs {
        let series = vec![
            line(word!(lang, "written", "已产生"), Tone::Member, &ledger.written_gauge, 1).dashed(),
            line(word!(lang, "indexed", "已索引"), Tone::Good, &ledger.indexed_gauge, 1),
        ];
        // Without alerting rules, a run is about its logs.
        let place = if options.alerts.is_empty() { 0 } else { charts.len() };
        charts.insert(place, Chart::new(word!(lang, "log lines", "日志行数"), now_us, WINDOW_US, series));
    }
    charts
}
