//! From a file to a [`History`]. Anything that could be misread is an error, because a wrong verdict is worse than none.

mod aggregate;
mod call;
mod columns;
mod event;
mod faults;
mod format;
mod notation;
mod operations;
mod order;
mod records;
mod transactions;
mod workload;

use encoding_rs::UTF_8;

use self::event::Event;
use self::format::Format;
pub use self::format::is_history;
use self::notation::Notation;
use crate::error::{Problem, ReadError};
use crate::history::{Caveats, History, Workload};
use crate::options::{FILE_BYTES_MAX, Model, Options};
use crate::transactions::Datatype;
use crate::value::Value;

/// Reads a history in any of the supported formats.
pub fn read(bytes: &[u8], options: &Options) -> Result<History, ReadError> {
    if bytes.len() > FILE_BYTES_MAX {
        return Err(Problem::TooLarge.into());
    }
    let (text, _, is_malformed) = UTF_8.decode(bytes);
    let text = if text.contains('\n') { text } else { text.replace('\r', "\n").into() };
    let mut caveats = Caveats::default();
    let parsed = events(&text, &mut caveats);
    if is_malformed {
        format::verify_inexact(&text, parsed.as_ref().map(|(events, _)| events.as_slice()))?;
    }
    let (events, notation) = parsed?;
    caveats.time_reversal = order::verify(&events, notation)?;
    let initial = initial_value(options.initial.as_deref().unwrap_or("nil"), notation)?;
    let calls = order::pair(&events)?;
    let model = workload::model(&calls, options)?;
    workload::verify_options(model, options)?;
    let mut history = History {
        model,
        workload: Workload::Registers,
        initial,
        ignores_nil_reads: options.ignore_nil_reads,
        keys: Vec::new(),
        operations: Vec::new(),
        faults: faults::bands(&events),
        caveats,
    };
    match model {
        Model::Register | Model::Kv => {
            (history.model, history.keys, history.operations) = operations::interpret(&calls, options)?;
            history.caveats.empty_is_nil = operations::empty_is_nil(&history.operations, &history.initial)?;
        }
        Model::ListAppend => transactions::interpret(&mut history, &calls, Datatype::List, options)?,
        Model::RwRegister => transactions::interpret(&mut history, &calls, Datatype::Register, options)?,
        Model::Set => aggregate::set(&mut history, &calls)?,
        Model::Counter => aggregate::counter(&mut history, &calls)?,
    }
    Ok(history)
}

fn events(text: &str, caveats: &mut Caveats) -> Result<(Vec<Event>, Notation), ReadError> {
    let (events, notation) = match format::detect(text).ok_or(Problem::NoEvents)? {
        Format::Columns => (columns::read(text, caveats)?, Notation::Edn),
        Format::Records(notation) => (records::read(text, notation, caveats)?, notation),
    };
    if events.is_empty() { Err(Problem::NoEvents.into()) } else { Ok((events, notation)) }
}

fn initial_value(text: &str, notation: Notation) -> Result<Value, Problem> {
    match (text.trim(), notation.parse(text.trim())) {
        ("nil" | "null", _) => Ok(Value::Nil),
        ("true" | "false", Ok((value, _))) => Ok(value),
        // A bare word is a valid EDN symbol, but more likely a string whose quotes the shell removed.
        (text, Ok((value, ""))) if !text.starts_with(char::is_alphabetic) => Ok(value),
        _ => Err(Problem::Initial),
    }
}
