//! What the scenarios start from.

use lamplight_protocol::NodeId;
use lamplight_sim::{Address, ClusterSetup, Intervention, InterventionOf, LinkOptions, Scripted, Unsynced};

use crate::protocol::{Detector, Operation, Options, Swim};

type Setup = ClusterSetup<Swim>;
type Entry = Scripted<InterventionOf<Swim>>;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const N4: NodeId = NodeId(3);

fn at(ms: u64, act: InterventionOf<Swim>) -> Entry {
    Scripted { at_us: ms * 1_000, from_leader: false, act }
}

fn crash_n4(ms: u64) -> Entry {
    at(ms, Intervention::Crash { node: N4, unsynced: Unsynced::Lost, unsent: 0 })
}

fn cluster(nodes: u16, options: Options, script: Vec<Entry>) -> Setup {
    Setup { nodes, options, script, ..Setup::default() }
}

fn using(detector: Detector) -> Options {
    Options { detector, ..Options::default() }
}

pub(super) fn calm() -> Setup {
    cluster(5, Options::default(), Vec::new())
}

pub(super) fn crash() -> Setup {
    cluster(5, Options::default(), vec![crash_n4(150)])
}

pub(super) fn leave() -> Setup {
    let operate = |ms, operation| at(ms, Intervention::Operation { node: N4, operation });
    cluster(5, Options::default(), vec![operate(150, Operation::Leave), operate(700, Operation::Join)])
}

pub(super) fn heartbeats() -> Setup {
    cluster(4, Options { timeout_us: 150_000, ..using(Detector::Heartbeat) }, vec![crash_n4(300)])
}

/// Jitter grows in three steps, and then n4 crashes.
pub(super) fn congestion(detector: Detector) -> Setup {
    let jitter = |ms, jitter_us_mean| {
        at(ms, Intervention::Network { options: LinkOptions { jitter_us_mean, ..LinkOptions::default() } })
    };
    let script = vec![jitter(500, 20_000), jitter(1_500, 35_000), jitter(2_500, 50_000), crash_n4(4_000)];
    cluster(4, Options { timeout_us: 150_000, phi_window: 20, ..using(detector) }, script)
}

/// Akka's acceptable pause exceeds all of this jitter, so with it φ would have nothing to adapt to.
pub(super) fn congestion_with_phi_alone() -> Setup {
    let mut setup = congestion(Detector::Phi);
    setup.options.phi_pause_us = 0;
    setup
}

pub(super) fn one_way_cut(indirect_probes: u16) -> Setup {
    let cut = Intervention::Cut { from: Address::Node(N1), to: Address::Node(N2), both_ways: false };
    cluster(5, Options { indirect_probes, ..Options::default() }, vec![at(1, cut)])
}

pub(super) fn short_outage(suspicion_periods: u16) -> Setup {
    let script =
        vec![at(100, Intervention::Partition { groups: vec![vec![N3]] }), at(300, Intervention::Heal)];
    cluster(5, Options { suspicion_periods, ..Options::default() }, script)
}

pub(super) fn slow_node(detector: Detector) -> Setup {
    let operation = Operation::Slow { ms: 1_000, stalls: 0 };
    cluster(5, using(detector), vec![at(100, Intervention::Operation { node: N1, operation })])
}

pub(super) fn partition(never_contact_the_dead: bool) -> Setup {
    let mut options = Options { push_pull_periods: 5, ..Options::default() };
    options.break_rules.never_contact_the_dead = never_contact_the_dead;
    let script =
        vec![at(100, Intervention::Partition { groups: vec![vec![N1, N2]] }), at(1_600, Intervention::Heal)];
    cluster(5, options, script)
}
