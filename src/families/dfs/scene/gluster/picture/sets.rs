//! Replica sets: a card for each brick where there is room, and otherwise a table for each set.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Fill, Label, Lane, Lanes, Text, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::file::{File, Set};
use super::{Moment, bricks, transaction};
use crate::protocol::gluster::{Gluster, Role, placement_hash};
use crate::scene::gluster::grid::{blamed, copy_text};
use crate::scene::parts::{Note, card, inset, rows_of, spaced};

pub(super) fn wide(moment: &Moment, sets: &[Set]) -> Block {
    match sets {
        [set] if set.bricks.len() == 2 => inset(zone(moment, set, 2), 5),
        [set] => zone(moment, set, 2),
        [_, _] => Block::row(sets.iter().map(|set| zone(moment, set, 20)).collect()),
        _ => rows_of(sets.len(), sets.iter().map(|set| table(moment, set)).collect()),
    }
}

pub(super) fn narrow(moment: &Moment, sets: &[Set]) -> Block {
    match sets {
        [set] => zone(moment, set, 20),
        _ => rows_of(2, sets.iter().map(|set| table(moment, set)).collect()),
    }
}

fn title(moment: &Moment, set: &Set) -> Label {
    let (lang, number, sets) =
        (moment.lang, set.number + 1, moment.options().sets(moment.cluster.setup().nodes));
    let Some(File { name, .. }) = set.file else {
        return label!(lang, "replica set {number}", "副本集 {number}", "set {number}", "副本集 {number}");
    };
    let others = match set.files {
        0 | 1 => String::new(),
        files => say!(lang, " (1 of {files})", "（共 {files} 个）"),
    };
    if sets == 1 {
        return label!(
            lang,
            "GlusterFS bricks (storage servers) with copies of file “{name}”{others}",
            "GlusterFS brick（存储服务器）上文件“{name}”的副本{others}",
            "storage servers · file “{name}”",
            "存储服务器 · 文件“{name}”"
        );
    }
    label!(
        lang,
        "replica set {number} · file {name}{others}",
        "副本集 {number} · 文件 {name}{others}",
        "set {number}: {name}",
        "集 {number}：{name}"
    )
}

/// Why the file is in this set, if there are several.
fn placement(moment: &Moment, set: &Set) -> Option<Block> {
    let (lang, sets) = (moment.lang, moment.options().sets(moment.cluster.setup().nodes));
    let (from, to) = (set.number * 100 / sets, (set.number + 1) * 100 / sets);
    let label = match set.file {
        None => label!(
            lang,
            "takes hashes {from}–{to}%",
            "负责哈希 {from}–{to}%",
            "hashes {from}–{to}%",
            "哈希 {from}–{to}%"
        ),
        Some(File { name, .. }) => {
            let hash = (u64::from(placement_hash(name.bytes())) * 100) >> 32;
            label!(
                lang,
                "takes hashes {from}–{to}%; the name “{name}” hashes to {hash}%",
                "负责哈希 {from}–{to}%；文件名“{name}”的哈希为 {hash}%",
                "hash {hash} in {from}–{to}",
                "哈希 {hash} ∈ {from}–{to}"
            )
        }
    };
    (sets > 1).then(|| Text::new(label).block().aside())
}

/// `weight` is a brick's width, in spaces between bricks.
fn zone(moment: &Moment, set: &Set, weight: u8) -> Block {
    let cards = set.bricks.iter().map(|node| brick(moment, set.file.as_ref(), node).weight(weight));
    let mut zone = Card::new([], title(moment, set)).style(CardStyle::Zone);
    zone.body.extend(placement(moment, set));
    let verdict = set.explanation(moment).unwrap_or_else(|| set.verdict(moment));
    zone.with(Block::column(vec![spaced(cards), verdict.text().bold().centered().block()]).gaps(0, 10))
        .block()
}

fn brick(moment: &Moment, file: Option<&File>, node: NodeId) -> Block {
    let (lang, number) = (moment.lang, bricks(moment, NodeSet::of(node)));
    let title = say!(lang, "brick {number}", "brick {number}");
    let lane = Lane::new(None, "", vec![file.and_then(|file| content(moment, file, node))]);
    let lanes = Lanes { columns: vec![String::new()], rows: vec![lane], tile_width: 68, ..Lanes::default() };
    let blame = file.and_then(|file| accusation(moment, file, node)).unwrap_or_else(Note::empty);
    let lock = file.and_then(|file| lock(moment, file, node)).unwrap_or_else(Note::empty);
    let lines = Block::column(vec![blame.text().block(), lock.text().block()]).gaps(0, 0);
    card(node, title, status(moment, file, node)).with(lanes).with(lines).block()
}

