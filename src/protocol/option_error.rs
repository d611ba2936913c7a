//! Why options are refused, as data that can be worded in each language.

use std::fmt;

use super::Problem;

/// An option that is refused, and why.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{field}: {cause}")]
#[non_exhaustive]
pub struct OptionError {
    /// The option's name in a scenario file.
    pub field: String,
    /// What is wrong with its value.
    pub cause: Cause,
}

impl OptionError {
    /// An error in one option. `cause` is a [`Cause`] or a [`Problem`].
    pub fn new(field: impl Into<String>, cause: impl Into<Cause>) -> Self {
        OptionError { field: field.into(), cause: cause.into() }
    }
}

/// What is wrong with an option's value. It displays in English.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Cause {
    /// One of the problems that Lamplight words itself.
    #[error("{0}")]
    Known(Problem),
    /// A field of the simulator's settings crosses a bound.
    #[error("{0}")]
    Bound(#[from] BoundError),
    /// A problem that the protocol words.
    #[error("{english}")]
    #[non_exhaustive]
    Custom {
        /// The rest of a sentence that starts with the option's name.
        english: String,
        /// The same in Chinese.
        chinese: String,
    },
}

impl Cause {
    /// A problem that the protocol words. Each text continues a sentence that starts with the option's name.
    pub fn custom(english: &str, chinese: &str) -> Cause {
        Cause::Custom { english: english.to_owned(), chinese: chinese.to_owned() }
    }
}

/// A numeric field that crosses one of its bounds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct BoundError {
    /// The field's name.
    pub field: &'static str,
    /// The bound that its value crosses.
    pub crossed: Bound,
    /// The field's largest value.
    pub max: u64,
}

/// Which bound a value crosses.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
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
        name: &'static str,
        /// The other field's value.
        value: u64,
    },
}

impl BoundError {
    /// An error in a field whose largest value is `max`.
    pub fn new(field: &'static str, crossed: Bound, max: u64) -> Self {
        BoundError { field, crossed, max }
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
