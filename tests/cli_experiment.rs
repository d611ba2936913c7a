//! `lamplight experiment`: the example files, its output and its exit statuses.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

/// The exit status, standard output and standard error.
fn lamplight(arguments: &[&str]) -> (i32, String, String) {
    let done = Command::new(env!("CARGO_BIN_EXE_lamplight")).args(arguments).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (done.status.code().unwrap(), text(done.stdout), text(done.stderr))
}

/// The lesson and `tests/e2e/specs/experiment.spec.js` rely on these figures.
#[test]
fn split_votes_refute_the_leader_crash_example() {
    let (status, output, _) = lamplight(&["experiment", "docs/experiments/leader-crash.json"]);
    assert_eq!(status, 1);
    let (summary, link) = output.split_once("Replay: ").unwrap();
    assert!(summary.contains("(96 passed, 4 failed, 0 inconclusive)"), "{summary}");
    assert!(include_str!("../docs/guides/EXPERIMENTS.md").contains(summary), "{summary}");
    let (status, replay, _) =
        lamplight(&["run", link.trim(), "--until", "time > 900ms and n3 leads and n3.term = 3"]);
    assert!(status == 0 && replay.contains("seed: 6\n"), "{replay}");
}

#[test]
fn the_other_examples_pass() {
    for name in ["chaos-monkey", "store-maintenance"] {
        let file = format!("docs/experiments/{name}.json");
        let (status, output, errors) = lamplight(&["experiment", &file, "--seeds", "3..5", "--json"]);
        assert_eq!((status, errors.as_str()), (0, ""), "{output}");
        let report: Value = serde_json::from_str(&output).unwrap();
        assert!(report["verdict"] == "passed" && report["passed"] == 2 && report["runs"][1]["seed"] == 4);
        assert!(report["runs"][0]["faults"].as_u64().unwrap() >= 3, "{output}");
    }
}

#[test]
fn an_inconclusive_experiment_exits_with_1_and_an_invalid_one_with_2() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("experiment");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("pair.json"), r#"{"format": 1, "protocol": "raft", "setup": {"nodes": 2}}"#)
        .unwrap();
    let path = folder.join("experiment.json");
    let run = |condition: &str| {
        let file = format!(
            r#"{{"format": 1, "scenario": "pair.json", "seeds": 2, "steady_state": {{"condition": "{condition}"}},
                "faults": [{{"kind": "pause", "duration": "1s"}}]}}"#
        );
        fs::write(&path, file).unwrap();
        lamplight(&["experiment", path.to_str().unwrap()])
    };
    let (status, output, _) = run("n2 is down");
    assert!(status == 1 && output.starts_with("Inconclusive: "), "{output}");
    let (status, output, errors) = run("n3 is up");
    assert_eq!((status, output.as_str(), errors.lines().count()), (2, "", 1));
    assert!(errors.contains("experiment.json: steady_state.condition: "), "{errors}");
}
