//! Tests of `check::expectations`.

use lamplight_check::FaultModel;
use lamplight_check::expectations::*;
use lamplight_hashing::protocol::store::{Options, Server};
use lamplight_paxos::protocol::synod::Synod;
use lamplight_protocol::NodeId;
use lamplight_sim::{Chaos, LinkOptions, Scripted};
use lamplight_sim::{ClusterSetup, Intervention, Workload};

fn setup(
    acts: Vec<lamplight_sim::InterventionOf<lamplight_raft::Server>>,
) -> ClusterSetup<lamplight_raft::Server> {
    let script = (1..).zip(acts).map(|(at_us, act)| Scripted { at_us, from_leader: false, act });
    ClusterSetup { script: script.collect(), ..ClusterSetup::default() }
}

#[test]
fn disks_that_the_script_loses_are_not_lost_by_chance_as_well() {
    let lose = |node| Intervention::LoseDisk { node: NodeId(node) };
    for (acts, left, progress) in [
        (vec![], 2, true),
        (vec![lose(1)], 1, true),
        (vec![lose(1), lose(2)], 0, true),
        (vec![lose(1), lose(2), Intervention::CorruptTail { node: NodeId(3) }], 0, false),
    ] {
        let mut setup = setup(acts);
        let mut faults = FaultModel::asynchronous(5);
        faults.chaos.disks_out_max = 0;
        let expected = Expectations::settle(&mut setup, &mut faults, 3);
        assert_eq!((faults.chaos.disks_lost_max, expected.progress), (left, progress));
        assert_eq!(expected.script_ends_us, setup.script.len() as u64);
    }
    let mut faults = FaultModel::asynchronous(5);
    (faults.chaos.disks_lost_max, faults.chaos.disks_out_max) = (9, 2);
    Expectations::settle(&mut setup(vec![lose(1)]), &mut faults, 3);
    assert_eq!((faults.chaos.disks_lost_max, faults.chaos.disks_out_max), (9, 1));
}

#[test]
fn chaos_is_drawn_by_the_check_alone_and_patience_grows_with_that_of_the_clients() {
    let mut setup = setup(vec![Intervention::Chaos { chaos: Some(Chaos::default()) }, Intervention::Heal]);
    setup.client.timeout_us = 60_000_000;
    setup.workload = Some(Workload { think_us_mean: 60_000_000, ..Workload::default() });
    let expected = Expectations::settle(&mut setup, &mut FaultModel::asynchronous(5), 3);
    assert_eq!(setup.script.len(), 1);
    assert!(expected.patience_us > 3 * (12 * 60_000_000 + 120_000_000), "{expected:?}");
}

/// Where every message takes three milliseconds and all timers run out within one, elections may split for ever.
#[test]
fn who_cannot_be_heard_before_the_other_timers_run_out_need_not_be_elected() {
    for (spread_us, jitter_us_mean, progress) in [(150_000, 0, true), (1_000, 0, false), (1_000, 6_000, true)]
    {
        let mut setup = setup(Vec::new());
        setup.options.election_timeout_us_max = setup.options.election_timeout_us_min + spread_us;
        (setup.network.latency_us_min, setup.network.jitter_us_mean) = (3_000, jitter_us_mean);
        let expected = Expectations::settle(&mut setup, &mut FaultModel::asynchronous(5), 3);
        assert_eq!(expected.progress, progress, "{spread_us}, {jitter_us_mean}");
    }
}

/// Proposers that wait for a shorter time than a phase with something sent again takes may outbid each other for minutes.
#[test]
fn where_much_is_lost_who_outbids_others_has_to_wait_until_they_have_sent_again() {
    for (loss_ppm, back_off_us_max, progress) in
        [(100_000, 11_000, true), (260_000, 11_000, false), (260_000, 61_000, true)]
    {
        let slow = LinkOptions { latency_us_min: 5_000, jitter_us_mean: 25_000, ..LinkOptions::default() };
        let network = LinkOptions { loss_ppm, ..slow };
        let mut setup = ClusterSetup::<Synod> { network, ..ClusterSetup::default() };
        (setup.options.back_off_us_max, setup.options.resend_us) = (back_off_us_max, 100_000);
        let expected = Expectations::settle(&mut setup, &mut FaultModel::asynchronous(5), 3);
        assert_eq!(expected.progress, progress, "{loss_ppm}, {back_off_us_max}");
    }
}

/// A replica that missed a write is repaired by a read of that key or by comparing trees, and at rest nobody reads.
#[test]
fn replicas_that_never_compare_what_they_hold_need_not_agree() {
    for (anti_entropy_interval_us, agreement) in [(0, false), (400_000, true)] {
        let options = Options { anti_entropy_interval_us, ..Options::default() };
        let mut setup: ClusterSetup<Server> = ClusterSetup { options, ..ClusterSetup::default() };
        let expected = Expectations::settle(&mut setup, &mut FaultModel::asynchronous(5), 3);
        assert_eq!((expected.agreement, expected.progress), (agreement, true));
    }
}

#[test]
fn a_workload_that_ends_goes_on_where_clients_must_be_served() {
    let ends = Workload { commands_per_client: 5, keys: 9, ..Workload::default() };
    assert_eq!(endless(Some(ends)), Some(Workload { commands_per_client: 0, ..ends }));
    assert_eq!(endless(Some(Workload::default())), None);
    assert_eq!(endless(None), Some(Workload::default()));
}
