//! The name and the facts of each violation.

use lamplight_scene::lang::plural;
use lamplight_scene::names::Names;
use lamplight_scene::{say, word};

use super::{roles, seconds};
use crate::protocol::Violation;

pub(super) fn text(violation: &Violation, names: &dyn Names) -> (String, String) {
    let lang = names.lang();
    let (prometheus, index, pager) = (roles::prometheus(names), roles::index(names), roles::pager(names));
    let (name, facts) = match *violation {
        Violation::NegativeRate { target } => (word!(lang, "Non-Negative Rate", "速率非负"), {
            let target = names.of(target);
            say!(
                lang,
                "{target} cannot serve a negative number of requests, but its counter's rate is below 0.",
                "{target} 处理的请求数不可能为负，但其计数器的速率小于 0。"
            )
        }),
        Violation::Staleness { target } => (word!(lang, "Staleness", "序列过期"), {
            let target = names.of(target);
            say!(
                lang,
                "the scrape of {target} failed, but queries still return its old values.",
                "对 {target} 的抓取失败，但查询仍返回它的旧值。"
            )
        }),
        Violation::CumulativeBuckets { target } => (word!(lang, "Cumulative Buckets", "桶的累积性"), {
            let target = names.of(target);
            say!(
                lang,
                "a bucket of {target}'s histogram lacks requests that a lower bucket counts.",
                "{target} 的直方图中，有一个桶缺少更低的桶所统计的请求。"
            )
        }),
        Violation::SampleDurability { at_ms } => (
            word!(lang, "Sample Durability", "样本持久性"),
            say!(
                lang,
                "{prometheus} used the samples of {}, but restarted without them.",
                "{prometheus} 使用过 {} 的样本，重启后却没有它们。",
                seconds(at_ms)
            ),
        ),
        Violation::AlertTiming { name, held_ms, for_ms } => {
            let (held, wait) = (seconds(held_ms), seconds(for_ms));
            let facts = if held_ms < for_ms {
                say!(
                    lang,
                    "{name} must wait for {wait}, but fired when its expression had held continuously for {held}.",
                    "{name} 必须等待 {wait}，却在表达式仅连续成立 {held} 时触发。"
                )
            } else {
                say!(
                    lang,
                    "{name}'s state does not match an expression that has held for {held} of {wait}.",
                    "{name} 的表达式已成立 {held}（需要 {wait}），告警状态却与此不符。"
                )
            };
            (word!(lang, "Alert Timing", "告警时机"), facts)
        }
        Violation::AtLeastOnce { server, lines } => {
            (word!(lang, "At-Least-Once Delivery", "至少一次投递"), {
                let server = names.of(server);
                say!(
                    lang,
                    "{server} discarded {lines} log line{} that {index} had not made durable.",
                    "{server} 丢弃了 {lines} 行尚未在{index}中持久化的日志。{:.0}",
                    plural(lines)
                )
            })
        }
        Violation::IndexDurability { acknowledged, recovered } => (
            word!(lang, "Index Durability", "索引持久性"),
            say!(
                lang,
                "{index} acknowledged a document count of {acknowledged}, but restarted with {recovered}.",
                "{index}曾确认 {acknowledged} 个文档，重启后却只有 {recovered} 个。"
            ),
        ),
        Violation::Idempotence { copies } => (
            word!(lang, "Idempotent Indexing", "幂等写入"),
            say!(
                lang,
                "document IDs must be unique, but {index} has stored {copies} duplicate{}.",
                "文档 ID 必须唯一，但{index}已存入 {copies} 个重复文档。{:.0}",
                plural(copies)
            ),
        ),
        Violation::AlertResolution { name, has_resolved, keep_firing_for_ms } => {
            let keep = seconds(keep_firing_for_ms);
            let facts = if has_resolved {
                say!(
                    lang,
                    "{name} resolved before its expression had stopped holding for {keep}.",
                    "{name} 的表达式不成立的时间还不到 {keep}，告警却已解除。"
                )
            } else {
                say!(
                    lang,
                    "{name} is still firing, although its expression has not held for at least {keep}.",
                    "{name} 的表达式已至少有 {keep} 不成立，告警却仍在触发。"
                )
            };
            (word!(lang, "Alert Resolution", "告警解除"), facts)
        }
        Violation::ResolutionNotSent { name } => (
            word!(lang, "Alert Resolution", "告警解除"),
            say!(
                lang,
                "{name} has resolved, but {prometheus} did not notify {pager}.",
                "{name} 已解除，但 {prometheus} 没有告知{pager}。"
            ),
        ),
    };
    (name.to_owned(), facts)
}
