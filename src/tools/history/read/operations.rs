//! Gives calls their meaning: a key, an action and an outcome.

use std::collections::BTreeSet;

use super::call::Call;
use super::event::{DETAIL_CHARS, Event};
use crate::error::{Problem, ReadError};
use crate::history::{Action, Operation, Outcome};
use crate::options::{Model, Options};
use crate::value::{Value, shorten};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Function {
    Read,
    Write,
    Cas,
    Append,
    Delete,
}

const FUNCTIONS: [(&str, Function); 7] = [
    ("read", Function::Read),
    ("get", Function::Read),
    ("write", Function::Write),
    ("put", Function::Write),
    ("cas", Function::Cas),
    ("append", Function::Append),
    ("delete", Function::Delete),
];

fn function_of(event: &Event) -> Result<(&'static str, Function), ReadError> {
    let known = FUNCTIONS.into_iter().find(|(name, _)| *name == &*event.function);
    known.ok_or_else(|| Problem::UnknownFunction(shorten(&event.function, DETAIL_CHARS)).at(event.at.line))
}

/// Where an event has its key.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Keys {
    None,
    Field,
    /// `jepsen.independent` wraps each value as `[key value]`.
    Tuple,
}

impl Keys {
    fn infer(calls: &[Call], model: Option<Model>) -> Result<Keys, ReadError> {
        let (mut field, mut tuple, mut doubt, mut has_plain_write) = (None, None, None, false);
        for Call { invocation, completion } in calls {
            let (line, value) = (Some(invocation.at.line), invocation.value.as_ref().unwrap_or(&Value::Nil));
            if invocation.key.is_some() || completion.is_some_and(|event| event.key.is_some()) {
                field = field.or(line);
            }
            match (function_of(invocation)?.1, value.pair()) {
                (Function::Read, Some((key, Value::Nil))) if *key != Value::Nil => tuple = tuple.or(line),
                (Function::Read, _) if matches!(value, Value::List(_) | Value::Map(_) | Value::Tagged(_)) => {
                    doubt = doubt.or(line)
                }
                (Function::Cas, Some((_, Value::List(_))))
                | (Function::Write | Function::Append, Some(_)) => doubt = doubt.or(line),
                (Function::Write, None) => {
                    has_plain_write |= matches!(value, Value::Integer(_) | Value::Text(_))
                }
                _ => {}
            }
        }
        match (model, field.or(tuple), doubt) {
            (Some(Model::Register), Some(line), _) => Err(Problem::UnexpectedKey.at(line)),
            _ if field.is_some() => Ok(Keys::Field),
            (Some(Model::Kv), ..) | (_, Some(_), _) => Ok(Keys::Tuple),
            (None, _, Some(line)) if !has_plain_write => Err(Problem::AmbiguousModel.at(line)),
            _ => Ok(Keys::None),
        }
    }

    /// An event's key and value, as far as it has them.
    fn split(self, event: &Event) -> Result<(Option<&Value>, Option<&Value>), ReadError> {
        match (self, event.value.as_ref()) {
            (Keys::None, value) => Ok((Some(&Value::Nil), value)),
            (Keys::Field, value) => Ok((event.key.as_ref(), value)),
            (Keys::Tuple, None | Some(Value::Nil)) => Ok((None, None)),
            (Keys::Tuple, Some(value)) => {
                Ok(Some(value.pair().ok_or(Problem::MissingKey.at(event.at.line))?).unzip())
            }
        }
    }
}

/// The model, the sorted keys and the operations.
pub(super) fn interpret(
    calls: &[Call],
    options: &Options,
) -> Result<(Model, Vec<Value>, Vec<Operation>), ReadError> {
    let layout = Keys::infer(calls, options.model)?;
    let keyed = calls.iter().map(|call| operation(call, layout, options)).collect::<Result<Vec<_>, _>>()?;
    let keys = Vec::from_iter(BTreeSet::from_iter(keyed.iter().map(|(key, _)| *key)).into_iter().cloned());
    let numbered =
        |(key, operation)| Operation { key: keys.partition_point(|other| other < key), ..operation };
    let operations = keyed.into_iter().map(numbered).collect();
    Ok((if layout == Keys::None { Model::Register } else { Model::Kv }, keys, operations))
}

