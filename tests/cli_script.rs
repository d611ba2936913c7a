//! Scripts on the command line: output and exit statuses.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

const PAXOS: &str = "docs/scripts/paxos-late-accept.lamp";

/// The exit status, standard output and standard error.
fn lamplight(arguments: &[&str]) -> (i32, String, String) {
    let done = Command::new(env!("CARGO_BIN_EXE_lamplight")).args(arguments).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (done.status.code().unwrap(), text(done.stdout), text(done.stderr))
}

fn file(name: &str, text: &str) -> String {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, text).unwrap();
    path.to_str().unwrap().to_owned()
}

#[test]
fn every_example_passes_and_its_link_is_the_same_run() {
    let examples: Vec<_> = fs::read_dir("docs/scripts").unwrap().map(|entry| entry.unwrap().path()).collect();
    assert!(examples.len() >= 3);
    for path in examples.iter().map(|path| path.to_str().unwrap()) {
        let (status, summary, errors) = lamplight(&["run", path]);
        assert!(
            status == 0 && !errors.contains("warning") && summary.ends_with("expectations_failed: 0\n"),
            "{path}: {errors}"
        );
        let (_, replay, _) = lamplight(&["run", lamplight(&["link", path]).1.trim()]);
        assert!(replay.contains("digest: ") && summary.starts_with(&replay), "{path}: {replay}");
    }
}

#[test]
fn a_seed_runs_the_script_again() {
    let (status, summary, errors) = lamplight(&["run", PAXOS, "--seed", "9"]);
    assert!(status == 0 && !errors.contains("warning") && summary.contains("seed: 9\n"), "{errors}");
}

#[test]
fn a_failed_expectation_exits_with_1_and_says_what_was_found() {
    let path = file("failed.txt", "protocol raft\ncrash n1\nexpect now n1.term = 0 or n2.term = 7\n");
    let (status, summary, errors) = lamplight(&["run", &path]);
    assert!(status == 1 && summary.ends_with("expectations_met: 0\nexpectations_failed: 1\n"), "{summary}");
    assert!(errors.contains("Line 3: ") && errors.contains("Found: n1 is down, n2.term = 0."), "{errors}");
    let (status, shown, errors) = lamplight(&["show", &path]);
    assert!(status == 0 && shown.contains("\"crash\"") && errors.contains("Line 3: "));

    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let mut closed = Command::new(env!("CARGO_BIN_EXE_lamplight"));
    closed.args(["run", &path]).stdout(writer).stderr(Stdio::null());
    assert_eq!(closed.status().unwrap().code(), Some(1));
}

#[test]
fn a_mistake_exits_with_2_and_names_its_place() {
    for (text, said) in
        [("protocol raft\ncrash n1\n  restrat n1\n", "Line 3, column 3: "), ("crash n1\n", "`protocol raft`")]
    {
        let (status, output, errors) = lamplight(&["run", &file("mistake.lamp", text)]);
        assert_eq!((status, output.as_str(), errors.lines().count()), (2, "", 1));
        assert!(errors.contains("mistake.lamp: ") && errors.contains(said), "{errors}");
    }
}

fn run_field(name: &str, flags: &[&str]) -> (i32, String, String) {
    lamplight(&[&["run", &format!("tests/field/verdicts/{name}.lamp")], flags].concat())
}

#[test]
fn scripts_that_people_wrote_pass() {
    for name in ["client-result", "letter-case-a", "quotes-a", "restart-the-crashed-leader", "time-a"] {
        let (status, summary, errors) = run_field(name, &[]);
        assert!(status == 0 && summary.ends_with("expectations_failed: 0\n"), "{name}: {errors}");
    }
}

#[test]
fn a_misplaced_flag_is_refused_and_a_refused_operation_is_a_warning() {
    let (status, _, errors) = run_field("quotes-c-flag", &[]);
    assert!(status == 2 && errors.contains("Line 4") && errors.contains("before the path"), "{errors}");
    let (status, _, errors) = run_field("refused-operation-a", &[]);
    assert!(status == 0 && errors.contains("warning: Line 3: `n2 fail 100` is refused"), "{errors}");
}

