//! Reported faults, as scripts that state the right result.

use lamplight_dfs::{Gluster, Hdfs};
use lamplight_testkit::field::passes;

#[test]
fn a_deletion_from_an_earlier_name_node_is_not_executed() {
    passes::<Hdfs>(include_str!("field/hdfs-all-replicas-deleted.lamp"));
}

#[test]
fn a_replica_whose_deletion_was_withdrawn_does_not_justify_another() {
    passes::<Hdfs>(include_str!("field/hdfs-withdrawn-deletion.lamp"));
}

#[test]
fn losing_every_disk_of_a_pipeline_is_not_a_violation() {
    passes::<Hdfs>(include_str!("field/hdfs-false-durability.lamp"));
}

#[test]
fn bytes_without_a_replica_count_as_lost() {
    passes::<Hdfs>(include_str!("field/hdfs-closed-file-wiped.lamp"));
}

#[test]
fn recovery_does_not_finalize_a_replica_that_a_crash_has_shortened() {
    passes::<Hdfs>(include_str!("field/hdfs-short-replica-recovered.lamp"));
}

#[test]
fn a_heal_copies_the_largest_source() {
    passes::<Gluster>(include_str!("field/gluster-heal-source.lamp"));
}

#[test]
fn contention_does_not_fail_a_write() {
    passes::<Gluster>(include_str!("field/gluster-contention-fails.lamp"));
}

#[test]
fn a_stale_read_is_reported_however_old_the_copy_is() {
    passes::<Gluster>(include_str!("field/gluster-stale-read-unseen.lamp"));
}

#[test]
fn a_heal_needs_every_brick_of_the_set() {
    passes::<Gluster>(include_str!("field/gluster-heal-with-brick-down.lamp"));
}
