//! The short sentences of playback.

use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say};

use crate::protocol::gluster::{Error, Fop, Message as M, Reason as R};

pub(super) fn cue(message: &M, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    let refusal = |action| Some(Cue::new(action).tone(Tone::Plain));
    let cue = Cue::new(match *message {
        M::Fop(_, Fop::Lookup) => {
            say!(lang, "{from} request{s} the file's changelogs.", "{from} 请求文件的变更日志。")
        }
        M::Fop(header, Fop::Read) => {
            say!(lang, "{from} request{s} {} from {to}.", "{from} 向 {to} 请求 {}。", header.file)
        }
        M::Fop(header, Fop::Lock) => {
            say!(lang, "{from} request{s} the lock on {}.", "{from} 请求 {} 的锁。", header.file)
        }
        M::Fop(_, Fop::BlockingLock) => {
            say!(lang, "{from} request{s} locks one by one.", "{from} 逐个 brick 请求锁。")
        }
        M::Fop(_, Fop::PreOp) => {
            say!(lang, "{from} send{s} the pre-op.", "{from} 发送 pre-op。")
        }
        M::Fop(_, Fop::Write(_)) => {
            say!(lang, "{from} send{s} the data.", "{from} 发送文件内容。")
        }
        M::Fop(_, Fop::PostOp { healed, .. }) if !healed.is_empty() => {
            say!(lang, "Post-op: {from} clear{s} the blame.", "post-op：{from} 清除待修复标记。")
        }
        M::Fop(_, Fop::PostOp { blame, .. }) if blame.is_empty() => {
            say!(lang, "Post-op: {from} blame{s} no brick.", "post-op：{from} 不标记任何 brick 待修复。")
        }
        M::Fop(_, Fop::PostOp { .. }) => {
            say!(lang, "Post-op: {from} report{s} a missed write.", "post-op：{from} 报告有 brick 错过写入。")
        }
        M::Fop(header, Fop::Unlock) => {
            say!(lang, "{from} ask{s} to unlock {}.", "{from} 请求释放 {} 的锁。", header.file)
        }
        M::Reply(_, kind, Some(_)) if kind == Fop::Lookup.kind() => {
            say!(lang, "{from} respond{s}.", "{from} 返回变更日志。")
        }
        M::Reply(_, kind, Some(_)) if kind == Fop::Read.kind() => {
            say!(lang, "{from} return{s} the file's contents.", "{from} 返回文件内容。")
        }
        M::Reply(_, kind, Some(_)) if kind == Fop::Lock.kind() || kind == Fop::BlockingLock.kind() => {
            say!(lang, "{from} grant{s} the lock.", "{from} 授予锁。")
        }
        M::Reply(.., Some(_)) => say!(lang, "{from} acknowledge{s}.", "{from} 确认该操作。"),
        M::Reply(_, kind, None) if kind == Fop::Lock.kind() => {
            return refusal(say!(lang, "{from} refuse{s} the lock.", "{from} 拒绝加锁。"));
        }
        M::Crawl => say!(lang, "{from} ask{s} which files need healing.", "{from} 询问哪些文件需要修复。"),
        M::Index(_) => say!(lang, "{from} list{s} files to heal.", "{from} 列出待修复的文件。"),
        _ => return None,
    });
    // A short path has room for one word, and the operation says more than the file's name.
    Some(if matches!(message, M::Fop(_, fop) if !matches!(fop, Fop::Write(_))) { cue.face("") } else { cue })
}

/// Blame keeps its narration, which names the bricks.
pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match *why {
        R::MarksDirty(file) => say!(lang, "{who} mark{s} {file} dirty.", "{who} 把 {file} 标记为脏。"),
        R::Stores(_, text) => say!(lang, "{who} store{s} “{text}”.", "{who} 存入“{text}”。"),
        R::SkipsData(_) => say!(lang, "The arbiter stores no data.", "仲裁 brick 不存储数据。"),
        R::QueuesLock(..) => say!(lang, "{who} queue{s} the lock request.", "{who} 把加锁请求排入队列。"),
        R::Releases(file) => say!(lang, "{who} unlock{s} {file}.", "{who} 释放 {file} 的锁。"),
        R::Written { .. } => say!(lang, "The write succeeds.", "写入成功。"),
        R::Returns(_, content) => say!(lang, "{who} return{s} “{}”.", "{who} 返回“{}”。", content.text),
        R::Fails(file, Error::NoQuorum) => {
            say!(lang, "No quorum: access to {file} fails.", "brick 太少，无法访问 {file}。")
        }
        R::Fails(file, Error::NoSource) => {
            say!(lang, "No source: access to {file} fails.", "没有可达的源，无法访问 {file}。")
        }
        R::Fails(file, Error::SplitBrain) => {
            say!(lang, "Split brain makes {file} unusable.", "脑裂，无法访问 {file}。")
        }
        R::Heals { file, .. } => {
            say!(lang, "Self-heal copies {file} from a source.", "自愈进程从源复制 {file}。")
        }
        R::Healed(file) => say!(lang, "The heal of {file} ends.", "对 {file} 的修复结束。"),
        _ => return None,
    })
}
