//! The conformance suite.

use lamplight_raft::Server;
use lamplight_testkit::conformance;

conformance!(
    raft,
    Server,
    headlines: crate::headlines::RaftHeard,
);

#[test]
fn disks_are_lost_repeatedly() {
    assert!(lamplight_testkit::rules::loses_disks_repeatedly::<Server>());
}

#[test]
fn stills_have_no_ids() {
    lamplight_testkit::playback::stills_have_no_ids::<Server>();
}
