//! GlusterFS's messages, records, responses and timers as they appear in findings.

use lamplight_check::evidence;
use lamplight_check::evidence::language;

use crate::check::words::{Worded, kind_name, list};
use crate::describe::gluster as describe;
use crate::protocol::gluster::message::Header;
use crate::protocol::gluster::{Answer, FileCopy, Fop, Gluster, Message, Record, Timer};

fn header(Header { file, transaction, grant }: Header) -> String {
    evidence!(
        "{file}, transaction {transaction}, grant {grant}",
        "{file}，事务 {transaction}，授权编号 {grant}"
    )
}

fn copy(FileCopy { content, dirty, pending }: FileCopy) -> String {
    evidence!(
        "“{}”, dirty {dirty}, pending {}",
        "“{}”，脏标记 {dirty}，待处理计数 {}",
        content.text,
        list(pending)
    )
}

impl Worded for Gluster {
    fn content_words(message: &Message) -> String {
        match *message {
            Message::Fop(about, Fop::Write(content)) => format!("{}: “{}”", header(about), content.text),
            Message::Fop(about, Fop::PostOp { blame, healed }) => evidence!(
                "{}: blamed {}, healed {}",
                "{}：待修复 {}，已修复 {}",
                header(about),
                list(blame.iter()),
                list(healed.iter())
            ),
            Message::Fop(about, _) => header(about),
            Message::Reply(about, kind, result) => {
                let result = result.map_or_else(|| evidence!("refused", "拒绝"), copy);
                evidence!(
                    "to {} of {}: {result}",
                    "响应 {}，{}：{result}",
                    kind_name::<Self>(kind),
                    header(about)
                )
            }
            Message::Crawl => String::new(),
            Message::Index(ref files) => list(files),
        }
    }

    fn record_words(record: &Record) -> String {
        match *record {
            Record::VolumeId => evidence!("volume ID", "卷 ID"),
            Record::File(name, state) => format!("{name}: {}", copy(state)),
        }
    }

    fn answer_words(answer: &Answer) -> String {
        match answer {
            Answer::Data(text) if !text.bytes().is_empty() => evidence!("contents: {text}", "内容：{text}"),
            _ => describe::answer_text(answer, language()),
        }
    }

    fn timer_words(timer: Timer) -> &'static str {
        describe::timer_name(timer, language())
    }
}
