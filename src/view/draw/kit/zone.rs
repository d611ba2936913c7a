//! Groups of nodes that fail together, as plain data. `Portray::zones` returns them.

use serde::{Deserialize, Serialize};

use crate::protocol::NodeId;

/// A rack or another failure domain, drawn as a box around its nodes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Zone {
    /// Its name. It is written in the box where there is room, and is always its tooltip.
    pub label: String,
    /// Its nodes. `Portray::position` should put them in one row or column.
    pub nodes: Vec<NodeId>,
}

impl Zone {
    /// A zone.
    pub fn new(label: &str, nodes: impl IntoIterator<Item = NodeId>) -> Zone {
        Zone { label: label.to_owned(), nodes: nodes.into_iter().collect() }
    }
}
