//! `lamplight grade`: the controls that a challenge allows, a class's sheet, and variants.

use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

const ELECTION: &str = "raft/1-an-election#2";

/// The exit status, standard output and standard error.
fn lamplight(arguments: &[&str], input: impl AsRef<[u8]>) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lamplight"));
    let mut child = command
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    child.stdin.take().unwrap().write_all(input.as_ref()).unwrap();
    let done = child.wait_with_output().unwrap();
    (
        done.status.code().unwrap(),
        String::from_utf8(done.stdout).unwrap(),
        String::from_utf8(done.stderr).unwrap(),
    )
}

/// The name of each current challenge, and the link to the solution that the lesson build has played.
fn keys() -> Vec<(String, String)> {
    let all: Vec<Value> = serde_json::from_str(include_str!("../static/challenges.json")).unwrap();
    let current = all.iter().filter(|it| it["retired"] != true && it["file"].is_null());
    current
        .map(|it| {
            (
                format!("{}#{}", it["id"].as_str().unwrap(), it["number"]),
                format!("#{}", it["key"].as_str().unwrap()),
            )
        })
        .collect()
}

fn key(name: &str) -> String {
    keys().into_iter().find(|(known, _)| known == name).unwrap().1
}

fn rows(output: &str) -> Vec<Vec<String>> {
    let text = output.strip_prefix('\u{feff}').unwrap();
    csv::ReaderBuilder::new()
        .has_headers(false)
        .from_reader(text.as_bytes())
        .deserialize()
        .map(Result::unwrap)
        .collect()
}

#[test]
fn a_challenge_with_a_program_names_the_command_that_grades_it() {
    let (status, _, error) = lamplight(&["grade", "foundations/3-retries#1", "#run=1.x"], "");
    assert!(error.contains("npx lamplight grade foundations/3-retries#1 LINK"), "{status:?}: {error}");
}

#[test]
fn every_answer_key_is_graded_as_solved() {
    for (name, link) in keys() {
        let (status, verdict, warnings) = lamplight(&["grade", &name, &link], "");
        assert!(
            status == 0 && verdict.starts_with("solved") && !warnings.contains("replays differently"),
            "{name}: {verdict}{warnings}"
        );
    }
}

#[test]
fn another_control_or_an_extreme_setting_does_not_solve_a_challenge() {
    let grade = |name: &str, options: Value, operations: &[(u32, u16, Value)]| {
        let mut run: Value = lamplight(&["show", &key(name)], "").1.parse().unwrap();
        run.as_object_mut().unwrap().retain(|field, _| field != "fingerprint" && field != "cursor");
        run["setup"]["options"].as_object_mut().unwrap().extend(options.as_object().unwrap().clone());
        run["interventions"] = operations.iter().map(|(step, node, it)| json!({"step": step, "act": {"operation": {"node": node, "operation": it}}})).collect();
        lamplight(&["grade", name, "-"], run.to_string()).1
    };
    let fast_queries =
        grade("cache/2-overload#1", json!({"ttl_jitter_percent": 0}), &[(5, 4, json!({"slow": 5}))]);
    assert_eq!(fast_queries, "not solved\tstep 6 uses a control that this challenge does not allow\n");
    let balancing =
        |check_us: u32| grade("balancing/1-picking-a-server#1", json!({"check_us": check_us}), &[]);
    assert!(balancing(20_000).starts_with("not solved"));
    assert!(balancing(30_000_000).starts_with("not solved\toptions.check_us must be from"));
}

#[test]
fn a_sheet_is_read_as_spreadsheets_save_it() {
    let link = format!("https://example.org/{}", key(ELECTION));
    let sheet = format!("姓名,链接\r\n\"学生甲\r\n\"\"一班\"\"\",{link}\r\n,\r\n学生乙\r\n");
    let utf16 =
        format!("\u{feff}{}", sheet.replace(',', "\t")).encode_utf16().flat_map(u16::to_le_bytes).collect();
    let texts = [
        sheet.clone(),
        format!("\u{feff}{sheet}"),
        sheet.replace(',', ";"),
        sheet.replace('\n', ""),
        format!("sep=|\n{}", sheet.replace(',', "|")),
    ];
    for bytes in texts
        .map(String::into_bytes)
        .into_iter()
        .chain([utf16, encoding_rs::GBK.encode(&sheet).0.into_owned()])
    {
        let (status, output, _) = lamplight(&["grade", ELECTION, "--class", "-"], bytes);
        let rows = rows(&output);
        assert_eq!(
            Vec::from_iter(rows.iter().map(|row| &row[..3])),
            [["姓名", "链接", "verdict"], ["学生甲\n\"一班\"", &link, "solved"], ["学生乙", "", "missing"]]
        );
        assert_eq!(status, 1);
    }
}

