//! A pass needs evidence, and every command reports the same review.

use std::io::Write;
use std::process::{Command, Stdio};

use lamplight::scene::registry::PROTOCOLS;
use lamplight_scenario::attachment::Attachment;
use lamplight_scene::lang::Lang;
use lamplight_scene::registry::run_script;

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
    prints("check check-slow-network-a.lamp --seeds 0..1", "", 1, "not checked: liveness after repair");
    prints("check liveness-without-writes-a.lamp --seeds 0..1", "", 0, "not checked: liveness of writes");
}

#[test]
fn a_timeout_is_not_a_response() {
    let script = field("timeout-is-answer-a") + "expect now c1.ended = 1 and answers = 0\n";
    prints("run - --narrate=all", &script, 0, "c1 gets no response");
    prints("run - --metrics -", &script, 0, "commands_acknowledged_total 0");
    prints("check timeouts-a.lamp --seeds 0..1", "", 1, "commands acknowledged: 0\n");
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
fn a_wait_that_an_earlier_response_ends_gets_a_hint() {
    let script = "protocol raft\nc1 put x 1\nexpect c1 was answered\nc1 put x 2\n";
    prints(
        "run -",
        &format!("{script}wait until c1 was answered"),
        0,
        "Line 5: an earlier response is enough",
    );
    for line in ["expect c1 was answered", "wait until c1.answered = 2"] {
        assert!(!lamplight("run -", &format!("{script}{line}"), 0).contains("earlier response"));
    }
}

#[test]
fn only_format_1_has_the_former_defaults() {
    let has_option = |source: &str| {
        let file: serde_json::Value = lamplight::scene::open(source).ok().unwrap().json().parse().unwrap();
        file["setup"]["options"]["blocking_locks"].as_bool().unwrap()
    };
    for source in [
        "protocol gluster",
        "protocol gluster\nformat 2",
        "format 2\nprotocol gluster\nset options = {}",
        r#"{"format": 2, "protocol": "gluster"}"#,
        r#"{"format": 3, "protocol": "gluster", "preset": "placement"}"#,
        "gluster/placement",
        "gluster/placement?seed=1&step=9&format=3",
    ] {
        assert!(has_option(source), "{source}");
    }
    for source in [
        "protocol gluster\nset options.blocking_locks = off",
        "protocol gluster\nformat 1\nset options = {}",
        "scenario gluster/placement\nformat 2",
        r#"{"format": 1, "protocol": "gluster"}"#,
        r#"{"format": 2, "protocol": "gluster", "setup": {"options": {"blocking_locks": false}}}"#,
        "gluster/placement?seed=1&step=9",
    ] {
        assert!(!has_option(source), "{source}");
    }
}

#[test]
fn a_run_of_any_format_is_saved_whole() {
    for (protocol, format) in lamplight::scene::registry::PROTOCOLS.iter().flat_map(|it| [(it, 1), (it, 3)]) {
        let open = |source: &str| lamplight::scene::open(source).ok().unwrap();
        let run = open(&format!("protocol {}\nformat {format}\nwait 300ms", protocol.name));
        for saved in [run.json(), run.link()] {
            assert_eq!(open(&saved).json(), run.json());
        }
    }
}

#[test]
fn a_script_without_a_format_is_told_of_format_1_only_if_it_fails() {
    let remedy = "add the line `format 1`";
    prints("run -", "protocol gluster\nexpect now n1 is down", 1, remedy);
    prints("run -", "protocol gluster\nwait until n1 is down within 1ms", 2, remedy);
    for (script, status) in [
        ("protocol gluster", 0),
        ("protocol gluster\nformat 2\nexpect now n1 is down", 1),
        ("protocol raft\nexpect now n1 is down", 1),
    ] {
        assert!(!lamplight("run -", script, status).contains(remedy), "{script}");
    }
}

#[test]
fn the_operators_scripts_meet_their_expectations() {
    for name in ["commit-result", "early-operation", "silent-leader"] {
        prints(&format!("run ../protocols/{name}.lamp"), "", 0, "expectations_failed: 0");
    }
    prints("run ../protocols/early-removal.lamp", "", 0, "too recently to suspect it");
    prints(
        "run ../protocols/unnamed-message.lamp --narrate",
        "",
        0,
        "The RequestVote from n1 to n2 is dropped.",
    );
}

#[test]
fn a_transfer_succeeds_during_a_membership_change() {
    for name in ["transfer-in-joint", "two-successors"] {
        for seed in 1..=10 {
            prints(&format!("run ../protocols/{name}.lamp --seed {seed}"), "", 0, "expectations_failed: 0");
        }
    }
}

#[test]
fn a_removed_leader_waits_for_the_target_of_its_transfer() {
    let script = "protocol raft
        format 2
        nodes 4
        fire election timer of n1
        when n4.commit_index = 1: n1 remove n1
        when n1.joint: drop any to n4
        when not n1.joint: n1 transfer n4
        when n1.commit_index = 3: allow any
        expect now n1 leads
        expect n4 leads and n4.term = 2 within 200ms
        expect not n1 leads
        expect no violation";
    prints("run -", script, 0, "expectations_failed: 0");
}

#[test]
fn an_embedded_raft_owes_no_progress_on_a_network_that_is_too_slow_for_it() {
    let reason = "not checked: liveness after repair, because the protocol does not guarantee progress";
    prints("check ../protocols/slow-network.lamp --seeds 0..2", "", 0, reason);
}

#[test]
fn a_follower_has_the_indexes_that_its_leader_keeps_for_it() {
    let script = "protocol raft
        format 2
        nodes 3
        expect now not n2.match_index >= 0
        fire election timer of n1
        when n3.match_index = 1: partition n3
        c1 put a 1
        expect n2.match_index = 2 and n2.next_index = 3
        expect now n3.match_index = 1 and not n1.match_index >= 0";
    prints("run -", script, 0, "expectations_failed: 0");
}

#[test]
fn a_balance_changes_only_when_its_transaction_commits() {
    for protocol in ["two-phase-commit", "three-phase-commit", "paxos-commit"] {
        let script = format!(
            "protocol {protocol}
            format 2
            wait 50ms
            c1 transfer 30 from alice@n2 to bob@n3
            expect n2 is in doubt and n2.balance = 100
            expect n2.balance = 70 and n3.balance = 130 and c1 was answered
            c1 read alice@n2; read bob@n3
            expect c1.result = \"70 130\""
        );
        prints("run -", &script, 0, "expectations_failed: 0");
    }
}

#[test]
fn a_read_still_equals_the_sentence_that_was_its_result() {
    let script = "protocol two-phase-commit
        wait 50ms
        c1 read bob@n3
        expect c1.result = \"t1.1 committed: bob@n3 100\"";
    prints("run -", script, 0, "expectations_failed: 0");
}

#[test]
fn hash_warns_about_a_csv_row_and_a_weight_after_the_port() {
    let rows = include_str!("field/protocols/keys-columns.csv");
    prints(
        "hash --algorithm ketama --node a:11211 --node b:11211",
        rows,
        0,
        "(3, first at line 1) contain a comma",
    );
    let keys = include_str!("field/protocols/node-weight.txt");
    prints(
        "hash --algorithm ketama-libmemcached --node 10.0.0.1:11212:2",
        keys,
        0,
        "--node 10.0.0.1:11212=2",
    );
}

#[test]
fn a_check_needs_a_run_for_each_claim_of_its_script() {
    prints(
        "check ../scripts/false-in-every-seed.lamp --seeds 2 --steps 200",
        "",
        1,
        "line 5 was met in no run",
    );
    // The first election has a winner, but not always the same one.
    let script =
        "protocol raft\nnodes 3\nwait until any node leads\nexpect now n1 leads\nexpect now not n1 leads\n";
    let text = lamplight("check - --seeds 8 --steps 200", script, 0);
    assert_eq!(text.matches(" failed, first with seed ").count(), 2, "{text}");
    let halts = "protocol raft\nnodes 3\nwait until any node leads\nwait until n1 leads within 1ms\n";
    let seed_that = |does_halt| {
        (0..20)
            .find(|seed| run_script(PROTOCOLS, halts, Some(*seed), Lang::En).error.is_some() == does_halt)
            .unwrap()
    };
    let script = halts.replace("nodes 3", &format!("nodes 3\nseed {}", seed_that(false)));
    prints(&format!("check - --seed {} --steps 200", seed_that(true)), &script, 1, "its last line in no run");
}

#[test]
fn merged_reports_add_up_the_claims_of_their_script() {
    let shard = |part| {
        let arguments = format!(
            "check ../scripts/false-in-every-seed.lamp --seeds 2 --steps 200 --json --shard {part}/2"
        );
        lamplight(&arguments, "", 1).lines().next().unwrap().to_owned()
    };
    prints("merge -", &(shard(0) + "\n" + &shard(1)), 1, "0 met, 2 failed, first with seed 0");
}

#[test]
fn no_picture_or_export_accepts_a_false_claim() {
    for flags in ["--step 5", "--until step>=5", "--step 5 --poster"] {
        let text = lamplight(&format!("render ../scripts/false-in-every-seed.lamp {flags}"), "", 1);
        assert!(!text.contains("<svg"), "{text}");
    }
    prints("export ../scripts/false-in-every-seed.lamp --format mermaid", "", 1, "sequenceDiagram");
}

#[test]
fn a_search_keeps_the_commands_and_names_of_a_script() {
    prints(
        "search ../scripts/search-value.lamp --budget 300000 --condition cluster.chosen=x",
        "",
        0,
        "link: ",
    );
    prints("search ../scripts/search-names.lamp --condition west.role=leader", "", 0, "n2.role = leader");
    prints("distribution ../scripts/search-names.lamp --seeds 3 --until west.up", "", 0, "n2.up");
}

#[test]
fn other_seeds_repeat_the_interventions_of_a_link() {
    let link = lamplight("link ../scripts/search-value.lamp", "", 0);
    let text = lamplight(
        &format!("distribution {} --seeds 3 --until cluster.chosen!=none --json", link.trim()),
        "",
        0,
    );
    assert!(!text.contains("warning"), "{text}");
    let link = lamplight("link -", "protocol raft\nnodes 3\ndisk all sync_us_min=60s sync_us_max=60s\n", 0);
    prints(&format!("check {} --seeds 1 --steps 50", link.trim()), "", 1, "commands acknowledged: 0\n");
}

#[test]
fn a_check_does_not_pass_a_script_for_its_first_run_alone() {
    prints(
        "check - --seeds 1",
        "protocol raft\nwait 1ms\n---\nbreak vote_twice\nwait 1ms\n",
        2,
        "has several",
    );
}

#[test]
fn a_search_keeps_the_settings_that_it_is_given() {
    let arguments = "search raft --break snapshot_without_sessions --set options.snapshot_every_entries=0";
    prints(&format!("{arguments} --budget 400000"), "", 1, "Not found");
}

#[test]
fn a_claim_that_nothing_is_violated_covers_every_checker() {
    for claim in ["expect never violated", "wait 5s\nexpect now not violated"] {
        prints(
            "run -",
            &format!("scenario raft/lost-answer-broken\n{claim}\n"),
            1,
            "violated (Linearizability)",
        );
        prints("run -", &format!("scenario raft/lost-answer\n{claim}\n"), 0, "expectations_met: 1");
    }
}

#[test]
fn the_link_of_a_script_has_its_names_and_stops_but_not_its_comments() {
    let link =
        lamplight("link -", "protocol raft # secret\nname n1 \"east\"\nsay \"A\"\nwait 1s\nsay \"B\"", 0);
    let Attachment { script, place, .. } = Attachment::of(&link).unwrap().unwrap();
    assert!(script.starts_with("protocol raft\nname n1") && place.unwrap().stop == 1, "{script}");
    let link = lamplight("link - --set nodes=7", "protocol raft\ncrash n7\nsay \"A\"", 0);
    let Attachment { settings, place, .. } = Attachment::of(&link).unwrap().unwrap();
    assert!(settings[0].path == "nodes" && place.is_some());
}
