//! The conformance suite.

use lamplight_commit::{ThreePhaseCommit, TwoPhaseCommit};
use lamplight_testkit::conformance;

conformance!(
    two_phase_commit,
    TwoPhaseCommit,
    headlines: crate::headlines::CommitHeard,
    rarely_found: [
        ("forget_decision_left_to_one", 3, 93),
        ("call_old_request_aborted", 3, 87),
        ("work_for_former_coordinator", 5, 53),
        ("commit_work_done_anew", 3, 73),
        ("count_votes_of_earlier_starts", 3, 421),
    ],
);

conformance!(
    three_phase_commit,
    ThreePhaseCommit,
    headlines: crate::headlines::CommitHeard,
    rarely_found: [
        ("commit_work_done_anew", 5, 84),
        ("forget_outcomes_asked_for", 3, 24),
    ],
    excused: [
        (
            "ignore_decision_as_backup",
            "where somebody has committed nobody that is up is uncertain, and where somebody has aborted nobody is \
             committable: so going by the states alone (TR3, TR4) comes to the decision that was not listened to"
        ),
    ],
);
