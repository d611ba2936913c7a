//! A partition's replica on a broker, whether that runs or not.

use lamplight_protocol::{NodeId, wal};
use lamplight_sim::Cluster;

use crate::protocol::Queue;
use crate::protocol::broker::Replica;

/// A running broker's replica, or what a crashed broker's disk holds.
pub(super) fn replica(cluster: &Cluster<Queue>, node: NodeId, partition: u8) -> Option<Replica> {
    if let Some(process) = cluster.node(node) {
        return process.broker()?.replica(partition).cloned();
    }
    let disk = &cluster.host(node)?.disk;
    let mut replica = Replica::recover(partition, &wal::recover(&disk.bytes()));
    replica.flushed = if disk.has_unsynced() {
        Replica::recover(partition, &wal::recover(&disk.durable_bytes(0))).log.end()
    } else {
        replica.log.end()
    };
    Some(replica)
}
