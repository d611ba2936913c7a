//! A key belongs to its owner among the cache nodes that are not ejected. Two failures in a row eject a node.

use lamplight_check::evidence_word;
use lamplight_hashing::protocol::{self as hashing, HashRing, Modulo, Node, Roster};
use lamplight_protocol::{NodeId, NodeSet};

use super::obligations::{Turn, TurnExt, Verdict};
use crate::protocol::{Key, Placement, Timer};

#[derive(Default)]
pub(super) struct Routing {
    pub ejected: NodeSet,
    has_failed: NodeSet,
    /// The placement that was built last, and the ejected nodes that it leaves out.
    placement: Option<(NodeSet, Box<dyn hashing::Placement>)>,
}

impl Routing {
    pub(super) fn restart(self) -> Routing {
        Routing { placement: self.placement, ..Routing::default() }
    }

    pub(super) fn owner(&mut self, key: Key, turn: &Turn<'_>) -> Option<NodeId> {
        if self.placement.as_ref().is_none_or(|(without, _)| *without != self.ejected) {
            let mut placement: Box<dyn hashing::Placement> = match turn.options.placement {
                Placement::Ring => Box::new(HashRing::new(64).ok()?),
                Placement::Modulo => Box::new(Modulo::new()),
            };
            let caches: NodeSet = (turn.options.apps..turn.database().0).map(NodeId).collect();
            let members = caches.without(self.ejected).iter().map(|id| Node::new(id.0, id.to_string()));
            placement.set_roster(Roster::new(members).ok()?).ok()?;
            self.placement = Some((self.ejected, placement));
        }
        self.placement.as_ref()?.1.node_for_key(&[key.0])
    }

    pub(super) fn responded(&mut self, node: NodeId) {
        self.has_failed.remove(node);
    }

    pub(super) fn failed(&mut self, cache: NodeId, turn: &mut Turn<'_>) -> Verdict {
        let is_first = self.has_failed.insert(cache);
        if is_first || turn.options.eject_us == 0 || self.ejected.contains(cache) {
            return Ok(());
        }
        self.ejected.insert(cache);
        turn.must_set_to(
            Timer::Rejoin(cache),
            turn.options.eject_us,
            evidence_word!("that node has failed twice in a row", "该节点已连续失败两次"),
        )
    }

    pub(super) fn readmit(&mut self, cache: NodeId) {
        self.responded(cache);
        self.ejected.remove(cache);
    }
}
