//! Messages, timers, reports and settings as they appear in findings.

use lamplight_check::{evidence, evidence_word};
use lamplight_protocol::EffectBody;

use crate::protocol::{
    AttemptId, AttemptKind, Balancing, Failure, Message, Outcome, Policy, Reason, Request, Settings, Summary,
    Timer,
};

/// `#17` for the source's, and `c1#3` for a client's.
pub(super) fn request(request: Request) -> String {
    match request {
        Request::Generated(_, number) => format!("#{number}"),
        Request::Client(client, number) => format!("{client}#{}", number.0),
    }
}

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
    match outcome {
        Outcome::Served(server, key) => evidence!("key {key} from {server}", "来自 {server} 的键 {key}"),
        Outcome::Failed(Failure::Error) => evidence!("server error", "服务器错误"),
        Outcome::Failed(Failure::QueueFull) => evidence!("queue full", "队列已满"),
        Outcome::Failed(Failure::Shed) => evidence!("shed from the queue", "排队过久被丢弃"),
        Outcome::Failed(Failure::Timeout) => evidence!("timeout", "超时"),
        Outcome::Failed(Failure::NoServer) => evidence!("no eligible server", "没有可选的服务器"),
        Outcome::Failed(Failure::BreakerOpen) => evidence!("circuit breaker tripped", "已熔断"),
        Outcome::Failed(Failure::ConcurrencyLimit) => evidence!("concurrency limit reached", "已达并发上限"),
        Outcome::Failed(Failure::NotBalancer) => evidence!("not a balancer", "不是负载均衡器"),
        Outcome::Failed(Failure::ConnectionRefused) => evidence!("connection refused", "连接被拒绝"),
        Outcome::Failed(Failure::ConnectionReset) => evidence!("connection reset", "连接被重置"),
    }
}

pub(super) fn message(message: Message) -> String {
    match message {
        Message::Request(id, key) => {
            evidence!("request {} for key {key}", "请求 {}（键 {key}）", request(id))
        }
        Message::Response(id, result) => {
            evidence!("the response to request {} ({})", "请求 {} 的响应（{}）", request(id), outcome(result))
        }
        Message::Attempt(id, key, kind) => {
            evidence!("{} ({}, key {key})", "{}（{}，键 {key}）", attempt(id), attempt_kind(kind))
        }
        Message::Result(id, result) => {
            evidence!("the result of {} ({})", "{} 的结果（{}）", attempt(id), outcome(result))
        }
        Message::Cancel(id) => evidence!("Cancel for {}", "针对{} 的 Cancel", attempt(id)),
        Message::Check(round) => evidence!("health check {round}", "第 {round} 轮健康检查"),
        Message::Health { round, is_ready, load } => {
            let verdict =
                if is_ready { evidence_word!("pass", "通过") } else { evidence_word!("fail", "未通过") };
            evidence!(
                "the result of health check {round} ({verdict}, load {load})",
                "第 {round} 轮健康检查的结果（{verdict}，负载 {load}）"
            )
        }
    }
}

pub(super) fn timer(timer: Timer) -> String {
    match timer {
        Timer::Arrival => evidence!("the arrival timer", "请求到达定时器"),
        Timer::Deadline => evidence!("the deadline timer", "截止时间定时器"),
        Timer::Report => evidence!("the report timer", "统计定时器"),
        Timer::Service(slot) => evidence!("the service timer of slot {slot}", "槽位 {slot} 的处理定时器"),
        Timer::Timeout(id) => evidence!("the timeout of {}", "{} 的超时定时器", attempt(id)),
        Timer::Backoff(id) => {
            evidence!("the backoff timer of request {}", "请求 {} 的退避定时器", request(id))
        }
        Timer::Hedge(id) => evidence!("the hedge timer of request {}", "请求 {} 的对冲定时器", request(id)),
        Timer::Check => evidence!("the health check timer", "健康检查定时器"),
        Timer::Ejection(server) => evidence!("the ejection timer of {server}", "针对 {server} 的摘除定时器"),
        Timer::Breaker => evidence!("the circuit breaker's timer", "熔断器的定时器"),
    }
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
        Reason::Fails { request: id, failure } => evidence!(
            "request {} failed ({})",
            "请求 {} 失败（{}）",
            request(id),
            outcome(Outcome::Failed(failure))
        ),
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