fn operation<'a>(
    call: &Call<'a>,
    layout: Keys,
    options: &Options,
) -> Result<(&'a Value, Operation), ReadError> {
    let Call { invocation, completion } = *call;
    let (line, last_line) = (invocation.at.line, completion.unwrap_or(invocation).at.line);
    let (name, function) = function_of(invocation)?;
    let (key, argument) = layout.split(invocation)?;
    let success = call.success();
    let (result_key, result) = success.map(|event| layout.split(event)).transpose()?.unwrap_or_default();
    if key.zip(result_key).is_some_and(|(asked, returned)| asked != returned) {
        return Err(Problem::Differs { field: "key", line }.at(last_line));
    }
    let key = key.or(result_key).ok_or(Problem::MissingKey.at(line))?;
    let required =
        |value: Option<&Value>, line| value.cloned().ok_or(Problem::MissingField("value").at(line));
    let action = match function {
        Function::Read if success.is_some() => Action::Read(required(result, last_line)?),
        Function::Read => Action::Read(Value::Nil),
        Function::Write => Action::Write(required(argument, line)?),
        Function::Append => Action::Append(required(argument, line)?),
        Function::Delete => match argument {
            None | Some(Value::Nil) => Action::Write(Value::Nil),
            Some(other) => {
                return Err(Problem::InvalidField { field: "value", found: other.brief() }.at(line));
            }
        },
        Function::Cas => {
            let (from, to) = argument.and_then(Value::pair).ok_or(Problem::CasShape.at(line))?;
            Action::Cas { from: from.clone(), to: to.clone() }
        }
    };
    // A write that returns something else, such as a version or `false`, belongs to another model.
    if function != Function::Read
        && result.is_some_and(|result| *result != Value::Nil && Some(result) != argument)
    {
        return Err(Problem::Differs { field: "value", line }.at(last_line));
    }
    let mut operation = call.operation(name, action);
    if operation.outcome == Outcome::Failed
        && options.strict_cas
        && function == Function::Cas
        && is_mismatch(call)
    {
        operation.outcome = Outcome::Mismatch;
    }
    Ok((key, operation))
}

/// Whether a failure gives no other cause than the comparison. Old logs have the cause in place of the value.
fn is_mismatch(call: &Call) -> bool {
    call.completion.is_some_and(|event| match &event.error {
        Some(error) => error.contains("precondition-failed"),
        None => matches!(event.value, None | Some(Value::Nil)) || event.value == call.invocation.value,
    })
}

/// Whether the empty string stands for a missing key, as in Porcupine's key-value histories.
pub(super) fn empty_is_nil(operations: &[Operation], initial: &Value) -> Result<bool, ReadError> {
    if !operations.iter().any(|operation| matches!(operation.action, Action::Append(_))) {
        let is_empty = |value: Option<&Value>| value.and_then(Value::text) == Some("");
        return Ok(*initial == Value::Nil
            && operations.iter().any(|operation| operation.function == "get" && is_empty(operation.saw()))
            && !operations.iter().any(|operation| is_empty(operation.stores())));
    }
    let is_string = |value: &Value| matches!(value, Value::Nil | Value::Text(_));
    for operation in operations {
        let (is_valid, at) = match &operation.action {
            Action::Read(value) => (is_string(value), operation.end.unwrap_or(operation.start)),
            Action::Write(value) => (is_string(value), operation.start),
            Action::Append(value) => (value.text().is_some(), operation.start),
            Action::Cas { from, to } => (is_string(from) && is_string(to), operation.start),
            Action::Other(_) => continue,
        };
        if !is_valid {
            return Err(Problem::NotAString.at(at.line));
        }
    }
    if is_string(initial) { Ok(true) } else { Err(Problem::NotAString.into()) }
}
