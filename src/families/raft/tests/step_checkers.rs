//! Each step checker fires on a broken rule or a doctored step, and stays silent in unusual setups.

use std::sync::Arc;

use lamplight_check::Checkable;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::key_value::{Outcome, Store};
use lamplight_protocol::{Effect, EffectBody, NodeId, NodeSet};
use lamplight_raft::Server;
use lamplight_raft::protocol::{Answer, Message, Operation, ReadPolicy, Record, Timer};
use lamplight_sim::{
    Chaos, Cluster, ClusterSetup, DiskOptions, Happening, Intervention, InterventionOf, Scratch, Scripted,
    Step, Watcher, Workload,
};
use lamplight_testkit::step_checkers::findings;

type Setup = ClusterSetup<Server>;
type Body = EffectBody<Server>;

fn busy() -> Setup {
    let workload = Some(Workload { think_us_mean: 20_000, ..Workload::default() });
    Setup { nodes: 3, clients: 3, workload, ..Setup::default() }
}

/// Node numbers count from the leader.
fn at(setup: &mut Setup, at_ms: u64, act: InterventionOf<Server>) {
    setup.script.push(Scripted { at_us: at_ms * 1_000, from_leader: true, act });
}

/// Shows the step checkers a run with altered effects, and collects all of their findings.
struct Doctor {
    checkers: Vec<Box<dyn StepChecker<Server>>>,
    alter: fn(&mut Body),
    /// A fault that the checkers do not see looks like a bug to them.
    hides_faults: bool,
    found: Vec<String>,
}

impl Watcher<Server> for Doctor {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) {
        if self.hides_faults && matches!(step.happening, Happening::Intervention { .. }) {
            return;
        }
        let mut effects: Vec<Effect<Server>> = step.effects.to_vec();
        for effect in &mut effects {
            (self.alter)(&mut effect.body);
        }
        for checker in &mut self.checkers {
            // These tests are not about durability, so a record counts as durable at once.
            for effect in step.effects {
                let records = match &effect.body {
                    Body::Append { record } => std::slice::from_ref(record),
                    Body::Rewrite { records } => records,
                    _ => &[],
                };
                for record in records {
                    checker.durable(step.party.unwrap().node().unwrap(), record);
                }
            }
            self.found.extend(checker.step(cluster, &Step { effects: &effects, ..*step }));
        }
    }
}

fn doctored(setup: &Setup, alter: fn(&mut Body), hides_faults: bool) -> Vec<String> {
    let mut doctor =
        Doctor { checkers: Server::step_checkers(setup), alter, hides_faults, found: Vec::new() };
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup.clone()), 1), Scratch::default());
    while cluster.now_us() < 3_000_000 {
        cluster.step(&mut scratch, &mut doctor).unwrap();
    }
    doctor.found
}

#[track_caller]
fn assert_fires(setup: &Setup, alter: fn(&mut Body), expected: &str) {
    let found = doctored(setup, alter, false);
    assert!(found.iter().any(|finding| finding.contains(expected)), "{expected}: {:?}", found.first());
}

/// Removes the effects that match a pattern.
macro_rules! omit {
    ($pattern:pat) => {
        |body| {
            if matches!(body, $pattern) {
                *body = Body::Note;
            }
        }
    };
}

/// A run with every feature: a snapshot transfer, a lost disk, a transfer of leadership and a membership change.
fn eventful() -> Setup {
    let mut setup = busy();
    setup.options.follower_reads = true;
    (setup.options.snapshot_every_entries, setup.options.log_tail_entries) = (5, 0);
    setup.options.uncommitted_entries_max = 1;
    let operation = |node, operation| Intervention::Operation { node: NodeId(node), operation };
    at(&mut setup, 800, Intervention::LoseDisk { node: NodeId(1) });
    at(&mut setup, 900, Intervention::Restart { node: NodeId(1) });
    at(&mut setup, 1_200, operation(1, Operation::Readmit));
    at(&mut setup, 1_800, operation(0, Operation::TransferLeadership { to: NodeId(2) }));
    at(&mut setup, 2_400, operation(0, Operation::RemoveServer { node: NodeId(1) }));
    setup
}

#[test]
fn an_unaltered_run_has_no_finding() {
    assert_eq!(doctored(&eventful(), |_| {}, false), [""; 0]);
}

