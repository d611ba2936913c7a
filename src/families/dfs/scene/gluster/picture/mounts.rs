//! The mounts and the self-heal daemon: what each is doing, which bricks it reaches, and how its last command ended.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Label, Tally, Vote, VoteState};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::file::Set;
use super::{Moment, bricks, transaction};
use crate::protocol::gluster::monitor::Finished;
use crate::protocol::gluster::transaction::Goal;
use crate::protocol::gluster::{Answer, Error, Fop};
use crate::scene::gluster::facts::phase;
use crate::scene::gluster::roles;
use crate::scene::parts::{Note, card};

fn ids(moment: &Moment) -> impl Iterator<Item = NodeId> + use<> {
    (0..moment.options().mounts).map(NodeId)
}

pub(super) fn wide(moment: &Moment, sets: &[Set]) -> Vec<Block> {
    let options = moment.options();
    let one = |node| match sets {
        [set] if options.quorum && options.replica == 3 && options.mounts <= 2 => {
            mount(moment, node, 1).with(tally(moment, node, set).block().aside()).block()
        }
        _ => mount(moment, node, if options.mounts <= 2 { 1 } else { 2 })
            .with(reach(moment, node).text())
            .block(),
    };
    if options.mounts > 2 {
        vec![Block::row(ids(moment).map(one).collect()).gaps(6, 0).weight(16)]
    } else {
        ids(moment).map(|node| one(node).weight(4)).collect()
    }
}

pub(super) fn narrow(moment: &Moment, sets: &[Set]) -> Block {
    let one = |node| {
        let card = mount(moment, node, 2);
        if sets.len() == 1 { card.with(reach(moment, node).text()).block() } else { card.block() }
    };
    let mounts = Block::row(ids(moment).map(one).collect()).gaps(6, 0);
    let is_roomy = sets.len() <= 2 && moment.options().mounts <= 2;
    if is_roomy { Block::column(vec![healer(moment).aside(), mounts]) } else { summary(moment) }
}

/// One card for all mounts.
fn summary(moment: &Moment) -> Block {
    let (lang, count) = (moment.lang, moment.options().mounts);
    let busy = ids(moment).filter(|node| transaction(moment, *node).is_some()).count();
    let has_failed = |node: &NodeId| {
        let finished = moment.cluster.monitor().finished.get(node);
        finished.is_some_and(|finished| matches!(finished.answer, Answer::Failed(_)))
    };
    let harm = ids(moment).map(|node| result(moment, node)).find(|note| note.tone == Tone::Bad);
    let failed = harm.or_else(|| ids(moment).find(has_failed).map(|node| result(moment, node)));
    let status = failed.unwrap_or_else(|| Note::new(say!(lang, "{busy} busy", "{busy} 个忙碌"), Tone::Plain));
    let card = Card::new(ids(moment).map(Address::Node), say!(lang, "mounts: {count}", "{count} 个挂载点"));
    Block::row(vec![card.status(status.label, status.tone).block(), healer(moment)]).gaps(8, 0)
}

pub(super) fn healer(moment: &Moment) -> Block {
    let (lang, node) = (moment.lang, moment.options().healer());
    let title = label!(lang, "self-heal daemon", "自愈守护进程", "self-heal", "自愈进程");
    card(node, title, activity(moment, node)).style(CardStyle::Supporting).block()
}

fn mount(moment: &Moment, node: NodeId, lines: u8) -> Card {
    let title = roles::name(node, moment.options(), moment.lang);
    card(node, title, activity(moment, node)).with(result(moment, node).text().bold().lines(lines))
}

fn activity(moment: &Moment, node: NodeId) -> Note {
    let lang = moment.lang;
    let Some(active) = transaction(moment, node) else {
        return Note::new(word!(lang, "idle", "空闲"), Tone::Plain);
    };
    let (file, phase) = (active.file, moment.cluster.node(node).and_then(phase).unwrap_or_default());
    let label = match active.goal {
        _ if active.fop == Fop::BlockingLock => {
            label!(lang, "waits for the lock on {file}", "等待 {file} 的锁", "waiting", "等锁")
        }
        Goal::Read => label!(lang, "reading {file}", "正在读取 {file}", "reading", "读取中"),
        Goal::Write(text) => {
            label!(lang, "writing “{text}”: {phase}", "写入“{text}”：{phase}", "writing", "写入中")
        }
        Goal::Heal(_) => label!(lang, "healing {file}", "正在修复 {file}", "healing", "修复中"),
    };
    Note::new(label, Tone::Member)
}

