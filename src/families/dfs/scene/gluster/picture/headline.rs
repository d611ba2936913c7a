//! The most important fact about the volume: harm, then what holds up a mount, then the least healthy file.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::names::{Names, sentence};
use lamplight_scene::say;

use super::file::{File, Health, Set};
use super::mounts::reaches;
use super::{Moment, brick_number, transaction};
use crate::protocol::gluster::transaction::Goal;
use crate::protocol::gluster::{Answer, Error, Fop};
use crate::scene::list;
use crate::scene::parts::{about, comma};

pub(super) fn headline(moment: &Moment, sets: &[Set]) -> (String, Tone) {
    let lang = moment.lang;
    let file = sets.iter().filter_map(|set| set.file.as_ref()).max_by_key(|file| file.health);
    let split = file.filter(|file| file.health == Health::Split).map(|file| &file.name);
    if let Some(name) = moment.cluster.monitor().split.first().or(split) {
        let text = if moment.options().quorum || moment.options().break_rules != Default::default() {
            say!(lang, "Split brain leaves no copy of {name} to trust.", "{name} 发生脑裂，没有可信的副本。")
        } else {
            say!(
                lang,
                "Split brain: with no quorum required, {name} took conflicting writes.",
                "脑裂：不要求法定人数，{name} 接受了冲突的写入。"
            )
        };
        return (text, Tone::Bad);
    }
    let mut mounts = (0..moment.options().mounts).map(NodeId);
    mounts
        .clone()
        .find_map(|mount| obstacle(moment, mount))
        .or_else(|| blame(moment, file?))
        .or_else(|| mounts.find_map(|mount| write(moment, mount)))
        .or_else(|| file.map(|file| agreement(moment, file, sets.iter().map(|set| set.files).sum())))
        .unwrap_or_else(|| (say!(lang, "The bricks store no files.", "各 brick 上没有文件。"), Tone::Plain))
}

fn obstacle(moment: &Moment, mount: NodeId) -> Option<(String, Tone)> {
    let lang = moment.lang;
    if let Some(active) = transaction(moment, mount).filter(|active| active.fop == Fop::BlockingLock) {
        let text = about(moment.names(), mount, |mount| {
            say!(lang, "{mount} waits for the lock on {}.", "{mount} 在等待 {} 的锁。", active.file)
        });
        return Some((text, Tone::Plain));
    }
    let last = moment.cluster.monitor().finished.get(&mount)?;
    if last.is_stale {
        let text = about(moment.names(), mount, |mount| {
            say!(lang, "{mount}'s last read returned stale data.", "{mount} 上次读到了过时的数据。")
        });
        return Some((text, Tone::Bad));
    }
    let set = moment.options().set_of(last.file, moment.cluster.setup().nodes);
    let reached: NodeSet = set.iter().filter(|brick| reaches(moment, mount, *brick)).collect();
    (last.answer == Answer::Failed(Error::NoQuorum) && !moment.options().is_quorum(reached)).then(|| {
        let text = about(moment.names(), mount, |mount| {
            say!(
                lang,
                "Without a quorum, {mount} cannot use {}.",
                "{mount} 达不到法定人数，无法访问 {}。",
                last.file
            )
        });
        (text, Tone::Plain)
    })
}

fn blame(moment: &Moment, file: &File) -> Option<(String, Tone)> {
    let lang = moment.lang;
    let options = moment.options();
    let name = file.name;
    let blamed = Some(file.blamed(moment)).filter(|blamed| !blamed.is_empty())?;
    let is_up = |brick| moment.cluster.node(brick).is_some();
    let is_guarded = options.quorum
        && options.break_rules == Default::default()
        && file.copies.iter().any(|(arbiter, copy)| {
            options.is_arbiter(*arbiter)
                && blamed.iter().any(|brick| is_up(brick) && copy.blames(brick, options))
        });
    let text = match file.sources.iter().any(is_up) {
        true => sentence(moment.names(), &|names| {
            let who = subject(moment, blamed, names);
            match blamed.len() {
                1 => say!(lang, "{who} is blamed for missing a write.", "{who} 因错过写入被标记为待修复。"),
                _ => say!(lang, "{who} are blamed for missing writes.", "{who} 因错过写入被标记为待修复。"),
            }
        }),
        false if is_guarded => say!(
            lang,
            "With the source down, refusing writes prevents a split brain.",
            "源已宕机，拒绝写入才能防止脑裂。"
        ),
        false => {
            return Some((
                say!(lang, "No running brick is a source for {name}.", "运行中的 brick 都不是 {name} 的源。"),
                Tone::Bad,
            ));
        }
    };
    Some((text, Tone::Plain))
}

/// The subject of a sentence. Several bricks go by their numbers, unless the script names any of them.
fn subject(moment: &Moment, bricks: NodeSet, names: &dyn Names) -> String {
    let is_named = |brick: NodeId| names.of_run().is_some_and(|run| run.given(brick.into()).is_some());
    if bricks.len() == 1 || bricks.iter().any(is_named) {
        return list(bricks.iter(), names);
    }
    let numbers = Vec::from_iter(bricks.iter().map(|brick| brick_number(moment, brick)));
    say!(moment.lang, "Bricks {}", "brick {}", numbers.join(comma(moment.lang)))
}

fn write(moment: &Moment, mount: NodeId) -> Option<(String, Tone)> {
    let active = transaction(moment, mount)?;
    let Goal::Write(text) = active.goal else { return None };
    let text = about(moment.names(), mount, |mount| {
        say!(
            moment.lang,
            "{mount} is writing “{text}” to {}.",
            "{mount} 正在把“{text}”写入 {}。",
            active.file
        )
    });
    Some((text, Tone::Plain))
}

fn agreement(moment: &Moment, file: &File, files: usize) -> (String, Tone) {
    let lang = moment.lang;
    let name = file.name;
    match file.health {
        Health::Diverged => (
            say!(
                lang,
                "The copies of {name} differ, but no brick is blamed.",
                "{name} 的副本不一致，却没有待修复标记。"
            ),
            Tone::Bad,
        ),
        Health::Equal if file.copies.iter().any(|(brick, _)| file.is_outdated(moment, *brick)) => (
            say!(
                lang,
                "A copy of {name} lacks an acknowledged write.",
                "{name} 的副本缺少一次已确认的写入。"
            ),
            Tone::Bad,
        ),
        Health::Equal if file.copies.iter().all(|(_, copy)| copy.content.text.bytes().is_empty()) => {
            (say!(lang, "No brick has a copy of {name}.", "没有 brick 存有 {name} 的副本。"), Tone::Plain)
        }
        Health::Equal if files > 1 => (
            say!(
                lang,
                "Each file's copies agree within its replica set.",
                "每个文件在其副本集内的副本都一致。"
            ),
            Tone::Good,
        ),
        Health::Equal => (say!(lang, "All copies of {name} agree.", "{name} 的各副本一致。"), Tone::Good),
        _ => (say!(lang, "A write to {name} is unfinished.", "对 {name} 的写入尚未完成。"), Tone::Plain),
    }
}
