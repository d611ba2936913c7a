//! `lamplight search` finds a run, and `lamplight explain` tells it.

use std::process::Command;

use serde_json::Value;

const FIGURE_8: &str = "raft/figure-8-broken";
const HSYNC_WITHOUT_FSYNC: &str = "#run=3.ImhkZnMiCo2VQQrCMBBF184xus7CmSRjsvQcoataSUEoSFHRI3k8L2AyUVEqJcuQyfD_MP_lvl09ghDDEDu93lhvW7i9qaiXsBiFJOdhipmJ-3z6BBmsswSMEBgVes0e2RlsIfmp2PVYmqW0D4dsbDd2aeGn_pIqm2sjoYJARs1s0o9NGUipVX8GRnJVpejYd-OpYOFL00sImroW5X-YvX8C";
const ACCEPT_BELOW_PROMISE: &str = "#run=3.InBheG9zIgqdlT0OgCAMRvcewdHZATClegaPYIzBBGYHN67nwUTEXwwxrm3SoV_fa2PnrPXGqBjyqpaMOrCnH0VxlcJPE0h_hk8b4FZNGuHQc5nys_LZ9YNeH8MYAt2VAlTWBMigRVYITkJIjoQduJ2-Usfv1EXguq4xWueebHD5fGE3njJpFUYs";
const IGNORE_HIGHER_TERM: &str = "#run=3.InJhZnQiCn2UQQqDMBBFd13kEJ7AReJMND2LFCmtGClWGrCb4gF66_4xCi1aN4EkMwn_5-clh3dSTsQgkxticvakXjssbJt7H-rKt43HwyMT3fx5kVVfX27VY-jD0M1BA9lR_BTDlwWZBFEGYZCEvm927rOSV7Bkifg4qqxgreiYsSplTMm53BXGGsjBTX_djZ6iidJNZOhp1y6mx7NWxscq2doAjP4hDJrPVwmYtHwA";
const SEQUENCE_GAP: &str = "#run=3.InF1ZXVlIgqNlDEOgCAMRfeehcEWgXIWQghxcDXpyC08rJuJWoyj4QJ_-HnvnW0_khaDrAvoop9jhvYTw6pHFXm-vMfKWjf5_AVmBCJIRAaZwhSD95whoTUDiMvr-NK9s6bTrhZluAA";
const EARLY_COMMIT: &str = "#run=3.InRocmVlLXBoYXNlLWNvbW1pdCIKndTNDoIwDAfwi6c9hmcO7UYhvIoLIUB2MO6EGp_U93EUnfswQDy3ybZ2_9_pcHxqFkMRQQ2koGzFl5TIDpx_U8SHnN8SqPEnFQQ5FrClhadbrdl9M9Z2I--0G4w736Fwn_rBGo-OQNU0gkBodw9VqbKhupSyFboqduSSxejHz-a8JldO5GM6vwMUpPeCgRA-yCjJbYTBEBqh2FghL3vpzVvlSmv2bySX4FcJfGnfHBI5EVM7g6encEZTWcbwAg";
const ACCEPT_ANY_ACK: &str = "#run=3.InN3aW0iCn2VPQqAMAyF96xew6FN22DPUkrpXlycxIN4UHE3jaL4g2uG8OXB-7KscxPEGMZ60oq0dRGmS5DqNKT5U2SW-FLux5SrtI4-gycLiBAQW42dQ-t5EiFQ-wLUN0A5hQGBA_jsrXoUt34F8QTzoGNYDqeUYY-X92w";
const REUSE_INCARNATION: &str = "#run=3.InR3by1waGFzZS1jb21taXQiCp2UywrCMBBF9_MtWaQzaR4_4iYECUVECl1Ud_14LdMm1KhpcZ1L5nHn3Ot0enpODK0bpx3pNsCUQlHVUnG8zPs434YujsOKz0oxWLQSjARvpEC0hNgYRQF8Kw4c-jcEUZUQ9ipTRgWBPW3gZADBI_1bmlyldAn_5glTaSl2zGDbsvTDVrkMoA8PELt0Rjna7hwPs4Gsio-fHYtdFVVU-PZXWBbwAg";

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
        text.contains("n1 advances commitIndex to 2") && text.contains("No harm has been found"),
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
fn a_narrated_request_is_drawn_and_a_violation_is_told_apart_from_the_intact_rule() {
    let (_, text, _) = lamplight(&["explain", HSYNC_WITHOUT_FSYNC]);
    assert!(text.contains("c1 → writer: Request hsync doc z"), "{text}");
    let (_, text, _) = lamplight(&["explain", ACCEPT_BELOW_PROMISE]);
    let passage = text.lines().find(|line| line.contains("The broken rule acts.")).unwrap();
    assert!(
        passage.contains("With the rule intact: n2 rejects") && !passage.contains("went back"),
        "{passage}"
    );
    assert!(text.contains("An invariant breaks. n2's accepted ballot went back"), "{text}");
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
    for (lang, label) in [("en", "The broken rule acts."), ("zh", "缺陷在此触发。")] {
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

/// This rule first violates "Safe Collection" in a run that is too long to continue until it is shrunk.
#[test]
fn a_long_violation_is_shrunk_and_then_continued_to_harm() {
    let found = json(&["search", "transactions", "--break", "collect_before_resolving", "--json"]);
    assert_eq!(found["property"], "Transaction isolation");
    let story = json(&["explain", &format!("#{}", found["link"].as_str().unwrap()), "--format", "json"]);
    assert!(story["ends_in_harm"] == true && kinds(&story).first() == Some(&"rule"), "{story}");
    assert!(story["restored"]["outcome"].as_str().unwrap().contains("violate no property"), "{story}");
}

#[test]
fn the_rule_passage_tells_what_only_the_bug_does_and_what_the_intact_rule_does() {
    let (_, text, _) = lamplight(&["explain", ACCEPT_ANY_ACK]);
    assert!(text.contains("\nThe cause: Any Ack completes the current probe"), "{text}");
    assert!(
        text.contains("so the probe succeeds. With the rule intact: n1's response matches no probe"),
        "{text}"
    );
    let (_, text, _) = lamplight(&["explain", REUSE_INCARNATION]);
    assert!(text.contains("intact: The coordinator logs incarnation 2, which distinguishes"), "{text}");
}

#[test]
fn a_story_does_not_blame_a_rule_if_the_restored_run_fails_too() {
    let mut file = json(&["show", "locks/gc-pause"]);
    file["setup"]["options"]["break_rules"] = serde_json::json!({ "ignore_tokens": true });
    let path = format!("{}/innocent-rule.json", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, file.to_string()).unwrap();
    let story = json(&["explain", &path, "--format", "json"]);
    assert!(story["restored"]["outcome"].as_str().unwrap().contains("still violate"), "{story}");
    assert!(story["cause"].as_str().unwrap().starts_with("Without fencing tokens"), "{story}");
}

#[test]
fn a_rule_that_only_stalls_clients_ends_in_a_missed_deadline() {
    // Under some seeds, the search first meets a leader that truncates its own log.
    let found = json(&["search", "raft", "--break", "ignore_higher_term", "--seed", "1", "--json"]);
    assert_eq!(found["property"], "Liveness after repair");
    // Other counterexamples also break an invariant on the way.
    let story = json(&["explain", IGNORE_HIGHER_TERM, "--format", "json"]);
    assert!(story["ends_in_harm"] == true && kinds(&story) == ["rule", "failure"], "{story}");
    assert!(story["restored"]["outcome"].as_str().unwrap().contains("violate no property"), "{story}");
}

#[test]
fn an_unknown_rule_lists_the_valid_ones() {
    let (status, _, errors) = lamplight(&["search", "swim", "--break", "x"]);
    assert!(status != 0 && errors.contains("never_refute, accept_stale_alive"), "{errors}");
}

#[test]
fn an_arrow_says_so_if_it_was_overtaken_or_outlived_its_sender() {
    let (_, text, _) = lamplight(&["explain", SEQUENCE_GAP]);
    assert!(
        text.contains("Produce record B\n") && text.contains("record A (sent earlier, overtaken)"),
        "{text}"
    );
    let (_, text, _) = lamplight(&["explain", EARLY_COMMIT]);
    assert!(text.contains("decision commit t1.1 (sent before the crash)"), "{text}");
    let (_, text, _) = lamplight(&["explain", EARLY_COMMIT, "--all"]);
    assert!(text.contains("unsynced writes. The last of them is “"), "{text}");
}

#[test]
fn a_story_leaves_out_the_messages_and_roles_inside_a_replica_group() {
    let script = "src/families/transactions/lessons/late-no-record.lamp";
    let (_, story, _) = lamplight(&["explain", script]);
    assert!(
        story.contains("→ shard 1a: CheckTxnStatus") && story.contains("It leaves a rollback record"),
        "{story}"
    );
    assert!(!story.contains("AppendEntries") && !story.contains("follower"), "{story}");
    assert!(lamplight(&["explain", script, "--all"]).1.contains("AppendEntries"));
}
