//! Injected faults, as a monitor sees them.

use super::NodeId;

/// A fault that the simulator injected. A monitor that waives a guarantee does so for one of these, and only for the
/// data that it touched: a node's own report of damage could be the bug that the monitor is looking for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Fault {
    /// The process was killed. Its unsynced writes remain readable.
    Kill(NodeId),
    /// The machine lost power, and with it some or all of its unsynced writes.
    PowerLoss(NodeId),
    /// The disk was replaced by an empty one. This also ends the process.
    DiskLost(NodeId),
    /// The last synced bytes on the disk were corrupted. This also ends the process.
    DiskCorrupted(NodeId),
    /// The process was paused.
    Pause(NodeId),
    /// One of the node's timers was postponed, or fired before its deadline.
    TimerMoved(NodeId),
    /// The node's clock was set. Its monotonic clock does not jump, but runs at the new rate.
    #[non_exhaustive]
    Clock {
        /// The node.
        node: NodeId,
        /// How far its wall clock is now ahead of true time, in µs.
        skew_us: i64,
        /// How much faster than true time it now runs, in parts per million.
        drift_ppm: i32,
    },
}

impl Fault {
    /// A [`Fault::Clock`].
    pub fn clock(node: NodeId, skew_us: i64, drift_ppm: i32) -> Fault {
        Fault::Clock { node, skew_us, drift_ppm }
    }

    /// The node that it happened to.
    pub fn node(self) -> NodeId {
        match self {
            Fault::Kill(node)
            | Fault::PowerLoss(node)
            | Fault::DiskLost(node)
            | Fault::DiskCorrupted(node)
            | Fault::Pause(node)
            | Fault::TimerMoved(node)
            | Fault::Clock { node, .. } => node,
        }
    }
}
