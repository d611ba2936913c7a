//! Each built-in scenario shows what it says.

use std::sync::Arc;

use lamplight_protocol::NodeId;
use lamplight_protocol::Participant;
use lamplight_raft::Server;
use lamplight_raft::protocol::Role;
use lamplight_scene::scenario::Presets;
use lamplight_sim::Recording;

/// When the scripts of the scenarios with a steady workload act.
const ACT_US: u64 = 500_000;

/// The run of a preset up to a moment, and not a step further.
pub(crate) fn run(name: &str, seed: Option<u64>, until_us: u64) -> Recording<Server> {
    let preset = Server::preset(name).unwrap();
    let setup = (preset.setup)();
    setup.check().unwrap();
    let mut recording = Recording::new(Arc::new(setup), seed.unwrap_or(preset.seed));
    recording.record_until(until_us, u32::MAX).unwrap();
    recording.fork(recording.steps_at(until_us))
}

fn terms(recording: &Recording<Server>, node: u16) -> Vec<u64> {
    let raft = recording.head().node(NodeId(node)).unwrap();
    raft.log().iter().map(|(_, entry)| entry.term).collect()
}

#[test]
fn every_preset_is_valid_and_ends_with_a_leader_and_without_a_violation() {
    for preset in Server::presets().iter().filter(|preset| !preset.name.ends_with("-broken")) {
        let recording = run(preset.name, None, 4_000_000);
        let leaders = recording.head().nodes().iter().flatten().filter(|node| node.role() == Role::Leader);
        let clusters = if preset.name == "two-clusters" { 2 } else { 1 };
        assert_eq!((leaders.count(), recording.violations().count()), (clusters, 0), "{}", preset.name);
    }
}

#[test]
fn in_figure_7_the_leader_of_term_8_makes_every_log_its_own() {
    let recording = run("figure-7", None, 2_000_000);
    let expected = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8];
    for node in 0..7 {
        assert_eq!(terms(&recording, node), expected, "node {node}");
    }
}

#[test]
fn in_figure_8_an_entry_on_a_majority_is_overwritten_because_it_was_never_committed() {
    for seed in 0..20 {
        let recording = run("figure-8", Some(seed), 176_900);
        let holders = (0..3).filter(|node| terms(&recording, *node).get(1) == Some(&2)).count();
        assert_eq!(holders, 3, "seed {seed}: a majority holds the entry of term 2");
        let recording = run("figure-8", Some(seed), 2_000_000);
        assert_eq!(terms(&recording, 2).get(1), Some(&3), "seed {seed}: and it is gone");
        assert_eq!(recording.violations().count(), 0, "seed {seed}");
    }
}

#[test]
fn without_the_rule_of_5_4_2_figure_8_loses_a_committed_entry() {
    for seed in 0..20 {
        assert!(run("figure-8-broken", Some(seed), 2_000_000).violations().count() > 0, "seed {seed}");
    }
}

#[test]
fn a_read_at_a_deposed_leader_is_stale_only_without_its_round() {
    for seed in 0..10 {
        let kept = run("stale-read", Some(seed), 6_000_000);
        assert_eq!(kept.violations().count(), 0, "seed {seed}");
        let done: u64 = kept.head().clients().iter().map(|client| client.done).sum();
        assert_eq!(done, 4, "seed {seed}: everybody is served in the end");
        let broken = run("stale-read-broken", Some(seed), 6_000_000);
        assert!(broken.violations().count() > 0, "seed {seed}: the old value was read");
    }
}

#[test]
fn the_lagging_follower_gets_a_snapshot() {
    let recording = run("snapshot", None, 4_000_000);
    let installed = Server::MESSAGE_KINDS.iter().position(|kind| *kind == "InstallSnapshot").unwrap() as u8;
    assert!(recording.infos(0).any(|info| info.kind == installed));
}

#[test]
fn votes_split_at_least_once() {
    let recording = run("split-vote", None, 4_000_000);
    assert!(recording.head().nodes().iter().flatten().any(|node| node.term() > 1));
}

