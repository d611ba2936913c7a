//! `docs/scenario.schema.json` says what a scenario file is, no more and no less than what is read and written.

use std::sync::LazyLock;

use lamplight::scene::registry::PROTOCOLS;
use lamplight::scene::{catalogue, open};
use lamplight_commit::protocol::{ThreePhaseCommit, TwoPhaseCommit};
use lamplight_hashing::protocol::store::Server;
use lamplight_paxos::protocol::multi::MultiPaxos;
use lamplight_paxos::protocol::synod::Synod;
use lamplight_raft::protocol as raft;
use lamplight_scene::lang::Lang;
use lamplight_scene::registry::run_script;
use lamplight_scene::scenario::json;
use lamplight_testkit::schema::{Verdict, agrees_on_mutations, verdict_of};
use lamplight_testkit::validator::Validator;
use serde_json::{Value, json};

fn schema() -> Value {
    serde_json::from_str(include_str!("../docs/scenario.schema.json")).unwrap()
}

static VALIDATOR: LazyLock<Validator> = LazyLock::new(|| Validator::new(&schema()));

fn faults_of(file: &Value) -> Vec<String> {
    VALIDATOR.faults(file)
}

/// Files are written with every field, so a field that the schema does not know would be found here.
#[test]
fn every_built_in_scenario_is_written_as_the_schema_says() {
    for card in catalogue(Lang::En) {
        let run = open(&card.id).map_err(|error| error.cause).unwrap();
        let file: Value = serde_json::from_str(&run.json()).unwrap();
        assert_eq!(faults_of(&file), Vec::<String>::new(), "{}", card.id);
    }
}

/// One of each kind of intervention, in a file that is read, written again, and still the same.
fn all_interventions() -> Value {
    let network = json!({ "latency_us_min": 1, "jitter_us_mean": 2, "jitter": "long_tail", "loss_ppm": 3, "duplication_ppm": 4, "reordering": false });
    let chaos = json!({ "beat_us_mean": 5000, "lose_disk": 1, "disks_lost_max": 1 });
    let acts = [
        json!({ "crash": { "node": 0, "unsynced": "kept" } }),
        json!({ "restart": { "node": 0 } }),
        json!({ "pause": { "node": 1 } }),
        json!({ "resume": { "node": 1 } }),
        json!({ "cut": { "from": { "node": 0 }, "to": { "client": 0 }, "both_ways": false } }),
        json!({ "mend": { "from": { "node": 0 }, "to": { "client": 0 } } }),
        json!({ "partition": { "groups": [[0, 1], [2]] } }),
        json!("heal"),
        json!({ "drop": { "event": 1 } }),
        json!({ "hold": { "event": 1 } }),
        json!({ "release": { "event": 1 } }),
        json!({ "delay": { "event": 1, "by_us": 10 } }),
        json!({ "duplicate": { "event": 1, "after_us": 10 } }),
        json!({ "deliver_now": { "event": 1 } }),
        json!({ "choose": { "event": 1 } }),
        json!({ "network": { "options": network } }),
        json!({ "link": { "from": { "node": 0 }, "to": { "node": 1 }, "options": network } }),
        json!({ "clock": { "node": 0, "skew_us": -5, "drift_ppm": 7 } }),
        json!({ "disk": { "node": null, "options": { "sync_us_min": 1, "sync_us_max": 2 } } }),
        json!({ "corrupt_tail": { "node": 0 } }),
        json!({ "lose_disk": { "node": 0 } }),
        json!({ "command": { "client": 0, "command": { "get": { "key": "a" } } } }),
        json!({ "command": { "client": 0, "command": { "put": { "key": "a", "value": "1" } } } }),
        json!({ "command": { "client": 0, "command": { "delete": { "key": "a" } } } }),
        json!({ "command": { "client": 0, "command": { "compare_and_set": { "key": "a", "expected": null, "value": "1" } } } }),
        json!({ "operation": { "node": 0, "operation": { "transfer_leadership": { "to": 1 } } } }),
        json!({ "operation": { "node": 0, "operation": "readmit" } }),
        json!({ "workload": { "workload": { "think_us_mean": 1, "keys": 2, "commands_per_client": 3 } } }),
        json!({ "chaos": { "chaos": chaos } }),
        json!({ "chaos": { "chaos": null } }),
    ];
    let interventions: Vec<Value> =
        acts.iter().enumerate().map(|(step, act)| json!({ "step": step, "act": act })).collect();
    let script = json!([{ "at_us": 5, "from_leader": true, "act": "heal" }]);
    json!({
        "format": 1, "protocol": "raft", "seed": 7, "cursor": 3,
        "setup": { "chaos": chaos, "workload": null, "script": script },
        "interventions": interventions,
    })
}

