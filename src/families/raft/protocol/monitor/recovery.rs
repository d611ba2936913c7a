//! What a forced recovery gives up, compared with every cluster that existed before it.
//!
//! Those clusters may still run. A write that one of them commits later, such as one that was in flight, is lost too.

use std::sync::Arc;

use lamplight_protocol::key_value::Store;
use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{ClientId, RequestId};

use super::RaftMonitor;
use crate::protocol::log::{Entry, Index, Term};
use crate::protocol::{ClusterId, Server, StateMachine};

/// A client can retry only its latest write. So of more lost writes than a run has clients, one stays lost.
const LOST_WRITES_MAX: usize = 17;

/// One forced recovery.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Recovery {
    pub(crate) cluster: ClusterId,
    earlier: Vec<EarlierCluster>,
    /// The state that the survivor's whole log amounts to. Its sessions say which writes the new cluster began with.
    initial: Store,
    /// Each client's latest write that the new cluster has committed since.
    written: SortedMap<ClientId, RequestId>,
    /// Writes that an earlier cluster has committed and the new one lacks, oldest first.
    lost: Vec<Write>,
    /// Whether one of them was committed only after the recovery.
    pub(crate) has_lost_write_in_flight: bool,
    /// The first earlier cluster that has continued beside the new one.
    pub(crate) rival: Option<ClusterId>,
}

/// How far a cluster had come at the time of the recovery.
#[derive(Clone, Copy, PartialEq, Debug)]
struct EarlierCluster {
    cluster: ClusterId,
    /// The end of its longest log.
    last_index: Index,
    /// The latest term of any entry in its logs.
    last_term: Term,
}

/// A client's committed command.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Write {
    pub(crate) index: Index,
    pub(crate) entry: Arc<Entry<Store>>,
    client: ClientId,
    request: RequestId,
}

impl RaftMonitor {
    fn committed_write(&self, index: Index) -> Option<Write> {
        let entry = &self.find(index, self.committed.get(index)?.term)?.entry;
        let (client, request) = entry.payload.origin()?;
        Some(Write { index, entry: entry.clone(), client, request })
    }

    /// The writes that it has committed after this index and still remembers, oldest first.
    fn writes_after(&self, index: Index) -> impl DoubleEndedIterator<Item = Write> {
        let first = self.committed.start().max(index + 1);
        (first..self.committed.end()).filter_map(|index| self.committed_write(index))
    }
}

/// The state of a survivor once it has applied its whole log.
pub(crate) fn recovered_store(survivor: &Server) -> Store {
    let mut store = survivor.store().clone();
    for (index, entry) in survivor.log().iter_from(survivor.applied_index() + 1) {
        if let Some(command) = entry.payload.command() {
            StateMachine::apply(&mut store, index, entry.payload.origin(), command);
        }
    }
    store
}

impl Recovery {
    pub(super) fn new<'a>(
        survivor: &Server,
        clusters: impl Iterator<Item = (ClusterId, &'a RaftMonitor)>,
    ) -> Self {
        let mut recovery = Recovery {
            cluster: survivor.cluster(),
            earlier: Vec::new(),
            initial: recovered_store(survivor),
            written: SortedMap::default(),
            lost: Vec::new(),
            has_lost_write_in_flight: false,
            rival: None,
        };
        for (cluster, monitor) in clusters {
            let last_index = monitor.known.end().saturating_sub(1);
            let terms = monitor.known.last().into_iter().chain(monitor.variants.values());
            let last_term = terms.map(|known| known.entry.term).max().unwrap_or(0);
            let last_term = monitor.leaders.last().map_or(last_term, |(term, _)| last_term.max(*term));
            recovery.earlier.push(EarlierCluster { cluster, last_index, last_term });
            let missing = monitor.writes_after(0).rev().take_while(|write| !recovery.has(write));
            let missing: Vec<_> = missing.take(LOST_WRITES_MAX).collect();
            missing.into_iter().rev().for_each(|write| recovery.lose(write));
        }
        recovery
    }

    /// The latest write that is lost.
    #[cfg(any(feature = "check", feature = "scene"))]
    pub(crate) fn lost_write(&self) -> Option<&Write> {
        self.lost.last()
    }

    fn has(&self, write: &Write) -> bool {
        self.initial.knows(write.client, write.request)
            || self.written.get(&write.client) == Some(&write.request)
    }

    fn lose(&mut self, write: Write) {
        if self.lost.len() >= LOST_WRITES_MAX {
            self.lost.remove(0);
        }
        self.lost.push(write);
    }

    /// Looks at what a cluster has done in one step.
    pub(super) fn observe(&mut self, progress: &Progress) {
        if progress.cluster == self.cluster {
            for write in &progress.writes {
                if !self.initial.knows(write.client, write.request) {
                    self.written.insert(write.client, write.request);
                }
                // The client's retry has reached the new cluster.
                self.lost.retain(|lost| (lost.client, lost.request) != (write.client, write.request));
            }
            return;
        }
        let earlier = self.earlier.iter().find(|earlier| earlier.cluster == progress.cluster);
        let Some(earlier) = earlier.filter(|_| self.rival.is_none()) else { return };
        let has_new_entry = progress
            .last_commit
            .is_some_and(|(index, term)| index > earlier.last_index || term > earlier.last_term);
        // A cluster that only serves reads commits nothing, but its clients miss the new cluster's writes.
        if has_new_entry || (progress.has_served && !self.written.is_empty()) {
            self.rival = Some(progress.cluster);
            return;
        }
        for write in &progress.writes {
            if !self.has(write) {
                self.has_lost_write_in_flight = true;
                self.lose(write.clone());
            }
        }
    }
}

/// What one step has added to a cluster's history.
pub(super) struct Progress {
    cluster: ClusterId,
    /// The index and term of the last entry that the step has committed.
    last_commit: Option<(Index, Term)>,
    writes: Vec<Write>,
    /// Whether a client was told a result.
    has_served: bool,
}

impl Progress {
    /// `committed` is the monitor's committed index before the step. `None` if the step has added nothing.
    pub(super) fn of(
        cluster: ClusterId,
        monitor: &RaftMonitor,
        committed: Index,
        has_served: bool,
    ) -> Option<Self> {
        let index = monitor.committed_index();
        let last_commit =
            monitor.committed.get(index).filter(|_| index > committed).map(|it| (index, it.term));
        let writes = monitor.writes_after(committed).collect();
        (last_commit.is_some() || has_served).then_some(Progress { cluster, last_commit, writes, has_served })
    }
}
