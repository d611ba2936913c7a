//! A seed's requests and faults.

use std::path::Path;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_sim::network::LATENCY_US_MAX;
use lamplight_sim::random::Stream;
use lamplight_sim::{
    Address, ClientOptions, ClusterSetup, DiskOptions, Intervention, InterventionOf, LinkOptions, Scripted,
    Unsynced,
};

use super::directory::SERVICES;
use super::{Nemesis, Settings};
use crate::body::{Body, FINAL_TARGET};
use crate::maelstrom::Workload;
use crate::node::Foreign;
use crate::options::Options;
use crate::tape::{FORMAT, Tape};
use crate::text::clipped;

const STREAM: u64 = 1 << 43;
const MS: u64 = 1_000;
/// A fault of links affects at most so many peers of a node, which keeps a large cluster's script short.
const PEERS_MAX: usize = 4;
/// With the requests, the faults must fit into a script.
const FAULT_ACTIONS_MAX: usize = 4_000;
const TITLE_CHARS_MAX: usize = 80;

type Act = InterventionOf<Foreign>;

/// A request, or a fault with its repair. Shrinking removes whole events.
#[derive(Clone)]
pub(super) struct Event {
    at_us: u64,
    acts: Vec<Act>,
    end_us: u64,
    repairs: Vec<Act>,
}

impl Settings {
    fn latency_us(&self) -> u64 {
        self.network.latency_us_min + self.network.jitter_us_mean
    }

    /// An unchanged program may call a service before it has finished its `init`.
    fn start_us(&self) -> u64 {
        if self.lock_step { 0 } else { 100 * MS + 10 * self.latency_us() }
    }

    /// A late message arrives before the time from which updates count as settled.
    fn delay_us_max(&self) -> u64 {
        self.nemesis_interval_us.min(self.recovery_us / 2).min(LATENCY_US_MAX)
    }
}

pub(super) fn draw(settings: &Settings, seed: u64) -> Vec<Event> {
    let (stream, mut events) = (&mut Stream::new(seed, STREAM), Vec::new());
    let limit_us = settings.start_us() + settings.time_limit_us;
    // Faults of one kind do not overlap.
    for nemesis in &settings.nemeses {
        let (mut end_us, mut actions) = (settings.start_us(), 0);
        while actions < FAULT_ACTIONS_MAX / settings.nemeses.len() {
            let mut gap_us = || stream.between(1, 2 * settings.nemesis_interval_us / MS) * MS;
            let at_us = end_us + gap_us();
            end_us = (at_us + gap_us()).min(limit_us);
            if at_us >= limit_us {
                break;
            }
            let (acts, repairs) = fault(*nemesis, settings, stream);
            actions += acts.len() + repairs.len();
            events.push(Event { at_us, acts, end_us, repairs });
        }
    }
    // Only listed requests can be removed one by one. A paced run has too many to list, and never shrinks.
    let requests = if settings.lock_step { settings.time_limit_us / settings.request_gap_us } else { 0 };
    for serial in 0..requests {
        let at_us = serial * settings.request_gap_us + stream.between(1, settings.request_gap_us);
        let client = ClientId(stream.between(0, u64::from(settings.clients) - 1) as u16);
        let command = settings.workload.draw(serial as u32 + 1, settings.keys, stream.bits()).body();
        events.push(Event {
            at_us,
            acts: vec![Intervention::Command { client, command }],
            end_us: at_us,
            repairs: Vec::new(),
        });
    }
    events.sort_by_key(|event| event.at_us);
    events
}

