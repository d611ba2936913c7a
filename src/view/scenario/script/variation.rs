//! What a command changes about a script before it runs it.

use crate::overrides::Override;
use crate::plan::{Action, Edition};
use crate::sim::Scripted;

/// How a run differs from what its script says. The default changes nothing.
#[derive(Clone, Copy, Default)]
pub struct Variation<'a> {
    /// Replaces the script's seed.
    pub seed: Option<u64>,
    /// Settings that follow those of the header.
    pub changes: &'a [Override],
    /// Actions at fixed times, which happen while the script runs.
    pub timed: &'a [Scripted<Action>],
    /// A reader's values for the script's slots.
    pub slots: &'a [super::Slot],
    pub edition: Edition,
    /// Called after each step that the script waits for.
    pub on_step: Option<&'a dyn Fn()>,
}
