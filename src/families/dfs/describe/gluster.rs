//! GlusterFS's timers and responses.

use lamplight_check::evidence::{Lang, say, word};

use crate::protocol::gluster::{Answer, Error, Timer};

pub(crate) fn timer_name(timer: Timer, lang: Lang) -> &'static str {
    match timer {
        Timer::Retry => word!(lang, "retry", "重试"),
        Timer::Backoff => word!(lang, "backoff", "退避"),
        Timer::Crawl => word!(lang, "crawl", "巡查"),
    }
}

pub(crate) fn answer_text(answer: &Answer, lang: Lang) -> String {
    match answer {
        Answer::Written => say!(lang, "written", "已写入"),
        Answer::Data(text) if text.bytes().is_empty() => say!(lang, "no such file", "文件不存在"),
        Answer::Data(text) => format!("“{text}”"),
        Answer::Failed(error) => error_text(*error, lang).to_owned(),
        Answer::Unavailable => say!(lang, "unavailable", "不可用"),
    }
}

pub(crate) fn error_text(error: Error, lang: Lang) -> &'static str {
    match error {
        Error::Invalid => word!(
            lang,
            "names and text must be 1 to 8 letters from a to z",
            "文件名和文本必须是 1 到 8 个小写字母"
        ),
        Error::NoQuorum => {
            word!(lang, "too few bricks took part (ENOTCONN)", "参与的 brick 太少（ENOTCONN）")
        }
        Error::NoSource => word!(lang, "no source is reachable (ENOTCONN)", "没有可达的源（ENOTCONN）"),
        Error::SplitBrain => {
            word!(
                lang,
                "split brain, every data brick is blamed (EIO)",
                "脑裂，每个数据 brick 都被标记为待修复（EIO）"
            )
        }
        Error::Refused => word!(lang, "a brick kept refusing the lock", "某个 brick 一直拒绝加锁"),
    }
}
