//! The picture of GlusterFS: the mounts, above replica sets whose bricks show their copy of a file and whom they blame.

mod file;
mod headline;
mod mounts;
mod sets;

use file::Set;
use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Fill, Picture, Symbol, Text};
use lamplight_scene::{Portray, word};

use crate::protocol::gluster::transaction::Transaction;
use crate::protocol::gluster::{Gluster, Role};
use crate::scene::parts::spaced;

type Moment<'a> = lamplight_scene::moment::Moment<'a, Gluster>;

pub(super) fn picture(moment: &Moment) -> Picture {
    let options = moment.options();
    let lang = moment.lang;
    let sets: Vec<_> =
        (0..options.sets(moment.cluster.setup().nodes)).map(|set| Set::of(moment, set)).collect();
    let mut column =
        vec![Block::column(vec![mounts::row(moment, &sets), sets::row(moment, &sets)]).gaps(0, 130)];
    if !options.quorum {
        column.push(Text::new(word!(lang, "quorum off", "法定人数已关闭")).block());
    }
    let (text, tone) = headline::headline(moment, &sets);
    let good =
        if moment.shows("blame") { word!(lang, "source", "源") } else { word!(lang, "copy", "副本") };
    Picture::new(Block::column(column).gaps(0, 4))
        .headline(text, tone, Gluster::primer(lang))
        .explain(Symbol::Tile(Fill::Filled, Tone::Good), good)
        .explain(Symbol::Tile(Fill::Outlined, Tone::Good), word!(lang, "dirty", "脏"))
        .explain(Symbol::Tile(Fill::Filled, Tone::Bad), word!(lang, "blamed or stale", "待修复或过时"))
}

/// Cards of one width, so that the gaps of two rows line up and a wall fits through.
fn centered(cards: Vec<Block>) -> Block {
    let cards: Vec<_> = cards.into_iter().map(|card| card.width(200)).collect();
    Block::either(Block::row(cards.clone()).gaps(150, 0), spaced(cards))
}

/// A brick's number, from 1.
fn brick_number(moment: &Moment, brick: NodeId) -> String {
    brick.0.saturating_sub(moment.options().healer().0).to_string()
}

/// What a running mount or self-heal daemon is doing.
fn transaction<'a>(moment: &'a Moment, node: NodeId) -> Option<&'a Transaction> {
    match &moment.cluster.node(node)?.0 {
        Role::Mount(mount) => mount.transaction.as_ref(),
        Role::Healer(healer) => healer.transaction.as_ref(),
        Role::Brick(_) | Role::Lost => None,
    }
}
