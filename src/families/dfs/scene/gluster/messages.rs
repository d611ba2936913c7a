//! How messages look and read.

use lamplight_protocol::Participant;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::portray::Face;
use lamplight_scene::{Lang, say};

use super::copies;
use crate::protocol::Word;
use crate::protocol::gluster::{Fop, Gluster, Message};
use crate::scene::list;

fn kind_name(kind: u8) -> &'static str {
    Gluster::MESSAGE_KINDS.get(usize::from(kind)).copied().unwrap_or_default()
}

/// What a message says besides its kind.
pub(super) fn content(message: &Message, names: &dyn Names) -> String {
    let lang = names.lang();
    match message {
        Message::Fop(header, Fop::Write(content)) => format!("{}: “{}”", header.file, content.text),
        Message::Fop(header, Fop::PostOp { blame, .. }) if !blame.is_empty() => {
            say!(lang, "{}: blame {}", "{}：{} 待修复", header.file, list(blame.iter(), names))
        }
        Message::Fop(header, _) => header.file.to_string(),
        Message::Reply(_, kind, Some(copy)) => {
            format!("{}: {}", kind_name(*kind), copies::copy_text(copy, lang))
        }
        Message::Reply(header, kind, None) if *kind == Fop::BlockingLock.kind() && header.grant != 0 => {
            say!(lang, "{} queued", "{} 已排队", kind_name(*kind))
        }
        Message::Reply(_, kind, None) => say!(lang, "{} refused", "{} 被拒绝", kind_name(*kind)),
        Message::Crawl => say!(lang, "which files need healing?", "哪些文件需要修复？"),
        Message::Index(files) => Vec::from_iter(files.iter().map(Word::to_string)).join(" "),
    }
}

pub(super) fn gist(message: &Message, lang: Lang) -> String {
    match message {
        Message::Fop(_, Fop::Write(content)) => format!("“{}”", content.text),
        Message::Reply(_, kind, Some(copy)) if *kind == Fop::Read.kind() => {
            format!("“{}”", copy.content.text)
        }
        Message::Reply(_, kind, Some(_)) => match kind_name(*kind) {
            "Lookup" => say!(lang, "changelog", "变更日志"),
            "Lock" | "BlockingLock" => say!(lang, "locked", "已加锁"),
            _ => say!(lang, "done", "完成"),
        },
        Message::Crawl => String::new(),
        Message::Index(files) if files.len() > 1 => say!(lang, "{} files", "{} 个文件", files.len()),
        Message::Fop(header, _) => header.file.to_string(),
        Message::Reply(..) | Message::Index(_) => content(message, &lang),
    }
}

pub(super) fn face(kind: u8) -> Face {
    let (letter, tone) = match kind_name(kind) {
        "Lookup" => ('?', Tone::Member),
        "Read" => ('R', Tone::Good),
        "Lock" | "BlockingLock" => ('L', Tone::Member),
        "PreOp" => ('D', Tone::Contender),
        "Write" => ('W', Tone::Good),
        "PostOp" => ('P', Tone::Contender),
        "Unlock" => ('U', Tone::Member),
        "Reply" => ('R', Tone::Plain),
        "Crawl" => ('C', Tone::Plain),
        _ => ('I', Tone::Plain),
    };
    Face { letter, tone, answer: matches!(kind_name(kind), "Reply" | "Index") }
}

pub(super) fn text(message: &Message, names: &dyn Names) -> String {
    say!(
        names.lang(),
        "{} ({})",
        "{}（{}）",
        kind_name(Gluster::message_kind(message)),
        content(message, names)
    )
}
