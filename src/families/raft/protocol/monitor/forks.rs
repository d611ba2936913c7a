//! A monitor for each cluster that a forced recovery creates.
//!
//! Every property holds within each cluster. What a recovery gives up between two of them is recorded as a hazard.

use std::sync::Arc;

use lamplight_protocol::NodeId;
use lamplight_protocol::chunked::Chunked;
use lamplight_protocol::key_value::Store;

use super::{MonitorOf, Violation};
use crate::group::log::{EntryOf, Index};
use crate::group::observed::StepEffects;
use crate::group::{ClusterId, Group, LogPayload, PayloadRef};

/// With more clusters than this, the oldest one that has no node left is forgotten.
const FORKS_MAX: usize = 64;

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Forks<P> {
    /// The cluster of each node at its last step.
    clusters: Vec<ClusterId>,
    all: Vec<Fork<P>>,
}

#[derive(Clone, PartialEq, Debug)]
struct Fork<P> {
    monitor: MonitorOf<P>,
    recovery: Recovery<P>,
}

/// One forced recovery.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Recovery<P> {
    pub(crate) cluster: ClusterId,
    pub(crate) old_cluster: ClusterId,
    /// The last write that the old cluster had committed and the survivor lacked.
    pub(crate) lost_write: Option<(Index, Arc<EntryOf<P>>)>,
    /// The end of the old cluster's longest log at that time.
    old_end: Index,
}

impl<P: LogPayload<Store>> MonitorOf<P> {
    #[cold]
    pub(super) fn check_among_clusters<'a>(
        &mut self,
        id: NodeId,
        node: Option<&Group<Store, P>>,
        effects: impl StepEffects<'a, P>,
    ) -> Option<Violation> {
        let nodes = self.seen.len();
        let first = || Arc::new(Forks { clusters: vec![ClusterId::ORIGINAL; nodes], all: Vec::new() });
        let place = Arc::make_mut(self.forks.get_or_insert_with(first)).clusters.get_mut(id.index())?;
        let cluster = node.map_or(*place, Group::cluster);
        let old_cluster = std::mem::replace(place, cluster);
        if let Some(node) = node.filter(|_| cluster != old_cluster) {
            // The cluster that it leaves sees a crash. A node that lost its disk is seen in quarantine there.
            let left = self.of_cluster_mut(old_cluster)?;
            left.check_member(id, Some(node).filter(|node| node.is_out()), effects.clone());
            if self.of_cluster(cluster).is_none() && !node.is_blank() && cluster.survivor() == Some(id) {
                self.fork(old_cluster, node);
            }
        }
        self.of_cluster_mut(cluster)?.check_member(id, node, effects)
    }

    fn fork(&mut self, old_cluster: ClusterId, survivor: &Group<Store, P>) {
        let Some(old) = self.of_cluster(old_cluster) else { return };
        let recovery = Recovery {
            cluster: survivor.cluster(),
            old_cluster,
            lost_write: old.last_write_missing_from(survivor),
            old_end: old.known.end().saturating_sub(1),
        };
        let configuration = (survivor.configuration_index(), *survivor.configuration());
        let monitor = MonitorOf {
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

    fn last_write_missing_from(&self, survivor: &Group<Store, P>) -> Option<(Index, Arc<EntryOf<P>>)> {
        let log = survivor.log();
        for index in (log.base_index() + 1..=self.committed_index()).rev() {
            let term = self.committed.get(index)?.term;
            // The survivor's last entry is the recovery's own.
            if index < log.last_index() && log.term(index) == Some(term) {
                break;
            }
            let entry = &self.find(index, term)?.entry;
            if matches!(entry.payload.view(), PayloadRef::Command(..)) {
                return Some((index, entry.clone()));
            }
        }
        None
    }

    /// The monitor of one cluster, from that of the original one.
    pub(crate) fn of_cluster(&self, cluster: ClusterId) -> Option<&Self> {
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

    #[cfg(feature = "scene")]
    pub(crate) fn has_forks(&self) -> bool {
        self.forks.is_some()
    }

    fn forks(&self) -> impl DoubleEndedIterator<Item = &Fork<P>> {
        self.forks.iter().flat_map(|forks| &forks.all)
    }

    /// The recoveries whose cluster has had a leader, the latest first. Until then, a crash can undo one.
    #[cfg(any(feature = "check", feature = "scene"))]
    pub(crate) fn recoveries(&self) -> impl Iterator<Item = &Recovery<P>> {
        self.forks().rev().filter(|fork| !fork.monitor.leaders.is_empty()).map(|fork| &fork.recovery)
    }

    /// Whether the old cluster has committed an entry that it appended after this recovery.
    #[cfg(any(feature = "check", feature = "scene"))]
    pub(crate) fn old_cluster_continues(&self, recovery: &Recovery<P>) -> bool {
        self.of_cluster(recovery.old_cluster).is_some_and(|old| old.committed_index() > recovery.old_end)
    }
}
