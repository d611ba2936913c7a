//! A seed's requests and faults.

use std::path::Path;

use lamplight_protocol::ClientId;
use lamplight_sim::random::Stream;
use lamplight_sim::{ClientOptions, ClusterSetup, DiskOptions, Intervention, InterventionOf, Scripted};

use super::directory::SERVICES;
use super::{Nemesis, Settings, nemesis};
use crate::maelstrom::faults::Fault;
use crate::maelstrom::{Generator, Workload};
use crate::node::Foreign;
use crate::options::Options;
use crate::tape::{FORMAT, Tape};
use crate::text::clipped;

const STREAM: u64 = 1 << 43;
pub(super) const MS: u64 = 1_000;
const TITLE_CHARS_MAX: usize = 80;

pub(super) type Act = InterventionOf<Foreign>;

/// A request, or a fault with its repair. Shrinking removes whole events.
#[derive(Clone)]
pub(super) enum Event {
    Request { at_us: u64, act: Act },
    Fault { fault: Fault, acts: Vec<Act>, repairs: Vec<Act> },
}

impl Settings {
    fn latency_us(&self) -> u64 {
        self.network.latency_us_min + self.network.jitter_us_mean
    }

    /// An unchanged program may call a service before it has finished its `init`.
    pub(super) fn start_us(&self) -> u64 {
        if self.lock_step { 0 } else { 100 * MS + 10 * self.latency_us() }
    }
}

pub(super) fn draw(settings: &Settings, seed: u64) -> Vec<Event> {
    let stream = &mut Stream::new(seed, STREAM);
    let faults =
        settings.nemeses.iter().flat_map(|kind| nemesis::draw(*kind, settings, seed % 2 == 1, stream));
    let mut events = Vec::from_iter(faults);
    // Only listed requests can be removed one by one. A paced run has too many to list, and never shrinks.
    if let Some(gap_us) = settings.request_gap_us.filter(|_| settings.lock_step) {
        let mut generator = Generator::new(settings.workload, &settings.options);
        for serial in 0..settings.time_limit_us / gap_us {
            let at_us = serial * gap_us + stream.between(1, gap_us);
            // The first round reaches every node.
            let client = match serial < settings.nodes.into() {
                true => serial,
                false => stream.between(0, u64::from(settings.clients) - 1),
            };
            let command = generator.draw(settings.keys, stream.bits());
            events.push(Event::Request {
                at_us,
                act: Intervention::Command { client: ClientId(client as u16), command },
            });
        }
    }
    events.sort_by_key(|event| match event {
        Event::Request { at_us, .. } => *at_us,
        Event::Fault { fault, .. } => fault.start_us,
    });
    events
}

/// The setup of a live run. It has a node for every service, and an empty tape.
pub(super) fn setup(settings: &Settings, events: &[Event]) -> ClusterSetup<Foreign> {
    let &Settings { workload, nodes, clients, lock_step, availability_ppm, .. } = settings;
    let mut timed = Vec::new();
    let mut faults = Vec::new();
    for event in events.iter().cloned() {
        match event {
            Event::Request { at_us, act } => timed.push((at_us, act)),
            Event::Fault { fault, acts, repairs } => {
                timed.extend(acts.into_iter().map(|act| (fault.start_us, act)));
                timed.extend(repairs.into_iter().map(|act| (fault.end_us, act)));
                faults.push(fault);
            }
        }
    }
    timed.extend(
        (!lock_step).then(|| {
            (settings.start_us() + settings.time_limit_us, Intervention::Workload { workload: None })
        }),
    );
    timed.sort_by_key(|(at_us, _)| *at_us);
    let calm_us = timed.last().map_or(0, |(at_us, _)| *at_us);
    for node in 0..nodes {
        let command = workload.final_request(node, settings.keys);
        let act = Intervention::Command { client: ClientId(node), command };
        timed.push((calm_us + settings.recovery_us + u64::from(node) * 20 * MS, act));
    }
    // A tape is made for sharing. Arguments may hold secrets, and folders would tell its readers about the machine.
    let program = Path::new(&settings.program).file_name().unwrap_or_default();
    let tape = Tape {
        format: FORMAT,
        title: clipped(&program.to_string_lossy(), TITLE_CHARS_MAX),
        workload,
        lock_step,
        nodes,
        settled_us: calm_us + settings.recovery_us / 2,
        end_us: u64::MAX,
        availability_ppm,
        options: Some(settings.options.clone()),
        nemeses: settings.nemeses.clone(),
        faults,
        names: settings.names.clone(),
        ..Tape::default()
    };
    // Maelstrom's timeouts (`client.clj`, `workload/lin_kv.clj`).
    let timeout_us =
        (10 * settings.latency_us()).max(if workload == Workload::LinKv { 1_000 * MS } else { 5_000 * MS });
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
        workload: settings.request_gap_us.filter(|_| !lock_step).map(|gap_us| lamplight_sim::Workload {
            // A client thinks for up to 1.5 times the mean, and even at a low rate each must reach its node.
            think_us_mean: (u64::from(clients) * gap_us).min(settings.time_limit_us / 2).min(60_000 * MS),
            keys: settings.keys,
            commands_per_client: 0,
            begins_at_us: settings.start_us(),
        }),
        chaos: None,
        script: timed.into_iter().map(|(at_us, act)| Scripted { at_us, from_leader: false, act }).collect(),
    }
}
