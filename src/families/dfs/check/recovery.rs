//! An HDFS file leaves lease recovery in bounded time while no fault is in effect.
//!
//! Convergence alone does not show this, because the workload deletes most stuck files before the end of the run.

use lamplight_check::expectations::round_trip_us;
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_sim::{Cluster, Happening, Intervention, Jitter, Step};

use crate::protocol::hdfs::block::Lease;
use crate::protocol::hdfs::{Block, BlockId, Hdfs, NAME_NODE};

/// The NameNode starts one attempt per heartbeat, and repeats it after this many timeouts.
const ATTEMPT_TIMEOUTS: u64 = 4;
/// Each file may delay the others by one attempt. These further ones cover registration and an attempt that a fault broke.
const SPARE_ATTEMPTS: u64 = 3;

/// Times each block recovery.
#[derive(Default)]
pub(super) struct RecoveryChecker {
    /// The blocks under recovery, and since when.
    recovering: Vec<(BlockId, u64)>,
    /// When the last intervention stopped having an effect.
    disturbed_us: u64,
    drifting: NodeSet,
}

/// Whether recovery must wait forever: the namespace has a length for the block, but a disk fault took its last replica.
pub(super) fn is_unrecoverable(cluster: &Cluster<Hdfs>, block: Block) -> bool {
    block.length > 0 && cluster.monitor().is_wiped_out(block.id)
}

/// Whether every message and every sync finishes well within a timeout.
fn is_healthy(cluster: &Cluster<Hdfs>) -> bool {
    let (setup, network) = (cluster.setup(), cluster.network());
    let is_running = |node| {
        cluster.node(node).is_some()
            && cluster.host(node).is_some_and(|host| !host.paused && host.disk.options() == setup.disk)
    };
    setup.network.loss_ppm == 0
        && setup.network.jitter == Jitter::Uniform
        && round_trip_us(setup) < setup.options.timeout_us / 2
        && cluster.chaos().is_none()
        && network.is_whole()
        && network.options() == setup.network
        && network.links_of_their_own().next().is_none()
        && (0..setup.nodes).map(NodeId).all(is_running)
        && !cluster.queue().iter().any(|entry| entry.held)
}

impl RecoveryChecker {
    /// Describes a recovery that has taken too long at this step.
    pub(super) fn step(&mut self, cluster: &Cluster<Hdfs>, step: &Step<'_, Hdfs>) -> Option<String> {
        self.note_intervention(step);
        let Some(name_node) =
            cluster.node(NAME_NODE).and_then(Hdfs::name_node).filter(|node| node.safe_mode.is_none())
        else {
            self.recovering.clear();
            return None;
        };
        let options = &cluster.setup().options;
        let attempt_us = options.heartbeat_us + ATTEMPT_TIMEOUTS * options.timeout_us;
        let limit_us = (name_node.files.len() as u64 + SPARE_ATTEMPTS) * attempt_us;
        let (before, mut found) = (std::mem::take(&mut self.recovering), None);
        for (name, inode) in name_node.files.iter() {
            let (Lease::Recovering(_), Some(block)) = (inode.lease, inode.under_construction()) else {
                continue;
            };
            let since_us =
                before.iter().find(|(id, _)| *id == block.id).map_or(step.time_us, |entry| entry.1);
            self.recovering.push((block.id, since_us));
            if step.time_us.saturating_sub(since_us.max(self.disturbed_us)) > limit_us
                && self.drifting.is_empty()
                && is_healthy(cluster)
                && !is_unrecoverable(cluster, block)
            {
                let limit_ms = limit_us / 1_000;
                found =
                    Some(format!("{name} is still in lease recovery after {limit_ms} ms without a fault"));
            }
        }
        found
    }

    fn note_intervention(&mut self, step: &Step<'_, Hdfs>) {
        let lasts_us = match step.happening {
            Happening::Intervention { act, .. } => match *act {
                Intervention::Workload { .. } | Intervention::Command { .. } => return,
                Intervention::Delay { by_us, .. } => by_us,
                Intervention::Clock { node, drift_ppm, .. } => {
                    self.drifting.remove(node);
                    if drift_ppm != 0 {
                        self.drifting.insert(node);
                    }
                    0
                }
                _ => 0,
            },
            _ if step.chosen => 0,
            _ => return,
        };
        self.disturbed_us = self.disturbed_us.max(step.time_us.saturating_add(lasts_us));
    }
}
