//! Setups that the page promises, but that independent draws of the options seldom produce.

use lamplight_check::FaultModel;
use lamplight_check::draw::one_of;
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_sim::host::DRIFT_PPM_MAX;
use lamplight_sim::random::Stream;
use lamplight_sim::{Chaos, ClusterSetup, DiskOptions, Intervention, InterventionOf, Scripted};

use super::membership::{COMPETING_VOTERS, adapt_faults, draw_node};
use crate::protocol::{Operation, ReadPolicy, Server};

type Setup = ClusterSetup<Server>;

/// Longer than the log that most runs commit under faults.
const DIVERGENT_ENTRIES: usize = 500;

/// Draws them, and fits the faults to the resulting options.
pub(super) fn draw(setup: &mut Setup, faults: &mut FaultModel, stream: &mut Stream) {
    if stream.chance(150_000) {
        draw_busy_readers(setup, stream);
    }
    if stream.chance(150_000) {
        draw_limits(setup, stream);
    }
    if setup.nodes >= 3 && stream.chance(80_000) {
        draw_divergent_follower(setup, stream);
    }
    if setup.options.reads == ReadPolicy::Lease && stream.chance(750_000) {
        draw_tolerated_drift(setup, stream);
    }
    let has_slow_newcomer = setup.nodes >= 3 && stream.chance(60_000);
    if has_slow_newcomer {
        draw_slow_newcomer(setup, stream);
    }
    setup.options.single_server_changes = setup.options.voters.is_some() && stream.chance(400_000);
    let has_competition = !has_slow_newcomer && setup.nodes >= COMPETING_VOTERS && stream.chance(80_000);
    if has_competition {
        setup.options.single_server_changes = true;
        setup.options.voters = Some(NodeSet::all(COMPETING_VOTERS));
        faults.chaos.heal = 0;
        faults.aimed_ppm = 0;
    } else if !has_slow_newcomer && stream.chance(80_000) {
        draw_forced_recovery(setup, stream);
    }
    adapt_faults(setup, faults);
    if has_slow_newcomer || has_competition {
        // Another command or another leader would end these changes long before they become interesting.
        faults.operators_ppm = 0;
        faults.chaos = Chaos { crash: 0, pause: 0, partition: 0, cut: 0, slow_disk: 0, ..faults.chaos };
    }
}

fn at_start(setup: &mut Setup, act: InterventionOf<Server>) {
    setup.script.push(Scripted { at_us: 0, from_leader: false, act });
}

/// Moves about half of the sizes to one of their documented limits.
fn draw_limits(setup: &mut Setup, stream: &mut Stream) {
    let options = &mut setup.options;
    for (option, limits) in [
        (&mut options.entries_per_message_max, [1, 1_024]),
        (&mut options.messages_in_flight_max, [1, 256]),
        (&mut options.uncommitted_entries_max, [1, 100_000]),
        (&mut options.waiting_reads_max, [1, 100_000]),
        (&mut options.snapshot_every_entries, [1, 1_000_000]),
        (&mut options.log_tail_entries, [1, 1_000_000]),
        (&mut options.snapshot_chunk_bytes_max, [16, 1 << 20]),
    ] {
        if stream.chance(500_000) {
            *option = one_of(&limits, stream);
        }
    }
}

/// One node starts cut off with a long log from an old term, so that the snapshot it later gets conflicts with that log
/// (Raft Figure 13, step 7).
fn draw_divergent_follower(setup: &mut Setup, stream: &mut Stream) {
    let divergent = draw_node(setup.nodes, stream);
    let log = |node| if NodeId(node) == divergent { vec![1; DIVERGENT_ENTRIES] } else { vec![2] };
    setup.options.initial_logs = (0..setup.nodes).map(log).collect();
    (setup.options.snapshot_every_entries, setup.options.log_tail_entries) = (one_of(&[2, 5], stream), 0);
    at_start(setup, Intervention::Partition { groups: vec![vec![divergent]] });
}

