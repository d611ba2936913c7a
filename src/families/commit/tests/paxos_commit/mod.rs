//! Paxos Commit: the conformance suite, the paper's costs, failures and recovery, and a small exhaustive exploration.

mod costs;
mod exhaustive;
mod failures;
mod headlines;
mod quorums;

use std::sync::Arc;

use lamplight_check::range::check;
use lamplight_check::run::{Plan, Subject};
use lamplight_commit::PaxosCommit;
use lamplight_commit::protocol::{Answer, Command, Operation, Place};
use lamplight_protocol::{ClientId, EffectBody, NodeId, Participant};
use lamplight_scene::scenario::Presets;
use lamplight_sim::{Cluster, ClusterSetup, Intervention, InterventionOf, Scratch, Scripted, Step, Watcher};
use lamplight_testkit::conformance;

conformance!(conformance, PaxosCommit, headlines: headlines::Heard);

type Setup = ClusterSetup<PaxosCommit>;

fn preset(name: &str) -> Setup {
    (PaxosCommit::presets().iter().find(|preset| preset.name == name).unwrap().setup)()
}

fn at(at_us: u64, act: InterventionOf<PaxosCommit>) -> Scripted<InterventionOf<PaxosCommit>> {
    Scripted { at_us, from_leader: false, act }
}

/// Adds 1 to an account at each of these nodes.
fn increment(sites: impl IntoIterator<Item = u16>) -> Command {
    let add = |site| Operation::Add { at: Place::new(NodeId(site), "account"), amount: 1 };
    Command::Transaction { operations: sites.into_iter().map(add).collect() }
}

fn ask(at_us: u64, client: u16, command: Command) -> Scripted<InterventionOf<PaxosCommit>> {
    at(at_us, Intervention::Command { client: ClientId(client), command })
}

/// What the nodes did, read from their effects and not from the monitor.
#[derive(Default)]
struct Observed {
    /// The time and kind of each message between nodes.
    sent: Vec<(u64, &'static str)>,
    /// The time of each sync.
    syncs: Vec<u64>,
    answers: Vec<Answer>,
    violations: Vec<String>,
}

impl Watcher<PaxosCommit> for Observed {
    fn step(&mut self, cluster: &Cluster<PaxosCommit>, step: &Step<'_, PaxosCommit>) {
        self.violations.extend(step.violation.map(|violation| format!("{violation:?}")));
        for effect in step.effects {
            match &effect.body {
                EffectBody::Send { message, .. } => {
                    let kind = PaxosCommit::MESSAGE_KINDS[usize::from(PaxosCommit::message_kind(message))];
                    self.sent.push((cluster.now_us(), kind));
                }
                EffectBody::Sync { .. } => self.syncs.push(cluster.now_us()),
                EffectBody::Reply { answer, .. } => self.answers.push(answer.clone()),
                _ => {}
            }
        }
    }
}

/// Runs until nothing is pending, or until `until_us`.
fn run(setup: Setup, until_us: u64) -> (Cluster<PaxosCommit>, Observed) {
    let mut cluster = Cluster::new(Arc::new(setup), 7);
    let (mut scratch, mut observed) = (Scratch::default(), Observed::default());
    while cluster.now_us() < until_us && cluster.step(&mut scratch, &mut observed).is_ok() {}
    (cluster, observed)
}

/// In this run, n1's acceptor reports ballot 4 to its own leader and discards the transaction. A quorum's reports of
/// ballot 2 arrive afterwards, and the leader ignores them.
#[test]
fn late_reports_of_a_lower_ballot_need_no_decision() {
    let subject = Subject::<PaxosCommit>::Protocol { nodes: 3, adjust: |_| {}, broken: None };
    let failure = lamplight_check::run::run(&subject, 9_410_855, Plan::of::<PaxosCommit>()).failure;
    assert_eq!(failure.map(|failure| failure.finding), None);
}

#[test]
#[ignore = "10,000 runs: make soak"]
fn five_thousand_seeds_are_clean_at_two_sizes() {
    for nodes in [3, 6] {
        let subject = Subject::<PaxosCommit>::Protocol { nodes, adjust: |_| {}, broken: None };
        let report = check(&subject, 0..5_000, Plan::of::<PaxosCommit>(), 1);
        let found: Vec<_> = report.failures.iter().map(|(seed, failure)| (seed, &failure.finding)).collect();
        assert!(found.is_empty(), "{nodes} nodes: {found:?}");
    }
}
