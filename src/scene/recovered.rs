//! The durable state of crashed nodes, for the stage.

use lamplight_draw::frame::Durable;

use super::Lang;
use super::portray::Portray;
use crate::protocol::NodeId;
use crate::sim::Cluster;
use crate::sim::disk::Disk;

/// In larger clusters a node is too small to show its durable state, so its log is not replayed.
const DURABLE_NODES_MAX: u16 = 24;

/// The last recovered state of each node. Recovery replays a whole log, which is too slow for every frame.
#[derive(Debug, Default)]
pub(crate) struct RecoveryCache(Vec<(Disk, Lang, Durable)>);

impl RecoveryCache {
    pub(crate) fn crashed_nodes<P: Portray>(&mut self, cluster: &Cluster<P>, lang: Lang) -> Vec<Durable> {
        let nodes = cluster.setup().nodes;
        if nodes > DURABLE_NODES_MAX {
            return Vec::new();
        }
        let down = (0..nodes).map(NodeId).filter(|node| cluster.node(*node).is_none());
        down.filter_map(|node| self.recover(cluster, node, lang)).collect()
    }

    fn recover<P: Portray>(&mut self, cluster: &Cluster<P>, node: NodeId, lang: Lang) -> Option<Durable> {
        let disk = &cluster.host(node).filter(|host| host.life > 0)?.disk;
        self.0.retain(|(read, language, state)| state.node != node || (read == disk && *language == lang));
        if let Some((.., state)) = self.0.iter().find(|(.., state)| state.node == node) {
            return Some(state.clone());
        }
        let process = cluster.on_disk(node)?;
        let portrait = process.durable_portrait(node, &cluster.setup().options, lang);
        let (badge, is_locked) = (process.badge(lang), process.is_locked());
        let state = Durable { node, figure: portrait.figure, tail: portrait.tail, badge, is_locked };
        self.0.push((disk.clone(), lang, state.clone()));
        Some(state)
    }
}
