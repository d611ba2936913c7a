//! The workloads whose responses have one value: echo, unique IDs and consensus.

use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::request::{Request, Response};
use crate::text::plain;

pub(super) fn echo(ledger: &Ledger, operation: &Operation, response: &Response) -> Checked {
    let (node, count, sent) = (operation.node, response.count, ledger.operations().count() as i64);
    if operation.request != (Request::Echo { echo: response.echo.clone() }) {
        let (request, found) = (operation.request.body().text(), plain(&response.echo));
        return Property::Validity.fails(both!(
            "{node} responded to “{request}” with “{found}”.",
            "{node} 用“{found}”响应了“{request}”。"
        ));
    }
    if !(1..=sent).contains(&count) {
        return Property::ExactlyOnce.fails(both!(
            "{node} returned count {count}, but the number of requests so far is {sent}.",
            "{node} 返回的计数是 {count}，但目前只有 {sent} 个请求。"
        ));
    }
    if ledger.responses().any(|(_, other)| other.count == count) {
        return Property::ExactlyOnce.fails(both!(
            "two different requests got count {count}.",
            "两个不同的请求都得到了计数 {count}。"
        ));
    }
    Ok(())
}

pub(super) fn unique_id(ledger: &Ledger, operation: &Operation, response: &Response) -> Checked {
    let Some((first, _)) = ledger.responses().find(|(_, other)| other.id == response.id) else {
        return Ok(());
    };
    let (node, id, first) = (operation.node, response.id, first.node);
    Property::Uniqueness.fails(both!(
        "{node} returned ID {id}, which {first} had already returned.",
        "{node} 返回了 ID {id}，而 {first} 先前已返回过它。"
    ))
}

pub(super) fn consensus(ledger: &Ledger, operation: &Operation, response: &Response) -> Checked {
    let (node, value, proposal) =
        (operation.node, plain(&response.value), Request::Propose { value: response.value.clone() });
    if ledger.operations().all(|it| it.request != proposal) {
        return Property::Validity.fails(both!(
            "{node} returned “{value}”, which no client has proposed.",
            "{node} 返回了“{value}”，但没有客户端提议过它。"
        ));
    }
    let Some((first, other)) = ledger.responses().find(|(_, other)| other.value != response.value) else {
        return Ok(());
    };
    let (first, other) = (first.node, plain(&other.value));
    Property::Agreement.fails(both!(
        "{node} returned “{value}”, but {first} had returned “{other}”.",
        "{node} 返回了“{value}”，而 {first} 先前返回的是“{other}”。"
    ))
}
