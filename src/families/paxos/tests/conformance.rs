//! The conformance suite.

use lamplight_paxos::{MultiPaxos, Synod};
use lamplight_testkit::conformance;

conformance!(
    paxos,
    Synod,
    headlines: crate::headlines::SynodHeard,
    rarely_found: [
        ("count_promise_of_older_ballot", 3, 168),
    ],
);

conformance!(
    multi_paxos,
    MultiPaxos,
    headlines: crate::headlines::MultiHeard,
    rarely_found: [
        ("count_acceptance_of_older_ballot", 3, 64),
        ("confirm_by_older_round", 3, 67),
        ("ignore_sessions", 3, 64),
        ("leave_gaps", 3, 106),
    ],
);
