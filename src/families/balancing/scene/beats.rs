//! The short sentences of playback.

use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say};

use crate::protocol::{AttemptKind, Basis, Failure, Message as M, Operation, Outcome, Reason as R};

pub(super) fn cue(message: &M, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    let refusal = |action| Some(Cue::new(action).tone(Tone::Plain));
    Some(Cue::new(match *message {
        M::Request(..) => say!(lang, "{from} send{s} a request to {to}.", "{from} 向 {to} 发送请求。"),
        M::Attempt(.., AttemptKind::First) => say!(lang, "{from} pick{s} {to}.", "{from} 选中 {to}。"),
        M::Attempt(.., AttemptKind::Retry) => {
            say!(lang, "{from} send{s} {to} a retry.", "{from} 向 {to} 重试。")
        }
        M::Attempt(.., AttemptKind::Hedge) => {
            say!(lang, "{from} hedge{s}, also asking {to}.", "{from} 向 {to} 发送对冲请求。")
        }
        M::Result(_, Outcome::Served(..)) => say!(lang, "{from} return{s} the result.", "{from} 返回结果。"),
        M::Response(_, Outcome::Served(..)) => {
            say!(lang, "{from} forward{s} the result to {to}.", "{from} 把结果转发给 {to}。")
        }
        M::Result(_, Outcome::Failed(Failure::ConnectionRefused)) => {
            return refusal(say!(lang, "{from} refuse{s} the connection.", "{from} 拒绝连接。"));
        }
        M::Result(_, Outcome::Failed(_)) | M::Response(_, Outcome::Failed(_)) => {
            return refusal(say!(lang, "{from} return{s} an error.", "{from} 返回错误。"));
        }
        M::Cancel(_) => say!(lang, "{from} ask{s} {to} to cancel.", "{from} 要求 {to} 取消较慢的尝试。"),
        M::Check(_) => say!(lang, "{from} send{s} health checks.", "{from} 发送健康检查。"),
        M::Health { is_ready: true, .. } => {
            say!(lang, "{from} report{s} being healthy.", "{from} 报告自己健康。")
        }
        M::Health { .. } => {
            return refusal(say!(lang, "{from} fail{s} the health check.", "{from} 未通过健康检查。"));
        }
    }))
}

/// A change in a server's health keeps its narration, which names the server.
pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match *why {
        R::Picks { in_panic: true, .. } => {
            say!(lang, "Panic mode: {who} ignore{s} health.", "{who} 处于恐慌模式，不考虑健康状态。")
        }
        R::Picks { basis: Basis::Quota, .. } => {
            say!(lang, "The chosen server has quota left.", "选中的服务器还有份额。")
        }
        R::Applies(Operation::Ready(0)) => {
            say!(lang, "{who} now fail{s} health checks.", "{who} 现在无法通过健康检查。")
        }
        R::Reports { succeeded, failed, span_us, .. } => {
            let seconds = (span_us + 500_000) / 1_000_000;
            say!(
                lang,
                "Requests in {seconds} s: {succeeded} succeeded, {failed} failed.",
                "{seconds} 秒内 {succeeded} 个请求成功，{failed} 个失败。"
            )
        }
        R::Fails { .. } => say!(lang, "The request fails.", "请求失败。"),
        R::Cancels { .. } => say!(lang, "The first result wins.", "采用最先返回的结果。"),
        R::BacksOff { failure: Failure::Timeout, .. } => {
            say!(lang, "Timeout: {who} will retry.", "尝试超时，{who} 将重试。")
        }
        R::BacksOff { failure: Failure::ConnectionRefused, .. } => {
            say!(lang, "Connection refused: {who} will retry.", "连接被拒绝，{who} 将重试。")
        }
        R::BacksOff { .. } => say!(lang, "Attempt failed: {who} will retry.", "尝试失败，{who} 将重试。"),
        R::BudgetExhausted { .. } => say!(lang, "The retry budget is exhausted.", "重试预算已耗尽。"),
        R::BreakerOpens { .. } => say!(lang, "Failures open the circuit breaker.", "失败过多，熔断器打开。"),
        R::BreakerReopens => say!(lang, "A failed probe reopens the breaker.", "探测失败，熔断器再次打开。"),
        R::BreakerHalfOpens => {
            say!(lang, "The half-open breaker allows one probe.", "熔断器半开，允许一次探测。")
        }
        R::BreakerCloses => say!(lang, "A successful probe closes the breaker.", "探测成功，熔断器关闭。"),
        R::Begins { waited_us: 0, .. } => {
            say!(lang, "{who} start{s} work immediately.", "{who} 立即开始处理。")
        }
        R::Queues { length, .. } => {
            say!(lang, "Queue length at {who}: {length}.", "{who} 的队列长度达到 {length}。")
        }
        R::Refuses { failure: Failure::QueueFull, .. } => {
            say!(lang, "Queue full: {who} reject{s} work.", "{who} 的队列已满，拒绝请求。")
        }
        R::Sheds { .. } => say!(lang, "{who} shed{s} an overdue request.", "{who} 丢弃排队过久的请求。"),
        _ => return None,
    })
}