#[test]
fn every_intervention_is_read_and_written_as_the_schema_says() {
    let file = all_interventions();
    assert_eq!(faults_of(&file), Vec::<String>::new());
    let read = json::read::<raft::Server>(&file.to_string()).unwrap();
    let written: Value = serde_json::from_str(&json::write(&read)).unwrap();
    assert_eq!(faults_of(&written), Vec::<String>::new());
    for (number, done) in file["interventions"].as_array().unwrap().iter().enumerate() {
        let (before, after) = (&done["act"], &written["interventions"][number]["act"]);
        // What was left out is written out; what was given is the same.
        if done["act"].get("chaos").is_none() {
            assert_eq!(before, after);
        }
    }
}

/// What the schema refuses is refused by the program, too, each for one thing that is wrong.
#[test]
fn what_the_schema_refuses_is_refused() {
    let set = |pointer: &str, value: Value| {
        let mut file = all_interventions();
        let (parent, name) = pointer.rsplit_once('/').unwrap();
        file.pointer_mut(parent).unwrap().as_object_mut().unwrap().insert(name.to_owned(), value);
        file
    };
    let wrong = [
        set("/format", json!(4)),
        set("/protocol", json!("chord")),
        set("/speed", json!(1)),
        set("/seed", json!(-1)),
        set("/cursor", json!(4_000_001)),
        set("/setup/nodes", json!(0)),
        set("/setup/nodes", json!(101)),
        set("/setup/clients", json!(17)),
        set("/setup/colour", json!("amber")),
        set("/setup/options", json!({ "heartbeat_interval_us": 1 })),
        set("/setup/options", json!({ "quorum": 2 })),
        set("/setup/network", json!({ "loss_ppm": 1_000_001 })),
        set("/setup/network", json!({ "jitter": "gaussian" })),
        set("/setup/disk", json!({ "sync_us_max": 60_000_001 })),
        set("/setup/client", json!({ "timeout_us": 0 })),
        set("/setup/workload", json!({ "keys": 0 })),
        set("/setup/chaos", json!({ "beat_us_mean": 999 })),
        set("/setup/chaos", json!({ "crash": 1_000_001 })),
        set("/interventions/0/act", json!("explode")),
        set("/interventions/0/act", json!({ "crash": {} })),
        set("/interventions/0/act", json!({ "crash": { "node": 0, "hard": true } })),
        set("/interventions/0/who", json!("me")),
    ];
    for file in wrong {
        assert_ne!(faults_of(&file), Vec::<String>::new(), "the schema allows {file}");
        assert!(json::read::<raft::Server>(&file.to_string()).is_err(), "the program allows {file}");
    }
}

/// A file of another protocol with these options.
fn with_options(protocol: &str, options: &Value) -> Value {
    json!({ "format": 1, "protocol": protocol, "setup": { "options": options } })
}

