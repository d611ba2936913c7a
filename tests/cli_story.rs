//! `lamplight search` finds a run, and `lamplight explain` tells it.

use std::process::Command;

use serde_json::Value;

const FIGURE_8: &str = "raft/figure-8-broken";
const HSYNC_WITHOUT_FSYNC: &str = "#run=3.ImhkZnMiCo2VQQrCMBBF184xus7CmSRjsvQcoataSUEoSFHRI3k8L2AyUVEqJcuQyfD_MP_lvl09ghDDEDu93lhvW7i9qaiXsBiFJOdhipmJ-3z6BBmsswSMEBgVes0e2RlsIfmp2PVYmqW0D4dsbDd2aeGn_pIqm2sjoYJARs1s0o9NGUipVX8GRnJVpejYd-OpYOFL00sImroW5X-YvX8C";
const ACCEPT_BELOW_PROMISE: &str = "#run=3.InBheG9zIgqdlT0OgCAMRvcewdHZATClegaPYIzBBGYHN67nwUTEXwwxrm3SoV_fa2PnrPXGqBjyqpaMOrCnH0VxlcJPE0h_hk8b4FZNGuHQc5nys_LZ9YNeH8MYAt2VAlTWBMigRVYITkJIjoQduJ2-Usfv1EXguq4xWueebHD5fGE3njJpFUYs";

/// The exit status, standard output and standard error.
fn lamplight(arguments: &[&str]) -> (i32, String, String) {
    let done = Command::new(env!("CARGO_BIN_EXE_lamplight")).args(arguments).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (done.status.code().unwrap(), text(done.stdout), text(done.stderr))
}

fn json(arguments: &[&str]) -> Value {
    let (status, output, errors) = lamplight(arguments);
    assert_eq!(status, 0, "{errors}");
    serde_json::from_str(&output).unwrap()
}

fn kinds(story: &Value) -> Vec<&str> {
    let kinds = story["passages"].as_array().unwrap().iter().map(|passage| passage["kind"].as_str().unwrap());
    kinds.filter(|kind| *kind != "plain").collect()
}

#[test]
fn a_story_shows_the_rule_acting_and_says_that_only_an_invariant_broke() {
    let story = json(&["explain", FIGURE_8, "--format", "json"]);
    assert_eq!((kinds(&story), &story["ends_in_harm"]), (vec!["rule", "failure"], &Value::Bool(false)));
    let (_, text, _) = lamplight(&["explain", FIGURE_8]);
    assert!(
        text.contains("n1 advances commitIndex to 2") && text.contains("No harm to a client is found"),
        "{text}"
    );
}

#[test]
fn the_restored_run_has_the_same_faults_and_no_violation() {
    let story = json(&["explain", FIGURE_8, "--format", "json"]);
    let link = format!("#{}", story["restored"]["link"].as_str().unwrap());
    let (status, output, _) = lamplight(&["run", &link, "--narrate"]);
    assert!(status == 0 && output.contains("violations: 0") && output.contains("n1 crashes"), "{output}");
}

#[test]
fn a_narrated_request_is_drawn_and_the_intact_rule_is_told_last() {
    let (_, text, _) = lamplight(&["explain", HSYNC_WITHOUT_FSYNC]);
    assert!(text.contains("c1 → writer: Request hsync doc z"), "{text}");
    let (_, text, _) = lamplight(&["explain", ACCEPT_BELOW_PROMISE]);
    let passage = text.lines().find(|line| line.contains("The broken rule acts.")).unwrap();
    let (broken, intact) = passage.split_once("With the rule intact: n2 rejects").unwrap();
    assert!(broken.contains("is violated") && !intact.contains("is violated"), "{passage}");
}

#[test]
fn any_step_is_explained_but_a_healthy_run_has_no_failure_to_tell() {
    let story = json(&["explain", "raft/leader-crash", "--step", "120", "--format", "json"]);
    assert_eq!((kinds(&story), story["step"].as_u64()), (vec!["subject"], Some(120)));
    let (status, output, errors) = lamplight(&["explain", "2pc/commit"]);
    assert!(status == 1 && output.is_empty() && errors.contains("--step"), "{errors}");
}

#[test]
fn a_story_is_exported_in_both_languages() {
    for (lang, label) in [("en", "The broken rule acts."), ("zh", "被破坏的规则起作用。")] {
        for (format, start) in [("svg", "<svg"), ("mermaid", "sequenceDiagram")] {
            let (status, output, _) = lamplight(&["explain", FIGURE_8, "--format", format, "--lang", lang]);
            assert!(status == 0 && output.contains(start) && output.contains(label), "{output}");
        }
    }
}

#[test]
fn the_search_tries_the_open_run_first() {
    let found = json(&["search", "locks/gc-pause", "--budget", "1000", "--json"]);
    assert_eq!(
        (found["property"].as_str(), found["before"]["steps"].as_u64()),
        (Some("No Lost Update"), Some(36))
    );
}

#[test]
fn the_search_continues_to_harm_and_makes_commands_explicit() {
    let found = json(&["search", "raft", "--break", "acknowledge_before_sync", "--json"]);
    assert!(!found["script"].as_str().unwrap().contains("workload"), "{found}");
    let link = format!("#{}", found["link"].as_str().unwrap());
    let story = json(&["explain", &link, "--format", "json"]);
    assert!(story["ends_in_harm"] == true && kinds(&story).first() == Some(&"rule"), "{story}");
    assert!(story["restored"]["outcome"].as_str().unwrap().contains("violate no property"), "{story}");
}
