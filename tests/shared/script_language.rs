//! What scripts can say: labels, several nodes, results, quoted values, exact times, refusals and verdicts.

use lamplight::lang::Lang;
use lamplight::protocol::{ClientId, NodeId};
use lamplight::scene::registry::{PROTOCOLS, run_script};
use lamplight::scene::script::{BYTES_MAX, Report, print};
use lamplight::scene::{Action, Workbench, open};
use lamplight_raft::Server;

fn report(text: &str) -> Report {
    run_script(PROTOCOLS, text, None, Lang::En)
}

/// The run of a script that has no error or warning, and meets all of its expectations.
fn passed(text: &str) -> Box<dyn Workbench> {
    let report = report(text);
    assert_eq!(report.error, None, "{text}");
    let run = report.run.unwrap();
    assert_eq!(run.notices(Lang::En), [""; 0], "{text}");
    run
}

fn error(text: &str) -> String {
    report(text).error.unwrap_or_else(|| panic!("no error in {text}")).text
}

#[test]
fn a_label_keeps_its_node_under_every_seed() {
    for seed in 1..=4 {
        passed(&format!(
            "protocol raft\nseed {seed}\nnodes 3\nwhen any node leads: crash leader as old unsynced=lost
            expect now old is down and 1 node is down and not leader is up
            when leader.term >= 2: restart OLD
            expect now cluster.leader != old and old.term < leader.term
            expect delivers AppendEntries from leader to old
            remember leader as old
            expect now old leads"
        ));
    }
    for (name, said) in [("n2", "already has a meaning"), ("all", "already has a meaning"), ("7", "a name")] {
        assert!(error(&format!("protocol raft\ncrash n1 as {name}")).contains(said), "{name}");
    }
    assert!(error("protocol raft\nrestart old\ncrash n1 as old").starts_with("Line 2, column 9"));
    let many: String = (0..65).map(|label| format!("remember n1 as x{label}\n")).collect();
    assert!(error(&format!("protocol raft\n{many}")).contains("at most 64 labels"));
}

#[test]
fn several_nodes_are_the_same_as_one_line_for_each() {
    let digest =
        |body: &str| passed(&format!("protocol raft\nnodes 4\nat 50ms: {body}\nwait 100ms")).digest();
    assert_eq!(
        digest(
            "crash n3, n1 and n2 unsynced=lost\nrestart n2\npause all\nresume all\nrestart all\nrestart all"
        ),
        digest(
            "crash n3 unsynced=lost\ncrash n1 unsynced=lost\ncrash n2 unsynced=lost\nrestart n2
            pause n2\npause n4\nresume n2\nresume n4\nrestart n1\nrestart n3"
        )
    );
    assert!(error("protocol raft\ncrash n1 c1\nc1 get a").contains("expected a node"));
}

#[test]
fn a_result_is_the_value_that_a_client_read() {
    for (protocol, write, read, value) in [
        ("raft", "PUT a 'green tea'", "GET a", "green tea"),
        ("multi-paxos", "put a 1", "get b", "no value"),
        ("paxos", "PROPOSES “green tea”", "propose coffee", "green tea"),
        ("consistent-hashing", "put a 1", "get a", "1"),
        ("zab", "CREATE /a \"-e\"", "get /a", "-e"),
        ("hdfs", "hsync f \"abc\"", "read f", "abc"),
        ("gluster", "write f abc", "read f", "abc"),
        ("cache", "write k1 42", "read k1", "42"),
    ] {
        passed(&format!(
            "protocol {protocol}\nset workload = null\nc1 {write}\nexpect now c1.result = none\nc1 {read}
            wait until c1.answered = 2 within 20s\nexpect now c1.result = \"{value}\""
        ));
    }
}

#[test]
fn the_workbench_reads_commands_as_scripts_do() {
    let mut run = open("raft/calm").ok().unwrap();
    run.seek(5);
    run.act(Action::Command { client: ClientId(0), command: "PUT a \"b c\"".to_owned() }, Lang::En).unwrap();
    run.act(Action::Operation { node: NodeId(0), operation: "TRANSFER N2".to_owned() }, Lang::En).unwrap();
    assert!(run.json().contains("\"b c\""));
    passed(
        "protocol two-phase-commit\nc1 TRANSFER 30 FROM alice@N2 TO bob@N3\nc1 READ alice@n2; READ bob@n3",
    );
}

#[test]
fn a_value_with_quotes_is_printed_and_read_back() {
    let file = passed(
        r#"protocol raft
        c1 {"put": {"key": "a", "value": "'tea'"}}"#,
    )
    .json();
    let printed = print(&lamplight::scenario::json::read::<Server>(&file).unwrap());
    assert_eq!(passed(&printed).json(), file);
}

