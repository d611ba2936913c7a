//! A monitor for each cluster that a forced recovery creates.
//!
//! Every property holds within each cluster. What a recovery gives up between them is recorded as a hazard.

use std::sync::Arc;

use lamplight_protocol::chunked::Chunked;
use lamplight_protocol::{Effect, EffectBody, NodeId};

use super::recovery::{Progress, Recovery};
use super::{RaftMonitor, Violation};
use crate::protocol::{Answer, ClusterId, Server};

/// With more clusters than this, the oldest one that has no node left is forgotten.
const FORKS_MAX: usize = 64;

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Forks {
    /// The cluster of each node at its last step.
    clusters: Vec<ClusterId>,
    all: Vec<Fork>,
}

#[derive(Clone, PartialEq, Debug)]
struct Fork {
    monitor: RaftMonitor,
    recovery: Recovery,
}

impl RaftMonitor {
    #[cold]
    pub(super) fn check_among_clusters(
        &mut self,
        id: NodeId,
        node: Option<&Server>,
        effects: &[Effect<Server>],
    ) -> Option<Violation> {
        let nodes = self.seen.len();
        let first = || Arc::new(Forks { clusters: vec![ClusterId::ORIGINAL; nodes], all: Vec::new() });
        let place = Arc::make_mut(self.forks.get_or_insert_with(first)).clusters.get_mut(id.index())?;
        let cluster = node.map_or(*place, Server::cluster);
        let old_cluster = std::mem::replace(place, cluster);
        if let Some(node) = node.filter(|_| cluster != old_cluster) {
            // The cluster that it leaves sees a crash. A node that lost its disk is seen in quarantine there.
            let left = self.of_cluster_mut(old_cluster)?;
            left.check_member(id, Some(node).filter(|node| node.is_out()), effects);
            if self.of_cluster(cluster).is_none() && !node.is_blank() && cluster.survivor() == Some(id) {
                self.fork(node);
            }
        }
        let has_served = effects
            .iter()
            .any(|effect| matches!(effect.body, EffectBody::Reply { answer: Answer::Done(_), .. }));
        let monitor = self.of_cluster_mut(cluster)?;
        let committed = monitor.committed_index();
        let violation = monitor.check_member(id, node, effects);
        if let Some(progress) = Progress::of(cluster, monitor, committed, has_served) {
            let forks = &mut Arc::make_mut(self.forks.as_mut()?).all;
            forks.iter_mut().for_each(|fork| fork.recovery.observe(&progress));
        }
        violation
    }

    fn fork(&mut self, survivor: &Server) {
        let recovered = self.forks().map(|fork| (fork.recovery.cluster, &fork.monitor));
        let recovery =
            Recovery::new(survivor, std::iter::once((ClusterId::ORIGINAL, &*self)).chain(recovered));
        let configuration = (survivor.configuration_index(), *survivor.configuration());
        let monitor = RaftMonitor {
            known: Chunked::starting_at(survivor.log().base_index() + 1),
            committed: Chunked::starting_at(survivor.snapshot().last_included_index + 1),
            ..Self::starting_with(configuration, self.seen.len(), self.has_single_server_changes)
        };
        let Some(Forks { clusters, all }) = self.forks.as_mut().map(Arc::make_mut) else { return };
        if all.len() >= FORKS_MAX
            && let Some(empty) = all.iter().position(|fork| !clusters.contains(&fork.recovery.cluster))
        {
            all.remove(empty);
        }
        all.push(Fork { monitor, recovery });
    }

    /// The monitor of one cluster, from that of the original one.
    pub fn of_cluster(&self, cluster: ClusterId) -> Option<&Self> {
        if cluster == ClusterId::ORIGINAL {
            return Some(self);
        }
        self.forks().find(|fork| fork.recovery.cluster == cluster).map(|fork| &fork.monitor)
    }

    fn of_cluster_mut(&mut self, cluster: ClusterId) -> Option<&mut Self> {
        if cluster == ClusterId::ORIGINAL {
            return Some(self);
        }
        let all = &mut Arc::make_mut(self.forks.as_mut()?).all;
        all.iter_mut().find(|fork| fork.recovery.cluster == cluster).map(|fork| &mut fork.monitor)
    }

    /// Whether a forced recovery has started another cluster.
    #[cfg(feature = "scene")]
    pub fn has_forks(&self) -> bool {
        self.forks.is_some()
    }

    fn forks(&self) -> impl DoubleEndedIterator<Item = &Fork> {
        self.forks.iter().flat_map(|forks| &forks.all)
    }

    /// The recoveries whose cluster has had a leader, the latest first. Until then, a crash can undo one.
    #[cfg(any(feature = "check", feature = "scene"))]
    pub(crate) fn recoveries(&self) -> impl Iterator<Item = &Recovery> {
        self.forks().rev().filter(|fork| !fork.monitor.leaders.is_empty()).map(|fork| &fork.recovery)
    }

    /// The latest committed configuration of the newest cluster that a node belongs to, and that cluster.
    #[cfg(feature = "check")]
    pub(crate) fn newest_configuration(&self) -> (ClusterId, &crate::protocol::Configuration) {
        let clusters = self.forks.iter().flat_map(|forks| &forks.clusters);
        let newest = clusters.max().copied().unwrap_or_default();
        (newest, &self.of_cluster(newest).unwrap_or(self).configuration.1)
    }
}
