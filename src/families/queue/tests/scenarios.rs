//! What the scenarios show after their points, and what is refused.

use std::collections::BTreeSet;
use std::sync::Arc;

use lamplight_protocol::{NodeId, Participant};
use lamplight_queue::{PROTOCOLS, Queue};
use lamplight_scene::registry::open_among;
use lamplight_scene::scenario::Presets;
use lamplight_scene::{Lang, Portray};
use lamplight_sim::{
    Address, Cluster, ClusterSetup, Intervention, LinkOptions, Scratch, Scripted, Step, Unsynced, Watcher,
};
use lamplight_testkit::open;

const STEPS: u32 = 1_200;

fn reaches(name: &str, condition: &str) -> bool {
    let mut bench = open::<Queue>(&format!("queue/{name}"));
    let condition = bench.condition(condition).unwrap();
    bench.until(&condition, 1, STEPS).is_some()
}

/// The names of the invariants that a run violates.
fn violations(setup: ClusterSetup<Queue>) -> BTreeSet<String> {
    struct Names(BTreeSet<String>);
    impl Watcher<Queue> for Names {
        fn step(&mut self, _: &Cluster<Queue>, step: &Step<'_, Queue>) {
            self.0.extend(step.violation.map(|violation| Queue::violation_text(violation, &Lang::En).0));
        }
    }
    let (mut cluster, mut names) = (Cluster::new(Arc::new(setup), 1), Names(BTreeSet::new()));
    for _ in 0..STEPS {
        cluster.step(&mut Scratch::default(), &mut names).unwrap();
    }
    names.0
}

fn setup(name: &str) -> ClusterSetup<Queue> {
    (Queue::preset(name).unwrap().setup)()
}

#[test]
fn only_scenarios_with_a_broken_rule_violate_an_invariant() {
    for preset in Queue::presets() {
        let is_broken = ["kip-101", "kip-101-diverge", "kip-279", "zombie"].contains(&preset.name);
        assert_eq!(reaches(preset.name, "violated"), is_broken, "{}", preset.name);
    }
}

#[test]
fn each_fix_avoids_its_anomaly_and_finishes_its_work() {
    for (name, never, eventually) in [
        ("acks-all", "cluster.lost > 0", "c1 was answered and n3.log_end = 1"),
        ("min-isr-2", "cluster.lost > 0", "c1 was answered and n1.log_end = 1 and n2.log_end = 1"),
        ("clean-election", "cluster.lost > 0 or n2 leads", "n2.high_watermark = 1"),
        ("kip-101-fixed", "cluster.lost > 0 or cluster.truncations > 0", "n3 leads and n3.log_end = 1"),
        ("kip-279-fixed", "cluster.truncations > 1", "n2.high_watermark = 1"),
        ("retry-deduplicated", "n1.log_end > 1", "c1 was answered"),
        ("retry-in-order", "cluster.reordered > 0", "answers = 2"),
        ("commit-last", "cluster.skipped > 0", "cluster.processed = 3 and cluster.offset = 3"),
        ("zombie-fenced", "n3 is up and cluster.reprocessed = 1 and cluster.offset < 2", "n3.generation = 3"),
        ("rebalance", "cluster.skipped > 0 or cluster.reprocessed > 0", "cluster.processed = 3"),
        ("kip-101-converge", "cluster.truncations > 1", "cluster.truncations = 1 and n1.high_watermark = 1"),
        ("truncation-detected", "cluster.skipped > 0", "cluster.rewinds = 1 and cluster.processed = 1"),
        ("reset-latest", "cluster.processed > 1", "cluster.offset = 2"),
        ("reset-none", "cluster.skipped > 0 or cluster.stops > 1", "cluster.processed = 2"),
        ("most-advanced-log", "cluster.lost > 0", "n2 leads and n1.high_watermark = 1"),
    ] {
        assert!(!reaches(name, never), "{name}: {never}");
        assert!(reaches(name, eventually), "{name}: {eventually}");
    }
}

#[test]
fn logs_diverge_only_without_leader_epochs() {
    let mut setup = setup("kip-101-diverge");
    assert!(violations(setup.clone()).contains("Log Matching"));
    assert!(!reaches("kip-101-diverge", "cluster.truncations > 0"));
    // The option does nothing while the rule holds.
    setup.options.break_rules.truncate_to_high_watermark = false;
    assert_eq!(violations(setup), BTreeSet::new());
}

#[test]
fn a_leader_alone_in_its_isr_refuses_acks_all() {
    assert!(reaches(
        "min-isr-2",
        "delivers Produce to n1 and sends ProduceResponse and n1 leads and n1.log_end = 0 and n1.isr = 1"
    ));
}

