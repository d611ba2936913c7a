//! Recognizes the workload that a history comes from, so that no model judges a history of another kind.

use super::call::Call;
use crate::error::{Problem, ReadError};
use crate::options::{Model, Options};
use crate::value::Value;

/// Functions that identify workloads of Jepsen and Maelstrom that have no model here.
const UNSUPPORTED: [(&str, &[&str]); 6] = [
    ("bank", &["transfer"]),
    ("kafka", &["send", "poll", "assign", "subscribe"]),
    ("queue", &["enqueue", "dequeue", "drain"]),
    ("mutex", &["acquire", "release"]),
    ("unique-ids", &["generate"]),
    ("echo", &["echo"]),
];

/// The model to check. `operations` decides later whether registers have keys.
pub(super) fn model(calls: &[Call], options: &Options) -> Result<Model, ReadError> {
    for call in calls {
        let is_used = |name: &&str| call.is(name) || has_step(call, name);
        if let Some((name, _)) = UNSUPPORTED.iter().find(|(_, functions)| functions.iter().any(is_used)) {
            return Err(Problem::UnsupportedWorkload(name).at(call.invocation.at.line));
        }
    }
    let result = calls
        .iter()
        .filter(|call| call.is("read"))
        .find_map(|call| call.result().filter(|it| **it != Value::Nil));
    // A short bank history can consist of reads of all balances.
    if let Some(Value::Map(balances)) = result
        && balances.iter().all(|(_, balance)| matches!(balance, Value::Integer(_)))
        && calls.iter().all(|call| call.is("read"))
        && options.initial.is_none()
    {
        return Err(Problem::UnsupportedWorkload("bank").into());
    }
    let any = |name| calls.iter().any(|call| call.is(name));
    let any_step = |name| calls.iter().any(|call| has_step(call, name));
    let fitting: &[Model] = match result {
        _ if any_step("append") => &[Model::ListAppend],
        _ if any_step("w") => &[Model::RwRegister],
        _ if any("txn") => &[Model::RwRegister, Model::ListAppend],
        Some(Value::Integer(_)) if any("add") => &[Model::Counter],
        Some(_) if any("add") => &[Model::Set],
        _ if any("add") || any("broadcast") => &[Model::Set, Model::Counter],
        _ if any("write") || any("put") || any("cas") => &[Model::Register, Model::Kv],
        _ => &[],
    };
    match (options.model, fitting.first().copied()) {
        (Some(asked), Some(found)) if !fitting.contains(&asked) => {
            Err(Problem::OtherModel { asked, found }.into())
        }
        (asked, found) => Ok(asked.or(found).unwrap_or(Model::Register)),
    }
}

fn has_step(call: &Call, function: &str) -> bool {
    let mut steps = call.invocation.value.iter().filter_map(Value::items).flatten();
    call.is("txn") && steps.any(|step| step.items().and_then(|parts| parts.first()?.name()) == Some(function))
}

/// Refuses an option that the model would ignore.
pub(super) fn verify_options(model: Model, options: &Options) -> Result<(), Problem> {
    let is_register = matches!(model, Model::Register | Model::Kv);
    let is_transactional = matches!(model, Model::ListAppend | Model::RwRegister);
    let unused = [
        ("--initial", options.initial.is_some() && !is_register && model != Model::RwRegister),
        ("--ignore-nil-reads", options.ignore_nil_reads && !is_register),
        ("--strict-cas", options.strict_cas && !is_register),
        ("--consistency-models", !options.consistency_models.is_empty() && !is_transactional),
    ];
    unused
        .into_iter()
        .find(|(_, is_unused)| *is_unused)
        .map_or(Ok(()), |(flag, _)| Err(Problem::UnusedOption { flag, model }))
}
