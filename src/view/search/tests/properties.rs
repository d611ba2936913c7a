//! The properties of a run and its client history.

use std::collections::BTreeMap;

use lamplight_commit::TwoPhaseCommit;
use lamplight_hashing::Server as Dynamo;
use lamplight_raft::Server;
use lamplight_search::Analyzer;
use serde_json::{Value, json};

fn request(source: &str, cursor: u32) -> String {
    json!({ "source": source, "cursor": cursor }).to_string()
}

fn parse(report: Result<String, String>) -> Value {
    serde_json::from_str(&report.unwrap()).unwrap()
}

fn property<'a>(report: &'a Value, name: &str) -> &'a Value {
    report["properties"].as_array().unwrap().iter().find(|property| property["name"] == name).unwrap()
}

fn operations(report: &Value) -> &[Value] {
    report["history"]["operations"].as_array().unwrap()
}

fn step(moment: &Value) -> u32 {
    moment["step"].as_u64().unwrap() as u32
}

#[test]
fn a_violation_appears_exactly_at_its_step() {
    let mut analyzer = Analyzer::<Server>::default();
    let mut at = |cursor| parse(analyzer.properties(&request("raft/stale-read-broken", cursor)));
    let report = at(3_000);
    assert!(report["note"].as_str().unwrap().contains("read_without_round"));
    assert_eq!(property(&report, "Election Safety")["status"], "holding");
    for name in ["Linearizable reads", "Linearizability"] {
        let first = step(property(&report, name));
        assert_eq!(property(&at(first - 1), name)["status"], "holding");
        assert_eq!(property(&at(first), name)["status"], "violated");
    }
    assert_eq!(at(3_000), report, "continuing from an earlier step changes nothing");
    let marked = operations(&report).iter().filter(|operation| operation["anomaly"]["allowed"] == false);
    assert_eq!(
        marked.map(|operation| step(&operation["end"])).max(),
        Some(step(property(&report, "Linearizability")))
    );
    assert!(operations(&report).iter().all(|operation| operation["point"].is_null()));
}

#[test]
fn linearization_points_lie_in_their_intervals_and_explain_every_read() {
    let setup = json!({ "clients": 4, "workload": { "keys": 2, "think_us_mean": 1_000 }, "chaos": {} });
    let source = json!({ "format": 1, "protocol": "raft", "setup": setup }).to_string();
    let report = parse(Analyzer::<Server>::default().properties(&request(&source, 1_500)));
    assert_eq!(report["history"]["total"], operations(&report).len());
    let mut ordered: Vec<_> =
        operations(&report).iter().filter(|operation| !operation["point"].is_null()).collect();
    assert!(
        operations(&report)
            .iter()
            .all(|operation| operation["end"].is_null() || ordered.contains(&operation))
    );
    ordered.sort_by_key(|operation| operation["point"]["order"].as_u64());
    assert!(ordered.is_sorted_by_key(|operation| step(&operation["point"])));
    let (mut store, mut reads) = (BTreeMap::new(), 0);
    for operation in ordered {
        let point = step(&operation["point"]);
        assert!(
            step(&operation["start"]) <= point
                && (operation["end"].is_null() || point <= step(&operation["end"]))
        );
        match operation["text"].as_str().unwrap().split(' ').collect::<Vec<_>>()[..] {
            ["put", key, value] => drop(store.insert(key, value)),
            ["delete", key] => drop(store.remove(key)),
            ["cas", key, expected, value] => {
                let matches = store.get(key).copied().unwrap_or("-") == expected;
                assert_eq!(
                    operation["outcome"] == "not set: comparison failed",
                    !matches && !operation["end"].is_null()
                );
                if matches {
                    store.insert(key, value);
                }
            }
            ["get", key] => {
                if let Some(value) = store.get(key) {
                    assert_eq!(operation["outcome"].as_str().unwrap(), *value);
                    reads += 1;
                }
            }
            _ => panic!("{operation}"),
        }
    }
    assert!(reads >= 10, "{reads}");
}

#[test]
fn a_stale_read_is_an_allowed_anomaly_only_where_quorums_need_not_intersect() {
    let with_quorums = |size: u16| {
        let options = json!({ "read_quorum": size, "write_quorum": size, "sloppy_quorum": false });
        let network = json!({ "jitter_us_mean": 20_000, "jitter": "long_tail" });
        let workload = json!({ "keys": 1, "think_us_mean": 1_000 });
        let setup = json!({ "clients": 4, "options": options, "network": network, "workload": workload });
        let source = json!({ "format": 1, "protocol": "consistent-hashing", "setup": setup }).to_string();
        parse(Analyzer::<Dynamo>::default().properties(&request(&source, 3_000)))
    };
    let (weak, strict) = (with_quorums(1), with_quorums(2));
    let fresh = property(&weak, "Fresh reads");
    assert!(
        fresh["status"] == "violated" && fresh["not_guaranteed"].as_str().unwrap().starts_with("R + W ≤ N"),
        "{fresh}"
    );
    assert!(operations(&weak).iter().any(|operation| operation["anomaly"]["allowed"] == true));
    assert_eq!(property(&strict, "Fresh reads")["status"], "holding");
    assert!(operations(&strict).iter().all(|operation| operation["anomaly"].is_null()));
}

#[test]
fn liveness_is_pending_or_not_guaranteed_but_never_violated() {
    let mut analyzer = Analyzer::<TwoPhaseCommit>::default();
    let source =
        r#"{"format": 1, "protocol": "two-phase-commit", "setup": {"workload": {"commands_per_client": 1}}}"#;
    let end = parse(analyzer.properties(&request(source, 1_000)));
    assert!(step(&end["checked"]) < 1_000 && end["note"].is_null(), "the run comes to rest");
    assert_eq!(property(&end, "Liveness after repair")["status"], "holding");
    assert_eq!(property(&end, "Non-blocking")["status"], "not_guaranteed");
    let waiting = parse(analyzer.properties(&request(source, step(&operations(&end)[0]["end"]) - 1)));
    assert_eq!(property(&waiting, "Liveness after repair")["status"], "pending");
    assert!(analyzer.properties(&request("raft/calm", 1)).unwrap_err().contains("Unknown scenario"));
}

#[test]
fn a_long_run_is_cut_short_and_says_so() {
    let report = parse(Analyzer::<Server>::default().properties(&request("raft/calm", u32::MAX)));
    let note = format!("Only the first {} steps", step(&report["checked"]));
    assert!(report["note"].as_str().unwrap().starts_with(&note), "{}", report["note"]);
    assert!(operations(&report).len() == 200 && report["history"]["total"].as_u64() > Some(200));
}
