//! The mounts, each with its command and the bricks that it reaches, and the self-heal daemon.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Fill, Label, Slots, Tile};
use lamplight_scene::{Lang, Portray, word};
use lamplight_sim::Address;

use super::file::Set;
use super::{Moment, brick_number, centered, transaction};
use crate::protocol::Word;
use crate::protocol::gluster::monitor::Finished;
use crate::protocol::gluster::transaction::Goal;
use crate::protocol::gluster::{Answer, Error, Gluster};
use crate::scene::gluster::facts::phase;
use crate::scene::parts::{padded, slot};

pub(super) fn row(moment: &Moment, sets: &[Set]) -> Block {
    let options = moment.options();
    let mount = |node: NodeId| {
        let card = Card::new([Address::Node(node)], moment.name(node));
        let card = card.with(command(moment, node));
        match sets {
            [set] => card.with(moment.part("reach", quorum(moment, node, set).block().aside())).block(),
            _ => card.block(),
        }
    };
    let title = label!(moment.lang, "self-heal daemon", "自愈守护进程", "self-heal", "自愈进程");
    let healer = Card::new([Address::Node(options.healer())], title).style(CardStyle::Supporting);
    let mut cards: Vec<_> = (0..options.mounts).map(NodeId).map(mount).collect();
    cards.insert(cards.len().div_ceil(2), healer.with(command(moment, options.healer())).block());
    if options.mounts > 2 { Block::wrap(96, cards) } else { centered(cards) }
}

/// The current command, or else how the last one ended.
fn command(moment: &Moment, node: NodeId) -> Slots {
    let lang = moment.lang;
    if let Some(active) = transaction(moment, node) {
        let text = match active.goal {
            Goal::Write(text) => text.to_string(),
            Goal::Read => "?".to_owned(),
            Goal::Heal(_) => moment.cluster.node(node).and_then(phase).unwrap_or_default().to_owned(),
        };
        return slot(
            header(active.goal, active.file, lang),
            Some(Tile::new(text, Fill::Outlined, Tone::Member)),
        );
    }
    match moment.cluster.monitor().finished.get(&node) {
        Some(last) => slot(header(last.goal, last.file, lang), Some(result(last, lang))),
        None => slot("", None),
    }
}

fn header(goal: Goal, file: Word, lang: Lang) -> Label {
    match goal {
        Goal::Read => label!(lang, "read {file}", "读取 {file}", "read", "读取"),
        Goal::Write(_) => label!(lang, "write {file}", "写入 {file}", "write", "写入"),
        Goal::Heal(_) => label!(lang, "heal {file}", "修复 {file}", "heal", "修复"),
    }
}

fn result(last: &Finished, lang: Lang) -> Tile {
    let text: Label = match (last.answer, last.goal) {
        (Answer::Failed(Error::NoQuorum), _) => word!(lang, "no quorum", "brick 不足").into(),
        (Answer::Failed(Error::NoSource), _) => word!(lang, "no source", "没有源").into(),
        (Answer::Failed(Error::SplitBrain), _) => word!(lang, "split brain", "脑裂").into(),
        (Answer::Data(text), _) if text.bytes().is_empty() => word!(lang, "no file", "无此文件").into(),
        (Answer::Data(text), _) => text.to_string().into(),
        (Answer::Written, Goal::Write(text)) => format!("{text} ✓").into(),
        _ => word!(lang, "refused", "被拒绝").into(),
    };
    let (fill, tone) = match (last.answer, last.goal) {
        // Refusing such a write is what keeps the copies consistent.
        (Answer::Failed(Error::NoQuorum | Error::NoSource), Goal::Write(_)) => (Fill::Solid, Tone::Plain),
        (Answer::Failed(_), _) => (Fill::Solid, Tone::Bad),
        _ if last.is_stale => (Fill::Solid, Tone::Bad),
        _ => (Fill::Filled, Tone::Member),
    };
    Tile::new(text, fill, tone).hint(Gluster::answer_text(&last.answer, &lang))
}

/// Whether a brick would respond to a mount now.
pub(super) fn reaches(moment: &Moment, mount: NodeId, brick: NodeId) -> bool {
    let cluster = moment.cluster;
    let from = Address::Node(mount);
    let to = Address::Node(brick);
    let is_serving = cluster.node(brick).is_some_and(|node| node.copy(Default::default()).is_some())
        && cluster.host(brick).is_some_and(|host| !host.paused);
    is_serving && cluster.network().is_open(from, to) && cluster.network().is_open(to, from)
}

/// The bricks within reach. Each is outlined while the mount waits for its reply.
fn quorum(moment: &Moment, node: NodeId, set: &Set) -> Slots {
    let options = moment.options();
    let active = transaction(moment, node);
    let reached: NodeSet = set.bricks.iter().filter(|brick| reaches(moment, node, *brick)).collect();
    let tile = |brick: NodeId| {
        let is_awaited = active.is_some_and(|active| active.awaited.contains(brick));
        let fill = if is_awaited { Fill::Outlined } else { Fill::Filled };
        let name = moment.name_or(brick, brick_number(moment, brick));
        Tile::new(name, fill, Tone::Member).hint(moment.names().of(brick))
    };
    let mut slots = padded(options.replica.into(), reached.iter().map(tile));
    // Of two bricks, only the first counts toward the quorum.
    if options.replica == 2 && !options.is_quorum(reached) {
        slots.slots.reverse();
    }
    slots.threshold =
        options.quorum.then(|| (options.replica - 1, word!(moment.lang, "quorum", "法定人数").into()));
    slots.titled(word!(moment.lang, "reaches", "可达"))
}