#[test]
fn an_operation_takes_a_duration_where_it_takes_milliseconds() {
    for (protocol, with_unit, plain) in [
        ("balancing", "n2 timeout 1.5s", "n2 timeout 1500"),
        ("swim", "n1 slow 200 ms 3", "n1 slow 200 3"),
        ("cache", "n1 TTL 2s", "n1 ttl 2000"),
    ] {
        let json = |line: &str| passed(&format!("protocol {protocol}\n{line}")).json();
        assert_eq!(json(with_unit), json(plain));
    }
    for line in ["n3 slow 1s", "n2 timeout 1500us"] {
        assert!(error(&format!("protocol balancing\n{line}")).contains("Invalid command"), "{line}");
    }
}

#[test]
fn a_condition_about_the_time_does_not_wait_for_a_step() {
    for (protocol, condition, us) in [
        ("raft", "time >= 50ms", 50_000),
        ("raft", "n1 is down or time > 50ms", 50_001),
        ("paxos", "time = 5s", 5_000_000),
    ] {
        assert_eq!(passed(&format!("protocol {protocol}\nwhen {condition}: crash n1")).now_us(), us);
    }
    // A microsecond after the step that sent it, the Prepare is no longer being sent.
    let sent = passed("protocol paxos\nn1 proposes X\nwait until sends prepare").now_us();
    passed(&format!("protocol paxos\nn1 proposes X\nexpect never sends prepare and time > {sent}us"));
}

#[test]
fn a_refused_operation_is_a_warning_with_its_line_and_the_reason() {
    for (protocol, line) in [
        ("raft", "n1 transfer n2"),
        ("raft", "at 10ms: n1 remove n2"),
        ("consistent-hashing", "n1 remove n2"),
        ("swim", "n1 join"),
        ("locks", "n1 promote"),
        ("queue", "n1 seek"),
        ("hdfs", "n1 corrupt"),
        ("zab", "n1 sync"),
        ("cache", "n1 warm"),
        ("paxos", "n1 proposes X\nwhen every node.chosen = X: n1 ballot"),
    ] {
        let text = format!("protocol {protocol}\n{line}\nheal");
        let done = report(&text);
        let [warning] = done.warnings.as_slice() else {
            panic!("{text}: {:?} {:?}", done.warnings, done.error)
        };
        let place = format!("Line {}: `n1 ", 1 + line.lines().count());
        assert!(warning.starts_with(&place) && warning.contains("is refused at step"), "{warning}");
        assert_eq!(done.run.unwrap().notices(Lang::En), done.warnings);
        assert!(run_script(PROTOCOLS, &text, None, Lang::Zh).warnings[0].contains("被拒绝"));
    }
}

#[test]
fn a_violation_is_expected_of_any_checker_by_the_end_of_the_script() {
    let script = include_str!("../field/verdicts/replay-says-0-zab-ack_before_fsync.lamp");
    let lines = "expect violation\nexpect violation \"Durability and protocol rules\"
        expect violation “持久性与协议规则”\nexpect violation \"Log Matching\"\nexpect now violated\nwait until";
    let text = script.replace("wait until", lines);
    for lang in [Lang::En, Lang::Zh] {
        let expectations = run_script(PROTOCOLS, &text, None, lang).expectations;
        let met: Vec<bool> = expectations.iter().map(|expectation| expectation.holds).collect();
        assert_eq!(met, [true, true, true, false, false]);
        assert!(expectations[3].message.contains("violated ("), "{}", expectations[3].message);
    }
    let kept = report(&(script.replace("break ack_before_fsync", "") + "expect violation"));
    assert!(kept.expectations[0].message.ends_with("Found: not violated."));
}

#[test]
fn an_invalid_choice_lists_the_valid_ones() {
    for (text, listed) in [
        ("scenario raft/nonesuch", "raft/leader-crash"),
        ("protocol nonesuch", "paxos"),
        ("protocol raft\nbreak nonesuch", "vote_twice"),
        ("protocol raft\nset network.jitter = nonesuch", "long_tail"),
        ("protocol raft\nnetwork jitter=nonesuch", "long_tail"),
        ("protocol raft\ncrash n1 unsynced=nonesuch", "kept"),
        ("protocol raft\nexpect n1.role = nonesuch", "candidate"),
    ] {
        assert!(error(text).contains(listed), "{}", error(text));
    }
}

/// Each of these took time in proportion to the square of its length, or to its length times that of every valid name.
#[test]
fn a_long_script_with_an_error_is_refused_at_once() {
    let long = |start: &str, piece: &str| start.to_owned() + &piece.repeat((BYTES_MAX - 100) / piece.len());
    let cpu_s = || {
        let text = std::fs::read_to_string("/proc/thread-self/schedstat").unwrap_or_default();
        text.split(' ').next().and_then(|ns| ns.parse::<u64>().ok()).unwrap_or(0) / 1_000_000_000
    };
    for text in [
        long("protocol raft\nbreak ", "x"),
        long("protocol raft\nc1 ", "@"),
        long("protocol raft\nc1 ", "'a "),
    ] {
        let before = cpu_s();
        assert!(error(&text).starts_with("Line 2"));
        assert!(cpu_s() - before < 10, "{}", &text[..30]);
    }
}
