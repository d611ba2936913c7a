//! The report of `lamplight check` says what was checked, what was skipped, and why.

use std::process::Command;
use std::sync::Arc;

use lamplight_check::Checkable;
use lamplight_check::run::{Plan, Subject, run};
use lamplight_commit::protocol::TwoPhaseCommit;
use lamplight_raft::protocol::Server;
use lamplight_scene::scenario::{About, Presets, Scenario, link};
use lamplight_sim::Intervention;

fn lamplight(args: &[&str]) -> (String, Option<i32>) {
    let done = Command::new(env!("CARGO_BIN_EXE_lamplight")).args(args).output().unwrap();
    (String::from_utf8(done.stdout).unwrap(), done.status.code())
}

fn assert_lines(report: &str, expected: &[&str]) {
    for line in expected {
        assert!(report.lines().any(|printed| printed == *line), "{line:?} is missing from:\n{report}");
    }
}

#[test]
fn a_check_that_skips_liveness_says_so() {
    let (report, status) = lamplight(&["check", "tests/field/cli/check-two-disks.json", "--seeds", "0..10"]);
    assert_eq!(status, Some(1), "no command was acknowledged, so there is no evidence");
    assert_lines(
        &report,
        &[
            "  invariants: 10 checked, 0 skipped",
            "  liveness after repair: 0 checked, 10 skipped",
            "    10 skipped because no command was acknowledged",
            "not checked: liveness after repair, because the script loses more disks than the protocol tolerates",
            "warning: no command was acknowledged in 10 of 10 runs",
            "undecided: a pass needs at least one acknowledged command",
        ],
    );
}

#[test]
fn a_healthy_check_has_no_warning() {
    let (report, _) = lamplight(&["check", "raft", "--seeds", "0..6", "--steps", "500"]);
    assert_lines(&report, &["  client history: 6 checked, 0 skipped", "  convergence: 6 checked, 0 skipped"]);
    assert!(!report.contains("not checked") && !report.contains("warning"), "{report}");
}

#[test]
fn phases_after_a_violation_count_as_skipped() {
    let (report, _) = lamplight(&["check", "raft", "--seeds", "0..2", "--break", "answer_before_sync"]);
    assert_lines(&report, &["not checked: convergence, because the run ended at another violation"]);
}

/// Finds an invariant violation after at least five drawn commands, and replays its link.
fn a_link_shows_the_violation<P: Checkable + Presets>(rule: &str) {
    let broken = P::RULES.iter().find(|known| known.name == rule).map(|rule| rule.index);
    let subject = Subject::<P>::Protocol { nodes: 5, adjust: |_| {}, broken };
    let mut failures =
        (0..300).filter_map(|seed| Some((seed, run(&subject, seed, Plan::of::<P>()).failure?)));
    let (seed, failure) = failures
        .find(|(_, failure)| {
            let commands =
                failure.interventions.values().filter(|act| matches!(act, Intervention::Command { .. }));
            matches!(failure.finding, lamplight_check::run::Finding::Invariant(_)) && commands.count() >= 5
        })
        .unwrap();
    let link = link::write(&Scenario {
        preset: None,
        setup: Arc::clone(&failure.setup),
        seed,
        interventions: failure.interventions,
        cursor: failure.steps,
        about: About::default(),
    });
    let (summary, status) = lamplight(&["run", &format!("#{link}")]);
    assert_lines(&summary, &[&format!("steps: {}", failure.steps)]);
    assert!(status == Some(0) && !summary.contains("violations: 0"), "{summary}");
}

#[test]
fn a_failure_with_drawn_commands_replays_from_its_link() {
    a_link_shows_the_violation::<Server>("read_at_follower");
    a_link_shows_the_violation::<TwoPhaseCommit>("recover_without_locks");
}

/// Sends SIGINT as soon as the command handles it, and returns the report.
#[cfg(target_os = "linux")]
fn interrupted(args: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lamplight"));
    let mut child = command.args(args).stdout(std::process::Stdio::piped()).spawn().unwrap();
    let pid = child.id();
    let handles_sigint = || {
        let status = std::fs::read_to_string(format!("/proc/{pid}/status")).unwrap();
        let mask = status.lines().find_map(|line| line.strip_prefix("SigCgt:")).unwrap();
        u64::from_str_radix(mask.trim(), 16).unwrap() & 2 != 0
    };
    while !handles_sigint() {
        assert_eq!(child.try_wait().unwrap(), None);
        std::thread::yield_now();
    }
    assert!(Command::new("sh").args(["-c", &format!("kill -INT {pid}")]).status().unwrap().success());
    let done = child.wait_with_output().unwrap();
    assert_eq!(done.status.code(), Some(130));
    String::from_utf8(done.stdout).unwrap()
}

#[cfg(target_os = "linux")]
#[test]
fn ctrl_c_prints_a_partial_report() {
    let report = interrupted(&["check", "raft", "--seeds", "100..1000000"]);
    let runs: u64 = report.lines().find_map(|line| line.strip_prefix("runs: ")).unwrap().parse().unwrap();
    assert_lines(
        &report,
        &["violations: 0", &format!("interrupted: this report covers seeds 100..{}", 100 + runs)],
    );

    let table = interrupted(&["check", "raft", "--seeds", "0..1000000", "--each-rule"]);
    assert!(table.lines().last().unwrap().starts_with("interrupted: the last row covers "), "{table}");
}

#[test]
fn a_report_names_the_violated_rule_and_its_kind() {
    let args =
        ["check", "raft", "--seeds", "0..2", "--break", "answer_before_sync", "--guarantees-only", "--json"];
    let (report, status) = lamplight(&args);
    let report: serde_json::Value = serde_json::from_str(&report).unwrap();
    assert_eq!((status, &report["job"]["guarantees_only"]), (Some(1), &true.into()));
    let rule = &report["totals"]["violations"][0]["rule"];
    assert!(rule["kind"] == "guarantee" && rule["name"].as_str().unwrap().starts_with("raft/"), "{rule}");
}

#[test]
fn guarantees_only_has_the_same_runs_without_the_models() {
    let args = ["check", "raft", "--seeds", "0..3", "--steps", "500", "--guarantees-only"];
    let [with_models, without] = [&args[..6], &args].map(|args| lamplight(args).0);
    assert!(with_models.contains("responses to RPCs") && !without.contains("responses to RPCs"));
    let steps = with_models.lines().find(|line| line.starts_with("steps: ")).unwrap();
    assert_lines(&without, &["scope: guarantees only", steps, "violations: 0"]);
}
