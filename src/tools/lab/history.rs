//! Checks the client history of the key-value workloads for linearizability.

use lamplight_check::history::{Operation, OperationLog, OperationOf};
use lamplight_check::key_value::{self, KeyValue};
use lamplight_check::linearizability::{self, Contradiction, Verdict};
use lamplight_check::replay::{Checker, Finding, Findings, Gap};
use lamplight_check::{evidence, evidence_word};
use lamplight_protocol::key_value::{Command, Outcome};
use lamplight_sim::{Cluster, Recording};
use serde_json::Value;

use crate::body::Body;
use crate::node::{Answer, Foreign};
use crate::options::Workload;
use crate::request::Request;
use crate::text::{VALUE_CHARS_MAX, clipped};

pub(crate) type StoreOperation = Operation<Command, Outcome>;

/// After Maelstrom's other error codes, and after a timeout, the operation may have happened.
pub(crate) const DEFINITE_ERRORS: [u64; 6] = [1, 10, 11, 12, 14, 30];

/// Whether an error says that its request will never take effect.
pub(crate) fn is_refusal(error: &Body) -> bool {
    error.fields().get("code").is_some_and(|code| DEFINITE_ERRORS.iter().any(|it| code == it))
}

/// Whether [`findings`] would have neither a finding nor a gap. It needs no replay.
pub(crate) fn is_clear(cluster: &Cluster<Foreign>, log: &OperationLog<Foreign>) -> bool {
    let workload = cluster.setup().options.workload;
    let history = Vec::from_iter(log.operations().iter().filter_map(|it| on_store(it.clone(), workload)));
    !cluster.monitor().is_full()
        && matches!(
            linearizability::check(&KeyValue, &history, linearizability::WORK_MAX),
            Verdict::Linearizable
        )
}

pub(crate) fn findings(recording: &Recording<Foreign>, steps: u32) -> Findings {
    let (mut findings, mut cluster, mut log) =
        (Findings::default(), recording.at(0), OperationLog::default());
    recording.run_on(&mut cluster, steps, &mut log);
    findings.gaps.extend(cluster.monitor().is_full().then_some(Gap::HistoryWork));
    let workload = cluster.setup().options.workload;
    let history = |step| Vec::from_iter(log.until(step).into_iter().filter_map(|it| on_store(it, workload)));
    match linearizability::check(&KeyValue, &history(steps), linearizability::WORK_MAX) {
        Verdict::Linearizable => {}
        Verdict::Undecided { .. } => findings.gaps = vec![Gap::HistoryWork],
        Verdict::Contradiction(_) => {
            // A refusal removes its operation, so the history may become wrong only after the contradicting response.
            let judge = |step| key_value::judge(&history(step), |outcome| Some(outcome.clone()));
            let (step, _) = lamplight_check::replay::first_judgement(steps, &judge);
            match finding(&history(step), step) {
                Some(finding) => findings.found.push(finding),
                None => findings.gaps = vec![Gap::HistoryWork],
            }
        }
    }
    findings
}

/// Tells a contradiction in the task's words, with the writes of the values that it reads.
fn finding(history: &[StoreOperation], step: u32) -> Option<Finding> {
    let Verdict::Contradiction(contradiction) =
        linearizability::check(&KeyValue, history, linearizability::WORK_MAX)
    else {
        return None;
    };
    let Contradiction { part, before, mut operations, .. } = *contradiction;
    let source = |read: &StoreOperation| {
        let Some((end, Outcome::Value(Some(found)))) = &read.answered else { return None };
        history.iter().rfind(|it| it.asked < *end && matches!(&it.command, Command::Put { key, value } | Command::CompareAndSet { key, value, .. } if (key, value) == (&part, found)))
    };
    let start = operations.first()?.asked;
    operations.extend(Vec::from_iter(operations.iter().filter_map(source).cloned()));
    operations.sort_by_key(|it| it.asked);
    operations.dedup_by_key(|it| it.asked);
    let before =
        Vec::from_iter(before.iter().map(|it| shown(it.as_deref()))).join(evidence_word!(" or ", " 或 "));
    let mut evidence = evidence!(
        "Some time before step {start}, {} was {before}. The history is not linearizable: no order of these operations fits both their results and real time:",
        "在第 {start} 步之前的某一时刻，{} 的值为 {before}。这段历史不满足线性一致性：以下操作无论怎样排序，都无法同时符合其结果与实际先后：",
        shown(Some(&part))
    );
    evidence.extend(operations.iter().map(line));
    let ends = operations.iter().flat_map(|it| [Some(it.asked), it.answered.as_ref().map(|it| it.0)]);
    let related_steps = ends.flatten().filter(|related| *related < step).collect();
    Some(Finding { checker: Checker::History, rule: None, step, evidence, related_steps })
}

fn shown(json: Option<&str>) -> String {
    clipped(json.unwrap_or("null"), VALUE_CHARS_MAX)
}

pub(crate) fn line(Operation { client, command, asked, answered, .. }: &StoreOperation) -> String {
    let request = match command {
        Command::Get { .. } => "read".to_owned(),
        Command::Put { value, .. } => format!("write {}", shown(Some(value))),
        Command::Delete { .. } => "write null".to_owned(),
        Command::CompareAndSet { expected, value, .. } => {
            format!("cas from={} to={}", shown(expected.as_deref()), shown(Some(value)))
        }
    };
    let Some((end, outcome)) = answered else {
        return evidence!(
            "\n  {client}, from step {asked}: {request}, outcome unknown",
            "\n  {client}，从第 {asked} 步起：{request}，结果未知"
        );
    };
    let result = match outcome {
        Outcome::Value(value) => shown(value.as_deref()),
        Outcome::Swapped(false) => evidence!("mismatch", "不匹配"),
        _ => "ok".to_owned(),
    };
    evidence!(
        "\n  {client}, steps {asked} to {end}: {request} → {result}",
        "\n  {client}，第 {asked} 至 {end} 步：{request} → {result}"
    )
}

/// `None` for an operation that does not concern the store, or that definitely failed.
fn on_store(operation: OperationOf<Foreign>, workload: Workload) -> Option<StoreOperation> {
    let Operation { client, request: number, command, asked, reached, answered } = operation;
    let request = Request::of(&command, workload)
        .filter(|_| matches!(workload, Workload::Register | Workload::Replication))?;
    let stored = |value: &Value| (!value.is_null()).then(|| value.to_string().into());
    let command = match &request {
        Request::Read { key: Some(key) } => Command::Get { key: key.as_str().into() },
        Request::Write { key, value } => match stored(value) {
            Some(value) => Command::Put { key: key.as_str().into(), value },
            None => Command::Delete { key: key.as_str().into() },
        },
        Request::Cas { key, from, to } => {
            Command::CompareAndSet { key: key.as_str().into(), expected: stored(from), value: stored(to)? }
        }
        _ => return None,
    };
    let answered = match answered {
        Some((step, Answer::Response(body))) => match (request.read_response(&body, workload), &command) {
            (Ok(response), Command::Get { .. }) => Some((step, Outcome::Value(stored(&response.value)))),
            (Ok(response), Command::CompareAndSet { .. }) => {
                Some((step, Outcome::Swapped(!response.is_mismatch)))
            }
            (Ok(_), _) => Some((step, Outcome::Applied)),
            _ if is_refusal(&body) => return None,
            _ => None,
        },
        _ => None,
    };
    Some(Operation { client, request: number, command, asked, reached, answered })
}
