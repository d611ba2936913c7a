//! Which cache node owns a key, in the view of one node.

use lamplight_hashing::protocol::{HashRing, Modulo, Node, Placement as Hashing, Roster};
use lamplight_protocol::{NodeId, NodeSet};

use super::{Context, Key, Placement, Reason, Timer};

const VIRTUAL_NODES: u32 = 64;

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Router {
    /// The owner of each key. Empty while every cache node is ejected.
    owners: Vec<NodeId>,
    /// The nodes whose last request timed out or was refused.
    suspects: NodeSet,
    pub ejected: NodeSet,
}

fn owners(mut hashing: impl Hashing, roster: Roster) -> Option<Vec<NodeId>> {
    hashing.set_roster(roster).ok()?;
    (0..=u8::MAX).map(|key| hashing.node_for_key(&[key])).collect()
}

impl Router {
    pub(super) fn new(cx: &Context) -> Router {
        let mut router = Router::default();
        router.rehash(cx);
        router
    }

    pub(crate) fn owner(&self, key: Key) -> Option<NodeId> {
        self.owners.get(usize::from(key.0)).copied()
    }

    pub(super) fn on_response(&mut self, node: NodeId) {
        self.suspects.remove(node);
    }

    /// Ejects a cache node at its second timeout or refusal in a row, if the options allow it.
    pub(super) fn on_failure(&mut self, node: NodeId, cx: &mut Context) {
        if cx.options.eject_us > 0 && !self.suspects.insert(node) && self.ejected.insert(node) {
            cx.effects.set_timer(Timer::Rejoin(node), cx.options.eject_us, Reason::Ejects(node));
            self.rehash(cx);
        }
    }

    pub(super) fn readmit(&mut self, node: NodeId, cx: &mut Context) {
        self.suspects.remove(node);
        self.ejected.remove(node);
        cx.effects.note(Reason::Readmits(node));
        self.rehash(cx);
    }

    fn rehash(&mut self, cx: &Context) {
        let members = cx.options.caches(cx.nodes).filter(|node| !self.ejected.contains(NodeId(*node)));
        let roster = Roster::new(members.map(|node| Node::new(node, NodeId(node).to_string()))).ok();
        let owners = roster.and_then(|roster| match cx.options.placement {
            Placement::Ring => owners(HashRing::new(VIRTUAL_NODES).ok()?, roster),
            Placement::Modulo => owners(Modulo::new(), roster),
        });
        self.owners = owners.unwrap_or_default();
    }
}
