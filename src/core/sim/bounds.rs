//! Checks numeric settings against their bounds.

use crate::protocol::bound_error::{Bound, BoundError};

/// Returns a [`BoundError`] from the enclosing function unless the field is within `min..=max`.
macro_rules! require {
    ($options:ident.$field:ident, $min:expr, $max:expr) => {
        $crate::bounds::check(stringify!($field), $options.$field.into(), $min, $max)?
    };
}
pub(super) use require;

pub(super) fn check(field: &'static str, value: u64, min: u64, max: u64) -> Result<(), BoundError> {
    match value {
        _ if value < min => Err(BoundError::new(field, Bound::Min(min), max)),
        _ if value > max => Err(BoundError::new(field, Bound::Max, max)),
        _ => Ok(()),
    }
}

pub(super) fn check_magnitude(field: &'static str, value: i64, max: i64) -> Result<(), BoundError> {
    let max = max.unsigned_abs();
    if value.unsigned_abs() > max { Err(BoundError::new(field, Bound::Magnitude, max)) } else { Ok(()) }
}
