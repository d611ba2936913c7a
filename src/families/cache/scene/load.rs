//! The time axis and the sliders of runs with open-loop load.

use std::ops::Range;

use lamplight_protocol::NodeId;
use lamplight_protocol::gauges::Gauge;
use lamplight_scene::slider::Slider;
use lamplight_scene::{Lang, word};
use lamplight_sim::{Cluster, Intervention};

use crate::protocol::options::database;
use crate::protocol::settings::Settings;
use crate::protocol::{Cache, Mode, Operation, Role};

pub(super) const WINDOW_US: u64 = 8_000_000;

/// It depends only on the setup, because the number of charts and sliders must not change during a run.
pub(super) fn has_load(cluster: &Cluster<Cache>) -> bool {
    let setup = cluster.setup();
    let sets_rate = |act: &_| matches!(act, &Intervention::Operation { operation: Operation::Rate(_), .. });
    setup.options.rate > 0
        || setup.workload.is_some()
        || setup.script.iter().any(|scripted| sets_rate(&scripted.act))
}

/// A gauge's samples on the time axis.
pub(super) fn samples(gauge: &Gauge, now_us: u64) -> Vec<(u64, Option<i64>)> {
    gauge.samples(now_us).filter(|(at_us, _)| at_us + WINDOW_US >= now_us).collect()
}

/// The running nodes in a range, and the settings of the first of them.
fn running(cluster: &Cluster<Cache>, nodes: Range<u16>) -> (Vec<NodeId>, Option<Settings>) {
    let nodes: Vec<NodeId> = nodes.map(NodeId).filter(|node| cluster.node(*node).is_some()).collect();
    let settings = nodes.first().and_then(|node| match &cluster.node(*node)?.role {
        Role::App(app) => Some(app.settings),
        Role::Server(server) => Some(server.settings),
        Role::Database(_) => None,
    });
    (nodes, settings)
}

pub(super) fn sliders(cluster: &Cluster<Cache>, lang: Lang) -> Vec<Slider> {
    if !has_load(cluster) {
        return Vec::new();
    }
    let (options, nodes) = (&cluster.setup().options, cluster.setup().nodes);
    let (apps, load) = running(cluster, 0..options.apps);
    let (rate, writes) =
        load.map_or((options.rate, options.write_percent), |load| (load.rate, load.write_percent));
    let (fillers, fill) = running(
        cluster,
        if options.mode == Mode::CacheAside { 0..options.apps } else { options.caches(nodes) },
    );
    let ttl_ms = (fill.map_or(options.ttl_us, |fill| fill.ttl_us) / 1_000) as u32;
    let station = cluster.node(database(nodes)).and_then(Cache::database).map(|database| &database.station);
    let slow = station.map_or(100, |station| station.slowdown_percent());
    let databases = Vec::from_iter(station.map(|_| database(nodes)));
    let slider = |label, verb, nodes, min: u32, max: u32, value: u32| {
        Slider::new(label, verb, nodes, min.min(value)..=max.max(value), value)
    };
    vec![
        slider(word!(lang, "Load per app", "每个应用的负载"), "rate", apps.clone(), 0, 100, rate.into())
            .in_steps_of(5, "/s"),
        slider(word!(lang, "Writes", "写入比例"), "writes", apps, 0, 100, writes.into()).in_steps_of(5, "%"),
        slider(word!(lang, "TTL (0: none)", "TTL（0 为不过期）"), "ttl", fillers, 0, 10_000, ttl_ms)
            .in_steps_of(250, "ms"),
        slider(word!(lang, "Query time", "查询耗时"), "slow", databases, 25, 500, slow).in_steps_of(25, "%"),
    ]
}
