//! Whether an intervention stays within a protocol's fault model. A violation beyond it proves nothing about the protocol.

use crate::check::FaultModel;
use crate::subject::{Act, NodeState};

/// The ways in which a run left the fault model, one bit each.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct Excess(u16);

impl Excess {
    pub(crate) const NONE: Excess = Excess(0);
    /// More disks are lost at the same time than the protocol tolerates.
    pub(crate) const DISKS_AT_ONCE: Excess = Excess(1);
    /// More disks are lost in the whole run. A protocol that readmits nodes tolerates that.
    pub(crate) const DISKS_IN_ALL: Excess = Excess(2);

    /// What `act` exceeds, given the nodes before it and the number of disks lost so far.
    pub(crate) fn of(act: &Act, model: &FaultModel, nodes: &[NodeState], disks_lost: u16) -> Excess {
        let chaos = &model.chaos;
        let count = |test: fn(&NodeState) -> bool| nodes.iter().filter(|node| test(node)).count() as u16;
        let (bit, is_allowed) = match act {
            Act::LoseDisk { .. } | Act::CorruptTail { .. } => {
                let weight =
                    if matches!(act, Act::LoseDisk { .. }) { chaos.lose_disk } else { chaos.corrupt_tail };
                let at_once =
                    if chaos.disks_out_max > 0 { chaos.disks_out_max } else { chaos.disks_lost_max };
                if weight == 0 || count(|node| node.harmed) >= at_once {
                    return Excess::DISKS_AT_ONCE;
                }
                return if disks_lost < chaos.disks_lost_max { Excess::NONE } else { Excess::DISKS_IN_ALL };
            }
            Act::Crash { .. } => (2, chaos.crash > 0 && count(|node| !node.up) < chaos.victims_max),
            Act::Pause { .. } => {
                (3, chaos.pause > 0 && count(|node| !node.up || node.paused) < chaos.victims_max)
            }
            Act::Partition { .. } => (4, chaos.partition > 0),
            Act::Cut { .. } => (5, chaos.cut > 0),
            Act::Drop { .. } => (6, chaos.drop > 0 || chaos.loss_ppm > 0),
            Act::Hold { .. } => (7, chaos.hold > 0),
            Act::Delay { .. } => (8, chaos.delay > 0),
            Act::Duplicate { .. } => (9, chaos.duplicate > 0 || model.late.echoes_ppm > 0),
            Act::Clock { skew_us, drift_ppm, .. } => {
                (10, chaos.clock > 0 || (*skew_us, *drift_ppm) == (0, 0))
            }
            Act::Disk { .. } => (11, chaos.slow_disk > 0),
            Act::DeliverNow { .. } | Act::Choose { .. } | Act::Link { .. } => (12, model.asynchronous),
            _ => return Excess::NONE,
        };
        Excess(u16::from(!is_allowed) << bit)
    }

    pub(crate) fn with(self, other: Excess) -> Excess {
        Excess(self.0 | other.0)
    }

    pub(crate) fn contains(self, other: Excess) -> bool {
        self.with(other) == self
    }
}