/// The node that leads, and its term.
fn leader(recording: &Recording<Server>) -> (NodeId, u64) {
    let mut nodes = recording.head().nodes().iter().flatten();
    nodes.find(|node| node.role() == Role::Leader).map(|node| (node.id(), node.term())).unwrap()
}

#[test]
fn without_pre_vote_a_node_that_returns_deposes_the_leader_and_with_it_it_does_not() {
    for seed in 0..10 {
        let (before, after) =
            (run("disruptive", Some(seed), ACT_US), run("disruptive", Some(seed), 4_000_000));
        assert!(leader(&after).1 > leader(&before).1, "seed {seed}");
        let (before, after) = (run("majority", Some(seed), ACT_US), run("majority", Some(seed), 4_000_000));
        assert_eq!(leader(&after), leader(&before), "seed {seed}");
    }
}

#[test]
fn leadership_is_handed_over_without_waiting_for_an_election_timeout() {
    for seed in 0..10 {
        let (before, after) = (run("transfer", Some(seed), ACT_US), run("transfer", Some(seed), 560_000));
        let (NodeId(old), term) = leader(&before);
        assert_eq!(leader(&after), (NodeId((old + 1) % 5), term + 1), "seed {seed}");
    }
}

#[test]
fn a_command_whose_answer_was_lost_is_done_twice_only_without_sessions() {
    for seed in 0..10 {
        let kept = run("lost-answer", Some(seed), 3_000_000);
        assert_eq!(kept.violations().count(), 0, "seed {seed}");
        assert_eq!(kept.head().clients()[0].done, 2, "seed {seed}");
        let broken = run("lost-answer-broken", Some(seed), 3_000_000);
        let entries = |recording: &Recording<Server>| {
            let leads = |node: &&Server| node.role() == Role::Leader;
            let nodes = recording.head().nodes().iter().flatten();
            nodes.filter(leads).map(|node| node.log().last_index()).max().unwrap()
        };
        assert_eq!(entries(&broken), entries(&kept) + 1, "seed {seed}: the retry is an entry of its own");
    }
}

#[test]
fn a_lost_disk_keeps_its_node_out_until_it_is_readmitted() {
    let out = |until_us| run("lost-disk", None, until_us).head().node(NodeId(3)).unwrap().is_out();
    assert!(out(900_000) && !out(3_000_000));
}

#[test]
fn only_a_broken_change_or_too_much_drift_violates_an_invariant() {
    for name in ["figure-10", "lease-drift"] {
        let violations = |name: &str| run(name, None, 2_500_000).violations().count();
        assert_eq!((violations(name), violations(&format!("{name}-broken")) > 0), (0, true), "{name}");
    }
}

#[test]
fn a_removed_server_raises_the_term_only_if_it_is_heeded() {
    let term = |name| run(name, None, 2_500_000).head().node(NodeId(0)).unwrap().term();
    assert_eq!(term("removed-server"), 1);
    assert!(term("removed-server-broken") > 5);
}

#[test]
fn the_candidacy_the_election_and_the_first_commit_are_separate_milestones() {
    let recording = run("calm", None, 200_000);
    let milestones = (1..).zip(recording.infos(0)).filter(|(_, info)| info.flags.is_milestone());
    assert_eq!(milestones.map(|(step, _)| step).collect::<Vec<u32>>(), [17, 30, 43]);
}

#[test]
fn each_entry_of_a_membership_change_is_a_milestone_when_it_is_appended_and_committed() {
    let recording = run("joint-consensus", None, 490_000);
    let (mut before, mut changes) = ((0, 0), Vec::new());
    for (step, info) in (1..).zip(recording.infos(0)) {
        let cluster = recording.at(step);
        let Some(leader) = cluster.node(NodeId(0)) else { continue };
        let now = (leader.configuration_index(), leader.committed_configuration().0);
        if std::mem::replace(&mut before, now) != now {
            changes.push((now, info.flags.is_milestone()));
        }
    }
    // The learners are at index 3, C_old,new at 4 and C_new at 5.
    assert_eq!(changes, [(3, 0), (3, 3), (4, 3), (5, 4), (5, 5)].map(|indexes| (indexes, true)));
}
