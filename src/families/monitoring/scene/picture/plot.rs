//! The chart of what really happened (dashed) and what monitoring reported (solid).

use lamplight_protocol::NodeId;
use lamplight_protocol::gauges::Gauge;
use lamplight_scene::chart::{Chart, Series};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Label, Plot, Threshold};
use lamplight_scene::{say, word};

use super::{Subject, View, timeline};
use crate::protocol::alerts::State;
use crate::protocol::episodes::{Condition, Episode};
use crate::protocol::history::Seen;
use crate::protocol::ledger::INTERVAL_US;
use crate::protocol::options::FIRST_SERVER;
use crate::protocol::promql::Expr;
use crate::protocol::{Name, PROMETHEUS};
use crate::scene::charts::{self, MILLIONTHS_MAX, WINDOW_US};
use crate::scene::facts;

/// How many Latin characters fit across the narrowest chart.
const NARROW_LABEL_WIDTH: usize = 28;

/// The faults of some nodes on the time axis. Servers that had the same fault at the same time share a period.
pub(super) fn faults(view: &View, includes: fn(NodeId) -> bool) -> Vec<(u64, u64, Tone, String)> {
    let lang = view.lang;
    let episodes = &view.history.episodes;
    let now_us = view.cluster.now_us();
    let all = episodes.finished.iter().copied().chain(episodes.open.iter().map(|episode| (*episode, now_us)));
    let all = all.filter(|(episode, _)| includes(episode.node));
    let mut groups: Vec<(Episode, u64, usize)> = Vec::new();
    for (episode, to_us) in all.filter(|(episode, to_us)| *to_us > view.from_us.max(episode.from_us)) {
        let key = |it: &Episode| (it.condition, it.from_us, it.node.0.min(FIRST_SERVER));
        match groups.iter_mut().find(|(other, end_us, _)| key(other) == key(&episode) && *end_us == to_us) {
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
        let text = match episode.condition {
            Condition::Crashed => say!(lang, "{who} down", "{who} 宕机"),
            Condition::Paused => say!(lang, "{who} paused", "{who} 暂停"),
            Condition::Slow => say!(lang, "{who} slow", "{who} 变慢"),
        };
        (episode.from_us.max(view.from_us), to_us, Tone::Absent, text)
    };
    groups.into_iter().map(period).collect()
}

/// A gray period that starts under the label of another would have none. It joins that label if there is `room`, in
/// Latin characters. Otherwise it is left out.
fn share_labels(view: &View, periods: &mut Vec<(u64, u64, Tone, String)>, room: usize) {
    let width = |text: &str| text.chars().map(|it| if it.is_ascii() { 1 } else { 2 }).sum::<usize>();
    let character_us = (view.to_us - view.from_us) / room as u64;
    let mut kept: Vec<(u64, u64, Tone, String)> = Vec::new();
    for (from_us, to_us, tone, mut text) in periods.drain(..) {
        let labeled = kept.iter_mut().rfind(|(.., tone, text)| *tone == Tone::Absent && !text.is_empty());
        if let Some((start_us, end_us, _, label)) = labeled.filter(|_| tone == Tone::Absent)
            && from_us < (*end_us).min(*start_us + width(label) as u64 * character_us)
        {
            let both = say!(view.lang, "{label}, {text}", "{label}，{text}");
            if width(&both) > room {
                continue;
            }
            *label = both;
            text.clear();
        }
        kept.push((from_us, to_us, tone, text));
    }
    *periods = kept;
}

/// `unit` is the number of the gauge's units in one of the chart's.
fn real(view: &View, label: &str, tone: Tone, gauge: &Gauge, unit: i64) -> Series {
    let samples = gauge.samples(view.cluster.now_us()).filter(|(at_us, _)| *at_us >= view.from_us);
    Series::new(label, tone, samples.map(|(at_us, value)| (at_us, value.map(|value| value / unit)))).dashed()
}

fn scaled(millionths: Option<i64>, unit: i64) -> Option<i64> {
    Some(millionths.filter(|it| (-MILLIONTHS_MAX..MILLIONTHS_MAX).contains(it))? / unit)
}

/// Adds Prometheus's line and the alert's threshold. `unit` is the number of millionths in one of the chart's units.
fn compared(
    view: &View,
    mut series: Vec<Series>,
    read: fn(&Seen) -> Option<i64>,
    threshold: Option<i64>,
    unit: i64,
) -> Plot {
    let points = view.seen().map(|seen| (seen.at_us, scaled(read(seen), unit)));
    series.push(Series::new(&view.brief_name(PROMETHEUS), Tone::Contender, points));
    let label = say!(view.lang, "threshold", "告警阈值");
    let threshold = scaled(threshold, unit).map(|value| Threshold { value, label, tone: Tone::Bad });
    let chart = Chart::new("", view.cluster.now_us(), WINDOW_US, series);
    Plot { thresholds: threshold.into_iter().collect(), ..Plot::new(chart) }
}

/// The range of a query's first range selector, such as `15s`.
fn range(query: &str) -> Option<&str> {
    Some(query.split_once('[')?.1.split_once(']')?.0).filter(|range| range.len() <= 8)
}

fn subtitle(view: &View, query: &str, what: &str) -> Label {
    let name = view.brief_name(PROMETHEUS);
    range(query).map(|range| format!("{name}: {range} {what}")).unwrap_or_default().into()
}

fn traffic(view: &View) -> Plot {
    let lang = view.lang;
    let history = view.history;
    let [threshold, _] = view.history.thresholds;
    let series = vec![real(view, word!(lang, "real", "实际"), Tone::Member, &history.responses, 1)];
    let mut plot = compared(view, series, |Seen { values: [rate, _], .. }| *rate, threshold, 100_000);
    plot.chart.decimals = 1;
    let query = &view.options.traffic_query;
    let what =
        if query.contains("rate(") { word!(lang, "rate", "速率") } else { word!(lang, "value", "值") };
    let subtitle = subtitle(view, query, what);
    Plot { title: word!(lang, "Responses/s", "每秒响应数").into(), subtitle, ..plot }
}

fn latency(view: &View) -> Plot {
    let lang = view.lang;
    let history = view.history;
    let [_, threshold] = view.history.thresholds;
    let mut series = Vec::new();
    if charts::shows_tail(view.options, history) {
        series.push(real(
            view,
            word!(lang, "real max", "实际最大"),
            Tone::Leader,
            &history.max_latency_us,
            1_000,
        ));
    }
    series.push(real(
        view,
        word!(lang, "real mean", "实际平均"),
        Tone::Member,
        &history.mean_latency_us,
        1_000,
    ));
    let query = &view.options.latency_query;
    let what = match (&*history.queries, range(query)) {
        ([_, Some(Expr::Quantile(..))], _) => word!(lang, "percentile", "百分位数"),
        (_, Some(range)) if *query == crate::protocol::options::mean_latency(range) => {
            word!(lang, "mean", "平均值")
        }
        _ => word!(lang, "value", "值"),
    };
    Plot {
        title: word!(lang, "Latency, ms", "延迟（ms）").into(),
        subtitle: subtitle(view, query, what),
        ..compared(view, series, |Seen { values: [_, latency], .. }| *latency, threshold, 1_000)
    }
}

/// The truth behind an arbitrary expression is unknown, but a ratio by status code can be compared with the rejections.
fn rule(view: &View) -> Plot {
    let lang = view.lang;
    let history = view.history;
    let now_us = view.cluster.now_us();
    let measure = history.measure.as_deref();
    let rule =
        view.options.alerts.iter().find(|rule| Some(Name::new(&rule.alert)) == measure.map(|it| it.name));
    let title = rule.map_or("", |rule| &rule.alert).into();
    let threshold = measure.map(|it| it.threshold);
    if !rule.is_some_and(|rule| rule.expr.contains("code=~\"5") && rule.expr.contains(") / ")) {
        let mut plot = compared(view, Vec::new(), |seen| seen.measured, threshold, 10_000);
        plot.chart.decimals = 2;
        return Plot { title, ..plot };
    }
    let share = |(at_us, all): (u64, Option<i64>)| {
        (
            at_us,
            history.rejections.latest(at_us).zip(all).and_then(|(some, all)| (some * 1_000).checked_div(all)),
        )
    };
    let points = history.responses.samples(now_us).filter(|(at_us, _)| *at_us >= view.from_us).map(share);
    let series = vec![Series::new(word!(lang, "real errors", "实际错误"), Tone::Member, points).dashed()];
    let mut plot = compared(view, series, |seen| seen.measured, threshold, 1_000);
    plot.chart.decimals = 1;
    Plot { title, unit: "%".to_owned(), ..plot }
}

fn logs(view: &View) -> Plot {
    let lang = view.lang;
    let ledger = &view.cluster.monitor().ledger;
    let mut written = real(view, word!(lang, "written", "已产生"), Tone::Member, &ledger.written_gauge, 1);
    let mut stored = real(view, word!(lang, "stored", "已存储"), Tone::Good, &ledger.indexed_gauge, 1);
    stored.dashed = false;
    // The lines end at the present, so that they agree with the cards.
    let now_us = view.cluster.now_us();
    written.points.push((now_us, Some(ledger.written as i64)));
    stored.points.push((now_us, ledger.indexed_gauge.latest(now_us + INTERVAL_US)));
    let title = word!(lang, "Log lines", "累计日志行数");
    Plot::new(Chart::new(title, now_us, WINDOW_US, vec![written, stored]))
}

/// `shows_alerts` also shades firing alerts and failed scrapes, for where no timeline shows them.
pub(super) fn plot(view: &View, shows_alerts: bool) -> Plot {
    let mut plot = match view.subject {
        Subject::Traffic => traffic(view),
        Subject::Latency => latency(view),
        Subject::Rule => rule(view),
        Subject::Logs => logs(view),
    };
    // Overlapping gray periods cannot be told apart. The gaps in Prometheus's line show its own troubles, and the
    // timeline names them.
    plot.chart.periods = faults(view, |node| node != PROMETHEUS);
    if shows_alerts {
        if plot.chart.periods.is_empty() {
            plot.chart.periods = faults(view, |node| node == PROMETHEUS);
            plot.chart.periods.extend(timeline::failures(view));
        }
        // A pending alert starts under the label of its fault, so its period would be an unexplained color.
        let alerts = charts::periods(view.history, view.from_us, view.cluster.now_us(), view.lang);
        let (_, _, firing) = facts::state(State::Firing, view.lang);
        plot.chart.periods.extend(alerts.into_iter().filter(|(_, _, tone, _)| *tone == firing));
    }
    plot.chart.periods.sort_by_key(|(from_us, ..)| *from_us);
    let room = if shows_alerts { NARROW_LABEL_WIDTH } else { 2 * NARROW_LABEL_WIDTH };
    share_labels(view, &mut plot.chart.periods, room);
    plot.chart.to_us = view.to_us;
    plot
}
