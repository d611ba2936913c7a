//! What the scenarios promise, edge cases that seeds rarely reach, and how invalid input is refused.

use lamplight_dfs::{Gluster, Hdfs, PROTOCOLS};
use lamplight_scene::registry::open_among;
use lamplight_scene::{Lang, Portray, Workbench};

fn open(source: &str) -> Box<dyn Workbench> {
    open_among(PROTOCOLS, source, None).map_err(|error| error.cause).unwrap()
}

fn reaches(source: &str, condition: &str) -> bool {
    let mut bench = open(source);
    let condition = bench.condition(condition).unwrap();
    bench.until(&condition, 1, 1_500).is_some()
}

/// Whether a sentence of the run contains this text.
fn tells(source: &str, text: &str) -> bool {
    let mut bench = open(source);
    let steps = bench.seek(1_000);
    bench.sentences(0, steps, Lang::En).iter().any(|sentence| sentence.text.contains(text))
}

/// A scenario with more scripted actions.
fn extended(scenario: &str, setup: serde_json::Value, script: &[(u64, &str)]) -> String {
    let mut file = serde_json::json!({ "format": 1, "protocol": scenario, "setup": setup });
    let entry = |(ms, act): &(u64, &str)| format!(r#"{{"at_us": {}, "act": {act}}}"#, ms * 1_000);
    file["setup"]["script"] =
        serde_json::from_str(&format!("[{}]", Vec::from_iter(script.iter().map(entry)).join(","))).unwrap();
    file.to_string()
}

#[test]
fn each_fix_ends_well() {
    for (scenario, read, end) in [
        ("hdfs/pipeline", "“abc”", "3 nodes.state = finalized"),
        ("hdfs/middle-node-dies", "drops DataNode 3", "cluster.copies = 1 and n4.stamp = 1002"),
        ("hdfs/stale-replica", "“abc”", "cluster.copies = 1 and no node.stamp = 1001"),
        ("hdfs/writer-vanishes", "“abx”", "n1.stamp = 1003"),
        ("hdfs/rack-lost", "“abcdef”", "cluster.copies = 2 and n1.under_replicated = 0 and n1.live = 3"),
        ("hdfs/power-cut", "“ab”", "cluster.lost = 1"),
        ("hdfs/power-cut-hsync", "“abc”", "n1.length = 3 and cluster.lost = 0"),
        ("hdfs/bit-rot", "“abc”", "cluster.copies = 1 and 3 nodes.replicas = 1"),
        ("hdfs/safe-mode", "in safe mode", "n1.stamp = 1002 and cluster.copies = 0 and answers = 3"),
        (
            "hdfs/replace-datanode",
            "adds DataNode 2",
            "n4.state = finalized and n4.length = 3 and cluster.copies = 1",
        ),
        ("hdfs/close-without-sync", "waiting to be recovered", "cluster.lost = 3 and n1.missing = 1"),
        ("hdfs/hsync-before-close", "“abc”", "answers = 3 and cluster.lost = 0"),
        (
            "gluster/blocking-locks",
            "Brick 1 queues mount 2's request",
            "3 nodes.content = dog and answers = 2",
        ),
        (
            "gluster/placement",
            "returns “one”",
            "2 nodes.files has doc and 2 nodes.files has log and no node.files = 2",
        ),
        ("gluster/self-heal", "returns “new”", "3 nodes.content = new and no node.accuses"),
        ("gluster/quorum", "returns “cat”", "3 nodes.content = cat and no node.accuses"),
        (
            "gluster/arbiter",
            "returns “cat”",
            "2 nodes.content = cat and n6.content != cat and no node.accuses",
        ),
    ] {
        assert!(tells(scenario, read), "{scenario}: {read}");
        assert!(reaches(scenario, end), "{scenario}: {end}");
        assert!(!reaches(scenario, "violated"), "{scenario}");
    }
    assert!(tells("hdfs/one-rack", "a block has no known replica"));
    assert!(tells("hdfs/writer-vanishes", "another writer holds the lease"));
}

const HSYNC: &str = r#"{"command": {"client": 0, "command": {"hsync": {"file": "log", "text": "abcde"}}}}"#;

#[test]
fn the_hard_limit_closes_an_abandoned_file() {
    let run = extended("hdfs", serde_json::json!({}), &[(30, HSYNC), (300, r#"{"crash": {"node": 1}}"#)]);
    assert!(!reaches(&run, "time < 1400ms and cluster.block_recoveries = 1"));
    assert!(reaches(&run, "cluster.block_recoveries = 1 and n1.open_files = 0 and n1.length = 1"));
}

#[test]
fn a_missing_block_keeps_the_name_node_in_safe_mode_until_an_operator_ends_it() {
    let script = [
        (30, HSYNC),
        (300, r#"{"crash": {"node": 0}}"#),
        (300, r#"{"partition": {"groups": [[0]]}}"#),
        (310, r#"{"restart": {"node": 0}}"#),
        (2_000, r#"{"operation": {"node": 0, "operation": "leave_safe_mode"}}"#),
    ];
    let run = extended("hdfs", serde_json::json!({}), &script);
    assert!(reaches(&run, "time > 1900ms and n1.safe_mode"));
    assert!(reaches(&run, "n1.missing = 1 and not n1.safe_mode"));
}

#[test]
fn only_an_operator_resolves_a_split_brain() {
    assert!(!reaches("gluster/split-brain", "cluster.heals = 1"));
    let script = [
        (1, r#"{"partition": {"groups": [[1, 4]]}}"#),
        (5, r#"{"command": {"client": 0, "command": {"write": {"file": "doc", "text": "cat"}}}}"#),
        (5, r#"{"command": {"client": 1, "command": {"write": {"file": "doc", "text": "dog"}}}}"#),
        (200, r#""heal""#),
        (700, r#"{"operation": {"node": 2, "operation": {"resolve": {"node": 4}}}}"#),
    ];
    let setup =
        serde_json::json!({ "clients": 2, "options": { "mounts": 2, "replica": 2, "quorum": false } });
    let run = extended("gluster", setup, &script);
    assert!(reaches(&run, "time > 600ms and cluster.hazard"));
    assert!(reaches(&run, "2 nodes.content = dog and no node.accuses and not cluster.hazard"));
}

#[test]
fn invalid_options_are_refused_with_the_field_and_the_reason() {
    for (protocol, setup, problem) in [
        (
            "hdfs",
            r#"{"nodes": 2}"#,
            "nodes: must be from 3 to 14: the NameNode, the writers, and min_replication to 12 DataNodes",
        ),
        (
            "hdfs",
            r#"{"options": {"replication": 1, "min_replication": 2}}"#,
            "options.min_replication: must not exceed replication",
        ),
        (
            "gluster",
            r#"{"nodes": 6}"#,
            "nodes: must be 5, 8, 11 or 14: the mounts, the self-heal daemon and 1 to 4 replica sets",
        ),
        (
            "gluster",
            r#"{"options": {"arbiter": true, "quorum": false}}"#,
            "options.arbiter: needs replica 3 and quorum",
        ),
    ] {
        let file = format!(r#"{{"format": 1, "protocol": "{protocol}", "setup": {setup}}}"#);
        assert_eq!(open_among(PROTOCOLS, &file, None).err().unwrap().cause.to_string(), problem);
    }
}

#[test]
fn invalid_names_are_refused_when_typed_and_when_executed() {
    for text in ["", "read", "read Log", "read toolongname", "hsync log 1", "write doc é"] {
        assert!(
            Hdfs::parse_command(text, Lang::En).is_err() && Gluster::parse_command(text, Lang::En).is_err(),
            "{text}"
        );
    }
    for protocol in ["hdfs", "gluster"] {
        let read = r#"{"command": {"client": 0, "command": {"read": {"file": "../x"}}}}"#;
        assert!(
            tells(&extended(protocol, serde_json::json!({}), &[(5, read)]), "1 to 8 letters"),
            "{protocol}"
        );
    }
}

#[test]
fn rules_are_translated_and_example_conditions_parse() {
    fn check<P: Portray>(scenario: &str) {
        for rule in P::RULES {
            assert_ne!(
                P::rule_text(rule.name, Lang::Zh).unwrap(),
                P::rule_text(rule.name, Lang::En).unwrap()
            );
        }
        for prompt in P::example_conditions(Lang::En) {
            open(scenario).condition(&prompt.example).unwrap();
        }
    }
    check::<Hdfs>("hdfs/pipeline");
    check::<Gluster>("gluster/quorum");
}

#[test]
fn a_late_duplicate_of_a_deletion_spares_a_newer_file() {
    let script = "protocol hdfs
        c1 hsync log a
        when c1 was answered: c1 delete log
        duplicate next Delete after 500ms
        wait 100ms
        c1 hsync log b
        wait 1s
        c1 read log";
    assert!(tells(script, "read log: “b”"));
}
