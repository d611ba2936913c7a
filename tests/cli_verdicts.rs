//! A pass needs evidence, and every command reports the same review.

use std::io::Write;
use std::process::{Command, Stdio};

/// Requires an exit status, and returns standard output followed by standard error.
#[track_caller]
fn lamplight(arguments: &str, input: &str, status: i32) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lamplight"));
    command.args(arguments.split(' ')).current_dir("tests/field/verdicts");
    let mut child =
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let done = child.wait_with_output().unwrap();
    let text = String::from_utf8([done.stdout, done.stderr].concat()).unwrap();
    assert_eq!(done.status.code(), Some(status), "{arguments}: {text}");
    text
}

#[track_caller]
fn prints(arguments: &str, input: &str, status: i32, expected: &str) {
    let text = lamplight(arguments, input, status);
    assert!(text.contains(expected), "{arguments}: {text}");
}

fn field(name: &str) -> String {
    std::fs::read_to_string(format!("tests/field/verdicts/{name}.lamp")).unwrap()
}

#[test]
fn the_field_scripts_meet_their_expectations() {
    for name in [
        "aborted-but-committed",
        "gc-open-transaction",
        "move-to-dead-shard",
        "pd-clock-goes-back",
        "real-default",
        "three-way-skew",
        "transactions-defaults",
    ] {
        prints(&format!("run {name}-a.lamp"), "", 0, "violations: 0");
    }
}

#[test]
fn liveness_that_was_not_tested_is_not_reported_as_kept() {
    prints("check check-slow-network-a.lamp --seeds 0..1", "", 0, "not checked: liveness after repair");
    prints("check liveness-without-writes-a.lamp --seeds 0..1", "", 0, "not checked: liveness of writes");
}

#[test]
fn a_timeout_is_not_a_response() {
    let script = field("timeout-is-answer-a") + "expect now c1.ended = 1 and answers = 0\n";
    prints("run - --narrate=all", &script, 0, "c1 gets no response");
    prints("run - --metrics -", &script, 0, "commands_acknowledged_total 0");
    prints("check timeouts-a.lamp --seeds 0..1", "", 0, "commands acknowledged: 0\n");
}

#[test]
fn a_stopped_checker_is_undecided() {
    let script = field("paused-checker-a") + "expect no violation\n";
    let text = lamplight("run -", &script, 1);
    assert!(text.contains("\nundecided: ") && text.contains("Found: undecided"), "{text}");
    prints(
        "check paused-checker-a.lamp --seeds 0..1 --steps 1",
        "",
        1,
        "undecided: a step checker lost track in 1 of 1",
    );
}

#[test]
fn a_cluster_that_did_nothing_does_not_pass() {
    prints(
        "run -",
        "protocol raft\nwait 1ms\ncrash all\nwait 1s\nexpect no violation",
        1,
        "nothing was tested",
    );
}

#[test]
fn scripts_and_metrics_see_what_only_a_step_checker_finds() {
    let script = field("replay-says-0-zab-ack_before_fsync");
    prints("run - --metrics -", &script, 0, "violations_total 1\n");
    prints("run -", &(script + "\nexpect no violation\n"), 1, "Found: violated (");
    prints(
        "run -",
        "protocol raft\nexpect no violation\nexpect no node leads\nwait 1s",
        0,
        "expectations_met: 2",
    );
}

#[test]
fn a_hazard_is_reported_and_told() {
    prints("run queue/acks-1", "", 0, ": 1 record lost\n");
    assert!(!lamplight("run queue/acks-all", "", 0).contains("hazard:"));
    prints("explain hazard-unexplained-a.lamp", "", 0, "The result.");
    prints("explain -", "scenario queue/acks-1\nset client.backoff_us = 31ms", 0, "Hazard: 1 record lost.");
    prints("explain queue/acks-all", "", 1, "shows no failure");
}

#[test]
fn a_failed_expectation_is_told() {
    prints(
        "explain -",
        "protocol raft\nexpect never any node leads",
        0,
        "“expect never any node leads” fails.",
    );
    let text = lamplight("explain - --lang zh", "protocol raft\nexpect never any node leads", 0);
    assert!(text.lines().nth(1).is_some_and(|explanation| explanation.contains("第 2 行")), "{text}");
}

#[test]
fn an_expectation_that_is_met_only_by_its_letter_case_gets_a_warning() {
    prints("run never-vacuous-a.lamp", "", 0, "Text is case-sensitive");
}

#[test]
fn format_2_has_the_real_defaults_in_scripts_and_files() {
    let has_option =
        |source: &str| lamplight::scene::open(source).ok().unwrap().json().contains("blocking_locks");
    assert!(has_option("protocol gluster\nformat 2"));
    assert!(has_option("format 2\nprotocol gluster\nset options = {}"));
    assert!(has_option(r#"{"format": 2, "protocol": "gluster"}"#));
    assert!(!has_option("protocol gluster"));
    assert!(!has_option("protocol gluster\nformat 2\nset options.blocking_locks = off"));
    assert!(!has_option(r#"{"format": 1, "protocol": "gluster"}"#));
    assert!(!has_option(
        r#"{"format": 2, "protocol": "gluster", "setup": {"options": {"blocking_locks": false}}}"#
    ));
}

#[test]
fn a_run_of_format_2_is_saved_whole() {
    for protocol in lamplight::scene::registry::PROTOCOLS {
        let open = |source: &str| lamplight::scene::open(source).ok().unwrap();
        let run = open(&format!("protocol {}\nformat 2\nwait 300ms", protocol.name));
        for saved in [run.json(), run.link()] {
            assert_eq!(open(&saved).json(), run.json());
        }
    }
}

#[test]
fn only_a_script_that_misses_a_real_default_gets_the_notice() {
    prints(
        "run -",
        "protocol gluster",
        0,
        "Add `format 2` for the real system's defaults (options.blocking_locks = true)",
    );
    for script in
        ["protocol raft", "protocol gluster\nformat 1", "protocol gluster\nset options.blocking_locks = off"]
    {
        assert!(!lamplight("run -", script, 0).contains("format 2"), "{script}");
    }
}
