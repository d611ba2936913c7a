//! The reads and writes of a run, for the widget's `history` view. The other side is `src/web/timeline/accesses.ts`.

use lamplight_check::history::{OperationLog, OperationOf};
use lamplight_sim::Recording;
use serde::Serialize;
use serde_json::{Value, json};

use crate::body::{Body, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use crate::history::DEFINITE_ERRORS;
use crate::node::{Answer, Foreign};

/// The run is replayed for each drawing, so only its beginning is covered.
const STEPS_MAX: u32 = 5_000;
const ACCESSES_MAX: usize = 100;

#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "snake_case")]
enum Kind {
    Read,
    Write,
    Cas,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Outcome {
    Ok,
    Mismatch,
    Failed,
    Unknown,
}

/// Keys and values are JSON text, which JavaScript can compare without rounding large numbers.
#[derive(Serialize)]
struct Access {
    client: String,
    kind: Kind,
    key: String,
    /// What was written or read.
    value: String,
    /// What a compare-and-set expects.
    expected: String,
    start: u32,
    end: Option<u32>,
    outcome: Outcome,
}

/// Includes what is recorded beyond the cursor, so that the view can keep room for it.
pub(crate) fn accesses(recording: &Recording<Foreign>) -> Value {
    let mut log = OperationLog::default();
    recording.run_on(&mut recording.at(0), STEPS_MAX, &mut log);
    let mut all = log.until(STEPS_MAX).into_iter().filter_map(access);
    let accesses = Vec::from_iter(all.by_ref().take(ACCESSES_MAX));
    let last_step = all.next().map_or(STEPS_MAX, |omitted| omitted.start.saturating_sub(1));
    json!({ "accesses": accesses, "last_step": last_step })
}

fn access(operation: OperationOf<Foreign>) -> Option<Access> {
    let request = &operation.command;
    let response = match &operation.answered {
        Some((_, Answer::Response(body))) => Some(body),
        _ => None,
    };
    let field = |body: &Body, name| body.fields().remove(name);
    let (kind, value) = match request.kind().as_str() {
        "read" => (Kind::Read, response.and_then(|body| field(body, "value"))),
        "write" => (Kind::Write, Some(field(request, "value")?)),
        "cas" => (Kind::Cas, Some(field(request, "to")?)),
        _ => return None,
    };
    let is_ok = value.is_some() && response.is_some_and(|body| body.kind() == request.kind() + "_ok");
    let error = response.filter(|body| body.kind() == "error").and_then(|body| field(body, "code")?.as_u64());
    let outcome = match (kind, error) {
        _ if is_ok => Outcome::Ok,
        (Kind::Read, Some(KEY_DOES_NOT_EXIST)) => Outcome::Ok,
        (Kind::Cas, Some(KEY_DOES_NOT_EXIST | PRECONDITION_FAILED)) => Outcome::Mismatch,
        (_, Some(code)) if DEFINITE_ERRORS.contains(&code) => Outcome::Failed,
        _ => Outcome::Unknown,
    };
    Some(Access {
        client: operation.client.to_string(),
        kind,
        key: field(request, "key")?.to_string(),
        value: value.unwrap_or_default().to_string(),
        expected: field(request, "from").unwrap_or_default().to_string(),
        start: operation.asked,
        end: operation.answered.as_ref().map(|(step, _)| *step),
        outcome,
    })
}
