//! The flags that commands share, and the commands that list what those flags accept.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use lamplight::scene::registry::PROTOCOLS;
use serde_json::{Value, json};

fn lamplight(line: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lamplight"));
    command.args(shlex::split(line).unwrap()).current_dir(env!("CARGO_TARGET_TMPDIR")).output().unwrap()
}

fn stdout(line: &str) -> String {
    let done = lamplight(line);
    assert_eq!(done.status.code(), Some(0), "{line}: {}", String::from_utf8_lossy(&done.stderr));
    String::from_utf8(done.stdout).unwrap()
}

fn json(line: &str) -> Value {
    stdout(line).parse().unwrap()
}

fn refusal(line: &str) -> String {
    let done = lamplight(line);
    assert_eq!(done.status.code(), Some(2), "{line}");
    String::from_utf8(done.stderr).unwrap()
}

fn write(name: &str, text: &str) {
    fs::write(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name), text).unwrap();
}

#[test]
fn flags_change_a_scenario_as_the_header_of_a_script_does() {
    let flags = "--seed 9 --set nodes=3 --set network.latency_us_min=5ms --break voteTwice";
    let header = "seed 9\nnodes 3\nset network.latency_us_min = 5ms\nbreak vote_twice\n";
    write("flags-plain.lamp", "scenario raft/calm\n");
    write("flags-header.lamp", &format!("scenario raft/calm\n{header}"));
    let digest = |input: &str| json(&format!("run {input} --steps 200 --json"))["digest"].clone();
    let expected = digest("flags-header.lamp");
    assert_ne!(digest("raft/calm"), expected);
    assert_eq!(digest(&format!("raft/calm {flags}")), expected);
    assert_eq!(digest(&format!("flags-plain.lamp {flags}")), expected);
    assert_eq!(digest(&format!("'{}'", stdout(&format!("link raft/calm {flags}")).trim())), expected);
    for command in ["show", "export --format mermaid", "render --step 40", "explain --step 40"] {
        let [flagged, scripted] = [&format!("raft/calm {flags}"), "flags-header.lamp"];
        assert_eq!(stdout(&format!("{command} {flagged}")), stdout(&format!("{command} {scripted}")));
    }
}

#[test]
fn a_changed_run_keeps_its_interventions() {
    write("flags-crash.lamp", "protocol raft\nat step 20: crash n2\nwait 100ms\n");
    write("flags-crash.json", &stdout("show flags-crash.lamp"));
    let [before, after] = ["", "--set options.snapshot_every_entries=7"]
        .map(|flag| json(&format!("show flags-crash.json {flag}")));
    assert_eq!(after["setup"]["options"]["snapshot_every_entries"], 7);
    assert_eq!(after["interventions"].as_array().map(Vec::len), Some(1));
    assert_eq!((&after["interventions"], &after["cursor"]), (&before["interventions"], &before["cursor"]));
}

#[test]
fn a_wrong_setting_or_rule_is_refused_by_name() {
    write("flags-wrong.lamp", "protocol raft\nwait 10ms\n");
    for input in ["run raft/calm", "run flags-wrong.lamp", "check raft", "search raft"] {
        assert!(refusal(&format!("{input} --set ndoes=3")).contains("`nodes`"), "{input}");
        assert!(refusal(&format!("{input} --break vote_twise")).contains("vote_twice"), "{input}");
    }
}

#[test]
fn seeds_are_a_count_a_range_or_one_seed() {
    let check = |seeds: &str| json(&format!("check paxos --steps 20 --json {seeds}"))["job"]["seeds"].clone();
    assert_eq!(check("--seeds 3"), json!({"start": 0, "end": 3}));
    assert_eq!(check("--seed 8"), json!({"start": 8, "end": 9}));
    assert_eq!(check("--shard 0/100"), json!({"start": 0, "end": 100}));

    let rows = |seeds: &str| {
        let csv = stdout(&format!(
            "distribution raft/first-election --until 'any node leads' --csv - --seeds {seeds}"
        ));
        Vec::from_iter(csv.lines().skip(1).map(str::to_owned))
    };
    assert_eq!(rows("3..5"), rows("4")[2..]);
    assert!(refusal("check raft --seeds 0").contains("or a count"));
}

