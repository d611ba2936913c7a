//! The charts of a run under load.

use lamplight_protocol::load::Distribution;
use lamplight_scene::chart::{Chart, Series};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Plot, Threshold};
use lamplight_scene::{say, word};
use lamplight_sim::Intervention;

use super::{CHART_NAME_CHARS_MAX, Moment, brief_name, database};
use crate::protocol::Operation;
use crate::protocol::history::Outage;
use crate::protocol::statistics::{INTERVAL_US, Meter};
use crate::scene::load::{WINDOW_US, samples};

type Points = Vec<(u64, Option<i64>)>;

/// A burst must show before its interval ends. So the last point is a sliding window: the open interval, and the share
/// of the previous one that completes it.
fn rates(meter: &Meter, now_us: u64) -> Points {
    let mut points = samples(&meter.rate, now_us);
    let elapsed_us = now_us % INTERVAL_US;
    if elapsed_us > 0 {
        let [previous, open] =
            [now_us, now_us + INTERVAL_US].map(|at_us| meter.rate.latest(at_us).unwrap_or(0));
        points.push((now_us, Some(open + previous * (INTERVAL_US - elapsed_us) as i64 / INTERVAL_US as i64)));
    }
    points
}

fn plot(moment: &Moment, title: &str, series: Vec<Series>) -> Plot {
    let lang = moment.lang;
    let now_us = moment.cluster.now_us();
    let period = |&Outage { node, from_us, to_us }: &Outage| {
        let text = say!(lang, "{} down", "{} 宕机", brief_name(moment, node));
        (from_us, to_us.unwrap_or(now_us), Tone::Bad, text)
    };
    // The window grows with a short run, so that its first seconds are not squeezed into a corner.
    let window_us = (now_us + now_us / 8).clamp(WINDOW_US / 4, WINDOW_US);
    let mut chart = Chart::new(title, now_us, window_us, series);
    let periods = moment.cluster.monitor().history.outages.iter().map(period);
    chart.periods = periods.filter(|(_, to_us, ..)| *to_us >= chart.from_us).collect();
    Plot::new(chart)
}

/// Whether the scenario is about slow reads. Otherwise their chart would mislead, since it omits those that are stuck.
fn is_about_latency(moment: &Moment) -> bool {
    let stops = |act: &_| matches!(act, &Intervention::Operation { operation: Operation::Stop, .. });
    moment.options().service != Distribution::Constant
        || moment.cluster.setup().script.iter().any(|it| stops(&it.act))
}

/// The chart of reads, and that of either the database's queue or latency, with their part names. A narrow stage keeps the first.
pub(super) fn all(moment: &Moment) -> [(&'static str, Block); 2] {
    let lang = moment.lang;
    let now_us = moment.cluster.now_us();
    let options = moment.options();
    let statistics = &moment.cluster.monitor().statistics;
    let station = database::running(moment).map(|database| &database.station);

    let arrivals =
        moment.brief_name(database::id(moment), CHART_NAME_CHARS_MAX, word!(lang, "database", "到达数据库"));
    let series = vec![
        Series::new(word!(lang, "apps", "应用发起"), Tone::Plain, rates(&statistics.reads_begun, now_us))
            .dashed(),
        Series::new(&arrivals, Tone::Member, rates(&statistics.database_reads, now_us)),
    ];
    let mut reads = plot(moment, word!(lang, "Reads", "读取"), series);
    reads.unit = "/s".to_owned();
    let query_us =
        options.query_us * u64::from(station.map_or(100, |station| station.slowdown_percent())) / 100;
    let capacity = (u64::from(options.slots) * 1_000_000 / query_us.max(1)) as i64;
    let label = say!(lang, "database max", "数据库上限");
    reads.thresholds.push(Threshold { value: capacity, label, tone: Tone::Bad });

    let mut lengths = samples(&statistics.queue, now_us);
    lengths.push((now_us, Some(station.map_or(0, |station| station.queue().len() as i64))));
    let series = vec![Series::new(word!(lang, "waiting", "排队"), Tone::Member, lengths)];
    let mut queue = plot(moment, word!(lang, "Database queue", "数据库队列"), series);
    let label = say!(lang, "full at", "上限");
    queue.thresholds.push(Threshold { value: options.queue_capacity.into(), label, tone: Tone::Bad });

    if !is_about_latency(moment) {
        return [("read-chart", reads.block()), ("queue-chart", queue.block())];
    }

    let series = vec![
        Series::new(word!(lang, "median", "中位数"), Tone::Member, samples(&statistics.read_p50, now_us)),
        Series::new(
            word!(lang, "slowest 1%:", "最慢 1%："),
            Tone::Contender,
            samples(&statistics.read_p99, now_us),
        ),
    ];
    let title = word!(lang, "Response time", "响应时间");
    let latency = Plot { unit: " ms".to_owned(), ..plot(moment, title, series) };
    [("latency-chart", latency.block()), ("read-chart", reads.block())]
}
