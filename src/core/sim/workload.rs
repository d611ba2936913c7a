//! What the clients do when nobody tells them.

use serde::{Deserialize, Serialize};

use super::bounds::require;
use super::limits;
use crate::protocol::bound_error::BoundError;

/// A closed-loop workload: each client sends a random command, waits for the response, pauses, and repeats.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct Workload {
    /// Mean think time between a response and the next command, in µs.
    #[cfg_attr(feature = "schema", schemars(range(max = 60_000_000)))]
    pub think_us_mean: u64,
    /// Number of distinct keys that the commands use.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 10_000)))]
    pub keys: u16,
    /// Total number of commands per client; 0 means unlimited.
    pub commands_per_client: u32,
    /// When the clients start, in µs from the start of the run. Use it to wait for the first election.
    #[serde(skip_serializing_if = "is_from_the_start")]
    #[cfg_attr(feature = "schema", schemars(range(max = limits::TIME_US_MAX), extend("default" = 0)))]
    pub begins_at_us: u64,
}

/// What was added later is written only where it is not the default, so that older files and links stay as they are.
fn is_from_the_start(begins_at_us: &u64) -> bool {
    *begins_at_us == 0
}

impl Default for Workload {
    fn default() -> Self {
        Workload { think_us_mean: 40_000, keys: 4, commands_per_client: 0, begins_at_us: 0 }
    }
}

impl Workload {
    /// Whether the figures are within bounds.
    ///
    /// # Errors
    /// The first that is not.
    pub(crate) fn check_bounds(&self) -> Result<(), BoundError> {
        require!(self.think_us_mean, 0, 60_000_000);
        require!(self.keys, 1, 10_000);
        require!(self.begins_at_us, 0, limits::TIME_US_MAX);
        Ok(())
    }
}
