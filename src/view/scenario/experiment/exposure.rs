//! What an experiment asks an engine about a run: whether its faults took effect, and how the scenario sets its links.

use serde::{Deserialize, Serialize};

use super::definition::{Effect, Fault};
use super::schedule::Strike;
use crate::protocol::NodeId;
use crate::sim::{Address, LinkOptions};

/// What a fault acts on.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Reach {
    /// The nodes themselves.
    Nodes,
    /// Every message from or to the nodes.
    Links,
    /// The messages between the nodes and the other nodes.
    Boundary,
}

/// A strike, as an engine needs to know it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Injection {
    pub reach: Reach,
    pub nodes: Vec<NodeId>,
    pub begin_us: u64,
    pub end_us: u64,
}

impl Injection {
    pub fn of(strike: &Strike, faults: &[Fault]) -> Injection {
        let reach = match faults.get(strike.fault).map(|fault| &fault.effect) {
            Some(Effect::Network { .. }) => Reach::Links,
            Some(Effect::Partition) => Reach::Boundary,
            _ => Reach::Nodes,
        };
        Injection { reach, nodes: strike.nodes.clone(), begin_us: strike.begin_us, end_us: strike.end_us }
    }

    /// Whether the fault acts on a message between these parties.
    pub fn affects(&self, from: Address, to: Address) -> bool {
        let is_hit = |party: Address| party.node().is_some_and(|node| self.nodes.contains(&node));
        match self.reach {
            Reach::Nodes => false,
            Reach::Links => from != to && (is_hit(from) || is_hit(to)),
            Reach::Boundary => from.node().is_some() && to.node().is_some() && is_hit(from) != is_hit(to),
        }
    }
}

/// What the faults of a run met.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Exposure {
    /// Why the first fault without an effect had none, as a sentence.
    pub ineffective: Option<String>,
    /// How many faults a node refused, or found a node down.
    pub faults_refused: u32,
    /// Whether a request was sent while a fault was active.
    pub has_traffic: bool,
    /// The step of the first operation that a node refused, and the node's reason.
    pub refusal: Option<(u32, String)>,
}

/// A change that the scenario itself makes to the settings of links.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LinkChange {
    /// Of every link without settings of its own.
    All(LinkOptions),
    /// Of one direction of one link. `None` removes its own settings.
    One([Address; 2], Option<LinkOptions>),
}
