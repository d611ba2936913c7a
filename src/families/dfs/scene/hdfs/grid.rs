//! One row for each of the newest blocks, with its replica on each DataNode.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::{SortedMap, SortedSet};
use lamplight_scene::grid::{Grid, GridKey, GridRow, KeyStyle};
use lamplight_scene::model::Tone;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

use crate::describe::hdfs::replica_text;
use crate::protocol::hdfs::{BlockId, Chunk, Hdfs, NAME_NODE, Record, Replica, ReplicaState};
use crate::scene::{cell, records};

const ROWS: usize = 3;

/// A crashed DataNode shows what its disk holds.
fn replicas(cluster: &Cluster<Hdfs>, id: NodeId) -> SortedMap<BlockId, Replica> {
    let (mut replicas, node) = (SortedMap::new(), cluster.node(id));
    let in_memory = |node: &Hdfs| node.replicas().cloned().map(Record::Replica).collect();
    for record in node.map_or_else(|| records(cluster, id), in_memory) {
        match record {
            Record::Replica(replica) => drop(replicas.insert(replica.id, replica)),
            Record::Deleted(block) => drop(replicas.remove(&block)),
            _ => {}
        }
    }
    replicas
}

pub(super) fn grid(cluster: &Cluster<Hdfs>, lang: Lang) -> Grid {
    let name_node = cluster.node(NAME_NODE).and_then(Hdfs::name_node);
    let nodes = cluster.setup().options.data_nodes(cluster.setup().nodes).map(NodeId);
    let columns: Vec<_> = nodes.map(|id| (id, replicas(cluster, id))).collect();
    let mut ids = SortedSet::new();
    let known = name_node.into_iter().flat_map(|node| node.files.values()).flat_map(|inode| &inode.blocks);
    for id in known.map(|block| &block.id).chain(columns.iter().flat_map(|(_, replicas)| replicas.keys())) {
        ids.insert(*id);
    }
    let row = |id: &BlockId| {
        let stamp = name_node.and_then(|node| node.block(*id)).map(|(block, _)| block.stamp);
        let cells = columns.iter().map(|(node, replicas)| {
            let replica = replicas.get(id)?;
            let (mut text, mut hint) = (Chunk::text(&replica.chunks), replica_text(replica, lang));
            if stamp.is_some_and(|stamp| stamp != replica.stamp) {
                text += &format!(" {}", replica.stamp);
            }
            let is_stale = stamp.is_some_and(|stamp| replica.stamp < stamp);
            let tone = match replica.state {
                _ if cluster.node(*node).is_none() => Tone::Absent,
                _ if is_stale || !Chunk::are_intact(&replica.chunks) => Tone::Bad,
                ReplicaState::WaitingForRecovery => Tone::Contender,
                _ => Tone::Member,
            };
            if is_stale {
                hint += &say!(lang, ", stale", "，已过时");
            }
            Some(cell(text, tone, replica.state == ReplicaState::Finalized, hint))
        });
        GridRow::new(&stamp.map_or(id.to_string(), |stamp| format!("{id} {stamp}")), cells.collect())
    };
    let mut rows: Vec<_> = ids.iter().skip(ids.len().saturating_sub(ROWS)).map(row).collect();
    rows.resize(ROWS, GridRow::new("", vec![None; columns.len()]));
    Grid::new(columns.iter().map(|(id, _)| id.to_string()).collect(), rows, keys(lang))
}

fn keys(lang: Lang) -> Vec<GridKey> {
    vec![
        GridKey::new(
            "RBW",
            word!(lang, "A replica that is being written", "正在写入的副本"),
            KeyStyle::Hollow,
            Tone::Member,
        ),
        GridKey::new(
            word!(lang, "finalized", "已定稿"),
            word!(lang, "A replica whose length is fixed", "长度已确定的副本"),
            KeyStyle::Filled,
            Tone::Member,
        ),
        GridKey::new(
            "RWR",
            word!(lang, "A replica that is waiting to be recovered after a restart", "重启后等待恢复的副本"),
            KeyStyle::Hollow,
            Tone::Contender,
        ),
        GridKey::new(
            word!(lang, "stale or corrupt", "过时或损坏"),
            word!(
                lang,
                "Its stamp is below the NameNode's, or it fails its checksum",
                "世代戳小于 NameNode 的记录，或校验和不符"
            ),
            KeyStyle::Hollow,
            Tone::Bad,
        ),
    ]
}
