//! Messages, timers, reports and settings as they appear in findings.

use lamplight_check::evidence::language;
use lamplight_check::{evidence, evidence_word};
use lamplight_protocol::EffectBody;

use crate::describe;
pub(super) use crate::describe::name as request;
use crate::protocol::{
    AttemptId, AttemptKind, Balancing, Message, Outcome, Policy, Reason, Request, Settings, Summary, Timer,
};

pub(super) fn attempt(id: AttemptId) -> String {
    evidence!("attempt {0} of request {1}", "请求 {1} 的尝试 {0}", id.number, request(id.request))
}

pub(super) fn attempt_kind(kind: AttemptKind) -> &'static str {
    match kind {
        AttemptKind::First => evidence_word!("first attempt", "首次尝试"),
        AttemptKind::Retry => evidence_word!("retry", "重试"),
        AttemptKind::Hedge => evidence_word!("hedge", "对冲请求"),
    }
}

pub(super) fn outcome(outcome: Outcome) -> String {
    describe::outcome(outcome, &|id| id.to_string(), language())
}

/// The narration leaves out the number of an attempt, which may be all that is wrong.
fn message(message: Message) -> String {
    let text = describe::message(&message, &|id| id.to_string(), language());
    match message {
        Message::Attempt(id, ..) | Message::Result(id, _) | Message::Cancel(id) => {
            evidence!("“{text}” (attempt {})", "“{text}”（尝试 {}）", id.number)
        }
        _ => format!("“{text}”"),
    }
}

pub(super) fn timer(timer: Timer) -> String {
    let name = describe::timer_name(timer, language());
    let subject = match timer {
        Timer::Service(slot) => evidence!("slot {slot}", "槽位 {slot}"),
        Timer::Timeout(id) => attempt(id),
        Timer::Backoff(id) | Timer::Hedge(id) => evidence!("request {}", "请求 {}", request(id)),
        Timer::Ejection(server) => evidence!("{server}", "针对 {server}"),
        _ => return evidence!("the {name} timer", "{name}定时器"),
    };
    evidence!("the {name} timer of {subject}", "{subject} 的{name}定时器")
}

pub(super) fn action(body: &EffectBody<Balancing>) -> String {
    match *body {
        EffectBody::Send { to, message: sent } => {
            evidence!("send {} to {to}", "向 {to} 发送{}", message(sent))
        }
        EffectBody::Reply { client, request: number, answer } => {
            evidence!(
                "send {}",
                "发送{}",
                message(Message::Response(Request::Client(client, number), answer))
            )
        }
        EffectBody::SetTimer { timer: set, .. } => evidence!("set {}", "设置{}", timer(set)),
        EffectBody::CancelTimer { timer: canceled } => {
            evidence!("cancel {}", "取消{}", timer(canceled))
        }
        EffectBody::Append { .. } | EffectBody::Rewrite { .. } => {
            evidence!("write its settings", "写入设置")
        }
        EffectBody::Sync { .. } => evidence!("start an fsync", "发起 fsync"),
        EffectBody::Note => evidence!("emit a note", "产生一条说明"),
    }
}

pub(super) fn report(report: Reason) -> String {
    match report {
        Reason::Succeeds { request: id, latency_us, key, served_key } => evidence!(
            "request {} for key {key} got key {served_key} after {latency_us} µs",
            "请求 {}（键 {key}）在 {latency_us} µs 后得到键 {served_key}",
            request(id)
        ),
        Reason::Fails { request: id, failure } => {
            evidence!("request {} {}", "请求 {} {}", request(id), outcome(Outcome::Failed(failure)))
        }
        Reason::Abandons(id) => evidence!("request {} was abandoned", "请求 {} 被放弃", request(id)),
        Reason::Discards { request: id, server, was_served: true } => evidence!(
            "{server}'s result for request {} was discarded",
            "{server} 对请求 {} 的结果被丢弃",
            request(id)
        ),
        Reason::Discards { request: id, server, .. } => evidence!(
            "{server}'s error for request {} was discarded",
            "{server} 对请求 {} 的错误被丢弃",
            request(id)
        ),
        Reason::Reports { number, span_us, sent, succeeded, failed, mean_us } => evidence!(
            "interval {number} of {span_us} µs: {sent} sent, {succeeded} succeeded, {failed} failed, mean latency {mean_us} µs",
            "第 {number} 个区间（{span_us} µs）：发出 {sent} 个，成功 {succeeded} 个，失败 {failed} 个，平均延迟 {mean_us} µs"
        ),
        _ => evidence!("another event", "其他事件"),
    }
}

pub(super) fn policy(policy: Policy) -> &'static str {
    match policy {
        Policy::RoundRobin => evidence_word!("round robin", "轮询"),
        Policy::Weighted => evidence_word!("weighted round robin", "加权轮询"),
        Policy::Random => evidence_word!("the random policy", "随机策略"),
        Policy::LeastConnections => evidence_word!("least connections", "最少连接"),
        Policy::TwoChoices => evidence_word!("the better of two choices", "随机两个中择优"),
        Policy::PeakEwma => evidence_word!("peak EWMA", "峰值 EWMA 策略"),
        Policy::ConsistentHash => evidence_word!("consistent hashing", "一致性哈希"),
    }
}

pub(super) fn settings(
    Settings { rate, timeout_us, retries, budget_percent, slow_percent, is_warm }: Settings,
) -> String {
    let start = if is_warm {
        evidence_word!("warm start", "热启动")
    } else {
        evidence_word!("cold start", "冷启动")
    };
    evidence!(
        "(rate {rate}/s, timeout {timeout_us} µs, retry limit {retries}, budget {budget_percent}%, service time {slow_percent}%, {start})",
        "（速率 {rate}/s，超时 {timeout_us} µs，重试上限 {retries}，预算 {budget_percent}%，处理时间 {slow_percent}%，{start}）"
    )
}

pub(super) fn summary(summary: Summary) -> String {
    let Summary { offered, attempts, goodput, wasted, .. } = summary;
    let [success, mean, worst] = [summary.success_percent, summary.latency_ms, summary.latency_max_ms]
        .map(|value| number(value.map(u64::from)));
    evidence!(
        "(offered {offered}/s, attempts {attempts}/s, goodput {goodput}/s, wasted {wasted}/s, success {success}%, mean latency {mean} ms, max latency {worst} ms)",
        "（请求 {offered}/s，尝试 {attempts}/s，有效吞吐 {goodput}/s，浪费 {wasted}/s，成功率 {success}%，平均延迟 {mean} ms，最大延迟 {worst} ms）"
    )
}

pub(super) fn number(number: Option<u64>) -> String {
    number.map_or_else(|| "–".to_owned(), |number| number.to_string())
}

pub(super) fn yes_or_no(is_true: bool) -> String {
    if is_true { evidence!("“yes”", "“是”") } else { evidence!("“no”", "“否”") }
}
