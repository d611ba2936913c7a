//! A numeric setting of the simulator that crosses one of its bounds.

use std::borrow::Cow;
use std::fmt;

use serde::{Deserialize, Serialize};

/// A numeric field that crosses one of its bounds.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct BoundError {
    /// The field's name.
    pub field: Cow<'static, str>,
    /// The bound that its value crosses.
    pub crossed: Bound,
    /// The field's largest value.
    pub max: u64,
}

/// Which bound a value crosses.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Bound {
    /// It is less than this minimum.
    Min(u64),
    /// It is greater than the maximum.
    Max,
    /// It is signed, and its absolute value is greater than the maximum.
    Magnitude,
    /// It is greater than another field.
    Field {
        /// The other field's name.
        name: Cow<'static, str>,
        /// The other field's value.
        value: u64,
    },
}

impl BoundError {
    /// An error in a field whose largest value is `max`.
    pub fn new(field: &'static str, crossed: Bound, max: u64) -> Self {
        BoundError { field: field.into(), crossed, max }
    }
}

impl fmt::Display for BoundError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let BoundError { field, crossed, max } = self;
        match crossed {
            Bound::Min(min) => write!(f, "{field} is too small (at least {min})"),
            Bound::Max => write!(f, "{field} is out of bounds (at most {max})"),
            Bound::Magnitude => write!(f, "{field} must lie within ±{max}"),
            Bound::Field { name, value } => {
                write!(f, "{field} is greater than {name} ({value}); raise {name} too")
            }
        }
    }
}

impl std::error::Error for BoundError {}
