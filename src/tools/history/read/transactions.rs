//! Reads calls as transactions: lists of `[:r key value]`, `[:w key value]` and `[:append key element]`.

use std::collections::{BTreeMap, BTreeSet};

use super::call::Call;
use super::event::{Event, Kind};
use crate::error::{Problem, ReadError};
use crate::history::{Action, History, Workload};
use crate::options::Options;
use crate::transactions::{Consistency, Datatype, MicroOp, Transaction, label_of};
use crate::value::Value;

/// Fills in the history's keys, operations and workload.
pub(super) fn interpret(
    history: &mut History,
    calls: &[Call],
    datatype: Datatype,
    options: &Options,
) -> Result<(), ReadError> {
    let mut written = BTreeMap::<Value, BTreeSet<Value>>::new();
    let mut all = Vec::new();
    for call in calls {
        let function = call.function(&["txn"], history.model)?;
        let ops = completed_ops(call, datatype)?;
        for op @ (MicroOp::Read { key, value } | MicroOp::Write { key, value }) in &ops {
            let values = written.entry(key.clone()).or_default();
            if matches!(op, MicroOp::Write { .. })
                && (*value == history.initial || *value == Value::Nil || !values.insert(value.clone()))
            {
                let problem = Problem::RepeatedWrite { key: key.clone(), value: value.clone() };
                return Err(problem.at(call.invocation.at.line));
            }
        }
        let label = label_of(&ops, datatype, call.success().is_some());
        history.operations.push(call.operation(function, Action::Other(label.into())));
        all.push(ops);
    }
    if datatype == Datatype::Register && options.initial.is_none() {
        let completed = calls.iter().zip(&all).filter(|(call, _)| call.success().is_some());
        history.caveats.initial_values =
            infer_initial_values(completed.flat_map(|(_, ops)| external_reads(ops)), &written);
    }
    let mut processes = BTreeMap::new();
    let mut transactions = Vec::new();
    for (call, mut ops) in calls.iter().zip(all) {
        if call.success().is_some() && datatype == Datatype::Register {
            rename_initial(&mut ops, history);
        }
        let count = processes.len();
        let process = match call.invocation.has_process {
            true => *processes.entry(&call.invocation.process).or_insert(count),
            false => transactions.len(),
        };
        transactions.push(Transaction {
            process,
            start: call.invocation.at.event,
            status: call.status(),
            ops: ops.into(),
        });
    }
    let mut models = options.consistency_models.clone();
    if models.is_empty() {
        models.push(Consistency::default());
    }
    verify_orders(calls, &models)?;
    history.keys = written.into_keys().collect();
    history.workload = Workload::Transactions { transactions, datatype, models };
    Ok(())
}

/// Refuses a model that needs an order which the file does not give.
fn verify_orders(calls: &[Call], models: &[Consistency]) -> Result<(), Problem> {
    let Some(Call { invocation: first, .. }) = calls.first() else { return Ok(()) };
    models.iter().try_for_each(|&model| {
        if first.kind != Kind::Invoke && model.needs_real_time() {
            Err(Problem::NoRealTimeOrder(model))
        } else if !first.has_process && model.needs_sessions() {
            Err(Problem::NoSessions(model))
        } else {
            Ok(())
        }
    })
}

/// The checker calls the initial value nil.
fn rename_initial(ops: &mut [MicroOp], history: &History) {
    for op in ops {
        let MicroOp::Read { key, value } = op else { continue };
        if value == history.caveats.initial_values.get(key).unwrap_or(&history.initial) {
            *value = Value::Nil;
        } else if *value == Value::Nil {
            *value = Value::Atom("nil".into());
        }
    }
}

/// The keys and values that a transaction reads before it writes those keys.
fn external_reads(ops: &[MicroOp]) -> impl Iterator<Item = (&Value, &Value)> {
    let mut own = BTreeSet::new();
    ops.iter().filter_map(move |op| match op {
        MicroOp::Read { key, value } => (!own.contains(key)).then_some((key, value)),
        MicroOp::Write { key, .. } => {
            own.insert(key);
            None
        }
    })
}

/// A value that nothing wrote can only be its key's initial value, and a key has only one. That is nil if any read
/// says so, and otherwise the first such value. Returns those that are not nil.
fn infer_initial_values<'a>(
    reads: impl Iterator<Item = (&'a Value, &'a Value)>,
    written: &BTreeMap<Value, BTreeSet<Value>>,
) -> BTreeMap<Value, Value> {
    let mut initial = BTreeMap::new();
    for (key, value) in reads {
        let is_written = written.get(key).is_some_and(|all| all.contains(value));
        if *value == Value::Nil || !is_written && !initial.contains_key(key) {
            initial.insert(key.clone(), value.clone());
        }
    }
    initial.retain(|_, value| *value != Value::Nil);
    initial
}

/// With the results of its reads, if it succeeded.
fn completed_ops(call: &Call, datatype: Datatype) -> Result<Vec<MicroOp>, ReadError> {
    let asked = ops(call.invocation, datatype)?;
    let Some(success) = call.success() else { return Ok(asked) };
    let done = ops(success, datatype)?;
    let agree = |pair: (&MicroOp, &MicroOp)| match pair {
        (MicroOp::Read { key, .. }, MicroOp::Read { key: other, .. }) => key == other,
        (asked, done) => asked == done,
    };
    if asked.len() != done.len() || !asked.iter().zip(&done).all(agree) {
        return Err(Problem::Differs { field: "value", line: call.invocation.at.line }.at(success.at.line));
    }
    Ok(done)
}

fn ops(event: &Event, datatype: Datatype) -> Result<Vec<MicroOp>, ReadError> {
    let malformed =
        |found: &Value| Problem::TransactionShape { datatype, found: found.brief() }.at(event.at.line);
    let op = |step: &Value| {
        let (function, key, value) = match step.items()? {
            [function, key, value] => (function, key, value),
            // Only a completed read needs a result.
            [function, key] if function.name() == Some("r") && event.kind != Kind::Ok => {
                (function, key, &Value::Nil)
            }
            _ => return None,
        };
        match (function.name()?, datatype, value) {
            ("r", Datatype::Register, _) | ("r", _, Value::Nil | Value::List(_)) => {
                Some(MicroOp::Read { key: key.clone(), value: value.clone() })
            }
            ("w", Datatype::Register, _) | ("append", Datatype::List, _) => {
                Some(MicroOp::Write { key: key.clone(), value: value.clone() })
            }
            _ => None,
        }
    };
    let value = event.required_value()?;
    value
        .items()
        .ok_or_else(|| malformed(value))?
        .iter()
        .map(|step| op(step).ok_or_else(|| malformed(step)))
        .collect()
}