/// Each clock runs as fast or as slow as the options allow, which is where a lease that is too long shows (thesis §6.4.1).
fn draw_tolerated_drift(setup: &mut Setup, stream: &mut Stream) {
    let bound = one_of(&[0, 50_000, 50_000, 200_000, 500_000, 900_000], stream);
    setup.options.clock_drift_ppm_max = bound;
    let most = DRIFT_PPM_MAX.min(bound.cast_signed());
    for node in (0..setup.nodes).map(NodeId) {
        let drift_ppm = if stream.chance(500_000) { most } else { -most };
        at_start(setup, Intervention::Clock { node, skew_us: 0, drift_ppm });
    }
}

/// Follower reads, often with leases, and with a queue so short that it overflows.
fn draw_busy_readers(setup: &mut Setup, stream: &mut Stream) {
    setup.options.follower_reads = true;
    setup.options.waiting_reads_max = one_of(&[1, 2, 1_024], stream);
    if stream.chance(500_000) {
        setup.options.reads = ReadPolicy::Lease;
    }
}

/// An operator adds a voter whose disk is too slow for it to catch up (thesis §4.2.1).
fn draw_slow_newcomer(setup: &mut Setup, stream: &mut Stream) {
    let (all, newcomer) = (NodeSet::all(setup.nodes), draw_node(setup.nodes, stream));
    let timeout_us = setup.options.election_timeout_us_max;
    setup.options.voters = Some(all.without(NodeSet::of(newcomer)));
    let options = DiskOptions { sync_us_min: timeout_us * 3 / 2, sync_us_max: timeout_us * 2 };
    at_start(setup, Intervention::Disk { node: Some(newcomer), options });
    if let Some(workload) = &mut setup.workload {
        workload.think_us_mean = timeout_us / 8;
    }
    for timeouts in [3, 6, 9] {
        let operation = Operation::ChangeVoters { voters: all.iter().collect() };
        let act = Intervention::Operation { node: NodeId(0), operation };
        setup.script.push(Scripted { at_us: timeouts * timeout_us, from_leader: true, act });
    }
}

/// An operator mistakes a partition for the loss of the other nodes, and recovers from the one that is cut off. Sometimes a
/// second operator does the same elsewhere, or an old member is wiped and added to the new cluster. A write can be in flight
/// at each recovery.
fn draw_forced_recovery(setup: &mut Setup, stream: &mut Stream) {
    let timeout_us = setup.options.election_timeout_us_max;
    setup.options.check_quorum = true;
    if let Some(workload) = &mut setup.workload {
        workload.think_us_mean = timeout_us / 8;
    }
    let survivor = draw_node(setup.nodes, stream);
    let other = draw_node(setup.nodes, stream);
    let force = |node| Intervention::Operation { node, operation: Operation::ForceNewCluster };
    let mut acts =
        vec![Intervention::Partition { groups: vec![vec![survivor]] }, force(survivor), Intervention::Heal];
    match stream.between(0, 3) {
        0 => acts.push(force(other)),
        1 if other != survivor => acts.extend([
            Intervention::LoseDisk { node: other },
            Intervention::Operation { node: survivor, operation: Operation::AddVoter { node: other } },
            Intervention::Restart { node: other },
            Intervention::Operation { node: other, operation: Operation::Readmit },
        ]),
        _ => {}
    }
    let mut at_us = timeout_us;
    for act in acts {
        at_us += stream.between(0, 2 * timeout_us);
        setup.script.push(Scripted { at_us, from_leader: false, act });
    }
    // The old cluster acknowledges a write that the survivor lacks only if the recovery falls within its round trip.
    if let Some(workload) = setup.workload.as_mut().filter(|_| stream.chance(250_000)) {
        workload.think_us_mean = setup.network.latency_us_min;
    }
}
