//! Decides whether the faults excuse an operation that failed.

use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::options::Workload;
use crate::request::{Request, TxnState};
use crate::text::Bilingual;

/// A timeout counts against a node only if it had the request for this long.
const PATIENCE_US: u64 = 500_000;

/// Whether the operation got an error, or its node did not respond. A lost request or response is not the node's fault.
fn has_failed(ledger: &Ledger, operation: &Operation) -> bool {
    let Some((end, arrived_us)) = operation.end.as_ref().zip(operation.arrived_us) else { return false };
    match &end.response {
        Some(response) => matches!(
            (&operation.request, response.state),
            (Request::Txn { .. }, TxnState::Unknown | TxnState::Prepared)
        ),
        None if end.is_timeout => {
            !operation.is_replied
                && arrived_us + PATIENCE_US <= end.at_us
                && !ledger.has_crashed_since(operation.node, arrived_us)
        }
        None => true,
    }
}

/// Why the operation had to succeed, if it had to.
fn obligation(ledger: &Ledger, operation: &Operation, is_timeout: bool) -> Option<Bilingual> {
    let (is_owed, reason) = match (ledger.workload, &operation.request) {
        (Workload::Replication | Workload::Kv, _) => return None,
        (Workload::Saga, Request::Read { .. }) if operation.node.0 == 0 => return None,
        (_, Request::Txn { .. } | Request::Order { .. } | Request::Snapshot) if operation.node.0 != 0 => {
            return None;
        }
        (_, Request::Echo { .. } | Request::Snapshot) if !is_timeout => {
            (true, both!("it must keep trying", "它必须持续尝试"))
        }
        (_, Request::Echo { .. }) => (
            ledger.are_all_running() && ledger.is_calm_since(ledger.now_us.saturating_sub(PATIENCE_US)),
            both!("there has been no fault for 500 ms", "已有 500 ms 没有故障"),
        ),
        (_, Request::Txn { .. } | Request::Order { .. } | Request::Snapshot) => (
            ledger.are_all_running() && ledger.is_settled(operation),
            both!("all nodes are up and connected", "所有节点都在运行且相互连通"),
        ),
        (Workload::Register | Workload::Paxos, _) => (
            ledger.has_majority() && ledger.is_settled(operation),
            both!("a majority is up and connected", "多数节点都在运行且相互连通"),
        ),
        _ => (
            ledger.prompt_since_us.is_some_and(|since_us| since_us <= operation.sent_us),
            both!("this request must not depend on other nodes", "该请求不应依赖其他节点"),
        ),
    };
    is_owed.then_some(reason)
}

/// The ledger already has the operation's end.
pub(super) fn check(ledger: &Ledger, operation: &Operation) -> Checked {
    let is_timeout = operation.end.as_ref().is_some_and(|end| end.is_timeout);
    if let Some(reason) =
        has_failed(ledger, operation).then(|| obligation(ledger, operation, is_timeout)).flatten()
    {
        let (node, request) = (operation.node, operation.request.body().text());
        let what = if is_timeout {
            both!("did not respond to", "没有响应")
        } else {
            both!("failed", "未能完成")
        };
        return Property::Progress.fails(Bilingual {
            en: format!("{node} {} “{request}”, although {}.", what.en, reason.en),
            zh: format!("{node} {}“{request}”，但{}。", what.zh, reason.zh),
        });
    }
    // A stable leader serves every request, so there is none if each node has refused one.
    let is_refusal = |it: &Operation| {
        has_failed(ledger, it)
            || ledger.workload == Workload::Election
                && it.response().is_some_and(|status| status.role != "leader")
    };
    let has_refused = |node| {
        ledger
            .operations()
            .rev()
            .take_while(|it| ledger.is_settled(it))
            .any(|it| it.node == node && is_refusal(it))
    };
    if ledger.workload.is_raft() && ledger.has_majority() && ledger.running().all(has_refused) {
        return Property::Progress.fails(match ledger.workload {
            Workload::Election => both!("every running node has reported that it is not the leader, although a majority has been connected for 2 s.", "多数节点已连通 2 s，但每个运行中的节点都报告过自己不是领导者。"),
            _ => both!("a request has failed at every running node, although a majority has been connected for 2 s.", "多数节点已连通 2 s，但每个运行中的节点上都有请求失败。"),
        });
    }
    Ok(())
}
