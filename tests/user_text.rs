//! Users' text stays text on a terminal, in Mermaid and in ShiViz.

use std::io::Write;
use std::process::{Command, Stdio};

use lamplight::scene::open;
use lamplight_scene::export::{mermaid, shiviz};
use lamplight_scene::lang::Lang;
use serde_json::Value;

fn field(name: &str) -> String {
    format!("{}/tests/field/verdicts/{name}", env!("CARGO_MANIFEST_DIR"))
}

/// Standard output and standard error.
fn lamplight(arguments: &[&str]) -> [String; 2] {
    let done = Command::new(env!("CARGO_BIN_EXE_lamplight")).args(arguments).output().unwrap();
    [done.stdout, done.stderr].map(|bytes| String::from_utf8(bytes).unwrap())
}

#[track_caller]
fn assert_inert(text: &str) {
    let is_active =
        |c: char| c.is_control() && !matches!(c, '\n' | '\t') || matches!(c, '\u{2028}' | '\u{2029}');
    assert!(!text.contains(is_active), "{text:?}");
}

#[test]
fn no_command_prints_a_control_character() {
    for file in ["text-escape-codes.json", "text-u2028.json"].map(field) {
        for command in [
            "run --steps 9",
            "run --steps 200 --trace -",
            "show",
            "export --format mermaid --to-step 200",
            "export --format shiviz --to-step 200",
            "export --format scenario",
        ] {
            let arguments: Vec<&str> = command.split(' ').chain([file.as_str()]).collect();
            let [output, errors] = lamplight(&arguments);
            assert!(!output.is_empty(), "{command}: {errors}");
            assert_inert(&(output + &errors));
        }
    }
    let [_, notices] = lamplight(&["run", "--steps", "9", &field("text-escape-codes.json")]);
    assert!(notices.contains(r"a\u001b[31m"), "{notices}");
}

#[test]
fn an_error_quotes_an_argument_as_text_on_one_line() {
    for arguments in [&["run", "raft/calm", "--until", "a\u{1b}[2J\nb"][..], &["run", "--\u{9b}2J\u{7}"]] {
        let [_, error] = lamplight(arguments);
        assert_eq!(error.lines().count(), 1, "{error}");
        assert_inert(&error);
    }
}

#[test]
fn escaped_json_keeps_its_value() {
    for file in ["text-escape-codes.json", "text-u2028.json"].map(field) {
        let given: Value = serde_json::from_str(&std::fs::read_to_string(&file).unwrap()).unwrap();
        let shown: Value = serde_json::from_str(&lamplight(&["show", &file])[0]).unwrap();
        assert_eq!(shown["description"], given["description"]);
    }
}

#[test]
fn hash_passes_keys_to_a_pipe_unchanged() {
    let mut child = Command::new(env!("CARGO_BIN_EXE_lamplight"))
        .args(["hash", "--algorithm", "ring", "--node", "a"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    child.stdin.take().unwrap().write_all(b"k\x1bk\n").unwrap();
    assert_eq!(child.wait_with_output().unwrap().stdout, b"k\x1bk\ta\n");
}

#[test]
fn mermaid_gets_no_math_directive_or_entity() {
    let [diagram, _] =
        lamplight(&["export", &field("text-mermaid-math.lamp"), "--format", "mermaid", "--to-step", "200"]);
    assert!(diagram.contains("#36;#36;x^2#36;#36;") && !diagram.contains('$'), "{diagram}");
    for (text, escaped) in
        [("nowrap: a", "no#119;rap: a"), ("style:#", "#115;tyle:#35;"), ("ﬂ°lt¶ß", "#64258;°lt#182;ß")]
    {
        assert_eq!(mermaid::escape(text), escaped);
    }
}

#[test]
fn a_shiviz_event_has_no_line_separator() {
    let file = std::fs::read_to_string(field("text-u2028.json")).unwrap();
    let mut run = open(&file).map_err(|error| error.cause).unwrap();
    let (last, mut log) = (run.seek(200), String::new());
    shiviz::write(run.as_ref(), 1, last, Lang::En, &mut |line| {
        log.push_str(line);
        true
    });
    assert!(log.contains("a b c"), "{log}");
    assert_inert(&log);
}
