//! Names and texts of messages, timers and failures.

use lamplight_scene::model::{Field, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::portray::Face;
use lamplight_scene::{Lang, say, word};

use crate::protocol::{AttemptKind, Failure, Message, Outcome, Request, Timer};

pub(super) fn face(kind: u8) -> Face {
    let (letter, tone, answer) = match kind {
        0 => ('Q', Tone::Plain, false),
        1 => ('Q', Tone::Good, true),
        2 => ('F', Tone::Bad, true),
        3 => ('A', Tone::Member, false),
        4 => ('R', Tone::Contender, false),
        5 => ('H', Tone::Leader, false),
        6 => ('A', Tone::Good, true),
        7 => ('E', Tone::Bad, true),
        8 => ('X', Tone::Leader, false),
        9 => ('C', Tone::Plain, false),
        _ => ('C', Tone::Plain, true),
    };
    Face { letter, tone, answer }
}

/// `#17` for the source's, and `c1#3` for a client's.
pub(super) fn name(request: Request) -> String {
    match request {
        Request::Generated(_, number) => format!("#{number}"),
        Request::Client(client, number) => format!("{client}#{}", number.0),
    }
}

pub(super) fn failure(failure: Failure, lang: Lang) -> &'static str {
    match failure {
        Failure::Error => word!(lang, "server error", "服务器错误"),
        Failure::QueueFull => word!(lang, "queue full", "队列已满"),
        Failure::Shed => word!(lang, "shed from the queue", "排队过久被丢弃"),
        Failure::Timeout => word!(lang, "timeout", "超时"),
        Failure::NoServer => word!(lang, "no eligible server", "没有可选的服务器"),
        Failure::BreakerOpen => word!(lang, "circuit breaker tripped", "已熔断"),
        Failure::ConcurrencyLimit => word!(lang, "concurrency limit reached", "已达并发上限"),
        Failure::NotBalancer => word!(lang, "not a balancer", "不是负载均衡器"),
        Failure::ConnectionRefused => word!(lang, "connection refused", "连接被拒绝"),
        Failure::ConnectionReset => word!(lang, "connection reset", "连接被重置"),
    }
}

pub(super) fn outcome(outcome: Outcome, names: &dyn Names) -> String {
    let lang = names.lang();
    match outcome {
        Outcome::Served(server, key) => {
            let server = names.of(server);
            say!(lang, "key {key} from {server}", "来自 {server} 的键 {key}")
        }
        Outcome::Failed(why) => say!(lang, "failed ({})", "失败（{}）", failure(why, lang)),
    }
}

pub(super) fn verdict(passes: bool, lang: Lang) -> &'static str {
    if passes { word!(lang, "pass", "通过") } else { word!(lang, "fail", "未通过") }
}

pub(super) fn gist(message: &Message, lang: Lang) -> String {
    match *message {
        Message::Response(_, Outcome::Failed(why)) | Message::Result(_, Outcome::Failed(why)) => {
            failure(why, lang).to_owned()
        }
        Message::Response(..) | Message::Result(..) => say!(lang, "success", "成功"),
        Message::Request(..) | Message::Attempt(..) | Message::Cancel(_) | Message::Check(_) => String::new(),
        Message::Health { is_ready, .. } => {
            if is_ready {
                say!(lang, "check passed", "检查通过")
            } else {
                say!(lang, "check failed", "检查未通过")
            }
        }
    }
}

pub(super) fn text(message: &Message, names: &dyn Names) -> String {
    let lang = names.lang();
    match *message {
        Message::Request(request, key) => {
            say!(lang, "Request {} for key {key}", "请求 {}，键 {key}", name(request))
        }
        Message::Response(request, result) => {
            say!(lang, "Response to {}: {}", "{} 的响应：{}", name(request), outcome(result, names))
        }
        Message::Attempt(attempt, key, kind) => {
            let kind = match kind {
                AttemptKind::First => word!(lang, "First attempt", "首次尝试"),
                AttemptKind::Retry => word!(lang, "Retry", "重试"),
                AttemptKind::Hedge => word!(lang, "Hedge", "对冲请求"),
            };
            say!(lang, "{kind} of {} for key {key}", "{} 的{kind}，键 {key}", name(attempt.request))
        }
        Message::Result(attempt, result) => {
            say!(lang, "Result of {}: {}", "{} 的结果：{}", name(attempt.request), outcome(result, names))
        }
        Message::Cancel(attempt) => say!(lang, "Cancel {}", "取消 {}", name(attempt.request)),
        Message::Check(round) => say!(lang, "Health check {round}", "第 {round} 轮健康检查"),
        Message::Health { round, is_ready, load } => {
            say!(
                lang,
                "Health check {round}: {}, load {load}",
                "第 {round} 轮健康检查：{}，负载 {load}",
                verdict(is_ready, lang)
            )
        }
    }
}

pub(super) fn fields(message: &Message, lang: Lang) -> Vec<Field> {
    let request = |request| Field::shown(word!(lang, "request", "请求"), name(request));
    let key = |key: u16| Field::shown(word!(lang, "key", "键"), key.to_string());
    let result = |result| Field::shown(word!(lang, "outcome", "结果"), outcome(result, &lang));
    let number = |name, number: u32| Field::shown(name, number.to_string());
    let (attempt, check) = (word!(lang, "attempt ID", "尝试编号"), word!(lang, "round", "轮次"));
    match *message {
        Message::Request(id, asked) => vec![request(id), key(asked)],
        Message::Response(id, outcome) => vec![request(id), result(outcome)],
        Message::Attempt(id, asked, _) => vec![request(id.request), number(attempt, id.number), key(asked)],
        Message::Result(id, outcome) => {
            vec![request(id.request), number(attempt, id.number), result(outcome)]
        }
        Message::Cancel(id) => vec![request(id.request), number(attempt, id.number)],
        Message::Check(round) => vec![number(check, round)],
        Message::Health { round, is_ready, load } => vec![
            number(check, round),
            Field::shown(word!(lang, "outcome", "结果"), verdict(is_ready, lang)),
            number(word!(lang, "load", "负载"), load),
        ],
    }
}

pub(super) fn timer_name(timer: Timer, lang: Lang) -> &'static str {
    match timer {
        Timer::Arrival => word!(lang, "arrival", "请求到达"),
        Timer::Deadline => word!(lang, "deadline", "截止时间"),
        Timer::Report => word!(lang, "report", "统计"),
        Timer::Service(_) => word!(lang, "service", "处理"),
        Timer::Timeout(_) => word!(lang, "timeout", "超时"),
        Timer::Backoff(_) => word!(lang, "backoff", "退避"),
        Timer::Hedge(_) => word!(lang, "hedge", "对冲"),
        Timer::Check => word!(lang, "health check", "健康检查"),
        Timer::Ejection(_) => word!(lang, "ejection", "摘除"),
        Timer::Breaker => word!(lang, "circuit breaker", "熔断器"),
    }
}
