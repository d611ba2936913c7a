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
    excused: [
        (
            "ignore_decision_as_backup",
            "where somebody has committed nobody that is up is uncertain, and where somebody has aborted nobody is \
             committable: so going by the states alone (TR3, TR4) comes to the decision that was not listened to"
        ),
    ],
);
