//! Broken rules are found without the model.

use lamplight_check::adversary::{Adversary, Tactic};
use lamplight_check::history::OperationLog;
use lamplight_check::run::{Finding, Plan, Scope, Subject, run_audited};
use lamplight_check::{Checkable, Judgement};
use lamplight_raft::Server;
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Doer, Scratch, Step, Watcher, Workload};

#[track_caller]
fn expect_violation(adjust: fn(&mut ClusterSetup<Server>), rule: &str, finding: &str) {
    let subject = Subject::Protocol { nodes: 5, adjust, broken: None };
    assert!((0..200).any(|seed| {
        let (run, audit) =
            run_audited(&subject, seed, Plan::of::<Server>(), Scope::default().guarantees_only());
        audit.violated_rule(seed).is_some_and(|violated| violated.name == rule)
            && matches!(run.failure.unwrap().finding, Finding::Disk(text) if text.contains(finding))
    }));
}

#[test]
fn a_read_needs_a_quorum_or_a_lease() {
    let rule = "raft/confirmed-reads";
    expect_violation(|setup| setup.options.break_rules.read_without_round = true, rule, "neither");
    expect_violation(|setup| setup.options.break_rules.read_after_lease_expiry = true, rule, "neither");
}

#[test]
fn votes_and_acknowledgments_last_for_their_term() {
    expect_violation(
        |setup| setup.options.break_rules.loser_forgets_vote = true,
        "raft/durable-vote",
        "forgot",
    );
    expect_violation(
        |setup| setup.options.break_rules.truncate_on_stale = true,
        "raft/durable-log",
        "no longer",
    );
}

#[test]
fn consecutive_quorums_intersect() {
    expect_violation(
        |setup| setup.options.break_rules.skip_joint_consensus = true,
        "raft/membership",
        "several voters",
    );
}

#[test]
fn a_state_never_goes_back() {
    expect_violation(
        |setup| setup.options.break_rules.install_old_snapshot = true,
        "raft/state-machine",
        "went back",
    );
}

struct Observers(Adversary<Server>, OperationLog<Server>);

impl Watcher<Server> for Observers {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) {
        self.0.observe(cluster, step);
        self.1.step(cluster, step);
    }
}

/// Judges only the client history, because `check` would stop at the first unconfirmed read, before it does harm.
fn judge_history(seed: u64, skips_round: bool, deposes: bool) -> Judgement {
    let workload = Some(Workload { think_us_mean: 20_000, keys: 1, ..Workload::default() });
    let mut setup = ClusterSetup::<Server> { nodes: 3, clients: 3, workload, ..ClusterSetup::default() };
    setup.options.break_rules.read_without_round = skips_round;
    // Without these faults, no other tactic fits.
    let mut model = Server::fault_model(&setup);
    (model.chaos.crash, model.chaos.partition, model.chaos.drop) = (0, 0, 0);
    let adversary = Adversary::draw(&model, 3, if deposes { 200 } else { 0 }, Stream::new(seed, 0)).unwrap();
    let mut observers = Observers(adversary, OperationLog::default());
    let (mut cluster, mut scratch) = (Cluster::new(setup.into(), seed), Scratch::default());
    while cluster.steps() < 4_000 {
        assert!(matches!(observers.0.begin(&cluster), None | Some(Tactic::DeposedLeader)));
        for intervention in observers.0.due() {
            drop(cluster.intervene(&intervention, Doer::Person, &mut scratch, &mut observers));
        }
        cluster.step(&mut scratch, &mut observers).unwrap();
    }
    Server::judge(cluster.setup(), observers.1.operations())
}

#[test]
fn a_deposed_leader_turns_an_unconfirmed_read_into_a_stale_one() {
    let is_stale = |seed: &u64| matches!(judge_history(*seed, true, true), Judgement::Broken(text) if text.contains(": get: "));
    let seeds: Vec<u64> = (0..20).filter(is_stale).collect();
    assert!(!seeds.is_empty());
    for seed in seeds {
        assert_eq!(judge_history(seed, true, false), Judgement::Kept, "without the tactic");
        assert_eq!(judge_history(seed, false, true), Judgement::Kept, "with the rule intact");
    }
}
