//! Places a key's replicas in distinct racks, as Cassandra's `NetworkTopologyStrategy` does within a data center.
//!
//! The walk from the key skips a node whose rack already has a replica. Once every rack has one, the skipped nodes follow
//! in their order. Removing a node never moves another one further back, so a key keeps its other replicas.

use std::sync::Arc;

use lamplight_protocol::NodeId;

use super::{Algorithm, Circle, Placement, PlacementError, Roster};

#[derive(Clone, Debug)]
pub(crate) struct AcrossRacks {
    pub inner: Box<dyn Placement>,
    /// The rack of each node.
    pub racks: Vec<Arc<str>>,
}

impl Placement for AcrossRacks {
    fn algorithm(&self) -> Algorithm {
        self.inner.algorithm()
    }

    fn roster(&self) -> &Roster {
        self.inner.roster()
    }

    fn set_roster(&mut self, roster: Roster) -> Result<(), PlacementError> {
        self.inner.set_roster(roster)
    }

    fn node_for_key(&self, key: &[u8]) -> Option<NodeId> {
        self.inner.node_for_key(key)
    }

    fn preference_list(&self, key: &[u8], count: usize) -> Vec<NodeId> {
        let rack = |node: &NodeId| self.racks.get(node.index());
        let (mut firsts, mut skipped) = (Vec::new(), Vec::new());
        for node in self.inner.preference_list(key, self.roster().len()) {
            let is_taken = firsts.iter().any(|other| rack(other) == rack(&node));
            if is_taken { &mut skipped } else { &mut firsts }.push(node);
        }
        firsts.into_iter().chain(skipped).take(count).collect()
    }

    fn points(&self) -> Option<&Circle> {
        self.inner.points()
    }

    fn memory_bytes(&self) -> u64 {
        self.inner.memory_bytes()
    }

    fn boxed_clone(&self) -> Box<dyn Placement> {
        Box::new(self.clone())
    }
}
