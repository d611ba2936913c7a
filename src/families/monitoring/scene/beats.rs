//! The short sentences of playback.

use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say};

use crate::protocol::{Message as M, PROMETHEUS, Reason as R};

pub(super) fn cue(message: &M, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    let refusal = |action| Some(Cue::new(action).tone(Tone::Plain));
    Some(Cue::new(match *message {
        M::Request(_) => say!(lang, "{from} send{s} a request to {to}.", "{from} 向 {to} 发送请求。"),
        M::Response(_, 200) => say!(lang, "{from} respond{s} with success.", "{from} 返回成功响应。"),
        M::Response(_, status) => {
            return refusal(say!(
                lang,
                "{from} respond{s} with error {status}.",
                "{from} 返回错误 {status}。"
            ));
        }
        M::Scrape(_) => say!(lang, "{from} scrape{s} {to}.", "{from} 抓取 {to} 的指标。"),
        M::Metrics(..) => say!(lang, "{from} return{s} metrics.", "{from} 返回指标。"),
        M::Alerts(_, ref firing) if firing.is_empty() => {
            say!(lang, "{from} report{s} that no alert is firing.", "{from} 报告没有触发的告警。")
        }
        M::Alerts(..) => {
            say!(lang, "{from} send{s} firing alerts to {to}.", "{from} 发出告警。")
        }
        M::Bulk(_) => say!(lang, "{from} ship{s} logs for indexing.", "{from} 向 {to} 发送日志。"),
        M::BulkAck(_) => say!(lang, "{from} acknowledge{s} the log lines.", "{from} 确认这批日志。"),
    }))
}

/// A single failed scrape keeps its narration, which names the server.
pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match *why {
        R::DropsLine => say!(lang, "Buffer full: {who} drop{s} logs.", "{who} 的缓冲区已满，丢弃日志。"),
        R::Retries { .. } => {
            say!(lang, "{who} resend{s} unacknowledged log lines.", "{who} 重发未获确认的日志。")
        }
        R::ScrapeFails { count: count @ 2.., .. } => {
            say!(lang, "{count} scrapes time out: up = 0.", "{count} 次抓取超时，记录 up = 0。")
        }
        R::CounterReset { .. } => say!(lang, "A scraped counter has reset.", "抓取到的计数器已重置。"),
        R::WritesRound => say!(lang, "{who} record{s} the samples.", "{who} 记录样本。"),
        R::Evaluates { .. } => say!(lang, "{who} evaluate{s} the rules.", "{who} 对规则求值。"),
        R::Pending { name, .. } => {
            say!(lang, "{name} is pending, not yet firing.", "{name} 待定，尚未触发。")
        }
        R::Cancels { name } => say!(lang, "{name} clears without firing.", "{name} 未触发即取消。"),
        R::Fires { name } => say!(lang, "{name} starts firing.", "{name} 触发。"),
        R::Resolves { name } => say!(lang, "{name} stops firing.", "{name} 解除。"),
        R::Pages { name } => {
            say!(lang, "{name} pages the on-call engineer.", "值班工程师收到 {name} 通知。")
        }
        R::Expires => say!(lang, "The alerts expire without renewal.", "告警未获续期而过期。"),
        R::WatchdogPages => say!(
            lang,
            "The watchdog pages about {}'s silence.",
            "看门狗等待 {} 超时，发出告警通知。",
            who.other(PROMETHEUS)
        ),
        R::Finds { hits } => say!(lang, "It finds {hits} hit{}.", "找到 {hits} 条结果{:.0}。", plural(hits)),
        R::Indexes { .. } => say!(lang, "{who} add{s} the lines.", "{who} 存入这批日志。"),
        R::Duplicates { .. } => say!(lang, "{who} store{s} duplicate lines.", "{who} 存入了重复的日志。"),
        R::Deduplicates { .. } => {
            say!(lang, "{who} skip{s} duplicates by ID.", "{who} 按 ID 跳过重复的日志。")
        }
        _ => return None,
    })
}
