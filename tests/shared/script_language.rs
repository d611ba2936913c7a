//! What scripts can say: labels, several nodes, quoted values and exact times.

use lamplight_lang::Lang;
use lamplight_protocol::{ClientId, NodeId};
use lamplight_raft::Server;
use lamplight_scene::Action;
use lamplight_scene::script::{BYTES_MAX, print};

use crate::common::{error_text, passed};
use crate::support::open;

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
        assert!(error_text(&format!("protocol raft\ncrash n1 as {name}")).contains(said), "{name}");
    }
    assert!(error_text("protocol raft\nrestart old\ncrash n1 as old").starts_with("Line 2, column 9"));
    let many: String = (0..65).map(|label| format!("remember n1 as x{label}\n")).collect();
    assert!(error_text(&format!("protocol raft\n{many}")).contains("at most 64 labels"));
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
    assert!(error_text("protocol raft\ncrash n1 c1\nc1 get a").contains("expected a node"));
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
    let printed = print(&lamplight_scenario::json::read::<Server>(&file).unwrap());
    assert_eq!(passed(&printed).json(), file);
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
        assert!(error_text(text).contains(listed), "{}", error_text(text));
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
        assert!(error_text(&text).starts_with("Line 2"));
        assert!(cpu_s() - before < 10, "{}", &text[..30]);
    }
}
