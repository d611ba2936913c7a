//! The conformance suite.

use lamplight_hashing::Server;
use lamplight_testkit::conformance;

conformance!(
    consistent_hashing,
    Server,
    headlines: crate::headlines::StoreHeard,
);

#[test]
fn disks_are_lost_repeatedly() {
    assert!(lamplight_testkit::rules::loses_disks_repeatedly::<Server>());
}

#[test]
fn stills_have_no_ids() {
    lamplight_testkit::playback::stills_have_no_ids::<Server>();
}
