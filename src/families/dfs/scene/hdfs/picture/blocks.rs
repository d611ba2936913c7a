//! Which blocks the picture shows, and how their replicas compare with the namespace.

use std::cmp::Reverse;

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedSet;
use lamplight_scene::picture::{Block, Slots};

use super::Moment;
use crate::protocol::hdfs::{BlockId, Chunk, Hdfs, NAME_NODE, Replica};

pub(super) const SHOWN_MAX: usize = 2;

pub(super) struct Shown {
    pub(super) id: BlockId,
    /// Its stamp, if it is in the namespace.
    pub(super) stamp: Option<u32>,
    pub(super) acknowledged: usize,
    /// It also counts acknowledged bytes that the namespace has dropped.
    pub(super) expected: usize,
    /// The good replicas that the NameNode knows, if it is running and the block is complete.
    pub(super) holders: Option<Vec<NodeId>>,
}

impl Shown {
    pub(super) fn count(&self) -> Option<usize> {
        self.holders.as_ref().map(Vec::len)
    }

    pub(super) fn is_stale(&self, replica: &Replica) -> bool {
        self.stamp.is_some_and(|stamp| replica.stamp < stamp)
    }

    /// The acknowledged bytes that a replica lacks, although its stamp is current.
    pub(super) fn lacks(&self, replica: &Replica) -> usize {
        let is_current = self.stamp.is_some_and(|stamp| replica.stamp >= stamp);
        if is_current { self.expected.saturating_sub(replica.chunks.len()) } else { 0 }
    }
}

pub(super) struct Blocks {
    /// Those in trouble, and otherwise the newest, in the order of their numbers.
    pub(super) shown: Vec<Shown>,
    pub(super) omitted: usize,
    pub(super) is_in_safe_mode: bool,
}

/// A crashed DataNode has what its disk holds.
pub(super) fn replica<'a>(moment: &'a Moment, node: NodeId, id: BlockId) -> Option<&'a Replica> {
    Some(&moment.state(node)?.data_node()?.stored.get(&id)?.replica)
}

fn replicas<'a>(moment: &'a Moment, id: BlockId) -> Vec<&'a Replica> {
    moment.node_ids().filter_map(|node| replica(moment, node, id)).collect()
}

impl Blocks {
    /// A place for each block side by side, so that a second block does not make a card higher.
    pub(super) fn row(&self, place: impl Fn(Option<&Shown>) -> Slots) -> Block {
        Block::row((0..self.shown.len().max(1)).map(|at| place(self.shown.get(at)).block()).collect())
            .gaps(10, 0)
    }

    pub(super) fn of(moment: &Moment) -> Blocks {
        let name_node = moment.state(NAME_NODE).and_then(Hdfs::name_node);
        let running = moment.cluster.node(NAME_NODE).and_then(Hdfs::name_node);
        let known =
            name_node.into_iter().flat_map(|node| node.files.values()).flat_map(|inode| &inode.blocks);
        let stored = moment.node_ids().filter_map(|node| moment.state(node)).flat_map(Hdfs::replicas);
        let mut ids = SortedSet::new();
        for id in known.map(|block| block.id).chain(stored.map(|replica| replica.id)) {
            ids.insert(id);
        }
        let describe = |&id: &BlockId| {
            let entry = name_node.and_then(|node| node.block(id));
            let complete = entry.filter(|(_, is_complete)| *is_complete);
            Shown {
                id,
                stamp: entry.map(|(block, _)| block.stamp),
                acknowledged: moment.cluster.monitor().acknowledged(id).into(),
                expected: moment.cluster.monitor().expected(id).into(),
                holders: running.zip(complete).map(|(node, (block, _))| node.holders(block)),
            }
        };
        let mut shown: Vec<_> = ids.iter().map(describe).collect();
        shown.sort_by_cached_key(|block| {
            let is_bad = |replica: &Replica| {
                block.is_stale(replica) || block.lacks(replica) > 0 || !Chunk::are_intact(&replica.chunks)
            };
            let is_sparse = block.count().is_some_and(|count| count < moment.options().replication.into());
            let is_troubled = is_sparse || replicas(moment, block.id).into_iter().any(is_bad);
            Reverse((block.stamp.is_some(), block.count() == Some(0), is_troubled, block.id))
        });
        shown.truncate(SHOWN_MAX);
        shown.sort_by_key(|block| block.id);
        let is_in_safe_mode = running.is_some_and(|node| node.safe_mode.is_some());
        Blocks { omitted: ids.len() - shown.len(), shown, is_in_safe_mode }
    }
}
