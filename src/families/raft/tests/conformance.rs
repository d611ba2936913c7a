//! The conformance suite.

use lamplight_raft::{Raft, Server};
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

/// `Server` is compared with the same file, so both participants take the same steps.
#[test]
fn run_digests_are_unchanged_with_the_narrower_types() {
    assert_eq!(lamplight_testkit::digests::lines::<Raft>(), include_str!("digests/raft.txt"));
}

#[test]
fn stills_have_no_ids() {
    lamplight_testkit::playback::stills_have_no_ids::<Server>();
}
