//! Atomic commitment (Bernstein, Hadzilacos and Goodman 1987, chapter 7). n1 coordinates, and the other nodes participate.

use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::request::{Request, Response, TxnState};

fn transaction_of(operation: &Operation) -> Option<i64> {
    match (operation.node.0, &operation.request) {
        (0, Request::Txn { id }) | (1.., Request::Cancel { id } | Request::Status { id: Some(id) }) => {
            Some(*id)
        }
        _ => None,
    }
}

pub(super) fn check(ledger: &Ledger, operation: &Operation, response: &Response) -> Checked {
    let (Some(id), node, state) = (transaction_of(operation), operation.node, response.state) else {
        return Ok(());
    };
    let related = || ledger.operations().filter(|it| transaction_of(it) == Some(id));
    let reports = |state| related().filter(move |it| it.response().is_some_and(|it| it.state == state));
    let reporter =
        |wanted| (state == wanted).then_some(operation).or_else(|| reports(wanted).next()).map(|it| it.node);
    if let Some((yes, no)) = reporter(TxnState::Committed).zip(reporter(TxnState::Aborted)) {
        return Property::Atomicity.fails(both!(
            "{yes} reported transaction {id} as committed, and {no} as aborted.",
            "{yes} 报告事务 {id} 已提交，而 {no} 报告它已中止。"
        ));
    }
    let is_cancel = |it: &Operation| matches!(it.request, Request::Cancel { .. });
    let begin = related().find(|it| matches!(it.request, Request::Txn { .. }));
    match (state, begin) {
        (TxnState::Prepared | TxnState::Committed, None) => Property::Validity.fails(both!(
            "{node} voted for transaction {id}, which no client has begun.",
            "{node} 对事务 {id} 投了赞成票，但没有客户端发起过它。"
        )),
        (TxnState::Unknown, _) if is_cancel(operation) => Property::Validity.fails(both!(
            "{node} did not abort the canceled transaction {id}, although it has not voted.",
            "{node} 尚未投票，却没有中止被取消的事务 {id}。"
        )),
        (TxnState::Unknown, _) if reports(TxnState::Committed).any(|it| it.is_done_by(operation.sent_us)) => {
            Property::Atomicity.fails(both!(
                "transaction {id} is committed, but {node} does not know that it voted for it.",
                "事务 {id} 已提交，但 {node} 不知道自己对它投过赞成票。"
            ))
        }
        (TxnState::Aborted, _)
            if ledger.are_all_running()
                && ledger.is_settled(begin.unwrap_or(operation))
                && !related().any(is_cancel) =>
        {
            Property::Validity.fails(both!(
                "{node} aborted transaction {id} without a cancellation or a fault.",
                "既没有取消请求也没有故障，{node} 却中止了事务 {id}。"
            ))
        }
        (TxnState::Prepared, _) if ledger.are_all_running() && ledger.is_settled(operation) => {
            let is_recent = |it: &Operation| {
                it.node.0 == 0 && it.sent_us + ledger.workload.settle_us() > operation.sent_us
            };
            if related().any(is_recent) {
                return Ok(());
            }
            Property::Termination.fails(both!(
                "{node} is still in doubt about transaction {id} after 1 s without faults.",
                "已有 1 s 没有故障，{node} 仍不知道事务 {id} 的结果。"
            ))
        }
        _ => Ok(()),
    }
}
