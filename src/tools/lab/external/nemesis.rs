//! Draws the faults of a run.

use lamplight_protocol::NodeId;
use lamplight_sim::network::LATENCY_US_MAX;
use lamplight_sim::random::Stream;
use lamplight_sim::{Address, Intervention, LinkOptions, Unsynced};

use super::directory::SERVICES;
use super::schedule::{Act, Event, MS};
use super::{Nemesis, Settings};
use crate::maelstrom::faults::Fault;
use crate::tape::FAULT_ACTIONS_MAX;

/// A fault of links affects at most so many peers of a node, which keeps a large cluster's script short.
const PEERS_MAX: usize = 4;

/// At least one fault of a kind, which do not overlap. With `outlasts`, the last one ends only with the requests, so
/// that no later request repairs its damage.
pub(super) fn draw(kind: Nemesis, settings: &Settings, outlasts: bool, stream: &mut Stream) -> Vec<Event> {
    let limit_us = settings.start_us() + settings.time_limit_us;
    let gap_us = |stream: &mut Stream| stream.between(1, 2 * settings.nemesis_interval_us / MS) * MS;
    let latest_us = (2 * settings.nemesis_interval_us).min(settings.time_limit_us / 2);
    let mut start_us = settings.start_us() + stream.between(latest_us / 4 / MS, latest_us / MS) * MS;
    let mut events = Vec::new();
    let mut actions = 0;
    loop {
        let mut nodes = Vec::from_iter((0..settings.nodes).map(NodeId));
        nodes.sort_by_cached_key(|_| stream.bits());
        let (acts, repairs) = fault(kind, &mut nodes, settings, stream);
        actions += acts.len() + repairs.len();
        let end_us = start_us + gap_us(stream);
        let next_us = end_us + gap_us(stream);
        // A fault that starts just before the end would meet no request.
        let is_last =
            next_us + latest_us / 4 >= limit_us || actions >= FAULT_ACTIONS_MAX / settings.nemeses.len();
        let end_us = if is_last && outlasts { limit_us } else { end_us.min(limit_us) };
        let fault = Fault { kind, start_us, end_us, nodes: nodes.iter().map(|it| it.0).collect() };
        events.push(Event::Fault { fault, acts, repairs });
        if is_last {
            return events;
        }
        start_us = next_us;
    }
}

/// The shapes of Jepsen's `nemesis/combined.clj`: one node, under a third, the largest minority, or a ring.
fn partition(nodes: &mut Vec<NodeId>, settings: &Settings, stream: &mut Stream) -> Vec<Act> {
    let count = nodes.len();
    let size = match stream.between(0, 3) {
        0 => 1,
        1 => ((count - 1) / 3).max(1),
        2 if count > 3 => return ring(nodes),
        _ => count / 2,
    };
    nodes.truncate(size);
    nodes.sort();
    // As in Maelstrom, both sides reach the services.
    let services = (settings.nodes..).take(SERVICES.len()).map(|it| Address::Node(NodeId(it)));
    let mends = services
        .flat_map(|to| nodes.iter().map(move |it| Intervention::Mend { from: Address::Node(*it), to }));
    [Intervention::Partition { groups: vec![nodes.clone()] }].into_iter().chain(mends).collect()
}

/// Each node reaches only its nearest neighbors, so that each sees another majority.
fn ring(nodes: &[NodeId]) -> Vec<Act> {
    let reach = (nodes.len() / 2).div_ceil(2);
    let cuts = nodes.iter().enumerate().flat_map(|(index, from)| {
        let far = nodes.iter().skip(index).take(nodes.len() - reach).skip(reach + 1);
        far.map(|to| Intervention::Cut {
            from: Address::Node(*from),
            to: Address::Node(*to),
            both_ways: true,
        })
    });
    cuts.collect()
}

/// The actions of a fault, and those of its repair. Of the shuffled `nodes`, it leaves those that the fault is aimed at.
fn fault(
    kind: Nemesis,
    nodes: &mut Vec<NodeId>,
    settings: &Settings,
    stream: &mut Stream,
) -> (Vec<Act>, Vec<Act>) {
    let Some(&node) = nodes.first() else { return Default::default() };
    let is_outgoing = stream.chance(500_000);
    let usual = settings.network;
    let peers = if kind == Nemesis::Partition { Vec::new() } else { nodes.split_off(1) };
    let links = peers
        .iter()
        .take(PEERS_MAX)
        .map(|peer| if is_outgoing { [node, *peer] } else { [*peer, node] }.map(Address::Node));
    // A late message arrives before the time from which updates count as settled.
    let delay_us_max = settings.nemesis_interval_us.min(settings.recovery_us / 2).min(LATENCY_US_MAX);
    // Some messages stay fast, so that requests still succeed while stale messages are in flight.
    let jitter_us_mean = stream.between(1, delay_us_max / 2 / MS) * MS;
    let late = LinkOptions { jitter_us_mean, jitter: Default::default(), ..usual };
    let options = match kind {
        Nemesis::Partition => return (partition(nodes, settings, stream), vec![Intervention::Heal]),
        Nemesis::OneWay => {
            return links
                .map(|[from, to]| {
                    (Intervention::Cut { from, to, both_ways: false }, Intervention::Mend { from, to })
                })
                .unzip();
        }
        Nemesis::Kill => {
            return (
                vec![Intervention::Crash { node, unsynced: Unsynced::Lost, unsent: 0 }],
                vec![Intervention::Restart { node }],
            );
        }
        Nemesis::Delay => late,
        Nemesis::Loss => LinkOptions { loss_ppm: 500_000, ..usual },
        Nemesis::Duplicate => LinkOptions { duplication_ppm: 1_000_000, ..late },
    };
    links
        .flat_map(|[from, to]| [[from, to], [to, from]])
        .map(|[from, to]| {
            (
                Intervention::Link { from, to, options: Some(options) },
                Intervention::Link { from, to, options: None },
            )
        })
        .unzip()
}
