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
