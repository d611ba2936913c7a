//! Schedules that seeds rarely reach, each of which once broke a guarantee.

use lamplight_dfs::PROTOCOLS;
use lamplight_scene::Lang;
use lamplight_scene::registry::run_script;

fn passes(script: &str) {
    let report = run_script(PROTOCOLS, script, None, Lang::En);
    assert_eq!(report.error.map(|error| error.text), None);
    assert!(!report.expectations.is_empty());
    for expectation in report.expectations {
        assert!(expectation.holds, "{}", expectation.message);
    }
}

/// n2 and n3 are writers, and n4 is the only DataNode. An append would fail if it needed a replacement.
const TWO_WRITERS: &str = "protocol hdfs
    nodes 4
    set options.replace_datanode = false
    set options.writers = 2
    set client.timeout_us = 30s
    wait 30ms";

#[test]
fn an_unrecoverable_file_does_not_starve_the_next() {
    passes(
        "protocol hdfs
        nodes 5
        set options.writers = 2
        set options.heartbeat_us = 300ms
        wait 50ms
        c2 hsync b x
        when c2 was answered: drop Setup
        c1 hsync a x
        wait 100ms
        crash n2
        crash n5    # it may have the only replica of a
        wait 400ms
        crash n3
        expect cluster.block_recoveries = 1 and n1.open_files = 1",
    );
}

/// A restart clears the DataNode's fence, but changes its incarnation.
#[test]
fn a_late_setup_does_not_create_a_block_that_recovery_removed() {
    for restart in ["", "crash n4\nrestart n4"] {
        passes(&format!(
            "{TWO_WRITERS}
            hold Setup
            c1 hsync log a
            wait 30ms
            c2 recover log
            wait until cluster.block_recoveries = 1
            {restart}
            release Setup
            expect never violated or n4.replicas = 1 within 500ms"
        ));
    }
}

#[test]
fn a_late_setup_does_not_create_a_deleted_replica() {
    passes(&format!(
        "{TWO_WRITERS}
        c1 hsync log a
        duplicate next Setup after 500ms
        when c1 was answered: c1 delete log
        expect n4.replicas = 0 within 300ms
        expect never n4.replicas = 1 within 1s"
    ));
}

/// n2's retry gets the lease again after n3 has appended. The first response describes the file without those bytes.
#[test]
fn a_late_response_to_open_does_not_use_a_later_lease() {
    for earlier in ["", "c2 hsync log a\nc2 close log\nwait 200ms"] {
        passes(&format!(
            "{TWO_WRITERS}
            {earlier}
            hold Response to n2
            c1 hsync log x
            wait 30ms
            drop Open from n2
            c2 recover log
            c2 hsync log b
            c2 close log
            wait 600ms
            expect now n1.open_files = 0
            allow Open from n2
            wait until n1.open_files = 1
            deliver Response to n2
            release Response to n2
            expect never violated within 1s"
        ));
    }
}

#[test]
fn a_heal_whose_only_sink_fails_is_not_counted() {
    passes(
        "protocol gluster
        nodes 4
        set options.replica = 2
        set options.quorum = false
        drop PreOp to n4
        c1 write doc new
        expect never cluster.heals = 1 within 2s
        allow PreOp to n4
        expect cluster.heals = 1 and 2 nodes.content = new",
    );
}

/// The first run reaches only n4, which has three bytes. A second would finalize n5's two bytes under the same stamp.
#[test]
fn a_duplicated_order_does_not_repeat_a_block_recovery() {
    passes(
        "protocol hdfs
        nodes 5
        set options.writers = 2
        set client.timeout_us = 30s
        wait 30ms
        c1 hsync log ab
        when c1.answered = 1: drop Packet to n5
        c1 hsync log c
        when n4.length = 3: crash n2
        drop Heartbeat from n5
        drop ReplicaInfo
        drop Transfer
        duplicate Commands to n4 after 100ms
        c2 recover log
        wait until cluster.block_recoveries = 1
        allow ReplicaInfo
        expect never violated within 500ms",
    );
}

#[test]
fn waiting_for_a_recovery_does_not_revoke_the_next_lease() {
    passes(&format!(
        "{TWO_WRITERS}
        c1 hsync log a
        when c1.answered = 1: c2 recover log
        wait 25ms
        hold RecoverLease
        when cluster.block_recoveries = 1: crash n2
        restart n2
        c1 hsync log b
        wait until c1.answered = 2
        expect now n1.open_files = 1 and c2.answered = 0
        release RecoverLease
        expect never n1.open_files = 0 within 500ms
        expect now c2.answered = 1"
    ));
}

/// n5 is down while n4 and n6 come to blame each other, and it has no copy of the file when it returns.
#[test]
fn a_split_brain_is_noticed_when_a_brick_without_the_file_returns() {
    passes(
        "protocol gluster
        nodes 6
        set options.mounts = 2
        set options.quorum = false
        crash n5
        partition n2 n6
        c1 write doc cat
        c2 write doc dog
        when answers = 2: heal
        restart n5
        expect now cluster.hazard",
    );
}