#[test]
fn an_expectation_that_is_not_reached_is_not_met() {
    assert_eq!(run_field("expectation-not-reached", &[]).0, 0);
    for flags in [["--steps", "5"], ["--until-us", "2999999"], ["--until", "any node leads"]] {
        let (status, summary, errors) = run_field("expectation-not-reached", &flags);
        let tally = "expectations_met: 0\nexpectations_failed: 1\nexpectations_not_reached: 1\n";
        assert!(status == 1 && summary.ends_with(tally), "{summary}");
        assert!(errors.contains("Line 4: `expect now any node leads` is not reached"), "{errors}");
    }
}

#[test]
fn a_counterexample_shows_its_failure_whichever_checker_found_it() {
    for (name, property) in [
        ("replay-says-0-hdfs-grant_second_lease", "Read after hsync"),
        ("replay-says-0-zab-ack_before_fsync", "Durability and protocol rules"),
    ] {
        let (status, summary, _) = run_field(name, &[]);
        assert!(status == 0 && !summary.contains("violations: 0"), "{summary}");
        assert!(summary.contains(&format!("“{property}” is violated")), "{summary}");
        assert!(summary.contains("\nproperties_violated: ") && summary.contains("\nevidence: "), "{summary}");
    }
}

#[test]
fn narration_comes_before_an_unchanged_summary() {
    let text = "protocol raft\nnodes 3\nc1 {\"put\": {\"key\": \"a\", \"value\": \"\\u001b[2J\"}}\nat 1s: crash leader\n";
    let path = file("narrated.lamp", text);
    let summary = lamplight(&["run", &path]).1;
    let [notable, all] = [["--narrate", &path], [&path, "--narrate=all"]].map(|[first, second]| {
        lamplight(&["run", first, second]).1.strip_suffix(&summary).unwrap().to_owned()
    });
    assert!(summary.contains(&format!("steps: {}\n", all.lines().count())), "{all}");
    assert!(notable.lines().count() * 2 < all.lines().count(), "{notable}");
    assert!(notable.contains(" crashes. ") && notable.contains("put a \\u001b[2J"), "{notable}");
}

