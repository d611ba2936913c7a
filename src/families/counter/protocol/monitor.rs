//! The invariant, checked after every step.

use lamplight_protocol::{EffectBody, Monitor, NodeId, Observation};
use serde::Serialize;

use super::{Counter, Options, Reply};

/// A node that keeps its disk never loses an increment that it acknowledged.
#[derive(Clone, PartialEq, Debug)]
pub struct Durability {
    /// The highest count that each node acknowledged.
    acknowledged: Vec<u64>,
}

/// A violation of [`Durability`].
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[non_exhaustive]
pub struct LostIncrement {
    /// The node that lost it.
    pub node: NodeId,
    /// The count that it acknowledged.
    pub acknowledged: u64,
    /// The count that it has now.
    pub own: u64,
}

impl Monitor<Counter> for Durability {
    type Violation = LostIncrement;

    fn new(nodes: u16, _: &Options) -> Self {
        Durability { acknowledged: vec![0; usize::from(nodes)] }
    }

    fn observe(&mut self, step: &Observation<'_, Counter>) -> Option<LostIncrement> {
        let acknowledged = self.acknowledged.get_mut(step.node.index())?;
        for effect in step.effects {
            if let EffectBody::Reply { answer: Reply::Added(_, own), .. } = effect.body {
                *acknowledged = own.max(*acknowledged);
            }
        }
        let own = step.subject()?.own()?;
        (own < *acknowledged).then_some(LostIncrement { node: step.node, acknowledged: *acknowledged, own })
    }
}
