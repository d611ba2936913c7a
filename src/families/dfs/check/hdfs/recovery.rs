//! An HDFS file leaves lease recovery in bounded time while no fault is in effect.
//!
//! Convergence alone does not show this, because the workload deletes most stuck files before the end of the run.

use lamplight_check::calm::Calm;
use lamplight_check::evidence;
use lamplight_check::expectations::round_trip_us;
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_sim::{Cluster, Step};

use crate::check::rule_names::RECOVERY_ENDS;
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
    calm: Calm,
}

/// Whether recovery must wait forever: the namespace has a length for the block, but a disk fault or an undone close took its
/// last bytes.
pub(super) fn is_unrecoverable(cluster: &Cluster<Hdfs>, block: Block) -> bool {
    block.length > 0
        && (cluster.monitor().is_wiped_out(block.id) || cluster.monitor().is_close_undone(block.id))
}

impl StepChecker<Hdfs> for RecoveryChecker {
    fn rule(&self) -> CheckedRule {
        RECOVERY_ENDS
    }

    fn step(&mut self, cluster: &Cluster<Hdfs>, step: &Step<'_, Hdfs>) -> Option<String> {
        self.calm.step(cluster, step);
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
            if step.time_us.saturating_sub(since_us).min(self.calm.duration_us(step.time_us)) > limit_us
                && round_trip_us(cluster.setup()) < options.timeout_us / 2
                && !is_unrecoverable(cluster, block)
            {
                let limit_ms = limit_us / 1_000;
                found = Some(evidence!(
                    "{name} is still in lease recovery after {limit_ms} ms without a fault",
                    "{limit_ms} ms 没有故障之后，{name} 仍处于租约恢复中"
                ));
            }
        }
        found
    }
}