#[test]
fn an_animation_needs_true_claims_an_end_and_a_legible_width() {
    let script = "protocol raft\nnodes 3\nsay \"Start.\"\nexpect any node leads\nsay \"Elected.\"\n";
    let render =
        |source: &str, flags: &[&str]| lamplight(&[&["render", source, "--animate"], flags].concat());
    let story = file("story.lamp", script);
    let (status, svg, errors) = render(&story, &["--width", "400"]);
    assert!(status == 0 && svg.contains(r#" width="400" "#) && svg.contains(">Elected.</text>"), "{errors}");
    assert!(render("paxos/calm", &["--step", "20"]).1.contains("{translate:"));
    for ((status, svg, errors), expected, cause) in [
        (render(&file("untrue.lamp", &script.replace("expect", "expect now")), &[]), 1, "Line 4"),
        (render(&story, &["--width", "100"]), 2, "from 320 to 1600"),
        (render(&story, &["--step", "9"]), 2, "last `say`"),
        (render("raft/calm", &[]), 2, "--step or --until"),
    ] {
        assert!(status == expected && svg.is_empty() && errors.contains(cause), "{errors}");
    }
}

#[test]
fn a_later_run_may_be_longer_than_the_first() {
    let script = |claim| format!("protocol raft\nnodes 3\nexpect now no node leads\n---\nexpect {claim}");
    let (status, summary, errors) = lamplight(&["run", &file("longer.lamp", &script("any node leads"))]);
    assert!(status == 0 && summary.contains("expectations_met: 2\n"), "{errors}");
    assert_eq!(lamplight(&["run", &file("longer-false.lamp", &script("3 nodes lead"))]).0, 1);
}

#[test]
fn until_knows_the_names_of_the_script() {
    let path = file("named.lamp", "protocol raft\nnodes 3\nname n1 \"east\"\nfire election timer of east");
    let (status, _, errors) = lamplight(&["run", &path, "--until", "east leads"]);
    assert_eq!(status, 0, "{errors}");
}

#[test]
fn a_what_if_beyond_its_budget_is_refused() {
    let (status, _, errors) = lamplight(&["run", "tests/field/protocols/long-what-if.lamp"]);
    assert!(status == 2 && errors.contains("exceeds its budget"), "{errors}");
}

#[test]
fn a_still_finds_its_condition_before_the_end_of_a_script() {
    let script = file("still.lamp", include_str!("field/figures/still.lamp"));
    let (status, svg, errors) = lamplight(&["render", &script, "--until", "any node leads"]);
    assert!(status == 0 && svg.contains("leader"), "{errors}");
}

const CONTROLS: &str = r#"protocol raft
format 2
nodes 3
control switches reached "n1 reaches" = 1
zh "n1 可达"
option "n2"
# A comment does not end the options.
option "the third" = n3
control word value "Value" = hello
fire election timer of n1
wait until every node.commit_index = 1
drop any from n1
allow any from n1 to c1 {reached}
c1 put x {value}
wait 40ms
outcome good "all" every node.last_log_index = 2
outcome "majority" c1 was answered
say "It is committed."
outcome bad "none"
say "It waits."
"#;

#[test]
fn the_values_of_controls_decide_the_outcome() {
    for (value, outcome) in
        [("= 1", "majority"), ("= 2", "majority"), ("= 1 2", "all"), ("=", "none"), ("", "none")]
    {
        let script = file("controls.lamp", &CONTROLS.replace("\" = 1\n", &format!("\" {value}\n")));
        let (status, summary, errors) = lamplight(&["run", &script]);
        assert!(
            status == 0 && summary.contains(&format!("outcome: {outcome}\n")),
            "{value}: {summary}{errors}"
        );
    }
    let (_, summary, _) = lamplight(&["run", &file("controls.lamp", CONTROLS), "--steps", "5"]);
    assert!(summary.contains("digest: ") && !summary.contains("outcome"), "{summary}");
}

#[test]
fn a_mistake_in_a_control_or_an_outcome_names_its_line() {
    for (right, wrong, line, message) in [
        ("\" = 1\n", "\" = 3\n", 4, "no such option"),
        ("\" = 1\n", "\" = 0\n", 4, "no such option"),
        ("= hello", "= two words", 9, "lacks a valid value"),
        ("control word value", "control number value", 9, "lacks a valid value"),
        ("control word value", "control word reached", 9, "a new name"),
        ("= n3", "= {value}", 9, "Line 8 already uses"),
        ("= hello\n", "= hello\noption \"a\"\n", 10, "at most 0 options"),
        ("say \"It waits.\"\n", "", 19, "No `say` follows"),
        ("say \"It waits.\"\n", "say \"It waits.\"\ncrash n1\n", 21, "end a run"),
        (
            "\"majority\" c1 was answered\nsay \"It is committed.\"\noutcome bad \"none\"",
            "\"none\" n1 is down",
            17,
            "No `outcome` holds",
        ),
        ("wait 40ms", "histogram 0 \"runs\"", 15, "1 to 1000 seeds"),
    ] {
        let (status, _, errors) =
            lamplight(&["run", &file("wrong-control.lamp", &CONTROLS.replace(right, wrong))]);
        let names_line =
            errors.to_lowercase().contains(&format!("line {line},")) || errors.contains(&format!(":{line}:"));
        assert!(status == 2 && names_line && errors.contains(message), "{wrong}: {errors}");
    }
}

/// `tests/e2e/specs/script-controls.spec.js` expects the same counts from the lesson's chart.
#[test]
fn the_election_histogram_has_the_outcomes_of_the_command_line() {
    let mut counts = std::collections::BTreeMap::<String, u32>::new();
    for seed in 1..=200 {
        let script = "src/families/raft/lessons/timeouts.lamp";
        let (_, summary, errors) = lamplight(&["run", script, "--seed", &seed.to_string()]);
        let outcome = summary.lines().find_map(|line| line.strip_prefix("outcome: ")).expect(&errors);
        *counts.entry(outcome.to_owned()).or_default() += 1;
    }
    let (path, found) =
        ("tests/fixtures/election-histogram.json", serde_json::to_string(&counts).unwrap() + "\n");
    if std::env::var_os("LAMPLIGHT_WRITE").is_some() {
        fs::write(path, &found).unwrap();
    }
    assert_eq!(fs::read_to_string(path).unwrap(), found, "LAMPLIGHT_WRITE=1 rewrites {path}");
}
