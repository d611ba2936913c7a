//! Runs your own protocol in Lamplight.
//!
//! Implement [`Protocol`], call [`check()`] from a test, and add [`engine!`] for the workbench and the element.
//! `docs/guides/YOUR_PROTOCOL.md` is the how-to, and `docs/examples/register/` a complete example.

// The attributes name this crate by its path.
extern crate self as lamplight_sdk;

mod checkable;
mod checking;
mod command;
mod context;
mod debug_text;
mod engine;
mod facts;
mod fault;
mod ids;
mod linearizability;
mod monitor;
mod node;
mod options;
mod panics;
mod picture;
mod portray;
mod presets;
mod property;
mod protocol;
mod random;
mod reflect;
mod scenario;
mod sentence;
mod timeouts;
mod validate;

pub use checking::{Check, Failure, Summary, check};
pub use context::Context;
pub use fault::Fault;
pub use ids::{NodeId, RequestId};
pub use lamplight_sdk_macros::{data, state};
pub use linearizability::Sequential;
pub use options::{Bug, Setting};
pub use property::{Nodes, Operation, Property, Verdict};
pub use protocol::Protocol;
pub use random::Random;
pub use reflect::{Data, Never, State};
pub use scenario::Scenario;

/// What the macros' expansions use.
#[doc(hidden)]
pub mod private {
    pub use lamplight_search::checker_module;
    pub use lamplight_wire::engine_module;
    pub use serde;

    pub use crate::engine::describe;
    pub use crate::node::Node;
    #[cfg(target_arch = "wasm32")]
    pub use crate::panics::log_panics;
    pub use crate::reflect::{KindOf, StateField, TextKind};
}
