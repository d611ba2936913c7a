//! Messages, timers, records and reports as they appear in findings.

use lamplight_check::{evidence, evidence_word};
use lamplight_protocol::EffectBody;

use crate::protocol::message::KINDS;
use crate::protocol::{Answer, COUNTER_BITS, Cache, Key, Lookup, Message, Reason, Record, Row, Timer};

/// A longer list ends in an ellipsis.
const ITEMS_MAX: usize = 6;

pub(super) fn list<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    let mut items = items.into_iter();
    let mut shown: Vec<String> = items.by_ref().take(ITEMS_MAX).map(|item| item.to_string()).collect();
    shown.extend(items.next().map(|_| "…".to_owned()));
    format!("[{}]", shown.join(", "))
}

pub(super) fn optional(value: Option<impl ToString>) -> String {
    value.map_or_else(|| evidence!("none", "无"), |value| value.to_string())
}

/// A call number or lease token as the narration shows it, without the part that identifies an incarnation.
fn short(number: u64) -> u64 {
    number % (1 << COUNTER_BITS)
}

pub(super) fn row(key: Key, row: Row) -> String {
    match row.exists() {
        true => format!("{key} {row} = {}", row.value),
        false => evidence!("“{key} does not exist”", "“{key} 不存在”"),
    }
}

pub(super) fn logged_row(key: Key, logged: Row, position: u64) -> String {
    evidence!("{} at log position {position}", "{}（日志位置 {position}）", row(key, logged))
}

fn lease(token: u64) -> String {
    evidence!("lease {}", "租约 {}", short(token))
}

pub(super) fn optional_lease(token: Option<u64>) -> String {
    token.map_or_else(|| evidence!("no lease", "没有租约"), lease)
}

pub(super) fn message(message: &Message) -> String {
    let position = |position: u64| evidence!("up to log position {position}", "截至日志位置 {position}");
    let mut details = match *message {
        Message::Get(_, key, true) => vec![key.to_string(), evidence!("asking for a lease", "申请租约")],
        Message::Lookup(_, key, Lookup::Hit(found)) | Message::Row(_, key, found, false) => {
            vec![row(key, found)]
        }
        Message::Row(_, key, found, true) => vec![row(key, found), evidence!("a hit", "命中")],
        Message::Lookup(_, key, Lookup::Lease(token)) | Message::Delete(_, key, Some(token)) => {
            vec![key.to_string(), lease(token)]
        }
        Message::Get(_, key, _)
        | Message::Lookup(_, key, _)
        | Message::Delete(_, key, _)
        | Message::Read(_, key)
        | Message::FlushError(key) => vec![key.to_string()],
        Message::Set(key, stored, token, ttl_us) => {
            vec![row(key, stored), optional_lease(token), format!("TTL {ttl_us} µs")]
        }
        Message::Write(_, key, value) => vec![format!("{key} = {value}")],
        Message::Flush(key, dirty, base) => {
            vec![row(key, dirty), evidence!("based on version {base}", "基于版本 {base}")]
        }
        Message::Rows(_, ref rows) => vec![list(rows.iter().map(|(key, found)| row(*key, *found)))],
        Message::Invalidate(through, ref keys) => vec![list(keys), position(through)],
        Message::Invalidated(through) => vec![position(through)],
        Message::Deleted(_) | Message::Scan(_) | Message::Error(_) | Message::Refused(_) => Vec::new(),
    };
    if message.call() != 0 {
        details.push(evidence!("call {}", "调用 {}", short(message.call())));
    }
    let kind = KINDS.get(usize::from(message.kind())).copied().unwrap_or_default();
    if details.is_empty() {
        return kind.to_owned();
    }
    evidence!("{kind} ({})", "{kind}（{}）", details.join(evidence_word!(", ", "，")))
}

