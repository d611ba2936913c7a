//! How unusual a step is.
//!
//! Recovery, elections and operator actions make up few of a run's steps, so faults at random times seldom hit them. Every
//! effect carries the source location that emitted it. Counting those locations identifies the rare paths of any
//! protocol, without its help.

use std::collections::BTreeMap;

use crate::check::Checkable;
use crate::protocol::{Effect, Lane, NodeId};
use crate::sim::step::InputKind;
use crate::sim::{Cluster, Happening, Intervention, Step};

/// The count that restarts, operator actions and changes of role or term never exceed, however often they occur.
const TRANSITION_COUNT: u32 = 3;

/// Line, column and file. Only equality matters, so moving code does not change what a seed does.
type Site = (u32, u32, &'static str);

/// Both collections are bounded by the protocol: by its source, and by its nodes.
#[derive(Default)]
pub(super) struct Rarity {
    sites: BTreeMap<Site, u32>,
    lanes: BTreeMap<NodeId, Lane>,
}

impl Rarity {
    /// Records a step of `node`, and returns how often the run has taken its rarest path, including this time. `None`
    /// for a first start, or a step without effects.
    pub(super) fn count<P: Checkable>(
        &mut self,
        node: NodeId,
        cluster: &Cluster<P>,
        step: &Step<'_, P>,
    ) -> Option<u32> {
        let rarest = step.effects.iter().map(|effect| self.count_site(effect)).min();
        let lane = cluster.node(node)?.lane();
        let has_changed = self.lanes.insert(node, lane)? != lane;
        let is_transition = has_changed
            || matches!(
                step.happening,
                Happening::Intervention { act: Intervention::Restart { .. }, .. }
                    | Happening::Input { kind: InputKind::Operation, .. }
            );
        rarest.map(|count| if is_transition { count.min(TRANSITION_COUNT) } else { count })
    }

    fn count_site<P: Checkable>(&mut self, effect: &Effect<P>) -> u32 {
        let count = self.sites.entry((effect.at.line(), effect.at.column(), effect.at.file())).or_default();
        *count = count.saturating_add(1);
        *count
    }
}
