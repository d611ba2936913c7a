//! What a history does not say about itself, and the limits.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::transactions::Consistency;

/// The size of the largest file.
pub const FILE_BYTES_MAX: usize = 256 << 20;
/// How many configurations a check may visit, beyond an allowance for each operation.
pub const BUDGET_DEFAULT: u32 = 2_000_000;
pub(crate) const EVENTS_MAX: usize = 1_000_000;
pub(crate) const EVENT_BYTES_MAX: usize = 256 << 10;

/// What the operations act on.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Model {
    /// One register.
    Register,
    /// One register for each key.
    Kv,
    /// Lists that transactions read and append to.
    ListAppend,
    /// Registers that transactions read and write.
    RwRegister,
    /// One grow-only set.
    Set,
    /// One counter.
    Counter,
}

impl fmt::Display for Model {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.serialize(f)
    }
}

/// How to interpret a history.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// `None` infers it from the operations.
    pub model: Option<Model>,
    /// What every register holds at first, in the file's notation. `None` is nil.
    pub initial: Option<String>,
    /// A read of nil says nothing about the register, as in Knossos.
    pub ignore_nil_reads: bool,
    /// A compare-and-set that failed without an unrelated error saw another value.
    pub strict_cas: bool,
    /// What transactions must satisfy. Empty means strict serializability.
    pub consistency_models: Vec<Consistency>,
}
