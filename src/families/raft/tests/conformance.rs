//! The conformance suite.

use lamplight_raft::Raft;
use lamplight_testkit::conformance;

conformance!(
    raft,
    Raft,
    headlines: crate::headlines::RaftHeard,
    rarely_found: [
        ("keep_log_behind_snapshot", 3, 115),
        ("install_old_snapshot", 3, 200),
    ],
);

#[test]
fn disks_are_lost_repeatedly() {
    assert!(lamplight_testkit::rules::loses_disks_repeatedly::<Raft>());
}
