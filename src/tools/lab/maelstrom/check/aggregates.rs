//! Sets and counters, whose reads may be stale until the final ones.

use lamplight_history::aggregate::{
    Add, CounterAnomaly, Freshness, Read, SetAnomaly, check_counter, check_set,
};
use lamplight_history::{Status, evidence};
use lamplight_scene::say;

use super::{Case, Compared, LostValue, Span};
use crate::maelstrom::history::{Call, NEVER};
use crate::maelstrom::request::Addend;
use crate::maelstrom::{Reply, Request};

fn adds<'a>(case: &Case<'a>, value: fn(&Request) -> Option<i64>) -> (Vec<&'a Call>, Vec<Add<i64>>) {
    let add = |call: &'a Call| {
        let status = match call.status_at(NEVER) {
            Status::Ok(_) if !call.is_settled(case.tape) => Status::Unknown,
            status => status,
        };
        Some((call, Add { value: value(&call.request)?, start: call.asked, status }))
    };
    case.history.calls.iter().filter_map(add).unzip()
}

fn reads<'a, T>(case: &Case<'a>, value: fn(&'a Reply) -> Option<T>) -> (Vec<&'a Call>, Vec<Read<T>>) {
    let read = |call: &'a Call| {
        let freshness = if call.is_final { Freshness::Final } else { Freshness::Stale };
        Some((call, Read { value: value(&call.reply)?, start: call.asked, end: call.ended, freshness }))
    };
    case.history.ended().into_iter().filter_map(read).unzip()
}

#[expect(clippy::indexing_slicing, reason = "an anomaly has indices into the lists that were checked")]
pub(super) fn set(case: &Case) -> Compared {
    let lang = case.lang;
    let (add_calls, adds) = adds(case, Request::element);
    let (read_calls, reads) = reads(case, |reply| match reply {
        Reply::Members(members) => Some(members),
        _ => None,
    });
    match check_set(&adds, &reads) {
        None => Ok(evidence::of_adds(&adds, &reads).is_ok()),
        Some(SetAnomaly::Unexpected { read, value, failed_add }) => {
            let node = case.node(read_calls[read]);
            let evidence = match failed_add {
                Some(_) => say!(
                    lang,
                    "A read at {node} returned {value}, whose request got a definite error.",
                    "{node} 上的读取返回了 {value}，但对应的请求已明确失败。"
                ),
                None => say!(
                    lang,
                    "A read at {node} returned {value}, which no client had sent.",
                    "{node} 上的读取返回了 {value}，但没有客户端发送过它。"
                ),
            };
            Err(read_calls[read].contradicts(failed_add.map(|add| add_calls[add]), evidence))
        }
        Some(SetAnomaly::Lost { read, value, add, count }) => {
            let read = read_calls[read];
            let add = add_calls[add];
            let evidence = say!(
                lang,
                "The final read at {} lacks {value}, which {} acknowledged at step {}. Number of missing values: {count}.",
                "{} 上最后的读取缺少 {value}，而 {} 已在第 {} 步确认了它。该读取共缺少 {count} 个值。",
                case.node(read),
                case.node(add),
                add.ended
            );
            let mut found = read.contradicts(Some(add), evidence);
            found.lost = Some(LostValue { value, key: None, update: Span::of(add), read: Span::of(read) });
            Err(found)
        }
    }
}

#[expect(clippy::indexing_slicing, reason = "an anomaly has indices into the lists that were checked")]
pub(super) fn counter(case: &Case) -> Compared {
    let lang = case.lang;
    let (add_calls, adds) = adds(case, |request| match *request {
        Request::Add(Addend::Counter { delta }) => Some(delta.into()),
        _ => None,
    });
    let (read_calls, reads) = reads(case, |reply| match *reply {
        Reply::Count(count) => Some(count),
        _ => None,
    });
    let Some(anomaly) = check_counter(&adds, &reads) else {
        return Ok(evidence::of_counter(&adds, &reads).is_ok());
    };
    let (CounterAnomaly::OutOfRange { read, .. } | CounterAnomaly::WrongSum { read, .. }) = anomaly;
    let count = reads[read].value;
    let read = read_calls[read];
    let node = case.node(read);
    Err(match anomaly {
        CounterAnomaly::OutOfRange { low, high, .. } => read.contradicts(
            None,
            say!(
                lang,
                "A read at {node} returned {count}, but the deltas so far allow only {low} to {high}.",
                "{node} 上的读取返回 {count}，但按目前的增量，结果应在 {low} 到 {high} 之间。"
            ),
        ),
        CounterAnomaly::WrongSum { acknowledged, has_optional, .. } => {
            let mut evidence = say!(
                lang,
                "The final read at {node} returned {count}, but the acknowledged deltas add up to {acknowledged}.",
                "{node} 上最后的读取返回 {count}，但已确认的增量之和为 {acknowledged}。"
            );
            if has_optional {
                evidence += &say!(
                    lang,
                    " The deltas without a timely response cannot make up the difference.",
                    "未及时得到响应的增量无法补足差额。"
                );
            }
            read.contradicts(add_calls.into_iter().rfind(|it| it.reply != Reply::Failed), evidence)
        }
    })
}
