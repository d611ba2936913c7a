//! Where [`lamplight_protocol::NodeSet`] was in release 5588e95.

/// A set of nodes.
#[deprecated(note = "use `protocol::NodeSet`")]
pub type NodeSet = lamplight_protocol::NodeSet;
