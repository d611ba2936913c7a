//! Echo and unique IDs.

use std::collections::BTreeMap;

use lamplight_scene::say;
use serde_json::Value;

use super::{Case, Checked, Verdict};
use crate::maelstrom::evidence::unanswered_echo;
use crate::maelstrom::{Reply, Request};
use crate::text::{VALUE_CHARS_MAX, clipped};

pub(super) fn echo(case: &Case) -> Verdict {
    let lang = case.lang;
    // An older tape does not list its faults, and allowed errors.
    let needs_all = case.tape.options.is_some();
    for call in case.history.ended() {
        let Request::Echo { echo } = &call.request else { continue };
        let sent = Value::from(echo.as_str()).to_string();
        let found = match &call.reply {
            Reply::Value(found) if *found != sent => Some(clipped(found, VALUE_CHARS_MAX)),
            Reply::Failed | Reply::Unknown if call.has_response && needs_all => None,
            _ => continue,
        };
        let sent = clipped(&sent, VALUE_CHARS_MAX);
        let node = case.node(call);
        let evidence = match found {
            Some(found) => say!(
                lang,
                "A client sent {sent}, but {node} returned {found}.",
                "客户端发送的是 {sent}，但 {node} 返回了 {found}。"
            ),
            None => say!(
                lang,
                "A client sent {sent}, but {node} returned an error.",
                "客户端发送的是 {sent}，但 {node} 返回了错误。"
            ),
        };
        return Verdict::Violated(call.contradicts(None, evidence));
    }
    let Some(call) = unanswered_echo(case.tape, case.history).filter(|_| needs_all) else {
        return Verdict::Holds;
    };
    Verdict::Undecided(say!(
        lang,
        "The echo of step {} got no timely response from {}, and a pass needs every echo.",
        "第 {} 步的 echo 请求没有及时得到 {} 的响应；每个 echo 请求都成功才算通过。",
        call.asked,
        case.node(call)
    ))
}

pub(super) fn unique_ids(case: &Case) -> Checked {
    let mut seen = BTreeMap::new();
    for call in case.history.ended() {
        let Reply::Value(id) = &call.reply else { continue };
        let Some(first) = seen.insert(id, call) else { continue };
        let id = clipped(id, VALUE_CHARS_MAX);
        let evidence = say!(
            case.lang,
            "The ID {id} came from {} at step {}, and again from {}.",
            "ID {id} 由 {} 在第 {} 步返回，又由 {} 再次返回。",
            case.node(first),
            first.ended,
            case.node(call)
        );
        return Err(call.contradicts(Some(first), evidence));
    }
    Ok(())
}