pub(super) fn timer(timer: Timer) -> String {
    match timer {
        Timer::Arrival => evidence!("its arrival timer", "请求到达定时器"),
        Timer::Timeout(call) => evidence!("its timer for call {}", "调用 {} 的定时器", short(call)),
        Timer::Rejoin(cache) => evidence!("its timer for the ejection of {cache}", "摘除 {cache} 的定时器"),
        Timer::Expiry => evidence!("its expiry timer", "过期定时器"),
        Timer::Flush => evidence!("its flush timer", "回写定时器"),
        Timer::Served(slot) => {
            evidence!("its timer for the query in slot {slot}", "槽位 {slot} 的查询定时器")
        }
        Timer::Resend => evidence!("its retransmission timer", "重传定时器"),
    }
}

fn record(record: &Record) -> String {
    match *record {
        Record::Commit(position, key, written) => logged_row(key, written, position),
        Record::Invalidated(position) => {
            evidence!("“invalidated up to position {position}”", "“已失效至位置 {position}”")
        }
        Record::Settings(rate, writes, ttl_us) => {
            evidence!(
                "“{rate}/s, {writes}% writes, TTL {ttl_us} µs”",
                "“{rate}/s，写入 {writes}%，TTL {ttl_us} µs”"
            )
        }
    }
}

/// What an effect does, as an infinitive without "to".
pub(super) fn action(effect: &EffectBody<Cache>) -> String {
    match effect {
        EffectBody::Send { to, message: sent } => {
            evidence!("send {} to {to}", "向 {to} 发送 {}", message(sent))
        }
        EffectBody::SetTimer { timer: set, after_us } => {
            evidence!("set {} to {after_us} µs", "把{}设为 {after_us} µs", timer(*set))
        }
        EffectBody::CancelTimer { timer: cancelled } => evidence!("cancel {}", "取消{}", timer(*cancelled)),
        EffectBody::Append { record: appended } => {
            evidence!("append {} to its log", "向日志追加 {}", record(appended))
        }
        EffectBody::Rewrite { records } => {
            evidence!("replace its log with {}", "把日志替换为 {}", list(records.iter().map(record)))
        }
        EffectBody::Sync { .. } => evidence!("start an fsync", "发起 fsync"),
        EffectBody::Reply { client, answer: Answer::Row(found), .. } if found.exists() => {
            evidence!("return {} ({found}) to {client}", "向 {client} 返回 {}（{found}）", found.value)
        }
        EffectBody::Reply { client, answer: Answer::Row(_), .. } => {
            evidence!("tell {client} that the row does not exist", "告知 {client} 该行不存在")
        }
        EffectBody::Reply { client, answer: Answer::Unavailable, .. } => {
            evidence!("tell {client} that its request has failed", "告知 {client} 请求失败")
        }
        EffectBody::Note => evidence!("make a note", "留下一条说明"),
    }
}

/// What a node reports to the monitor, as the predicate of "it".
pub(super) fn report(report: Reason) -> String {
    match report {
        Reason::BeginsRead(_, key) => evidence!("begins a read of {key}", "开始读取 {key}"),
        Reason::Returns(_, key, found, true) => {
            evidence!("returns {} from the cache", "从缓存返回 {}", row(key, found))
        }
        Reason::Returns(_, key, found, false) => {
            evidence!("returns {} after a query", "经查询后返回 {}", row(key, found))
        }
        Reason::Acknowledges(key, written) => {
            evidence!("acknowledges the write of {}", "确认写入 {}", row(key, written))
        }
        Reason::Fails(_, key) => evidence!("fails a request for {key}", "让对 {key} 的请求失败"),
        Reason::Sheds => evidence!("rejects a request", "拒绝一个请求"),
        Reason::Hits(key, found) => evidence!("serves {} as a hit", "命中 {}", row(key, found)),
        Reason::RefusesSet(key, refused) => evidence!(
            "refuses to store {} under a lease that is no longer valid",
            "因租约已失效而拒绝存入 {}",
            row(key, refused)
        ),
        Reason::Evicts(key) => evidence!("evicts {key}", "淘汰 {key}"),
        Reason::Buffers(key, written) => evidence!("buffers {}", "缓冲写入 {}", row(key, written)),
        Reason::Stops => evidence!("stops its process", "停止进程"),
        Reason::Reads(key, found) => evidence!("reads {}", "读到 {}", row(key, found)),
        Reason::Rejects => evidence!("rejects a query", "拒绝一个查询"),
        _ => evidence!("takes another action", "执行其他操作"),
    }
}
