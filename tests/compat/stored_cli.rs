//! Saved runs on the command line: `run`, `grade` and the mdBook preprocessor.

use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use super::stored::{RELEASES, rows};

/// The exit status, standard output and standard error.
fn lamplight(args: &[&str], stdin: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lamplight"));
    command.args(args).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(stdin.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (output.status.code().unwrap(), text(output.stdout), text(output.stderr))
}

fn link(release: &str, name: &str) -> String {
    rows(release).into_iter().find(|row| row.name == name).unwrap().link
}

#[test]
fn run_and_show_report_a_skipped_intervention() {
    for source in [&link("5588e95", "raft_calm_drop"), "tests/compat/stored/5588e95/raft_calm_drop.json"] {
        for command in ["run", "show"] {
            let (status, _, said) = lamplight(&[command, source], "");
            assert_eq!(status, 0, "{said}");
            assert!(said.contains("earlier version") && said.contains("Step 40: Skipped"), "{said}");
        }
    }
}

#[test]
fn another_seed_is_not_reported_as_a_different_replay() {
    let (_, link, _) = lamplight(&["link", "raft/calm", "--step", "50"], "");
    let (status, _, said) = lamplight(&["run", link.trim(), "--seed", "99"], "");
    assert!(status == 0 && !said.contains("replays differently"), "{said}");
}

#[test]
fn grade_gives_every_entry_a_line() {
    let acts = json!([{"step": 10, "act": {"crash": {"node": 0, "unsynced": "lost"}}}]);
    let solution = json!({"format": 1, "protocol": "raft", "preset": "calm", "interventions": acts});
    let old = link("5588e95", "raft_calm_drop");
    let args = ["grade", "raft/1-an-election", "#run=2.damaged", &old, "raft/calm", "-"];
    let (status, lines, said) = lamplight(&args, &solution.to_string());
    let verdicts: Vec<&str> = lines.lines().map(|line| line.split('\t').next().unwrap()).collect();
    assert_eq!(verdicts, ["unreadable", "replays differently", "not solved", "solved"], "{lines}");
    assert!(status == 2 && said.contains("damaged"), "{said}");
    assert_eq!(lamplight(&["grade", "raft/1-an-election", &old], "").0, 1);
}

#[test]
fn a_book_with_every_saved_link_builds() {
    let links = RELEASES.iter().flat_map(|release| rows(release)).map(|row| row.link);
    let figures: Vec<String> =
        links.map(|link| format!("<lamplight-cluster link=\"{link}\"></lamplight-cluster>\n\n")).collect();
    let script = json!({"preprocessor": {"lamplight": {"script": "https://docs.example/lamplight.js"}}});
    let book =
        json!([{"config": script}, {"items": [{"Chapter": {"content": figures.concat(), "path": "a.md"}}]}]);
    let (status, built, said) = lamplight(&["mdbook"], &book.to_string());
    assert_eq!(status, 0, "{said}");
    assert_eq!(built.matches("<img ").count(), figures.len());
    assert_eq!(
        said.matches("warning: This run was saved by an earlier version").count(),
        rows("5588e95").len()
    );
}

#[test]
fn work_that_was_handed_in_keeps_its_grade() {
    let stored: Value = include_str!("stored/e7be67d1/browser/challenges.json").parse().unwrap();
    // The foundations course needs the npm package.
    let is_native = |work: &&Value| !work["challenge"].as_str().unwrap().starts_with("foundations/");
    let hand_ins = Vec::from_iter(stored["handIns"].as_array().unwrap().iter().filter(is_native));
    assert_eq!(hand_ins.len(), 7);
    for work in hand_ins {
        let [challenge, url] = ["challenge", "url"].map(|field| work[field].as_str().unwrap());
        let mut arguments = vec!["grade", challenge, "--class", "-", "--json"];
        arguments.extend(work["student"].as_str().iter().flat_map(|_| ["--variants", "ID"]));
        let sheet = format!("ID,Link\n{},{url}\n", work["student"].as_str().unwrap_or("1"));
        let marks: Value = lamplight(&arguments, &sheet).1.parse().unwrap();
        assert_eq!(marks[0]["verdict"], work["verdict"], "{challenge}");
    }
}
