//! The protocols of the four core families. The root crate's registry has the same functions for all families.

use lamplight_lang::Lang;
use lamplight_scene::registry::{Opened, Protocol, ScenarioCard, finish, line, open_among};

pub(crate) static PROTOCOLS: &[Protocol] = &[
    line::<lamplight_raft::Server>(),
    line::<lamplight_paxos::Synod>(),
    line::<lamplight_paxos::MultiPaxos>(),
    line::<lamplight_commit::TwoPhaseCommit>(),
    line::<lamplight_commit::ThreePhaseCommit>(),
    line::<lamplight_hashing::Server>(),
    line::<lamplight_commit::PaxosCommit>(),
];

pub(crate) fn catalogue(lang: Lang) -> Vec<ScenarioCard> {
    PROTOCOLS.iter().flat_map(|protocol| protocol.scenarios(lang)).collect()
}

pub(crate) fn open(source: &str) -> Opened {
    open_among(PROTOCOLS, source, None)
}

pub(crate) fn open_file(bytes: &[u8], length: u64, seed: Option<u64>) -> Opened {
    finish(lamplight_scene::source::begin_file(PROTOCOLS, bytes, length, seed))
}