#[test]
fn each_omitted_effect_is_reported() {
    let setup = eventful();
    let fires = |alter, expected| assert_fires(&setup, alter, expected);
    fires(omit!(Body::Send { message: Message::PreVote { .. }, .. }), "for votes");
    fires(omit!(Body::SetTimer { timer: Timer::Election, .. }), "did not reset its election timer");
    fires(omit!(Body::SetTimer { timer: Timer::CheckQuorum, .. }), "no CheckQuorum timer");
    fires(omit!(Body::Append { record: Record::<Store>::HardState { .. } }), "the ones in its records");
    fires(omit!(Body::Sync { .. }), "did not call fsync");
    fires(omit!(Body::Rewrite { .. }), "did not write its snapshot");
    fires(omit!(Body::Send { message: Message::AppendEntriesResponse { .. }, .. }), "did not respond");
    fires(omit!(Body::Send { message: Message::AppendEntries(_), .. }), "did not send a new heartbeat");
    fires(omit!(Body::Send { message: Message::InstallSnapshot(_), .. }), "snapshot transfer");
    fires(omit!(Body::Send { message: Message::TimeoutNow { .. }, .. }), "did not send TimeoutNow");
    fires(omit!(Body::Send { message: Message::Readmit { .. }, .. }), "requests for readmission");
    fires(omit!(Body::Send { message: Message::ReadIndex { .. }, .. }), "for a read index");
    fires(omit!(Body::Reply { answer: Answer::Unavailable(_), .. }), "Unavailable (Overloaded)");
    fires(omit!(Body::Reply { answer: Answer::Done(Outcome::Applied), .. }), "but did not reply");
    fires(omit!(Body::Reply { answer: Answer::Done(Outcome::Value(_)), .. }), "did not serve");
}

#[test]
fn a_wrong_result_is_reported() {
    let invert = |body: &mut Body| {
        if let Body::Reply { answer: Answer::Done(Outcome::Swapped(swapped)), .. } = body {
            *swapped = !*swapped;
        }
    };
    assert_fires(&busy(), invert, "is not the result of entry");
}

#[test]
fn broken_rules_are_reported_without_any_fault() {
    let fires = |mut setup: Setup, breaks: fn(&mut Setup), expected| {
        breaks(&mut setup);
        assert_fires(&setup, |_| {}, expected);
    };
    fires(busy(), |setup| setup.options.break_rules.read_without_round = true, "before a quorum");
    fires(busy(), |setup| setup.options.break_rules.commit_without_majority = true, "acknowledgments");
    fires(busy(), |setup| setup.options.break_rules.apply_uncommitted = true, "it should be");
    fires(eventful(), |setup| setup.options.break_rules.skip_joint_consensus = true, "should have appended");
}

#[test]
fn a_second_leader_during_a_lease_is_excused_only_by_excessive_drift() {
    let mut setup = busy();
    setup.options.reads = ReadPolicy::Lease;
    (setup.options.election_timeout_us_max, setup.options.clock_drift_ppm_max) = (200_000, 0);
    for (node, drift_ppm) in [(0, -500_000), (1, 500_000), (2, 500_000)] {
        at(&mut setup, 1_000, Intervention::Clock { node: NodeId(node), skew_us: 0, drift_ppm });
    }
    at(&mut setup, 1_010, Intervention::Partition { groups: vec![vec![NodeId(0)]] });
    assert_eq!(doctored(&setup, |_| {}, false), [""; 0]);
    let found = doctored(&setup, |_| {}, true);
    for expected in ["lease from term", "could still hold a lease"] {
        assert!(found.iter().any(|finding| finding.contains(expected)), "{expected}");
    }
}

#[test]
fn a_leader_that_loses_its_term_is_excused_only_by_a_fault() {
    let mut setup = busy();
    at(&mut setup, 1_500, Intervention::Partition { groups: vec![vec![NodeId(0)]] });
    assert_eq!(doctored(&setup, |_| {}, false), [""; 0]);
    assert!(doctored(&setup, |_| {}, true).iter().any(|finding| finding.contains("nothing had failed")));
}

/// `check` draws none of these: tiny clusters, clocks beyond the bound, a majority of lost disks, and a disk that hangs.
#[test]
fn setups_outside_the_fault_model_raise_no_false_alarm() {
    for seed in 0..120 {
        let mut setup = Setup { nodes: 1 + seed as u16 % 4, ..busy() };
        let options = &mut setup.options;
        (options.snapshot_every_entries, options.log_tail_entries) = (3, 0);
        (options.follower_reads, options.pre_vote) = (seed % 3 == 0, seed % 7 < 4);
        options.voters = Some(NodeSet::of(NodeId(0)));
        if seed % 5 < 2 {
            options.reads = ReadPolicy::Lease;
        }
        for round in 1..30 {
            let node = NodeId((round + seed) as u16 % setup.nodes);
            let operation = match (round / 2 + seed / 4) % 5 {
                0 => Operation::RemoveServer { node },
                1 => Operation::TransferLeadership { to: node },
                2 => Operation::AddLearner { node },
                _ => Operation::AddVoter { node },
            };
            at(&mut setup, round * 150, Intervention::Operation { node: NodeId(0), operation });
            at(&mut setup, round * 150, Intervention::Operation { node, operation: Operation::Readmit });
        }
        if seed % 11 < 2 {
            let options = DiskOptions { sync_us_min: 3_000_000, sync_us_max: 3_000_000 };
            at(&mut setup, 1_000, Intervention::Disk { node: Some(NodeId(0)), options });
        }
        let lose_disk = u32::from(seed % 13 < 4);
        setup.chaos =
            Some(Chaos { lose_disk, corrupt_tail: lose_disk, disks_lost_max: 4, ..Chaos::default() });
        let found = findings(setup, seed, 3_000);
        assert!(found.checkers.is_none() || found.has_violation, "seed {seed}: {found:?}");
    }
}
