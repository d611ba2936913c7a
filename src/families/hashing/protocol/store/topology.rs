//! Where the options put the servers on the ring: by their names, tokens and racks.

use lamplight_protocol::NodeId;

use super::options::Options;
use crate::protocol::racks::AcrossRacks;
use crate::protocol::tokens::TokenRing;
use crate::protocol::{Node, Placement, PlacementError, RingPoint, Roster};

impl Options {
    /// The text that is hashed for a node.
    pub fn server_name(&self, node: NodeId) -> String {
        self.server_names.get(node.index()).map_or_else(|| node.to_string(), |name| name.to_string())
    }

    /// How many tokens go around the ring.
    pub(crate) fn ring_size(&self) -> u64 {
        let of_keys = self.key_tokens.iter().map(|given| given.token);
        let greatest = || self.tokens.iter().copied().chain(of_keys).max().unwrap_or(0);
        match self.token_range {
            0 => 10u64.saturating_pow(greatest().checked_ilog10().unwrap_or(0) + 1),
            range => range,
        }
    }

    /// The hash that a token stands for.
    pub(crate) fn token_position(&self, token: u64) -> u64 {
        ((u128::from(token) << 64) / u128::from(self.ring_size())) as u64
    }

    /// Each token with its node.
    pub(crate) fn dealt_tokens(&self, nodes: u16) -> impl Iterator<Item = (u64, NodeId)> {
        self.tokens.iter().copied().zip((0..nodes).map(NodeId).cycle())
    }

    /// The token that replaces a key's hash.
    #[cfg(feature = "check")]
    pub(crate) fn token_of(&self, key: &str) -> Option<u64> {
        self.key_tokens.iter().find(|given| *given.key == *key).map(|given| given.token)
    }

    pub(crate) fn roster(&self, members: &[NodeId]) -> Result<Roster, PlacementError> {
        let named =
            |node: &NodeId| Node::new(node.0, self.server_name(*node)).with_weight(self.weight(*node));
        Roster::new(members.iter().map(named))
    }

    /// The placement of these members of a cluster of `nodes`.
    ///
    /// # Errors
    /// A limit of the algorithm.
    pub fn placement(&self, members: &[NodeId], nodes: u16) -> Result<Box<dyn Placement>, PlacementError> {
        let mut placement = if self.tokens.is_empty() {
            self.algorithm.build(&self.settings())?
        } else {
            let point = |(token, node)| RingPoint { position: self.token_position(token), node };
            let keys =
                self.key_tokens.iter().map(|it| (it.key.as_bytes().into(), self.token_position(it.token)));
            Box::new(TokenRing::new(self.dealt_tokens(nodes).map(point).collect(), keys.collect()))
        };
        if !self.racks.is_empty() {
            placement = Box::new(AcrossRacks { inner: placement, racks: self.racks.clone() });
        }
        placement.set_roster(self.roster(members)?)?;
        Ok(placement)
    }
}
