//! Replays commands with the exit status and output that a release gave: `cli.json` for d06d5f3, and
//! `cli-RELEASE.json` for what each later release added. Their input files are in `stored/`.
//!
//! Each recorded line must still appear, in order. New lines may come between them. `…` stands for text that may
//! change: prose, links, pictures, and counts that depend on which faults `check` draws.
//! `$TMP` in an argument is a folder that the cases of one recording share, and `$PYTHON` is the interpreter.

use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

use serde::Deserialize;
use serde_json::Value;

/// The interpreter itself, because a version manager's wrapper takes longer to start than a run takes.
static PYTHON: LazyLock<String> = LazyLock::new(|| {
    let output = Command::new("python3").args(["-c", "import sys; print(sys.executable)"]).output();
    String::from_utf8(output.expect("the tests need python3").stdout).unwrap().trim().to_owned()
});

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    args: Vec<String>,
    #[serde(default)]
    stdin: String,
    status: i32,
    stdout: Vec<String>,
    /// For JSON output: JSON pointers, each with a pattern for the value's text.
    #[serde(default)]
    fields: BTreeMap<String, String>,
    /// A file in `$TMP` that receives the output, for later cases.
    save_as: Option<String>,
}

/// Recorded commands whose exit status was wrong, with the right one.
const CORRECTED: [(&str, i32); 1] = [
    // It passed although no command was acknowledged.
    ("check balancing --seeds 0..1 --steps 20 --json", 1),
];

fn matches(pattern: &str, line: &str) -> bool {
    let Some((head, tail)) = pattern.split_once('…') else { return pattern == line };
    line.strip_prefix(head)
        .is_some_and(|rest| (0..=rest.len()).filter_map(|at| rest.get(at..)).any(|rest| matches(tail, rest)))
}

#[test]
fn released_commands_keep_their_flags_status_and_output() {
    replay("cli");
}

#[test]
fn commands_of_ebd6c69_keep_their_flags_status_and_output() {
    replay("cli-ebd6c69");
}

#[test]
fn commands_of_f286690f_keep_their_flags_status_and_output() {
    replay("cli-f286690f");
}

#[test]
fn commands_of_a3181632_keep_their_flags_status_and_output() {
    replay("cli-a3181632");
}

#[test]
fn commands_of_09c41c5b_keep_their_flags_status_and_output() {
    replay("cli-09c41c5b");
}

fn replay(name: &str) {
    let recording = fs::read_to_string(format!("tests/compat/{name}.json")).unwrap();
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("compat").join(name);
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(&folder).unwrap();
    let expand = |arg: &String| match arg.as_str() {
        "$PYTHON" => PYTHON.clone(),
        _ => arg.replace("$TMP", folder.to_str().unwrap()),
    };
    let cases: Vec<Case> = serde_json::from_str(&recording).unwrap();
    for Case { args, stdin, status, stdout, fields, save_as } in cases {
        let corrected = CORRECTED.iter().find(|(command, _)| *command == args.join(" "));
        let status = corrected.map_or(status, |(_, right)| *right);
        let mut command = Command::new(env!("CARGO_BIN_EXE_lamplight"));
        let mut child = command
            .args(args.iter().map(expand))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        child.stdin.take().unwrap().write_all(stdin.as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        let text = String::from_utf8(output.stdout).unwrap();
        assert_eq!(
            output.status.code(),
            Some(status),
            "{args:?}: {text}{}",
            String::from_utf8_lossy(&output.stderr)
        );
        let mut lines = text.lines();
        for pattern in stdout {
            assert!(
                lines.any(|line| matches(&pattern, line)),
                "{args:?} no longer prints {pattern:?}:\n{text}"
            );
        }
        for (pointer, pattern) in fields {
            let found = text.parse::<Value>().unwrap().pointer(&pointer).map(Value::to_string);
            assert!(
                found.as_ref().is_some_and(|value| matches(&pattern, value)),
                "{args:?} prints {found:?} at {pointer}, instead of {pattern}"
            );
        }
        if let Some(name) = save_as {
            fs::write(folder.join(name), &text).unwrap();
        }
    }
}
