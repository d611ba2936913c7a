//! The conformance suite.

use lamplight_paxos::{MultiPaxos, Synod};
use lamplight_testkit::conformance;

conformance!(
    paxos,
    Synod,
    headlines: crate::headlines::SynodHeard,
);

conformance!(
    multi_paxos,
    MultiPaxos,
    headlines: crate::headlines::MultiHeard,
);

#[test]
fn stills_have_no_ids() {
    lamplight_testkit::playback::stills_have_no_ids::<Synod>();
    lamplight_testkit::playback::stills_have_no_ids::<MultiPaxos>();
}
