//! The names of nodes and requests. Their `Debug` text is what readers see, so it is the short form.

use std::fmt;

use serde::{Deserialize, Serialize};

/// A node, numbered from 0 and shown as `n1`, `n2` and so on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct NodeId(pub u16);

impl NodeId {
    /// Its position in a vector that has an element for each node.
    pub fn index(self) -> usize {
        self.0.into()
    }

    pub(crate) fn inner(self) -> lamplight_protocol::NodeId {
        lamplight_protocol::NodeId(self.0)
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.inner())
    }
}

impl fmt::Debug for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self}")
    }
}

impl From<NodeId> for String {
    fn from(node: NodeId) -> String {
        node.to_string()
    }
}

impl TryFrom<String> for NodeId {
    type Error = &'static str;

    fn try_from(name: String) -> Result<NodeId, Self::Error> {
        let index = name.strip_prefix('n').and_then(|number| number.parse::<u32>().ok()?.checked_sub(1));
        index.and_then(|index| index.try_into().ok()).map(NodeId).ok_or("expected a node such as n1")
    }
}

/// One request of one client, shown as `c1#3`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RequestId {
    /// The client, numbered from 0.
    pub client: u16,
    /// It increases with each of the client's requests. A retry keeps it.
    pub sequence: u64,
}

impl fmt::Debug for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}#{}", lamplight_protocol::ClientId(self.client), self.sequence)
    }
}