#[test]
fn the_options_of_consistent_hashing_are_read_and_refused_as_the_schema_says() {
    let right = [
        json!({ "replicas": 5, "read_quorum": 1, "write_quorum": 5, "algorithm": "ketama-libmemcached" }),
        json!({ "weights": [4, 2], "sloppy_quorum": false, "read_load_factor_thousandths": 1_250 }),
        json!({ "anti_entropy_interval_us": 0, "break_rules": { "two_replicas_on_one_node": true } }),
    ];
    let wrong = [
        json!({ "replicas": 0 }),
        json!({ "algorithm": "jump" }),
        json!({ "weights": [0] }),
        json!({ "read_load_factor_thousandths": 1_000 }),
        json!({ "anti_entropy_interval_us": 1 }),
        json!({ "break_rules": { "answer_before_sync": true } }),
    ];
    for options in &right {
        let file = with_options("consistent-hashing", options);
        assert_eq!(faults_of(&file), Vec::<String>::new(), "{file}");
        assert!(json::read::<Server>(&file.to_string()).is_ok(), "the program refuses {file}");
    }
    for options in &wrong {
        let file = with_options("consistent-hashing", options);
        assert_ne!(faults_of(&file), Vec::<String>::new(), "the schema allows {file}");
        assert!(json::read::<Server>(&file.to_string()).is_err(), "the program allows {file}");
    }
}

#[test]
fn the_options_of_paxos_are_read_and_refused_as_the_schema_says() {
    let is_read = |protocol: &str, file: &Value| match protocol {
        "paxos" => json::read::<Synod>(&file.to_string()).is_ok(),
        _ => json::read::<MultiPaxos>(&file.to_string()).is_ok(),
    };
    let right = [
        json!({ "acceptors": [0, 2, 4], "phase_1_quorum": 3, "phase_2_quorum": 1 }),
        json!({ "proposers": null, "back_off": false, "break_rules": { "ignore_accepted_value": true } }),
    ];
    let wrong = [
        json!({ "acceptors": [100] }),
        json!({ "acceptors": 3 }),
        json!({ "phase_1_quorum": 0 }),
        json!({ "back_off": 1 }),
        json!({ "break_rules": { "answer_before_sync": true } }),
        json!({ "majority": 3 }),
    ];
    for protocol in ["paxos", "multi-paxos"] {
        for options in &right {
            let file = with_options(protocol, options);
            assert_eq!(faults_of(&file), Vec::<String>::new(), "{file}");
            assert!(is_read(protocol, &file), "the program refuses {file}");
        }
        for options in &wrong {
            let file = with_options(protocol, options);
            assert_ne!(faults_of(&file), Vec::<String>::new(), "the schema allows {file}");
            assert!(!is_read(protocol, &file), "the program allows {file}");
        }
    }
}

#[test]
fn the_options_of_atomic_commit_are_read_and_refused_as_the_schema_says() {
    let is_read = |protocol: &str, file: &Value| match protocol {
        "two-phase-commit" => json::read::<TwoPhaseCommit>(&file.to_string()).is_ok(),
        _ => json::read::<ThreePhaseCommit>(&file.to_string()).is_ok(),
    };
    let balance = json!({ "at": { "site": 1, "key": "alice" }, "balance": 70 });
    let right = [
        json!({ "read_only_vote": false, "resources": { "balances": [balance], "deadlock": "wait_die" } }),
        json!({ "decision_timeout_us": 90_000, "break_rules": { "commit_on_majority": true } }),
    ];
    let wrong = [
        json!({ "presumption": "commit", "latency_us_max": 1 }),
        json!({ "decision_timeout_us": 0 }),
        json!({ "resources": { "deadlock": "hope" } }),
        json!({ "resources": { "balances": [{ "at": { "site": 1 }, "balance": 1 }] } }),
        json!({ "break_rules": { "vote_twice": true } }),
        json!({ "quorum": 2 }),
    ];
    for protocol in ["two-phase-commit", "three-phase-commit"] {
        for options in &right {
            let file = with_options(protocol, options);
            assert_eq!(faults_of(&file), Vec::<String>::new(), "{file}");
            assert!(is_read(protocol, &file), "the program refuses {file}");
        }
        for options in &wrong {
            let file = with_options(protocol, options);
            assert_ne!(faults_of(&file), Vec::<String>::new(), "the schema allows {file}");
            assert!(!is_read(protocol, &file), "the program allows {file}");
        }
    }
}

