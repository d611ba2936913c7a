//! Records of the write-ahead log in words.

use lamplight_scene::Lang;
use lamplight_scene::model::Tone;
use lamplight_scene::{say, word};

use crate::protocol::{Outcome, Record, Write};

/// A record in short.
pub(super) fn text(record: &Record, lang: Lang) -> String {
    match record {
        Record::Started { incarnation } => say!(lang, "start {incarnation}", "第 {incarnation} 次启动"),
        Record::Update { transaction, key, before, after } => {
            let before = before.value;
            format!("{transaction} {key} {before}→{after}")
        }
        Record::Prepared { transaction, .. } => say!(lang, "prepared {transaction}", "已准备 {transaction}"),
        Record::Initiation { transaction, .. } => say!(lang, "begin {transaction}", "开始 {transaction}"),
        Record::Commit { transaction, .. } => say!(lang, "commit {transaction}", "提交 {transaction}"),
        Record::Abort { transaction, .. } => say!(lang, "abort {transaction}", "中止 {transaction}"),
        Record::Heuristic { transaction, guessed } => {
            format!("{} {transaction}", heuristic_kind(*guessed, lang))
        }
        Record::Refused(session) => {
            let (client, transaction) = (session.client, session.transaction);
            say!(lang, "{client}: {transaction} aborted", "{client}：{transaction} 已中止")
        }
        Record::End { transaction } => say!(lang, "end {transaction}", "结束 {transaction}"),
        Record::Checkpoint(_) => word!(lang, "checkpoint", "检查点").to_owned(),
    }
}

pub(super) fn heuristic_kind(guessed: Outcome, lang: Lang) -> &'static str {
    match guessed {
        Outcome::Commit => word!(lang, "manual commit", "手动提交"),
        Outcome::Abort => word!(lang, "manual abort", "手动中止"),
    }
}

/// The colour of a record.
pub(super) fn tone(record: &Record) -> Tone {
    match record {
        Record::Prepared { .. } => Tone::Contender,
        Record::Commit { .. } | Record::Heuristic { guessed: Outcome::Commit, .. } => Tone::Good,
        Record::Abort { .. } | Record::Heuristic { guessed: Outcome::Abort, .. } => Tone::Bad,
        Record::Initiation { .. } => Tone::Leader,
        Record::Update { .. } => Tone::Member,
        Record::Started { .. } | Record::End { .. } | Record::Refused(_) | Record::Checkpoint(_) => {
            Tone::Plain
        }
    }
}

/// How a record came to the log.
pub(super) fn write_mark(write: Write) -> &'static str {
    match write {
        Write::Forced => "▪ ",
        Write::Lazy => "▫ ",
        Write::Recovered => "",
    }
}

/// A record's text and what its state means, as a tooltip.
pub(super) fn hint(text: &str, write: Write, is_durable: bool, lang: Lang) -> String {
    let write = match write {
        Write::Forced => {
            word!(lang, "forced write: the node waits for fsync", "强制写：节点等待 fsync 完成")
        }
        Write::Lazy => {
            word!(lang, "non-forced write: flushed by the next fsync", "非强制写：随下一次 fsync 持久化")
        }
        Write::Recovered => word!(lang, "recovered from disk after a restart", "重启后从磁盘恢复"),
    };
    let durable = if is_durable {
        word!(lang, "durable", "已持久化")
    } else {
        word!(lang, "not yet durable", "尚未持久化")
    };
    say!(lang, "{text}; {write}; {durable}", "{text}；{write}；{durable}")
}
