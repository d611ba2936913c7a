//! Replays commands with the exit status and output that the last release gave (`cli.jsonl`). Their input files are in
//! `stored/`.
//!
//! Each recorded line must still appear, in order. New lines may come between them. `…` stands for text that may
//! change: prose, links, digests, pictures, and counts that depend on which faults `check` draws.
//! `$TMP` in an argument is a folder that the cases of one test share, and `$PYTHON` is the interpreter.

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

fn matches(pattern: &str, line: &str) -> bool {
    let Some((head, tail)) = pattern.split_once('…') else { return pattern == line };
    line.strip_prefix(head)
        .is_some_and(|rest| (0..=rest.len()).filter_map(|at| rest.get(at..)).any(|rest| matches(tail, rest)))
}

/// The commands that run a program, and those that depend on each other's files.
fn needs_program(case: &Case) -> bool {
    ["lab", "test"].contains(&case.args[0].as_str())
        || case.save_as.is_some()
        || case.args.iter().any(|arg| arg.contains("$TMP"))
}

#[test]
fn commands_keep_their_flags_status_and_output() {
    replay("commands", |case| !needs_program(case));
}

#[test]
fn commands_that_test_programs_keep_their_flags_status_and_output() {
    replay("programs", needs_program);
}

fn replay(name: &str, is_chosen: fn(&Case) -> bool) {
    let recording = fs::read_to_string("tests/compat/cli.jsonl").unwrap();
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("compat").join(name);
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(&folder).unwrap();
    let expand = |arg: &String| match arg.as_str() {
        "$PYTHON" => PYTHON.clone(),
        _ => arg.replace("$TMP", folder.to_str().unwrap()),
    };
    let cases = recording.lines().map(|line| serde_json::from_str(line).unwrap());
    for Case { args, stdin, status, stdout, fields, save_as } in cases.filter(is_chosen) {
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
