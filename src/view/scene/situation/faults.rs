//! The faults that a fact can blame, and which machines can exchange messages despite them.

use super::{joined, listed};
use crate::moment::Moment;
use crate::names::Names;
use crate::protocol::{NodeId, NodeSet, Participant};
use crate::sim::{Address, Cluster, Intervention, InterventionOf};
use crate::{Portray, say, word};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Fault {
    LostDisk(NodeId),
    Down(NodeId),
    Paused(NodeId),
    /// The network drops the messages between this node and a machine that needs it.
    CutOff(NodeId),
}

impl Fault {
    /// Everything that keeps a machine from getting a node's reply, with the most lasting fault first.
    pub fn between<P: Portray>(moment: &Moment<'_, P>, from: impl Into<Address>, node: NodeId) -> Vec<Fault> {
        let cluster = moment.cluster;
        let Some(host) = cluster.host(node) else { return Vec::new() };
        let faults = [
            (host.harmed, Fault::LostDisk(node)),
            (host.life > 0 && cluster.node(node).is_none(), Fault::Down(node)),
            (host.paused, Fault::Paused(node)),
            (!are_linked(cluster, from, node), Fault::CutOff(node)),
        ];
        faults.into_iter().filter_map(|(holds, fault)| holds.then_some(fault)).collect()
    }

    /// The same for several nodes.
    pub fn among<P: Portray>(moment: &Moment<'_, P>, from: impl Into<Address>, nodes: NodeSet) -> Vec<Fault> {
        let from = from.into();
        nodes.iter().flat_map(|node| Fault::between(moment, from, node)).collect()
    }

    /// The disks that are lost or damaged, and whose nodes do not take part again yet.
    pub fn lost_disks<P: Participant>(cluster: &Cluster<P>) -> Vec<Fault> {
        let nodes = (0..cluster.setup().nodes).map(NodeId);
        nodes
            .filter(|node| cluster.host(*node).is_some_and(|host| host.harmed))
            .map(Fault::LostDisk)
            .collect()
    }

    /// The subject and the predicate of a clause about some faults: `n2 and n3`, `are down`. A node's first fault counts.
    /// Where they differ, each name has its own: `n2 (down) and n3 (paused)`, `cannot answer`.
    pub fn described(faults: &[Fault], names: &dyn Names) -> (String, &'static str) {
        let (lang, nodes) = (names.lang(), NodeSet::from_iter(faults.iter().map(|fault| fault.node())));
        let first = Vec::from_iter(nodes.iter().filter_map(|id| faults.iter().find(|it| it.node() == id)));
        let is_one = first.len() == 1;
        let mut states = first.iter().map(|fault| match (fault, is_one) {
            (Fault::LostDisk(_), true) => word!(lang, "has lost its disk", "丢失了磁盘"),
            (Fault::LostDisk(_), false) => word!(lang, "have lost their disks", "丢失了磁盘"),
            (Fault::Down(_), true) => word!(lang, "is down", "已宕机"),
            (Fault::Down(_), false) => word!(lang, "are down", "已宕机"),
            (Fault::Paused(_), true) => word!(lang, "is paused", "已暂停"),
            (Fault::Paused(_), false) => word!(lang, "are paused", "已暂停"),
            (Fault::CutOff(_), true) => word!(lang, "is cut off", "被网络隔开了"),
            (Fault::CutOff(_), false) => word!(lang, "are cut off", "被网络隔开了"),
        });
        match states.next().filter(|state| states.all(|other| other == *state)) {
            Some(state) => (listed(nodes.iter(), names), state),
            None => Fault::itemized(nodes, faults, "", names),
        }
    }

    /// [`Fault::described`] for nodes in different states. `otherwise` is the state of one without a fault.
    pub fn itemized(
        nodes: NodeSet,
        faults: &[Fault],
        otherwise: &str,
        names: &dyn Names,
    ) -> (String, &'static str) {
        let lang = names.lang();
        let item = |node| {
            let state = match faults.iter().find(|fault| fault.node() == node) {
                Some(Fault::LostDisk(_)) => word!(lang, "disk lost", "磁盘丢失"),
                Some(Fault::Down(_)) => word!(lang, "down", "宕机"),
                Some(Fault::Paused(_)) => word!(lang, "paused", "暂停"),
                Some(Fault::CutOff(_)) => word!(lang, "cut off", "被隔开"),
                None => otherwise,
            };
            say!(lang, "{} ({state})", "{}（{state}）", names.of(node))
        };
        (joined(nodes.iter().map(item).collect(), lang), word!(lang, "cannot answer", "无法响应"))
    }

    pub fn node(self) -> NodeId {
        let (Fault::LostDisk(node) | Fault::Down(node) | Fault::Paused(node) | Fault::CutOff(node)) = self;
        node
    }

    /// The interventions that undo some faults. Nothing undoes a lost disk.
    pub fn repairs<P: Participant>(faults: &[Fault]) -> Vec<InterventionOf<P>> {
        let heal = faults.iter().any(|it| matches!(it, Fault::CutOff(_))).then_some(Intervention::Heal);
        let revive = |fault: &Fault| match *fault {
            Fault::Down(node) => Some(Intervention::Restart { node }),
            Fault::Paused(node) => Some(Intervention::Resume { node }),
            Fault::LostDisk(_) | Fault::CutOff(_) => None,
        };
        heal.into_iter().chain(faults.iter().filter_map(revive)).collect()
    }
}

/// The nodes that are up and not paused, with their processes.
pub fn running<P: Participant>(cluster: &Cluster<P>) -> impl Iterator<Item = (NodeId, &P)> {
    let up = (0..).map(NodeId).zip(cluster.nodes()).filter_map(|(id, node)| Some((id, node.as_ref()?)));
    up.filter(|(id, _)| cluster.host(*id).is_some_and(|host| !host.paused))
}

/// Whether a request and its response can both pass.
pub fn are_linked<P: Participant>(
    cluster: &Cluster<P>,
    one: impl Into<Address>,
    other: impl Into<Address>,
) -> bool {
    let (one, other) = (one.into(), other.into());
    one == other || (cluster.network().is_open(one, other) && cluster.network().is_open(other, one))
}

/// The nodes among these that are linked to a node.
pub fn reached<P: Participant>(cluster: &Cluster<P>, from: NodeId, among: NodeSet) -> NodeSet {
    among.iter().filter(|node| are_linked(cluster, from, *node)).collect()
}
