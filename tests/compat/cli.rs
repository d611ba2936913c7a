//! Replays commands with the exit status and output that a release gave: `cli.json` for d06d5f3, and
//! `cli-ebd6c69.json` for what ebd6c69 added. Their input files are in `stored/`.
//!
//! Each recorded line must still appear, in order. New lines may come between them. `…` stands for text that may
//! change: prose, links, pictures, and counts that depend on which faults `check` draws.

use std::io::Write;
use std::process::{Command, Stdio};

use serde::Deserialize;

#[derive(Deserialize)]
struct Case {
    args: Vec<String>,
    #[serde(default)]
    stdin: String,
    status: i32,
    stdout: Vec<String>,
}

fn matches(pattern: &str, line: &str) -> bool {
    let Some((head, tail)) = pattern.split_once('…') else { return pattern == line };
    line.strip_prefix(head)
        .is_some_and(|rest| (0..=rest.len()).filter_map(|at| rest.get(at..)).any(|rest| matches(tail, rest)))
}

#[test]
fn released_commands_keep_their_flags_status_and_output() {
    replay(include_str!("cli.json"));
}

#[test]
fn commands_of_ebd6c69_keep_their_flags_status_and_output() {
    replay(include_str!("cli-ebd6c69.json"));
}

fn replay(recording: &str) {
    for Case { args, stdin, status, stdout } in serde_json::from_str::<Vec<Case>>(recording).unwrap() {
        let mut command = Command::new(env!("CARGO_BIN_EXE_lamplight"));
        let mut child = command
            .args(&args)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        child.stdin.take().unwrap().write_all(stdin.as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        assert_eq!(
            output.status.code(),
            Some(status),
            "{args:?}: {}",
            String::from_utf8_lossy(&output.stderr)
        );
        let text = String::from_utf8(output.stdout).unwrap();
        let mut lines = text.lines();
        for pattern in stdout {
            assert!(
                lines.any(|line| matches(&pattern, line)),
                "{args:?} no longer prints {pattern:?}:\n{text}"
            );
        }
    }
}
