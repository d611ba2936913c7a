//! Whether the faults of a run are among those that its protocol must survive.

use super::{Checkable, FaultModel};
use crate::protocol::NodeId;
use crate::sim::{Cluster, ClusterSetup, Happening, Intervention, InterventionOf, Step};

/// A fault that the protocol need not survive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ForeignFault {
    /// Counted from 1.
    pub step: u32,
    pub kind: FaultKind,
}

/// What a fault model can exclude.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FaultKind {
    LostDisk(NodeId),
    CorruptDisk(NodeId),
    Crash(NodeId),
    Pause(NodeId),
    Clock(NodeId),
    Partition,
    Cut,
    Drop,
    Hold,
    Delay,
    Duplicate,
    DiskSpeed,
    Link,
    /// An event that was processed out of turn.
    Reordering,
}

/// Compares each injected fault with the protocol's [`FaultModel`].
pub struct FaultWatch {
    model: FaultModel,
    breaks_rules: bool,
    lost_too_many_disks: bool,
    first_foreign: Option<ForeignFault>,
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
            lost_too_many_disks: false,
            first_foreign: None,
        }
    }

    /// Call this at every step.
    pub fn step<P: Checkable>(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        let foreign = match step.happening {
            Happening::Intervention { act, .. } => self
                .classify(cluster, act)
                .filter(|(_, is_in_model)| !P::tolerates(cluster, act).unwrap_or(*is_in_model))
                .map(|(kind, _)| kind),
            _ => (step.chosen && step.event.is_some() && !self.model.asynchronous)
                .then_some(FaultKind::Reordering),
        };
        if let Some(kind) = foreign {
            self.lost_too_many_disks |= matches!(kind, FaultKind::LostDisk(_) | FaultKind::CorruptDisk(_));
            self.first_foreign.get_or_insert(ForeignFault { step: step.index + 1, kind });
        }
    }

    /// The kind of a fault that has just been injected, and whether the model has it. `None` if no model excludes it.
    fn classify<P: Checkable>(
        &self,
        cluster: &Cluster<P>,
        act: &InterventionOf<P>,
    ) -> Option<(FaultKind, bool)> {
        let FaultModel { chaos, late, asynchronous, .. } = &self.model;
        let has_enough_disks = || {
            let at_once = if chaos.disks_out_max > 0 { chaos.disks_out_max } else { chaos.disks_lost_max };
            let hosts = (0..cluster.setup().nodes).filter_map(|node| cluster.host(NodeId(node)));
            hosts.filter(|host| host.harmed).count() <= at_once.into()
        };
        Some(match *act {
            Intervention::LoseDisk { node } => {
                (FaultKind::LostDisk(node), chaos.lose_disk > 0 && has_enough_disks())
            }
            Intervention::CorruptTail { node } => {
                (FaultKind::CorruptDisk(node), chaos.corrupt_tail > 0 && has_enough_disks())
            }
            Intervention::Crash { node, .. } => (FaultKind::Crash(node), chaos.crash > 0),
            Intervention::Pause { node } => (FaultKind::Pause(node), chaos.pause > 0),
            Intervention::Partition { .. } => (FaultKind::Partition, chaos.partition > 0),
            Intervention::Cut { .. } => (FaultKind::Cut, chaos.cut > 0),
            Intervention::Drop { .. } => (FaultKind::Drop, chaos.drop > 0 || chaos.loss_ppm > 0),
            Intervention::Hold { .. } => (FaultKind::Hold, chaos.hold > 0),
            Intervention::Delay { .. } => (FaultKind::Delay, chaos.delay > 0),
            Intervention::Duplicate { .. } => {
                (FaultKind::Duplicate, chaos.duplicate > 0 || late.echoes_ppm > 0)
            }
            Intervention::Clock { node, skew_us, drift_ppm } => {
                (FaultKind::Clock(node), chaos.clock > 0 || (skew_us, drift_ppm) == (0, 0))
            }
            Intervention::Disk { .. } => (FaultKind::DiskSpeed, chaos.slow_disk > 0),
            Intervention::Link { .. } => (FaultKind::Link, *asynchronous),
            _ => return None,
        })
    }

    /// Whether more disks were lost at the same time than the protocol tolerates.
    pub fn lost_too_many_disks(&self) -> bool {
        self.lost_too_many_disks
    }

    /// The first fault that the protocol need not survive, if the protocol is intact. The step checkers and the deadlines
    /// assume the fault model, so what they find from then on proves nothing. With a broken rule, their findings are what
    /// the reader is looking for.
    pub fn excuse(&self) -> Option<ForeignFault> {
        self.first_foreign.filter(|_| !self.breaks_rules)
    }
}
