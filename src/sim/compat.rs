//! The released `validate` methods, which report a crossed bound by a field's group and its maximum.

use super::client::ClientOptions;
use super::{Chaos, ClusterSetup, DiskOptions, Intervention, InterventionOf, LinkOptions, Problem, Workload};
use crate::protocol::compat::{released_name, to_problem, validated};
use crate::protocol::option_error::BoundError;
use crate::protocol::{self, Commands, Invalid};

/// A figure that is out of bounds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OutOfBounds {
    /// Which one.
    pub what: &'static str,
    /// The largest that is allowed.
    pub limit: u64,
}

impl From<OutOfBounds> for Problem {
    fn from(OutOfBounds { what, limit }: OutOfBounds) -> Problem {
        Problem::OutOfBounds { what: what.into(), limit }
    }
}

impl From<BoundError> for OutOfBounds {
    fn from(error: BoundError) -> OutOfBounds {
        OutOfBounds { what: released_name(error), limit: error.max }
    }
}

impl From<BoundError> for Problem {
    fn from(error: BoundError) -> Problem {
        OutOfBounds::from(error).into()
    }
}

impl OutOfBounds {
    /// The cause in English and Chinese, for the `what` and `limit` of this type or of `Problem::OutOfBounds`.
    pub fn explain(what: &str, limit: u64) -> [String; 2] {
        match what {
            "skew_us" | "drift_ppm" => {
                [format!("{what} must lie within ±{limit}"), format!("{what} 必须在 ±{limit} 之内")]
            }
            _ => [
                format!("{what} is out of bounds (at most {limit})"),
                format!("{what} 超出范围（最大为 {limit}）"),
            ],
        }
    }
}

macro_rules! validate {
    ($(impl$(<$($parameter:ident),*>)? for $type:ty;)*) => {$(
        impl$(<$($parameter),*>)? $type {
            /// Whether the figures are within bounds.
            ///
            /// # Errors
            /// The first that is not.
            pub fn validate(&self) -> Result<(), OutOfBounds> {
                Ok(self.check_bounds()?)
            }
        }
    )*};
}

validate! {
    impl for Chaos;
    impl for ClientOptions;
    impl for DiskOptions;
    impl for LinkOptions;
    impl for Workload;
    impl<C, O> for Intervention<C, O>;
}

impl<P: Commands> ClusterSetup<P> {
    /// [`ClusterSetup::check`], with less precise errors for the simulator's own settings.
    ///
    /// # Errors
    /// All that is wrong, each with the field's name.
    pub fn validate(&self) -> Result<(), Vec<Invalid>> {
        self.check().or_else(validated)
    }

    /// What can be said against an act before the run: that it names a node or a client that there is not, or a figure
    /// that is out of bounds.
    pub fn problem_of_act(&self, act: &InterventionOf<P>) -> Option<protocol::Problem> {
        self.check_intervention(act).err().map(to_problem)
    }
}
