//! The faults that a fact can blame, and which machines can exchange messages despite them.

use super::listed;
use crate::moment::Moment;
use crate::names::Names;
use crate::protocol::{NodeId, NodeSet, Participant};
use crate::sim::{Address, Cluster, Intervention, InterventionOf};
use crate::{Portray, word};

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
    pub fn described(faults: &[Fault], names: &dyn Names) -> (String, &'static str) {
        let (lang, nodes) = (names.lang(), NodeSet::from_iter(faults.iter().map(|fault| fault.node())));
        let state = |node| match (faults.iter().find(|fault| fault.node() == node), nodes.len()) {
            (Some(Fault::LostDisk(_)), 1) => word!(lang, "has lost its disk", "丢失了磁盘"),
            (Some(Fault::LostDisk(_)), _) => word!(lang, "have lost their disks", "丢失了磁盘"),
            (Some(Fault::Down(_)), 1) => word!(lang, "is down", "已宕机"),
            (Some(Fault::Down(_)), _) => word!(lang, "are down", "已宕机"),
            (Some(Fault::Paused(_)), 1) => word!(lang, "is paused", "已暂停"),
            (Some(Fault::Paused(_)), _) => word!(lang, "are paused", "已暂停"),
            (_, 1) => word!(lang, "is cut off", "被网络隔开了"),
            _ => word!(lang, "are cut off", "被网络隔开了"),
        };
        let mixed = word!(lang, "cannot answer", "无法响应");
        let states = nodes.iter().map(state);
        (
            listed(nodes.iter(), names),
            states.reduce(|one, next| if one == next { one } else { mixed }).unwrap_or(mixed),
        )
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
