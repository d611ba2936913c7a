//! Parsers for the values of flags. They accept what people type, and their errors give an example.

use std::ops::Range;

use crate::scenario::spelling::{duration_us, join_words, same_name, unquote, whole_number};
use lamplight::protocol::consistent_hashing::{Algorithm, UnknownAlgorithm};

/// A whole number that fits `T`.
pub(super) fn number<T: TryFrom<u64>>(text: &str) -> Result<T, String> {
    let text = unquote(text);
    let is_digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let cause = match whole_number(text).map(T::try_from) {
        Some(Ok(number)) => return Ok(number),
        Some(Err(_)) => "the number is too large; ",
        None if is_digits => "the number is too large; ",
        None if text.starts_with('-') => "the number cannot be negative; ",
        None => "",
    };
    Err(format!("{cause}expected a whole number, such as 20"))
}

/// The number of a step, counted from 1.
pub(super) fn step(text: &str) -> Result<u32, String> {
    match number(text)? {
        0 => Err("steps are numbered from 1".to_owned()),
        step => Ok(step),
    }
}

/// A range of seeds, from `A..B` or from a count that starts at `first`.
pub(super) fn seeds(text: &str, first: u64) -> Result<Range<u64>, String> {
    let range = match unquote(text).split_once("..") {
        Some((start, end)) => number(start).ok().zip(number(end).ok()),
        None => number(text).ok().and_then(|count| Some((first, first.checked_add(count)?))),
    };
    range.map(|(start, end)| start..end).filter(|seeds| !seeds.is_empty()).ok_or_else(|| {
        format!("{text:?} is not a range of seeds; write A..B, such as 0..2000, with B excluded, or a count")
    })
}

/// The path of a setting and its value, from `PATH=VALUE`.
pub(super) fn assignment(text: &str) -> Result<(String, String), String> {
    let (path, value) =
        unquote(text).split_once('=').ok_or("expected a setting and a value, such as nodes=3")?;
    Ok((path.trim().to_owned(), value.trim().to_owned()))
}

/// The name of a rule, whatever its case and word separators.
pub(super) fn rule(text: &str) -> String {
    join_words(unquote(text), '_')
}

/// A time in µs, from a number of microseconds or a duration with a unit.
pub(super) fn time_us(text: &str) -> Result<u64, String> {
    let text = unquote(text);
    duration_us(text).or_else(|| whole_number(text)).ok_or_else(|| {
        "expected a whole number of microseconds or a duration, such as 500000, 500ms or 1.5s".to_owned()
    })
}

/// A placement algorithm, whatever the case and word separators of its name.
pub(super) fn algorithm(text: &str) -> Result<Algorithm, UnknownAlgorithm> {
    let found = Algorithm::ALL.into_iter().find(|algorithm| same_name(algorithm.name(), unquote(text)));
    found.map_or_else(|| text.parse(), Ok)
}
