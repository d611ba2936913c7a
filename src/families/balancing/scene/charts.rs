//! The tiers with their queues, and the charts below them.

use std::ops::Range;

use lamplight_protocol::NodeId;
use lamplight_protocol::gauges::Gauge;
use lamplight_protocol::load::Job;
use lamplight_scene::chart::{Chart, Series};
use lamplight_scene::model::Tone;
use lamplight_scene::tiers::{Queue, Tier};
use lamplight_scene::{Lang, word};
use lamplight_sim::Cluster;

use super::roles;
use crate::protocol::metrics::SECOND_US;
use crate::protocol::server::Work;
use crate::protocol::{AttemptKind, Balancing, Options, Summary};

pub(super) const WINDOW_US: u64 = 20_000_000;

/// The whole seconds on a chart's time axis that have passed, in µs.
pub(super) fn seconds(now_us: u64) -> impl Iterator<Item = u64> {
    let first = now_us.saturating_sub(WINDOW_US).div_ceil(SECOND_US).max(1);
    (first..=now_us / SECOND_US).map(|second| second * SECOND_US)
}

/// A line through the summaries that the headline has shown, so that the two always agree.
pub(super) fn summarized(
    cluster: &Cluster<Balancing>,
    label: &str,
    tone: Tone,
    read: fn(Summary) -> Option<u32>,
) -> Series {
    let value = |at_us| read(cluster.monitor().metrics().summary(at_us)).map(i64::from);
    Series::new(label, tone, seconds(cluster.now_us()).map(|at_us| (at_us, value(at_us))))
}

/// Requests per second that all servers can execute at normal speed.
pub(super) fn capacity(options: &Options, nodes: u16) -> u64 {
    options.servers(nodes).len() as u64 * u64::from(options.slots) * 1_000_000 / options.service_us.max(1)
}

/// A job has the color of its message, or is red if its balancer no longer waits for it.
pub(super) fn tone(job: &Job<Work>, cluster: &Cluster<Balancing>) -> Tone {
    let Work { balancer, attempt, kind, .. } = job.work;
    let call = cluster.node(balancer).and_then(|node| node.balancer()?.calls.get(&attempt.request));
    let is_awaited =
        call.is_some_and(|call| call.attempts.iter().flatten().any(|it| it.number == attempt.number));
    match kind {
        _ if !is_awaited => Tone::Bad,
        AttemptKind::First => Tone::Member,
        AttemptKind::Retry => Tone::Contender,
        AttemptKind::Hedge => Tone::Leader,
    }
}

pub(super) fn tiers(cluster: &Cluster<Balancing>, lang: Lang) -> Vec<Tier> {
    let options = &cluster.setup().options;
    let plain = |label, nodes: Range<u16>| Tier::new(label, nodes.map(|node| (NodeId(node), None)));
    let queue = |node| match cluster.node(node).and_then(Balancing::server) {
        Some(server) => Queue::of(&server.station, |job| tone(job, cluster)),
        None => Queue::idle(options.slots, options.queue_capacity),
    };
    let servers = options.servers(cluster.setup().nodes).map(NodeId);
    vec![
        plain(word!(lang, "Source", "流量源"), 0..1),
        plain(word!(lang, "Balancers", "均衡器"), options.balancers()),
        Tier::new(word!(lang, "Servers", "服务器"), servers.map(|node| (node, Some(queue(node))))),
    ]
}

pub(super) fn charts(cluster: &Cluster<Balancing>, lang: Lang) -> Vec<Chart> {
    let (metrics, now_us, setup) = (cluster.monitor().metrics(), cluster.now_us(), cluster.setup());
    let line = |label: &str, tone, gauge: &Gauge| {
        Series::new(label, tone, gauge.samples(now_us).filter(|(at_us, _)| at_us + WINDOW_US >= now_us))
    };
    let chart = |title, series| Chart::new(title, now_us, WINDOW_US, series);
    let mut traffic = chart(
        word!(lang, "requests/s", "请求/秒"),
        vec![
            summarized(cluster, word!(lang, "attempts", "尝试"), Tone::Contender, |it| Some(it.attempts))
                .dashed(),
            summarized(cluster, word!(lang, "offered", "到达"), Tone::Member, |it| Some(it.offered)),
            summarized(cluster, word!(lang, "goodput", "成功"), Tone::Good, |it| Some(it.goodput)),
        ],
    );
    traffic.threshold = capacity(&setup.options, setup.nodes).try_into().ok();
    let latency = chart(
        word!(lang, "latency, ms", "延迟（ms）"),
        vec![
            summarized(cluster, word!(lang, "max", "最大"), Tone::Leader, |it| it.latency_max_ms).dashed(),
            summarized(cluster, word!(lang, "mean", "平均"), Tone::Member, |it| it.latency_ms),
        ],
    );
    let of_server = |(server, gauge): &(NodeId, Gauge)| {
        line(&roles::role(*server, &setup.options, lang).name, Tone::Owner(server.0), gauge)
    };
    let mut queues: Vec<Series> = metrics.server_queues.iter().map(of_server).collect();
    if queues.is_empty() {
        queues.push(line(word!(lang, "total", "合计"), Tone::Member, &metrics.total_queue));
    }
    let queues = chart(word!(lang, "queued", "排队数"), queues);
    // A phone shows only the first chart, and load reports show their effect in the queues.
    if setup.options.load_reports { vec![queues, latency, traffic] } else { vec![traffic, latency, queues] }
}
