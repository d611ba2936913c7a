//! Forced recovery: the names of clusters, its hazards, and when it is offered.

use lamplight_protocol::{NodeId, NodeSet, Participant};
use lamplight_scene::facts::{ClusterFactOf, FactKind, FactName, FactValue};
use lamplight_scene::lang::Caption;
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, say, word};

use crate::protocol::{ClusterId, Server};

pub(super) fn cluster_text(cluster: ClusterId, names: &dyn Names) -> String {
    let lang = names.lang();
    match cluster.survivor() {
        Some(survivor) => say!(lang, "recovered from {}", "从 {} 恢复的集群", names.of(survivor)),
        None => say!(lang, "original", "原集群"),
    }
}

pub(super) const CLUSTER_FACTS: &[ClusterFactOf<Server>] = &[ClusterFactOf {
    name: FactName {
        key: "hazard",
        kind: FactKind::Flag,
        says: Caption::new(|lang| {
            word!(
                lang,
                "whether a forced recovery has lost a committed write, or left two clusters",
                "强制恢复是否丢失了已提交的写入，或留下了两个集群"
            )
        }),
    },
    read: |monitor, _| FactValue::Flag(hazard(monitor, Lang::En).is_some()),
}];

pub(super) fn hazard(monitor: &<Server as Participant>::Monitor, lang: Lang) -> Option<String> {
    if monitor.recoveries().any(|recovery| recovery.rival.is_some()) {
        return Some(say!(lang, "Two clusters have diverged", "两个集群已经分叉"));
    }
    let has_lost = monitor.recoveries().any(|recovery| recovery.lost_write().is_some());
    has_lost.then(|| say!(lang, "Forced recovery lost a committed write", "强制恢复丢失了已提交的写入"))
}

/// Whether a running node's cluster has too few voters left to elect a leader.
pub(super) fn has_lost_quorum(nodes: &[Option<Server>], id: NodeId) -> bool {
    let running = || nodes.iter().flatten().filter(|node| !node.is_out());
    running().find(|node| node.id() == id).is_some_and(|node| {
        let members: NodeSet =
            running().filter(|other| other.cluster() == node.cluster()).map(Server::id).collect();
        !node.is_blank() && !node.configuration().is_quorum(members)
    })
}