#[test]
fn check_takes_settings_for_a_protocol_and_a_script() {
    write("flags-check.lamp", "protocol paxos\nwait 10ms\n");
    for subject in ["paxos", "flags-check.lamp"] {
        let job = |flags: &str| {
            json(&format!("check {subject} --seeds 1 --steps 20 --json {flags}"))["job"].clone()
        };
        assert_eq!(job("--set nodes=4")["nodes"], 4);
        assert_ne!(
            job("--set network.loss_ppm=5")["scenario_digest"],
            job("--set network.loss_ppm=6")["scenario_digest"]
        );
    }
}

#[test]
fn an_experiment_takes_a_seed_settings_and_a_language() {
    let file = json!({
        "format": 1, "scenario": "raft/first-election", "steady_state": {"condition": "any node leads"},
        "faults": [{"kind": "crash", "duration": "100ms"}],
    });
    write("flags-experiment.json", &file.to_string());
    let printed = |flags: &str| {
        String::from_utf8(lamplight(&format!("experiment flags-experiment.json --seed 5 {flags}")).stdout)
            .unwrap()
    };
    assert_eq!(printed("--json").parse::<Value>().unwrap()["runs"][0]["seed"], 5);
    assert_ne!(printed("--json"), printed("--json --set network.latency_us_min=20ms"));
    assert!(!printed("--lang zh").is_ascii());
}

#[test]
fn settings_replace_those_of_an_experiments_script() {
    let printed = |latency: &str, flags: &str| {
        let script = format!(
            "# A comment\r\nprotocol raft\r\nset network.latency_us_min = {latency}\r\n\r\nwait 10ms"
        );
        let file = json!({
            "format": 1, "scenario": script, "steady_state": {"condition": "any node leads"},
            "faults": [{"kind": "crash", "duration": "100ms"}],
        });
        write("flags-scripted.json", &file.to_string());
        let done = lamplight(&format!("experiment flags-scripted.json --seed 5 --json {flags}"));
        let report: Value = serde_json::from_slice(&done.stdout).unwrap();
        ["step", "time_us"].map(|field| report["runs"][0][field].as_u64().unwrap())
    };
    assert_ne!(printed("1ms", ""), printed("20ms", ""));
    assert_eq!(printed("1ms", "--set network.latency_us_min=20ms"), printed("20ms", ""));
    assert!(refusal("experiment flags-scripted.json --break vote_twise").contains("vote_twice"));
}

#[test]
fn settings_keep_the_line_numbers_of_an_experiments_script() {
    let file = json!({
        "format": 1, "scenario": "protocol raft\nnodes 3\nat 1500ms: pause n1",
        "steady_state": {"condition": "any node is up"}, "blast_radius": {"nodes": ["n1"]},
        "faults": [{"kind": "crash", "duration": "1s"}],
    });
    write("flags-stopped.json", &file.to_string());
    let done = lamplight("experiment flags-stopped.json --seed 0 --json --set nodes=5");
    let report: Value = serde_json::from_slice(&done.stdout).unwrap();
    assert!(report["runs"][0]["reason"].as_str().unwrap().contains("Line 3"), "{report}");
}

#[test]
fn check_finds_the_same_violations_in_chinese() {
    let [mut english, mut chinese] = ["en", "zh"].map(|lang| {
        let done = lamplight(&format!("check raft --break vote_before_sync --seeds 3 --json --lang {lang}"));
        serde_json::from_slice::<Value>(&done.stdout).unwrap()
    });
    for (report, is_chinese) in [(&mut english, false), (&mut chinese, true)] {
        let violations = report["totals"]["violations"].as_array_mut().unwrap();
        assert!(!violations.is_empty());
        for violation in violations {
            let text = violation["text"].take().to_string();
            assert_eq!(text.contains(|letter| ('一'..='龥').contains(&letter)), is_chinese, "{text}");
        }
    }
    assert_eq!(english, chinese);
}

