//! Replica sets, with a card for each brick: its copy of the file, its lock, and the bricks that it blames.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Content, Fill, Label, Part, Slots, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::file::{File, Set};
use super::{Moment, brick_number, centered, transaction};
use crate::protocol::gluster::{Gluster, Role, placement_hash};
use crate::scene::gluster::copies::{blamed, copy_text};
use crate::scene::parts::{padded, slot};

pub(super) fn row(moment: &Moment, sets: &[Set]) -> Block {
    let cards = |set: &Set| Vec::from_iter(set.bricks.iter().map(|node| brick(moment, set, node).width(200)));
    if let [set] = sets {
        // The third brick goes between the others, so that one wall can cut off either of them with its mount.
        let mut cards = cards(set);
        if let [_, second, third] = cards.as_mut_slice() {
            std::mem::swap(second, third);
        }
        if cards.len() == 2 {
            cards.insert(1, Part::Space.into());
        }
        return centered(cards);
    }
    let zone = |set| {
        let zone = Card::new([], title(moment, set, sets.len() as u16)).style(CardStyle::Zone);
        zone.with(Block::row(cards(set)).gaps(6, 0)).block()
    };
    Block::wrap(300, sets.iter().map(zone).collect())
}

/// The set's range of hashes, and where its file falls.
fn title(moment: &Moment, set: &Set, sets: u16) -> Label {
    let number = set.number + 1;
    if !moment.shows("hashes") {
        return say!(moment.lang, "set {number}", "副本集 {number}").into();
    }
    let from = set.number * 100 / sets;
    let to = number * 100 / sets;
    let range = say!(moment.lang, "set {number} · hash {from}–{to}%", "副本集 {number} · 哈希 {from}–{to}%");
    let Some(File { name, .. }) = set.file else { return range.into() };
    let hash = (u64::from(placement_hash(name.bytes())) * 100) >> 32;
    Label::or(format!("{range} · {name} {hash}%"), range)
}

fn brick(moment: &Moment, set: &Set, node: NodeId) -> Block {
    let options = moment.options();
    let lang = moment.lang;
    let file = set.file.as_ref();
    let header = match file {
        _ if options.is_arbiter(node) => word!(lang, "arbiter", "仲裁").into(),
        Some(File { name, .. }) if set.files > 1 => {
            Label::or(format!("{name} (1/{})", set.files), name.to_string())
        }
        Some(File { name, .. }) => name.to_string().into(),
        None => Label::default(),
    };
    let copy = slot(header, content(moment, file, node));
    let lock = file.and_then(|file| lock(moment, file, node)).unwrap_or_else(|| slot("", Content::Nothing));
    let targets =
        file.and_then(|file| file.copy(node)).map_or(NodeSet::EMPTY, |copy| blamed(node, copy, options));
    let blame = |other: NodeId| {
        let usual = Label::or(moment.names().of(other), brick_number(moment, other));
        Tile::new(moment.name_or(other, usual), Fill::Filled, Tone::Contender)
    };
    let blames = Slots { width: 76, ..padded(usize::from(options.replica) - 1, targets.iter().map(blame)) };
    Card::new([Address::Node(node)], moment.name(node))
        .with(Block::row(vec![copy.block().weight(2), moment.part("locks", lock.block())]).gaps(4, 0))
        .with(moment.part("blame", blames.titled(word!(lang, "blames", "标记待修复")).block()))
        .block()
}

fn content(moment: &Moment, file: Option<&File>, node: NodeId) -> Option<Tile> {
    let lang = moment.lang;
    if matches!(moment.state(node), Some(Gluster(Role::Lost))) {
        return Some(Tile::new(
            label!(lang, "disk lost", "磁盘丢失", "lost", "丢失"),
            Fill::Solid,
            Tone::Bad,
        ));
    }
    let file = file?;
    let copy = file.copy(node)?;
    let is_bad = file.is_outdated(moment, node) || file.blamed(moment).contains(node);
    let (text, tone) = if moment.options().is_arbiter(node) {
        (label!(lang, "metadata only", "只存元数据", "–", "–"), Tone::Plain)
    } else if copy.content.text.bytes().is_empty() && copy.dirty == 0 && !is_bad {
        return None;
    } else {
        (copy.content.text.to_string().into(), Tone::Good)
    };
    let fill = if copy.dirty > 0 { Fill::Outlined } else { Fill::Filled };
    Some(Tile::new(text, fill, if is_bad { Tone::Bad } else { tone }).hint(copy_text(copy, lang)))
}

/// A padlock below its holder, or below the number of requests that wait for it.
fn lock(moment: &Moment, file: &File, node: NodeId) -> Option<Slots> {
    let Role::Brick(brick) = &moment.cluster.node(node)?.0 else { return None };
    let lang = moment.lang;
    let (id, waiters) = brick.lock(file.name)?;
    let holder =
        moment.node_ids().find(|node| transaction(moment, *node).is_some_and(|active| active.id == id));
    let holder =
        holder.map_or_else(|| Label::from(word!(lang, "locked", "已加锁")), |node| moment.name(node));
    let header = match waiters.len() {
        0 => holder.clone(),
        count => label!(lang, "{count} waiting", "{count} 个等锁", "+{count}", "+{count}"),
    };
    Some(slot(header, Content::Lock(Tone::Member, holder.text)))
}
