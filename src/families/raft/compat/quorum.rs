//! How many nodes are enough.

pub use crate::group::quorum::majority;

/// A set of nodes.
#[deprecated(note = "use `protocol::NodeSet`")]
pub type NodeSet = lamplight_protocol::NodeSet;

/// The most nodes that a cluster may have.
#[deprecated(note = "use `protocol::NODES_MAX`")]
pub const NODES_MAX: u16 = lamplight_protocol::NODES_MAX;