#[test]
fn grades_and_facts_are_available_as_json() {
    assert_eq!(json("grade --json").as_array().unwrap().len(), stdout("grade").lines().count());
    write("flags-class.csv", &format!("name,link\n=007,{}absent,\n", stdout("link raft/calm")));
    let [one, class] = ["raft/calm", "--class flags-class.csv"].map(|input| {
        let done = lamplight(&format!("grade raft/1-an-election {input} --json"));
        assert_eq!(done.status.code(), Some(1));
        serde_json::from_slice::<Value>(&done.stdout).unwrap()
    });
    assert_eq!(one[0]["verdict"], "not solved");
    assert_eq!(class[0]["reason"], one[0]["reason"]);
    assert_eq!(class[0]["cells"][0], "=007");
    assert_eq!(class[1]["verdict"], "missing");

    let facts = json("facts raft --json");
    let term = facts[0]["node_facts"].as_array().unwrap().iter().find(|fact| fact["name"] == "term");
    assert_eq!(term.unwrap()["type"], "number");
}

#[test]
fn run_prints_its_verdicts_as_json_and_in_chinese() {
    let summary = json("run queue/acks-1 --json");
    assert_eq!(summary["violations"], 0);
    assert!(stdout("run queue/acks-1").contains(summary["hazards"][0]["text"].as_str().unwrap()));
    let summary = json("run raft/stale-read-broken --json --lang zh");
    assert!(!summary["violated"][0]["explanation"].as_str().unwrap().is_ascii());
}

#[test]
fn lists_take_a_protocol() {
    assert!(stdout("list Kafka").lines().all(|line| line.starts_with("queue/")));
    assert_eq!(json("list --json").as_array().unwrap().len(), stdout("list").lines().count());
    let facts = stdout("facts raft");
    assert!(facts.contains("(`raft`)") && !facts.contains("(`paxos`)"));
    assert!(
        stdout("rules raft --lang zh")
            .lines()
            .any(|line| line.starts_with("vote_twice\t") && !line.is_ascii())
    );
    assert!(refusal("rules rafft").contains("the protocols are raft, "));
}

#[test]
fn every_listed_option_has_its_true_default() {
    for name in PROTOCOLS.iter().map(|protocol| protocol.name) {
        let file = format!("flags-{name}.lamp");
        write(&file, &format!("protocol {name}\n"));
        let rows = json(&format!("options {name} --json"));
        let rows =
            rows.as_array().unwrap().iter().map(|row| (row["path"].as_str().unwrap(), &row["default"]));
        let rows = rows.filter(|(_, default)| !default.is_null());
        // A setting below these turns them on.
        let flags = rows.filter(|(path, _)| !path.starts_with("chaos.") && !path.starts_with("workload."));
        let flags = BTreeSet::from_iter(flags.map(|(path, value)| format!("--set '{path}={value}'")));
        assert!(flags.iter().any(|flag| flag.contains("'options.")), "{name}");
        let flags = Vec::from_iter(flags).join(" ");
        assert_eq!(json(&format!("show {file} {flags}")), json(&format!("show {file}")), "{name}");
    }
}

#[test]
fn both_kinds_of_transaction_read_both_forms_of_a_transfer() {
    for protocol in ["two-phase-commit", "transactions"] {
        let forms =
            ["transfer alice bob 30", "transfer 30 from alice to bob", "transfer 30 from alice@n2 to bob@n3"];
        let [first, second, third] = forms.map(|command| {
            write("flags-transfer.lamp", &format!("protocol {protocol}\nformat 2\nc1 {command}\n"));
            stdout("show flags-transfer.lamp")
        });
        assert!(first == second && first == third && first.contains("transfer"), "{first}");
    }
}

#[test]
fn shells_complete_commands_and_the_npm_package_is_named() {
    for shell in ["bash", "zsh", "fish"] {
        assert!(stdout(&format!("completions {shell}")).contains("guarantees-only"));
    }
    assert!(refusal("serve").contains("npx lamplight serve"));
}
