//! Released items that the product no longer uses, and conversions between [`OptionError`] and the released [`Invalid`].

use std::cmp::Ordering;

use super::option_error::{BoundError, Cause, OptionError};
use super::{Invalid, Participant, Problem};

/// A stable sort.
#[deprecated(since = "0.2.0", note = "use `slice::sort_by`")]
pub fn sort_by<T>(list: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    list.sort_by(compare);
}

/// Separates the two languages of a [`Problem::custom`]. No list of option values contains it.
const LANGUAGE_SEPARATOR: char = '\0';

impl Problem {
    /// [`Cause::custom`] for [`Participant::validate`].
    ///
    /// This enum is released as exhaustive and cannot gain a variant, so the texts travel in [`Problem::UnknownWord`].
    pub fn custom(english: &str, chinese: &str) -> Problem {
        Problem::UnknownWord { known: format!("{english}{LANGUAGE_SEPARATOR}{chinese}") }
    }

    /// The English and Chinese texts of a [`Problem::custom`].
    pub fn custom_text(&self) -> Option<(&str, &str)> {
        match self {
            Problem::UnknownWord { known } => known.split_once(LANGUAGE_SEPARATOR),
            _ => None,
        }
    }
}

impl From<Problem> for Cause {
    fn from(problem: Problem) -> Cause {
        match problem.custom_text() {
            Some((english, chinese)) => Cause::custom(english, chinese),
            None => Cause::Known(problem),
        }
    }
}

impl From<Invalid> for OptionError {
    fn from(Invalid { field, problem }: Invalid) -> OptionError {
        OptionError::new(field, problem)
    }
}

/// The name that the released error types give to a field. Related fields share one.
pub fn released_name(error: BoundError) -> &'static str {
    match error.field {
        "latency_us_min" | "jitter_us_mean" => "latency_us",
        "sync_us_min" | "sync_us_max" => "sync_us",
        "loss_ppm" | "duplication_ppm" | "release_ppm" => "ppm",
        // The other fields of chaos are the weights of its faults.
        field @ ("timeout_us" | "backoff_us" | "think_us_mean" | "keys" | "begins_at_us" | "beat_us_mean"
        | "delay_us_max" | "by_us" | "after_us" | "skew_us" | "drift_ppm") => field,
        _ => "weight",
    }
}

/// A cause as the released type.
pub fn to_problem(cause: Cause) -> Problem {
    match cause {
        Cause::Known(problem) => problem,
        Cause::Bound(error) => Problem::PartOutOfBounds { what: released_name(error), most: error.max },
        Cause::Custom { english, chinese } => Problem::custom(&english, &chinese),
    }
}

/// Errors as the released type.
pub fn to_invalid(errors: Vec<OptionError>) -> Vec<Invalid> {
    errors.into_iter().map(|error| Invalid::new(error.field, to_problem(error.cause))).collect()
}

/// Errors as the result of a released `validate`.
pub fn validated(errors: Vec<OptionError>) -> Result<(), Vec<Invalid>> {
    if errors.is_empty() { Ok(()) } else { Err(to_invalid(errors)) }
}

/// What is wrong with a protocol's options, whichever of the two methods it implements.
pub fn option_errors<P: Participant>(options: &P::Options, nodes: u16) -> Vec<OptionError> {
    let errors = P::option_errors(options, nodes);
    if !errors.is_empty() {
        return errors;
    }
    P::validate(options, nodes).err().into_iter().flatten().map(OptionError::from).collect()
}