#[test]
fn the_commands_of_atomic_commit_are_read_as_the_schema_says() {
    let at = |site: u16, key: &str| json!({ "site": site, "key": key });
    let operations = json!([
        { "read": { "at": at(1, "alice") } },
        { "write": { "at": at(2, "bob"), "value": -5 } },
        { "add": { "at": at(1, "alice"), "amount": 5 } },
    ]);
    let acts = [
        json!({ "command": { "client": 0, "command": { "transfer": { "from": at(1, "alice"), "to": at(2, "bob"), "amount": 30 } } } }),
        json!({ "command": { "client": 0, "command": { "transaction": { "operations": operations } } } }),
        json!({ "operation": { "node": 1, "operation": "checkpoint" } }),
    ];
    for act in acts {
        let file = json!({
            "format": 1, "protocol": "two-phase-commit", "interventions": [{ "step": 0, "act": act }],
        });
        assert_eq!(faults_of(&file), Vec::<String>::new(), "{file}");
        assert!(json::read::<TwoPhaseCommit>(&file.to_string()).is_ok(), "the program refuses {file}");
    }
}

#[test]
fn the_schema_knows_every_built_in_scenario_by_both_of_its_names() {
    let schema = schema();
    let mut known: Vec<String> = Vec::new();
    for form in schema["allOf"].as_array().unwrap() {
        let protocol = form["if"]["properties"]["protocol"]["const"].as_str().unwrap();
        let names = form["then"]["properties"]["preset"]["enum"].as_array().unwrap();
        let (long, short): (Vec<&str>, Vec<&str>) =
            names.iter().map(|name| name.as_str().unwrap()).partition(|name| name.contains('/'));
        assert!(
            long.iter()
                .map(|name| name.strip_prefix(protocol).unwrap())
                .eq(short.iter().map(|name| format!("/{name}")))
        );
        known.extend(long.into_iter().map(str::to_owned));
    }
    let cards = catalogue(Lang::En);
    assert_eq!(known, cards.iter().map(|card| card.id.clone()).collect::<Vec<_>>());
    for card in cards {
        for name in [card.id.as_str(), card.id.split_once('/').unwrap().1] {
            let file = json!({ "format": 1, "protocol": card.protocol, "preset": name });
            assert_eq!(faults_of(&file), Vec::<String>::new());
            let by_file = open(&file.to_string()).map_err(|error| error.cause).unwrap();
            assert_eq!(by_file.scenario(), card.id);
        }
    }
    let other = json!({ "format": 1, "protocol": "paxos", "preset": "raft/calm" });
    assert_ne!(faults_of(&other), Vec::<String>::new());
    assert!(open(&other.to_string()).is_err());
}

fn verdict(text: &str) -> Verdict {
    use json::FileError;
    fn parser<P: lamplight_scene::scenario::Presets>() -> (&'static str, fn(&str) -> Verdict) {
        (P::NAME, verdict_of::<P>)
    }
    match json::protocol_of(text) {
        Ok(protocol) => {
            match crate::families::each_protocol!(parser).iter().find(|(name, _)| *name == protocol) {
                Some((_, parse)) => parse(text),
                None => Verdict::Refused(FileError::Protocol(protocol, String::new())),
            }
        }
        Err(error) => Verdict::Refused(error),
    }
}