fn table(moment: &Moment, set: &Set) -> Block {
    let lane = |node| {
        let file = set.file.as_ref();
        let targets = file.and_then(|file| Some(blamed(node, file.copy(node)?, moment.options())));
        let blame = Tile::new(bricks(moment, targets.unwrap_or(NodeSet::EMPTY)), Fill::Bare, Tone::Plain);
        let tiles = vec![file.and_then(|file| content(moment, file, node)), Some(blame)];
        let number = bricks(moment, NodeSet::of(node));
        // A blamed copy is red whether or not its brick is running.
        let cross = if moment.cluster.node(node).is_none() { " ×" } else { "" };
        Lane::new(Some(Address::Node(node)), Label::or(format!("{number}{cross}"), number), tiles)
    };
    let lanes = Lanes {
        axis: word!(moment.lang, "brick", "brick").into(),
        columns: vec![say!(moment.lang, "copy", "副本"), say!(moment.lang, "blames", "标记")],
        rows: set.bricks.iter().map(lane).collect(),
        name_width: 38,
        tile_width: 48,
        ..Lanes::default()
    };
    let mut card =
        Card::new(set.bricks.iter().map(Address::Node), title(moment, set)).with(set.verdict(moment).text());
    card.body.extend(placement(moment, set));
    card.with(lanes).block()
}

fn is_outdated(moment: &Moment, file: &File, node: NodeId) -> bool {
    let copy = file.copy(node).filter(|_| !moment.options().is_arbiter(node));
    copy.is_some_and(|copy| moment.cluster.monitor().is_replaced(file.name, copy))
}

fn content(moment: &Moment, file: &File, node: NodeId) -> Option<Tile> {
    let (lang, copy) = (moment.lang, file.copy(node)?);
    let is_bad = is_outdated(moment, file, node) || !file.accusers(moment, node).is_empty();
    let fill = if copy.dirty > 0 { Fill::Outlined } else { Fill::Filled };
    let tile = if moment.options().is_arbiter(node) {
        Tile::new(
            label!(lang, "arbiter: no data", "仲裁：不存数据", "arbiter", "仲裁"),
            Fill::Bare,
            Tone::Plain,
        )
    } else if copy.content.text.bytes().is_empty() {
        Tile::new(
            label!(lang, "no file", "无文件", "none", "无"),
            Fill::Bare,
            if is_bad { Tone::Bad } else { Tone::Plain },
        )
    } else {
        let text = copy.content.text.to_string();
        Tile::new(Label::or(format!("“{text}”"), text), fill, if is_bad { Tone::Bad } else { Tone::Good })
    };
    Some(tile.hint(copy_text(copy, lang)))
}

fn status(moment: &Moment, file: Option<&File>, node: NodeId) -> Note {
    let lang = moment.lang;
    if matches!(moment.state(node), Some(Gluster(Role::Lost))) {
        return Note::new(word!(lang, "disk lost", "磁盘丢失"), Tone::Bad);
    }
    let Some(file) = file else { return Note::empty() };
    let accusers = file.accusers(moment, node);
    let (s, accusers) = (plural(accusers.iter().count()), bricks(moment, accusers));
    if !accusers.is_empty() {
        Note::new(
            label!(lang, "blamed by brick{s} {accusers}", "被 brick {accusers} 标记", "blamed", "待修复"),
            Tone::Bad,
        )
    } else if is_outdated(moment, file, node) {
        Note::new(
            label!(lang, "outdated, but not blamed", "已过时，却未被标记", "outdated", "已过时"),
            Tone::Bad,
        )
    } else if file.sources.contains(node) {
        Note::new(word!(lang, "trusted", "可信"), Tone::Good)
    } else if moment.options().is_arbiter(node) {
        Note::new(label!(lang, "metadata only", "只存元数据", "no data", "不存数据"), Tone::Plain)
    } else {
        Note::empty()
    }
}

fn accusation(moment: &Moment, file: &File, node: NodeId) -> Option<Note> {
    let (lang, targets) = (moment.lang, blamed(node, file.copy(node)?, moment.options()));
    let (others, s) = (bricks(moment, targets), plural(targets.iter().count()));
    let short = match Vec::from_iter(targets.iter()).as_slice() {
        [_] => say!(lang, "blames #{others}", "标记 {others} 号"),
        [_, _] => say!(lang, "blames {others}", "标记 {others}"),
        _ => say!(lang, "blames all", "标记全部"),
    };
    let label =
        Label::or(say!(lang, "says brick{s} {others} missed a write", "称 brick {others} 错过了写入"), short);
    (!others.is_empty()).then(|| Note::new(label, Tone::Plain))
}

fn lock(moment: &Moment, file: &File, node: NodeId) -> Option<Note> {
    let Role::Brick(brick) = &moment.cluster.node(node)?.0 else { return None };
    let (lang, (id, waiters)) = (moment.lang, brick.lock(file.name)?);
    let holder =
        moment.node_ids().find(|node| transaction(moment, *node).is_some_and(|active| active.id == id));
    let by = match holder {
        Some(node) if node == moment.options().healer() => say!(lang, " for healing", "（修复）"),
        Some(node) => say!(lang, " by mount {}", "（挂载点 {}）", node.0 + 1),
        None => say!(lang, ", not yet released", "，尚未释放"),
    };
    let label = match waiters.len() {
        0 => label!(lang, "locked{by}", "已加锁{by}", "locked", "已加锁"),
        count => label!(
            lang,
            "locked{by}; {count} waiting",
            "已加锁{by}，{count} 个在等",
            "{count} waiting",
            "{count} 个等锁"
        ),
    };
    Some(Note::new(label, Tone::Member))
}