#[test]
fn every_listed_invariant_can_be_violated() {
    let mut found = BTreeSet::new();
    for (name, rule) in [
        ("kip-101", "truncate_to_high_watermark"),
        ("kip-279", "ignore_epoch_gaps"),
        ("acks-all", "acknowledge_before_commit"),
        ("replication", "serve_uncommitted"),
        ("retry-deduplicated", "accept_duplicates"),
        ("retry-in-order", "accept_sequence_gaps"),
        ("zombie", "ignore_generation"),
        ("commit-last", "commit_on_fetch"),
    ] {
        let mut setup = setup(name);
        Queue::break_rule(&mut setup.options, Queue::RULES.iter().find(|it| it.name == rule).unwrap().index);
        let names = violations(setup);
        assert!(!names.is_empty(), "{name} with {rule}");
        found.extend(names);
    }
    // n3 is cut off from the coordinator while its batch is in flight, and processes it without a commit.
    let mut unheard = setup("commit-first");
    unheard.options.break_rules.skip_commit_wait = true;
    let link = LinkOptions { latency_us_min: 100_000, ..unheard.network };
    let (n3, n1) = (Address::Node(NodeId(2)), Address::Node(NodeId(0)));
    let at = |at_us, act| Scripted { at_us, from_leader: false, act };
    unheard.script.truncate(1);
    unheard.script.push(at(10_000, Intervention::Link { from: n1, to: n3, options: Some(link) }));
    let coordinator = Address::Node(NodeId(4));
    unheard.script.push(at(420_000, Intervention::Cut { from: n3, to: coordinator, both_ways: true }));
    found.extend(violations(unheard));

    let mut listed = Queue::properties(&setup("replication"), Lang::En);
    listed.retain(|property| property.kind == lamplight_scene::property::PropertyKind::Invariant);
    assert_eq!(found, listed.iter().map(|property| property.name.to_owned()).collect());
}

#[test]
fn the_log_invariants_resume_after_an_unclean_election() {
    let (n1, n2, n3) = (NodeId(0), NodeId(1), NodeId(2));
    let at = |ms: u64, act| Scripted { at_us: ms * 1_000, from_leader: false, act };
    for (rule, expected) in [
        ("acknowledge_before_commit", "Durability"),
        ("serve_uncommitted", "Consistent Read"),
        ("accept_duplicates", "No Duplicates"),
    ] {
        let mut setup = setup("unclean-election");
        (setup.options.consumers, setup.nodes) = (1, setup.nodes + 1);
        // n2 is fenced, and then elected. The only record comes later, and its acknowledgments are lost.
        setup.script = vec![
            at(1, Intervention::Partition { groups: vec![vec![n2]] }),
            at(800, Intervention::Crash { node: n1, unsynced: Unsynced::Lost, unsent: 0 }),
            at(810, Intervention::Heal),
            at(1_400, Intervention::Restart { node: n1 }),
            at(1_800, Intervention::Cut { from: Address::Node(n2), to: Address::Node(n3), both_ways: false }),
            at(1_800, setup.script[1].act.clone()),
        ];
        assert_eq!(violations(setup.clone()), BTreeSet::new());
        Queue::break_rule(&mut setup.options, Queue::RULES.iter().find(|it| it.name == rule).unwrap().index);
        assert_eq!(violations(setup), BTreeSet::from([expected.to_owned()]), "{rule}");
    }
}

#[test]
fn every_rule_and_example_can_be_shown() {
    for rule in Queue::RULES {
        assert_ne!(
            Queue::rule_text(rule.name, Lang::Zh).unwrap(),
            Queue::rule_text(rule.name, Lang::En).unwrap()
        );
    }
    for example in Queue::example_conditions(Lang::En) {
        assert!(reaches("kip-279-fixed", &example.example), "{}", example.example);
    }
}

#[test]
fn invalid_options_are_refused_with_field_and_reason() {
    for (setup, expected) in [
        (r#"{"options": {"acks": "one"}}"#, "options.idempotent: must be off unless acks is all"),
        (r#"{"options": {"min_insync_replicas": 3}}"#, "options.min_insync_replicas: "),
        (r#"{"options": {"session_us": 150000}}"#, "options.session_us: "),
        (r#"{"nodes": 4}"#, "nodes: must be from 5 to 9"),
    ] {
        let file = format!(r#"{{"format": 1, "protocol": "queue", "setup": {setup}}}"#);
        let cause = open_among(PROTOCOLS, &file, None).err().unwrap().cause.to_string();
        assert!(cause.starts_with(expected), "{cause}");
    }
}

#[test]
fn commands_are_parsed_strictly() {
    for text in ["send 7", "send 65535 8"] {
        assert_eq!(Queue::command_text(&Queue::parse_command(text, Lang::En).unwrap()), text);
    }
    for text in ["", "send", "send x", "send 65536", "send 1 0", "send 1 9", "send 1 2 3", "read 1"] {
        assert!(Queue::parse_command(text, Lang::En).is_err(), "{text}");
    }
}

#[test]
fn a_failover_loses_two_records_and_the_consumer_processes_the_other_six() {
    assert!(reaches("failover", "cluster.lost = 2 and cluster.truncations = 1 and cluster.processed = 6"));
    assert!(!reaches("failover", "cluster.processed > 6"));
}
