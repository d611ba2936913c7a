//! Checks transactions against the tape's consistency models.

use std::collections::BTreeMap;

use lamplight_history::transactions::{self, Anomaly, Datatype, Doubt, Reason, Transaction, label};
use lamplight_history::{BUDGET_DEFAULT, Status};
use lamplight_scene::say;
use serde::Serialize;

use super::{Case, Contradiction, Span, Verdict};
use crate::maelstrom::history::{Call, NEVER};
use crate::maelstrom::reply::unanswered;
use crate::maelstrom::{History, Missing, Reply, Request};
use crate::text::clipped;

const LINE_CHARS_MAX: usize = 400;

/// A dependency cycle, or another anomaly of transactions.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct TransactionAnomaly {
    /// Such as `G-single`.
    pub name: String,
    pub text: String,
    /// T1, T2 and so on.
    pub transactions: Vec<CitedTransaction>,
    /// Empty unless it is a cycle.
    pub edges: Vec<Edge>,
}

#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct CitedTransaction {
    #[serde(flatten)]
    pub span: Span,
    /// Its micro-operations.
    pub label: String,
}

#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Edge {
    /// Positions in the anomaly's transactions.
    pub from: usize,
    pub to: usize,
    #[serde(flatten)]
    pub reason: Reason,
    pub text: String,
}

pub(super) fn check(case: &Case, datatype: Datatype) -> Verdict {
    let models = case.tape.options.as_ref().map(|it| it.consistency_models.as_slice()).unwrap_or_default();
    let check_until = |step| {
        let (calls, history) = until(case.history, step);
        match transactions::check(&history, datatype, models, BUDGET_DEFAULT) {
            transactions::Verdict::Valid => Verdict::Holds,
            transactions::Verdict::Undecided(Doubt::Budget) => Verdict::OutOfBudget,
            transactions::Verdict::Undecided(Doubt::NoEvidence) => Verdict::Lacks(Missing::Dependency),
            transactions::Verdict::Undecided(doubt) => Verdict::Undecided(doubt.text(case.lang)),
            transactions::Verdict::Invalid(anomalies) => {
                anomalies.first().map_or(Verdict::OutOfBudget, |it| {
                    Verdict::Violated(explain(case, datatype, step, it, &calls, &history))
                })
            }
        }
    };
    let ended = case.history.ended();
    let mut verdict = check_until(ended.last().map_or(NEVER, |it| it.ended));
    // A read outside of a cycle may be what orders its writes, so only a search finds the step that reveals it.
    if matches!(verdict, Verdict::Violated(_)) {
        let first = ended.partition_point(|it| !matches!(check_until(it.ended), Verdict::Violated(_)));
        if let Some(earlier @ Verdict::Violated(_)) = ended.get(first).map(|it| check_until(it.ended)) {
            verdict = earlier;
        }
    }
    verdict
}

/// The transactions as they are known after this step, with their calls.
fn until(history: &History, step: u32) -> (Vec<&Call>, Vec<Transaction>) {
    let mut processes = BTreeMap::new();
    let transactions = history.until(step).enumerate().filter_map(|(index, call)| {
        let Request::Txn { txn } = &call.request else { return None };
        let process = *processes.entry(call.client).or_insert(index);
        let status = call.status_at(step);
        // It may commit after the client's next one, so the client continues as a new process.
        if matches!(status, Status::Unknown) {
            processes.remove(&call.client);
        }
        let ops = match (&call.reply, status) {
            (Reply::Txn(ops), Status::Ok(_)) => ops.clone(),
            _ => unanswered(txn),
        };
        Some((call, Transaction { process, start: call.asked, status, ops }))
    });
    transactions.unzip()
}

fn explain(
    case: &Case,
    datatype: Datatype,
    step: u32,
    anomaly: &Anomaly,
    calls: &[&Call],
    history: &[Transaction],
) -> Box<Contradiction> {
    let cited = || anomaly.transactions.iter().filter_map(|at| calls.get(*at).copied().zip(history.get(*at)));
    let mut text = anomaly.text(datatype, case.lang);
    text.extend((1..).zip(cited()).map(|(number, (call, transaction))| {
        say!(
            case.lang,
            "\n  T{number} = {} at {}, from step {}: {}",
            "\n  T{number} = {} 发往 {}，从第 {} 步起：{}",
            call.client,
            case.node(call),
            call.asked,
            label(&transaction.ops, datatype)
        )
    }));
    let evidence = Vec::from_iter(text.lines().map(|it| clipped(it, LINE_CHARS_MAX))).join("\n");
    let mut found = Contradiction::new(step, cited().map(|(call, _)| call), evidence);
    let transactions =
        cited().map(|(call, it)| CitedTransaction { span: Span::of(call), label: label(&it.ops, datatype) });
    let edges = anomaly.edges().map(|(from, to, reason)| Edge {
        from,
        to,
        reason: reason.clone(),
        text: reason.text(from, to, datatype, case.lang),
    });
    found.anomaly = Some(TransactionAnomaly {
        name: anomaly.name(),
        text: anomaly.meaning(case.lang),
        transactions: transactions.collect(),
        edges: edges.collect(),
    });
    found
}
