//! Parsers for the values of flags. They accept what people type, and their errors give an example.

use crate::protocol::consistent_hashing::{Algorithm, UnknownAlgorithm};
use crate::scenario::spelling::{duration_us, same_name, unquote, whole_number};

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