/// The actions of a fault, and those of its repair.
fn fault(nemesis: Nemesis, settings: &Settings, stream: &mut Stream) -> (Vec<Act>, Vec<Act>) {
    let mut nodes = Vec::from_iter((0..settings.nodes).map(NodeId));
    nodes.sort_by_cached_key(|_| stream.bits());
    let Some((&node, peers)) = nodes.split_first() else { return Default::default() };
    let (is_outgoing, usual) = (stream.chance(500_000), settings.network);
    let links = peers
        .iter()
        .take(PEERS_MAX)
        .map(|peer| if is_outgoing { [node, *peer] } else { [*peer, node] }.map(Address::Node));
    // Some messages stay fast, so that requests still succeed while stale messages are in flight.
    let jitter_us_mean = stream.between(1, settings.delay_us_max() / 2 / MS) * MS;
    let late = LinkOptions { jitter_us_mean, jitter: Default::default(), ..usual };
    let options = match nemesis {
        Nemesis::Partition => {
            let size = stream.between(1, u64::from(settings.nodes / 2)) as usize;
            let mut minority = Vec::from_iter(nodes.iter().copied().take(size));
            minority.sort();
            // As in Maelstrom, both sides reach the services.
            let services = (settings.nodes..).take(SERVICES.len()).map(|it| Address::Node(NodeId(it)));
            let mends = services.flat_map(|to| {
                minority.iter().map(move |it| Intervention::Mend { from: Address::Node(*it), to })
            });
            let split = Intervention::Partition { groups: vec![minority.clone()] };
            return ([split].into_iter().chain(mends).collect(), vec![Intervention::Heal]);
        }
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

/// The setup of a live run. It has a node for every service, and an empty tape.
pub(super) fn setup(settings: &Settings, events: &[Event]) -> ClusterSetup<Foreign> {
    let &Settings { workload, nodes, clients, lock_step, availability_ppm, .. } = settings;
    let mut timed = Vec::new();
    for event in events {
        timed.extend(event.acts.iter().map(|act| (event.at_us, act.clone())));
        timed.extend(event.repairs.iter().map(|act| (event.end_us, act.clone())));
    }
    timed.extend(
        (!lock_step).then(|| {
            (settings.start_us() + settings.time_limit_us, Intervention::Workload { workload: None })
        }),
    );
    timed.sort_by_key(|(at_us, _)| *at_us);
    let calm_us = timed.last().map_or(0, |(at_us, _)| *at_us);
    for node in 0..nodes {
        // These bits draw a workload's read, or else its only request.
        let mut fields = workload.draw(node.into(), settings.keys, 100 * u32::from(node)).body().fields();
        fields.insert(FINAL_TARGET.to_owned(), node.into());
        let act =
            Intervention::Command { client: ClientId(node % clients), command: Body::of(&fields.into()) };
        timed.push((calm_us + settings.recovery_us + u64::from(node) * 20 * MS, act));
    }
    // Folders would tell the readers of a shared tape about the machine.
    let words = [&settings.program].into_iter().chain(&settings.arguments);
    let words = Vec::from_iter(words.map(|it| Path::new(it).file_name().unwrap_or(it).to_string_lossy()));
    let tape = Tape {
        format: FORMAT,
        title: clipped(&words.join(" "), TITLE_CHARS_MAX),
        workload,
        lock_step,
        nodes,
        settled_us: calm_us + settings.recovery_us / 2,
        end_us: u64::MAX,
        availability_ppm,
        ..Tape::default()
    };
    // Maelstrom's timeouts (`client.clj`, `workload/lin_kv.clj`).
    let timeout_us =
        (10 * settings.latency_us()).max(if workload == Workload::LinKv { 1_000 * MS } else { 5_000 * MS });
    let think_us_mean = (u64::from(clients) * settings.request_gap_us)
        .saturating_sub(2 * settings.latency_us())
        .min(60_000 * MS);
    ClusterSetup {
        nodes: nodes + SERVICES.len() as u16,
        clients,
        options: Options { tape: Some(tape.shared()), ..Options::default() },
        network: settings.network,
        // A slow disk widens the time in which a crash loses a write.
        disk: match lock_step && settings.nemeses.contains(&Nemesis::Kill) {
            true => DiskOptions { sync_us_min: 5 * MS, sync_us_max: 40 * MS },
            false => DiskOptions::default(),
        },
        client: ClientOptions { timeout_us, ..ClientOptions::default() },
        workload: (!lock_step).then_some(lamplight_sim::Workload {
            think_us_mean,
            keys: settings.keys,
            commands_per_client: 0,
            begins_at_us: settings.start_us(),
        }),
        chaos: None,
        script: timed.into_iter().map(|(at_us, act)| Scripted { at_us, from_leader: false, act }).collect(),
    }
}
