//! `lamplight history`: its exit status, flags and JSON. `src/tools/history/` tests the formats and the verdicts.

use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

/// The exit status, standard output and standard error.
fn history(arguments: &[&str], input: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lamplight"));
    command
        .arg("history")
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let done = child.wait_with_output().unwrap();
    (
        done.status.code().unwrap(),
        String::from_utf8(done.stdout).unwrap(),
        String::from_utf8(done.stderr).unwrap(),
    )
}

#[test]
fn the_guides_example_prints_what_the_guide_shows() {
    let guide = include_str!("../docs/guides/HISTORIES.md");
    let block = |language: &str| {
        guide.split(&format!("```{language}\n")).nth(1).unwrap().split("```").next().unwrap()
    };
    let (status, output, _) = history(&["-"], block("ndjson"));
    assert_eq!(status, 1);
    assert!(output.split_whitespace().eq(block("text").split_whitespace()), "{output}");
}

#[test]
fn a_tests_folder_is_reported_as_json() {
    let (status, output, _) =
        history(&["src/tools/history/samples", "--model", "kv", "--json", "--lang", "zh"], "");
    let report: Value = serde_json::from_str(&output).unwrap();
    assert_eq!((status, &report["verdict"], &report["key"]), (1, &json!("not-linearizable"), &json!("1")));
    assert_eq!(report["headline"], "不满足线性一致性：键 1");
    assert_eq!(report["contradiction"][2]["end"]["line"], 11);
    assert_eq!(report["faults"][0]["name"], "start-partition");
}

#[test]
fn flags_decide_the_exit_status() {
    let input = "0 :invoke :read nil\n0 :ok :read nil\n0 :invoke :cas [nil 1]\n0 :fail :cas [nil 1]\n\
                 0 :invoke :write 2\n0 :ok :write 2\n0 :invoke :read nil\n0 :ok :read 2\n";
    for (flags, status) in [
        ("", 0),
        ("--strict-cas", 1),
        ("--initial -1", 1),
        ("--initial -1 --ignore-nil-reads", 0),
        ("--model kv", 2),
    ] {
        assert_eq!(
            history(&Vec::from_iter(flags.split_whitespace().chain(["-"])), input).0,
            status,
            "{flags}"
        );
    }
}

#[test]
fn an_exhausted_budget_is_undecided() {
    let events = [":invoke :write", ":ok :write", ":invoke :read", ":ok :read"];
    let input = String::from_iter(
        events.iter().flat_map(|event| (0..12).map(move |at| format!("{at} {event} {at}\n"))),
    );
    let (status, output, _) = history(&["-", "--budget", "100"], &input);
    assert_eq!((status, output.lines().next()), (1, Some("Undecided")));
}

#[test]
fn a_history_in_which_nothing_completed_is_undecided() {
    let (status, output, _) = history(&["-"], "0 :invoke :write 1\n0 :info :write 1\n1 :invoke :read nil\n");
    assert_eq!((status, output.lines().next()), (1, Some("Undecided")));
    assert!(output.contains("No operation succeeded"), "{output}");
}

#[test]
fn a_malformed_line_gets_an_error_and_no_verdict() {
    let (status, output, error) = history(&["-"], "0 :invoke :read nil\n0 :ok :read [1\n");
    assert_eq!((status, output.as_str(), error.lines().count()), (2, "", 1));
    assert!(error.contains("Line 2: "), "{error}");
}

#[test]
fn a_cycle_is_reported_as_the_guide_shows_and_with_typed_edges() {
    let sample = "src/tools/history/samples/list-append.edn";
    let (status, output, _) = history(&[sample], "");
    assert!(status == 1 && include_str!("../docs/guides/HISTORIES.md").contains(&output), "{output}");
    let report: Value = serde_json::from_str(&history(&[sample, "--json", "--lang", "zh"], "").1).unwrap();
    assert_eq!(report["verdict"], "invalid");
    assert_eq!(
        report["anomalies"][0]["edges"][2],
        json!({
            "from": 2, "to": 0, "type": "rw", "key": ":x", "value": "1", "next": "2", "basis": "absent",
            "text": "T3 → T1（rw）：T3 读取键 :x 时，没有看到 T1 追加的 2。",
        })
    );
}

#[test]
fn consistency_models_decide_the_exit_status() {
    for (sample, models, status) in [
        ("rw-register.ndjson", "snapshot-isolation", 0),
        ("rw-register.ndjson", "read-committed,serializable", 1),
        ("rw-register.ndjson", "eventual", 2),
        ("set.txt", "serializable", 2),
    ] {
        let sample = format!("src/tools/history/samples/{sample}");
        assert_eq!(history(&[&sample, "--consistency-models", models], "").0, status, "{models}");
    }
}

#[test]
fn an_old_tests_folder_has_only_the_text_form() {
    let folder = concat!(env!("CARGO_TARGET_TMPDIR"), "/old-jepsen-test");
    std::fs::create_dir_all(folder).unwrap();
    std::fs::write(
        format!("{folder}/history.txt"),
        "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 1\n",
    )
    .unwrap();
    assert_eq!(history(&[folder], "").0, 0);
}

#[test]
fn the_forms_of_jepsen_and_elle_get_a_verdict_unless_the_model_needs_what_they_omit() {
    for (name, model, expected_status, part) in [
        ("edn-decimal", "strict-serializable", 0, "No anomalies found"),
        ("short-read", "strict-serializable", 0, "No anomalies found"),
        ("no-invocations", "serializable", 1, "G1c"),
        ("no-invocations", "strict-serializable", 2, "has no invocations"),
        ("no-process", "serializable", 1, "G-single"),
        ("no-process", "strong-session-serializable", 2, "names no processes"),
    ] {
        let file = format!("tests/field/histories/{name}.edn");
        let (status, output, errors) = history(&[&file, "--consistency-models", model], "");
        let text = output + &errors;
        assert!(status == expected_status && text.contains(part), "{name}, {model}: {status}: {text}");
    }
}
