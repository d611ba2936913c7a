//! The protocols under test.

#[path = "../../src/tools/testkit/digests.rs"]
#[allow(unreachable_pub, dead_code, reason = "the file belongs to the testkit, which is native only")]
mod digests;

use lamplight_scene::registry::{Protocol, line};
use lamplight_scene::{Lang, Portray};

pub(crate) struct Subject {
    pub(crate) protocol: Protocol,
    /// Runs a seed, and returns its line of the digest file.
    pub(crate) digest_line: fn(u64) -> String,
}

impl Subject {
    pub(crate) fn first_scenario(&self) -> String {
        self.protocol.scenarios(Lang::En).remove(0).id
    }

    /// A registry of only this protocol, as an engine has.
    pub(crate) fn registry(&self) -> &[Protocol] {
        std::slice::from_ref(&self.protocol)
    }
}

pub(crate) const fn subject<P: Portray>() -> Subject {
    Subject { protocol: line::<P>(), digest_line: digests::line::<P> }
}

pub(crate) static CORE: &[Subject] = &[
    subject::<lamplight_raft::Server>(),
    subject::<lamplight_paxos::Synod>(),
    subject::<lamplight_paxos::MultiPaxos>(),
    subject::<lamplight_commit::TwoPhaseCommit>(),
    subject::<lamplight_commit::ThreePhaseCommit>(),
    subject::<lamplight_commit::PaxosCommit>(),
    subject::<lamplight_hashing::Server>(),
];
