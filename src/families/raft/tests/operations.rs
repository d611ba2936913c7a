//! Forced recovery, single-server changes and the election timer.

use lamplight_check::run::{Finding, Plan, Scope, Subject, run_audited};
use lamplight_protocol::Participant;
use lamplight_raft::{PROTOCOLS, Server};
use lamplight_scene::Lang;
use lamplight_scene::registry::run_script;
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

/// The hazard at the end of a script that meets its expectations.
fn hazard(script: &str) -> Option<String> {
    let run = passes::<Server>(script);
    run.review(run.cursor(), Lang::En).hazards.pop().map(|hazard| hazard.text)
}

#[test]
fn two_forced_survivors_diverge() {
    let script = include_str!("field/two-survivors.lamp");
    assert_eq!(hazard(script).as_deref(), Some("Two clusters have diverged"));
    let headline = passes::<Server>(script).stage(Lang::En).headline;
    assert!(headline.contains("separate clusters") && !headline.contains("old"), "{headline}");
}

#[test]
fn a_write_that_is_acknowledged_after_the_recovery_is_lost() {
    let lost = hazard(include_str!("field/write-in-flight.lamp"));
    assert_eq!(lost.as_deref(), Some("Forced recovery lost a committed write"));
}

/// n1 and n2 commit a write that n3 lacks, and its response is lost.
const UNHEARD_WRITE: &str = "
protocol raft
nodes 3
fire election timer of n1
when every node.commit_index = 1: partition n3
drop answer from n1
c1 put a 1
when n1.commit_index = 2: crash n1 n2
n3 force-new-cluster
";

#[test]
fn a_write_is_not_lost_once_its_retry_has_reached_the_new_cluster() {
    passes::<Server>(&format!("{UNHEARD_WRITE}\nexpect c1 was answered\nexpect now not cluster.hazard"));
}

#[test]
fn a_second_recovery_loses_the_writes_of_the_first() {
    let lost = hazard(
        "protocol raft\nformat 2\nnodes 3
        crash n2 n3
        n1 force-new-cluster
        when n1 leads: c1 put a 1
        when c1 was answered: crash n1
        expect now not cluster.hazard
        restart n2
        n2 force-new-cluster
        expect n2 leads",
    );
    assert_eq!(lost.as_deref(), Some("Forced recovery lost a committed write"));
}

#[test]
fn an_old_cluster_that_only_serves_reads_has_diverged() {
    passes::<Server>(
        "protocol raft\nformat 2\nnodes 3
        fire election timer of n1
        when every node.commit_index = 1: n3 force-new-cluster
        when n3 leads: c3 put a 1
        expect c3 was answered
        expect now not cluster.hazard
        c1 get a
        expect c1 was answered
        expect now c1.result = \"no value\" and cluster.hazard",
    );
}

/// The sentences of all steps of a script.
fn narration(script: &str) -> String {
    let run = run_script(PROTOCOLS, script, None, Lang::En).run.unwrap();
    let sentences = run.sentences(1, run.cursor() + 1, Lang::En);
    sentences.into_iter().map(|sentence| sentence.text + "\n").collect()
}

#[test]
fn a_refused_transfer_says_why() {
    let warnings = |script: &str| run_script(PROTOCOLS, script, None, Lang::En).warnings.concat();
    let refused = warnings(include_str!("field/transfer-to-learner.lamp"));
    assert!(refused.contains("because n2 is a learner"), "{refused}");
    let start = "protocol raft\nformat 2\nnodes 4\nset options.voters = [n1, n2, n3]
        fire election timer of n1
        wait until n3.commit_index = 1";
    for (lines, reason) in [
        ("n1 transfer n1", "n1 is already the leader"),
        ("n1 transfer n4", "n4 is not a voter"),
        ("wipe n3\nrestart n3\nwait 200ms\nn1 transfer n3", "n3 is quarantined"),
        ("crash n2\nn1 transfer n2\nn1 transfer n2", "already transferring leadership to n2"),
        ("n1 readmit", "needs no readmission"),
    ] {
        let refused = warnings(&format!("{start}\n{lines}"));
        assert!(refused.contains(reason), "{lines}: {refused}");
    }
    let told = narration(&format!("{start}\ncrash n2\nn1 transfer n2\nwait 1s"));
    assert!(told.contains("because n2 has not taken over"), "{told}");
}

#[test]
fn a_change_that_waits_says_why() {
    let script = include_str!("field/removal-waits.lamp");
    let told = narration(script);
    assert!(told.contains("waits until a majority of the new voters (n1 n3) responds"), "{told}");
    let picture = picture_when(PROTOCOLS, script, "time > 1s");
    assert!(picture.contains("n1 reaches only 1 of the 2 new voters"), "{picture}");

    let start = "protocol raft\nformat 2\nnodes 4\nset options.voters = [n1, n2, n3]\ncrash n4\nfire election timer of n1";
    let early = format!("{start}\nwhen n1 leads: n1 add n4\nwait 2s");
    assert!(narration(&early).contains("waits until n1 has committed an entry of term 1"));
    let picture = picture_when(PROTOCOLS, &early, "time > 1s");
    assert!(picture.contains("n4 must catch up first, and is down"), "{picture}");
}

#[test]
fn the_only_node_tells_no_untrue_index_and_no_replication() {
    let told = narration(include_str!("field/durable-index.lamp"));
    let (_, recovered) = told.split_once("new cluster").unwrap();
    assert!(recovered.contains("durable up to index 3") && !recovered.contains("index 0"), "{told}");
    assert!(told.contains("appends c1's command") && !told.contains("AppendEntries"), "{told}");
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
