//! The NameNode's card: the DataNodes on which it believes each block to be.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Fill, Slots, Tile};
use lamplight_scene::say;
use lamplight_sim::Address;

use super::blocks::{Blocks, Shown};
use super::{Moment, data_node_number, stamped};
use crate::protocol::hdfs::{Hdfs, NAME_NODE, Role};
use crate::scene::parts::padded;

pub(super) fn card(moment: &Moment, blocks: &Blocks) -> Block {
    let lang = moment.lang;
    let (status, tone) = match moment.state(NAME_NODE) {
        Some(Hdfs(Role::Lost)) => (say!(lang, "disk lost", "磁盘丢失"), Tone::Bad),
        _ if blocks.is_in_safe_mode => (say!(lang, "safe mode", "安全模式"), Tone::Contender),
        _ if blocks.omitted > 0 => {
            (say!(lang, "{} blocks", "共 {} 个块", blocks.shown.len() + blocks.omitted), Tone::Plain)
        }
        _ => (say!(lang, "locations", "块的位置"), Tone::Plain),
    };
    let empty = || padded(moment.options().replication.into(), []).titled("");
    let row = blocks.row(|block| block.and_then(|block| locations(moment, block)).unwrap_or_else(empty));
    Card::new([Address::Node(NAME_NODE)], "NameNode").status(status, tone).with(row).block().width(210)
}

/// A box for each replica that the block should have.
fn locations(moment: &Moment, block: &Shown) -> Option<Slots> {
    let mut files = moment.state(NAME_NODE)?.name_node()?.files.values();
    let open = files.find(|inode| inode.under_construction().is_some_and(|open| open.id == block.id));
    let (nodes, fill, tone) = match open {
        Some(inode) => (inode.pipeline.as_slice(), Fill::Outlined, Tone::Plain),
        None => (block.holders.as_deref().unwrap_or_default(), Fill::Filled, Tone::Member),
    };
    let tiles = nodes.iter().map(|&node| {
        let name = moment.name_or(node, data_node_number(moment, node));
        Tile::new(name, fill, tone).hint(moment.names().of(node))
    });
    Some(padded(moment.options().replication.into(), tiles).titled(stamped(moment, block.id, block.stamp?)))
}
