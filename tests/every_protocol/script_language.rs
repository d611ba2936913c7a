//! Results, durations, refusals and verdicts in the scripts of many families.

use lamplight::scene::registry::PROTOCOLS;
use lamplight_scene::lang::Lang;
use lamplight_scene::registry::run_script;

use super::common::{error_text, passed, report};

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
        // ZooKeeper's client fails a request while no server is serving.
        let start = if protocol == "zab" { "wait 2s" } else { "" };
        passed(&format!(
            "protocol {protocol}\nset workload = null\n{start}\nc1 {write}\nexpect now c1.result = none\nc1 {read}
            wait until c1.answered = 2 within 20s\nexpect now c1.result = \"{value}\""
        ));
    }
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
        assert!(error_text(&format!("protocol balancing\n{line}")).contains("Invalid command"), "{line}");
    }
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
    assert!(kept.expectations[0].message.contains("Found: not violated."));
}
