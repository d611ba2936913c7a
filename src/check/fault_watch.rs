//! Whether the faults of a run are among those that its protocol must survive.

use super::{Checkable, FaultModel};
use crate::protocol::NodeId;
use crate::sim::{Address, Cluster, ClusterSetup, Happening, Intervention, Step};

/// Compares each injected fault with the protocol's [`FaultModel`].
pub struct FaultWatch {
    model: FaultModel,
    breaks_rules: bool,
    /// For each node, whether its disk was lost or damaged, as of its last step.
    harmed: Vec<bool>,
    lost_too_many_disks: bool,
    has_foreign_fault: bool,
}

impl FaultWatch {
    pub fn new<P: Checkable>(setup: &ClusterSetup<P>) -> FaultWatch {
        let is_broken = |index| {
            let mut options = setup.options.clone();
            P::break_rule(&mut options, index);
            options == setup.options
        };
        FaultWatch {
            model: P::fault_model(setup),
            breaks_rules: P::RULES.iter().any(|rule| is_broken(rule.index)),
            harmed: vec![false; setup.nodes.into()],
            lost_too_many_disks: false,
            has_foreign_fault: false,
        }
    }

    /// Call this at every step.
    pub fn step<P: Checkable>(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        let chaos = &self.model.chaos;
        if let Happening::Intervention { act, .. } = step.happening {
            self.has_foreign_fault |= !match *act {
                Intervention::LoseDisk { .. } => self.lose_disk(chaos.lose_disk > 0),
                Intervention::CorruptTail { .. } => self.lose_disk(chaos.corrupt_tail > 0),
                Intervention::Crash { .. } => chaos.crash > 0,
                Intervention::Pause { .. } => chaos.pause > 0,
                Intervention::Partition { .. } => chaos.partition > 0,
                Intervention::Cut { .. } => chaos.cut > 0,
                Intervention::Drop { .. } => chaos.drop > 0 || chaos.loss_ppm > 0,
                Intervention::Hold { .. } => chaos.hold > 0,
                Intervention::Delay { .. } => chaos.delay > 0,
                Intervention::Duplicate { .. } => chaos.duplicate > 0 || self.model.late.echoes_ppm > 0,
                Intervention::Clock { skew_us, drift_ppm, .. } => {
                    chaos.clock > 0 || (skew_us, drift_ppm) == (0, 0)
                }
                Intervention::Disk { .. } => chaos.slow_disk > 0,
                Intervention::Link { .. } => self.model.asynchronous,
                _ => true,
            };
        } else if step.chosen && step.event.is_some() {
            self.has_foreign_fault |= !self.model.asynchronous;
        }
        if let Some(Address::Node(node @ NodeId(index))) = step.party
            && let Some(harmed) = self.harmed.get_mut(usize::from(index))
        {
            *harmed = cluster.host(node).is_some_and(|host| host.harmed);
        }
    }

    /// Returns whether the protocol tolerates one more lost disk.
    fn lose_disk(&mut self, is_in_model: bool) -> bool {
        let chaos = &self.model.chaos;
        let at_once = if chaos.disks_out_max > 0 { chaos.disks_out_max } else { chaos.disks_lost_max };
        let is_tolerated =
            is_in_model && self.harmed.iter().filter(|harmed| **harmed).count() < at_once.into();
        self.lost_too_many_disks |= !is_tolerated;
        is_tolerated
    }

    /// Whether more disks were lost at the same time than the protocol tolerates.
    pub fn lost_too_many_disks(&self) -> bool {
        self.lost_too_many_disks
    }

    /// Whether the protocol is intact, and has met a kind of fault that it need not survive. The step checkers and the
    /// deadlines assume the fault model, so what they find from then on proves nothing. With a broken rule, their findings
    /// are what the reader is looking for.
    pub fn is_excused(&self) -> bool {
        self.has_foreign_fault && !self.breaks_rules
    }
}
