//! The conformance suite.

use lamplight_commit::{ThreePhaseCommit, TwoPhaseCommit};
use lamplight_testkit::conformance;

conformance!(
    two_phase_commit,
    TwoPhaseCommit,
    headlines: crate::headlines::CommitHeard,
);

conformance!(
    three_phase_commit,
    ThreePhaseCommit,
    headlines: crate::headlines::CommitHeard,
);

#[test]
fn stills_have_no_ids() {
    lamplight_testkit::playback::stills_have_no_ids::<TwoPhaseCommit>();
    lamplight_testkit::playback::stills_have_no_ids::<ThreePhaseCommit>();
    lamplight_testkit::playback::stills_have_no_ids::<lamplight_commit::PaxosCommit>();
}
