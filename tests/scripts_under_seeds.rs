//! `check`, `distribution` and `experiment` run a script whole under each seed.

use std::fs;
use std::process::Command;

const HALF: &str = "tests/field/verdicts/half-script.lamp";
const REFUSED: &str = "tests/field/verdicts/refused-operation-a.lamp";

/// The exit status, standard output and standard error.
fn lamplight(arguments: &[&str]) -> (i32, String, String) {
    let done = Command::new(env!("CARGO_BIN_EXE_lamplight")).args(arguments).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (done.status.code().unwrap(), text(done.stdout), text(done.stderr))
}

fn script(name: &str, text: &str) -> String {
    let path = format!("{}/{name}.lamp", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&path, text).unwrap();
    path
}

#[test]
fn both_crashes_of_a_script_apply() {
    let (status, output, errors) = lamplight(&[
        "distribution",
        HALF,
        "--until",
        "2 nodes are down",
        "--seeds",
        "3",
        "--vary",
        "nodes=3,5",
    ]);
    assert_eq!((status, errors.as_str()), (0, ""));
    assert_eq!(
        (output.matches("3 observed").count(), output.matches(" 500.0 ms").count()),
        (2, 14),
        "{output}"
    );

    let (status, output, _) = lamplight(&["experiment", "tests/field/verdicts/half-script-experiment.json"]);
    assert!(status == 1 && output.contains("10 inconclusive"), "{output}");

    let (status, output, errors) = lamplight(&["check", HALF, "--seeds", "0..2", "--steps", "200"]);
    assert!(status == 0 && errors.is_empty() && output.contains("whole script"), "{output}{errors}");
}

#[test]
fn check_finds_what_only_the_statements_of_a_script_cause() {
    let text = "protocol raft\nnodes 3\nset options.pre_vote = off\n\
        fire election timer of n1\nfire election timer of n2\nwait 100ms";
    let path = script("two-candidates", text);
    let check = ["check", &path, "--seeds", "0..3", "--steps", "0"];
    assert_eq!(lamplight(&check).0, 0);
    let (status, output, _) = lamplight(&[&check[..], &["--break", "vote_twice", "--json"]].concat());
    let report: serde_json::Value = serde_json::from_str(&output).unwrap();
    let links: Vec<_> = output.split('"').filter(|part| part.starts_with("#run=")).collect();
    assert_eq!((status, links.len()), (1, 3), "{report}");
    let (_, replay, _) = lamplight(&["run", links[0]]);
    assert!(replay.contains("violations: ") && !replay.contains("violations: 0"), "{replay}");
}

#[test]
fn when_lines_follow_each_seed() {
    let path = script("failover", "protocol raft\nnodes 3\nwhen any node leads: crash leader");
    let (_, output, _) = lamplight(&[
        "distribution",
        &path,
        "--from",
        "any node is down",
        "--until",
        "any node leads",
        "--seeds",
        "8",
    ]);
    assert!(output.contains("8 observed") && !output.contains(" 0 µs"), "{output}");
}

#[test]
fn a_script_that_stops_under_other_seeds_is_reported() {
    let path = script("n1-leads", "protocol raft\nnodes 3\nseed 6\nwhen n1 leads within 500ms: crash n1");
    let (_, output, errors) = lamplight(&["distribution", &path, "--until", "n1 is down", "--seeds", "6"]);
    assert!(errors.contains("The script stopped early in ") && errors.contains("Line 4"), "{errors}");
    assert!(!output.contains(" 0 censored"), "{output}");
    let (_, output, errors) = lamplight(&["check", &path, "--seeds", "1..4", "--steps", "0"]);
    assert!(errors.contains("The script stopped early in "), "{errors}");
    assert!(output.contains("the script stopped before its last line"), "{output}");
}

#[test]
fn a_refused_operation_is_reported_with_its_line() {
    let check = ["check", REFUSED, "--seeds", "1..2", "--steps", "0"];
    for arguments in [&check[..], &["distribution", REFUSED, "--until", "time > 1ms", "--seeds", "1"]] {
        let (_, _, errors) = lamplight(arguments);
        assert!(errors.contains("A node refused an operation in 1 of 1 runs. Seed 1: Line 3"), "{errors}");
    }
}

#[test]
fn vary_takes_lists() {
    let path = script("weights", "protocol balancing\nformat 2\nnodes 5\nwait 1ms");
    for scenario in ["balancing/round-robin", &path] {
        let vary = |values| {
            lamplight(&["distribution", scenario, "--until", "time > 1ms", "--seeds", "1", "--vary", values])
        };
        let (status, output, errors) = vary("options.weights=[1,1,1], [4, 1, 1]");
        assert_eq!((status, errors.as_str()), (0, ""));
        assert!(
            output.contains("weights = [1,1,1]: 1 ") && output.contains("weights = [4, 1, 1]: 1 "),
            "{output}"
        );
        let (status, _, errors) = vary("options.weights=[1,1,1],[1,1,999]");
        assert!(status == 2 && errors.contains("weights"), "{errors}");
    }
}