/// Files of every protocol, with every field and every act.
fn whole_files() -> Vec<Value> {
    let mut files: Vec<Value> = catalogue(Lang::En)
        .iter()
        .map(|card| {
            serde_json::from_str(&open(&card.id).map_err(|error| error.cause).unwrap().json()).unwrap()
        })
        .filter(|file: &Value| file.to_string().len() < 6_000)
        .collect();
    let at = |site: u16| json!({ "site": site, "key": "alice" });
    let context = json!({ "entries": [{ "writer": { "node": 0, "life": 7 }, "counter": 3 }] });
    let acts = [
        ("paxos", json!({ "propose": { "value": "tea" } }), json!("begin_ballot")),
        ("multi-paxos", json!({ "put": { "key": "a", "value": "1" } }), json!("try_to_lead")),
        (
            "two-phase-commit",
            json!({ "transaction": { "operations": [{ "add": { "at": at(1), "amount": -5 } }, { "read": { "at": at(2) } }] } }),
            json!("checkpoint"),
        ),
        (
            "three-phase-commit",
            json!({ "transfer": { "from": at(1), "to": at(2), "amount": 3 } }),
            json!("checkpoint"),
        ),
        (
            "consistent-hashing",
            json!({ "put": { "key": "a", "value": "1", "context": context } }),
            json!("join"),
        ),
        ("consistent-hashing", json!({ "update": { "key": "a", "value": "1" } }), json!("leave")),
    ];
    for (protocol, command, operation) in acts {
        let script = json!([{ "at_us": 5, "from_leader": false, "act": { "command": { "client": 0, "command": command } } }]);
        files.push(json!({
            "format": 1, "protocol": protocol, "$schema": "scenario.schema.json", "description": "What to see.",
            "setup": { "script": script },
            "interventions": [{ "step": 3, "act": { "operation": { "node": 0, "operation": operation } } }],
        }));
    }
    // The acts that are the same everywhere weigh as much as all of these.
    files.extend((0..30).map(|_| all_interventions()));
    files
}

/// Five thousand files, each changed in one to three places: what the schema allows is read, and what it refuses is
/// refused, whatever the change was.
#[test]
fn the_schema_allows_exactly_what_is_read() {
    let (files, count) = (whole_files(), lamplight_testkit::soak::count(1_000, 5_000));
    let (allowed, refused) = agrees_on_mutations(&VALIDATOR, &files, verdict, count);
    println!("{allowed} allowed, {refused} refused");
    assert!(u64::from(allowed.min(refused)) > count * 16 / 100, "{allowed} allowed, {refused} refused");
}

/// The paths of a protocol's options that take a list or an object.
fn structured_options(schema: &Value, definition: &Value, path: &str, found: &mut Vec<(String, bool)>) {
    let resolved = |value: &Value| match value["$ref"].as_str() {
        Some(reference) => schema.pointer(&reference[1..]).unwrap().clone(),
        None => value.clone(),
    };
    for (name, field) in resolved(definition)["properties"].as_object().into_iter().flatten() {
        let field = resolved(field);
        let path = format!("{path}.{name}");
        let is_list = std::iter::once(&field)
            .chain(field["anyOf"].as_array().into_iter().flatten())
            .any(|it| resolved(it).get("items").is_some());
        if is_list || field.get("properties").is_some() {
            structured_options(schema, &field, &path, found);
            found.push((path, is_list));
        }
    }
}

#[test]
fn the_example_in_an_error_about_a_setting_has_the_right_form() {
    let schema = schema();
    let mut examples = 0;
    for (protocol, options) in [
        ("raft", "RaftOptions"),
        ("paxos", "PaxosOptions"),
        ("two-phase-commit", "TwoPhaseOptions"),
        ("paxos-commit", "PaxosCommitOptions"),
        ("consistent-hashing", "StoreOptions"),
        ("zab", "ZabOptions"),
        ("balancing", "BalancingOptions"),
        ("monitoring", "MonitoringOptions"),
    ] {
        let mut paths = Vec::new();
        structured_options(&schema, &schema["$defs"][options], "options", &mut paths);
        for (path, is_list) in paths {
            let error = |value: &str| {
                let script = format!("protocol {protocol}\nset {path} = {value}");
                run_script(PROTOCOLS, &script, None, Lang::En)
                    .error
                    .map(|error| error.message)
                    .unwrap_or_default()
            };
            let message = error("true");
            assert!(message.contains("found true"), "{protocol} {path}: {message}");
            let Some((_, example)) = message.split_once(", such as ") else {
                assert!(!is_list || path.ends_with("initial_logs"), "{protocol} {path} has no example");
                continue;
            };
            let message = error(example.trim_end_matches('.'));
            assert!(
                !message.contains("expected") && !message.contains("field"),
                "{protocol} {path}: {message}"
            );
            examples += 1;
        }
    }
    assert!(examples >= 17, "{examples}");
}
