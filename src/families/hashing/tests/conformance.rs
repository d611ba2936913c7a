//! The conformance suite.

use lamplight_hashing::Dynamo;
use lamplight_testkit::conformance;

conformance!(
    consistent_hashing,
    Dynamo,
    headlines: crate::headlines::StoreHeard,
    rarely_found: [
        ("range_of_an_older_ring", 5, 110),
        ("joining_owner_missed", 5, 7),
        ("refilling_answers_reads", 3, 133),
    ],
);

#[test]
fn disks_are_lost_repeatedly() {
    assert!(lamplight_testkit::rules::loses_disks_repeatedly::<Dynamo>());
}
