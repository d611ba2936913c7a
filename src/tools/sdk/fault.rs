//! The faults that a protocol must survive.

use lamplight_check::FaultModel;

/// A kind of fault that the checker injects. Messages can overtake each other even without faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Fault {
    /// Nodes crash and restart. They lose their state, their messages and possibly their unsynced records.
    Crash,
    /// Messages are lost, and the network is partitioned.
    Loss,
    /// Messages arrive twice.
    Duplication,
    /// Messages and disks are slow, and nodes pause.
    Delay,
    /// Clocks drift. Together with [`Fault::Delay`], timers can fire at any time.
    Clock,
    /// A minority of the nodes restart with an empty disk.
    DiskLoss,
}

impl Fault {
    /// All but [`Fault::DiskLoss`].
    pub const DEFAULT: &[Fault] =
        &[Fault::Crash, Fault::Loss, Fault::Duplication, Fault::Delay, Fault::Clock];
}

pub(crate) fn model(faults: &[Fault], nodes: u16) -> FaultModel {
    let mut model = FaultModel::asynchronous(nodes);
    let chaos = &mut model.chaos;
    // `Protocol::start` could not tell a corrupted log from a short one.
    chaos.corrupt_tail = 0;
    if !faults.contains(&Fault::Crash) {
        (chaos.crash, model.aimed_ppm) = (0, 0);
    }
    if !faults.contains(&Fault::Loss) {
        (chaos.drop, chaos.partition, chaos.cut, chaos.loss_ppm) = (0, 0, 0, 0);
        model.networks.iter_mut().for_each(|network| network.loss_ppm = 0);
    }
    if !faults.contains(&Fault::Duplication) {
        (chaos.duplicate, chaos.duplication_ppm) = (0, 0);
        model.networks.iter_mut().for_each(|network| network.duplication_ppm = 0);
    }
    if !faults.contains(&Fault::Delay) {
        (chaos.delay, chaos.hold, chaos.pause, chaos.slow_disk, model.asynchronous) = (0, 0, 0, 0, false);
        model.networks.clear();
    }
    if !faults.contains(&Fault::Clock) {
        (chaos.clock, model.asynchronous) = (0, false);
    }
    if !faults.contains(&Fault::DiskLoss) {
        (chaos.lose_disk, chaos.disks_lost_max) = (0, 0);
    }
    model
}
