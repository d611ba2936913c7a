//! What crashed nodes would recover from their disks.

use std::cell::RefCell;
use std::rc::Rc;

use lamplight_draw::frame::Durable;

use super::Lang;
use super::portray::Portray;
use crate::protocol::NodeId;
use crate::sim::Cluster;
use crate::sim::disk::Disk;

/// In larger clusters a node is too small to show its durable state, so its log is not replayed.
const DURABLE_NODES_MAX: u16 = 24;

#[derive(Debug)]
struct Recovered<P> {
    node: NodeId,
    disk: Disk,
    process: Rc<P>,
}

/// The last recovered process of each node. Recovery replays a whole log, which is too slow for every frame.
#[derive(Debug)]
pub(crate) struct RecoveryCache<P>(RefCell<Vec<Recovered<P>>>);

impl<P> Default for RecoveryCache<P> {
    fn default() -> Self {
        RecoveryCache(RefCell::default())
    }
}

impl<P: Portray> RecoveryCache<P> {
    pub(crate) fn crashed_nodes(&self, cluster: &Cluster<P>, lang: Lang) -> Vec<Durable> {
        let setup = cluster.setup();
        if setup.nodes > DURABLE_NODES_MAX {
            return Vec::new();
        }
        let durable = |node: NodeId| {
            let process = self.process(cluster, node)?;
            let portrait = process.durable_portrait(node, &setup.options, lang);
            let (badge, is_locked) = (process.badge(lang), process.is_locked());
            Some(Durable { node, figure: portrait.figure, tail: portrait.tail, badge, is_locked })
        };
        (0..setup.nodes)
            .map(NodeId)
            .filter(|node| cluster.node(*node).is_none())
            .filter_map(durable)
            .collect()
    }

    /// The process that would start from a node's disk. `None` if the node has never run.
    pub(crate) fn process(&self, cluster: &Cluster<P>, node: NodeId) -> Option<Rc<P>> {
        let disk = &cluster.host(node).filter(|host| host.life > 0)?.disk;
        let mut known = self.0.try_borrow_mut().ok()?;
        known.retain(|recovered| recovered.node != node || recovered.disk == *disk);
        if let Some(recovered) = known.iter().find(|recovered| recovered.node == node) {
            return Some(Rc::clone(&recovered.process));
        }
        let process = Rc::new(cluster.on_disk(node)?);
        known.push(Recovered { node, disk: disk.clone(), process: Rc::clone(&process) });
        Some(process)
    }
}