#[test]
fn a_cell_stays_text_and_never_names_a_file() {
    let sheet =
        format!("=1+1,{}\n007,Cargo.toml\n202612280000123456,#run=3.damaged\n42,@SUM(A1)\n", key(ELECTION));
    let (status, output, said) = lamplight(&["grade", ELECTION, "--class", "-"], sheet);
    let rows = rows(&output);
    assert_eq!(
        [&rows[0][0], &rows[0][2], &rows[2][0], &rows[3][0], &rows[3][1]],
        ["'=1+1", "solved", "'202612280000123456", "42", "'@SUM(A1)"]
    );
    assert_eq!(rows[1], ["'007", "Cargo.toml", "unreadable", "this is not a link to a run"]);
    assert!(status == 2 && said.contains("3 of 4"), "{said}");
}

#[test]
fn a_sheet_that_would_be_misread_is_refused() {
    let link = key(ELECTION);
    let two_columns = format!("First,Second\n#run=3.damaged,{link}\n");
    for (sheet, expected) in [
        ("", "no cell holds a link"),
        ("PK\x03\x04", "Save the sheet as CSV"),
        (&two_columns, "--links"),
        (&format!("a,{link}\n\"b,{link}\nc,{link}\n"), "quotation marks"),
    ] {
        let (status, output, said) = lamplight(&["grade", ELECTION, "--class", "-"], sheet);
        assert!(status == 2 && output.is_empty() && said.contains(expected), "{said}");
    }
    assert_eq!(lamplight(&["grade", ELECTION, "--class", "-", "--links", "second"], two_columns).0, 0);
}

#[test]
fn a_sheet_without_submissions_does_not_pass() {
    let arguments = ["grade", ELECTION, "--class", "-", "--links", "Link"];
    let (status, output, said) = lamplight(&arguments, "ID,Link\n");
    assert!(status == 2 && output.is_empty() && said.contains("no submissions"), "{said}");
    assert_eq!(lamplight(&arguments, "ID,Link\n42,\n").0, 1);
}

/// `tests/e2e/specs/teaching.spec.js` expects the same link from the teacher's page.
#[test]
fn a_variant_counts_only_for_its_student() {
    let own = include_str!("fixtures/variant-key.txt").trim();
    let stored = include_str!("compat/stored/e7be67d1/variant-key.txt").trim();
    let sheet = format!("ID,Link\n0042,{own}\n43,{own}\n42,{}\n,{own}\n42,{stored}\n", key(ELECTION));
    let rows = rows(&lamplight(&["grade", ELECTION, "--class", "-", "--variants", "id"], sheet).1);
    assert_eq!(
        Vec::from_iter(rows.iter().map(|row| &row[2])),
        ["verdict", "solved", "not solved", "not solved", "unreadable", "solved"]
    );
    assert_eq!(rows[2][3], "this is not the student's own variant");
}

#[test]
fn the_name_of_a_lesson_also_accepts_the_successor_of_its_retired_challenge() {
    let (status, printed, said) = lamplight(&["grade", "raft/1-an-election", &key(ELECTION)], "");
    assert!(status == 0 && printed.ends_with("(challenge 2)\n") && said.is_empty(), "{printed}{said}");
    assert_eq!(lamplight(&["grade", "raft/1-an-election#1", &key(ELECTION)], "").0, 1);
    assert!(lamplight(&["grade", "raft/1-an-election", "raft/calm"], "").1.contains("1, which is retired"));

    let all: Vec<Value> = serde_json::from_str(&lamplight(&["grade", "--json"], "").1).unwrap();
    let named = |name: &str| all.iter().find(|challenge| challenge["name"] == name).unwrap();
    assert!(named("raft/1-an-election")["retired"] == true && named(ELECTION)["retired"] == false);
    assert_eq!(named(ELECTION)["goals"].as_array().unwrap().len(), 3);
}
