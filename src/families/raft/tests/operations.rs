//! Forced recovery, single-server changes and the election timer.

use lamplight_check::run::{Finding, Plan, Scope, Subject, run_audited};
use lamplight_protocol::Participant;
use lamplight_raft::{PROTOCOLS, Server};
use lamplight_testkit::field::passes;
use lamplight_testkit::picture_when;

/// n3 misses the second write, and then the majority is gone.
const ONE_SURVIVOR: &str = "
protocol raft
nodes 3
clients 3
seed 7
wait until n1 leads
c1 put a 1
wait 100ms
partition n3
c1 put a 2
wait 100ms
crash n1
crash n2
heal
wait 1s
expect now no node leads
n3 force-new-cluster
wait until n3 leads
";

#[test]
fn a_survivor_serves_again_without_the_writes_that_it_lacks() {
    passes::<Server>(&format!(
        "{ONE_SURVIVOR}
        c3 get a
        wait 200ms
        expect now c3.result = 1 and cluster.hazard and n3.recoveries = 1
        crash n3
        restart n3
        wait 1s
        expect now n3 leads and n3.recoveries = 1 and not violated"
    ));
}

#[test]
fn a_survivor_with_every_write_loses_nothing_and_can_grow_again() {
    passes::<Server>(
        "protocol raft
        nodes 4
        clients 3
        seed 7
        set options.voters = [n1, n2, n3]
        wait until n1 leads
        c1 put a 1
        wait 100ms
        crash n1
        crash n2
        n3 force-new-cluster
        wait until n3 leads and n3.commit_index = n3.last_log_index
        n3 add n4
        wait 1s
        c3 get a
        wait 200ms
        expect now c3.result = 1 and n3.voters has n4 and n4.recoveries = 1
        expect now not cluster.hazard and not violated",
    );
}

#[test]
fn old_members_that_return_form_a_second_cluster() {
    let script = format!(
        "{ONE_SURVIVOR}
        restart n1
        restart n2
        wait 2s
        expect now 2 nodes lead and n3 leads and n1.recoveries = 0 and not violated"
    );
    passes::<Server>(&script);
    let picture = picture_when(PROTOCOLS, &script, "n3 leads and n1.commit_index > 3");
    assert!(picture.contains("Split brain"), "{picture}");
}

#[test]
fn a_single_server_change_needs_no_joint_configuration() {
    let entries = |option| {
        passes::<Server>(&format!(
            "protocol raft
            nodes 4
            seed 7
            set options.voters = [n1, n2, n3]
            set options.single_server_changes = {option}
            wait until n1 leads
            n1 add n4
            wait 1s
            expect now n1.voters has n4 and n1.commit_index = {}",
            if option { 3 } else { 4 }
        ))
    };
    entries(true);
    entries(false);
}

/// The findings of the first 200 seeds, without the model.
fn findings(rule: &str) -> impl Iterator<Item = Finding<Server>> {
    let index = Server::RULES.iter().find(|known| known.name == rule).unwrap().index;
    let subject = Subject::Protocol { nodes: 5, adjust: |_| {}, broken: Some(index) };
    (0..200).filter_map(move |seed| {
        let (run, _) = run_audited(&subject, seed, Plan::of::<Server>(), Scope::default().guarantees_only());
        Some(run.failure?.finding)
    })
}

#[test]
fn the_guarantees_alone_find_each_broken_rule() {
    for (rule, evidence) in [
        ("change_before_own_commit", "LeaderCompleteness"),
        ("reset_timer_on_every_request", "reset its election timer"),
        ("ignore_cluster_id", "another cluster"),
    ] {
        assert!(findings(rule).any(|finding| format!("{finding:?}").contains(evidence)), "{rule}");
    }
}

/// In the first run, a client misses the rejection of a stale request. In the second, a lost voter and an uncommitted promotion
/// leave no node that can be elected.
#[test]
fn a_missed_rejection_and_an_unelectable_cluster_raise_no_false_alarm() {
    for (nodes, seed) in [(3, 91_003_889), (5, 91_005_274)] {
        let subject = Subject::<Server>::Protocol { nodes, adjust: |_| {}, broken: None };
        let (run, _) = run_audited(&subject, seed, Plan::of::<Server>(), Scope::default());
        assert_eq!(run.failure.map(|failure| failure.finding), None, "{nodes} nodes, seed {seed}");
    }
}
