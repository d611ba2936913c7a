//! The conformance suite.

use lamplight_commit::{ThreePhaseCommit, TwoPhaseServer};
use lamplight_testkit::conformance;

conformance!(
    two_phase_commit,
    TwoPhaseServer,
    headlines: crate::headlines::CommitHeard,
);

conformance!(
    three_phase_commit,
    ThreePhaseCommit,
    headlines: crate::headlines::CommitHeard,
);

#[test]
fn stills_have_no_ids() {
    lamplight_testkit::playback::stills_have_no_ids::<TwoPhaseServer>();
    lamplight_testkit::playback::stills_have_no_ids::<ThreePhaseCommit>();
    lamplight_testkit::playback::stills_have_no_ids::<lamplight_commit::PaxosCommit>();
}
