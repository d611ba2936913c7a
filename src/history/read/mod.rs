//! From a file to a [`History`]. Anything that could be misread is an error, because a wrong verdict is worse than none.

mod columns;
mod event;
mod faults;
mod format;
mod notation;
mod operations;
mod order;
mod records;

use self::format::Format;
pub use self::format::is_history;
use self::notation::Notation;
use crate::error::{Problem, ReadError};
use crate::history::{Caveats, History};
use crate::options::{FILE_BYTES_MAX, Options};
use crate::value::Value;

/// Reads a history in any of the supported formats.
pub fn read(bytes: &[u8], options: &Options) -> Result<History, ReadError> {
    if bytes.len() > FILE_BYTES_MAX {
        return Err(Problem::TooLarge.into());
    }
    let text = format::decode_exactly(bytes)?;
    let mut caveats = Caveats::default();
    let (events, notation) = match format::detect(&text).ok_or(Problem::NoEvents)? {
        Format::Columns => (columns::read(&text, &mut caveats)?, Notation::Edn),
        Format::Records(notation) => (records::read(&text, notation, &mut caveats)?, notation),
    };
    if events.is_empty() {
        return Err(Problem::NoEvents.into());
    }
    caveats.time_reversal = order::verify(&events, notation)?;
    let initial = initial_value(options.initial.as_deref().unwrap_or("nil"), notation)?;
    let (model, keys, operations) = operations::interpret(&order::pair(&events)?, options)?;
    caveats.empty_is_nil = operations::empty_is_nil(&operations, &initial)?;
    let faults = faults::bands(&events);
    Ok(History {
        model,
        initial,
        ignores_nil_reads: options.ignore_nil_reads,
        keys,
        operations,
        faults,
        caveats,
    })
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
