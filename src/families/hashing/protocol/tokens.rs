//! A hash ring whose positions an operator has chosen, as with Cassandra's `initial_token`.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedMap;

use super::{Algorithm, Circle, Placement, PlacementError, RingPoint, Roster, key_hash};

#[derive(Clone, Debug)]
pub(crate) struct TokenRing {
    /// Those of all nodes, whether they are members or not.
    tokens: Vec<RingPoint>,
    /// The keys whose positions replace their hashes.
    keys: SortedMap<Box<[u8]>, u64>,
    roster: Roster,
    circle: Circle,
}

impl TokenRing {
    /// A ring without members.
    pub(crate) fn new(tokens: Vec<RingPoint>, keys: SortedMap<Box<[u8]>, u64>) -> TokenRing {
        TokenRing { tokens, keys, roster: Roster::default(), circle: Circle::default() }
    }

    fn position(&self, key: &[u8]) -> u64 {
        self.keys.get(key).copied().unwrap_or_else(|| key_hash(key))
    }
}

impl Placement for TokenRing {
    fn algorithm(&self) -> Algorithm {
        Algorithm::Ring
    }

    fn roster(&self) -> &Roster {
        &self.roster
    }

    fn set_roster(&mut self, roster: Roster) -> Result<(), PlacementError> {
        let points = self.tokens.iter().filter(|point| roster.get(point.node).is_some());
        self.circle = Circle::new(points.copied().collect());
        self.roster = roster;
        Ok(())
    }

    fn node_for_key(&self, key: &[u8]) -> Option<NodeId> {
        self.circle.successor(self.position(key)).map(|point| point.node)
    }

    fn preference_list(&self, key: &[u8], count: usize) -> Vec<NodeId> {
        self.circle.distinct_nodes(self.position(key)).take(count.min(self.roster.len())).collect()
    }

    fn points(&self) -> Option<&Circle> {
        Some(&self.circle)
    }

    fn memory_bytes(&self) -> u64 {
        self.circle.memory_bytes()
    }

    fn boxed_clone(&self) -> Box<dyn Placement> {
        Box::new(self.clone())
    }
}
