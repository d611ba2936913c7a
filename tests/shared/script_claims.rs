//! What a script claims about a client is about the client's latest command.

use lamplight_lang::Lang;
use lamplight_scene::registry::run_script;
use lamplight_scene::script::Report;

use crate::support::PROTOCOLS;

/// c1 and c2 have each had one response.
const ANSWERED: &str = "protocol raft\nnodes 3\nname c1 \"shop\"\nc1 put a 1\nc2 put b 1\nwait until every client was answered\n";

fn run(body: &str) -> Report {
    let report = run_script(PROTOCOLS, &format!("{ANSWERED}{body}"), None, Lang::En);
    assert_eq!(report.error, None, "{body}");
    report
}

fn are_met(body: &str) -> Vec<bool> {
    run(body).expectations.iter().map(|expectation| expectation.holds).collect()
}

#[test]
fn an_earlier_response_does_not_meet_a_claim() {
    for claim in [
        "c1 was answered",
        "now shop was answered",
        "every client was answered",
        "2 clients were answered",
        "c1.result = done",
    ] {
        assert_eq!(
            are_met(&format!("expect {claim}\ncrash all\nc1 put a 2\nexpect {claim}")),
            [true, false],
            "{claim}"
        );
    }
    let report = run("crash all\nc1 put a 2\nexpect c1 was answered");
    assert!(report.expectations[0].message.contains("shop.waiting = yes"), "{:?}", report.expectations);
    assert_eq!(report.hints, [""; 0]);
}

#[test]
fn a_claim_waits_for_the_last_command_in_the_queue() {
    assert_eq!(
        are_met("c1 put a 2\nc1 put a 3\nexpect c1 was answered\nexpect now c1.answered = 3"),
        [true; 2]
    );
    assert_eq!(
        are_met("c1 get a\nc1 put a 2\nc1 get a\nexpect c1.result = 1\nexpect c1.result = 2"),
        [true; 2]
    );
}

#[test]
fn a_claim_is_about_the_command_that_is_the_latest_when_its_line_begins() {
    let body = "workload think_us_mean=1us\nwait 100ms\nexpect every client was answered\ncrash all\nwait 1s\nexpect c1 was answered";
    assert_eq!(are_met(body), [true, false]);
}

#[test]
fn counts_and_waits_include_earlier_responses() {
    let body = "crash all\nc1 put a 2\nwait until c1 was answered\nexpect now c1.answered >= 1\nexpect never c1 was answered";
    assert_eq!(are_met(body), [true; 2]);
}

#[test]
fn an_outcome_is_a_claim() {
    let report = run(
        "crash all\nc1 put a 2\nwait 1s\noutcome \"written\" c1 was answered\noutcome \"stuck\"\nsay \"A\"",
    );
    assert_eq!(report.guide.outcomes.label(Lang::En), Some("stuck"));
}
