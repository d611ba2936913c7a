//! The keys that were lost with a disk.

use lamplight_protocol::NodeSet;
use lamplight_scene::moment::Moment;

use crate::protocol::store::Server;

/// The crashed nodes that would start without a key. The monitor learns of a lost disk only at that start.
pub(super) fn empty_disks(moment: &Moment<'_, Server>) -> NodeSet {
    let down = moment.node_ids().filter(|id| moment.cluster.node(*id).is_none());
    down.filter(|id| moment.state(*id).is_some_and(|node| node.data().len() == 0)).collect()
}

/// How many keys have an acknowledged write that is on no disk.
pub(super) fn lost_keys(moment: &Moment<'_, Server>) -> usize {
    moment.cluster.monitor().lost_keys(empty_disks(moment))
}
