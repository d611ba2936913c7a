//! What the pictures of both file systems share.

use lamplight_protocol::NodeId;
use lamplight_scene::names::{Names, sentence, with_article};
use lamplight_scene::picture::{Block, Content, Label, Part, Slots, Tile};
use lamplight_scene::{Lang, word};

/// A sentence around a node's name, which has its article.
pub(super) fn about(names: &dyn Names, node: NodeId, write: impl Fn(&str) -> String) -> String {
    sentence(names, &|names| write(&with_article(node.into(), names)))
}

pub(super) fn comma(lang: Lang) -> &'static str {
    word!(lang, ", ", "、")
}

/// Blocks side by side, with room for messages between them that grows with the stage. A space has the weight 1.
pub(super) fn spaced(blocks: impl IntoIterator<Item = Block>) -> Block {
    let blocks = blocks.into_iter().flat_map(|block| [Part::Space.into(), block]).skip(1);
    Block::row(blocks.collect()).gaps(0, 0)
}

/// One box below its header.
pub(super) fn slot(header: impl Into<Label>, content: impl Into<Content>) -> Slots {
    Slots::new(120, [content.into().under(header)])
}

/// The tiles, followed by empty boxes up to `count`.
pub(super) fn padded(count: usize, tiles: impl IntoIterator<Item = Tile>) -> Slots {
    let mut slots = Slots::new(36, tiles.into_iter().map(|tile| Content::Tile(tile).into()));
    slots.slots.resize(count.max(slots.slots.len()), Content::Empty.into());
    slots
}