fn result(moment: &Moment, node: NodeId) -> Note {
    let lang = moment.lang;
    let Some(&Finished { file, goal, answer, is_stale }) = moment.cluster.monitor().finished.get(&node)
    else {
        return Note::empty();
    };
    let (label, tone) = match (answer, goal) {
        (Answer::Failed(error), _) => {
            let cause = match error {
                Error::NoQuorum if moment.options().quorum && moment.options().replica == 2 => {
                    word!(lang, "no first brick", "缺首个 brick")
                }
                Error::NoQuorum => word!(lang, "too few bricks", "brick 不足"),
                Error::NoSource => word!(lang, "no trusted copy", "没有可信副本"),
                Error::SplitBrain => word!(lang, "split brain", "脑裂"),
                Error::Refused | Error::Invalid => word!(lang, "refused", "被拒绝"),
            };
            let label = match goal {
                Goal::Write(text) => label!(
                    lang,
                    "write “{text}” failed: {cause}",
                    "写入“{text}”失败：{cause}",
                    "write failed",
                    "写入失败"
                ),
                _ => label!(lang, "read failed: {cause}", "读取失败：{cause}", "read failed", "读取失败"),
            };
            // Refusing such a write is what keeps the copies consistent.
            let is_safeguard = matches!((goal, error), (Goal::Write(_), Error::NoQuorum | Error::NoSource));
            (label, if is_safeguard { Tone::Plain } else { Tone::Bad })
        }
        (Answer::Data(text), _) if is_stale => (
            label!(lang, "read “{text}”: outdated", "读到“{text}”：已过时", "stale read", "读到旧值"),
            Tone::Bad,
        ),
        (Answer::Data(text), _) if text.bytes().is_empty() => {
            (label!(lang, "found no file {file}", "未找到文件 {file}", "no file", "无此文件"), Tone::Plain)
        }
        (Answer::Data(text), _) => (
            label!(lang, "read “{text}” from {file}", "从 {file} 读到“{text}”", "read done", "已读取"),
            Tone::Good,
        ),
        (_, Goal::Write(text)) => (
            label!(
                lang,
                "wrote “{text}” to file “{file}”",
                "已把“{text}”写入文件“{file}”",
                "write done",
                "已写入"
            ),
            // A write that is part of a split brain is not a success.
            if moment.cluster.monitor().split.contains(&file) { Tone::Plain } else { Tone::Good },
        ),
        _ => (Label::default(), Tone::Plain),
    };
    Note::new(label, tone)
}

/// Whether a brick would respond to a mount now.
fn reaches(moment: &Moment, mount: NodeId, brick: NodeId) -> bool {
    let (cluster, from, to) = (moment.cluster, Address::Node(mount), Address::Node(brick));
    let is_serving = cluster.node(brick).is_some_and(|node| node.copy(Default::default()).is_some())
        && cluster.host(brick).is_some_and(|host| !host.paused);
    is_serving && cluster.network().is_open(from, to) && cluster.network().is_open(to, from)
}

fn reach(moment: &Moment, node: NodeId) -> Note {
    let all = moment.options().bricks(moment.cluster.setup().nodes).map(NodeId);
    let (count, total) = (all.clone().filter(|brick| reaches(moment, node, *brick)).count(), all.len());
    let label = label!(
        moment.lang,
        "reaches {count} of {total} bricks",
        "目前可达 {count}/{total} 个 brick",
        "reaches {count} of {total}",
        "可达 {count}/{total}"
    );
    Note::new(label, if count == 0 { Tone::Bad } else { Tone::Plain })
}

fn tally(moment: &Moment, node: NodeId, set: &Set) -> Tally {
    let lang = moment.lang;
    let reached: NodeSet = set.bricks.iter().filter(|brick| reaches(moment, node, *brick)).collect();
    let vote = |brick| {
        let number = bricks(moment, NodeSet::of(brick));
        let (state, note) = match moment.cluster.node(brick) {
            _ if reached.contains(brick) => (VoteState::Yes, word!(lang, "in reach", "可达")),
            None => (VoteState::No, word!(lang, "crashed", "已崩溃")),
            Some(_) => (VoteState::No, word!(lang, "cut off", "不可达")),
        };
        Vote {
            name: label!(lang, "brick {number}", "brick {number}", "{number}", "{number}"),
            state,
            note: Label::or(note, ""),
        }
    };
    Tally {
        title: Label::default(),
        votes: set.bricks.iter().map(vote).collect(),
        needed: 2,
        threshold: label!(lang, "a write needs 2", "写入需要 2 个", "needs 2", "需要 2 个"),
        tone: Tone::Member,
    }
}
