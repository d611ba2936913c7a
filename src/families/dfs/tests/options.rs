//! The options that follow the defaults of Hadoop and GlusterFS.

use lamplight_dfs::{Gluster, Hdfs};
use lamplight_testkit::field::passes;

/// The pipeline is n3, n5 and n6, and n4 is spare.
const REPLACING: &str = "protocol hdfs
    nodes 6
    set client.timeout_us = 30s
    wait 30ms
    c1 hsync log ab
    when c1.answered = 1: crash n5";

#[test]
fn a_replacement_gets_the_earlier_bytes_and_the_later_ones() {
    passes::<Hdfs>(&format!(
        "{REPLACING}
        c1 hsync log c
        wait until c1.answered = 2
        expect now n4.length = 3 and n4.stamp = 1002 and n2.length = 3
        wipe n3
        wipe n6
        crash n2
        expect n1.open_files = 0 and n1.length = 3 and cluster.lost = 0"
    ));
}

#[test]
fn a_write_fails_without_a_replacement() {
    passes::<Hdfs>(&format!(
        "{REPLACING}
        crash n4
        c1 hsync log c
        expect c1.answered = 2
        expect never n1.stamp = 1002 within 100ms"
    ));
}

#[test]
fn a_pipeline_that_fails_while_closing_gets_no_replacement() {
    passes::<Hdfs>(&format!(
        "{REPLACING}
        c1 close log
        wait until n1.open_files = 0
        expect now n1.stamp = 1002 and cluster.copies = 0"
    ));
}

#[test]
fn a_closed_file_is_lost_in_a_power_cut_only_without_any_sync() {
    for (close_without_sync, write, lost) in [(true, "hflush", 3), (true, "hsync", 0), (false, "hflush", 0)] {
        passes::<Hdfs>(&format!(
            "protocol hdfs
            nodes 3
            set options.close_without_sync = {close_without_sync}
            wait 30ms
            c1 {write} log abc
            c1 close log
            when c1.answered = 2: crash n3 unsynced=lost
            restart n3
            expect never violated within 1s
            expect now cluster.lost = {lost} and n1.missing = {}",
            lost / 3
        ));
    }
}

#[test]
fn blocking_locks_are_granted_in_order_of_arrival() {
    passes::<Gluster>(
        "protocol gluster
        nodes 7
        set options.mounts = 3
        hold Unlock from n1
        c1 write doc a
        when c1.answered = 1: c3 write doc b
        wait 30ms
        c2 write doc c
        wait 90ms
        release Unlock from n1
        expect c3.answered = 1 and c2.answered = 0
        expect 3 nodes.content = c and c2.answered = 1 and cluster.failures = 0",
    );
}

#[test]
fn contention_does_not_fail_a_write_under_blocking_locks() {
    passes::<Gluster>(
        "protocol gluster
        nodes 8
        clients 4
        set options.mounts = 4
        set workload = {\"keys\": 1, \"think_us_mean\": \"10ms\"}
        expect never cluster.failures >= 1 within 10s
        expect now c1.answered >= 50 and c2.answered >= 50 and c3.answered >= 50 and c4.answered >= 50",
    );
}
