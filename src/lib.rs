//! Real distributed protocols on a deterministic virtual cluster.
//!
//! | To | Start at |
//! |---|---|
//! | run a scenario and inject faults | [`scene::open`], which returns a [`scene::Workbench`] |
//! | check a protocol under random faults | [`check::range::check`] |
//! | replicate your own state machine with Raft | [`protocol::raft::group::Group`] |
//! | place keys with consistent hashing | [`protocol::consistent_hashing::Algorithm`] |
//! | run a chaos experiment | [`wire::experiment::Experiment`] |
//!
//! The same scenario, seed and interventions give the same run, natively and in WebAssembly. `docs/guides/LIBRARY.md` has
//! a program for each of the first four tasks. To run a protocol of your own, use the crate `lamplight-sdk`.
//!
//! The items that are listed here are the whole API. Everything else in the workspace is internal.

mod families;
mod registry;

/// Runs the examples of the library guide as doctests.
#[cfg(doctest)]
#[doc = include_str!("../docs/guides/LIBRARY.md")]
pub struct LibraryGuide;

/// The language of the texts that a run produces.
pub mod lang {
    pub use lamplight_scene::Lang;
}

/// The protocols, and the contract between a protocol and its host.
pub mod protocol {
    pub use lamplight_protocol::{
        ClientId, Effect, EffectBody, Effects, Input, NodeId, NodeSet, OptionError, Participant, Problem,
        RequestId, Setup, Surroundings, SyncId,
    };

    /// What a node finds in its write-ahead log when it starts.
    pub mod wal {
        pub use lamplight_protocol::wal::{Recovered, Tail};
    }

    /// The state machine that the built-in Raft and Multi-Paxos replicate.
    pub mod key_value {
        pub use lamplight_protocol::key_value::{Command, Outcome, Store};
    }

    /// Raft.
    pub mod raft {
        pub use lamplight_raft::protocol::{Server, group};
    }

    /// Single-decree Paxos and Multi-Paxos.
    pub mod paxos {
        pub use lamplight_paxos::{MultiPaxos, Synod};
    }

    /// Two-phase and three-phase commit.
    pub mod atomic_commit {
        pub use lamplight_commit::{ThreePhaseCommit, TwoPhaseCommit};
    }

    /// Placement algorithms, which work without the simulator.
    pub mod consistent_hashing {
        pub use lamplight_hashing::protocol::{
            Algorithm, Node, Placement, PlacementError, Settings, UnknownAlgorithm,
        };
    }
}

/// The simulator's settings and faults.
pub mod sim {
    pub use lamplight_sim::{Address, ClusterSetup, Intervention, Unsynced};

    /// Seeded randomness for a node that runs outside the simulator.
    pub mod random {
        pub use lamplight_sim::random::Stream;
    }
}

/// Checks a protocol under random faults.
pub mod check {
    pub use lamplight_check::Checkable;

    /// Many seeds, on several threads.
    #[cfg(not(target_arch = "wasm32"))]
    pub mod range {
        pub use lamplight_check::range::{Report, check};
    }

    /// What to check, and what a check finds.
    pub mod run {
        pub use lamplight_check::run::{Failure, Finding, Plan, Subject};
    }
}

/// Opens runs, moves through them and intervenes in them.
pub mod scene {
    pub use lamplight_scene::{
        Action, Condition, ConditionError, OpenCause, OpenError, Refusal, ScenarioCard, Workbench,
    };

    pub use crate::registry::{catalogue, open, open_file};

    /// Opens runs of a chosen list of protocols.
    pub mod registry {
        pub use lamplight_scene::registry::{Protocol, open_among};

        pub use crate::registry::PROTOCOLS;
    }
}

/// Drives a run through an engine, as the workbench does.
pub mod wire {
    pub use lamplight_wire::{Host, Remote, at_once};

    /// Chaos experiments.
    pub mod experiment {
        pub use lamplight_wire::experiment::{Experiment, ExperimentError, Report};
    }
}
